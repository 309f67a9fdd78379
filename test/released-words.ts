/**
 * The words that `names` accepts. Pages depend on them, so `test/vectors/names` records every one that was ever
 * released, and `npm run names` derives the tables of former words from that record.
 */
import { languages } from '../src/story/text/languages.ts';
import { meantBy } from '../src/story/text/node-names.ts';
import type { Strings } from '../src/story/text/strings.ts';
import { detailOf, fingerprintOf, isLabel, wordFor } from '../src/story/wording/labels.ts';
import { formsOf, nouns, ownWord } from '../src/story/wording/nouns.ts';
import { nounsIn } from '../src/story/wording/reword.ts';
import { englishTables } from './english-tables.ts';
import { slugs } from './golden.ts';

export type Lists = Record<string, string[]>;

/** For each language, the texts of labels by their ids. Under `nouns`, the nouns of each element. */
export type Words = Record<string, Lists>;

export const tags: readonly string[] = ['en', ...languages.keys()];

/** All the built-in strings of a language. */
export async function builtInStrings(tag: string): Promise<Strings> {
  // Every language has the same files.
  const { base, concepts } = languages.get(tag) ?? languages.get('de')!;
  const tables = Object.entries({ base, ...concepts }).map(async ([name, load]) =>
    tag === 'en' ? englishTables(name) : [(await load()).strings],
  );
  return Object.fromEntries((await Promise.all(tables)).flat().flatMap(Object.entries));
}

export const slugOf = (id: string): string => id.split('.')[0]!;

export const pairsIn = (lists: Lists): (readonly [string, string])[] =>
  Object.entries(lists).flatMap(([key, texts]) => texts.map((text) => [key, text] as const));

/** Groups texts by their keys, in the order of the keys and without duplicates. */
export function listsOf(pairs: readonly (readonly [string, string])[]): Lists {
  const keys = pairs.map(([key]) => key).sort();
  const lists: Lists = Object.fromEntries(keys.map((key) => [key, []]));
  for (const [key, text] of pairs) if (!lists[key]!.includes(text)) lists[key]!.push(text);
  return lists;
}

function nounsByElement(english: Strings): Lists {
  const pairs = Object.entries(english).flatMap(([id, text]) => {
    const slug = slugOf(id);
    const forms = slugs.includes(slug) ? nounsIn(id, text, 'en').flatMap(({ noun }) => formsOf(noun)) : [];
    return forms.map((form) => [slug, meantBy(form)] as const);
  });
  return listsOf(pairs);
}

export async function todaysWords(): Promise<Words> {
  const words: Words = { nouns: nounsByElement(await builtInStrings('en')) };
  for (const tag of tags)
    words[tag] = listsOf(Object.entries(await builtInStrings(tag)).filter(([id, text]) => isLabel(id, text)));
  return words;
}

/** A generator cannot tell which noun has replaced another, so these need a decision. */
export const lostNouns = (recorded: Words, today: Words): string[] =>
  pairsIn(recorded['nouns']!)
    .filter(([slug, word]) => ![word, ownWord(word, slug)].some((each) => today['nouns']![slug]?.includes(each)))
    .map(
      ([slug, word]) =>
        `The strings of ${slug} have lost the noun "${word}". Add it to formerTerms in src/story/wording/nouns.ts.`,
    );

/**
 * The exports of the generated modules.
 * @param strings - Today's English strings, which tell a reworded label from a removed one.
 */
export function formerTables(recorded: Words, today: Words, strings: Strings) {
  const wordsOf = (id: string, tag: string) => [tag, 'en'].flatMap((each) => today[each]![id] ?? []).map(wordFor);
  const former = tags
    .flatMap((tag) => pairsIn(recorded[tag]!).filter(([id, text]) => !wordsOf(id, tag).includes(wordFor(text))))
    .map(([id, text]) => [id, wordFor(text) + detailOf(text)] as const);
  const reworded = former.filter(([id]) => id in strings);
  const removed = former.filter(([id]) => !(id in strings)).map(([id, text]) => [slugOf(id), text] as const);

  const hashOf = (text: string): string => fingerprintOf(wordFor(text));
  const labels = tags.flatMap((tag) => Object.values(today[tag]!).flat());
  const inUse = new Set([...labels, ...nouns.flatMap(formsOf)].map(hashOf));
  const retired = reworded.filter(([, text]) => !inUse.has(hashOf(text)));
  return {
    formerLabels: listsOf([...retired, ...removed]),
    stillInUse: listsOf(reworded.filter((pair) => !retired.includes(pair))),
    fingerprints: [...new Set(retired.map(([, text]) => hashOf(text)))].sort().join(' '),
  };
}
