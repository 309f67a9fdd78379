/**
 * Custom systems of up to 24 parts: every name is legible at every width, and adding a part barely moves the others.
 */
import { assert } from '../../assert.ts';
import { addDefaults, translator } from '../../../src/story/text/strings.ts';
import { layoutAt } from '../../../src/story/picture/breakpoints.ts';
import '../../../src/elements/system/graph/index.ts';
import { concept } from '../../../src/elements/system/system.concept.ts';
import { Timeline } from '../../../src/models/kernel/timeline.ts';
import { chartSize, freeSize } from '../../../src/scene/chart-view.ts';
import { PictureBuilder } from '../../../src/scene/picture.ts';
import { momentAt } from '../../../src/elements/system/testing.ts';
import { drawMarks, pictureOf } from '../../../src/story/picture/picture-of.ts';
import { defectsOf } from './label-defects.ts';
import { seenAt, stageAt, widths } from './moments.ts';
import type { Seen } from './moments.ts';
import { onlyNodes } from '../../../src/story/text/names.ts';

const shop = `web users + mobile users > cdn > gateway; gateway > auth, catalog, cart, search, profile; auth > sessions cache, users db;
  catalog > redis, products db; cart > carts db; search > elasticsearch; profile > users db; cart > checkout > stripe, orders queue;
  orders queue > warehouse, mailer; mailer > sendgrid; warehouse > stock db; catalog > recommender > features db`;
const zoned = [
  ['node', { name: 'cdn', zone: 'edge' }],
  ['node', { name: 'gateway', zone: 'edge', replicas: '4' }],
  ['node', { name: 'auth', zone: 'core' }],
  ['node', { name: 'catalog', zone: 'core', replicas: '6' }],
  ['node', { name: 'cart', zone: 'core' }],
  ['node', { name: 'checkout', zone: 'core' }],
];

const systems: { readonly [name: string]: { readonly flow: string; readonly parts?: string } } = {
  'a shop of 24 parts': { flow: shop },
  'the same in zones': { flow: shop, parts: JSON.stringify(zoned) },
  'twenty parts behind one': {
    flow: `users > web > ${Array.from({ length: 20 }, (_, at) => `part ${at}`).join(', ')}`,
  },
  'a chain of 24': { flow: Array.from({ length: 24 }, (_, at) => (at === 0 ? 'users' : `step ${at}`)).join(' > ') },
  'seven parts': { flow: 'readers > dns, cdn > load balancer > api > redis, postgres' },
};

addDefaults('en', concept.strings);
const text = translator('en');

/** Runs a system for `ms` and lays it out at the given widths. */
function seen(
  { flow, parts = '' }: { readonly flow: string; readonly parts?: string },
  at: readonly number[] = widths,
  ms = 2000,
): Seen[] {
  const settings = { flow, parts, scenario: 'none' };
  const run = new Timeline({ model: concept.model, config: concept.configure(settings), seed: 1, commands: [] });
  while (run.nowUs < ms * 1000) run.advance(ms * 1000);
  const { state, nowUs } = run;
  return at.map((width) => {
    const builder = new PictureBuilder();
    const tall = layoutAt(width) === 'phone';
    const name = onlyNodes((id) => concept.defaultName(id, text, state));
    const stage = stageAt(width);
    const room = { ...freeSize(stage), height: Infinity };
    drawMarks(
      concept,
      { state, nowUs, tall, room, usPerViewingMs: 1000, name, text, selected: null, settings },
      builder,
    );
    const picture = builder.picture();
    const height = Math.max(stage.height, stage.inset.top + chartSize(picture.plate).height);
    return seenAt(picture, width, flow, { ...stage, height });
  });
}

describe('custom systems', () => {
  for (const [name, system] of Object.entries(systems))
    it(`are legible at 390, 760 and 1200 px: ${name}`, () => {
      for (const moment of seen(system))
        assert.deepEqual(
          defectsOf(moment).map(({ kind, what }) => `${moment.where}: ${kind}: ${what}`),
          [],
        );
    });

  it('show the length of every backlog, even in a crowded diagram', () => {
    const parts = JSON.stringify([
      ['node', { name: 'web users', rate: '900/s' }],
      ['node', { name: 'catalog', workers: '2' }],
      ['node', { name: 'cart', workers: '1' }],
    ]);
    for (const { picture, layout, where } of seen({ flow: shop, parts }, [760, 1200], 9000)) {
      const piles = picture.labels.filter(({ id }) => id.endsWith('/waiting'));
      assert.ok(piles.length > 1, where);
      for (const { id, brief = '' } of piles)
        assert.ok(
          layout.texts.some(({ key, text }) => key === `label/${id}` && text.startsWith(brief)),
          `${where}: ${id}`,
        );
    }
  });

  it('keep link rate labels in place as nearby queues change', () => {
    const places = [1000, 2000, 2600, 4600].map((ms) => {
      const [{ layout }] = seen(
        { flow: 'users > api > postgres', parts: JSON.stringify([['node', { name: 'users', rate: '100' }]]) },
        [760],
        ms,
      ) as [Seen];
      return layout.texts.filter(({ key }) => key.endsWith('/count')).map(({ y }) => y);
    });
    for (const heights of places) {
      assert.equal(heights.length, 2);
      for (const height of heights) assert.closeTo(height, places[0]![0]!, 4);
    }
  });

  it('move their parts by under 80 px on average when one is added', () => {
    const more = [
      'gateway > flags',
      'catalog > images',
      'warehouse > printers',
      'profile > avatars',
      'mobile users > push',
    ];
    const placesIn = (flow: string): ReadonlyMap<string, { readonly x: number; readonly y: number }> => {
      const [{ picture, camera }] = seen({ flow }, [1200], 0) as [Seen];
      return new Map(picture.nodes.map((node) => [node.id, camera.project({ ...node, y: 0 })]));
    };
    for (const flow of [
      shop,
      systems['seven parts']!.flow,
      'users > web > api > redis, postgres; api > orders queue > mailer',
    ]) {
      const before = placesIn(flow);
      for (const link of flow === shop ? more : ['api > search', 'users > analytics', 'postgres > backups']) {
        const after = placesIn(`${flow}; ${link}`);
        const moved = [...before].map(([id, { x, y }]) => Math.hypot(after.get(id)!.x - x, after.get(id)!.y - y));
        const mean = moved.reduce((sum, px) => sum + px, 0) / moved.length;
        assert.ok(mean < 80, `${link} moves the others by ${Math.round(mean)} px of 900`);
      }
    }
  });
});

describe('a chain of calls', () => {
  const stage = { width: 992, height: 744, inset: { top: 0, right: 0, bottom: 0, left: 0 } };
  const parts = { users: 'rate=300 timeout=1s retries=2', db: 'replicas=1 workers=4 time=20ms errors=10%' };

  for (const flow of ['users > db', 'users > api > db', 'users > web > api > db'])
    it(`is level on a nearly square stage, and stays legible: ${flow}`, () => {
      const moment = momentAt(4, { flow, parts });
      const settings = { ...moment.settings, picture: 'calls' };
      const picture = pictureOf(concept, { ...moment, room: stage, settings } as never);
      for (const { from, to } of picture.links) assert.closeTo(from.z, to.z, 0.01);
      assert.deepEqual(defectsOf(seenAt(picture, stage.width, flow, stage)), []);
    });
});
