// Configures MiniSearch for API names. It has no DOM access, so tests can run it in Node.

/** @typedef {{ id: string, title: string, path: string, text: string }} Section */
/** @typedef {Section & { name: string, terms: string[] }} Result */

/**
 * Splits `electionTimeout`, `election-timeout` and `election timeout` into the same words.
 *
 * @param {string} text
 */
const tokenize = (text) => text.replace(/([a-z])([A-Z])/g, '$1 $2').match(/[\p{L}\p{N}]+/gu) ?? [];

/**
 * Ignores case, punctuation and parameters, so that `toimage` equals `toImage(options?)`.
 *
 * @param {string} text
 */
const nameOf = (text) => tokenize(text.replace(/\(.*/, '')).join('').toLowerCase();

/**
 * Indexes the records and returns a search function.
 *
 * @param {typeof import('minisearch').default} MiniSearch
 * @param {Section[]} records
 * @returns {Promise<(query: string) => Result[]>}
 */
export async function createSearch(MiniSearch, records) {
  const index = new MiniSearch({
    fields: ['title', 'name', 'path', 'text'],
    storeFields: ['title', 'name', 'path', 'text'],
    // Whole words are indexed too, so that `wordpress` finds WordPress.
    tokenize: (text) => [...tokenize(text), ...(text.match(/\b\w*[a-z][A-Z]\w*/g) ?? [])],
    searchOptions: { tokenize, prefix: true, combineWith: 'AND', boost: { title: 4 } },
  });
  await index.addAllAsync(
    records.map((record) => ({ ...record, name: nameOf(record.title) })),
    { chunkSize: 200 },
  );
  return (query) => {
    const found = index.search(query);
    const name = nameOf(query);
    /** @param {Result} result */
    const exactness = (result) =>
      Number(result.name === name) + Number(result.title.replace(/[<>]/g, '') === query.trim());
    const results = found.length > 0 ? found : index.search(query, { fuzzy: 0.25 });
    // The library does not know the types of the stored fields.
    return /** @type {(import('minisearch').SearchResult & Result)[]} */ (results).sort(
      (a, b) => exactness(b) - exactness(a),
    );
  };
}
