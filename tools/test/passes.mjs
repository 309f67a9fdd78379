/**
 * Remembers which test files and checks passed when they last ran, for `--resume`. Each has an empty file of its own, so
 * several processes can write at once, and a run that is killed keeps its results.
 */
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../paths.mjs';

/** A pass with other options, such as another browser or one diagram's tests, says nothing about this run. */
export function passesOf({ DS_ENGINE, DS_ONLY, DS_DEEP, DS_BUILT }) {
  const options = [DS_ENGINE ?? 'chromium', DS_ONLY, DS_DEEP && 'deep', DS_BUILT && 'built'].filter(Boolean);
  const folder = join(root, '.cache/passed-tests', options.join('-'));
  const pathOf = (name) => join(folder, encodeURIComponent(name));
  return {
    has: (name) => existsSync(pathOf(name)),
    add(name) {
      mkdirSync(folder, { recursive: true });
      writeFileSync(pathOf(name), '');
    },
    forget(names) {
      for (const name of names) rmSync(pathOf(name), { force: true });
    },
  };
}
