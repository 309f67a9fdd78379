/** The available languages. Their strings load when an element's `lang` requires them. */
import * as de from './de/index.ts';
import * as es from './es/index.ts';
import * as zhHans from './zh-Hans/index.ts';
import { addDefaults, tagsFor } from '../text/strings.ts';
import type { Language } from './language.ts';

type Get = <Module>(load: () => Promise<Module>) => Promise<Module>;

/** Languages other than English that have tables. */
export const languages: ReadonlyMap<string, Language> = new Map<string, Language>([
  ['de', de],
  ['es', es],
  ['zh-Hans', zhHans],
]);

const fetched = new Map<string, Promise<void>>();

/**
 * Loads a concept's strings for a language tag, once. Rejects on failure, leaving English in place, and can be retried.
 *
 * @param get - Loads a table. First pictures use the default, to avoid bundling the retry code.
 */
export function fetchWords(tag: string, slug: string, get: Get = (load) => load()): Promise<void> {
  const words = tagsFor(tag).find((each) => languages.has(each)) ?? '';
  const language = languages.get(words);
  if (!language) return Promise.resolve();
  const key = `${words} ${slug}`;
  const coming =
    fetched.get(key) ??
    Promise.all([language.base, language.concepts[slug]].map((load) => load && get(load))).then((tables) => {
      for (const table of tables) if (table) addDefaults(words, table.strings);
    });
  fetched.set(key, coming);
  coming.catch(() => fetched.delete(key));
  return coming;
}
