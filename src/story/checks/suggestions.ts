/** Messages and suggestions for timed actions and captions that have no effect. Loaded only if there are any. */
import type { Action, ActionArguments, ActionResult, Argument, Arguments } from '../../models/kernel/model.ts';
import { excerpt } from '../../models/kernel/grammar.ts';
import { attributeOf } from '../../models/kernel/settings.ts';
import type { SettingSpec, SettingSpecs } from '../../models/kernel/settings.ts';
import type { Caption } from '../markup/timed-children.ts';
import { tableArguments, unheededArgument } from '../run/table-arguments.ts';
import type { Acting } from '../run/table-arguments.ts';
import { allowedOf } from '../settings/allowed-values.ts';
import type { Settings } from '../settings/settings.ts';
import type { TimedAction } from '../../models/kernel/scenario.ts';
import type { Pair } from '../run/reconnection.ts';
import type { Phrase, PhraseValues } from '../text/strings.ts';
import { message } from '../text/message.ts';
import { attribute, withMeant } from './did-you-mean.ts';
import { isMissingTarget, lacksTarget, withMissingCount } from './missing-node.ts';
import { bare, nearest } from './nearest.ts';
import { checkMessage } from './check-message.ts';
import { startRun } from '../story.ts';
import type { Story } from '../story.ts';
import type { DisplayNames } from '../text/names.ts';
import { nodesOfKind } from '../text/node-ids.ts';
import { askedTime } from '../settings/time.ts';

/** An action that has no effect, has unused arguments, or undoes an earlier cut. */
export interface IdleAction {
  /** Its index in the recipe. */
  readonly at: number;
  /** Why the system rejects it. */
  readonly refusal?: Exclude<ActionResult, { readonly ok: true }>;
  /** Arguments that the model never read. */
  readonly unread?: readonly string[];
  /** An argument whose value the model cut to its limit. */
  readonly cut?: string;
  /** The arguments that the action has. */
  readonly declared?: Arguments | undefined;
  /** Two nodes that this cut reconnects. The story still works, so this is a note rather than a problem. */
  readonly reconnected?: Pair;
}

type Refused = NonNullable<IdleAction['refusal']>;

const kebab = (name: string): string => name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);

/** Reconstructs the approximate markup of an action. */
function written({ timeMs, action, target, args = {}, by }: TimedAction & { readonly by?: string }): string {
  const entries = Object.entries(args);
  if (by === 'script') {
    const words = [action, target, ...entries.map(([name, value]) => `${kebab(name)}=${String(value)}`)];
    return attribute('data-ds-do', words.filter((word) => word !== undefined).join(' '));
  }
  const written = [['do', action], ...(target === undefined ? [] : [['target', target]]), ...entries] as const;
  return `<ds-at time="${timeMs}ms" ${written.map(([name, value]) => attribute(kebab(String(name)), value)).join(' ')}>`;
}

type Note = Pick<Caption, 'fromMs' | 'beforeEnding'>;

/** A note that captions the ending has a time, but its author did not write one. */
const writtenNote = ({ fromMs, beforeEnding }: Note): string =>
  beforeEnding === undefined ? `<ds-note time="${fromMs}ms">` : '<ds-note>';

/** Quotes the attribute, and also the command if there are several. */
function inFault(fault: string, { action, target }: TimedAction): string {
  const quoted = attribute('fault', fault);
  return /;|\sthen\s/i.test(fault) ? `${quoted} (${[action, target].filter(Boolean).join(' ')})` : quoted;
}

