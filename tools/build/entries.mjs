/** Lists the elements and their module paths. An element is a folder that contains `ds-<slug>.ts`. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../paths.mjs';

export const loaderMap = join(root, 'src/loader/elements.ts');

const elements = readdirSync(join(root, 'src/elements'))
  .filter((slug) => existsSync(join(root, moduleOf(slug))))
  .sort();
const hasFirstPicture = (slug) => existsSync(join(root, firstPictureOf(slug)));

/** The tags of all languages other than English. */
export const languageTags = readdirSync(join(root, 'src/languages'), { withFileTypes: true })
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

/** Slugs of the built-in protocols. They share one model, and have no first picture. */
export function protocolSlugs() {
  return slugs().filter((slug) => !hasFirstPicture(slug));
}

/** Slugs of the elements that load in one step, such as the chart and the checkout. */
export function companionSlugs() {
  return elements.filter((slug) => !hasFirstPicture(slug));
}

/** Modules that loaders import like an element, by slug. See `src/loader/elements.ts`. */
export const services = {
  at: 'src/elements/base/checks/unknown-tag.ts',
  'keep-place': 'src/elements/base/place/keep-place.ts',
  preload: 'src/loader/preload.ts',
};

/** Reads code fences. Built as `elements/fences.js`, where the classic loader can find it. */
export const fences = 'src/fences/page.ts';

/** The protocol collection, by path within `src/`, `dist/` and `cdn/`. */
export const protocolFiles = readdirSync(join(root, 'src/protocols'))
  .filter((name) => name.endsWith('.js'))
  .sort()
  .map((name) => `protocols/${name}`);

/**
 * One of those files as it ships. Authors copy it, so its definition is written into it. The built-in element has its
 * own copy, which an author's changes do not reach.
 */
export function shippedProtocol(name) {
  const path = join(root, 'src', name);
  const entry = readFileSync(path, 'utf8');
  const inputs = [path, join(root, 'src', /models\/.*\.js/.exec(entry)[0])];
  const definition = readFileSync(inputs[1], 'utf8').replace(
    /^((?:\/\/.*\n)+)(?:import \{ (.*) \} from .*\n)?/,
    (_, header, more) => `${header}import { defineProtocol${more ? `, ${more}` : ''} } from '../protocol.js';\n`,
  );
  return { inputs, text: definition + entry.slice(entry.indexOf('\ndefineProtocol(')) };
}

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
  const wholeDiagrams = [...protocolSlugs(), 'script'];
  const companions = new Set([...wholeDiagrams, ...companionSlugs(), ...Object.keys(services)]);
  return Object.entries({ importers: firstPictureSlugs(), wholeDiagrams, companions })
    .map(([name, list]) => `export const ${name} = new Set('${[...list].join(' ')}'.split(' '));`)
    .join('\n');
}

/** The source of the single file that contains every element. */
export function allSource(from) {
  return [...firstPictureSlugs(), ...companionSlugs()]
    .map((slug) => `export * from '${from}${moduleOf(slug)}';`)
    .join('\n');
}
