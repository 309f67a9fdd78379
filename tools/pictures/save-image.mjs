import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { extname, join } from 'node:path';
import { root } from '../paths.mjs';
import { isSamePicture } from './same-picture.js';

const types = { '.gif': 'image/gif', '.jpg': 'image/jpeg', '.webp': 'image/webp' };

/**
 * Writes an image unless the file already shows that picture, because every version stays in the Git history.
 *
 * @param page - Any open page. It decodes the images.
 */
export async function saveImage(page, path, bytes) {
  const file = join(root, path);
  const [old, taken] = [existsSync(file) && readFileSync(file, 'base64'), Buffer.from(bytes).toString('base64')];
  const isSame = old && (await page.evaluate(isSamePicture, types[extname(path)], old, taken));
  if (!isSame) writeFileSync(file, bytes);
  console.log(`${path}: ${isSame ? 'unchanged' : 'written'}`);
}
