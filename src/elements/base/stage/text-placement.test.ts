import { assert } from '../../../../test/assert.ts';
import { cameraOf, fitCamera } from '../../../scene/camera.ts';
import { PictureBuilder } from '../../../scene/picture.ts';
import type { Picture } from '../../../scene/picture.ts';
import { TextPlacement } from './text-placement.ts';

const frame = { width: 900, height: 560, inset: { top: 0, right: 0, bottom: 0, left: 0 } };

/** A node with a label above it, and optionally another node that blocks the label's position. */
function scene(blocked: boolean): Picture {
  const builder = new PictureBuilder();
  builder.node({ id: 'n1', role: 'follower', x: 0, z: 0, inlay: 'S1', caption: 'Follower', spoken: '' });
  const look = { role: 'text', priority: 'note', side: 'above', ground: 'pill' } as const;
  builder.label({ ...look, id: 'hint', node: 'n1', at: { x: 0, y: 0, z: 0 }, text: 'waiting' });
  if (blocked) builder.node({ id: 'n2', role: 'follower', x: 0, z: -2, inlay: '', caption: '', spoken: '' });
  return builder.picture();
}

describe('labels over a picture', () => {
  const camera = fitCamera(scene(false).plate, frame);
  const look = { unit: 1, badgesOnly: false };
  const hintIn = (texts: ReturnType<TextPlacement['place']>) => texts.find(({ key }) => key === 'label/hint');

  it('are placed independently of earlier frames while the picture is still', () => {
    const expected = hintIn(new TextPlacement().place(scene(true), camera, { ...look, moving: false }, 0));
    assert.ok(expected);
    const texts = new TextPlacement();
    texts.place(scene(false), camera, { ...look, moving: false }, 0);
    assert.deepEqual(hintIn(texts.place(scene(true), camera, { ...look, moving: false }, 100)), expected);
  });

  it('are reused while only timers change, but laid out again on a text change or after a delay', () => {
    const texts = new TextPlacement();
    const place = (blocked: boolean, nowMs: number, more = {}) => {
      const picture = scene(blocked);
      const nodes = picture.nodes.map((node) => ({ ...node, timer: { share: nowMs / 1000, urgent: false }, ...more }));
      return texts.place({ ...picture, nodes }, camera, { ...look, moving: true }, nowMs);
    };
    assert.equal(place(false, 0), place(false, 16));
    assert.equal(place(false, 32, { caption: 'Leader' })[0]?.caption, '\nLeader');
    assert.equal(hintIn(place(true, 48)), undefined);
    assert.ok(hintIn(place(true, 1200)));
  });

  it('follow their packets without a new layout', () => {
    const texts = new TextPlacement();
    const xAt = (share: number, nowMs: number): number => {
      const path = { kind: 'line', from: { x: -4, z: 2 }, to: { x: 4, z: 2 } } as const;
      const packets = [{ id: 'm1', shape: 'cube', role: 'leader', path, share, label: 'Vote', spoken: '' } as const];
      return texts.place({ ...scene(false), packets }, camera, { ...look, moving: true }, nowMs).at(-1)!.x;
    };
    assert.ok(xAt(0.1, 0) + 20 < xAt(0.2, 16));
    assert.equal(texts.layouts, 1);
  });

  it('follow a moving node and a moving camera without a new layout, to where a layout would put them', () => {
    const texts = new TextPlacement();
    const nameAt = (placement: TextPlacement, x: number, zoom: number, nowMs: number) => {
      const picture = { ...scene(false), labels: [], nodes: scene(false).nodes.map((node) => ({ ...node, x })) };
      const moved = cameraOf({ picture, frame, pose: { ...camera.pose, distance: camera.pose.distance / zoom } });
      return placement.place(picture, moved, { ...look, moving: true }, nowMs)[0]!;
    };
    const first = nameAt(texts, 0, 1, 0);
    const [carried, laid] = [nameAt(texts, 1, 1.05, 16), nameAt(new TextPlacement(), 1, 1.05, 16)];
    assert.equal(texts.layouts, 1);
    assert.ok(carried.x > first.x + 30);
    assert.ok(Math.hypot(carried.x - laid.x, carried.y - laid.y) < 2);
  });

  it('show a changed count within 150 ms during playback, and immediately on pause', () => {
    const texts = new TextPlacement();
    const shown = (count: number, moving: boolean, nowMs: number): string => {
      const at = { x: 3, y: 0, z: 2 };
      const labels = [
        {
          id: 'queue',
          at,
          text: `${count} waiting`,
          role: 'text',
          side: 'above',
          priority: 'hint',
          ground: 'pill',
        } as const,
      ];
      return texts.place({ ...scene(false), labels }, camera, { ...look, moving }, nowMs).at(-1)!.text;
    };
    assert.deepEqual(
      [shown(1, true, 0), shown(2, true, 16), shown(3, true, 150), shown(4, false, 151)],
      ['1 waiting', '1 waiting', '3 waiting', '4 waiting'],
    );
  });

  it('are omitted if the edge of the stage would clip them', () => {
    const tile = { id: 't', shape: 'block', role: 'log', x: 0, z: 0, width: 0.8, height: 0.8, text: '12' } as const;
    const picture = { ...scene(false), nodes: [], solids: [tile] };
    const valueAt = (x: number) => {
      const moved = cameraOf({ picture, frame, pose: { ...camera.pose, centre: { x, y: 300 } } });
      const texts = new TextPlacement().place(picture, moved, { ...look, moving: false }, 0);
      return texts.find(({ kind }) => kind === 'digit')?.text;
    };
    assert.deepEqual([2, 20, 880, 898].map(valueAt), [undefined, '12', '12', undefined]);
  });

  it('are hidden instead of moved if blocked during playback, reappear on pause, and then keep their position', () => {
    const texts = new TextPlacement();
    texts.place(scene(false), camera, { ...look, moving: true }, 0);
    assert.equal(hintIn(texts.place(scene(true), camera, { ...look, moving: true }, 100)), undefined);
    const stopped = hintIn(texts.place(scene(true), camera, { ...look, moving: false }, 200));
    assert.ok(stopped);
    texts.place(scene(true), camera, { ...look, moving: true }, 300);
    assert.deepEqual(hintIn(texts.place(scene(false), camera, { ...look, moving: false }, 400)), stopped);
  });
});
