/** Moves labels with a swinging camera. They are laid out for the usual view, so none changes its side meanwhile. */
import type { Camera } from '../../../scene/camera.ts';
import { clamp } from '../../../scene/clamp.ts';
import { fixedTexts } from '../../../scene/layout/fixed.ts';
import type { LaidText } from '../../../scene/layout/text.ts';
import type { Spot } from '../../../scene/marks/point.ts';
import type { Picture } from '../../../scene/picture.ts';
import { anchorsOf, isWhole } from './text-placement.ts';

const isFixed = ({ kind }: LaidText): boolean => kind === 'digit' || kind === 'arc' || kind === 'block';

/** Moves a text by some px, but no farther out of the frame's free part than it already is. Its line keeps its target. */
function moved(text: LaidText, by: Spot, { frame: { width, height, inset } }: Camera): LaidText {
  const { left, right, top, bottom, leader } = text;
  const x = clamp(by.x, Math.min(0, inset.left - left), Math.max(0, width - inset.right - right));
  const y = clamp(by.y, Math.min(0, inset.top - top), Math.max(0, height - inset.bottom - bottom));
  return {
    ...text,
    x: text.x + x,
    y: text.y + y,
    left: left + x,
    right: right + x,
    top: top + y,
    bottom: bottom + y,
    leader: leader && {
      from: { x: leader.from.x + x, y: leader.from.y + y },
      to: { x: leader.to.x + by.x, y: leader.to.y + by.y },
    },
  };
}

/** The texts that were laid out for one camera, at their places for another. */
export function turnedWith(texts: readonly LaidText[], picture: Picture, from: Camera, to: Camera): LaidText[] {
  const anchors = new Map(anchorsOf(picture).map(({ key, at }) => [key, at]));
  const beside = texts
    .filter((text) => !isFixed(text))
    .map((text) => {
      // A label may outlast its mark.
      const at = anchors.get(text.key) ?? { ...from.unproject(text.x, text.y)!, y: 0 };
      const before = from.project(at);
      const after = to.project(at);
      return moved(text, { x: after.x - before.x, y: after.y - before.y }, to);
    });
  return [...fixedTexts(picture, to).filter((text) => isWhole(text, to)), ...beside];
}
