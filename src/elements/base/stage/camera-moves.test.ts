import { assert } from '../../../../test/assert.ts';
import { cameraOf, fitCamera } from '../../../scene/camera.ts';
import { cropped } from '../../../scene/crop.ts';
import { contentOf } from '../../../scene/framing.ts';
import { PictureBuilder } from '../../../scene/picture.ts';
import type { Picture } from '../../../scene/picture.ts';
import type { Frame, Pose } from '../../../scene/view.ts';
import { CameraMoves } from './camera-moves.ts';

const builder = new PictureBuilder();
for (const [id, x] of [
  ['n1', -4],
  ['n2', 0],
  ['n3', 4],
] as const)
  builder.node({ id, x, z: 0, role: 'follower', inlay: '', caption: '', spoken: '' });
const picture = builder.picture();
const frame = { width: 760, height: 475, inset: { top: 0, right: 0, bottom: 0, left: 0 } };

const showsEverything = (shown: Picture, within: Frame, pose: Pose) =>
  contentOf(shown, within)
    .map(cameraOf({ picture: shown, frame: within, pose }).project)
    .every(({ x, y }) => x >= 0 && x <= within.width && y >= 0 && y <= within.height);

/** Samples the x of the camera's target at a given time, to one decimal place. Null at home. */
function eye() {
  const moves = new CameraMoves();
  const at = (ms: number, subject: string | null, { asked = false, cut = false } = {}): number | null => {
    const pose = moves.next(picture, frame, { subjects: subject ? [subject] : [], asked, crops: true }, ms, cut);
    return pose && Math.round(pose.target.x * 10) / 10;
  };
  at(0, null, { cut: true });
  return { moves, at };
}

describe('the camera', () => {
  it('moves to the subject, dwells there, and returns home after a while without one', () => {
    const { at } = eye();
    at(10_000, 'n1');
    assert.equal(at(10_800, 'n1'), -4);
    assert.equal(at(12_000, 'n3'), -4, 'not yet: it has only just arrived');
    at(12_900, 'n3');
    assert.equal(at(13_700, 'n3'), 4);
    assert.equal(at(16_000, null), 4);
    assert.equal(at(17_000, null), 4, 'something else may come soon');
    at(17_600, null);
    assert.equal(at(18_400, null), null);
  });

  it('skips the dwell time on a reader’s request, and cuts after a jump', () => {
    const { at } = eye();
    at(10_000, 'n1');
    at(10_800, 'n1');
    at(11_000, 'n3', { asked: true });
    assert.equal(at(11_800, 'n3', { asked: true }), 4);
    assert.equal(at(11_900, 'n1', { cut: true }), -4);
    assert.equal(at(12_000, null, { cut: true }), null);
  });

  it('stays at the home pose for a subject that a caption only names', () => {
    const focus = { subjects: ['n3'], asked: false, crops: false };
    for (const shown of [picture, cropped(picture)])
      assert.deepEqual(new CameraMoves().next(shown, frame, focus, 0, true), fitCamera(shown.plate, frame).pose);
  });

  it('glides to a new crop, so that a node keeps its place and size on screen at first', () => {
    const moves = new CameraMoves();
    const [small, large] = [cropped({ ...picture, nodes: picture.nodes.slice(0, 1) }), cropped(picture)];
    const seen = (shown: typeof picture, ms: number) => {
      const pose = moves.next(shown, frame, { subjects: [], asked: false, crops: false }, ms, ms === 0);
      return cameraOf({ picture: shown, frame, ...(pose && { pose }) }).project({ ...shown.nodes[0]!, y: 0 });
    };
    const [before, first, half, last] = [seen(small, 0), seen(large, 10), seen(large, 360), seen(large, 710)];
    for (const key of ['x', 'y', 'scale'] as const) assert.closeTo(first[key], before[key], 1e-6);
    assert.ok(first.scale > half.scale && half.scale > last.scale && !moves.moving);
    assert.equal(last.scale, fitCamera(large.plate, frame).scale);
  });

  it('tilts by at most 8 degrees', () => {
    const elevationAt = (up: number) => {
      const { moves } = eye();
      moves.turn({ aside: 0, up });
      return moves.turned(picture, frame, null, 100, false)!.elevation;
    };
    assert.equal(elevationAt(90) - elevationAt(1), 7);
  });

  it('limits a manual turn to 20 degrees, and springs back on release', () => {
    const moves = new CameraMoves();
    const turned = (ms: number) => moves.turned(picture, frame, null, ms, false);
    const azimuth = (ms: number) => turned(ms)?.azimuth ?? 0;
    moves.turn({ aside: 90, up: 0 });
    assert.equal(azimuth(100), 20);
    moves.turn(null);
    assert.equal(azimuth(200), 20);
    assert.ok(azimuth(400) < 10 && moves.moving);
    assert.equal(turned(700), null);
    assert.ok(!moves.moving && !moves.waiting);
  });

  it('keeps a turned picture in its frame, and does not jump as the turn begins', () => {
    const corners = new PictureBuilder();
    for (const x of [-5, 5])
      for (const z of [-3.3, 3.3])
        corners.node({ id: `${x} ${z}`, x, z, role: 'follower', inlay: '', caption: '', spoken: '' });
    const full = corners.picture();
    const home = fitCamera(full.plate, frame).pose;
    const moves = new CameraMoves();
    const turned = (aside: number, up: number) => {
      moves.turn({ aside, up });
      return moves.turned(full, frame, null, 0, false)!;
    };

    assert.ok(showsEverything(full, frame, home), 'at rest');
    assert.ok(
      !showsEverything(full, frame, { ...home, azimuth: 20, elevation: home.elevation + 8 }),
      'a turn alone would crop it',
    );
    for (const aside of [-20, -10, 10, 20])
      for (const up of [-8, 0, 8]) assert.ok(showsEverything(full, frame, turned(aside, up)), `${aside}, ${up}`);

    const { distance, centre } = turned(0.01, 0);
    assert.closeTo(distance / home.distance, 1, 0.001);
    assert.closeTo(Math.hypot(centre.x - home.centre.x, centre.y - home.centre.y), 0, 0.5);
  });
});
