/** `ds-elements build` */
import { UsageError } from '../arguments.ts';
import type { Arguments } from '../arguments.ts';
import { encodePath } from '../assets/references.ts';
import { Cache } from './cache.ts';
import { examine } from './examine.ts';
import type { Examined } from './examine.ts';
import { indexOf } from './index-page.ts';
import { Library, loader } from './library.ts';
import type { FileProblem } from './linker.ts';
import { OneFile } from './one-file.ts';
import { isBuiltSite, writePage, writeSite } from './output.ts';
import { buildPage } from './page.ts';
import type { BuiltPage, Settings } from './page.ts';
import { Site } from './site.ts';
import { findSources } from './sources.ts';
import type { Post } from './sources.ts';
import { inContext } from '../../document/errors.ts';
import type { Machine } from '../machine.ts';
import { encode } from '../../document/source/encoding.ts';
import { oneLine } from '../../document/source/page.ts';

const count = (n: number, noun: string): string => `${n} ${noun}${n === 1 ? '' : 's'}`;

function sizeOf(files: ReadonlyMap<string, Uint8Array>): string {
  const bytes = [...files.values()].reduce((sum, { length }) => sum + length, 0);
  return bytes < 1e6 ? `${Math.ceil(bytes / 1000)} kB` : `${(bytes / 1e6).toFixed(1)} MB`;
}

/** @param page - The name of a single file. Its URL may be that of its folder. */
function addressesOf(given: string | null, page: string | undefined): Settings['addressOf'] {
  if (given === null) return undefined;
  if (!/^https?:\/\/[^?#]+$/i.test(given) || !URL.canParse(given))
    throw new UsageError(`--url ${given} is not an address such as https://example.com/posts/`);
  const isPage = page !== undefined && /\.html?$/i.test(given);
  const folder = isPage ? given : given.replace(/\/*(index\.html)?$/, '/');
  return (place) =>
    new URL(isPage && place === page ? '' : `./${encodePath(place).replace(/(^|\/)index\.html$/, '$1')}`, folder).href;
}

/** Prints the problems, and throws unless all of them are notes. */
function report(problems: readonly FileProblem[], out: string, machine: Machine): void {
  const lines = (wanted: boolean): Set<string> =>
    new Set(
      problems
        .filter(({ isNote = false }) => isNote === wanted)
        .sort((a, b) => a.name.localeCompare(b.name, 'en') || a.line - b.line)
        .map(({ name, line, text }) => `${name}:${line}: ${wanted ? 'note: ' : ''}${oneLine(text)}`),
    );
  const errors = lines(false);
  machine.progress('');
  for (const line of [...lines(true), ...errors]) machine.complain(line);
  if (errors.size > 0) throw new Error(`${out}: not written, because of ${count(errors.size, 'problem')}`);
}

async function buildPages(
  posts: readonly Post[],
  examineOne: (post: Post) => Promise<Examined>,
  settings: Settings,
  out: string,
  machine: Machine,
): Promise<BuiltPage[]> {
  const problems: FileProblem[] = [];
  const pages: BuiltPage[] = [];
  for (const post of posts) {
    const examined = await examineOne(post);
    const { illustrated } = examined;
    problems.push(...examined.problems);
    if (illustrated) pages.push(await inContext(post.name, () => buildPage(post, illustrated, settings, machine)));
  }
  report([...problems, ...pages.flatMap((page) => page.problems)], out, machine);
  return pages;
}

async function buildFile(settings: Settings, out: string, name: string, machine: Machine): Promise<void> {
  const { posts, used } = settings.sources;
  if (posts.length > 1)
    throw new UsageError(
      `--out ${out} can hold one post, but there are ${posts.length}. Give a folder, as in --out site/`,
    );
  const [page] = await buildPages(
    [{ ...posts[0]!, place: name }],
    (post) => examine(post, false, machine),
    settings,
    out,
    machine,
  );
  const files = new Map([[out, encode(page!.html)]]);
  if (page!.preview) files.set(machine.beside(out, page!.preview.place), page!.preview.bytes);
  await writePage(files, used, machine);
  for (const file of files) machine.print(`${file[0]}: ${sizeOf(new Map([file]))}`);
}

async function buildSite(settings: Settings, site: Site, cache: Cache, out: string, machine: Machine): Promise<void> {
  const { posts, used, base } = settings.sources;
  const pages = await buildPages(posts, (post) => cache.examine(post), settings, out, machine);
  if (!posts.some(({ place }) => place === 'index.html')) {
    const index = indexOf(pages, base);
    pages.push(await buildPage(index, { html: index.html, stills: [], failures: [] }, settings, machine));
  }
  for (const { post, html, preview } of pages) {
    site.add(post.place, encode(html), 'file', '');
    if (preview) site.add(preview.place, preview.bytes, 'file', '');
  }
  const files = await site.files();
  await writeSite(out, files, used, machine);
  machine.print(`${out}: ${count(pages.length, 'page')}, ${count(files.size, 'file')}, ${sizeOf(files)}`);
  if (pages.some(({ html }) => html.includes(loader)))
    machine.print('Its diagrams need a web server. Opened from disk, it shows their stills.');
  if (!settings.addressOf && pages.some(({ preview }) => preview))
    machine.print('For pictures in link previews, add --url and the address where you publish this folder.');
}

export async function execute(args: Arguments, machine: Machine): Promise<boolean> {
  const out = args.text('out');
  if (out === null) throw new UsageError('--out needs a file, such as post.html, or a folder, such as site/');
  const host = await machine.host();
  const existing = await host.inspect(out);
  const name = existing?.isFolder ? undefined : /[^\\/]*\.html?$/i.exec(out)?.[0];
  if (name === undefined && (existing ? !existing.isFolder : /[^\\/.]\.[a-z]+$/i.test(out)))
    throw new UsageError(`--out ${out} must be a .html file, or a folder such as site/`);
  const addressOf = addressesOf(args.text('url'), name);
  const library = new Library(host);
  const remoteImages = args.text('remote-images') === null ? undefined : args.choice('remote-images', ['keep', 'drop']);
  const sources = await findSources(args.pages, name !== undefined, machine);
  const settings = { sources, library, imports: args.all('import'), addressOf, remoteImages };
  const noPost = new Error(`${args.pages[0]} has no post to build. To start one, run: ds-elements new outage`);
  if (name !== undefined) {
    if (sources.posts.length === 0) throw noPost;
    await buildFile({ ...settings, target: new OneFile(library) }, out, name, machine);
  } else {
    const cache = new Cache(sources.folder.root, machine);
    await cache.keepOnly(sources.posts);
    // If the last post of a site has been withdrawn, its page must go too.
    if (sources.posts.length === 0 && !(await isBuiltSite(out, host))) throw noPost;
    const site = new Site(library);
    await buildSite({ ...settings, target: site }, site, cache, out, machine);
  }
  return true;
}
