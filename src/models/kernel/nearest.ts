/** Finds the closest known word, for "did you mean" suggestions. */

const bare = (word: string): string => word.toLowerCase().replace(/[^\p{L}\d]/gu, '');

/** Edit distance, counting insertions, deletions, substitutions and adjacent transpositions. */
export function distance(one: string, other: string): number {
  const rows: number[][] = [Array.from({ length: other.length + 1 }, (_, at) => at)];
  for (let i = 1; i <= one.length; i++) {
    const row = [i];
    for (let j = 1; j <= other.length; j++) {
      const changed = rows[i - 1]![j - 1]! + (one[i - 1] === other[j - 1] ? 0 : 1);
      const swapped = i > 1 && j > 1 && one[i - 1] === other[j - 2] && one[i - 2] === other[j - 1];
      row.push(Math.min(row[j - 1]! + 1, rows[i - 1]![j]! + 1, changed, swapped ? rows[i - 2]![j - 2]! + 1 : Infinity));
    }
    rows.push(row);
  }
  return rows[one.length]![other.length]!;
}

/** The closest known word, or undefined if more than a third of the letters differ. */
export function nearest(word: string, known: Iterable<string>): string | undefined {
  const wanted = bare(word.slice(0, 40));
  if (wanted === '') return undefined;
  let best: string | undefined;
  let least = Infinity;
  for (const each of known) {
    const other = bare(each.slice(0, 40));
    const shorter = Math.min(wanted.length, other.length);
    // Single letters must match exactly, since any two are only one edit apart.
    const most = shorter > 1 ? Math.max(1, Math.floor(shorter / 3)) : 0;
    const far = Math.abs(wanted.length - other.length) > most ? Infinity : distance(wanted, other);
    // Leaving a letter out is the more common typo, so `sped` is `speed` rather than `seed`.
    const rank = other.length > wanted.length ? far - 0.5 : far;
    if (far <= most && rank < least) {
      best = each;
      least = rank;
    }
  }
  return best;
}
