/** A Mermaid text that passed through an editor means what the author typed, and gets no warning. */
import { readScript } from '../../../src/models/script/read.ts';
import { readChart } from '../../../src/models/system/reading/flowchart/chart.ts';
import { assert } from '../../assert.ts';

const dashes = (text: string) => text.replaceAll('---', '—').replaceAll('--', '–').replaceAll('...', '…');
const editors = {
  'dashes and curly quotes': (text: string) => dashes(text.replaceAll(' -- ', ' — ')).replace(/"(.*?)"/g, '“$1”'),
  'dashes and guillemets': (text: string) => dashes(text).replaceAll('>>', '»').replaceAll('<<', '«'),
  'em dashes': (text: string) => text.replaceAll('--', '—'),
  'non-breaking hyphens': (text: string) => text.replace(/-+>/g, (arrow) => arrow.replaceAll('-', '‑')),
  'arrow characters': (text: string) => text.replace(/->(?!B|\sB)/g, '→').replaceAll('=>', '⇒'),
};
const title = '---\ntitle: Shop\n---\n';

function chartOf(text: string) {
  const { links, problems } = readChart(text);
  return [links.map((link) => ({ ...link, at: 0 })), problems];
}

describe('typographic arrows', () => {
  for (const [name, edit] of Object.entries(editors)) {
    it(`are read in a sequence with ${name}`, () => {
      for (const arrow of ['->>', '-->>', '-->>+', '->', '-->', '--x', '--)', '<<->>', '<<-->>', '--|/', '//--'])
        for (const gap of ['', ' ']) {
          const text = `${title}sequenceDiagram\nA${gap}${arrow}${gap}B: 9–17 → open`;
          assert.deepEqual(readScript(edit(text)), readScript(text), edit(text));
        }
    });

    it(`are read in a flowchart with ${name}`, () => {
      const arrows = ['-->', '---', '<-->', '-.->', '-...->', '==>', '--x ', '-->|9–17|', '---|asks|', '-- asks -->'];
      const wrong = [...arrows, '-- "asks (1)" -->', '-. asks .->', '--> c -->', '--- c[C] -->']
        .flatMap((arrow) => [`a ${arrow} b`, `a${arrow}b`, `a["A – 1"] ${arrow} b[(B → C)]`])
        .map((line) => `${title}flowchart LR\n${line}\nb --> d`)
        .filter((text) => JSON.stringify(chartOf(edit(text))) !== JSON.stringify(chartOf(text)));
      assert.deepEqual(
        wrong.map((text) => edit(text).split('\n')[4]),
        [],
      );
    });
  }

  it('leave names and prose alone', () => {
    const { participants, rows, problems } = readScript(
      'sequenceDiagram\nloop A → B: twice\nParis–xyz–>>B: first; then a → b: done\nend',
    );
    assert.deepEqual([participants.map(({ key }) => key), problems], [['Paris–xyz', 'B'], []]);
    assert.equal(rows.find((row) => row.kind === 'message')?.text, 'first; then a → b: done');
  });
});