/** Turns a suggestion for a `<ds-at>`, such as `target="b2"`, into one for the whole attribute. */
function correctedFault(fault: string, { action, target = '' }: TimedAction, suggestion: string): string {
  const [, name, value = ''] = /^(\w+)="(.*)"$/.exec(suggestion) ?? [];
  const wrong = name === 'target' ? target : value.includes(';') ? `${action} ${target}` : action;

  // Only whole words count, because a typo may be a part of another word, as `cras` is of `crash`.
  const wordsOf = (text: string): string => ` ${text.toLowerCase().replace(/[\s;,"']/g, ' ')} `;
  const at = wordsOf(fault).indexOf(wordsOf(wrong));
  if ((name !== 'do' && name !== 'target') || at < 0) return suggestion;

  // An excerpt might end before the correction.
  return `fault="${fault.slice(0, at)}${value}${fault.slice(at + wrong.length)}"`;
}

/** Why a setting cannot be changed during a run. */
export function whyNotSet(args: ActionArguments | undefined, specs: SettingSpecs): Phrase {
  const name = String(args?.['name'] ?? '');
  const spec = specs.get(name);
  if (spec?.change === 'live')
    return message('command.invalid-value', { name: attributeOf(name, spec), allowed: allowedOf(spec) });
  const live = [...specs].filter(([, { change }]) => change === 'live').map(([each, of]) => attributeOf(each, of));
  const other = nearest(name, live);
  return withMeant(message('command.fixed-setting', { name: name.slice(0, 40) }), other && `name="${other}"`);
}

/** Suggests valid `groups` syntax for sides with a separator other than `|`. A single side is paired with `rest`. */
export function sidesMeant(groups: unknown): string | undefined {
  const text = String(groups ?? '');
  if (text === '' || text.includes('|')) return undefined;
  const sides = text
    .split(/\s*(?:[/\\&+;]|\bvs?\b\.?|[\])}]\s*,\s*(?=[[({]))\s*/i)
    .map((side) => side.replace(/[[\](){}]/g, ''));
  return attribute('groups', sides.length > 1 ? sides.join('|') : `${text}|rest`);
}

/** Adds the syntax of the argument that a refusal is about, unless the author evidently knows it. */
export function withSyntax(why: Phrase, { target = '', args = {} }: Action): Phrase {
  const forms: Record<string, string | false | undefined> = {
    'invalid-groups': 'groups="a,b|c"',
    'link-required': 'target="a>b", groups="a,b|c"',
    'no-such-node-or-link': target.includes(' ') && 'target="a>b"',
    'not-in-flight': !/^m\d+$/.test(target) && 'target="a>b"',
    'no-such-node': ['to', 'from'].map((name) => name in args && `${name}="a,b"`).find(Boolean),
    'fixed-attribute': !('name' in args) && 'name="timeout" value="1s"',
    'log-count': 'logs="1 1 4|1 1|1"',
  };
  const form = forms[why.id?.split('.').at(-1) ?? ''];
  return form ? checkMessage('markup.syntax', { why, form }) : why;
}

function whyCut(child: string, name: string, spec: Argument): Phrase {
  return checkMessage('markup.argument-limit', { child, name: kebab(name), allowed: allowedOf(spec as SettingSpec) });
}

/** Reports an argument that an accepted action does not have, or whose value it cuts. Null if there is none. */
export function whyUnheeded(child: string, concept: Acting, action: Action): Phrase | null {
  const name = unheededArgument(concept, action);
  if (name === undefined) return null;
  const specs = tableArguments(concept, action.action)!;
  return Object.hasOwn(specs, name)
    ? whyCut(child, name, specs[name]!)
    : whyUnread(child, action.action, [name], specs);
}

/** A protocol need not declare the arguments of its own actions. */
const usualArguments = ['key', 'value', 'name', 'node'];

/** Reports arguments that the model never read. `specs` are those that the action has. */
export function whyUnread(child: string, action: string, unread: readonly string[], specs?: Arguments): Phrase {
  const names = unread.map(kebab);
  const other = nearest(names[0]!, ['target', ...(specs ? Object.keys(specs) : usualArguments)]);
  const why = message('child.unknown-argument', {
    child,
    action,
    names: names.join(', '),
  });
  return withMeant(why, other === names[0] ? undefined : other);
}

