/**
 * The search of the gallery, the command line and the suggestions for wrong tags.
 *
 * An entry matches if it has every word of the query, or if the query contains one of its names. Sharing a word is not
 * enough, because "snapshot isolation" is not about snapshots, and no result is better than a wrong one.
 */
import { memoized } from '../../models/kernel/memoized.ts';
import { distance } from '../../models/kernel/nearest.ts';
import type { Entry } from './entry.ts';
import { clausesOf, isKeyword, stemOf, wordsOf } from './words.ts';

export type Searchable = Pick<Entry, 'title' | 'terms' | 'summary' | 'topic' | 'tag'> & {
  readonly kind: string;
  readonly scenario?: string | undefined;
};

/** Words in a row. They are compared without spaces, so that "fail over" is "failover". */
interface Phrase {
  readonly words: readonly string[];
  readonly text: string;
  readonly stems: readonly string[];
  readonly stemText: string;
}

interface Name extends Phrase {
  /** 1 for the title, and less for each later term. */
  readonly weight: number;
  /** Whether it means the same next to any other word, as "Raft" and "split brain" do, but "snapshot" does not. */
  readonly isDistinct: boolean;
}

interface Index {
  readonly names: readonly Name[];
  /** All its words, including those of the summary. */
  readonly words: readonly string[];
}

/** A part of the query, which starts at the word `from`. */
interface Span extends Phrase {
  readonly from: number;
  readonly isClause: boolean;
}

interface Query extends Phrase {
  readonly spans: readonly Span[];
  /** Its last word may be unfinished, unless that is an abbreviation: "WAL" is not the start of "wall clock". */
  readonly isOpen: boolean;
}

/** What a word of the query earns, by how it matches. The weight of the name adds up to 1. */
const points = { name: 7, inflectedName: 6, partOfName: 4, wordOfName: 2, word: 1 };
const longestQuery = 200;
const longestName = 6;

function phraseOf(words: readonly string[]): Phrase {
  const stems = words.map(stemOf);
  return { words, text: words.join(''), stems, stemText: stems.join('') };
}

const indexOf = memoized((entry: Searchable): Index => {
  const { title, terms, scenario = '', summary, topic, tag, kind } = entry;
  const texts = [title, ...terms, scenario];
  // A figure of just this idea goes before an introduction or a longer story with the same name.
  const share = kind === 'introduction' ? 0.9 : scenario || kind === 'script' ? 1 : 0.6;
  const names = texts.map((text, at) => {
    const phrase = phraseOf(wordsOf(text).filter(isKeyword));
    const capitalized = wordsOf(text.match(/\S*[A-Z]\S+/g)?.join(' ') ?? '');
    const isProper =
      capitalized.includes(phrase.text) && phrase.text.length > 1 && !(at === 0 && kind === 'introduction');
    // Short words have other meanings: compare "sync" and "token" with "sharding" and "failover".
    const isMainTerm = at === 1 && phrase.text.length > 6;
    return { ...phrase, weight: share / (1 + at / 4), isDistinct: phrase.words.length > 1 || isProper || isMainTerm };
  });
  return { names, words: wordsOf([...texts, summary, topic, tag, kind].join(' ')) };
});

/** Corrects a typo. Short words and first letters stay, or "locking" would become "blocking". */
function corrected(word: string, known: readonly string[]): string {
  const stem = stemOf(word);
  if (word.length < 4 || known.some((each) => each.startsWith(word) || stemOf(each) === stem)) return word;
  const letters = (text: string): string => [...text].sort().join('');
  const isLikely = (each: string): boolean =>
    each[0] === word[0] && (word.length > 4 || letters(each) === letters(word));
  const within = (edits: number) =>
    known.find((each) => isLikely(each) && Math.min(distance(word, each), distance(word, `${each}s`)) <= edits);
  return within(1) ?? (word.length > 9 ? within(2) : undefined) ?? word;
}

function spansOf(clauses: readonly (readonly string[])[]): Span[] {
  const words = clauses.flat();
  return words.flatMap((_, from) =>
    words.slice(from, from + longestName).map((_last, more) => {
      const phrase = phraseOf(words.slice(from, from + more + 1));
      return { ...phrase, from, isClause: clauses.some((clause) => clause.join('') === phrase.text) };
    }),
  );
}

/** The score is 0 if the entry does not match. */
function judge(entry: Searchable, { words, text, stems, spans, isOpen }: Query) {
  const index = indexOf(entry);
  const fits = (own: string, at: number): boolean =>
    words[at]!.length > 3 || (isOpen && at === words.length - 1) ? own.startsWith(words[at]!) : own === words[at];
  const earned = words.map((_, at): number => (index.words.some((own) => fits(own, at)) ? points.word : 0));
  const isMentioned = !earned.includes(0);
  const earn = (at: number, amount: number) => (earned[at] = Math.max(earned[at]!, amount));
  let isNamed = false;
  for (const name of index.names) {
    const found = stems.map((stem, at) => name.stems.includes(stem) || name.words.some((own) => fits(own, at)));
    const isPart = !found.includes(false) || (isOpen && name.text.startsWith(text));
    isNamed ||= isPart;
    for (const at of words.keys()) {
      if (isPart) earn(at, points.partOfName + name.weight + 0.1 / name.words.length);
      else if (found[at]) earn(at, points.wordOfName + name.weight);
    }
    for (const span of spans) {
      if (span.text !== name.text && span.stemText !== name.stemText) continue;
      isNamed ||= name.isDistinct || span.isClause;
      // One long name says more than two short ones.
      const amount = (span.text === name.text ? points.name : points.inflectedName) + span.words.length - 1;
      for (const at of span.words.keys()) earn(span.from + at, amount + name.weight);
    }
  }
  const score = isNamed || isMentioned ? earned.reduce((sum, each) => sum + each, 0) : 0;
  const isRelated = !isNamed || earned.includes(0);
  return { score, isRelated, tier: isRelated ? 2 : Number('written' in entry) };
}

/** Best first: figures, features, then what `isRelated` only, since it lacks a word of the query or just mentions it. */
export function matches<Found extends Searchable>(
  entries: readonly Found[],
  query: string,
): { entry: Found; isRelated: boolean }[] {
  const known = [...new Set(entries.flatMap((entry) => indexOf(entry).words))];
  const typed = clausesOf(query.slice(0, longestQuery)).map(wordsOf);
  const correctedIn = (clause: string[]) => clause.filter(isKeyword).map((word) => corrected(word, known));
  const clauses = typed.flat().some(isKeyword) ? typed.map((clause) => correctedIn(clause).filter(isKeyword)) : typed;
  const parsed = { ...phraseOf(clauses.flat()), spans: spansOf(clauses), isOpen: !/[A-Z]{3}$/.test(query) };
  const found = entries
    .map((entry) => ({ entry, ...judge(entry, parsed) }))
    .filter(({ score }) => score > 0)
    .sort((one, other) => one.tier - other.tier || other.score - one.score);
  // "Strong vs. causal consistency" also asks for strong consistency.
  const [, first, noun] = /^([\w-]+) (?:vs\.?|versus|and|or) [\w-]+ ([\w-]+)$/i.exec(query.trim()) ?? [];
  return found.length === 0 && noun ? matches(entries, `${first} ${noun}`) : found;
}

export const search = <Found extends Searchable>(entries: readonly Found[], query: string): Found[] =>
  matches(entries, query).map(({ entry }) => entry);
