import { cures } from '../src/models/system/configuration/advice.ts';
import { syntaxMessages, wrappers } from '../src/models/system/reading/sentences.ts';
import { importers } from '../src/loader/elements.ts';
import type { Strings } from '../src/story/text/strings.ts';
import * as messages from '../src/languages/en/messages.ts';

const prefixed = (prefix: string, table: Strings): Strings =>
  Object.fromEntries(Object.entries(table).map(([key, text]) => [prefix + key, text]));

/** The English tables that one file of another language translates. */
export async function englishTables(slug: string): Promise<readonly Strings[]> {
  const tables = Object.values(
    (await import(`../src/languages/en/${slug}.ts`)) as { readonly [part: string]: Strings },
  );
  if (slug === 'base')
    tables.push(...Object.values(messages), (await import('../src/models/kernel/refusal.ts')).reasons);
  if (importers.has(slug) || slug === 'protocol' || slug === 'script')
    tables.push(((await import(`../src/models/${slug}/reasons.ts`)) as { readonly reasons: Strings }).reasons);
  if (slug === 'system')
    tables.push(wrappers, prefixed('system.config.', cures), prefixed('system.syntax.', syntaxMessages));
  return tables;
}