/** Corrects a number that stands in place of the target, as in `surge 3`. */
export function namedValue({ action, target = '' }: Action): string | undefined {
  const amount = /^[x×]?(\d+(?:\.\d+)?)[x×]?$/.exec(target)?.[1];
  const name = action === 'scale' ? 'replicas' : /^(?:surge|slow)$/.test(action) && 'factor';
  return amount && name ? `${name}=${amount}` : undefined;
}

/** Suggests a fix for an unknown target, or for a list of targets or commands. Undefined if there is no clear match. */
function targetMeant(
  { action, target = '' }: TimedAction,
  nodes: readonly string[],
  verbs: readonly string[],
): string | undefined {
  const commands = target
    .split(target.split(' ').every((word) => nodes.includes(word)) ? ' ' : /\s*(?:,|&|\band\b)\s*/)
    .map((each) => (nodes.includes(each) ? `${action} ${each}` : each));
  const isKnown = (command: string): boolean =>
    verbs.some((verb) => nodes.some((node) => command === `${verb} ${node}`));
  if (commands.length > 1 && commands.every(isKnown)) return attribute('do', commands.join('; '));

  const name = nearest(target, nodes);
  // `S9` is equally close to every server name.
  const letters = (word: string): string => bare(word).replace(/\d+$/, '');
  return name !== undefined &&
    bare(name) !== bare(target) &&
    (letters(name) !== letters(target) || letters(name) === bare(name))
    ? attribute('target', name)
    : undefined;
}

/** Explains a target that the model reports as missing, although the picture has that node. */
export function whyNotThere<Config extends object, State>(
  refusal: Refused,
  { action, target, args }: Action,
  story: Story<Config, State>,
): Phrase | undefined {
  if (target === undefined || !isMissingTarget(refusal.id)) return undefined;
  const { state } = startRun(story).timeline;
  const ids = story.concept.nodes(state);
  const name = story.nameOf.at(state);
  const exists = (node: string): boolean => !lacksTarget(story, { action: 'crash', target: node });
  const takes = (node: string): boolean => !lacksTarget(story, { action, target: node, ...(args && { args }) });

  const [, beforeNumber] = /^(.+) \d+$/.exec(target) ?? [];
  const hasValue =
    beforeNumber && namedValue({ action, target: '1' }) && nodesOfKind(bare(beforeNumber), ids, name).length === 0;
  if (hasValue && exists(beforeNumber)) return message('command.unnamed-value');
  if (!exists(target) || takes(target)) return undefined;

  const why = checkMessage('markup.not-for-node', {
    action,
    name: excerpt(ids.includes(target) ? name(target) : target),
  });
  const names = ids.filter(takes).map((id) => name(id));
  return names.length > 0 ? checkMessage('markup.choices', { why, names: names.slice(0, 12).join(', ') }) : why;
}

/** The rejection reason, using the author's names. `nodes` alternates ids and display names. */
export function refusalOf({ id, template, reason, values }: Refused, done: Action, nodes: readonly string[]): Phrase {
  const isMissing = isMissingTarget(id);
  const named = (value: unknown): unknown => {
    if (isMissing && /^[a-z]+\d+$/.test(String(value)) && done.target) return excerpt(done.target);
    const at = nodes.indexOf(String(value));
    return at >= 0 && at % 2 === 0 && done.target !== value ? nodes[at + 1] : value;
  };
  return {
    id,
    template: template ?? reason,
    ...(values && {
      values: Object.fromEntries(Object.entries(values).map(([at, value]) => [at, named(value)])) as PhraseValues,
    }),
  };
}

export const afterEnd = (child: string, endMs: number): Phrase =>
  checkMessage('markup.after-end', { child, end: endMs });

/**
 * Reports captions and an opening time that fall after the story's end, and a story too short to see. `until="5"` is 5
 * ms, under a second of playback, so the author probably meant seconds.
 */
