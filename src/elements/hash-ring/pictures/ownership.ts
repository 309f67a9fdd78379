/** Which server owns each arc and each key, and which arcs last changed hands. */
import type { PictureBuilder } from '../../../scene/picture.ts';
import { adds, shows } from '../../../story/picture/layers.ts';
import { drawTaken, letteredArcs } from '../drawing/causes.ts';
import { drawLargeKeys } from '../drawing/large-keys.ts';
import { drawWalk } from '../drawing/lookups.ts';
import { walksAt } from '../hash-ring.free-play.ts';
import { circleMoved, drawCount } from '../drawing/moved.ts';
import { ownersLayout } from '../drawing/owners-layout.ts';
import type { OwnersLayout } from '../drawing/owners-layout.ts';
import { drawCompared, drawFull, drawHandOvers, drawReplicas, drawScores, nameCrash } from '../drawing/rack-marks.ts';
import { drawRing, drawSpecks } from '../drawing/ring.ts';
import { drawPins, namePin } from '../drawing/tokens.ts';
import { readersWalk } from '../hash-ring.free-play.ts';
import type { RingMoment, RingPicture } from '../hash-ring.types.ts';
import { withGains } from '../drawing/shares.ts';
import { nameSlots } from '../drawing/slot-ranges.ts';

/** @param drawLookups - Its marks lie on the ring's, and under those of the keys that change racks. */
export function drawOwners(
  moment: RingMoment,
  layout: OwnersLayout,
  picture: PictureBuilder,
  drawLookups: () => void,
): void {
  const { first, second, countZ } = layout;
  // Pins and large keys already show where a share went, and stand where the gains would.
  const racks = layout.pins.length > 0 || layout.hasLargeKeys ? first : withGains(moment, first);
  drawRing(moment, { ...layout, first: racks, arcs: letteredArcs(moment, layout) }, picture);
  if (!layout.hasLargeKeys) drawSpecks(moment, picture);
  drawLargeKeys(moment, layout, picture);
  drawPins(moment, layout.pins, picture);
  nameSlots(moment, layout, picture);
  drawFull(moment, first, picture);
  drawTaken(moment, layout, picture);
  drawCompared(moment, layout, picture);
  // With many tokens, the ranges that changed hands are too thin to mark.
  const isUnmarked = !layout.hasCauses || (adds(moment, 'gains') && layout.taken.length === 0);
  // After a fault, small keys are circled too, so that the count can be checked.
  const isCounted = moment.state.lastChange?.kind === 'rebuild' || (!!moment.readerActions && !layout.hasLargeKeys);
  if (!second && (isUnmarked || isCounted)) circleMoved(moment, picture);
  if (!second && countZ !== undefined) drawCount(moment, countZ, picture);
  drawLookups();
  drawScores(moment, first, picture);
  drawReplicas(moment, first, picture);
  drawHandOvers(moment, layout, 0.9, picture);
}

export const ownership: RingPicture = {
  draw(moment, picture) {
    const owners = ownersLayout(moment);
    // After a fault, the callout on the crashed server takes the place of the count.
    const isStruck = !!moment.readerActions && shows(moment, 'cause') && !owners.second && !readersWalk(moment);
    const hasCallout = (owners.hasLargeKeys || isStruck) && nameCrash(moment, owners.first, picture);
    const layout = hasCallout ? { ...owners, countZ: undefined } : owners;
    namePin(moment, layout.pins, picture);
    drawOwners(moment, layout, picture, () => {
      for (const walk of walksAt(moment)) drawWalk(moment, walk, layout, picture);
    });
    return layout;
  },
  omits: ['direction'],
  isCropped: true,
};
