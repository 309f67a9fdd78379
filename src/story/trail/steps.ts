/** The steps of a trail, and what an element's rule builds them from. */
import type { Addressed } from '../../models/kernel/network-state.ts';
import type { Moment } from '../concept.ts';
import type { Log, LoggedEvent, LoggedMessage, When } from './log.ts';

export interface Arc extends Addressed {
  /** The message's id. An unsent one has the id that it gets without the crash. Absent if an event stands for it. */
  readonly id?: string;
}

/** Messages of one kind, or something that happened at a node. A lost message counts from the time of its loss. */
export interface Step extends When {
  readonly kind: 'arrived' | 'lost' | 'unsent' | 'fault' | 'event';
  readonly text: string;
  readonly arcs: readonly Arc[];
  readonly node?: string | undefined;
  /** The trail makes sense without it, so a phone leaves it out. */
  readonly isDetail?: boolean;
}

export interface Trail {
  readonly steps: readonly Step[];
  /** What the steps led to, and where. */
  readonly result: { readonly node: string; readonly text: string };
}

/** Messages that a crash may have prevented. They become a step only if a replay without the crash sends them. */
export interface Unsent<Message extends Addressed> {
  readonly crash: LoggedEvent;
  readonly to: readonly string[];
  matches(message: Message): boolean;
  /** They would have been sent before this time. */
  readonly beforeUs: number;
  readonly words: string;
}

/** A trail whose steps are in any order. Empty items are left out. */
export interface Draft<Message extends Addressed = Addressed> extends Pick<Trail, 'result'> {
  readonly steps: readonly (Step | undefined)[];
  readonly unsent?: Unsent<Message> | undefined;
}

/** Explains the latest result of one kind. It returns nothing unless a message that never arrived is the cause. */
export type TrailRule<State, Message extends Addressed> = (
  log: Log<Message>,
  moment: Moment<State>,
) => Draft<Message> | undefined;

/** The rule of any diagram. */
export type AnyTrailRule = (log: Log<never>, moment: never) => Draft | undefined;

type Words = Pick<Moment<unknown>, 'text' | 'name'>;

/** One arc for each pair of nodes. */
export function arcsOf(messages: readonly LoggedMessage[]): Arc[] {
  const arcs = new Map<string, Arc>();
  for (const { id, message } of messages) {
    const { from, to } = message;
    if (!arcs.has(`${from}>${to}`)) arcs.set(`${from}>${to}`, { id, from, to });
  }
  return [...arcs.values()];
}

export const counted = (words: string, count: number): string => (count > 1 ? `${words} ×${count}` : words);

/** The step for those of the messages that arrived, if any did. */
export function arrivedStep(messages: readonly LoggedMessage[], words: string): Step | undefined {
  const arrived = messages.filter((each) => each.arrived);
  return arrived[0] && { ...arrived[0].sent, kind: 'arrived', text: words, arcs: arcsOf(arrived) };
}

/** The step for those of the messages that were lost, if any were. */
export function lostStep(messages: readonly LoggedMessage[], words: string, { text }: Words): Step | undefined {
  const lost = messages.filter((each) => each.lost).sort((a, b) => a.lost!.turn - b.lost!.turn);
  const message = counted(words, lost.length);
  return lost[0] && { ...lost[0].lost!, kind: 'lost', text: text('trail.lost', { message }), arcs: arcsOf(lost) };
}

export function eventStep({ timeUs, turn, node }: LoggedEvent, words: string): Step {
  return { timeUs, turn, kind: 'event', text: words, arcs: [], node };
}

export const crashStep = (crash: LoggedEvent | undefined, { text, name }: Words): Step | undefined =>
  crash && { ...eventStep(crash, text('trail.crashes', { name: name(crash.node!) })), kind: 'fault' };

export const detail = (step: Step | undefined): Step | undefined => step && { ...step, isDetail: true };

export const lastOf = <Item>(items: readonly Item[], matches: (item: Item) => unknown): Item | undefined =>
  items.filter(matches).at(-1);

/** A node's last crash between two turns. */
export const crashOf = ({ events }: Log, id: string, after: number, before = Infinity): LoggedEvent | undefined =>
  lastOf(events, ({ type, node, turn }) => type === 'fault.crash' && node === id && turn > after && turn < before);

/** After a later fault or repair, the picture no longer shows the situation that led to a result. */
export const isOutdated = ({ events }: Log, result: When): boolean =>
  events.some(({ type, turn }) => turn > result.turn && type.startsWith('fault.'));

/** With fewer steps, a trail explains nothing. */
export const fewest = 3;
/** With more steps or arcs, nobody follows a trail. */
export const most = 7;

export const arcCount = (steps: readonly Step[]): number => steps.flatMap(({ arcs }) => arcs).length;

/** Cuts the arcs down to one node's exchange, and as many of the missing messages as fit. */
export function oneExchange(steps: readonly Step[]): readonly Step[] {
  const shortest = steps.filter(({ kind }) => kind === 'arrived').sort((a, b) => a.arcs.length - b.arcs.length)[0];
  const ends = [shortest?.arcs[0]?.from, shortest?.arcs[0]?.to];
  const one = steps.map((step) => {
    const own = step.arcs.find(({ from, to }) => ends.includes(from) && ends.includes(to));
    return { ...step, arcs: own ? [own] : step.arcs.slice(0, 1) };
  });
  let room = most - arcCount(one);
  return one.map((step, at) => {
    if (step.kind === 'arrived') return step;
    const more = steps[at]!.arcs.filter((arc) => !step.arcs.includes(arc)).slice(0, room);
    room -= more.length;
    return { ...step, arcs: [...step.arcs, ...more] };
  });
}
