/**
 * `npm run size`: prints the gzip and brotli sizes that a page downloads, and checks them against a few limits. Reads
 * the built `cdn/` and follows imports: static ones count towards the first picture, and dynamic ones come after it.
 * It also checks that no element downloads another diagram's code, and that the WordPress plugin can be uploaded.
 */
import { existsSync, readFileSync, statSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { brotliCompressSync, constants, gzipSync } from 'node:zlib';
import { root } from '../paths.mjs';
import { chunkContentsFile } from '../build/chunk-contents.mjs';
import { companionSlugs, firstPictureSlugs, slugs } from '../build/entries.mjs';

const kB = 1000;
const cdn = join(root, 'cdn');
const files = new Map();
/**
 * The most that a reader may download, in gzipped kB. A part has the limit of its title, or else that of the words
 * before its comma. Each limit is set 5% above the largest size in a release, rounded up, and stays until the next release.
 * If a change does not fit, load its code on demand.
 */
const limits = {
  loader: 9,
  'first picture': 105,
  'first picture, system': 135,
  'first live 3D diagram': 370,
  'first live 3D diagram, system': 410,
  'whole diagram': 255,
  'all in one': 1450,
};
/** The README promises these limits, which are the highest of their kinds. */
const quotedInReadme = ['loader', 'first picture, system', 'first live 3D diagram, system'];
/** PHP's default `upload_max_filesize` is 2 MiB. The margin warns before an upload would fail. */
const mostArchiveBytes = Math.floor(0.995 * 2 * 1024 * 1024);
/** `<ds-system>` shares one more small chunk with code fences, which must not load the painter just to look for diagrams. */
const mostRequests = (title) => (title.endsWith('system') ? 5 : 4);

/** Sizes and imports of a built file. */
function file(name) {
  if (!files.has(name)) {
    const bytes = readFileSync(join(cdn, name));
    const code = bytes.toString();
    const resolve = (specifier) => posix.normalize(posix.join(dirname(name), specifier));
    files.set(name, {
      gzip: gzipSync(bytes, { level: 9 }).length,
      brotli: brotliCompressSync(bytes, { params: { [constants.BROTLI_PARAM_QUALITY]: 11 } }).length,
      needs: [...code.matchAll(/(?:^|[;\s}])(?:import|export)\s*(?:[\w$\s{},*]+?from\s*)?["'](\.[^"']+)["']/g)].map(
        (match) => resolve(match[1]),
      ),
      later: [...code.matchAll(/\bimport\(["'](\.[^"']+)["']\)/g)].map((match) => resolve(match[1])),
    });
  }
  return files.get(name);
}

/** Files and their transitive static imports. */
function withNeeds(names, have = new Set()) {
  for (const name of names) {
    if (have.has(name)) continue;
    have.add(name);
    withNeeds(file(name).needs, have);
  }
  return have;
}

function sum(names, kind) {
  return [...names].reduce((total, name) => total + file(name)[kind], 0);
}

/** Everything that a first live diagram eventually loads. */
function withLater(names) {
  const have = withNeeds(names);
  for (const name of have)
    withNeeds(
      file(name).later.filter((later) => !onDemand.test(later)),
      have,
    );
  return have;
}

/**
 * The files that an element may download, at any time, although they hold another diagram's modules. A module with a query
 * is a deliberate copy.
 */
function strayFiles(slug) {
  const others = [...slugs(), 'script'].filter((other) => other !== slug);
  const isOfOther = (id) => others.includes(/^src\/(?:elements|models)\/([^/]+)\/[^?]+$/.exec(id)?.[1]);
  const names = new Set([entry(slug), entry(`${slug}.preview`)].filter(Boolean));
  for (const name of names) for (const next of contents[name].imports) names.add(next);
  return [...names].filter((name) => contents[name].modules.some(isOfOther));
}

if (!existsSync(join(cdn, 'ds-elements.js')) || !existsSync(chunkContentsFile)) {
  console.error('There is no cdn/ yet: npm run build');
  process.exit(1);
}

const contents = JSON.parse(readFileSync(chunkContentsFile, 'utf8'));
/** The file that has the code of `elements/<name>.js`. */
const entry = (name) => Object.keys(contents).find((path) => path.startsWith(`chunks/${name}.entry-`));

const loader = new Set(['ds-elements.js']);
/** Maps each title to the files that a page downloads for it. */
const parts = new Map([
  // Whatever it imports would delay every page's first picture.
  ['loader, module', withNeeds([...loader])],
  ['loader, classic', new Set(['ds-elements.classic.js'])],
]);
const firsts = new Map(
  firstPictureSlugs().map((slug) => [slug, withNeeds([entry(`${slug}.preview`)], new Set(loader))]),
);
for (const [slug, first] of firsts) parts.set(`first picture, ${slug}`, first);

/**
 * Chunks that a live diagram loads only on demand: for a pointer, button, attribute, timed action, reading step, figure, inline
 * value, gesture, trail, flowchart, chart, sequence, saved run, error or other language.
 */
