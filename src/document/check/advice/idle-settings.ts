/** Notes each written setting that the model does not use under the other settings. */
import { fallbackOf } from '../../../models/kernel/settings.ts';
import type { IdleRule } from '../../../story/checks/advice-rules.ts';
import type { Diagram } from '../../source/diagram.ts';
import { adviceOn, isWritten, markupFor, quote, writtenName } from './advice.ts';
import type { Advice } from './advice.ts';
import { changesOf } from './changes.ts';
import { rulesOf } from './own-rules.ts';

/** The source of a built-in story spells out all its values, although the author who copies it chose none of them. */
function isCopied({ under }: IdleRule, { concept, settings }: Diagram, name: string): boolean {
  if (settings.get('scenario') !== 'none') return false;

  const cause = Object.keys(under)[0]!;
  const usual = fallbackOf(settings.specs.get(name)!);
  return [...concept.scenarios.values()].some(
    ({ settings: own = {} }) => own[cause] === settings.get(cause) && (own[name] ?? usual) === settings.get(name),
  );
}

function holds(rule: IdleRule, diagram: Diagram, name: string): boolean {
  const { values } = diagram.settings;
  const matches = Object.entries(rule.under).every(([other, idle]) => idle.includes(values[other]!));
  if (!matches || rule.unless?.(values, name) || isCopied(rule, diagram, name)) return false;

  return ![...Object.keys(rule.under), ...(rule.usedBy ?? [])].some(changesOf(diagram));
}

function explain({ under, on, because, cure }: IdleRule, diagram: Diagram, name: string): Advice {
  const cause = Object.keys(under)[0]!;
  const value = diagram.settings.get(cause);
  const current = value === '' ? writtenName(diagram, cause) : markupFor(diagram, cause, value);
  const condition = isWritten(diagram, cause) ? quote(diagram, writtenName(diagram, cause)) : `the default ${current}`;

  const change = Object.entries(cure)
    .map((entry) => markupFor(diagram, ...entry))
    .join(' ');
  const remove = `remove ${writtenName(diagram, name)}`;
  const claim = on ? `has no effect on ${on}` : 'has no effect';
  return adviceOn(diagram, name, `${claim} with ${condition}, because ${because}. Write ${change}, or ${remove}`);
}

export function idleSettings(diagram: Diagram): Advice[] {
  const { concept, settings } = diagram;
  // A value that was replaced has its own message, and is not what the author meant.
  const replaced = [...settings.bad, ...settings.adjustments].map(({ name }) => name);
  const rules = (rulesOf(diagram).idle ?? []).filter(({ under }) => !replaced.some((name) => name in under));

  return Object.keys(concept.settings)
    .filter((name) => isWritten(diagram, name) && !replaced.includes(name))
    .flatMap((name) => {
      const rule = rules.find((each) => each.idle.includes(name) && holds(each, diagram, name));
      return rule ? explain(rule, diagram, name) : [];
    });
}
