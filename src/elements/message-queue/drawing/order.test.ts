/** A picture reads in the order in which a record travels, and its labels stand by their marks. */
import { seenAt } from '../../../../test/acceptance/legibility/moments.ts';
import { momentAfter, openedTag } from '../../../../test/acceptance/subjects/tags.ts';
import { assert } from '../../../../test/assert.ts';
import { solidBox } from '../../../scene/layout/boxes.ts';
import { gapTo } from '../../../scene/layout/nearness.ts';
import type { Floor, Picture } from '../../../scene/picture.ts';
import { pictureOf } from '../../../story/picture/picture-of.ts';

async function drawn(attributes: string, share = 1, tall = false): Promise<Picture> {
  const tag = await openedTag('message-queue', attributes);
  return pictureOf(tag.concept, { ...(await momentAfter(tag, share)), tall });
}

function partsOf({ nodes, solids }: Picture) {
  const named = (pattern: RegExp): Floor[] => [...nodes, ...solids].filter(({ id }) => pattern.test(id));
  return {
    producers: named(/^(p\d|producers)$/),
    brokers: named(/^(b\d|brokers)$/),
    records: solids.filter(({ entry }) => entry),
    consumers: named(/^g1-\d+$/),
  };
}

const precede = (first: readonly Floor[], second: readonly Floor[], axis: 'x' | 'z'): boolean =>
  first.length > 0 && first.every((a) => second.every((b) => a[axis] < b[axis]));

describe('the picture of a message-queue tag', () => {
  for (const attributes of [
    '',
    'partitions="1"',
    'partitions="12" groups="A:8"',
    'producers="4" groups="billing:3, audit:2"',
    'brokers="5"',
    'acks="1"',
    'delivery="at-most-once"',
    'partitioner="key"',
    'fault="crash g1-2"',
    'fault="crash b1"',
  ])
    it(`has producers, brokers, records and consumers from left to right, given ${attributes || 'nothing'}`, async () => {
      const { producers, brokers, records, consumers } = partsOf(await drawn(attributes));
      assert.ok(precede(producers, brokers, 'x') && precede(brokers, records, 'x') && precede(records, consumers, 'x'));
    });

  for (const attributes of ['', 'partitions="6"', 'fault="crash g1-2"'])
    it(`has its producers and then its brokers above the records on a phone, given ${attributes || 'nothing'}`, async () => {
      const { producers, brokers, records, consumers } = partsOf(await drawn(attributes, 1, true));
      assert.ok(precede(producers, brokers, 'x') && precede(brokers, records, 'z') && precede(records, consumers, 'x'));
    });

  for (const width of [390, 720])
    it(`keeps the callout of the ending clear of the records at ${width} px`, async () => {
      const { picture, camera, layout } = seenAt(await drawn('', 1, width < 400), width, '');
      const callout = layout.texts.find(({ kind }) => kind === 'callout')!;
      const records = picture.solids.filter(({ entry }) => entry).map((solid) => solidBox(camera, solid));
      assert.ok(records.every(({ top }) => top >= callout.bottom + 8));
    });

  for (const attributes of ['', 'scenario="consumer-failover"'])
    it(`names the lag under its line, after the bookmark, given ${attributes || 'nothing'}`, async () => {
      const { picture, camera, layout } = seenAt(await drawn(attributes), 720, '');
      const name = layout.texts.find(({ text }) => text === 'Consumer lag')!;
      const line = picture.paints.find(({ id }) => id === 'P0/bookmark/A/lag')!;
      const [from, to] = ('points' in line ? line.points : []).slice(1).map((at) => camera.project({ ...at, y: 0 }));
      assert.ok(name.left >= from!.x - 2 && name.top > from!.y && gapTo(name, { from: from!, to: to! }) <= 12);
    });

  it('has the name of each broker under it', async () => {
    const { camera, picture, layout } = seenAt(await drawn('scenario="high-watermark"'), 720, '');
    for (const node of picture.nodes.filter(({ role }) => role === 'broker'))
      assert.ok(layout.texts.find(({ key }) => key === `node/${node.id}`)!.top > camera.project({ ...node, y: 0 }).y);
  });

  it('shows the message that a polled queue hides, and where the results of a backlog will stand', async () => {
    const { labels } = await drawn('scenario="visibility-timeout"', 0.3);
    assert.ok(labels.some(({ text }) => text === 'Hidden in the queue: 1'));
    assert.equal((await drawn('scenario="backlog"')).solids.filter(({ id }) => id.includes('/due/')).length, 3);
  });
});
