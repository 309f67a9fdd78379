import { assert } from '../../../test/assert.ts';
import { homeCamera } from '../camera.ts';
import { bounds, gapBetween, grown, nodeBox, overlaps } from '../layout/boxes.ts';
import { contoursOf } from '../layout/contours.ts';
import { layoutLabels } from '../layout/labels.ts';
import { crosses, gapTo } from '../layout/nearness.ts';
import { PictureBuilder } from '../picture.ts';
import type { NodeMark } from '../picture.ts';
import { composed } from './compose.ts';

const frame = { width: 720, height: 400, inset: { top: 0, right: 0, bottom: 0, left: 0 } };

const server = (id: string, x: number, z: number, more: Partial<NodeMark> = {}): NodeMark => ({
  id,
  x,
  z,
  role: 'server',
  inlay: `Server ${id}`,
  caption: '',
  spoken: '',
  ...more,
});

function seen(nodes: readonly NodeMark[], draw: (builder: PictureBuilder) => void = () => {}) {
  const builder = new PictureBuilder();
  for (const node of nodes) builder.node(node);
  draw(builder);
  const picture = composed(builder.picture(), false, frame);
  const camera = homeCamera(picture.plate, frame);
  const { texts } = layoutLabels(picture, camera);
  return {
    picture,
    camera,
    texts,
    name: (id: string) => texts.find(({ key }) => key === `node/${id}`)!,
    body: (id: string) =>
      nodeBox(
        camera,
        picture.nodes.find((node) => node.id === id)!,
      ),
  };
}

const record = { id: 'a/record', x: 0, z: 1.2, width: 0.6, depth: 0.6, height: 0.6 };

describe('a composed picture', () => {
  it('keeps a name in its place when its node leads, crashes or gets a caption', () => {
    const looks: Partial<NodeMark>[] = [{}, { role: 'leader' }, { role: 'crashed' }, { caption: 'Slow' }];
    const tops = looks.map((look) => seen([server('a', 0, 0, look)]).name('a').top);
    for (const top of tops) assert.closeTo(top, tops[0]!, 1);
  });

  it('keeps a name in its place when a thing arrives in the room that was kept for it', () => {
    const before = seen([server('a', 0, 0)], (builder) => builder.room(record));
    const after = seen([server('a', 0, 0)], (builder) => {
      builder.room(record);
      builder.solid({ ...record, id: 'a/first', shape: 'block', role: 'ok' });
    });
    assert.deepEqual(before.picture.solids, []);
    assert.equal(after.name('a').top, before.name('a').top);
    assert.ok(before.name('a').top > seen([server('a', 0, 0)]).name('a').top + 20);
  });

  it('gives the names of different bodies in a row one baseline', () => {
    const { name } = seen([server('a', -3, 0, { body: 'ball' }), server('b', 0, 0), server('c', 3, 0, { scale: 1.3 })]);
    assert.deepEqual([name('a').top, name('b').top], [name('c').top, name('c').top]);
  });

  it('puts all names of a tight column at its outer side, and those of a roomy one below', () => {
    const column = (pitch: number) =>
      seen(['a', 'b', 'c'].map((id, at) => server(id, 2, (at - 1) * pitch, { scale: 0.7 })));
    const [tight, roomy] = [column(2), column(3.6)];
    for (const id of ['a', 'b', 'c']) {
      assert.ok(tight.name(id).left > tight.body(id).right, id);
      assert.ok(roomy.name(id).top > roomy.body(id).bottom, id);
    }
  });

  it('stops a link, an arrow and a curved arrow just short of the bodies and names at their ends', () => {
    const [from, to] = [server('a', -1, -3), server('b', 1, 3)];
    const drawings: ((builder: PictureBuilder) => void)[] = [
      (builder) => builder.link({ id: 'way', from, to, state: 'live', role: 'ok' }),
      (builder) => builder.paint({ form: 'line', id: 'way', tone: 'ok', arrow: true, points: [from, to] }),
      (builder) =>
        builder.paint({
          form: 'line',
          id: 'way',
          tone: 'ok',
          arrow: true,
          smooth: true,
          points: [from, { x: 1, z: 0 }, to],
        }),
    ];
    for (const draw of drawings) {
      const { picture, camera, name, body } = seen([from, to], draw);
      const line = contoursOf(picture, camera);
      for (const box of [name('a'), grown(body('a'), -4), grown(body('b'), -4)])
        assert.ok(!line.some((part) => crosses(part, box)));
      for (const ends of [[name('a'), body('a')], [body('b')]])
        assert.ok(line.some((part) => ends.some((box) => gapTo(box, part) < 16)));
    }
  });

  it('fits a panel to its members and their names, and writes its name at the top left', () => {
    const { picture, camera, texts, name, body } = seen(
      [server('a', -3, 0), server('b', -1, 0), server('c', 4, 0)],
      (builder) => builder.panel({ id: 'zone', name: 'Zone 1', members: ['a', 'b'] }),
    );
    const board = picture.paints.find(({ id }) => id === 'zone')!;
    assert.ok('points' in board);
    const panel = bounds(
      camera,
      board.points.map((at) => ({ y: 0, ...at })),
    );
    const heading = texts.find(({ text }) => text === 'Zone 1')!;
    for (const { left, right, top, bottom } of [heading, name('a'), name('b'), body('a'), body('b')])
      assert.ok(left > panel.left && right < panel.right && top > panel.top && bottom < panel.bottom);
    assert.ok(heading.bottom <= body('a').top && heading.left < panel.left + 16);
    assert.ok(panel.right < name('b').right + 24 && !overlaps(panel, body('c')));
  });

  it('ends the line of a callout on the crack that it is anchored near', () => {
    const { picture, camera, texts } = seen([server('a', -4, 0), server('b', 4, 0)], (builder) => {
      builder.wall({ id: 'cut', state: 'open', points: [-1, 0, 1].map((z) => ({ x: 0, z })) });
      const look = { role: 'text', priority: 'cause', side: 'above', ground: 'pill', strong: true } as const;
      builder.label({ ...look, id: 'cause', text: 'No message gets across', at: { x: 0, y: 0, z: -1.6 } });
    });
    const { x, y } = texts.find(({ kind }) => kind === 'callout')!.leader!.to;
    const dot = { left: x, right: x, top: y, bottom: y };
    assert.ok(contoursOf(picture, camera).some((part) => gapBetween(dot, part) < 1));
  });
});
