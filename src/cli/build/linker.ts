/** Follows a post's URLs, hands the files to the target, and returns the URLs that the built page uses. */
import { excerpt } from '../../models/kernel/grammar.ts';
import {
  decodeUrl,
  isLocal,
  isRemote,
  libraryPathOf,
  lineOf,
  mapCssUrls,
  mapImports,
  pathOf,
} from '../assets/references.ts';
import type { Use, Visit } from '../assets/references.ts';
import { reasonOf } from '../../document/errors.ts';
import type { SourceProblem } from '../../document/source/diagnostics.ts';
import { decode, encode } from '../../document/source/encoding.ts';
import { isPageFile } from '../../document/source/page.ts';
import type { Library } from './library.ts';
import type { Post, Sources } from './sources.ts';
import { relativeUrl } from './target.ts';
import type { Target } from './target.ts';
import { reducedTrace } from './traces.ts';

/** A file that has URLs. */
export type Referrer = Pick<Post, 'name' | 'path' | 'place' | 'source'>;

export interface FileProblem extends SourceProblem {
  readonly name: string;
}

export interface Build {
  readonly sources: Sources;
  readonly library: Library;
  readonly target: Target;
  /** What becomes of an image on another site. By default, a folder keeps it and a single file rejects it. */
  readonly remoteImages?: 'keep' | 'drop';
}

const useAFolder = 'build a folder, as in --out site/';
const linksToReducedTrace =
  'it leads to only what the diagram shows of this trace. To publish the whole trace, link to a copy of the file';
