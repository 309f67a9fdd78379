import { createHash } from 'node:crypto';
import { readFile, rm } from 'node:fs/promises';

/** Deletes a download and throws unless it matches `integrity`, which is written as in a lockfile: `sha512-…`. */
export async function verifyDownload(file, integrity) {
  const [algorithm] = integrity.split('-');
  const actual = `${algorithm}-${createHash(algorithm)
    .update(await readFile(file))
    .digest('base64')}`;
  if (actual === integrity) return;
  await rm(file);
  throw new Error(`The download failed its integrity check: expected ${integrity}, got ${actual}.`);
}
