/** Whether what was made of a mark for the last frame will do for this one. */
import type { NodeMark } from './picture.ts';

const anyTimer = { share: 1, urgent: false };

/** A timer changes in every frame, and leaves body, shadow and words of its node as they are. */
export const timerAside = (node: NodeMark): NodeMark => (node.timer ? { ...node, timer: anyTimer } : node);

type Fields = { readonly [key: string]: unknown };

/** Whether plain data is equal through and through. Asked of every mark in every frame: it allocates nothing. */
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
