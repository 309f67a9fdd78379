/**
 * `npm run size`: checks the gzip and brotli sizes that a page downloads against `size-budgets.json`. Reads the built
 * `cdn/` and follows imports: static ones count towards the first picture, and dynamic ones come after it.
 * It also checks that no element downloads another diagram's code, and that the WordPress plugin can be uploaded.
 *
 * `npm run size -- --set` sets the budgets to the current sizes plus 2%. Explain any increase in the commit.
 */
import { existsSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { brotliCompressSync, constants, gzipSync } from 'node:zlib';
import { root } from '../paths.mjs';
import { chunkContentsFile } from '../build/chunk-contents.mjs';
import { companionSlugs, firstPictureSlugs, slugs } from '../build/entries.mjs';

const kB = 1000;
const cdn = join(root, 'cdn');
const files = new Map();
const budgetsFile = join(root, 'tools/check/size-budgets.json');
/** Hard limits that no budget may exceed, in kB, by title prefix. */
const limits = { loader: 7.5, 'classic loader': 7.1, 'first live 3D diagram': 355 };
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
  ['loader', loader],
  ['classic loader', new Set(['ds-elements.classic.js'])],
]);
const firsts = new Map(
  firstPictureSlugs().map((slug) => [slug, withNeeds([entry(`${slug}.preview`)], new Set(loader))]),
);
for (const [slug, first] of firsts) parts.set(`first picture, ${slug}`, first);

/**
 * Chunks that a live diagram loads only on demand: for a pointer, button, attribute, timed action, reading step, figure, inline
 * value, gesture, trail, flowchart, chart, sequence, error or other language.
 */
const onDemand =
  /^chunks\/(retry-import|unclosed-tag|stray-children|nearest|inline-message|unknown-tag-message|meant-figure|still-image|recorded-run|clip|run-markup|sheets|cut-line|steps-without-diagram|page-references|attribute-advice|did-you-mean|buttons|unknown-names|idle-attributes|reword|former-labels|use-timing|unfit-pictures|pointing-words|step-tracker|step-readout|prepare-figure|figure-markup|condition-grammar|step-controls|step-times|gestures|stepper|live-trail|still|readout-conditions|what-if|reveal|search|search-sheet|explain|guesses|subject|check-message|readouts-at|languages|words-\w+|dry-run|suggestions|unknown-looks|validation|companion|graph|failed-claims|[\w-]+\.(measures|inspector|late|search|sequence|targets|trail)|(value|at|chart|sequence)\.entry)-/;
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
for (const slug of slugs().filter((each) => !firsts.has(each)))
  parts.set(`whole diagram, ${slug}`, withNeeds([entry(slug)], new Set(loader)));
parts.set("the reader's place", withNeeds([entry('keep-place')]));
parts.set('the preloader', withNeeds([entry('preload')]));
parts.set('Mermaid sequence diagram', withNeeds([entry('script')], new Set(loader)));
parts.set('all in one', new Set(['ds-elements.all.js']));

if (process.argv.includes('--set')) {
  const budgets = [...parts].map(([title, names]) => {
    const limit = limits[title.split(',')[0]] ?? Infinity;
    return [title, Math.min(limit, Math.ceil((sum(names, 'gzip') * 1.02) / (kB / 10)) / 10)];
  });
  writeFileSync(budgetsFile, `${JSON.stringify(Object.fromEntries(budgets), null, 2)}\n`);
}
const budgets = JSON.parse(readFileSync(budgetsFile, 'utf8'));

let over = 0;
const show = (bytes, budget) =>
  `${(bytes / kB).toFixed(1).padStart(6)}${budget === undefined ? '' : ` of ${budget}`}`.padEnd(16);
console.log(`${'kB (1,000 bytes)'.padEnd(42)}${'gzip'.padEnd(16)}${'brotli'.padEnd(16)}requests`);
for (const [title, names] of parts) {
  const gzip = sum(names, 'gzip');
  const isFirst = title.startsWith('first picture');
  // A new part without a budget also fails.
  const bad = !(gzip <= budgets[title] * kB) || (isFirst && names.size > mostRequests(title));
  if (bad) over += 1;
  const requests = `${names.size}${isFirst ? ` of ${mostRequests(title)}` : ''}`;
  console.log(
    `${bad ? '✗' : '✓'} ${title.padEnd(40)}${show(gzip, budgets[title] ?? 'none')}${show(sum(names, 'brotli'))}${requests}`,
  );
}
const archive = statSync(join(root, 'ds-elements-wordpress.zip'), { throwIfNoEntry: false })?.size;
const canBeUploaded = archive <= mostArchiveBytes;
if (!canBeUploaded) over += 1;
console.log(
  `${canBeUploaded ? '✓' : '✗'} ${'WordPress archive'.padEnd(40)}${archive ? show(archive, Math.floor(mostArchiveBytes / kB)) : 'is missing: npm run build'}`,
);
// Otherwise a part that is no longer found would pass by not being measured.
const unmeasured = Object.keys(budgets).filter((title) => !parts.has(title));
for (const title of unmeasured) console.log(`✗ ${title} has a budget, but was not found in the build`);
const strays = [...firstPictureSlugs(), ...companionSlugs()].flatMap((slug) =>
  strayFiles(slug).map((name) => `✗ <ds-${slug}> downloads ${name}, which holds another diagram's code`),
);
console.log(strays.join('\n') || "✓ no element downloads another diagram's code");
console.log('\nfiles');
for (const [name, { gzip, brotli }] of [...files].sort((a, b) => b[1].gzip - a[1].gzip))
  console.log(`  ${name.padEnd(40)}${show(gzip)}${show(brotli)}`);
if (over > 0) console.log(`\n${over} over budget`);
process.exitCode = over + unmeasured.length + strays.length === 0 ? 0 : 1;
