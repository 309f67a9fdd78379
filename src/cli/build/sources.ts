/** Finds the posts to build, and gives each file its place in the output. */
import { UsageError } from '../arguments.ts';
import { documentOf, sourceOf } from '../../document/article/document.ts';
import type { PostDocument } from '../../document/article/document.ts';
import { Folder } from '../assets/folder.ts';
import { pathOf } from '../assets/references.ts';
import { siteOf, urlRootsOf, withSlash } from '../assets/site.ts';
import type { SiteFolders } from '../assets/site.ts';
import { expandPatterns, isSkipped, mermaidOptIn } from '../find-pages.ts';
import type { Host } from '../host.ts';
import { inContext } from '../../document/errors.ts';
import type { Machine } from '../machine.ts';
import { isMermaidFile, isPageFile, oneLine } from '../../document/source/page.ts';
import { isBuiltPage, isBuiltSite } from './output.ts';
import { tracesOf } from './traces.ts';
import { Withheld } from './withheld/withheld.ts';

export interface Post extends PostDocument {
  /** As on the command line, for messages. */
  readonly name: string;
  /** Relative to `Sources.folder`. */
  readonly path: string;
  /** Relative to the output. */
  readonly place: string;
  readonly source: string;
}

interface Found {
  readonly name: string;
  readonly absolute: string;
  /** It was found in a folder. */
  readonly isListed: boolean;
}

export class Sources {
  /** The files that posts may use: the current folder if the posts are in it, and otherwise theirs. */
  readonly folder: Folder;
  /** The posts' folder within that, with a final slash unless it is empty. */
  readonly base: string;
  readonly posts: Post[] = [];
  /** The absolute path of every file that was read. */
  readonly used = new Set<string>();
  /** The absolute path of every file that a diagram reads a trace from. */
  readonly traces = new Set<string>();
  readonly #urlRoots: readonly string[];
  readonly #withheld: Withheld;

  constructor(site: SiteFolders, machine: Machine, host: Host) {
    const { current, common, root } = site;
    this.folder = new Folder(root.replace(/(?<=.)\/$/, ''), machine, host);
    this.base = this.pathTo(common);
    this.#urlRoots = urlRootsOf(site).map((each) => this.pathTo(each));
    this.#withheld = new Withheld(machine, current, common, Date.now());
  }

  /** The path of the file or post that a local URL in the file `from` names, whether or not it exists. */
  async pathOf(url: string, from: string): Promise<string> {
    const path = pathOf(url, from);
    if (!url.startsWith('/')) return path;

    for (const root of this.#urlRoots) {
      const inside = pathOf(`./${path}`, root);
      if (this.postAt(inside) || (await this.folder.find(inside))) return inside;
    }
    return path;
  }

