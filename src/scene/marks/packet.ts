/** Messages in flight. */
import type { BodyName } from '../bodies/body.ts';
import type { Floor } from './point.ts';
import type { Role } from './role.ts';

/** A packet's shape. These are distinguishable even at 8 px. */
export type PacketShape = 'cube' | 'octahedron' | 'ball' | 'torus' | 'card' | 'key' | 'plus' | 'bar';

/** A packet's path: a straight hop, or an arc around the ring (in turns clockwise from the top, 0–1). */
export type PacketPath =
  | { readonly kind: 'line'; readonly from: Floor; readonly to: Floor }
  | { readonly kind: 'arc'; readonly radius: number; readonly from: number; readonly to: number };

/** The kinds of things whose body an author can choose: a client's request, the answer to it, and a stored item. */
export type Cargo = 'request' | 'response' | 'item';

/** One message in flight. */
export interface PacketMark {
  readonly id: string;
  readonly shape: PacketShape;
  /** Overrides the shape's body. */
  readonly body?: BodyName | undefined;
  readonly role: Role;
  /** A colour token that overrides the role's. */
  readonly tone?: string;
  /** A value on its body, such as a record's number. */
  readonly text?: string;
  /** What it carries. Defaults to `request` from a client, and to `response` towards one unless it is a refusal. */
  readonly cargo?: Cargo | 'none';
  readonly path: PacketPath;
  /** The fraction of the path travelled, 0–1. */
  readonly share: number;
  /** Set once it is lost at `share`: how far it has fallen, from 0 (just lost) to 1 (gone). */
  readonly lost?: number;
  /** It was lost at a partition, and falls into the crack. Other lost packets drop to the ground. */
  readonly falls?: boolean;
  /** It was lost at a partition, and bounces back off the fault line instead of falling in. */
  readonly bounces?: boolean;
  /** Scales its size, for packets that carry nothing new. Defaults to 1. */
  readonly scale?: number;
  /** It stays on the line of its path, instead of flying above it in an arc. */
  readonly rides?: boolean;
  /** Omits the trail, for when there are many packets. */
  readonly plain?: boolean;
  /** The text of its label. At most one per kind is shown. */
  readonly label?: string;
  /** The side that its label prefers. Defaults to the right. */
  readonly labelSide?: 'left' | 'right' | 'above';
  /** Shown if the label does not fit. */
  readonly brief?: string | undefined;
  /** The label is shown at every width: on `each` packet, or on one of each `kind`. */
  readonly followed?: 'each' | 'kind';
  /** Text for screen readers and the inspector. */
  readonly spoken: string;
}
