/** The gallery's scripts, wherever they are offered. test/quick/scripts.test.ts checks their stories. */
import { readFileSync } from 'node:fs';
import { runCommand } from '../../../src/cli/main.ts';
import { FakeMachine } from '../../../src/cli/testing.ts';
import { parseTree } from '../../../src/document/source/elements.ts';
import { textOfExample } from '../../../src/editor/examples/example.ts';
import { scriptTexts } from '../../../src/story/catalogue/script-texts.ts';
import { piecesOf } from '../../../src/wordpress/pieces.ts';
import { assert } from '../../assert.ts';

// These have no types. A computed URL stops the compiler from looking for them.
const root = new URL('../../../', import.meta.url);
const load = (path: string) => import(new URL(path, root).href);
const read = (path: string): string => readFileSync(new URL(path, root), 'utf8');
const { readScriptFile } = await load('tools/figures/scripts.mjs');
const { bundle } = await load('tools/serve/bundler.mjs');
const { allSource } = await load('tools/build/entries.mjs');
const { default: mermaid } = await import('mermaid' as string);
const page = parseTree(read('demo/elements.html'), []);

describe('a script of the gallery', () => {
  for (const [name, text] of scriptTexts) {
    it(`is valid Mermaid, with and without its card: ${name}`, async () => {
      for (const each of [text, read(`src/elements/script/figures/${name}.mmd`)])
        assert.equal((await mermaid.parse(each)).diagramType, 'sequence');
    });

    it(`gives the same text on its card, in the editor and in WordPress: ${name}`, async () => {
      assert.ok(!text.includes('%% card'));
      const card = page.elementsWithId(`ds-script-${name}`)[0]!;
      assert.deepEqual(
        [card.querySelector('small')!.textContent, card.querySelector('pre')!.textContent],
        ['Script', text],
      );
      assert.equal(await textOfExample(`script/${name}`), `${text}\n`);
      const block = parseTree(piecesOf(text)[0]!.html, []).querySelector('ds-script[auto-pace]')!;
      assert.equal(block.querySelector('pre')!.textContent.trim(), text);
    });
  }

  it('passes ds-elements check without a note', async () => {
    const files = Object.fromEntries([...scriptTexts].map(([name, text]) => [`${name}.mmd`, text]));
    const machine = new FakeMachine(files);
    assert.equal(await runCommand(['check', ...Object.keys(files)], machine), 0);
    assert.deepEqual(machine.complaints, []);
  });

  it('is not among the modules that a reader’s page can load', async () => {
    const { inputs } = await bundle({ 'all.js': `import './src/loader/loader.ts';\n${allSource('./')}` }, {});
    const catalogue = [...inputs].flatMap(
      (path: string) => /catalogue.(entries|features|script-texts)\.ts$/.exec(path)?.[1] ?? [],
    );
    assert.deepEqual(catalogue, ['entries']);
  });

  it('needs a title and every line of its card', () => {
    assert.throws(
      () => readScriptFile('a.mmd', 'sequenceDiagram\n%% card topic: A\n%% card term: b'),
      /a\.mmd: a title is missing; "%% card summary:" is missing.*"%% card term:" is unknown/,
    );
  });
});
