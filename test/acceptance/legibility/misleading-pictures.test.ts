/** Tests moments at which a picture could misrepresent its model. */
import { pictureOf } from '../../../src/story/picture/picture-of.ts';
import { assert } from '../../assert.ts';
import { addDefaults, translator } from '../../../src/story/text/strings.ts';
import { boxAround, overlaps } from '../../../src/scene/layout/boxes.ts';
import { linePoints } from '../../../src/scene/solid-shapes.ts';
import { conceptOf, momentOf, runOf } from '../../golden.ts';
import { seenAt } from './moments.ts';

async function at(slug: string, scenario: string, ms: number, attributes = {}) {
  const concept = await conceptOf(slug);
  addDefaults('en', concept.strings);
  const run = runOf(concept, { scenario, seed: String(concept.scenarios.get(scenario)!.seed ?? 1) }, attributes);
  run.advance(ms, () => false);
  const moment = { ...momentOf(concept, run), text: translator('en') };
  return { ...seenAt(pictureOf(concept, moment), 1200, slug), run };
}

describe('a picture', () => {
  it('highlights the server that will time out first', async () => {
    const { picture, run } = await at('raft-cluster', 'default', 700);
    const lit = picture.nodes.filter(({ pool }) => pool).map(({ id, caption }) => `${id} ${caption.toLowerCase()}`);
    run.advance(1000, () => false);
    const candidate = run.events(700, 1000).find(({ type }) => type === 'raft.candidate')!;
    assert.deepEqual(lit, [`${candidate.node} times out first`]);
  });

  it('captions lamp C "Consistent", then "No stale read so far", then "Not consistent"', async () => {
    const lamp = async (ms: number) =>
      (await at('cap-theorem', 'dns-lookup', ms)).picture.nodes.find(({ id }) => id === 'corner-c')!.caption;
    assert.deepEqual(await Promise.all([300, 1000, 1200].map(lamp)), [
      'Consistent',
      'No stale read so far',
      'Not consistent',
    ]);
  });

  it("routes each consumer's line around all other nodes", async () => {
    const { paints, nodes } = (await at('message-queue', 'default', 8000)).picture;
    const claims = paints.filter((paint) => paint.form === 'line').filter(({ id }) => id.startsWith('claim/'));
    assert.equal(claims.length, 9);
    for (const claim of claims)
      for (const { id, x, z } of nodes.filter((node) => node.id !== claim.id.split('/')[1]))
        assert.ok(
          linePoints(claim).every((point) => Math.hypot(point.x - x, point.z - z) > 0.44),
          `${claim.id} runs under ${id}`,
        );
  });

  it('shrinks packets in two crowded scenarios, but not early in the default ones', async () => {
    const small = async (slug: string, scenario: string, ms: number) =>
      (await at(slug, scenario, ms)).picture.packets.some(({ plain, scale = 1 }) => plain && scale < 0.6);
    assert.ok(await small('load-balancer', 'ip-hash-nat', 6000));
    assert.ok(await small('replication', 'lagging-replica', 2500));
    for (const slug of ['load-balancer', 'replication']) assert.ok(!(await small(slug, 'default', 300)), slug);
  });

  it("keeps b3's count clear of the other backends' slots", async () => {
    const { picture, camera, layout } = await at('load-balancer', 'default', 4000, { backends: '8' });
    const count = layout.texts.find(({ id, badge }) => id === 'b3' && badge === '3/3')!;
    const slots = picture.paints.filter((paint) => paint.form === 'area').filter(({ id }) => !id.startsWith('b3/'));
    assert.ok(slots.some(({ id }) => id.startsWith('b8/')));
    assert.deepEqual(
      slots.filter(({ points }) =>
        points.map((at) => camera.project({ ...at, y: 0 })).some(({ x, y }) => overlaps(count, boxAround(x, y, 0, 0))),
      ),
      [],
    );
  });
});
