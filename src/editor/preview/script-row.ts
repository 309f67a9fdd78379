/** Finds the row of a sequence diagram that the cursor is on. */
import { readScript } from '../../models/script/read.ts';
import { sequenceOf } from '../forms/mermaid.ts';
import type { Figure, Post } from '../post/types.ts';

/** In a block, a line that is still empty or half-typed counts as the row above it. */
export function scriptRowAt(post: Post, figure: Figure, offset: number): number | undefined {
  const mermaid = sequenceOf(post, figure);
  if (!mermaid || offset < mermaid.from || offset > mermaid.from + mermaid.written.length) return undefined;
  const line = mermaid.written.slice(0, offset - mermaid.from).split('\n').length;
  const rows = readScript(mermaid.source).rows.filter((each) => each.line <= line);
  const row = rows.at(-1);
  if (!row || row.kind === 'end') return undefined;
  return row.line === line || row.kind === 'branch' || row.within.length > 0 ? rows.length - 1 : undefined;
}
