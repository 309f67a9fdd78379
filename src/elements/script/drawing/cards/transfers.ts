/** A list item that leaves one list and appears in another in the same step travels there. */
import { holdingsAfter } from '../../../../models/script/holdings.ts';
import type { Holding } from '../../../../models/script/holdings.ts';
import { stepMs, travelMs } from '../../../../models/script/model.ts';
import type { Value } from '../../../../models/script/script.ts';
import type { Sketch } from '../../../../scene/kits/sketch.ts';
import type { Box } from '../../../../scene/layout/boxes.ts';
import type { ScriptMoment } from '../../script.types.ts';
import { addedPositions } from '../list-changes.ts';
import { boxAt, plus } from '../packing.ts';
import { between } from '../polyline.ts';
import { contentOf, textsOf } from './contents.ts';
import type { Item } from './contents.ts';
import type { PlacedCard } from './draw-card.ts';
import { drawTile } from './tile.ts';

/** A position in a participant's list. */
interface Place {
  readonly owner: number;
  readonly name: string;
  readonly at: number;
  readonly item: Item;
  readonly tile: Box;
}

/** The positions of the items that one list has and the other lacks. */
function surplusOf(list: Value | undefined, other: Value | undefined): number[] {
  if (list?.kind !== 'list') return [];
  const texts = textsOf(list);
  return addedPositions(texts, other ? textsOf(other) : []).filter((at) => texts[at] !== '');
}

/** Draws the items that are on their way, and returns the places in which the cards must leave them out. */
export function drawTransfers(
  sketch: Sketch,
  { state, nowUs, text }: ScriptMoment,
  cards: readonly PlacedCard[],
): Place[] {
  const { script, path, step, applied } = state;
  const progress = (nowUs / 1000 - step * stepMs) / travelMs;
  if (progress <= 0 || progress >= 1) return [];
  const placesOf = (
    { owner, value: { name } }: Holding,
    list: Value | undefined,
    other: Value | undefined,
  ): Place[] => {
    const placed = cards.find(({ card }) => card.member.participant === owner);
    const cell = placed?.card.cells[placed.card.member.slots.findIndex(({ names }) => names.includes(name))];
    if (!placed || !cell) return [];
    return surplusOf(list, other).map((at) => {
      const { left, top, right, bottom } = cell.tiles![at]!;
      const tile = boxAt(plus(plus(placed.corner, cell), { x: left, y: top }), {
        width: right - left,
        height: bottom - top,
      });
      return { owner, name, at, tile, item: contentOf(script, list!, text).items![at]! };
    });
  };
  const changes = holdingsAfter(script, path, step).filter((each) => each.step === step);
  const leaving = changes.flatMap((each) => placesOf(each, each.was, each.value));
  const arriving = changes.flatMap((each) => placesOf(each, each.value, each.was));
  return arriving.flatMap((to, index) => {
    const match = leaving.findIndex(({ item }) => item.text === to.item.text);
    if (match < 0) return [];
    const from = leaving.splice(match, 1)[0]!;
    const { left, top, right, bottom } = to.tile;
    const corner = between(
      { x: from.tile.left, y: from.tile.top },
      { x: left, y: top },
      progress * progress * (3 - 2 * progress),
    );
    const tile = boxAt(corner, { width: right - left, height: bottom - top });
    drawTile(sketch, `transfer-${index}`, tile, to.item, cards[0]!.card.sizes.value, { isTravelling: true });
    // A message changes the lists when it arrives, and a note at once.
    return applied === step ? to : from;
  });
}