export function shortStoryMessages(
  settings: Settings,
  notes: readonly Note[],
  endMs: number,
  pace: number,
): readonly Phrase[] {
  const time = settings.textOf('time');
  const until = settings.textOf('until');
  const late = [
    ...(time !== null && (askedTime(settings) ?? 0) > endMs ? [attribute('time', time)] : []),
    ...notes.filter(({ fromMs }) => fromMs > endMs).map(writtenNote),
  ];
  const found = late.map((child) => afterEnd(child, endMs));
  if (until === null || endMs >= pace || !/^\s*[1-9]\d*\s*$/.test(until)) return found;
  const why = checkMessage('markup.until-without-unit', {
    attribute: attribute('until', until),
  });
  return [withMeant(why, attribute('until', `${until.trim()}s`)), ...found];
}

export const briefNoteMessage = (note: Note): Phrase => checkMessage('markup.brief-note', { child: writtenNote(note) });

/**
 * Converts the results of a dry run to messages. `authored` holds the recipe's actions with the author's names. `verbs`
 * and `ids` list the element's actions and nodes.
 */
export function idleActionMessages<Config extends object, State>(
  idle: readonly IdleAction[],
  authored: readonly TimedAction[],
  story: Story<Config, State> & { readonly endMs: number },
  verbs: readonly string[],
  ids: readonly string[],
  name: DisplayNames,
): readonly Phrase[] {
  const { specs, endMs, recipe, concept } = story;
  const nodes = ids.flatMap((id) => [id, name(id)]);
  // The usual faults of a system name the parts of the bare tag, and not roles.
  const usual = concept.forSystem ? [] : (concept.usualFaults ?? []);
  const roles = usual.flatMap((fault) => /^\S+ (?!then)([a-z-]+)(?: |$)/.exec(fault)?.[1] ?? []);
  return idle.map(({ at, refusal, unread, cut, declared, reconnected }) => {
    const done = authored[at]!;
    const fault = done.isFault && String(recipe.settings['fault']);
    const child = fault ? inFault(fault, done) : written(done);
    if (reconnected) {
      const [from, to] = reconnected.map((id) => (ids.includes(id) ? name(id) : id));
      return checkMessage('markup.cut-replaces', { child, from: from!, to: to! });
    }
    if (unread) return whyUnread(child, done.action, unread, declared);
    if (cut) return whyCut(child, cut, declared![cut]!);
    if (!refusal) return afterEnd(child, endMs);
    // Models that change attributes of their parts give their own reason instead.
    if (refusal.id === 'refusal.fixed-setting')
      return message('child.no-effect', { child, why: whyNotSet(done.args, specs) });
    const why = refusalOf(refusal, done, nodes);
    const cured = namedValue(done)
      ? withMeant(why, namedValue(done))
      : (whyNotThere(refusal, done, story) ?? withMissingCount(why, refusal, done, story));
    if (cured) return message('child.no-effect', { child, why: cured });
    const verb = verbs.includes(done.action) ? undefined : nearest(done.action, verbs);
    const isMissing = verbs.includes(done.action) && done.target !== undefined && isMissingTarget(why.id);
    const other = verb
      ? `do="${verb}"`
      : isMissing
        ? targetMeant(done, [...nodes, ...ids.map((id) => name.alias(id)), ...roles], verbs)
        : why.id?.endsWith('.invalid-groups')
          ? sidesMeant(done.args?.['groups'])
          : undefined;
    // Some valid actions have no button, and so are not in `verbs`.
    const isStrange = refusal.values?.['action'] === done.action && !verbs.includes(done.action);
    const names = [...new Set(isStrange ? verbs : ids.map((id) => name(id)))];
    const told = other === undefined ? withSyntax(why, done) : why;
    const meant = fault && other ? correctedFault(fault, done, other) : other;
    const all =
      (isMissing || isStrange) && other === undefined && names.length > 0 && refusal.values
        ? checkMessage('markup.choices', { why: told, names: names.slice(0, 12).join(', ') })
        : withMeant(told, meant);
    return message('child.no-effect', { child, why: all });
  });
}
