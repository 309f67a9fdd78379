/** The face that a text is written on. */
export interface Backing {
  /** The colour token of its body. `<tone>-body` is used if it exists. */
  readonly tone: string;
  /** A top is lit, and so paler than the body's own colour. */
  readonly isTop?: boolean;
  /** Below 1, the body is blended with the ground. */
  readonly opacity?: number | undefined;
}
