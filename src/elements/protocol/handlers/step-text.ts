/** A step in words, for the inspector, for screen readers and for `find`. */
import { print, shorten } from '../../../models/protocol/data.ts';
import type { Packet, ProtocolState } from '../../../models/protocol/state.ts';
import type { Effect, Step } from '../../../models/protocol/trace.ts';
import { strings } from '../../../languages/en/handlers.ts';
import { toMs } from '../../../story/run/time.ts';
import { actionSentence } from '../../../story/search/captions.ts';
import type { Story } from '../../../story/story.ts';
import { formatTime } from '../../../story/text/format.ts';
import { withNames } from '../../../story/text/node-names.ts';
import { addDefaults } from '../../../story/text/strings.ts';
import type { Translate } from '../../../story/text/strings.ts';
import { changesOf } from './changes.ts';
import type { ProtocolStory } from './handler-log.ts';
import type { DisplayNames } from '../../../story/text/names.ts';

addDefaults('en', strings);

export interface StepItem {
  /** A field, a timer or a message. */
  readonly name?: string;
  readonly before?: string;
  readonly value: string;
}

export interface StepRow {
  readonly kind: 'arrived' | 'read' | 'changed' | 'timers' | 'sent' | 'reported' | 'violated';
  readonly label: string;
  readonly items: readonly StepItem[];
}

export interface StepText {
  readonly time: string;
  readonly title: string;
  readonly rows: readonly StepRow[];
}

/** The node's own inspector has the whole of a longer value. */
const maxLength = 320;

/** What a step is described with. The state only supplies the names of the nodes. */
interface Wording {
  readonly story: ProtocolStory;
  readonly state: ProtocolState;
  readonly name: DisplayNames;
}

const timeOf = (us: number, { story }: Wording): string => formatTime(toMs(us), story.text.tag);

/** Ids become names, which need no quotes. */
const shown = (printed: string, { name }: Wording): string =>
  shorten(withNames(printed.replace(/"(n\d+)"/g, '$1'), name), maxLength);

function titleOf({ action, arrived, events, effects, timeUs, order }: Step, wording: Wording): string {
  const { story, state, name } = wording;
  const { text } = story;
  const timer = events.find(({ type }) => type === 'protocol.timer');
  if (timer) {
    const values = { name: String(timer.data['name']), node: name(timer.node!) };
    return text(action ? 'search.named-timeout' : 'protocol.say.timer', values);
  }
  if (arrived) {
    const { from, to, body } = arrived.message;
    return text('handlers.receives', { node: name(to), type: body.type, peer: name(from) });
  }
  if (!action) return text(timeUs === 0 && order === 0 ? 'handlers.start' : 'handlers.time-passes');
  // The action may have named a role, or no node at all.
  const target = events.find(({ node }) => node)?.node ?? effects[0]?.node;
  const isOnNode =
    target !== undefined && effects.length <= 1 && !/^(cut|heal|drop|delay|duplicate)$/.test(action.action);
  return actionSentence(story as unknown as Story, state, { ...action, ...(isOnNode && { target }) });
}

function messageText({ body: { type, ...fields } }: Packet, wording: Wording): string {
  return Object.keys(fields).length > 0 ? `${type} ${shown(print(fields, true), wording)}` : type;
}

/** The copies of a broadcast are listed together. */
function sentItems({ sent, effects }: Step, wording: Wording): StepItem[] {
  const { story, name } = wording;
  const receivers = new Map<string, Set<string>>();
  for (const { message } of sent) {
    const key = JSON.stringify([effects.length > 1 ? name(message.from) : '', messageText(message, wording)]);
    receivers.set(key, (receivers.get(key) ?? new Set<string>()).add(name(message.to)));
  }
  return [...receivers].map(([key, nodes]) => {
    const [from, value] = JSON.parse(key) as [string, string];
    const to = [...nodes].join(story.text.comma);
    return { name: story.text(from ? 'handlers.from-to' : 'handlers.to', { from, to }), value };
  });
}

function effectItems(
  effect: Effect,
  prefix: string,
  wording: Wording,
): Record<'read' | 'changed' | 'timers', StepItem[]> {
  const { text } = wording.story;
  const changes = changesOf(effect);
  return {
    read: [...effect.read]
      .filter((field) => !changes.has(field))
      .map((field) => ({ name: prefix + field, value: shown(print(effect.before[field], true), wording) })),
    changed: [...changes.values()].flat().map(({ path, before = '–', after = '–' }) => ({
      name: prefix + shown(path, wording),
      before: shown(before, wording),
      value: shown(after, wording),
    })),
    timers: effect.timers.map(([timer, delayUs]) => ({
      name: prefix + timer,
      value: delayUs === null ? text('handlers.cleared') : text('protocol.in', { time: timeOf(delayUs, wording) }),
    })),
  };
}

export function describeStep(step: Step, story: ProtocolStory, state: ProtocolState): StepText {
  const { text, concept, nameOf } = story;
  const wording = { story, state, name: nameOf.at(state) };
  const { arrived, effects, events } = step;
  const own = effects.map((each) =>
    effectItems(each, effects.length > 1 ? `${wording.name(each.node)}.` : '', wording),
  );
  const said = (types: RegExp): StepItem[] =>
    events
      .filter(({ type }) => types.test(type))
      .map((event) => ({ value: concept.events.get(event.type)!.say!(event, text, wording.name).trim() }));
  const changed = own.flatMap((items) => items.changed);
  const sentAt = arrived && { message: messageText(arrived.message, wording), time: timeOf(arrived.sentUs, wording) };
  const rows: Record<StepRow['kind'], StepItem[]> = {
    arrived: sentAt ? [{ value: text('handlers.sent-at', sentAt) }] : [],
    read: own.flatMap((items) => items.read),
    // That a handler changed nothing is often the bug.
    changed: changed.length > 0 || !arrived ? changed : [{ value: text('handlers.nothing') }],
    timers: own.flatMap((items) => items.timers),
    sent: sentItems(step, wording),
    reported: said(/^protocol\.(log|begin|end|mark)$/),
    violated: said(/^protocol\.violation$/),
  };
  return {
    time: timeOf(step.timeUs, wording),
    title: titleOf(step, wording),
    rows: (Object.keys(rows) as StepRow['kind'][])
      .map((kind) => ({ kind, label: kind === 'violated' ? '' : text(`handlers.${kind}`), items: rows[kind] }))
      .filter(({ items }) => items.length > 0),
  };
}

export const itemText = ({ name, before, value }: StepItem): string =>
  `${name === undefined ? '' : `${name}: `}${before === undefined ? '' : `${before} → `}${value}`;

/** What a step changed: its fields, or else its timers. */
export function briefText({ rows }: StepText): string {
  const row = rows.find(({ kind, items }) => (kind === 'changed' || kind === 'timers') && items[0]!.name);
  return row ? (row.kind === 'timers' ? `${row.label}: ` : '') + row.items.map(itemText).join('; ') : '';
}

/** What a screen reader says after a step. The rest of the rows can be read in the inspector. */
export function spokenText({ time, title, rows }: StepText, text: Translate): string {
  const spoken = (item: StepItem): string => (item.before ? text('handlers.change', { ...item }) : itemText(item));
  const parts = rows
    .filter(({ kind }) => kind !== 'read' && kind !== 'timers' && kind !== 'reported')
    .map(({ label, items }) => (label ? `${label}: ${items.map(spoken).join('; ')}.` : items.map(spoken).join(' ')));
  return [`${time}: ${title}`, ...parts].join(' ');
}
