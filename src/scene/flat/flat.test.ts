import { assert } from '../../../test/assert.ts';
import { fitCamera } from '../camera.ts';
import { spotlighted } from '../emphasis.ts';
import { defaults, type Scheme } from '../palette.ts';
import { PictureBuilder, type Picture } from '../picture.ts';
import { clusterPicture, ringPicture } from '../testing/fixtures.ts';
import type { Shot } from '../view.ts';
import { hull } from './pen.ts';
import type { Primitive } from './pen.ts';
import { runsOf } from '../arcs.ts';
import { allMarks } from '../testing/all-marks.ts';
import { primitives } from '../testing/primitives.ts';
import { FlatScene } from './shapes-2d.ts';
import { svgText } from './svg-text.ts';

function shot(picture: Picture, scheme: Scheme = 'dark'): Shot {
  return {
    picture,
    frame: { width: 960, height: 560, inset: { top: 0, right: 0, bottom: 0, left: 0 } },
    colours: defaults(scheme),
    scheme,
  };
}

/** 32-bit FNV-1a. */
function hash(text: string): string {
  let value = 0x811c9dc5;
  for (let i = 0; i < text.length; i++) value = Math.imul(value ^ text.charCodeAt(i), 0x01000193);
  return (value >>> 0).toString(16);
}

