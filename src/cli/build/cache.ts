/** Keeps what a build has found out about each post, so that the next build of a folder skips the unchanged ones. */
import { reasonOf } from '../../document/errors.ts';
import { decode, encode } from '../../document/source/encoding.ts';
import { importedConcepts } from '../../document/source/imported-concepts.ts';
import type { Machine } from '../machine.ts';
import { examine } from './examine.ts';
import type { Examined } from './examine.ts';
import type { Post } from './sources.ts';

/** It stays beside the posts, because it has the paths of this computer, and the output is published. */
const folderName = '.ds-elements-cache';
const entryName = /^[\da-f]{64}\.json$/;

interface Entry {
  /** The hash of each file that the work has read, by its path. */
  readonly files: { readonly [path: string]: string };
  readonly result: Examined;
}

async function hashOf(bytes: Uint8Array): Promise<string> {
  const digest = await crypto.subtle.digest('SHA-256', bytes as Uint8Array<ArrayBuffer>);
  return Array.from(new Uint8Array(digest), (byte) => byte.toString(16).padStart(2, '0')).join('');
}

const hashAt = (path: string, machine: Machine): Promise<string> => machine.read(path).then(hashOf, () => 'unread');

/** The code of a protocol may import any file, so a post that has one is never known to be unchanged. */
const hasOwnProtocol = ({ html }: Post): boolean =>
  [...importedConcepts.keys()].some((tag) => html.toLowerCase().includes(tag.replace(/^ds-/, '')));

async function readEntry(path: string, machine: Machine): Promise<Entry | undefined> {
  try {
    const entry = JSON.parse(decode(await machine.read(path))) as Entry;
    for (const [file, hash] of Object.entries(entry.files))
      if ((await hashAt(file, machine)) !== hash) return undefined;
    return entry;
  } catch {
    return undefined;
  }
}

export class Cache {
  readonly #folder: string;
  readonly #machine: Machine;

  /** @param root - The absolute path of the folder that holds the cache. */
  constructor(root: string, machine: Machine) {
    this.#folder = `${root}/${folderName}`;
    this.#machine = machine;
  }

  /** Removes every entry but those that this package has made for these posts, as they are now. */
  async keepOnly(posts: readonly Post[]): Promise<void> {
    const host = await this.#machine.host();
    const wanted = new Set(await Promise.all(posts.map((post) => this.#pathOf(post))));
    const paths = (await host.entries(this.#folder))
      .filter((name) => entryName.test(name))
      .map((name) => `${this.#folder}/${name}`);
    try {
      for (const path of paths) if (!wanted.has(path)) await host.remove(path, this.#folder);
      await host.removeLeftovers(this.#folder, false);
    } catch (error) {
      this.#machine.complain(
        `${this.#folder}: note: it may hold earlier posts, which cannot be removed: ${reasonOf(error)}. Delete this folder`,
      );
    }
  }

  /** Returns the result of an earlier build if the post, the files that it uses and the package are all unchanged. */
  async examine(post: Post): Promise<Examined> {
    const machine = this.#machine;
    const path = await this.#pathOf(post);
    if (path === undefined) return examine(post, true, machine);
    const known = await readEntry(path, machine);
    if (known) return known.result;

    const files: Record<string, string> = {};
    async function read(file: string): Promise<Uint8Array> {
      files[file] = 'unread';
      const bytes = await machine.read(file);
      files[file] = await hashOf(bytes);
      return bytes;
    }
    const result = await examine(post, true, { ...machine, read });
    // A mistake may be a comment that is not closed, and its message may quote that.
    if (result.illustrated) await this.#store(path, { files, result });
    return result;
  }

  /** Undefined if the post is not cached. */
  async #pathOf(post: Post): Promise<string | undefined> {
    const stamp = await (await this.#machine.host()).packageStamp();
    if (stamp === null || hasOwnProtocol(post)) return undefined;
    return `${this.#folder}/${await hashOf(encode(JSON.stringify([stamp, post, [...importedConcepts.keys()]])))}.json`;
  }

  async #store(path: string, entry: Entry): Promise<void> {
    // Posts in a read-only folder are built in full each time.
    await this.#machine
      .writeAll([
        [`${this.#folder}/.gitignore`, encode('*\n')],
        [path, encode(JSON.stringify(entry))],
      ])
      .catch(() => undefined);
  }
}
