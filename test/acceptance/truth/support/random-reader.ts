/** Simulates an unpredictable reader: random settings, then random actions from all those on offer. */
import type { ActionSpec } from '../../../../src/story/action-spec.ts';
import type { Concept } from '../../../../src/story/concept.ts';
import { attributeOf, wordsOf } from '../../../../src/models/kernel/settings.ts';
import type { SettingSpec } from '../../../../src/models/kernel/settings.ts';
import type { WrittenSettings } from '../../../../src/story/settings/settings.ts';
import type { Action, ActionArguments, RandomStream } from '../../../../src/models/kernel/model.ts';
import { pick } from '../../../../src/models/kernel/testing.ts';
import type { Oracle } from './oracle.ts';

type AnyConcept = Concept<object, unknown>;
type AnyOracle = Oracle<unknown, unknown>;

/** A random valid value as attribute text, or null if only an oracle can supply one. */
function drawValue(spec: SettingSpec, random: RandomStream): string | null {
  switch (spec.kind) {
    case 'boolean':
      return '';
    case 'enum':
      return pick(random, wordsOf(spec));
    case 'integer': {
      const low = spec.min ?? 0;
      return String(random.integer(low, Math.min(spec.max ?? 9, low + 8)));
    }
    case 'share':
      return pick(random, ['0', '0.05', '0.3']);
    case 'duration':
    case 'number': {
      // Stay near the default, since another order of magnitude would be a different experiment.
      const value = spec.fallback * pick(random, [0, 0.25, 0.5, 1, 2, 4]);
      const bounded = Math.max(spec.min ?? 0, Math.min(spec.max ?? Infinity, value));
      return Number.isFinite(bounded) ? String(bounded) : null;
    }
    default:
      return null;
  }
}

/** Writes up to three random settings. */
export function writeSettings(
  settings: WrittenSettings,
  concept: AnyConcept,
  oracle: AnyOracle,
  random: RandomStream,
): void {
  const names = Object.keys(concept.settings);
  for (let left = pick(random, [0, 0, 1, 2, 3]); left > 0; left -= 1) {
    const name = pick(random, names);
    const own = oracle.settings?.[name];
    const text = own === undefined ? drawValue(concept.settings[name]!, random) : pick(random, own);
    if (text !== null) settings.writeText(name, text);
  }
}

function argumentsFor(
  { action, needs, input }: ActionSpec,
  ids: readonly string[],
  random: RandomStream,
): Omit<Action, 'action'> {
  // Every node may have been removed.
  const node = ids.length > 0 ? pick(random, ids) : 's1';
  const other = ids.length > 0 ? pick(random, ids) : 's1';
  switch (needs) {
    case 'node':
      return { target: node };
    case 'link':
      return { target: `${node}-${other}` };
    case 'groups': {
      const sides: string[][] = [[], []];
      for (const id of ids) sides[random.integer(0, 1)]!.push(id);
      return pick<Omit<Action, 'action'>>(random, [
        {},
        { args: { groups: sides.map((side) => side.join(',')).join('|') } },
        { target: `${node}-${other}` },
        { target: `${node}>${other}` },
        { target: node },
      ]);
    }
    case 'text': {
      const value = pick(random, ['1', '2', '3', '5']);
      const args: ActionArguments = input ? { [input.argument]: action === 'skew' ? `-${value}00` : value } : {};
      return random.chance(0.7) ? { target: node, args } : { args };
    }
    default:
      return {};
  }
}

/** A random action from the controls or the inspector. The model may reject it. */
export function drawAction(
  concept: AnyConcept,
  oracle: AnyOracle,
  state: unknown,
  inFlight: readonly string[],
  random: RandomStream,
): Action {
  const own = oracle.actions?.(state, random) ?? [];
  if (own.length > 0 && random.chance(0.3)) return pick(random, own);
  if (random.chance(0.06) && Object.values(concept.settings).some(({ change }) => change === 'live'))
    return drawChange(concept, oracle, random);
  const spec = pick(random, concept.actions);
  const { action, verb } = spec;
  if (verb !== undefined && random.chance(0.5)) {
    const { target, args } = verb;
    return { action, ...(target !== undefined && { target }), ...(args && { args }) };
  }
  if (action === 'drop' || action === 'delay')
    return { action, target: inFlight.length > 0 ? pick(random, inFlight) : 'm0' };
  return { action, ...argumentsFor(spec, concept.nodes(state), random) };
}

/** A random change to a live setting. */
function drawChange(concept: AnyConcept, oracle: AnyOracle, random: RandomStream): Action {
  const live = Object.entries(concept.settings).filter(([, { change }]) => change === 'live');
  const [name, spec] = pick(random, live);
  const own = oracle.settings?.[name];
  const value =
    spec.kind === 'boolean' ? random.chance(0.5) : own === undefined ? drawValue(spec, random) : pick(random, own);
  return { action: 'set', args: { name, value, attribute: attributeOf(name, spec) } };
}
