/** Where the site of some pages starts. Every command agrees on that, so they all take a URL for the same file. */
import { expandPatterns } from '../find-pages.ts';
import type { Machine } from '../machine.ts';
import { isPublic } from './folder.ts';

export const withSlash = (folder: string): string => folder.replace(/\/?$/, '/');
const folderOf = (path: string): string => path.slice(0, path.lastIndexOf('/') + 1);

/** Absolute folders, each with a final slash. */
export interface SiteFolders {
  /** Where the command runs. */
  readonly current: string;
  /** The deepest folder that has all pages. */
  readonly common: string;
  /** The pages may use its files. It is `current` if they are in there, and otherwise `common`. */
  readonly root: string;
}

/** @param operands - Files and folders, of which at least one exists. */
export async function siteOf(operands: readonly string[], machine: Machine): Promise<SiteFolders> {
  const host = await machine.host();
  const entries = await Promise.all(operands.map((name) => host.inspect(name)));
  const folders = entries.flatMap((entry) => (entry ? (entry.isFolder ? withSlash : folderOf)(entry.path) : []));
  let common = folders[0]!;
  for (const folder of folders) while (!folder.startsWith(common)) common = folderOf(common.slice(0, -1));

  const current = withSlash((await host.inspect('.'))?.path ?? common);
  const root = common.startsWith(current) && isPublic(common.slice(current.length)) ? current : common;
  return { current, common, root };
}

/**
 * The folders in which a URL that starts with a slash is looked up, in order. Site generators serve the files of
 * `public` or `static` from the root.
 */
export const urlRootsOf = ({ common, root }: SiteFolders): readonly string[] => [
  ...new Set([common, root, `${root}public/`, `${root}static/`]),
];

/** A machine that also reads a diagram's `src` from the root of the site that has these files, folders or patterns. */
export const withUrlRoots = (operands: readonly string[], machine: Machine): Machine => ({
  ...machine,
  urlRoots: async () => urlRootsOf(await siteOf(await expandPatterns(operands, machine), machine)),
});
