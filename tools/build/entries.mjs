/** Lists the elements and their module paths. An element is a folder that contains `ds-<slug>.ts`. */
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../paths.mjs';

export const loaderMap = join(root, 'src/loader/elements.ts');

const elements = readdirSync(join(root, 'src/elements'))
  .filter((slug) => existsSync(join(root, moduleOf(slug))))
  .sort();
const hasFirstPicture = (slug) => existsSync(join(root, firstPictureOf(slug)));

/** The tags of all languages other than English. */
export const languageTags = readdirSync(join(root, 'src/story/languages'), { withFileTypes: true })
  .filter((entry) => entry.isDirectory() && entry.name !== 'en')
  .map(({ name }) => name);

/** Slugs of the diagrams. Each has a concept. So has `<ds-script>`, but it simulates nothing and has no story of its own. */
export function slugs() {
  return elements.filter((slug) => slug !== 'script' && existsSync(join(root, conceptPathOf(slug))));
}

/** Slugs of the diagrams that show a first picture before they run. */
export function firstPictureSlugs() {
  return elements.filter(hasFirstPicture);
}

/** Slugs of the elements that load in one step, such as the chart and the checkout. */
export function companionSlugs() {
  return elements.filter((slug) => !hasFirstPicture(slug));
}

/** Modules that loaders import like an element, by slug. See `src/loader/elements.ts`. */
export const services = {
  at: 'src/elements/base/checks/unknown-tag.ts',
  'keep-place': 'src/elements/base/place/keep-place.ts',
};

/** Reads code fences. Built as `elements/fences.js`, where the classic loader can find it. */
export const fences = 'src/fences/page.ts';

/** The protocol collection, by path within `src/`, `dist/` and `cdn/`. Authors copy these files, so they ship as written. */
export const protocolFiles = readdirSync(join(root, 'src/protocols'))
  .filter((name) => name.endsWith('.js'))
  .sort()
  .map((name) => `protocols/${name}`);

/** The path of an element's module, relative to the root. */
export function moduleOf(slug) {
  return `src/elements/${slug}/ds-${slug}.ts`;
}

/** The path of the module that exports its concept. */
export function conceptPathOf(slug) {
  return `src/elements/${slug}/${slug}.concept.ts`;
}

/** The path of the module that the loader imports to show its first picture. */
export function loadingOf(slug) {
  return `src/elements/${slug}/${slug}.loading.ts`;
}

/** The path of the module that describes its first picture. */
export function firstPictureOf(slug) {
  return `src/elements/${slug}/${slug}.first-picture.ts`;
}

/** Replaces the map of importers in the classic loader, which resolves modules relative to its own URL. */
export function slugsOnly() {
  return Object.entries({ importers: firstPictureSlugs(), companions: [...companionSlugs(), ...Object.keys(services)] })
    .map(([name, list]) => `export const ${name} = new Map('${list.join()}'.split(',').map((slug) => [slug]));`)
    .join('\n');
}

/** The source of an element's seed search worker. It statically imports code that pages lazy-load. */
export function seedsSource(slug, from) {
  const late = `src/elements/${slug}/${slug}.late.ts`;
  const specifier = (path) => JSON.stringify(from + path);
  return `${existsSync(join(root, late)) ? `import ${specifier(late)};\n` : ''}import { concept } from ${specifier(conceptPathOf(slug))};
import { serve } from ${specifier('src/seeds/worker.ts')};
export const search = serve(concept);`;
}

/** The source of the single file that contains every element. */
export function allSource(from) {
  return [...firstPictureSlugs(), ...companionSlugs()]
    .map((slug) => `export * from '${from}${moduleOf(slug)}';`)
    .join('\n');
}
