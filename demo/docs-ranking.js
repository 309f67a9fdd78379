// Configures MiniSearch for API names and everyday words. It has no DOM access, so tests can run it in Node.

/** @typedef {{ id: string, title: string, path: string, text: string, words?: string[] }} Section */
/** @typedef {Section & { name: string, terms: string[] }} Result */

/**
 * Splits `electionTimeout`, `election-timeout` and `election timeout` into the same words.
 *
 * @param {string} text
 */
const tokenize = (text) => text.replace(/([a-z])([A-Z])/g, '$1 $2').match(/[\p{L}\p{N}]+/gu) ?? [];

/**
 * British spellings, each with its American form. A rule may also change an unrelated word, such as `promise`. That does
 * no harm, because the index and the query get the same change.
 *
 * @type {[RegExp, string][]}
 */
const spellings = [
  [/(?<=..)our(?=$|s$|ed|ing|ite|hood)/, 'or'], // colour, behaviour
  [/(?<=..)([iy])s(?=e[drs]?$|ers$|ing|ation)/, '$1z'], // recognise, analyse
  [/(?<=..)tre(?=s?$)/, 'ter'], // centre
  [/(?<=..)tred$/, 'tered'],
  [/(?<=...)ell(?=ed|ing)/, 'el'], // labelled, modelling
  [/logue(?=s?$)/, 'log'], // catalogue
  [/(?<=^(de|of)fen|^licen)ce/, 'se'], // defence, licence
  [/^grey/, 'gray'],
];

/**
 * The word in lower case and in American spelling.
 *
 * @param {string} word
 */
const normalize = (word) =>
  spellings.reduce((text, [british, american]) => text.replace(british, american), word.toLowerCase());

/**
 * Ignores case, spelling, punctuation and parameters, so that `toimage` equals `toImage(options?)`.
 *
 * @param {string} text
 */
const nameOf = (text) => tokenize(text.replace(/\(.*/, '')).map(normalize).join('');

/**
 * Reduces “How do I change the colours?” to “change colours?”, because a result must contain every word.
 *
 * @param {string} query
 */
const withoutFillers = (query) =>
  query.replace(/(?<=^| )(how (do i|can i|to)|an?|the|my|make|use|in|on|to|with) (?=\S)/gi, '');

/**
 * Most readers are authors, so the pages for contributors count less.
 *
 * @param {string} id
 */
const weightOf = (id) => (/^(architecture|glossary|developing|adding-|vocabulary|decisions)/.test(id) ? 0.5 : 1);

/**
 * Puts exact answers first. The everyday words of a section count most, so that `height` finds how to set a diagram's
 * height before it finds an option with that name.
 *
 * @param {Result[]} results
 * @param {string} query
 */
function exactFirst(results, query) {
  const wanted = [query, withoutFillers(query)].map(nameOf);
  /** @param {Result} result */
  const exactness = ({ name, title, words }) => {
    if (words?.some((each) => wanted.includes(nameOf(each)))) return 3;
    return Number(wanted.includes(name)) + Number(title.replace(/[<>]/g, '') === query.trim());
  };
  return results.sort((a, b) => exactness(b) - exactness(a));
}

/**
 * Indexes the records and returns a search function.
 *
 * @param {typeof import('minisearch').default} MiniSearch
 * @param {Section[]} records
 * @returns {Promise<(query: string) => Result[]>}
 */
export async function createSearch(MiniSearch, records) {
  /**
   * The British spellings in the docs, by their American form, so that a result can highlight them.
   *
   * @type {Map<string, string>}
   */
  const asWritten = new Map();

  /**
   * The written form is indexed too, so that the half-typed `colou` still finds it.
   *
   * @param {string} word
   */
  function formsOf(word) {
    const written = word.toLowerCase();
    const normal = normalize(word);
    if (normal === written) return written;
    asWritten.set(normal, written);
    return [normal, written];
  }

  const index = new MiniSearch({
    fields: ['title', 'name', 'path', 'text', 'words'],
    storeFields: ['title', 'name', 'path', 'text', 'words'],
    // Whole words are indexed too, so that `wordpress` finds WordPress.
    tokenize: (text) => [...tokenize(text), ...(text.match(/\b\w*[a-z][A-Z]\w*/g) ?? [])],
    processTerm: formsOf,
    searchOptions: {
      tokenize,
      processTerm: normalize,
      prefix: true,
      combineWith: 'AND',
      boostDocument: weightOf,
      boost: { title: 4, words: 4 },
    },
  });
  await index.addAllAsync(
    records.map((record) => ({ ...record, name: nameOf(record.title) })),
    { chunkSize: 200 },
  );

  return (typed) => {
    const query = withoutFillers(typed);
    const found = index.search(query);
    const results = found.length > 0 ? found : index.search(query, { fuzzy: 0.25 });
    for (const { terms } of results) terms.push(...terms.flatMap((term) => asWritten.get(term) ?? []));

    // The library does not know the types of the stored fields.
    return exactFirst(/** @type {(import('minisearch').SearchResult & Result)[]} */ (results), typed);
  };
}
