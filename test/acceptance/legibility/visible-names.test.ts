/** The picture itself must show what the default stories refer to, since the stage and phones have no cards. */
import { drawMarks } from '../../../src/story/picture/picture-of.ts';
import { assert } from '../../assert.ts';
import { addDefaults, translator } from '../../../src/story/text/strings.ts';
import { impactPoint, packetPoint } from '../../../src/scene/packet-path.ts';
import { PictureBuilder } from '../../../src/scene/picture.ts';
import type { Picture } from '../../../src/scene/picture.ts';
import { conceptOf, momentOf, runOf } from '../../golden.ts';
import { seenAt, stageAt } from './moments.ts';
import { onlyNodes } from '../../../src/story/text/names.ts';

const inset = { top: 0, right: 0, bottom: 0, left: 0 };
/** Above the steps on a phone, standalone at two widths, and on the stage in 1280 × 720 and 1440 × 900 windows. */
const frames = [
  { width: 390, height: 304, inset: { ...inset, right: 46 } },
  stageAt(390),
  stageAt(760),
  { width: 832, height: 410, inset: { ...inset, top: 44 } },
  { width: 992, height: 560, inset: { ...inset, top: 44 } },
];

async function pictureAt(slug: string, ms: number, tall = false): Promise<Picture> {
  const concept = await conceptOf(slug);
  addDefaults('en', concept.strings);
  const text = translator('en');
  const run = runOf(concept, { scenario: 'default', seed: String(concept.scenarios.get('default')!.seed ?? 1) });
  run.advance(ms, () => false);
  const { state } = run.timeline;
  const name = onlyNodes((id) => concept.givenName?.(state, id, text) ?? concept.defaultName(id, text, state));
  const builder = new PictureBuilder();
  drawMarks(concept, { ...momentOf(concept, run), usPerViewingMs: concept.pace, text, name, tall }, builder);
  return builder.picture();
}

describe('the picture', () => {
  for (const [slug, ms, what, expected] of [
    ['observability', 1200, 'the p95 and its alert', ['p95 latency 606 ms alert']],
    ['observability', 1200, 'the waterfall', ['gateway 510 ms', 'cart 455 ms', 'payment 396 ms', 'db 341 ms']],
    ['observability', 1200, 'the log line', ['db · slow: own work took 341 ms']],
    ['network-partition', 7200, 'the clocks of siblings', ['x=2 [n1:2]', 'x=3 [n1:1 n3:1]']],
    ['replication', 530, 'the lag in milliseconds', ['426 ms behind']],
    ['replication', 850, 'the new timeline and the loss', ['Timeline 2', '1 confirmed write lost']],
    ['hash-ring', 12_000, 'how many keys have arrived', ['arrived mod N: 41']],
    ['hash-ring', 13_500, 'how many keys moved', ['moved mod N: 41']],
  ] as const)
    it(`of ${slug} shows ${what} at five stage sizes`, async () => {
      const missing: string[] = [];
      for (const frame of frames) {
        const { layout } = seenAt(await pictureAt(slug, ms, frame.width === 390), frame.width, slug, frame);
        const shown = layout.texts.map(({ text, badge = '' }) => `${text} ${badge}`.replace(/\s/g, ' ')).join('\n');
        for (const text of expected)
          if (!shown.includes(text)) missing.push(`${text} (${frame.width} × ${frame.height})`);
      }
      assert.deepEqual(missing, []);
    });

  it("nests each span's bar within its caller's", async () => {
    const bars = (await pictureAt('observability', 1200, true)).solids.filter(({ id }) =>
      id.startsWith('traces/span-'),
    );
    assert.equal(bars.length, 4);
    for (const [at, { x, width }] of bars.slice(1).entries())
      assert.ok(Math.abs(x - bars[at]!.x) <= (bars[at]!.width - width) / 2, `row ${at + 1}`);
  });

  it('lets packets bounce off a partition, and drop where they are at a crashed node', async () => {
    const lost = async (slug: string, ms: number) =>
      (await pictureAt(slug, ms)).packets.filter(({ lost = 0 }) => lost > 0);
    const [atWall, atNode] = [await lost('network-partition', 2390), await lost('raft-cluster', 790)];
    assert.ok(atWall.length > 0 && atNode.length > 0);
    for (const packet of atWall) {
      const { x, y } = packetPoint({ ...packet, lost: 0.9 });
      const wayOn = packetPoint(packet, 1).x - packetPoint(packet, 0).x;
      assert.ok(y > 0 && (x - impactPoint(packet).x) * wayOn < 0, packet.id);
    }
    for (const packet of atNode) {
      const { y } = packetPoint({ ...packet, lost: 0.9 });
      assert.ok(y > 0 && y < impactPoint(packet).y, packet.id);
    }
  });
});
