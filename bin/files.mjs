/** Every write of the commands. A failure or Ctrl+C leaves no partial file, temporary file or empty new folder. */
import { randomBytes } from 'node:crypto';
import fs from 'node:fs';
import { chmod, mkdir, open, readlink, realpath, rename, rm, rmdir, stat, unlink, writeFile } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { setImmediate as nextTurn, setTimeout as delay } from 'node:timers/promises';
import { getSystemErrorMap } from 'node:util';

const reasons = {
  EBUSY: 'another program is using it',
  EDQUOT: 'the disk quota is used up',
  EEXIST: 'a part of the path is a file, not a folder',
  EFBIG: 'the file is larger than the system allows',
  EIO: 'the disk reported an error',
  EISDIR: 'it is a folder',
  ELOOP: 'its symbolic links form a loop',
  ENOSPC: 'the disk is full',
  ENOTDIR: 'a part of the path is a file, not a folder',
  EPERM: 'permission denied',
  EROFS: 'the disk is read-only',
};

/** Describes a file error without its code. The caller adds the path. */
export const reasonOf = ({ code, errno, message }) => reasons[code] ?? getSystemErrorMap().get(errno)?.[1] ?? message;

export const withReadableErrors = (work) =>
  work.catch((error) => {
    throw new Error(reasonOf(error));
  });

/** The native `realpath` fails on some Windows RAM disks, where the one in JavaScript works. */
export const realPath = (path) => realpath(path).catch(() => fs.realpathSync(path));

const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'];

/** Runs `work`, and its `undo` steps if it fails. A signal ends the process only after that. */
async function transaction(work) {
  const undo = [];
  const interruption = new AbortController();
  const hold = (signal) => interruption.abort(signal);
  for (const signal of signals) process.on(signal, hold);
  try {
    return await work(undo, interruption.signal);
  } catch (error) {
    for (const step of undo.reverse()) await step().catch(() => undefined);
    throw error;
  } finally {
    // A signal that has arrived is delivered on the next turn of the event loop.
    await nextTurn();
    for (const signal of signals) process.off(signal, hold);
    const { aborted, reason } = interruption.signal;
    if (aborted && process.listenerCount(reason) === 0) process.kill(process.pid, reason);
  }
}

async function makeFolder(folder, undo) {
  if (fs.existsSync(folder) || folder === dirname(folder)) return;
  await makeFolder(dirname(folder), undo);
  await mkdir(folder, { recursive: true });
  undo.push(() => rmdir(folder));
}

async function writeNew(path, bytes, undo) {
  const file = await open(path, 'wx');
  undo.push(() => rm(path));
  await file.writeFile(bytes).finally(() => file.close());
}

/** Windows refuses while a virus scanner or an indexer holds the target, which is usually brief. */
async function replace(fresh, target, waitMs = 10) {
  try {
    await rename(fresh, target);
  } catch (error) {
    if (waitMs > 1000 || !/^(EPERM|EACCES|EBUSY)$/.test(error.code)) throw error;
    await delay(waitMs);
    await replace(fresh, target, waitMs * 2);
  }
}

/** Follows symbolic links, also one whose target does not exist yet. */
async function targetOf(path) {
  try {
    return await realPath(path);
  } catch (error) {
    if (error.code !== 'ENOENT') throw error;
    const link = await readlink(path).catch(() => null);
    return link === null ? resolve(path) : targetOf(resolve(await realPath(dirname(path)), link));
  }
}

/** A device or a pipe, such as /dev/stdout, which a rename would replace with a file. */
const isStream = (stats) => stats !== null && !stats.isFile() && !stats.isDirectory();

/** Writes a temporary file beside the target. Returns the step that puts it in place. */
async function stage(path, bytes, undo) {
  const known = await stat(path).catch(() => null);
  if (isStream(known)) throw new Error('it is not a regular file');
  const target = await targetOf(path);
  // Throws for a folder, or for a read-only file, which the rename would replace anyway.
  if (known) await writeFile(target, '', { flag: 'a' });
  await makeFolder(dirname(target), undo);
  // The process id tells `leftovers.mjs` whether the file is still in use.
  const fresh = join(dirname(target), `.ds-elements-${process.pid}-${randomBytes(6).toString('hex')}.tmp`);
  await writeNew(fresh, bytes, undo);
  if (known) await chmod(fresh, known.mode & 0o777);
  return () => replace(fresh, target);
}

/** Replaces no file until all are on the disk. Preserves symbolic links and permissions. */
const writeFiles = (files, explain) =>
  transaction(async (undo, interruption) => {
    const commits = [];
    for (const [path, bytes] of files) {
      const fail = (error) => Promise.reject(new Error(explain(path, reasonOf(error))));
      const commit = await stage(path, bytes, undo).catch(fail);
      if (interruption.aborted) throw new Error(explain(path, 'interrupted'));
      commits.push(() => commit().catch(fail));
    }
    for (const commit of commits) await commit();
  });

export const writeAll = (files) => writeFiles(files, (path, reason) => `${path}: cannot be written: ${reason}`);

export async function write(path, bytes) {
  if (isStream(await stat(path).catch(() => null))) await withReadableErrors(writeFile(path, bytes));
  else await writeFiles([[path, bytes]], (_, reason) => reason);
}

/** Resolves to false if the path exists. */
export const create = (path, bytes) =>
  transaction(async (undo) => {
    await makeFolder(dirname(resolve(path)), undo);
    await writeNew(path, bytes, undo);
    return true;
  }).catch((error) =>
    error.code === 'EEXIST' && error.syscall === 'open' ? false : Promise.reject(new Error(reasonOf(error))),
  );

const ignoreMissing = (error) => (/^(ENOENT|ENOTDIR)$/.test(error.code) ? undefined : Promise.reject(error));

/** Also removes the folders below `root` that are then empty, even if the file or some of them are gone already. */
export async function remove(path, root) {
  await withReadableErrors(unlink(path).catch(ignoreMissing));
  try {
    for (let folder = dirname(path); folder.length > root.length; folder = dirname(folder))
      await rmdir(folder).catch(ignoreMissing);
  } catch {
    // The folder has other files.
  }
}
