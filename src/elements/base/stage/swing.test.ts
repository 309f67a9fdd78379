import { assert } from '../../../../test/assert.ts';
import { PictureBuilder } from '../../../scene/picture.ts';
import * as motion from './motion.ts';
import { Swing, type Occasion } from './swing.ts';

const builder = new PictureBuilder();
builder.node({ id: 'n1', x: 0, z: 0, role: 'follower', inlay: '', caption: '', spoken: '' });
const picture = builder.picture();
const frame = { width: 760, height: 475, inset: { top: 0, right: 0, bottom: 0, left: 0 } };

/** `watch` returns the camera's angle in each frame. */
function setUp(shot = { picture, frame }) {
  const page = new EventTarget();
  const swing = new Swing({ ownerDocument: page, addController: () => undefined }, motion);
  let now = 0;
  const watch = (frames: number, changes: Partial<Occasion> = {}, frameMs = 50): number[] =>
    Array.from({ length: frames }, () => {
      const occasion = { isAllowed: true, isPlaying: true, isFixed: false, ...changes };
      return Math.abs(swing.pose(shot, null, (now += frameMs), occasion)?.azimuth ?? 0);
    });
  return { page, swing, watch };
}

const widest = (angles: readonly number[]): number => Math.round(Math.max(...angles));

describe('the swing', () => {
  it('turns smoothly by 12 degrees when a diagram first plays, ends at home, and does not repeat', () => {
    const { swing, watch } = setUp();
    assert.equal(widest(watch(100, { isPlaying: false })), 0);

    const angles = watch(100);
    assert.deepEqual([angles[0], widest(angles), angles.at(-1)], [0, 12, 0]);
    assert.ok(angles.every((angle, at) => Math.abs(angle - (angles[at - 1] ?? 0)) < 0.5));
    assert.deepEqual([swing.moving, swing.labels], [false, undefined]);
    assert.equal(widest([...watch(5, { isPlaying: false }), ...watch(100)]), 0);
  });

  it('answers each choice of 3D, even while paused or slow, and then does not come again with playback', () => {
    const { swing, watch } = setUp();
    for (const frameMs of [50, 400]) {
      swing.isAsked = true;
      assert.equal(widest(watch(100, { isPlaying: false }, frameMs)), 12);
    }
    assert.equal(widest(watch(100)), 0);
  });

  it('does not start if it is not allowed, or the camera is fixed', () => {
    for (const occasion of [{ isAllowed: false }, { isFixed: true }]) {
      const { swing, watch } = setUp();
      swing.isAsked = true;
      assert.deepEqual([widest(watch(50, occasion)), swing.moving], [0, false]);
    }
  });

  for (const type of ['pointerdown', 'keydown'])
    it(`stands still after a ${type}, so that a click hits, and is home within a second`, () => {
      const { page, swing, watch } = setUp();
      const angle = watch(30).at(-1)!;
      page.dispatchEvent(new Event(type));
      assert.deepEqual(watch(4), [angle, angle, angle, angle]);
      assert.deepEqual([angle > 5, watch(12).at(-1), swing.moving], [true, 0, false]);
    });

  it('stops for a reading step, a pause or late frames', () => {
    for (const [occasion, frameMs] of [
      [{ isFixed: true }, 50],
      [{ isPlaying: false }, 50],
      [{}, 400],
    ] as const) {
      const { swing, watch } = setUp();
      watch(15);
      assert.ok(widest(watch(16, occasion, frameMs)) < 6 && !swing.moving);
    }
  });

  it('turns a picture that is laid out in px only on request, and half as far', () => {
    const { swing, watch } = setUp({ picture: { ...picture, plate: { ...picture.plate, scale: 40 } }, frame });
    assert.equal(widest(watch(100)), 0);
    swing.isAsked = true;
    assert.equal(widest(watch(100)), 6);
  });

  it('goes half as far where rows of text have little room', () => {
    const level = { ...picture, plate: { ...picture.plate, level: true } };
    const widestAt = (width: number) => widest(setUp({ picture: level, frame: { ...frame, width } }).watch(100));
    assert.deepEqual([widestAt(760), widestAt(390)], [12, 6]);
  });
});
