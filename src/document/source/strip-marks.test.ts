import { assert } from '../../../test/assert.ts';
import { FakeMachine } from '../../cli/testing.ts';
import { startRun } from '../../story/story.ts';
import { checkFigure } from '../check/figure.ts';
import { enclosingOf } from './figure-strip.ts';
import { readPage } from './page.ts';

async function open(source: string) {
  const [diagram] = (await readPage('a.html', new FakeMachine({ 'a.html': source }))).diagrams.values();
  return { diagram: diagram!, marks: enclosingOf(diagram!)!.marks };
}

const raft = (notes: string, attributes = '') =>
  open(`<ds-raft-cluster scenario="none" auto-pace until="2s" ${attributes}>${notes}</ds-raft-cluster>`);

describe('the mark of a caption', () => {
  it('stands at the microsecond of its event, although the caption comes later', async () => {
    const { diagram, marks } = await raft('<ds-note time="1s" when="nodes=5; term>0" mark="Election">A.</ds-note>');
    const run = startRun(diagram.story);
    run.seek(1000);
    const { timeUs } = run.events(0, 1000).find(({ type }) => /candidate|election/.test(type))!;
    assert.deepEqual(marks, [{ timeMs: timeUs / 1000, text: 'Election', node: undefined }]);
  });

  it('stands at the time of a caption that waits for nothing', async () => {
    const { marks } = await raft(
      '<ds-note time="1s" mark="A">A.</ds-note><ds-note time="1.5s" when="nodes=5" mark="B">B.</ds-note>',
    );
    assert.deepEqual(
      marks.map(({ timeMs }) => timeMs),
      [1000, 1500],
    );
  });

  it('is left out if its caption is never shown, or its event comes before the opening', async () => {
    for (const note of ['time="1s" when="term>9"', 'time="3s"', 'time="1s" when="term>0"'])
      assert.deepEqual((await raft(`<ds-note ${note} mark="A">A.</ds-note>`, 'time="900ms"')).marks, [], note);
  });

  it('is translated in a built-in figure, and follows its names', async () => {
    const { marks } = await open(
      '<ds-load-balancer scenario="horizontal-scaling" lang="de" names="b3=Köln"></ds-load-balancer>',
    );
    assert.deepEqual(marks, [{ timeMs: 3000, text: 'Köln kommt hinzu', node: undefined }]);
  });

  it('gets a note from check if it has no strip, comes too early or is too long', async () => {
    const chart = '<ds-chart></ds-chart>';
    for (const [attributes, strip, expected] of [
      ['mark="A"', chart, /^$/],
      ['mark="A"', '', /mark="A" is not shown.*<ds-chart>/],
      ['mark="A" when="term>0"', chart, /Its event is at [\d.]+ms/],
      [`mark="${'A'.repeat(33)}"`, chart, /at most 32/],
    ] as const) {
      const { diagram } = await raft(`<ds-note time="1s" ${attributes}>A.</ds-note>${strip}`, 'time="1s"');
      assert.match((await checkFigure(diagram)).map(({ text }) => text).join(), expected);
    }
  });

  it('belongs to the node that it names, or else to the one that its caption looks at or names', async () => {
    const { marks } = await raft(
      `<ds-note time="0" look="n2" mark="{n1} waits">{n3} waits.</ds-note>
       <ds-note time="1s" look="New York, n1" mark="B">{n3} waits.</ds-note>
       <div data-ds="note" data-ds-time="1.5s" data-ds-mark="C">{n3} and {n1} wait.</div>`,
      'names="n1=Oslo, n2=New York"',
    );
    assert.deepEqual(
      marks.map(({ text, node }) => `${text}: ${node}`),
      ['Oslo waits: n1', 'B: n2', 'C: n3'],
    );
  });
});
