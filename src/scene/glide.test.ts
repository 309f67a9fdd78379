import { assert } from '../../test/assert.ts';
import { fitCamera } from './camera.ts';
import { GLIDE_MS, offsetsBetween } from './glide.ts';
import { PictureBuilder } from './picture.ts';
import type { NodeMark, Picture } from './picture.ts';
import { Tweener } from './tweener.ts';

const node = (id: string, inlay: string, x: number): NodeMark => ({
  id,
  inlay,
  x,
  z: 0,
  role: 'follower',
  caption: '',
  spoken: '',
});

/** A node at `x` with a link to a fixed one, a label and a tile. */
function layout(x: number): Picture {
  const builder = new PictureBuilder();
  const [moving, fixed] = [node('n1', 'A', x), node('n2', 'B', 5)];
  builder.node(moving);
  builder.node(fixed);
  builder.link({ id: 'n1-n2', from: moving, to: fixed, state: 'idle', role: 'follower' });
  const at = { x, y: 0, z: 0 };
  builder.label({
    id: 'note',
    node: 'n1',
    at,
    text: 'x',
    role: 'client',
    priority: 'hint',
    side: 'above',
    ground: 'pill',
  });
  builder.solid({ id: 'tile', shape: 'block', x, z: 0, y: 1, width: 0.4, height: 0.2, role: 'client' });
  return builder.picture();
}

function assertAt({ nodes, links, labels, solids }: Picture, x: number): void {
  for (const at of [nodes[0]!, links[0]!.from, labels[0]!.at, solids[0]!]) assert.closeTo(at.x, x, 1e-3);
  for (const at of [nodes[1]!, links[0]!.to]) assert.closeTo(at.x, 5, 1e-6);
}

describe('a node that changes place', () => {
  it('moves there with its link, label and what stands on it', () => {
    const tweener = new Tweener();
    tweener.next(layout(-4), 0);
    assertAt(tweener.next(layout(0), 10), -4);
    assertAt(tweener.next(layout(0), 10 + GLIDE_MS / 2), -2);
    assert.deepEqual([tweener.next(layout(0), 10 + GLIDE_MS), tweener.busy], [layout(0), false]);
  });

  it('sets off from where it is if it is sent elsewhere on the way, and jumps on a cut', () => {
    const tweener = new Tweener();
    tweener.next(layout(-4), 0);
    for (const ms of [10, 10 + GLIDE_MS / 2]) tweener.next(layout(0), ms);
    assert.closeTo(tweener.next(layout(-4), 20 + GLIDE_MS / 2).nodes[0]!.x, -2, 1e-6);
    assertAt(tweener.next(layout(2), 30 + GLIDE_MS / 2, 'cut'), 2);
  });
});

describe('a node that the previous scene also has', () => {
  const frame = { width: 600, height: 400, inset: { top: 0, right: 0, bottom: 0, left: 0 } };
  const picture = layout(0);
  const after = { nodes: picture.nodes, camera: fitCamera(picture.plate, frame) };
  const camera = fitCamera({ ...picture.plate, width: 6, depth: 4 }, frame);

  it('starts at its old place and size on screen', () => {
    const tweener = new Tweener();
    tweener.next(picture, 0);
    tweener.glide.arrive(offsetsBetween({ nodes: [node('p1', 'A', -2)], camera }, after), 10);
    const first = tweener.next(picture, 10);
    const [was, is] = [camera.project({ x: -2, y: 0, z: 0 }), after.camera.project({ ...first.nodes[0]!, y: 0 })];
    assert.closeTo(Math.hypot(is.x - was.x, is.y - was.y), 0, 1e-6);
    assert.closeTo(is.scale * first.nodes[0]!.scale!, was.scale, 1e-6);
    assertAt(first, first.nodes[0]!.x);
    assert.deepEqual(tweener.next(picture, 10 + GLIDE_MS), picture);
  });

  it('stands still if it is already there', () => {
    const tweener = new Tweener();
    tweener.next(picture, 0);
    tweener.glide.arrive(offsetsBetween(after, after), 10);
    assert.deepEqual([tweener.next(picture, 20), tweener.busy], [picture, false]);
  });

  it('is found by its name, or else by its id and body', () => {
    const found = (...nodes: NodeMark[]) => [...offsetsBetween({ nodes, camera }, after).keys()];
    assert.deepEqual(found(node('n1', 'B', 0)), ['n2']);
    assert.deepEqual(found(node('n1', 'C', 0)), ['n1']);
    assert.deepEqual(found({ ...node('n1', 'C', 0), role: 'primary' }), []);
  });
});
