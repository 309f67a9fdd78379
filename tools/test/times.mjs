/**
 * The times of the test files, which decide their tier, their order, their shard and their process. A run with `--record`
 * measures its files again.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../paths.mjs';
import { tests } from './files.mjs';

const record = join(root, 'tools/test/seconds.json');

/** What a new file is assumed to take. */
const usualSeconds = 0.4;

/** No file counts as free, and longer times vary too much for a decimal to mean anything. */
const rounded = (seconds) => (seconds < 2 ? Math.max(0.1, Math.round(10 * seconds) / 10) : Math.round(seconds));

export const recordedSeconds = () => JSON.parse(readFileSync(record, 'utf8'));

/** @param timings - `[{ name, ms }]` of the files that ran. The others keep their entries. */
export function recordSeconds(timings) {
  const seconds = { ...recordedSeconds(), ...Object.fromEntries(timings.map(({ name, ms }) => [name, ms / 1000])) };
  const entries = tests.filter((file) => file in seconds).map((file) => [file, rounded(seconds[file])]);
  writeFileSync(record, `${JSON.stringify(Object.fromEntries(entries), null, 2)}\n`);
}

/** Orders browser files so that no long one is left to run alone at the end. */
export const longestFirst = (files, seconds = recordedSeconds()) =>
  files.toSorted((a, b) => (seconds[b] ?? 0) - (seconds[a] ?? 0));

/**
 * Cuts a list of files into at most `count` groups of about equal time. Neighbours stay together, because they use the
 * same models and runs. The result depends only on the arguments, so a failure that depends on the order can be repeated.
 */
export function balanced(files, count, seconds = recordedSeconds()) {
  const secondsOf = (file) => seconds[file] ?? usualSeconds;
  const share = files.reduce((sum, file) => sum + secondsOf(file), 0) / count;
  const groups = Array.from({ length: count }, () => []);
  let before = 0;
  for (const file of files) {
    groups[Math.floor((before + secondsOf(file) / 2) / share)].push(file);
    before += secondsOf(file);
  }
  return groups.filter(({ length }) => length > 0);
}
