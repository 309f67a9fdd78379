/** Describes a concept's nodes and messages for `<ds-sequence>`. Loaded only on pages that have one. */
import type { World } from '../models/kernel/model.ts';
import type { Addressed, NetworkState } from '../models/kernel/network-state.ts';
import type { Role } from '../scene/picture.ts';
import type { SequenceTerm } from '../languages/en/sequence.ts';
import type { StringId } from '../languages/words.ts';

/** A word or phrase from the sequence's string table, and the values for its placeholders. */
export interface Term {
  readonly label: SequenceTerm;
  readonly values?: { readonly [name: string]: string | number };
}

/** Something that lasts, such as a lease or a term as leader. A figure draws it as a bar with its name inside. */
export interface Phase extends Term {
  readonly role: Role;
  /** When it ends by itself, which may be between two steps of the model, and the label for that moment. */
  readonly expiry?: Term & { readonly timeUs: number };
}

/** The state of one lifeline at one instant. `label` annotates the moment it enters that state. */
export interface Lane extends Partial<Term> {
  readonly id: string;
  readonly role: Role;
  /** Draws a thick line, for a leader, candidate or lock holder. */
  readonly thick?: boolean;
  readonly phase?: Phase | false;
  /** When the node's timeout expires, if one is running. */
  readonly deadlineUs?: number;
  /** The network addresses that share this lifeline. Defaults to `id`. */
  readonly addresses?: readonly string[];
}

export interface MessageStyle extends Term {
  readonly role: Role;
  /**
   * `story` messages are always arrows and `routine` messages are hairlines. `traffic` is hairlines too, but one exchange at a
   * time is drawn with arrows as an example when little else is happening.
   */
  readonly weight: 'story' | 'traffic' | 'routine';
  /** Its name in the `types` attribute. Defaults to `label`. */
  readonly type?: string;
  /** Annotates a burst of these messages in place of `label`. Its `{count}` is the number of senders. */
  readonly caption?: SequenceTerm;
  /** Messages with the same key form one exchange. An immediate reply joins the exchange of its request without a key. */
  readonly exchange?: string;
  /** Pairs a call with its response. The callee's lifeline is thick between the two. */
  readonly call?: number;
}

/**
 * A model event in the plot: a `dot` or a `bar` on a lifeline, an `event` that is only a label, or an `alarm` across all
 * lifelines.
 */
export interface Remark extends Term {
  readonly kind: 'dot' | 'bar' | 'event' | 'alarm';
  readonly lane?: string | undefined;
  readonly role: Role;
  /** Dots with the same key are joined by a line. A second bar with the same key ends the first, and replaces its label. */
  readonly key?: string | undefined;
}

export interface Networked<Message extends Addressed = Addressed> {
  readonly network: NetworkState<Message>;
}

/** A handler that the reader has stepped to. Other handlers may follow it at the same time. */
export interface ShownHandler<State> {
  /** The state after exactly this handler. */
  readonly state: State;
  readonly node: string | undefined;
  /** The ids of its messages. */
  readonly arrived: string | undefined;
  readonly sent: readonly string[];
}

export interface Notation<State = Networked, Message = Addressed> {
  /** Every type of message that any run can have, separated by spaces. A protocol does not declare them. */
  readonly types?: string;
  /** The lifelines, from top to bottom. */
  lanes(state: State, nowUs: number): readonly Lane[];
  /** Called right after a message is sent. Returns null to leave it out. */
  message(message: Message, state: State): MessageStyle | null;
  /** A message's style also depends on the state when it arrives, so `message` is called again just before that. */
  readonly restylesOnArrival?: boolean;
  /** Called for each model event. Returns null to leave it out. */
  remark?(...event: Parameters<World['emit']>): Remark | null;
  /** The lifeline for an address that no lane lists. */
  laneOf?(address: string): string;
  /** String keys for the names of lifelines that are not nodes of the diagram. */
  readonly names?: { readonly [id: string]: StringId };
  /** The clients' lifeline, if it should appear only when `nodes` names it. */
  readonly hiddenClients?: string;
  /** Replaces the default limit on labels in the plot. */
  readonly maxLabels?: number;
  /** Replaces the default limit on arrows, beyond which only some exchanges get them. */
  readonly maxArrows?: number;
  /** Explains thick lines in the key under the plot. */
  readonly thickMeans?: SequenceTerm;
  /** Lifelines change only on an action or a model event, so they need not be read after every step. */
  readonly changesRarely?: boolean;
  /** Shows one exchange at a time. Its key is the id that the diagram's inspector uses for the request. */
  readonly followsRequest?: boolean;
}

/** The role of a process that can crash or freeze. */
export const roleWhileUp = ({ up, frozen }: { readonly up: boolean; readonly frozen?: boolean }, role: Role): Role =>
  !up ? 'crashed' : frozen ? 'frozen' : role;

/** One lifeline for all clients, which would otherwise crowd out the servers. */
export const clientsLane = (ids: Iterable<string>): Lane => ({ id: 'clients', role: 'client', addresses: [...ids] });

/** An HTTP response. Errors tell the story; status 0 is a connection that was refused or reset. */
export function responseStyle(status: number, role: Role): MessageStyle {
  if (status > 0 && status < 400) return { role, weight: 'routine', label: 'response' };
  return { role: 'fail', weight: 'story', label: status === 0 ? 'connection-failed' : 'error', values: { status } };
}