describe('flat picture', () => {
  it('gives every path a unique key', () => {
    for (const picture of [clusterPicture(), ringPicture(), ringPicture(64, 8)]) {
      const keys = primitives(shot(picture), allMarks).map((primitive) => primitive.key);
      assert.equal(new Set(keys).size, keys.length);
    }
  });

  it('paints the ground and every node, link, solid and packet', () => {
    const picture = clusterPicture();
    const keys = primitives(shot(picture), allMarks).map((primitive) => primitive.key);
    const drawn = (start: string): boolean => keys.some((key) => key === start || key.startsWith(`${start}/`));
    for (const node of picture.nodes) assert.ok(drawn(`node/${node.id}`), node.id);
    for (const link of picture.links) assert.ok(drawn(`link/${link.id}`), link.id);
    for (const solid of picture.solids) assert.ok(drawn(`solid/${solid.id}`), solid.id);
    for (const packet of picture.packets) assert.ok(drawn(`packet/${packet.id}`), packet.id);
    assert.ok(drawn('ground/floor') && drawn('wall/cut'));
  });

  it('paints a crack once, over panels and under links', () => {
    const cluster = clusterPicture();
    const points = cluster.nodes.map(({ x, z }) => ({ x, z }));
    const whole = shot({ ...cluster, paints: [{ form: 'area', id: 'panel', tone: 'plate', points }] });
    for (const each of [whole, spotlighted(whole, ['n1'])]) {
      const keys = primitives(each, allMarks).map(({ key }) => key);
      const order = keys.filter((key) => /^(paint\/panel|wall\/cut\/0|link\/n4-n3\/0)$/.test(key));
      assert.deepEqual(order, ['paint/panel', 'wall/cut/0', 'link/n4-n3/0']);
    }
  });

  it('keeps the paths of the floor while the camera stands still', () => {
    const scene = new FlatScene(allMarks);
    const floorIn = (each: Shot) =>
      scene.primitives({ ...each, isMoving: true }).find(({ key }) => key === 'ground/floor/1');
    const first = floorIn(shot(clusterPicture()));
    assert.ok(first);
    assert.ok(floorIn(shot({ ...clusterPicture(), links: [], packets: [], walls: [] })) === first);
    assert.ok(floorIn(spotlighted(shot(clusterPicture()), ['n1'])) === first);
  });

  it('has only finite numbers and known colours in its paths', () => {
    for (const scheme of ['dark', 'light'] as const) {
      for (const picture of [clusterPicture(true), ringPicture(32, 8)]) {
        const text = svgText(shot(picture, scheme), allMarks);
        assert.ok(!/NaN|Infinity|undefined|#FF00FF/i.test(text));
      }
    }
  });

  it("paints a label's outline beneath its glyphs", () => {
    const builder = new PictureBuilder();
    const label = { at: { x: 0, y: 0, z: 0 }, role: 'text', priority: 'fact', side: 'below' } as const;
    builder.label({ ...label, id: 'over', text: 'on a link', ground: 'rim' });
    builder.label({ ...label, id: 'bare', text: 'on a plate', ground: 'plain' });
    const texts = svgText(shot(builder.picture()), allMarks).match(/<text[^]*?<\/text>/g) ?? [];
    const inlay = defaults('dark')['inlay'];
    const rimmed = texts.filter((text) => text.includes(`stroke="${inlay}"`) && text.includes('paint-order="stroke"'));
    assert.deepEqual(
      rimmed.map((text) => text.replace(/<.*?>/g, '')),
      ['on a link', 'on a plate'],
    );
    assert.equal(texts.length, 2);
  });

  it('gives the background of a label on a line the colour of the floor, and no border', () => {
    const builder = new PictureBuilder();
    const points = [-4, 4].map((x) => ({ x, z: 0 }));
    builder.paint({ form: 'line', id: 'line', points, tone: 'text', width: 3 });
    const label = { at: { x: 0, y: 0, z: 0 }, role: 'text', priority: 'fact', side: 'below' } as const;
    builder.label({ ...label, id: 'over', text: 'on a line', ground: 'plain' });
    const svg = svgText(shot(builder.picture()), allMarks);
    assert.ok(svg.includes(`fill="${defaults('dark')['inlay']}"`));
    assert.ok(!svg.includes(`stroke="${defaults('dark')['pill-edge']}"`));
  });

  it('paints objects back to front', () => {
    const builder = new PictureBuilder();
    builder.node({ id: 'front', role: 'follower', x: 0, z: 1, inlay: '', caption: '', spoken: '' });
    builder.node({ id: 'back', role: 'follower', x: 0, z: -1, inlay: '', caption: '', spoken: '' });
    const keys = primitives(shot(builder.picture()), allMarks).map((primitive) => primitive.key);
    assert.ok(keys.includes('node/back/body') && keys.indexOf('node/back/body') < keys.indexOf('node/front/body'));
  });

  it('defines a body once, and places a copy at the foot of each node', () => {
    const builder = new PictureBuilder();
    for (const x of [-2, 2])
      builder.node({ id: `n${x}`, role: 'follower', x, z: 1, inlay: '', caption: '', spoken: '' });
    const one = shot(builder.picture());
    const [left, right] = primitives(one, allMarks).filter(({ key }) => key.endsWith('/body'));
    assert.equal(left!.symbol, right!.symbol);
    const foot = fitCamera(one.picture.plate, one.frame).project({ x: 2, y: 0, z: 1 });
    const [x, y] = right!.transform!.match(/[\d.]+/g)!.map(Number);
    assert.ok(Math.hypot(x! - foot.x, y! - foot.y) < 0.1);
    const text = svgText(one, allMarks);
    assert.equal(text.split(`id="${left!.symbol!.id}"`).length, 2);
    assert.equal(text.split(`href="#${left!.symbol!.id}"`).length, 3);
  });

  it('keeps the shadow of a raised and tilted body flat on the floor', () => {
    const shadowOf = (pose: { y?: number; roll?: number }) => {
      const builder = new PictureBuilder();
      builder.prop({ id: 'a', body: 'record', role: 'log', x: 1, z: 1, shadow: true, ...pose });
      return primitives(shot(builder.picture()), allMarks).find(({ key }) => key === 'shadow/a')!.transform;
    };
    assert.equal(shadowOf({ y: 0.5, roll: 0.3 }), shadowOf({}));
  });

  it('reuses the paths and symbols of unchanged marks', () => {
    const scene = new FlatScene(allMarks);
    const first = new Map(scene.primitives(shot(clusterPicture())).map((primitive) => [primitive.key, primitive]));
    const again = scene.primitives(shot(clusterPicture()));
    for (const each of again)
      assert.equal(each.symbol ?? each.d, first.get(each.key)!.symbol ?? first.get(each.key)!.d);
    assert.ok(again.some((each) => first.get(each.key) === each));
  });

  it('paints the same with a warm cache as with an empty one', () => {
    const scene = new FlatScene(allMarks);
    scene.primitives(shot(ringPicture()));
    scene.primitives(shot(clusterPicture()));
    scene.primitives(shot(ringPicture(16)));
    assert.deepEqual(scene.primitives(shot(ringPicture())), primitives(shot(ringPicture()), allMarks));
  });

  it('keeps moved solids within 1.5 px of their exact outline, while they slide and the camera turns', () => {
    const scene = new FlatScene(allMarks);
    const cluster = clusterPicture();
    const { pose } = fitCamera(cluster.plate, shot(cluster).frame);
    const cornersOf = ({ d }: Primitive): number[][] =>
      [...d.matchAll(/[ML](-?[\d.]+) (-?[\d.]+)/g)].map(([, x, y]) => [Number(x), Number(y)]);
    const boundsOf = (corners: number[][]): number[] =>
      [0, 1].flatMap((axis) => [Math.min, Math.max].map((end) => end(...corners.map((corner) => corner[axis]!))));
    let moved = 0;
    for (let frame = 0; frame < 40; frame += 1) {
      const solids = Array.from(
        { length: 20 },
        (_, i) =>
          ({
            id: `s${i}`,
            shape: 'block',
            role: 'log',
            x: i / 2 - 5 + frame / 50,
            z: 2,
            width: 0.4,
            height: 0.3,
          }) as const,
      );
      const turned = { ...pose, azimuth: frame / 5, distance: pose.distance * (1 - frame / 200) };
      const still = { ...shot({ ...cluster, solids }), ...(frame >= 10 && { pose: turned }) };
      const exact = new Map(primitives(still, allMarks).map((primitive) => [primitive.key, primitive]));
      for (const drawn of scene.draw({ ...still, isMoving: true })) {
        if (!('primitives' in drawn) || drawn.transform === '') continue;
        const [scale = 1, , , , dx = 0, dy = 0] = drawn.transform.slice(7, -1).split(' ').map(Number);
        for (const primitive of drawn.primitives) {
          const seen = boundsOf(cornersOf(primitive).map(([x, y]) => [scale * x! + dx, scale * y! + dy]));
          boundsOf(cornersOf(exact.get(primitive.key)!)).forEach((edge, at) =>
            assert.closeTo(seen[at]!, edge, 1.5, `${primitive.key} in frame ${frame}`),
          );
          moved += 1;
        }
      }
    }
    assert.ok(moved > 1000, `${moved} paths were moved`);
  });

  it('merges sub-pixel arcs, and still covers over 85% of the ring', () => {
    const ring = ringPicture(2048, 8).rings[0]!;
    assert.equal(ring.arcs.length, 16_384);
    const turn = 1700;
    const runs = runsOf(ring.arcs, turn);
    assert.ok(runs.length < (2 * turn) / 0.75, `${runs.length} runs`);
    const covered = runs.reduce((sum, run) => sum + run.to - run.from, 0);
    assert.ok(covered > 0.85 && covered <= 1.0001, `${covered} of the ring is covered`);
    for (const role of ['owner-1', 'owner-2', 'owner-3', 'owner-4']) assert.ok(runs.some((run) => run.role === role));
  });

  it('draws a ring of 16,384 arcs with fewer than 150 paths', () => {
    assert.ok(primitives(shot(ringPicture(2048, 8)), allMarks).length < 150);
  });

  it('matches the golden SVG hashes', () => {
    assert.equal(hash(svgText(shot(clusterPicture(), 'dark'), allMarks)), GOLDEN.cluster);
    assert.equal(hash(svgText(shot(ringPicture(), 'light'), allMarks)), GOLDEN.ring);
  });

  it('escapes markup in labels', () => {
    const builder = new PictureBuilder();
    builder.label({
      id: 'l',
      at: { x: 0, y: 0, z: 0 },
      text: '<script>&"',
      role: 'text',
      priority: 'hint',
      side: 'centre',
      ground: 'plain',
    });
    const text = svgText(shot(builder.picture()), allMarks);
    assert.ok(!text.includes('<script>'));
    assert.ok(text.includes('&lt;script&gt;&amp;&quot;'));
  });

  it('finds the convex hull of points', () => {
    const found = hull([
      { x: 0, y: 0 },
      { x: 2, y: 0 },
      { x: 1, y: 1 },
      { x: 2, y: 2 },
      { x: 0, y: 2 },
    ]);
    assert.equal(found.length, 4);
    assert.ok(!found.some((p) => p.x === 1));
  });
});

/** Hashes of the two fixtures. Update them only for an intended visual change. */
const GOLDEN = { cluster: '96b3b066', ring: '29330c81' };
