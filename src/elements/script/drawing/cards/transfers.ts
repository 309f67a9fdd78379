/** Draws the items that travel: those that leave one list and appear in another in the same step. */
import { holdingsAfter } from '../../../../models/script/holdings.ts';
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
import { drawTile, movedBy } from './tile.ts';

/** An item at its position in a participant's list. */
interface ListEntry {
  readonly owner: number;
  readonly name: string;
  readonly at: number;
  readonly item: Item;
  readonly tile: Box;
  readonly fontSize: number;
}

/** The items that one version of a list has and the other lacks. */
function entriesOnlyIn(
  list: Value | undefined,
  other: Value | undefined,
  { card, corner }: PlacedCard,
  { state, text }: ScriptMoment,
): ListEntry[] {
  if (list?.kind !== 'list') return [];

  // A list that stands on a ruler has no cell.
  const { participant, slots } = card.member;
  const cell = card.cells[slots.findIndex(({ names }) => names.includes(list.name))];
  if (!cell) return [];

  const { items } = contentOf(state.script, list, text);
  return addedPositions(textsOf(list), other ? textsOf(other) : []).flatMap((at) => {
    const item = items?.[at];
    const box = cell.tiles?.[at];
    if (!item?.text || !box) return [];

    const tile = movedBy(box, plus(corner, cell));
    return { owner: participant, name: list.name, at, item, tile, fontSize: card.sizes.value };
  });
}

/** The items that this step takes out of lists, and those that it puts into lists. */
function changedEntries(moment: ScriptMoment, cards: readonly PlacedCard[]) {
  const { script, path, step } = moment.state;
  const leaving: ListEntry[] = [];
  const arriving: ListEntry[] = [];

  for (const holding of holdingsAfter(script, path, step)) {
    const placed = cards.find(({ card }) => card.member.participant === holding.owner);
    if (holding.step !== step || !placed) continue;
    leaving.push(...entriesOnlyIn(holding.was, holding.value, placed, moment));
    arriving.push(...entriesOnlyIn(holding.value, holding.was, placed, moment));
  }
  return { leaving, arriving };
}

/** A tile starts and ends slowly, and already has the size of its new place. */
function boxBetween(from: Box, to: Box, progress: number): Box {
  const eased = progress * progress * (3 - 2 * progress);
  const corner = between({ x: from.left, y: from.top }, { x: to.left, y: to.top }, eased);
  return boxAt(corner, { width: to.right - to.left, height: to.bottom - to.top });
}

/** Draws the travelling items, and returns the entries that the cards must leave out meanwhile. */
export function drawTransfers(sketch: Sketch, moment: ScriptMoment, cards: readonly PlacedCard[]): ListEntry[] {
  const { step, applied } = moment.state;
  const progress = (moment.nowUs / 1000 - step * stepMs) / travelMs;
  if (progress <= 0 || progress >= 1) return [];

  const { leaving, arriving } = changedEntries(moment, cards);
  const hidden: ListEntry[] = [];
  for (const [index, to] of arriving.entries()) {
    const from = leaving.find(({ item }) => item.text === to.item.text);
    if (!from) continue;
    leaving.splice(leaving.indexOf(from), 1);

    const box = boxBetween(from.tile, to.tile, progress);
    drawTile(sketch, `transfer-${index}`, box, to.item, to.fontSize, { isTravelling: true });

    // A note changes the lists at once, but during a message the cards still show the old ones.
    hidden.push(applied === step ? to : from);
  }
  return hidden;
}
