/** Every kind of mark, for tools and tests that draw arbitrary pictures. A page imports only the kinds it needs. */
import { islandMarks } from '../flat/islands.ts';
import { linkMarks } from '../flat/links.ts';
import type { FlatMarks } from '../flat/marks.ts';
import { nodeMarks } from '../flat/nodes.ts';
import { packetMarks } from '../flat/packets.ts';
import { paintMarks } from '../flat/paint.ts';
import { ringMarks } from '../flat/ring.ts';
import { solidMarks } from '../flat/solids.ts';

export const allMarks: readonly FlatMarks[] = [
  islandMarks,
  nodeMarks,
  linkMarks,
  ringMarks,
  solidMarks,
  paintMarks,
  packetMarks,
];
