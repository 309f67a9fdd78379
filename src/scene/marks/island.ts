/** The ground that objects stand on. */
import type { Floor } from './point.ts';

/** A piece of ground at y = 0, on a cliff that fades out. Islands that overlap or touch form one ground. */
export interface IslandMark {
  readonly id: string;
  /** Any simple polygon, in either direction. */
  readonly outline: readonly Floor[];
  /** How far down the cliff reaches. Defaults to 2. Below 0.5 it is a slab of this thickness, as for a bridge. */
  readonly drop?: number;
  /** Opens arches in the cliff, as in a viaduct. */
  readonly arches?: boolean;
  /** The colour token of its top, to set it apart from the ground around it. */
  readonly tone?: string;
  /** The colour token of a line along its rim. */
  readonly edge?: string;
  /** The model animates it, so it is not tweened. */
  readonly moves?: boolean;
  /** Set only by the tweener: how far it has risen, 0–1. */
  readonly presence?: number;
}
