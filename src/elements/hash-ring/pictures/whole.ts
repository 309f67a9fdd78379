/** The ring with its keys, its lookups and the latest change, at any size. */
import { drawLargeKeys } from '../drawing/large-keys.ts';
import { drawWalk } from '../drawing/lookups.ts';
import { isReadersChange, walksAt } from '../hash-ring.free-play.ts';
import { circleMoved, drawComparedCount } from '../drawing/moved.ts';
import { drawCompared, drawFull, drawHandOvers, drawReplicas, drawScores } from '../drawing/rack-marks.ts';
import { drawStill } from '../drawing/ring.ts';
import { drawPins, pinned, singlePins } from '../drawing/tokens.ts';
import type { RingPicture } from '../hash-ring.types.ts';
import { changeShownUs } from '../hash-ring.words.ts';

export const whole: RingPicture = {
  draw(moment, picture) {
    const { state, nowUs } = moment;
    const layout = drawStill(moment, picture);
    const { arcs, first, second } = layout;
    const pins = pinned(moment, arcs, 8);
    drawPins(moment, singlePins(moment, arcs), picture);
    drawLargeKeys(moment, { pins, hasLargeKeys: false }, picture);
    drawFull(moment, first, picture);
    drawCompared(moment, layout, picture);
    if (!second && state.lastChange && (nowUs - state.lastChange.atUs <= changeShownUs || isReadersChange(moment))) {
      circleMoved(moment, picture);
      if (!first.flanks) drawComparedCount(moment, picture);
    }
    for (const walk of walksAt(moment)) drawWalk(moment, walk, layout, picture);
    drawScores(moment, first, picture);
    drawReplicas(moment, first, picture);
    drawHandOvers(moment, layout, 0.55, picture);
    return layout;
  },
  omits: ['cause', 'changes'],
};
