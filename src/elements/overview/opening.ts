/** The first seconds of the opening scene: the camera swings to both sides and returns, with every island in view. */
import { platePose } from '../../scene/camera.ts';
import { smooth } from '../../scene/palette.ts';
import type { Opening } from '../../story/concept.ts';

const LENGTH_MS = 7000;
/** In degrees. */
const SWING = 12;

/** The pose `ms` after the start; null once the camera is home again. */
export const opening: Opening = ({ target, elevation }, frame, plate, ms) => {
  if (ms >= LENGTH_MS) return null;
  const phase = Math.PI * smooth(0, LENGTH_MS, ms);
  return platePose(plate, frame, {
    target,
    elevation,
    azimuth: -SWING * Math.sin(2 * phase),
  });
};
