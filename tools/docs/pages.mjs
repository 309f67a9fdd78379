/**
 * Renders `docs/` as demo pages, with each HTML example running above its source. The dev server renders them on request;
 * `npm run docs` writes them to `demo/docs/` for other servers.
 */
import { mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { isMain, root } from '../paths.mjs';
import { rendered } from './page-of.mjs';

const from = join(root, 'docs');

/** Documents for authors with their short names, in reading order; the others are for contributors. */
const chapters = [
  [
    'Write',
    {
      'authors-guide': 'Author’s guide',
      'your-own-system': 'Your own system',
      charts: 'Charts and sliders',
      cookbook: 'Cookbook',
      'sequence-diagrams': 'Sequence diagrams',
      presenting: 'Presenting',
    },
  ],
  ['Look up', { elements: 'Elements', models: 'Models' }],
  [
    'Publish',
    {
      integrations: 'Integrations',
      markdown: 'Markdown',
      publishing: 'Publishing',
      embedding: 'Embedding',
      stills: 'Stills and clips',
      'command-line': 'Command line',
      languages: 'Languages',
    },
  ],
];

/** File names and contents of all pages. Throws where a document links to what does not exist. */
export async function pages() {
  const names = chapters.flatMap(([, inside]) => Object.keys(inside));
  const texts = new Map(
    await Promise.all(names.map(async (name) => [name, await readFile(join(from, `${name}.md`), 'utf8')])),
  );
  return rendered(chapters, texts);
}

/** Replaces the contents of `folder` with the pages, and returns their number. */
export async function writePages(folder) {
  const all = await pages();
  await rm(folder, { recursive: true, force: true });
  await mkdir(folder, { recursive: true });
  for (const [name, html] of all) await writeFile(join(folder, name), html);
  return all.size;
}

if (isMain(import.meta)) console.log(`Wrote ${await writePages(join(root, 'demo/docs'))} pages to demo/docs/`);
