/** The machines and clients of a scene. */
import type { Floor } from './point.ts';
import type { Role } from './role.ts';

/** A floor ring around a node that counts down clockwise from the top. */
export interface Timer {
  /** The fraction remaining, 0–1. */
  readonly share: number;
  /** True in the last quarter, which is drawn in the failure colour. */
  readonly urgent: boolean;
}

/** A node's body: a puck in the role's shape, a stack of three discs, a ball, a wide capsule, or nothing. */
export type NodeBody = 'token' | 'stack' | 'orb' | 'capsule' | 'none';

/** A token standing on the plate. */
export interface NodeMark extends Floor {
  readonly id: string;
  readonly role: Role;
  /** Text on the inlay: the short display name. */
  readonly inlay: string;
  /** Replaces the inlay's number or initial, which is shown where the whole name does not fit. */
  readonly sign?: string;
  /** The text of the pill above it, e.g. `Leader`. Empty for none. */
  readonly caption: string;
  /** The preferred side for the pill. Defaults to above. */
  readonly captionSide?: 'right';
  /** Short badge in the pill, e.g. `T4`. Phones show only this. */
  readonly badge?: string;
  /** Screen reader text after the name and caption, e.g. `term 4, 7 entries, 6 committed`. */
  readonly spoken: string;
  /** Read out instead of the role's word, where the role only picks a look. */
  readonly word?: string;
  readonly timer?: Timer;
  /** Draws a soft pool of light under the node, to single it out. */
  readonly pool?: boolean;
  readonly selected?: boolean;
  /** Overrides the role's body. Use `none` if a kit draws the body. */
  readonly body?: NodeBody;
  /** Scales the body. Defaults to 1. */
  readonly scale?: number;
  /** The number of entries in a stack, which grows taller with them. Omit for the default height. */
  readonly holds?: number;
  /** Set only by the tweener. */
  readonly tween?: {
    /** The previous role, and the eased progress of the transition, 0–1. */
    readonly from: Role;
    readonly mix: number;
    /** The crown's descent: 0 is high above and invisible, 1 is seated. It overshoots a little. */
    readonly crown: number;
    /** How far it has faded in, 0–1, while entering or leaving. */
    readonly presence: number;
  };
}
