/** Decides whether the output for a mark can be reused in this frame. */

type Fields = { readonly [key: string]: unknown };

/** Deep equality for plain data. It runs on every mark in every frame, so it does not allocate. */
export function isSame(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  if (Array.isArray(a) && Array.isArray(b)) {
    if (a.length !== b.length) return false;
    for (let at = 0; at < a.length; at += 1) if (!isSame(a[at], b[at])) return false;
    return true;
  }
  let count = 0;
  for (const key in a) {
    if (!isSame((a as Fields)[key], (b as Fields)[key])) return false;
    count += 1;
  }
  for (const _ in b) count -= 1;
  return count === 0;
}
