/** Reads the files around a post that tell a site generator what to publish. All paths are absolute. */
import { parseData } from '../../../document/article/data.ts';
import { sourceOf } from '../../../document/article/document.ts';
import { parseFrontMatter, unreadFrontMatter } from '../../../document/article/front-matter.ts';
import { reasonOf } from '../../../document/errors.ts';
import { frontMatter } from '../../../document/source/markdown.ts';
import type { Machine } from '../../machine.ts';

/** The folders that hold a file, the nearest first. Each ends with a slash. */
export const foldersOf = (path: string): string[] =>
  [...path.matchAll(/\//g)].map(({ index }) => path.slice(0, index + 1)).reverse();

export const nameOf = (path: string): string => /([^/]*)\/?$/.exec(path)![1]!;

/** Like `parseFrontMatter()`, for a whole file. Generators read the front matter of HTML files too, so this does. */
export function frontMatterIn(source: string): ReturnType<typeof parseFrontMatter> {
  const [matter] = frontMatter.exec(source) ?? [];
  const [problem] = matter ? [] : unreadFrontMatter(source);
  return problem ? { values: {}, problem } : parseFrontMatter(matter ?? '');
}

function once<Value>(known: Map<string, Value>, key: string, find: () => Value): Value {
  if (!known.has(key)) known.set(key, find());
  return known.get(key)!;
}

/** A method that reads a file rejects with the reason to withhold the posts that depend on that file. */
export class SiteFiles {
  readonly #machine: Machine;
  readonly #current: string;
  readonly #names = new Map<string, Promise<string[]>>();
  readonly #texts = new Map<string, Promise<string>>();
  readonly #data = new Map<string, Promise<unknown>>();

  /** @param current - The current folder, with a final slash. */
  constructor(machine: Machine, current: string) {
    this.#machine = machine;
    this.#current = current;
  }

  /** A path as messages show it. */
  shown(path: string): string {
    return path.startsWith(this.#current) ? path.slice(this.#current.length) : path;
  }

  /** The entries of a folder whose names pass a test, sorted. */
  async find(folder: string, pattern: Pick<RegExp, 'test'>): Promise<string[]> {
    const names = await once(this.#names, folder, async () => (await this.#machine.host()).entries(folder));
    return names
      .filter((name) => pattern.test(name))
      .sort()
      .map((name) => folder + name);
  }

  /** The nearest file above a post that has such a name. */
  async nearest(post: string, pattern: RegExp): Promise<string | undefined> {
    for (const folder of foldersOf(post)) {
      const [path] = await this.find(folder, pattern);
      if (path) return path;
    }
    return undefined;
  }

  text(path: string): Promise<string> {
    return once(this.#texts, path, () => this.#reading(path, async () => sourceOf(await this.#machine.read(path))));
  }

  /** The content of a YAML, TOML, JSON or JavaScript file. */
  data(path: string): Promise<unknown> {
    return once(this.#data, path, async () => {
      const text = await this.text(path);
      return this.#reading(path, async () => parseData(text, path.replace(/.*\./, '')));
    });
  }

  frontMatter(path: string): Promise<unknown> {
    return once(this.#data, path, async () => {
      const { values, problem } = frontMatterIn(await this.text(path));
      if (problem) throw this.#unreadable(path, problem.text);
      return values;
    });
  }

  #reading<Result>(path: string, read: () => Promise<Result>): Promise<Result> {
    return read().catch((error: unknown) =>
      Promise.reject(this.#unreadable(path, `${reasonOf(error).replace(/:?\n[^]*/, '')}. Correct that file`)),
    );
  }

  #unreadable(path: string, reason: string): Error {
    return new Error(`${this.shown(path)} may withhold it, and cannot be read: ${reason}`);
  }
}
