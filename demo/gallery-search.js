// Matches figures against a query, whatever its case, punctuation and plurals. It has no DOM access.

const fillers = new Set(['a', 'an', 'and', 'in', 'of', 'the', 'vs']);

/** @param {string} text */
const wordsOf = (text) =>
  text
    .normalize('NFKD')
    .replace(/\p{M}|['’]/gu, '')
    .toLowerCase()
    .match(/[\p{L}\p{N}]+/gu) ?? [];

/**
 * A word, and what its singular or plural may be. A wrong guess is no word, and so matches nothing.
 *
 * @param {string} word
 */
const formsOf = (word) => [
  word,
  word.replace(/ies$/, 'y'),
  word.replace(/y$/, 'ies'),
  word.replace(/(ch|sh|ss|x)es$/, '$1'),
  word.replace(/(?<=..)s$/, ''),
];

/**
 * Whether each word of the query begins a word of the text. Spaces are optional, so "fail over" finds "failover", and
 * "splitbrain" finds "split brain".
 *
 * @param {string} text
 * @param {string} query
 */
export function matches(text, query) {
  const tails = wordsOf(text).map((_, at, words) => words.slice(at).join(''));
  /** @param {string} word */
  const has = (word) => formsOf(word).some((form) => tails.some((tail) => tail.startsWith(form)));
  const words = wordsOf(query);
  return words.every(
    (word, at) => has(word) || has((words[at - 1] ?? '') + word) || (words.length > 1 && fillers.has(word)),
  );
}
