/** Every address that the manual has had still leads somewhere. */
import { parseTree } from '../../../src/document/source/elements.ts';
import { textOfExample } from '../../../src/editor/examples/example.ts';
import { assert } from '../../assert.ts';
import { examples, fragments } from './published-addresses.ts';

// These files have no types. A computed URL stops the compiler from looking for them.
const load = (path: string) => import(new URL(`../../../tools/docs/${path}`, import.meta.url).href);
const { destinationOf } = await load('forwarding.mjs');
const { movedSections, successors } = await load('moved.mjs');
const { pages, siteFile } = await load('pages.mjs');

const site: ReadonlyMap<string, string> = pages();
const has = (file: string, id: string): boolean => site.get(file)?.includes(id ? ` id="${id}"` : '') === true;

/** Follows an address as the pages do. Undefined if it leads nowhere. */
function arrivalFrom(file: string, id: string): string | undefined {
  if (has(file, id)) return id ? `${file}#${id}` : file;
  const next = destinationOf(id, movedSections[file] ?? {}, successors[file], (each: string) => has(file, each));
  if (!next) return undefined;
  const [page, fragment = ''] = next.split('#');
  return arrivalFrom(page || file, fragment);
}

describe('the published addresses of the manual', () => {
  for (const [file, ids] of Object.entries(fragments))
    it(`of ${file} lead to a section that exists`, () => {
      assert.ok(siteFile(file));
      assert.deepEqual(
        ['', ...ids.split(/\s+/)].filter((id) => !arrivalFrom(file, id)),
        [],
      );
    });

  it('of its examples open in the editor', async () => {
    const readPage = async (path: string) => {
      const file = path.replace('docs/', '');
      return parseTree(site.get(file) ?? siteFile(file), []);
    };
    for (const name of examples) assert.ok((await textOfExample(`docs/${name}`, readPage)).trim(), name);
  });
});
