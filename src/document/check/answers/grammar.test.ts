/** `data-ds-when` and `expect` accept what `when` accepts. */
import { assert } from '../../../../test/assert.ts';
import { FakeMachine } from '../../../cli/testing.ts';
import { grammarLoader } from '../../../story/checks/grammar-loader.ts';
import { readPage } from '../../source/page.ts';
import { checkPage } from '../page.ts';

const read = (markup: string) => readPage('page.html', new FakeMachine({ 'page.html': markup }));
const problemsOf = async (markup: string): Promise<string> =>
  (await checkPage(await read(markup))).problems.map(({ text }) => text).join('\n');
const ring = (children = ''): string =>
  `<ds-hash-ring id="r" scenario="none" servers="3" keys="20" lookup-rate="0" until="2s">A ring.
    <ds-at time="100ms" do="add"></ds-at>${children}</ds-hash-ring>`;
const claim = (expect: string): string => ring(`<ds-note time="1s" expect="${expect}">Text.</ds-note>`);
const answers = (first: string): string => `${ring()}<div data-ds-for="r" data-ds-time="0" data-ds-until="1s">Choose.
  <ds-slider for="r" name="algorithm" values="ring modulo">Algorithm</ds-slider>
  <p data-ds-answer data-ds-when="${first}" hidden>Few move.</p>
  <p data-ds-answer data-ds-when="servers=9 or algorithm=modulo" hidden>Most move.</p></div>`;

describe('settings, alternatives and named conditions', () => {
  it('hold or fail in the claim of a note', async () => {
    assert.equal(await problemsOf(claim('joins; algorithm=ring; servers=9 or servers=4')), '');
    assert.match(await problemsOf(claim('algorithm=modulo or servers=9')), /does not hold/);
    assert.match(await problemsOf(claim('servers=4 or jions')), /Did you mean joins/);
  });

  it('may be spelled like a readout', async () => {
    const note = '<ds-note time="0" expect="at-risk">Text.</ds-note>';
    assert.match(
      await problemsOf(`<ds-replication scenario="none" until="1s">Text.${note}</ds-replication>`),
      /does not hold/,
    );
  });

  it('select the answer of a step', async () => {
    assert.equal(await problemsOf(answers('others-stay; algorithm=ring')), '');
    assert.match(await problemsOf(answers('algorithm=rong')), /data-ds-when="algorithm=rong"/);
  });

  it('are not loaded for comparisons of readouts', async () => {
    const [diagram] = (await read(ring())).diagrams.values();
    const { concept } = diagram!.story;
    const measures = concept.measures!;
    const loads = (written: string): boolean => grammarLoader(concept, [written], measures) !== undefined;
    assert.deepEqual(
      ['servers>=4; lastMove.share < 50%', 'joins', 'algorithm=ring', 'servers=1 or servers=2'].map(loads),
      [false, true, true, true],
    );
  });
});
