/** Positions in world units. */

/** Point on the floor. */
export interface Floor {
  readonly x: number;
  readonly z: number;
}

/** Point in space. */
export interface Point extends Floor {
  readonly y: number;
}