const suffixOf = (url: string): string => /[?#].*/s.exec(url)?.[0] ?? '';

export class Linker {
  readonly problems: FileProblem[] = [];
  /** The code of the post's scripts. */
  readonly scripts: string[] = [];
  /** The post's own import map. */
  imports: { readonly [specifier: string]: string } = {};
  readonly #build: Build;
  readonly #post: Referrer;
  readonly #modules = new Set<string>();
  readonly #openStyles = new Set<string>();

  constructor(build: Build, post: Referrer) {
    this.#build = build;
    this.#post = post;
  }

  /** A URL that cannot be followed is recorded in `problems`, and stays as it is. */
  visitor(from: Referrer): Visit {
    return (url, use) =>
      this.#follow(url, use, from).catch((error: unknown) => {
        this.#report(url, from, reasonOf(error), use === 'link');
        return url;
      });
  }

  /** Links the imports of a module. */
  async module(code: string, from: Referrer): Promise<string> {
    this.scripts.push(code);
    const visit = this.visitor(from);
    return mapImports(code, async (specifier) => {
      const key = Object.keys(this.imports)
        .filter((each) => each === specifier || (each.endsWith('/') && specifier.startsWith(each)))
        .sort()
        .at(-1);
      const url = key === undefined ? specifier : this.imports[key] + specifier.slice(key.length);
      if (key !== undefined && isLocal(url) && !url.startsWith('/')) return visit(`/${this.#fromPost(url)}`, 'module');
      if (/^(\.{0,2}\/|https?:|data:)/.test(url) || libraryPathOf(url)) return visit(url, 'module');
      this.#report(url, from, 'a browser cannot import a package by name. Import a file by its path, starting with ./');
      return url;
    }).catch(() => {
      this.#report(code.trim().split('\n')[0]!, from, 'this module has a syntax error');
      return code;
    });
  }

  /** Adds a module that `--import` names. Returns its URL in the post. */
  importModule(path: string): Promise<string> {
    return this.#addModule(path, path, this.#post);
  }

  #fromPost(url: string): string {
    return pathOf(url, this.#post.path);
  }

  #report(url: string, { name, source }: Referrer, reason: string, isNote = false): void {
    const written = decodeUrl(url);
    const text = `${isNote ? 'the link to ' : ''}${written.length > 120 ? excerpt(written) : written}: ${reason}`;
    this.problems.push({ name, line: lineOf(url, source), text, ...(isNote && { isNote }) });
  }

  async #follow(url: string, use: Use, from: Referrer): Promise<string> {
    const { sources, target, remoteImages } = this.#build;
    const path = await sources.pathOf(url, from.path);
    if (use === 'module' && (isLocal(url) || libraryPathOf(url))) return this.#addModule(url, path, from);
    const isKept = use === 'link' || (use === 'image' && remoteImages === 'keep');
    if (isRemote(url) && !isKept && target.isOneFile) {
      const option = use === 'image' ? ' add --remote-images keep or drop,' : '';
      throw new Error(`a single file makes no requests. Save a copy beside the post,${option} or ${useAFolder}`);
    }
    if (!isLocal(url)) return url;
    if (use === 'document' && target.isOneFile)
      throw new Error(`a single file cannot hold another document. Instead, ${useAFolder}`);
    const isTrace = sources.traces.has((await sources.folder.find(path))?.path ?? '');
    if ((use === 'link' || use === 'document') && (!isTrace || sources.postAt(path))) {
      const page = await this.#page(path, from);
      if (page !== undefined) return page + suffixOf(url);
    }
    const place = sources.placeOf(path);
    let bytes = await sources.read(path);
    const reduced = isTrace ? reducedTrace(bytes) : undefined;
    if (reduced && use === 'link') this.#report(url, from, linksToReducedTrace, true);
    bytes = reduced ?? bytes;
    if (use === 'script') this.scripts.push(decode(bytes));
    if (use === 'style') bytes = encode(await this.#style(this.#referrer(path, bytes)));
    const fragment = use === 'run' ? '' : (/#.*/s.exec(url)?.[0] ?? '');
    return target.add(place, bytes, use, from.place) + fragment;
  }

  /** The URL of the page at a path. Undefined if that is another kind of file. */
  async #page(path: string, from: Referrer): Promise<string | undefined> {
    const { sources, target } = this.#build;
    const post = sources.postAt(path);
    if (target.isOneFile && post?.path === path) return '';
    if (post && !target.isOneFile) return relativeUrl(post.place, from.place);
    if (`${path}/` === (sources.base || '/') && !target.isOneFile) return relativeUrl('index.html', from.place);
    const entry = await sources.folder.find(path);
    if (!entry || !(isPageFile(path) || entry.isFolder)) return undefined;
    throw new Error(
      target.isOneFile ? `it is not in this file. To link posts, ${useAFolder}` : 'it is not one of the built posts',
    );
  }

  #referrer(path: string, bytes: Uint8Array): Referrer {
    const { sources } = this.#build;
    return { name: path, path, place: sources.placeOf(path), source: decode(bytes).replace(/^\ufeff/, '') };
  }

  async #style(sheet: Referrer): Promise<string> {
    if (this.#openStyles.has(sheet.path)) throw new Error('this style sheet imports itself');
    this.#openStyles.add(sheet.path);
    const css = await mapCssUrls(sheet.source, this.visitor(sheet));
    this.#openStyles.delete(sheet.path);
    return css;
  }

  async #addModule(url: string, path: string, from: Referrer): Promise<string> {
    const { sources, library, target } = this.#build;
    const isOwn = isLocal(url) && !/(^|\/)node_modules\//.test(path) && (await sources.folder.find(path)) !== null;
    // A copy of a protocol from the collection imports `../protocol.js`.
    const inLibrary =
      libraryPathOf(url) ?? libraryPathOf(path) ?? (!isOwn && url === '../protocol.js' ? 'protocol.js' : undefined);
    // All scripts must share one copy of the library, but an author may have edited a protocol.
    if (inLibrary && !(isOwn && inLibrary.startsWith('protocols/'))) {
      if ((await library.find(`cdn/${inLibrary}`)) === null) throw new Error('the package has no such module');
      return target.addFromLibrary(inLibrary, from.place);
    }
    const module = this.#referrer(path, await sources.read(path));
    if (!this.#modules.has(path)) {
      this.#modules.add(path);
      target.addModule(module.place, await this.module(module.source, module));
    }
    return target.moduleUrl(module.place, from.place);
  }
}
