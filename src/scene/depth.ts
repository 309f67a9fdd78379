/** Compares depths for painting back to front. */

/** Mirror images keep their order, although the last digit of a sine varies between engines. */
export const byDepth = (a: number, b: number): number => (Math.abs(a - b) < 1e-9 ? 0 : a - b);
