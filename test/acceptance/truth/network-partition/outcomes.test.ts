/** Checks the pictures of a conflict's outcome against the writes, the clocks and the stores of the run. */
import { parse } from 'parse5';
import type { PartitionState } from '../../../../src/models/network-partition/state.ts';
import { storedValues } from '../../../../src/models/network-partition/stored.ts';
import { momentOf } from '../../../../src/story/moment.ts';
import { pictureOf } from '../../../../src/story/picture/picture-of.ts';
import { startRun } from '../../../../src/story/story.ts';
import { assert } from '../../../assert.ts';
import { open, tagOf } from '../../figures/support.ts';
import { diagramsIn, readDiagram } from '../../guide/page.ts';

/** Two nodes that are partitioned from 2 s to 9 s. Each write is a time in seconds, a side and a value. */
async function split(attributes: string, writes: readonly (readonly [number, number, string])[]) {
  const actions = writes.map(
    ([at, side, value]) => `<ds-at time="${at}s" do="write side-${side} value=${value}"></ds-at>`,
  );
  const markup = `<ds-network-partition id="split" scenario="none" nodes="2" write-rate="0" partition-at="2s" heal-at="9s" ${attributes}>${actions.join('')}</ds-network-partition>`;
  const { story } = await readDiagram(diagramsIn(parse(markup))[0]!);
  const run = startRun(story);
  return (seconds: number) => {
    run.seek(1000 * seconds);
    const { nodes } = run.timeline.state as PartitionState;
    const held = [...nodes.values()].map(({ durable }) => storedValues(durable.store.keys.get('x')!));
    return { held, ...pictureOf(story.concept, momentOf(story, run)) };
  };
}

describe('the picture of timestamps', () => {
  const writes = [
    [4, 1, 'a'],
    [6, 2, 'b'],
  ] as const;

  it('draws both axes to one scale, so its lines cross only if the older write is kept', async () => {
    for (const [first, second] of [
      [0, 0],
      [1, 0],
      [3, 0],
      [5, 0],
      [0, -3],
      [-1, 2],
      [2, -1],
    ] as const) {
      const at = await split(`picture="timestamps" resolve="lww" clock-skew="${first}s ${second}s"`, writes);
      const { held, paints, solids, labels } = at(12);
      const where = `${first} s and ${second} s`;
      const xs = ['c1', 'c2'].flatMap((client) =>
        paints
          .flatMap((paint) => (paint.id === `stamp/${client}` && 'points' in paint ? paint.points : []))
          .map(({ x }) => x),
      );
      const [a, aStamp, b, bStamp] = xs as [number, number, number, number];
      const seconds = xs.map((x) => Math.round(4 + (2 * (x - a)) / (b - a)));
      assert.deepEqual(seconds, [4, 4 + first, 6, 6 + second], where);
      const cards = ['Kept', 'Discarded'].map((fate) => {
        const card = labels.find(({ text }) => text === fate)!.id.replace('fate', 'write');
        return solids.find(({ id }) => id === card)!.text;
      });
      assert.deepEqual(cards, aStamp > bStamp ? ['a', 'b'] : ['b', 'a'], where);
      assert.deepEqual(held.flat(), [cards[0], cards[0]], where);
      assert.deepEqual(
        labels.filter(({ id }) => id.endsWith('/error')).map(({ text }) => text),
        [first, second].filter(Boolean).map((error) => `${Math.abs(error)}s ${error > 0 ? 'fast' : 'slow'}`),
        where,
      );
    }
  });

  it('compares the writes without axes if an error is too large for them', async () => {
    const { labels } = (await split('picture="timestamps" resolve="lww" clock-skew="1h 0s"', writes))(12);
    assert.equal(labels.find(({ id }) => id === 'cause')?.text, 'Client 1’s server clock was 1 hour fast');
  });
});

describe('the picture of a merge', () => {
  const rowsOf = ({ solids }: ReturnType<Awaited<ReturnType<typeof split>>>) =>
    ['before-0', 'before-1', 'after'].map((row) =>
      solids.filter(({ id }) => id.startsWith(`${row}/`)).map(({ text }) => text),
    );

  for (const [attributes, values] of [
    ['resolve="crdt"', ['mug', 'jam', 'tea']],
    ['resolve="crdt"', ['mug', '-mug', 'tea']],
    ['resolve="crdt" crdt="g-counter"', ['1', '2', '4']],
    ['resolve="lww"', ['a', 'b', 'c']],
    ['resolve="siblings"', ['a', 'b', 'c']],
  ] as const)
    it(`shows what each node held and holds, with ${attributes} and the writes ${values.join(', ')}`, async () => {
      const at = await split(`picture="merge" ${attributes}`, [
        [0.2, 1, values[0]],
        [4, 1, values[1]],
        [6, 2, values[2]],
        [13, 1, '5'],
      ]);
      const during = at(8.9);
      const before = during.held.map((values) => (values.length > 0 ? values : ['empty']));
      assert.deepEqual(rowsOf(during), [...before, []]);
      const after = at(12);
      assert.deepEqual(rowsOf(after), [...before, after.held[0]]);
      assert.deepEqual(after.held[0], after.held[1]);
      const later = at(15);
      const fitting = later.held.map((held) => (held.length > 3 ? ['…', ...held.slice(-2)] : held));
      assert.deepEqual(rowsOf(later), [...fitting, []], 'a later write has changed the value');
    });
});

describe('the ending of a figure about copies', () => {
  for (const [slug, name, attributes, words] of [
    ['network-partition', 'split-brain', 'policy="quorum"', '€12 is stored, but was never confirmed'],
    ['network-partition', 'lease', '', 'Lease expired'],
    ['network-partition', 'failure-detection', '', 'No heartbeat from Europe'],
    ['replication', 'lost-write', 'mode="sync"', 'Write 3 was not confirmed'],
    ['replication', 'two-leaders', '', '€12 stamped 100 ms'],
  ] as const)
    it(`says “${words}” in ${slug} ${name}`, async () => {
      const { concept, story, settings, span } = await open(tagOf(slug, name, attributes));
      const run = startRun(story);
      run.seek(span!.endMs);
      const moment = momentOf(story, run, { settings, tall: true });
      await concept.growth?.load(moment);
      assert.ok(pictureOf(concept, moment).labels.some(({ text }) => text === words));
    });
});