const onDemand =
  /^chunks\/(retry-import|unclosed-tag|stray-children|nearest|inline-message|unknown-tag-message|meant-figure|still-image|recorded-run|replay|read-snapshot|saved-run-message|clip|run-markup|sheets|cut-line|steps-without-diagram|page-references|attribute-advice|did-you-mean|buttons|unknown-names|idle-attributes|reword|use-timing|unfit-pictures|pointing-words|step-tracker|step-scrubber|step-tempo|step-readout|prepare-figure|figure-markup|condition-grammar|step-controls|step-times|gestures|stepper|live-trail|still|readout-conditions|what-if|reveal|search|search-sheet|explain|guesses|subject|check-message|readouts-at|languages|words-\w+|dry-run|suggestions|unknown-looks|validation|companion|graph|failed-claims|[\w-]+\.(inspector|late|search|sequence|targets|trail)|(value|at|chart|sequence)\.entry)-/;
const wholes = new Map(firstPictureSlugs().map((slug) => [slug, withNeeds([entry(slug)], new Set(firsts.get(slug)))]));
for (const [slug, whole] of wholes) {
  // The loader's own dynamic imports are the other elements.
  const live = withLater([...whole].filter((name) => !loader.has(name)));
  if (![...live].some((name) => name.startsWith('chunks/webgl-')))
    throw new Error(`The imports of ${slug} do not lead to the 3D renderer, so its size would be too low.`);
  parts.set(`first live 3D diagram, ${slug}`, new Set([...live, ...loader]));
}
for (const [slug, whole] of wholes) {
  const others = [...wholes].filter(([other]) => other !== slug).map(([, set]) => set);
  const own = [...whole].filter((name) => others.every((set) => !set.has(name)));
  parts.set(`further element, ${slug}`, new Set(own));
}
for (const slug of [...slugs().filter((each) => !firsts.has(each)), 'script'])
  parts.set(`whole diagram, ${slug}`, withNeeds([entry(slug)], new Set(loader)));
parts.set("the reader's place", withNeeds([entry('keep-place')]));
parts.set('the preloader', withNeeds([entry('preload')]));
parts.set('all in one', new Set(['ds-elements.all.js']));

const limitName = (title) => [title, title.split(',')[0]].find((name) => name in limits);
const show = (bytes, limit) =>
  `${(bytes / kB).toFixed(1).padStart(6)}${limit === undefined ? '' : ` of ${limit}`}`.padEnd(16);

let over = 0;
console.log(`${'kB (1,000 bytes)'.padEnd(42)}${'gzip'.padEnd(16)}${'brotli'.padEnd(16)}requests`);
for (const [title, names] of parts) {
  const gzip = sum(names, 'gzip');
  const limit = limits[limitName(title)];
  const isFirst = title.startsWith('first picture');
  const isOver = gzip > (limit ?? Infinity) * kB || (isFirst && names.size > mostRequests(title));
  if (isOver) over += 1;

  const mark = isOver ? '✗' : limit === undefined ? ' ' : '✓';
  const requests = `${names.size}${isFirst ? ` of ${mostRequests(title)}` : ''}`;
  console.log(`${mark} ${title.padEnd(40)}${show(gzip, limit)}${show(sum(names, 'brotli'))}${requests}`);
}

const archive = statSync(join(root, 'ds-elements-wordpress-english.zip'), { throwIfNoEntry: false })?.size;
const canBeUploaded = archive <= mostArchiveBytes;
if (!canBeUploaded) over += 1;
console.log(
  `${canBeUploaded ? '✓' : '✗'} ${'WordPress archive, English only'.padEnd(40)}${archive ? show(archive, Math.floor(mostArchiveBytes / kB)) : 'is missing: npm run build'}`,
);
// Otherwise a part that is no longer found would pass by not being measured.
const unmeasured = Object.keys(limits).filter((name) => ![...parts.keys()].some((title) => limitName(title) === name));
for (const title of unmeasured) console.log(`✗ ${title} has a limit, but was not found in the build`);
const strays = [...firstPictureSlugs(), ...companionSlugs()].flatMap((slug) =>
  strayFiles(slug).map((name) => `✗ <ds-${slug}> downloads ${name}, which holds another diagram's code`),
);
console.log(strays.join('\n') || "✓ no element downloads another diagram's code");
const readme = readFileSync(join(root, 'README.md'), 'utf8');
const unquoted = quotedInReadme.filter((name) => !readme.includes(` ${limits[name]} kB`));
for (const name of unquoted) console.log(`✗ README.md does not give ${limits[name]} kB as the limit of "${name}"`);
console.log('\nfiles');
for (const [name, { gzip, brotli }] of [...files].sort((a, b) => b[1].gzip - a[1].gzip))
  console.log(`  ${name.padEnd(40)}${show(gzip)}${show(brotli)}`);
if (over > 0) console.log(`\n${over} over the limit`);
process.exitCode = over + unmeasured.length + unquoted.length + strays.length === 0 ? 0 : 1;
