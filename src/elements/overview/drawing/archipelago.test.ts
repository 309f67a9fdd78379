import { assert } from '../../../../test/assert.ts';
import { Timeline } from '../../../models/kernel/timeline.ts';
import { overviewConfig } from '../../../models/overview/config.ts';
import { overview } from '../../../models/overview/model.ts';
import type { OverviewState } from '../../../models/overview/state.ts';
import type { Picture } from '../../../scene/picture.ts';
import { PictureBuilder } from '../../../scene/picture.ts';
import { cameraOf } from '../../../scene/camera.ts';
import { overlaps } from '../../../scene/layout/boxes.ts';
import { layoutLabels } from '../../../scene/layout/labels.ts';
import { translator, addDefaults } from '../../../story/text/strings.ts';
import { firstWords } from '../../../languages/en/overview.ts';
import { islands, layoutOf } from './islands.ts';
import { growth } from './lazy-shop.ts';
import { drawOverview } from './archipelago.ts';
import type { OverviewMoment } from '../overview.types.ts';
import { SIDE } from './pillars.ts';
import { onlyNodes } from '../../../story/text/names.ts';

addDefaults('en', firstWords);

function pictureAt(
  settings: { readonly [name: string]: number | boolean },
  ms: number,
  { tall = false, noControls = false, crash = [] }: { tall?: boolean; noControls?: boolean; crash?: string[] } = {},
): { readonly picture: Picture; readonly state: OverviewState } {
  const run = new Timeline({
    model: overview(),
    config: overviewConfig(settings),
    seed: 1,
    commands: crash.map((target) => ({ action: 'crash', target, timeUs: 0, by: 'scenario' })),
    reconfigure: (config) => config,
  });
  run.advance(ms * 1000);
  const builder = new PictureBuilder();
  drawOverview(
    {
      state: run.state,
      nowUs: run.nowUs,
      tall,
      usPerViewingMs: 1000,
      name: onlyNodes(),
      text: translator('en'),
      selected: null,
      settings: { noControls },
    },
    builder,
  );
  return { picture: builder.picture(), state: run.state };
}

describe('The overview picture', () => {
  it('draws every machine, and marks those that are down as crashed', () => {
    const { picture, state } = pictureAt({}, 9000);
    assert.equal(picture.nodes.length, 64);
    assert.equal(picture.nodes.filter(({ role }) => role === 'crashed').length, 64 - state.upCount);
    assert.ok(state.upCount < 64);
  });

  it('describes every machine as a server to screen readers', () => {
    for (const { word } of pictureAt({}, 9000).picture.nodes) assert.match(word!, /server/i);
  });

  it('shows a count per island above 64 machines', () => {
    const { picture } = pictureAt({ nodes: 400 }, 100);
    assert.equal(picture.nodes.length, 63);
    assert.ok(picture.labels.some(({ text }) => text === '45 of 45 up'));
  });

  it('keeps the pillars apart in every layout', () => {
    const layouts = [false, true].flatMap((tall) => [
      layoutOf(tall, true, false),
      layoutOf(tall, false, false),
      layoutOf(tall, false, true),
    ]);
    for (const { places, width } of layouts)
      for (const [i, a] of places.entries())
        for (const b of places.slice(i + 1))
          assert.ok(Math.hypot(a.x - b.x, a.z - b.z) > Math.SQRT2 * SIDE * a.scale, `plate of ${width}`);
  });

  it('labels every island without overlap, from phone to desktop widths', () => {
    for (const nodes of [64, 400])
      for (const [tall, noControls, width, height] of [
        [false, true, 840, 748],
        [false, false, 880, 534],
        [false, false, 728, 410],
        [true, true, 374, 860],
        [true, false, 358, 296],
      ] as const) {
        const { picture } = pictureAt({ nodes }, 6000, { tall, noControls });
        const frame = { width, height, inset: { top: 0, right: 0, bottom: 0, left: 0 } };
        const names = layoutLabels(picture, cameraOf({ picture, frame })).texts;
        assert.equal(names.length, islands.length * (nodes > 64 ? 2 : 1), `${width} px`);
        for (const [i, name] of names.entries())
          for (const other of names.slice(i + 1))
            assert.ok(!overlaps(name, other), `${name.text} and ${other.text} at ${width} px`);
      }
  });

  it("passes a failed leader's crown to the next machine, and keeps the failed one's body", () => {
    // n2 is the first machine on the Raft island, and n8 is the balancer.
    const { picture } = pictureAt({ mttf: 1e9 }, 100, { crash: ['n2', 'n8'] });
    const looks = ['n2', 'n11', 'n8'].map((id) => picture.nodes.find((node) => node.id === id)!);
    assert.deepEqual(
      looks.map(({ role, body }) => `${role} ${body}`),
      ['crashed rack', 'leader rack', 'crashed turntable'],
    );
  });

  it('has no Raft leader without a majority', () => {
    const { picture } = pictureAt({ mttf: 1e9 }, 100, { crash: ['n2', 'n11', 'n20', 'n29'] });
    const leaders = picture.nodes.filter(({ role }) => role === 'leader');
    // The two leaders on the partitioned island remain.
    assert.equal(leaders.length, 2);
  });

  it('draws each request in flight, and a slow one from island to island', () => {
    for (const latency of [400, 4000]) {
      const { picture, state } = pictureAt({ latency }, 3300);
      assert.deepEqual(
        picture.packets.map(({ id }) => id),
        [...state.network.inFlight.keys()],
      );
      const reaches = picture.packets.map(({ path }) => (path.kind === 'line' ? Math.abs(path.to.x - path.from.x) : 0));
      const [first, second] = layoutOf(false, true, false).places;
      assert.equal(Math.max(...reaches) < second!.x - first!.x + SIDE, latency === 4000);
    }
  });

  it('lights the shop and gives its customers mugs only while its machine runs', async () => {
    await growth.load({ state: pictureAt({ shop: true }, 0).state } as OverviewMoment);
    const seen = (crash: string[]) => {
      const { picture } = pictureAt({ shop: true }, 4500, { crash });
      const solid = (id: string) => picture.solids.find((each) => each.id === `shop/${id}`);
      return {
        machine: picture.nodes.find(({ id }) => id === 'shop')!.role,
        lit: solid('building')!.amount,
        pulled: solid('power')!.amount,
        steams: solid('steam') !== undefined,
        customers: picture.solids.flatMap(({ body }) => /(.*)-customer/.exec(body ?? '')?.[1] ?? []).join(' '),
      };
    };
    const line = 'waiting waiting waiting';
    assert.deepEqual(seen([]), {
      machine: 'server',
      lit: 1,
      pulled: 0,
      steams: true,
      customers: `served served ${line}`,
    });
    assert.deepEqual(seen(['shop']), {
      machine: 'crashed',
      lit: 0,
      pulled: 1,
      steams: false,
      customers: `turned-away turned-away ${line}`,
    });
  });

  it('gives each mark a unique id', () => {
    for (const tall of [false, true]) {
      const { picture } = pictureAt({}, 3300, { tall });
      for (const marks of [
        picture.nodes,
        picture.solids,
        picture.paints,
        picture.packets,
        picture.islands,
        picture.labels,
      ])
        assert.equal(new Set(marks.map(({ id }) => id)).size, marks.length);
      assert.ok(picture.packets.length > 0);
    }
  });
});