  /** Undefined if the page may be published. A symbolic link is judged in its own place, and in that of its target. */
  async reasonToWithhold(path: string): Promise<string | undefined> {
    const written = withSlash(this.folder.root) + path;
    for (const file of new Set([written, (await this.folder.find(path))?.path ?? written])) {
      const reason = isPageFile(file) && (await this.#withheld.reasonFor(file));
      if (reason) return reason;
    }
    return undefined;
  }

  /** Rejects for a withheld post, so that no reference to it copies its source. */
  async read(path: string): Promise<Uint8Array> {
    const bytes = await this.folder.read(path);
    const absolute = (await this.folder.find(path))?.path ?? path;
    // Only the run of a trace is published, wherever its file is.
    const reason = !this.traces.has(absolute) && (await this.reasonToWithhold(path));
    if (reason) throw new Error(`it is not published, because ${reason}`);
    this.used.add(absolute);
    return bytes;
  }

  /** Starts with `../` if the file is outside the folder. */
  pathTo(absolute: string): string {
    const root = withSlash(this.folder.root);
    return absolute.startsWith(root) ? absolute.slice(root.length) : `../${absolute}`;
  }

  /** The place of a file other than a post. */
  placeOf(path: string): string {
    return path.startsWith(this.base) ? path.slice(this.base.length) : `assets/${path}`;
  }

  /** The post that a link means. It may leave out the extension, name the built page, or name a folder. */
  postAt(path: string): Post | undefined {
    const place = withSlash(path) === (this.base || '/') ? '' : this.placeOf(path);
    const places = [place, `${place}.html`, `${place && `${place}/`}index.html`];
    return this.posts.find((post) => post.path === path) ?? this.posts.find((post) => places.includes(post.place));
  }
}

/** Skips hidden entries, `node_modules` and earlier output. */
async function listPages(name: string, absolute: string, host: Host, visited: Set<string>): Promise<Found[]> {
  const reason = await host.whyUnreadable(name);
  if (reason) throw new Error(`${name}: cannot be read: ${reason}`);
  const found: Found[] = [];
  for (const child of (await host.entries(name)).sort().filter((each) => !isSkipped(each))) {
    const next = {
      name: `${name.replace(/[\\/]*$/, '/')}${child}`.replace(/^\.\//, ''),
      absolute: withSlash(absolute) + child,
    };
    const entry = await host.inspect(next.name);
    if (!entry?.isFolder) found.push(...(isPageFile(child) ? [{ ...next, isListed: true }] : []));
    else if (!visited.has(entry.path) && !(await isBuiltSite(next.name, host)))
      found.push(...(await listPages(next.name, next.absolute, host, visited.add(entry.path))));
  }
  return found;
}

/** Why a file in a folder is not published. An empty string if that needs no mention. */
function reasonToSkip({ name, source }: Omit<Post, 'place'>): string | undefined {
  if (isBuiltPage(source)) return '';
  if (source.trim() === '') return 'it is empty';
  if (isMermaidFile(name) && !mermaidOptIn.test(source)) return 'it has no %% ds line';
  return undefined;
}

/** A README is its folder's index, unless there is another. So is the only post. */
function placesOf(paths: readonly string[]): string[] {
  const places = paths.map((path) => path.replace(/\.\w+$/, '.html').replace(/(^|\/)index\.html$/i, '$1index.html'));
  return places.map((place) => {
    const index = place.replace(/(^|\/)readme\.html$/i, '$1index.html');
    return places.length === 1 ? 'index.html' : places.includes(index) ? place : index;
  });
}

async function locate(operands: readonly string[], host: Host): Promise<Found[]> {
  const found: Found[] = [];
  for (const name of operands) {
    const entry = await host.inspect(name);
    if (!entry) throw new Error(`${name}: cannot be read: ${(await host.whyUnreadable(name)) ?? 'it is not a file'}`);
    if (!entry.isFolder && !isPageFile(name))
      throw new UsageError(`${name}: only Markdown, HTML and Mermaid (.mmd) files can be built`);
    if (entry.isFolder) found.push(...(await listPages(name, entry.path, host, new Set([entry.path]))));
    else found.push({ name, absolute: entry.path, isListed: false });
  }
  return [...new Map(found.map((each) => [each.absolute, each])).values()];
}

/** Also finds the traces, even those of drafts. A Markdown file that holds another post's trace is not a post. */
async function readPosts(found: readonly Found[], sources: Sources, machine: Machine) {
  const read = [];
  for (const { name, absolute, isListed } of found) {
    const path = sources.pathTo(absolute);
    const source = await inContext(`${name}: cannot be read`, async () => sourceOf(await sources.folder.read(path)));
    const post = { name, path, source, ...documentOf(path, source) };
    const traces = await tracesOf(post, sources);
    for (const trace of traces) sources.traces.add(trace);
    read.push({ post, isListed, traces, file: (await sources.folder.find(path))!.path });
  }
  return read.filter(({ post, traces, file }) => {
    const isTrace = sources.traces.has(file) && !traces.includes(file);
    if (isTrace) machine.complain(`${post.name}: note: skipped, because it is the trace of a diagram`);
    return !isTrace;
  });
}

/**
 * There may be no posts.
 *
 * @param typed - Files, folders and patterns.
 * @param isOneFile - Only then does naming a withheld post build it. A shell turns `posts/*.md` into one name if only
 *   one post is left, and that must not put a draft on a site.
 */
export async function findSources(typed: readonly string[], isOneFile: boolean, machine: Machine): Promise<Sources> {
  const operands = await expandPatterns(typed, machine);
  const host = await machine.host();
  const found = await locate(operands, host);
  const sources = new Sources(await siteOf(operands, machine), machine, host);
  const posts: Omit<Post, 'place'>[] = [];
  for (const { post, isListed } of await readPosts(found, sources, machine)) {
    const { name, path, source } = post;
    if (!isListed && isBuiltPage(source))
      throw new Error(`${name} was written by build. Give the file that it was built from`);
    if (!isListed && source.trim() === '') throw new Error(`${name} is empty`);
    if (!isBuiltPage(source)) sources.used.add((await sources.folder.find(path))!.path);
    const reason = (isListed ? reasonToSkip(post) : undefined) ?? (await sources.reasonToWithhold(path));
    const isNamed = typed.length === 1 && typed[0] === name && !isListed;
    const isBuilt = reason === undefined || (isNamed && isOneFile);
    if (isBuilt) posts.push(post);
    if (!reason) continue;
    const note = isBuilt ? `built because you named it, although ${reason}` : `skipped, because ${reason}`;
    const cure = isNamed && !isBuilt ? '. To build it anyway, give --out a file, such as post.html' : '';
    machine.complain(`${name}: note: ${oneLine(note)}${cure}`);
  }
  const places = placesOf(posts.map(({ path }) => sources.placeOf(path)));
  for (const [at, post] of posts.entries()) {
    // Some file systems ignore case.
    const rival = sources.posts.find(({ place }) => place.toLowerCase() === places[at]!.toLowerCase());
    if (rival) throw new Error(`${rival.name} and ${post.name} would both become ${rival.place}. Rename one`);
    sources.posts.push({ ...post, place: places[at]! });
  }
  return sources;
}
