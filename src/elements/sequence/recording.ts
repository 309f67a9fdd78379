/** What a sequence diagram is drawn from: the messages, roles, timeouts and partitions of a run. Times are in µs. */
import type { LossReason } from '../../models/kernel/network-state.ts';
import type { Role } from '../../scene/picture.ts';
import type { MessageStyle, Phase, Remark, Term } from '../../story/notation.ts';

export interface Interval {
  readonly fromUs: number;
  /** Infinity while the interval is open. */
  untilUs: number;
}

/** A message from when it is sent until it arrives or is lost. */
export interface RecordedMessage extends Interval {
  /** The id of its envelope. */
  readonly id: string;
  /** Lifeline ids. */
  readonly from: string;
  readonly to: string;
  /** Network addresses. These differ from the ids where several nodes share a lifeline. */
  readonly sender: string;
  readonly receiver: string;
  style: MessageStyle;
  /** Shared by a request and the messages it causes. */
  readonly exchange: string;
  /** Sent as its sender took a leading role, such as a new leader's first heartbeat. */
  readonly announces: boolean;
  /** When it arrives, or would have arrived. */
  dueUs: number;
  loss: LossReason | null;
}

/** A segment of a lifeline with one role. */
export interface Span extends Interval, Partial<Term> {
  readonly role: Role;
  readonly thick: boolean;
}

/** A timeout from when it is set until it is reset or expires. */
export interface Timeout extends Interval {
  readonly deadlineUs: number;
}

export interface Lifeline {
  readonly id: string;
  addresses: readonly string[];
  spans: Span[];
  phases: (Phase & Interval)[];
  timeouts: Timeout[];
}

export interface Partition extends Interval {
  /** The side of each lifeline that is entirely on one side. Empty if only single links are cut. */
  readonly sides: ReadonlyMap<string, number>;
  /** The lifeline pairs between which nothing gets through, as sender and receiver. */
  readonly severed: readonly (readonly [string, string])[];
}

/** Only a bar has a length. It lasts until it ends, or until its node crashes or leaves. */
export interface RecordedRemark extends Remark, Interval {
  /** The label of a bar that has ended. */
  result?: Term;
}

export interface Recording extends Readonly<Interval> {
  readonly lifelines: ReadonlyMap<string, Lifeline>;
  /** In the order they were sent. */
  readonly messages: readonly RecordedMessage[];
  readonly partitions: readonly Partition[];
  readonly remarks: readonly RecordedRemark[];
}

export const overlaps = (a: Interval, b: Interval): boolean => a.fromUs <= b.untilUs && a.untilUs >= b.fromUs;

export const contains = ({ fromUs, untilUs }: Interval, timeUs: number): boolean =>
  timeUs >= fromUs && timeUs <= untilUs;

export const typeOf = ({ style }: RecordedMessage): string => style.type ?? style.label;

/** Whether a message is a story message. Those are drawn as arrows before any others. */
export const isStory = ({ style, announces }: RecordedMessage): boolean => announces || style.weight === 'story';

export const hasExpired = ({ untilUs, deadlineUs }: Timeout): boolean => untilUs === deadlineUs;

export const isStopped = ({ role }: { readonly role: Role }): boolean => role === 'crashed' || role === 'frozen';

/** The interval that covers all of the given ones. */
export const extentOf = (intervals: readonly Interval[]): Interval => ({
  fromUs: intervals.reduce((first, { fromUs }) => Math.min(first, fromUs), Infinity),
  untilUs: intervals.reduce((last, { untilUs }) => Math.max(last, untilUs), -Infinity),
});
