/** The automatic camera keeps every node, log and queue in view during a default story, even while it moves. */
import { assert } from '../../assert.ts';
import { CameraMoves } from '../../../src/elements/base/stage/camera-moves.ts';
import { cameraOf } from '../../../src/scene/camera.ts';
import { focusPose } from '../../../src/scene/focus.ts';
import { systemPose } from '../../../src/scene/framing.ts';
import { conceptOf, slugs } from '../../golden.ts';
import { cropped } from './cropped.ts';
import { moments } from './moments.ts';

/** Playback time between samples, in ms. Shorter than a camera move. */
const INTERVAL = 500;

describe('the automatic camera', () => {
  for (const [slug, name] of [
    ['observability', 'traces'],
    ['observability', 'metrics'],
    ['hash-ring', 'placement'],
  ] as const)
    it(`keeps the ${name} of ${slug} level, whichever node a caption names`, async () => {
      const sample = { scenario: 'default', seed: '1', count: 1, picture: name };
      for (const { picture, camera, where } of moments(await conceptOf(slug), sample))
        for (const { id } of picture.nodes)
          for (const poseOf of [systemPose, focusPose])
            assert.equal(poseOf(picture, camera.frame, [id])!.azimuth, 0, where);
    });

  for (const slug of slugs)
    it(`keeps every node of ${slug} in view at 390, 760 and 1200 px as the subject changes`, async () => {
      const concept = await conceptOf(slug);
      const seed = String(concept.scenarios.get('default')!.seed ?? 1);
      const cameras = new Map<number, { readonly moves: CameraMoves; count: number }>();
      for (const { picture, camera, where } of moments(concept, { scenario: 'default', seed, count: 36 })) {
        const { frame } = camera;
        const viewer = cameras.get(frame.width) ?? { moves: new CameraMoves(), count: 0 };
        cameras.set(frame.width, viewer);
        const bodies = picture.nodes;
        const subjects = [bodies[Math.floor(viewer.count / 3) % bodies.length]!.id];
        const now = INTERVAL * viewer.count++;
        const pose = viewer.moves.next(picture, frame, { subjects, asked: false, crops: false }, now, false);
        assert.ok(pose, where);
        assert.deepEqual(cropped(picture, camera), [], `${where}, at home`);
        assert.deepEqual(cropped(picture, cameraOf({ picture, frame, pose })), [], where);
      }
    });

  for (const slug of slugs)
    it(`cuts off no ground of ${slug} that the home pose shows, whichever node a caption names`, async () => {
      for (const { picture, camera, where } of moments(await conceptOf(slug), {
        scenario: 'default',
        seed: '1',
        count: 2,
      })) {
        const { frame } = camera;
        const ground = picture.islands.flatMap(({ outline }) => outline.map((at) => ({ ...at, y: 0 })));
        const isInView = ({ x }: { readonly x: number }) =>
          x >= frame.inset.left && x <= frame.width - frame.inset.right;
        const shown = ground.filter((at) => isInView(camera.project(at)));
        for (const { id } of picture.nodes) {
          const turned = cameraOf({ picture, frame, pose: systemPose(picture, frame, [id])! });
          assert.ok(shown.map(turned.project).every(isInView), `${where}, turned towards ${id}`);
        }
      }
    });
});
