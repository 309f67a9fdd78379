/** The loader that `ts-node-hook.mjs` registers. What it makes of a file is kept in `.cache/node`, for the next process. */
import { createHash, randomUUID } from 'node:crypto';
import { mkdir, readFile, rename, writeFile } from 'node:fs/promises';
import { dirname, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { target, tsconfigRaw } from './build/compiler-options.mjs';

const root = fileURLToPath(new URL('..', import.meta.url));
const options = { loader: 'ts', format: 'esm', target, sourcemap: 'inline', sourcesContent: false, tsconfigRaw };

export async function load(url, context, nextLoad) {
  if (!url.startsWith('file:') || !url.endsWith('.ts') || url.includes('/node_modules/')) return nextLoad(url, context);
  const sourcefile = fileURLToPath(url);
  const source = await readFile(sourcefile, 'utf8');
  const mark = `//${createHash('sha1').update(JSON.stringify(options)).update(source).digest('hex')}\n`;
  const path = relative(root, sourcefile);
  const kept = path.startsWith('..') ? null : join(root, '.cache/node', `${path}.js`);
  const known = kept && (await readFile(kept, 'utf8').catch(() => ''));
  if (known?.startsWith(mark)) return { format: 'module', source: known.slice(mark.length), shortCircuit: true };
  // Fetched only here: it starts a process of its own.
  const { transform } = await import('esbuild');
  const { code } = await transform(source, { ...options, sourcefile });
  if (kept) {
    await mkdir(dirname(kept), { recursive: true });
    // Another process or worker may read or write it at this moment.
    const fresh = `${kept}.${randomUUID()}`;
    await writeFile(fresh, mark + code);
    await rename(fresh, kept);
  }
  return { format: 'module', source: code, shortCircuit: true };
}
