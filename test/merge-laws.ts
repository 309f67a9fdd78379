import { assert } from './assert.ts';

/** Asserts the three laws that let replicas converge in any order of delivery. `show` gives the form that is compared. */
export function assertMergeLaws<Copy>(
  merge: (a: Copy, b: Copy) => Copy,
  show: (copy: Copy) => unknown,
  [a, b, c]: readonly [Copy, Copy, Copy],
  label: string,
): void {
  assert.deepEqual(show(merge(a, b)), show(merge(b, a)), `${label}: commutative`);
  assert.deepEqual(show(merge(merge(a, b), c)), show(merge(a, merge(b, c))), `${label}: associative`);
  assert.deepEqual(show(merge(a, a)), show(a), `${label}: idempotent`);
}
