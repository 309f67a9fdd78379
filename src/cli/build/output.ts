/** Writes a build. It replaces only what an earlier build wrote, and either all of it or nothing. */
import { version } from '../../story/version.ts';
import { inContext, reasonOf } from '../../document/errors.ts';
import type { Host } from '../host.ts';
import type { Machine } from '../machine.ts';
import { decode, encode } from '../../document/source/encoding.ts';

/** Marks a built page. */
export const generatorTag = `<meta name="generator" content="ds-elements ${version}">`;

export const isBuiltPage = (html: string): boolean =>
  /<head[^>]*>\s*<meta charset="utf-8"><meta name="generator" content="ds-elements /.test(html);

/** Lists the files of a built folder, one on each line. */
export const manifestName = '.ds-elements-build';

export const isBuiltSite = async (folder: string, host: Host): Promise<boolean> =>
  (await host.inspect(`${folder}/${manifestName}`)) !== null;

type Files = ReadonlyMap<string, Uint8Array>;

const textAt = (path: string, machine: Machine): Promise<string> =>
  machine
    .read(path)
    .then(decode)
    .catch(() => '');

/**
 * @param isEarlier - Gets a path as given, and where it leads.
 * @param sources - Absolute paths.
 */
async function write(
  files: Files,
  isEarlier: (path: string, absolute: string) => boolean,
  sources: ReadonlySet<string>,
  machine: Machine,
): Promise<void> {
  const host = await machine.host();
  for (const path of files.keys()) {
    const entry = await host.inspect(path);
    if (entry && sources.has(entry.path)) throw new Error(`${path} is a source of this build. Choose another --out`);
    if (entry && !entry.isEmpty && !isEarlier(path, entry.path))
      throw new Error(`${path} already exists, and build did not write it. Delete it, or choose another --out`);
  }
  await machine.writeAll([...files]);
}

const removeLeftovers = (folder: string, isDeep: boolean, host: Host): Promise<void> =>
  inContext(`${folder}: the temporary files of an earlier build cannot be removed`, () =>
    host.removeLeftovers(folder, isDeep),
  );

/** @param files - The page first, and then its link preview, if it has one. */
export async function writePage(files: Files, sources: ReadonlySet<string>, machine: Machine): Promise<void> {
  const host = await machine.host();
  const [page = ''] = files.keys();
  const folder = machine.beside(page, '.');
  const html = await textAt(page, machine);
  const hadPreview = isBuiltPage(html) && /<meta property="og:image" content="[^"]*\.preview\.png">/.test(html);
  // Only the earlier page tells that this picture is its own, so the picture goes first.
  const preview = page.replace(/\.\w+$/, '.preview.png');
  const entry = hadPreview && files.size === 1 ? await host.inspect(preview) : null;
  if (entry && !sources.has(entry.path))
    await inContext(`${preview}: cannot be removed`, () => host.remove(preview, folder));
  await write(files, (path) => (path === page ? isBuiltPage(html) : hadPreview), sources, machine);
  await removeLeftovers(folder, false, host);
}

/** Whether no symbolic link is on the way to a path, as far as that path exists. */
async function isDirect(path: string, host: Host): Promise<boolean> {
  const entry = await host.inspect(path);
  return entry ? entry.path === path : path.includes('/') && isDirect(path.replace(/\/[^/]*$/, ''), host);
}

/** A file that is not found is removed too, because it may be in a locked folder, or may have left its folders. */
async function removeListed(path: string, root: string, kept: ReadonlySet<unknown>, host: Host): Promise<void> {
  const absolute = `${root}/${path}`;
  // The list is a file like any other, so it must not lead out of the folder or into a repository.
  const isOwn = !/(^|[\\/])\./.test(path) && !kept.has(absolute) && (await isDirect(absolute, host));
  if (isOwn && !(await host.inspect(absolute))?.isFolder) await host.remove(absolute, root);
}

const manifestOf = (paths: Iterable<string>): Uint8Array => encode(`${[...new Set(paths)].sort().join('\n')}\n`);

/**
 * Also removes the earlier files that this build lacks, so that a deleted post does not stay published. A file is on
 * the list from before it is written until after it is gone, so the next build can finish the work of a stopped one.
 */
export async function writeSite(
  out: string,
  files: Files,
  sources: ReadonlySet<string>,
  machine: Machine,
): Promise<void> {
  const host = await machine.host();
  const folder = out.replace(/[\\/]*$/, '/');
  const earlier = (await textAt(folder + manifestName, machine)).split(/\r?\n/).filter(Boolean);
  const listed = [[manifestName, manifestOf([...files.keys(), ...earlier])] as const, ...files];
  const all = new Map(listed.map(([path, bytes]) => [folder + path, bytes]));
  const root = (await host.inspect(out))?.path ?? out;
  // A file system may ignore case, and then a renamed file is the same file. A symbolic link leads to another one.
  const known = new Set([manifestName, ...earlier].map((path) => `${root}/${path}`.toLowerCase()));
  await write(all, (_, absolute) => known.has(absolute.toLowerCase()), sources, machine);

  const written = await Promise.all([...all.keys()].map(async (path) => (await host.inspect(path))?.path));
  const kept = new Set([...written, ...sources]);
  const outdated = earlier.filter((path) => !files.has(path));
  const failures: string[] = [];
  for (const path of outdated)
    await removeListed(path, root, kept, host).catch((error: unknown) =>
      failures.push(`${folder}${path}: cannot be removed: ${reasonOf(error)}. Delete it before you publish ${out}`),
    );
  await removeLeftovers(root, true, host);
  if (failures.length > 0) throw new Error(failures.join('\n'));
  if (outdated.length > 0) await machine.writeAll([[folder + manifestName, manifestOf(files.keys())]]);
}
