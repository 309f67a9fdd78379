/** Finds the setting behind a `@setting` property, for the manifest and the published declarations. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { companionSlugs, conceptPathOf, firstPictureOf, firstPictureSlugs, protocolSlugs } from '../build/entries.mjs';
import { importFile, root } from '../paths.mjs';

await import('../ts-node-hook.mjs');
const { durationText } = await importFile('src/editor/manifest.ts');

export const classOf = (slug) => `Ds${slug.replace(/(^|-)([a-z])/g, (_all, _dash, letter) => letter.toUpperCase())}`;

/** Settings tables, by the name of the class that declares their properties. */
const tables = new Map([['DiagramSettings', (await importFile('src/story/settings/common-settings.ts')).common]]);
for (const slug of firstPictureSlugs())
  tables.set(classOf(slug), (await importFile(firstPictureOf(slug))).firstPicture.settings);
tables.set('BuiltInProtocol', (await importFile('src/models/protocol/settings.ts')).network);
for (const slug of protocolSlugs()) tables.set(classOf(slug), (await importFile(conceptPathOf(slug))).concept.settings);
for (const slug of companionSlugs()) {
  const file = [`src/elements/${slug}`, 'src/story/settings']
    .map((folder) => join(root, folder, `${slug}.settings.ts`))
    .find(existsSync);
  if (file) tables.set(classOf(slug), (await importFile(file)).own);
}

export const specOf = (className, name) => tables.get(className)?.[name];

/** The sentence that ends a setting's description in editors, such as ` Range: 0–16.`. Empty without an upper limit. */
export function rangeOf(spec) {
  const { min = 0, max = spec.kind === 'share' ? 1 : undefined } = spec.number ?? spec.duration ?? spec;
  if (max === undefined) return spec.items && !spec.words ? ` Range: up to ${spec.items} items.` : '';
  const isTime = spec.kind === 'duration' || spec.kind === 'pair' || spec.duration;
  const text = (value) => (isTime ? durationText(Math.abs(value)) : Math.abs(value).toLocaleString('en-US'));
  return min < 0 ? ` Range: -${text(min)} to ${text(max)}.` : ` Range: ${text(min)}–${text(max)}.`;
}
