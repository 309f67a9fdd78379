/** Compares two versions of a sentence word by word, so that the words that stay keep their markup. */
import type { Edit } from '../post/types.ts';

/** A placeholder, a word, or any other character. Chinese and Japanese have no spaces between words. */
const token = /\{[\w.-]+\}|(?:(?![\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}])[\p{L}\p{N}\p{M}])+|[^ ]/gu;
const mostComparisons = 4_000_000;

const tokensOf = (text: string): Edit[] =>
  [...text.matchAll(token)].map(({ 0: word, index }) => ({ text: word, from: index, to: index + word.length }));

/** The indexes of a longest common subsequence. Very long texts are compared only at their start. */
function common(a: readonly Edit[], b: readonly Edit[]): (readonly [number, number])[] {
  const rows = Math.min(a.length, Math.floor(mostComparisons / (b.length + 1)));
  const lengths = Array.from({ length: rows + 1 }, () => new Uint16Array(b.length + 1));
  for (let i = rows - 1; i >= 0; i--)
    for (let j = b.length - 1; j >= 0; j--)
      lengths[i]![j] =
        a[i]!.text === b[j]!.text ? lengths[i + 1]![j + 1]! + 1 : Math.max(lengths[i + 1]![j]!, lengths[i]![j + 1]!);
  const pairs: (readonly [number, number])[] = [];
  for (let [i, j] = [0, 0]; i < rows && j < b.length;) {
    if (a[i]!.text === b[j]!.text) pairs.push([i++, j++]);
    // On a tie, a word was replaced, even if the new one also comes later.
    else if (lengths[i + 1]![j + 1] === lengths[i]![j]) {
      i = i + 1;
      j = j + 1;
    } else if (lengths[i + 1]![j]! >= lengths[i]![j + 1]!) i++;
    else j++;
  }
  return pairs;
}

/** The edits that turn `old` into `next`, in order. */
export function wordDiff(old: string, next: string): Edit[] {
  const a = tokensOf(old);
  const b = tokensOf(next);
  const edits: Edit[] = [];
  let from = 0;
  let start = 0;
  const replaceUpTo = (oldEnd: number, nextEnd: number): void => {
    let to = oldEnd;
    let text = next.slice(start, nextEnd);
    if (from < to && old[from] === ' ' && text.startsWith(' ')) {
      from = from + 1;
      text = text.slice(1);
    }
    if (from < to && old[to - 1] === ' ' && text.endsWith(' ')) {
      to = to - 1;
      text = text.slice(0, -1);
    }
    if (old.slice(from, to) !== text) edits.push({ from, to, text });
    from = oldEnd;
    start = nextEnd;
  };
  let i = 0;
  let j = 0;
  for (const [nextI, nextJ] of [...common(a, b), [a.length, b.length] as const]) {
    // As many new words as old ones: each takes the place of one.
    if (nextI - i === nextJ - j) while (i < nextI) replaceUpTo(a[i++]!.to, b[j++]!.to);
    replaceUpTo(a[nextI]?.from ?? old.length, b[nextJ]?.from ?? next.length);
    from = a[nextI]?.to ?? 0;
    start = b[nextJ]?.to ?? 0;
    i = nextI + 1;
    j = nextJ + 1;
  }
  return edits;
}
