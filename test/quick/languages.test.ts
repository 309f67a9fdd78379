import { assert } from '../assert.ts';
import { importers } from '../../src/loader/elements.ts';
import { languages } from '../../src/story/text/languages.ts';
import type { Strings } from '../../src/story/text/strings.ts';
import { englishTables } from '../english-tables.ts';
import { assertNoneBut } from '../exceptions.ts';

/** Languages whose tables are not finished yet. */
const unfinished: readonly string[] = [];

/** The placeholders in a text. Plural forms are ignored, since they vary by language. */
const placesOf = (text: string): string =>
  [...new Set(Array.from(text.matchAll(/\{(\w+)\}/g), ([place]) => place))].sort().join(' ');
/** Terms that may stay in English. */
const terms: readonly string[] = ['message-queue.go.at-most-once', 'message-queue.go.at-least-once'];
/** Whether a text has more than two words, so that a translation should differ from it. */
const isSentence = (text: string): boolean =>
  text
    .replace(/\{[^{}]*\}/g, '')
    .split(/[^\p{L}]+/u)
    .filter((word) => word.length > 1).length > 2;

/** Lists the mistakes in a translation table, compared with the English one. */
function problemsIn(english: Strings, table: Strings): string[] {
  return Object.entries(table).flatMap(([key, value]) => {
    const original = english[key];
    if (original === undefined) return [`${key} is no key of the English table`];
    if (placesOf(original) !== placesOf(value))
      return [`${key} has places ${placesOf(value)} for ${placesOf(original)}`];
    return value === '' || (value === original && isSentence(value) && !terms.includes(key))
      ? [`${key} is not translated`]
      : [];
  });
}

describe('translations', () => {
  // The only check that fails for a new English string. Until it is translated, readers see it in English.
  it('cover every English string', async () => {
    const missing: string[] = [];
    const slugs = new Set([
      ...importers.keys(),
      ...[...languages.values()].flatMap(({ concepts }) => Object.keys(concepts)),
    ]);
    for (const slug of ['base', ...slugs]) {
      const ids = (await englishTables(slug)).flatMap((part) => Object.keys(part));
      for (const [tag, { base, concepts }] of languages) {
        const { strings = {} } = (await (slug === 'base' ? base : concepts[slug])?.()) ?? {};
        const absent = ids.filter((id) => !Object.hasOwn(strings, id));
        if (absent.length > 0) missing.push(`src/languages/${tag}/${slug}.ts lacks ${absent.join(', ')}`);
      }
    }
    assertNoneBut(
      missing,
      unfinished.map((tag) => new RegExp(`^src/languages/${tag}/`)),
    );
  });

  it('keep each term that may stay in English in some language', async () => {
    for (const id of terms) {
      const [slug = ''] = id.split('.');
      const original = (await englishTables(slug)).find((table) => id in table)?.[id] ?? '';
      const tables = await Promise.all([...languages.values()].map(async ({ concepts }) => concepts[slug]?.()));
      const isNeeded = isSentence(original) && tables.some((table) => table?.strings[id] === original);
      assert.ok(isNeeded, `The exception ${id} is not needed. Remove it.`);
    }
  });

  for (const [tag, { base, concepts }] of languages) {
    it(`use the same text for a key that elements share, in English and in ${tag}`, async () => {
      const tables = Object.entries({ base, ...concepts });
      const originals = (await Promise.all(tables.map(([slug]) => englishTables(slug)))).flat();
      const translations = await Promise.all(tables.map(async ([, load]) => (await load()).strings));
      for (const parts of [originals, translations]) {
        const entries = parts.flatMap((part) => Object.entries(part));
        const merged = new Map(entries);
        assert.deepEqual(
          entries.filter(([key, text]) => merged.get(key) !== text),
          [],
        );
      }
    });

    for (const [slug, load] of Object.entries({ base, ...concepts })) {
      it(`of ${slug} in ${tag} have the order and placeholders of the English strings`, async () => {
        const parts = await englishTables(slug);
        const { strings } = await load();
        assert.deepEqual(problemsIn(Object.assign({}, ...parts) as Strings, strings), []);
        for (const part of parts)
          assert.deepEqual(
            Object.keys(strings).filter((key) => Object.hasOwn(part, key)),
            Object.keys(part).filter((key) => Object.hasOwn(strings, key)),
          );
      });
    }
  }
});
