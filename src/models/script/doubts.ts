/**
 * Keywords are ordinary words too, so some statements can be read in two ways. Each doubt has a usual reading, and the
 * reader tries the other one if that leaves mistakes.
 */
import { excerpt } from '../kernel/grammar.ts';
import { splitMessage } from './arrows.ts';
import type { Problem } from './script.ts';
import { blockOfBranch, keywordOf, startsBlock } from './statements.ts';
import type { Statement } from './statements.ts';

export interface Reading {
  readonly statements: readonly (Statement & { readonly isMessage: boolean })[];
  /** The statements that have another reading, by index. */
  readonly doubts: readonly number[];
  /** Tell the author which reading was taken. */
  readonly notes: readonly Problem[];
}

/** Any text can follow these. */
const takesLabel = /^(?:loop|alt|else|opt|par|par_over|and|critical|option|break|box|title)$/;

/** A line with an arrow and a colon is a message, unless the arrow is part of a name or a description. */
function looksLikeMessage(text: string, known: ReadonlySet<string>): boolean {
  const message = splitMessage(text);
  if (!message) return false;
  if (/^(?:note\s+(?:over|(?:left|right)\s+of)\s|accDescr\s*\{)/i.test(text)) return false;
  if (/^(?:create\s+)?(?:participant|actor)\s[^:]*(?:\sas\s|@\{)/i.test(text)) return false;
  // The `-x` in `alt non-xml: skip` is not an arrow.
  const isHyphen = message.head === 'cross' && /^[a-z]\w*\s[^:]*\w-x[a-z\d]/.test(text) && !known.has(message.second);
  return !isHyphen || keywordOf(text) === '';
}

/** Such words after a semicolon almost always continue the sentence. */
const isProse = (text: string): boolean =>
  /^(?:title|acc|link|properties|details|sequenceDiagram|end\s+[^\s%#]|(?:participant|actor)\s+\S+\s+(?!as\s|[%#]))/i.test(
    text,
  );

/** Whether a line that looks like a message stands where its first word is expected as a divider or a title. */
function fitsAsLabel(text: string, sender: string, block: string | undefined, isAtStart: boolean): boolean {
  const word = /^(?:else|and|option)(?=\s)/.exec(text)?.[0];
  if (word) return blockOfBranch[word] === block;
  return isAtStart && /^title\s/.test(sender) && /^\s+[-<>x)|\\/]+\s/.test(text.slice(sender.length));
}

/** The participants that a statement other than a message declares or uses. */
export function namesIn(text: string): string[] {
  const covered = /^note\s+(?:over|(?:left|right)\s+of)\s([^:]+):/i.exec(text)?.[1];
  const named = /^(?:(?:create\s+)?(?:participant|actor)|(?:de)?activate|destroy)\s+(.*?)(?:\sas\s|@\{|$)/is.exec(text);
  return (covered?.split(',') ?? named?.slice(1) ?? []).map((name) => name.trim());
}

/** @param participants - Those of the whole text, including later lines. */
function readWith(written: readonly Statement[], overruled: ReadonlySet<number>, participants: ReadonlySet<string>) {
  const open: string[] = [];
  const statements: (Statement & { isMessage: boolean })[] = [];
  const doubts = [] as number[];
  const notes = [] as Problem[];
  const known = new Set<string>();
  for (const [at, statement] of written.entries()) {
    const { line, text, joint } = statement;
    const keyword = keywordOf(text);
    const last = statements.at(-1);
    const values = { value: excerpt(text) };
    let isMessage = looksLikeMessage(text, known);
    const message = isMessage ? splitMessage(text)! : undefined;
    const followsText =
      joint !== undefined && last && (last.text.includes(':') || takesLabel.test(keywordOf(last.text)));
    if (message && fitsAsLabel(text, message.first, open.at(-1), known.size === 0)) {
      isMessage = participants.has(message.first);
      const code = isMessage ? 'keyword-sender' : 'keyword-label';
      notes.push({ line, code, values: { name: excerpt(message.first), keyword } });
    } else if (message && takesLabel.test(keyword) && /\s/.test(message.first) && !known.has(message.first)) {
      doubts.push(at);
      isMessage = !overruled.has(at);
      if (isMessage && text.startsWith(keyword))
        notes.push({ line, code: 'keyword-sender', values: { name: excerpt(message.first), keyword } });
    } else if (!message && keyword && followsText) {
      doubts.push(at);
      if (isProse(text) !== overruled.has(at)) {
        statements[statements.length - 1] = { ...last, text: last.text + joint + text };
        notes.push({ line, code: 'semicolon-kept', values });
        continue;
      }
      if (keyword !== 'end') notes.push({ line, code: 'semicolon-splits', values });
    }
    for (const name of isMessage ? [message!.first, message!.second] : namesIn(text)) known.add(name);
    if (!isMessage && (startsBlock(keyword) || keyword === 'box')) open.push(keyword.replace('_over', ''));
    if (!isMessage && keyword === 'end') open.pop();
    statements.push({ ...statement, isMessage });
  }
  return { statements, doubts, notes, known };
}

/** @param overruled - The doubts that get their other reading. */
export function resolveDoubts(written: readonly Statement[], overruled: ReadonlySet<number>): Reading {
  // The first pass finds the participants, so two labels that start alike do not make each other messages.
  const first = readWith(written, overruled, new Set());
  return first.notes.some(({ code }) => code === 'keyword-label') ? readWith(written, overruled, first.known) : first;
}

/** Whether two names differ only in case, spacing or one slip of the hand. `Node A` and `Node B` do not. */
export function areAlike(one: string, other: string): boolean {
  const [a, b] = [one, other].map((name) => name.toLowerCase().replace(/[\s_-]/g, '')) as [string, string];
  if (a === b) return true;
  let start = 0;
  let end = 0;
  while (a[start] === b[start]) start++;
  const shortest = Math.min(a.length, b.length);
  while (start + end < shortest && a.at(-1 - end) === b.at(-1 - end)) end++;
  const x = a.slice(start, a.length - end);
  const y = b.slice(start, b.length - end);
  if (shortest < 4 || start === 0 || !/^[a-z]*$/.test(x + y)) return false;
  return x.length === 2 ? y === x[1]! + x[0]! : end > 0 && x.length <= 1 && y.length <= 1;
}
