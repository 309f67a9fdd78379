/** The temporary files of `files.mjs` that a killed command has left. See `removeLeftovers()` in `src/cli/host.ts`. */
import { stat } from 'node:fs/promises';
import { glob } from 'tinyglobby';
import { remove } from './files.mjs';

/** Group 1 is the id of the process that wrote the file, if the name has one. */
const temporaryName = /(?:^|\/)\.ds-elements-(?:(\d+)-)?[\da-f]{12}\.tmp$/;

/** A write takes seconds. After this long, a process with the same id is another one. */
const longestWriteMs = 10 * 60_000;

function isRunning(id) {
  try {
    // Signal 0 only asks whether the process exists.
    return process.kill(id, 0);
  } catch (error) {
    return error.code === 'EPERM';
  }
}

/** In a container, each build may get the same id, so a file with this process's id is from an earlier one. */
async function isInUse(path, id) {
  if (!id || id === process.pid || !isRunning(id)) return false;
  const stats = await stat(path).catch(() => null);
  return stats === null || Date.now() - stats.mtimeMs < longestWriteMs;
}

export async function removeLeftovers(folder, isDeep) {
  const found = await glob(`${isDeep ? '**/' : ''}.ds-elements-*.tmp`, { cwd: folder, followSymbolicLinks: false });
  for (const name of found) {
    const match = temporaryName.exec(name);
    if (match && !(await isInUse(`${folder}/${name}`, Number(match[1])))) await remove(`${folder}/${name}`, folder);
  }
}
