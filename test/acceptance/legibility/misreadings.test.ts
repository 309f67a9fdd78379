/** Plants each fault in a sound layout, to prove that the checks for it can fail. */
import { boxAround, gapBetween, nodeBox, solidBox } from '../../../src/scene/layout/boxes.ts';
import { layoutLabels } from '../../../src/scene/layout/labels.ts';
import { leaderOf } from '../../../src/scene/layout/leader.ts';
import { causeLook } from '../../../src/scene/marks/label.ts';
import { packetPoint } from '../../../src/scene/packet-path.ts';
import { PictureBuilder } from '../../../src/scene/picture.ts';
import { rectangle } from '../../../src/scene/shapes.ts';
import { startRun } from '../../../src/story/story.ts';
import { assert } from '../../assert.ts';
import { sharedFigure } from '../figures/support.ts';
import { figurePictures } from './figure-pictures.ts';
import { adrift, misreadingsOf } from './misreadings.ts';
import { seenAt } from './moments.ts';

function scene(add = (_picture: PictureBuilder) => {}) {
  const picture = new PictureBuilder();
  picture.island({ id: 'ground', outline: rectangle(11, 8) });
  for (const [id, x] of [
    ['a', -4],
    ['b', 4],
  ] as const)
    picture.node({ id, role: 'follower', x, z: 0, inlay: `Server ${id}`, caption: '', spoken: '' });
  for (const [id, z] of [
    ['write', -2],
    ['reply', 2],
  ] as const) {
    const [from, to] = [
      { x: -2, z },
      { x: 2, z },
    ];
    picture.paint({ form: 'line', id, points: [from, to], tone: 'text', width: 0.05, arrow: true });
    picture.packet({
      id,
      shape: 'cube',
      role: 'client',
      path: { kind: 'line', from, to },
      share: 0.8,
      label: id,
      followed: 'each',
      spoken: '',
    });
  }
  picture.label({
    id: 'rate',
    link: 'write',
    at: { x: -1, y: 0, z: -2 },
    text: '9/s',
    role: 'text',
    ...causeLook,
    strong: false,
  });
  picture.label({ id: 'cause', node: 'a', at: { x: -4, y: 1, z: 0 }, text: 'Voted no', role: 'fail', ...causeLook });
  add(picture);
  return seenAt(picture.picture(), 760, 'a scene');
}

const sound = scene();
const { camera, picture } = sound;
const textOf = (key: string, { texts } = sound.layout) => texts.find((text) => text.key === key)!;
const floorAt = (x: number, z: number) => camera.project({ x, y: 0, z });
const [first, second] = picture.nodes.map((node) => nodeBox(camera, node));
const aboveSecond = { x: floorAt(4, 0).x, y: second!.top - 20 };
const reply = camera.project(packetPoint(picture.packets[1]!));
const name = textOf('node/a');

function kindsWith(key: string, { x, y }: { x: number; y: number }): string[] {
  const text = textOf(key);
  const box = boxAround(x, y, text.right - text.left, text.bottom - text.top);
  const moved = { ...text, ...box, x, y, leader: text.leader && leaderOf(box, first!) };
  const texts = sound.layout.texts.map((each) => (each === text ? moved : each));
  const seen = { ...sound, layout: { ...sound.layout, texts } };
  return [...misreadingsOf(seen), ...adrift(seen)].map(({ kind }) => kind);
}

describe('the checks for misread labels', () => {
  it('accept a sound layout', () => {
    assert.deepEqual([misreadingsOf(sound), adrift(sound), sound.layout.hidden], [[], [], []]);
  });

  for (const [fault, key, spot, kind] of [
    ['a name beside another node', 'node/a', aboveSecond, 'astray'],
    ['a callout beside another node, despite its line', 'label/cause', aboveSecond, 'astray'],
    ['the label of an arrow beside another arrow', 'label/rate', floorAt(-1, 1.3), 'astray'],
    ['the label of a message beside another message', 'packet/write', { ...reply, y: reply.y - 30 }, 'astray'],
    ['a name far below its node', 'node/a', { ...name, y: name.y + 25 }, 'adrift'],
    ['a name on an arrow', 'node/a', floorAt(-1.5, 2), 'struck'],
    ['a callout that hides an arrow', 'label/cause', floorAt(-1.5, 2), 'on an arrow'],
    ['a name on a message', 'node/b', reply, 'on a message'],
    ['two names that read as one', 'node/b', { ...name, x: name.x + name.right - name.left + 2 }, 'entangled'],
    ['the line of a callout through a name', 'label/cause', { ...name, y: name.y + 40 }, 'entangled'],
  ] as const)
    it(`find ${fault}`, () => {
      assert.ok(kindsWith(key, spot).includes(kind), kindsWith(key, spot).join());
    });
});

describe('a name during play', () => {
  const later = (seen: typeof sound, nowMs: number, { memory } = sound.layout) =>
    layoutLabels(seen.picture, camera, { previous: memory, nowMs });
  const across = (y: number) => [camera.unproject(name.left - 60, y)!, camera.unproject(name.right + 60, y)!];

  it('gets a background when a line appears, moves off it later, and then stays', () => {
    const lined = scene((more) =>
      more.paint({ form: 'line', id: 'new', points: across(name.y), tone: 'text', width: 0.05 }),
    );
    const soon = textOf('node/a', later(lined, 100));
    assert.deepEqual([soon.y, soon.ground], [name.y, 'pill']);
    const moved = later(lined, 1000);
    assert.deepEqual([textOf('node/a', moved).y !== name.y, textOf('node/a', moved).ground], [true, undefined]);
    assert.deepEqual(textOf('node/a', later(sound, 2000, moved)), textOf('node/a', moved));
  });

  it('holds its place while a message passes', () => {
    const [from, to] = across(name.y + 15);
    const crossed = scene((more) =>
      more.packet({
        id: 'new',
        shape: 'cube',
        role: 'client',
        path: { kind: 'line', from: from!, to: to! },
        share: 0.5,
        rides: true,
        spoken: '',
      }),
    );
    assert.ok(textOf('node/a', crossed.layout).y !== name.y, 'a still picture avoids the message');
    assert.deepEqual(textOf('node/a', later(crossed, 1000)), name);
  });
});

describe('the line of a label in a cropped picture', () => {
  for (const [slug, figure, label, body] of [
    ['load-balancer', 'path-based-routing', '/paths', /ticket/],
    ['message-queue', 'visibility-timeout', '/lease', /stopwatch/],
  ] as const)
    it(`ends on its subject in ${slug} ${figure}`, async () => {
      const diagram = await sharedFigure(slug, figure);
      const run = startRun(diagram.story);
      run.seek(diagram.span!.endMs);
      const seen = figurePictures(diagram, run)[0]!;
      const { x, y } = seen.layout.texts.find(({ id }) => id.endsWith(label))!.leader!.to;
      const gaps = seen.picture.solids
        .filter((solid) => body.test(solid.body ?? ''))
        .map((solid) => gapBetween(solidBox(seen.camera, solid), boxAround(x, y, 0, 0)));
      assert.closeTo(Math.min(...gaps), 0, 1);
    });
});
