/** Writes markup as an author would: one block to a line, and sentences unbroken, because the editor wraps them. */
import { escapeCode, reference } from '../../scene/escape.ts';

export type Piece = string | Tagged;

interface Tagged {
  readonly tag: string;
  readonly attributes: ReadonlyMap<string, string>;
  readonly children: readonly Piece[];
}

const columns = 80;
const inline = new Set(['a', 'b', 'cite', 'code', 'dfn', 'ds-value', 'em', 'i', 'strong', 'sub', 'sup']);

const isBlock = (piece: Piece): piece is Tagged => typeof piece !== 'string' && !inline.has(piece.tag);
const visibleSpaces = (markup: string): string => markup.replaceAll('\u00a0', '&nbsp;');

/** Conditions such as `lag>0` are easier to read unescaped, and are valid HTML. */
const attributesOf = ({ attributes }: Tagged): string[] =>
  [...attributes].map(([name, value]) =>
    value === '' ? name : `${name}="${visibleSpaces(value.replace(/[&"]/g, reference)).replace(/\n +/g, '\n')}"`,
  );

const startTag = (piece: Tagged): string => `<${[piece.tag, ...attributesOf(piece)].join(' ')}>`;

const inlineText = (piece: Piece): string =>
  typeof piece === 'string'
    ? visibleSpaces(escapeCode(piece))
    : `${startTag(piece)}${piece.children.map(inlineText).join('')}</${piece.tag}>`;

/** Markdown only takes a custom element for a block if its whole start tag is on one line. */
function blockLines(piece: Tagged): string[] {
  const start = startTag(piece);
  const content = linesOf(piece.children);
  const end = `</${piece.tag}>`;
  const line = `${start}${content.join('')}${end}`;
  const isShort = line.length <= columns || content.join('').length <= columns / 4;
  return isShort && !piece.children.some(isBlock) ? [line] : [start, ...content.map((each) => `  ${each}`), end];
}

function linesOf(pieces: readonly Piece[]): string[] {
  const at = pieces.findIndex(isBlock);
  if (at >= 0)
    return [...linesOf(pieces.slice(0, at)), ...blockLines(pieces[at] as Tagged), ...linesOf(pieces.slice(at + 1))];
  const sentences = pieces.map(inlineText).join('').replace(/\s+/g, ' ').trim();
  return sentences ? [sentences] : [];
}

export const tidy = (pieces: readonly Piece[]): string => linesOf(pieces).join('\n');
