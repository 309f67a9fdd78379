/** While the camera swings, the whole picture stays in view, and its labels stay on their sides. */
import * as motion from '../../../src/elements/base/stage/motion.ts';
import { Swing } from '../../../src/elements/base/stage/swing.ts';
import { anchorsOf, isWhole, TextPlacement } from '../../../src/elements/base/stage/text-placement.ts';
import { cameraOf, type Camera } from '../../../src/scene/camera.ts';
import type { LaidText } from '../../../src/scene/layout/text.ts';
import { assert } from '../../assert.ts';
import { conceptOf, slugs } from '../../golden.ts';
import { cropped } from './cropped.ts';
import { moments } from './moments.ts';

const occasion = { isAllowed: true, isPlaying: true, isFixed: false };
const look = { unit: 1, badgesOnly: false, moving: true };

describe('the swing', () => {
  for (const slug of slugs)
    it(`crops nothing of ${slug}, and keeps its labels by their marks`, async () => {
      const sample = { scenario: 'default', seed: '1', count: 2 };
      for (const { picture, camera, where } of moments(await conceptOf(slug), sample, [390, 760])) {
        const { frame } = camera;
        const swing = new Swing({ ownerDocument: new EventTarget(), addController: () => undefined }, motion);
        swing.isAsked = true;
        const poses = Array.from({ length: 12 }, (_, at) => swing.pose({ picture, frame }, null, 200 * at, occasion));
        const swung = cameraOf({ picture, frame, pose: poses.at(-1)! });
        assert.ok(swung.pose.azimuth <= -6, where);
        assert.deepEqual(cropped(picture, swung), cropped(picture, camera), where);

        const anchors = new Map(anchorsOf(picture).map(({ key, at }) => [key, at]));
        const offsetOf = ({ key, x, y }: LaidText, view: Camera) => {
          const anchor = view.project(anchors.get(key)!);
          return { x: x - anchor.x, y: y - anchor.y };
        };
        const texts = new TextPlacement().place(picture, swung, look, 0, swing.labels);
        for (const usual of new TextPlacement().place(picture, camera, look, 0)) {
          if (!['name', 'plain', 'callout'].includes(usual.kind)) continue;
          const text = texts.find(({ key }) => key === usual.key);
          assert.ok(text && isWhole(text, swung), `${where}: ${usual.text}`);

          // Only the frame may hold a label back.
          const { width, height, inset } = frame;
          const [before, after] = [offsetOf(usual, camera), offsetOf(text, swung)];
          if (text.left > inset.left + 1 && text.right < width - inset.right - 1)
            assert.closeTo(after.x, before.x, 0.01);
          if (text.top > inset.top + 1 && text.bottom < height - inset.bottom - 1)
            assert.closeTo(after.y, before.y, 0.01);
        }
      }
    });
});
