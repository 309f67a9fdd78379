/** Draws a participant's card at one step: a low plate, with its body, its heading and the values that it holds. */
import { holdingsAfter } from '../../../../models/script/holdings.ts';
import { holdingsOf } from '../../../../models/script/model.ts';
import { numbersOn, scaleOf } from '../../../../models/script/scale.ts';
import { idOf } from '../../../../models/script/script.ts';
import type { Value } from '../../../../models/script/script.ts';
import { roundedBox } from '../../../../scene/kits/sketch.ts';
import type { Sketch } from '../../../../scene/kits/sketch.ts';
import { centreOf } from '../../../../scene/layout/boxes.ts';
import type { Box } from '../../../../scene/layout/boxes.ts';
import type { Spot } from '../../../../scene/marks/point.ts';
import type { ScriptMoment } from '../../script.types.ts';
import { statusOf } from '../../script.words.ts';
import { plus } from '../packing.ts';
import { drawPill, pillOf, writeIn } from '../pill.ts';
import { drawBody } from './body.ts';
import type { Card } from './card.ts';
import { contentOf, shownOf } from './contents.ts';
import type { Shown } from './contents.ts';
import { drawHeading } from './heading.ts';

/** A card in the picture. Its plate may be larger than it needs, to match its neighbours or to reach its arrows. */
export interface PlacedCard {
  readonly card: Card;
  readonly corner: Spot;
  readonly plate: Box;
}

export interface CardState {
  /** The first step whose changes are marked. */
  readonly since: number;
  /** The colour of the caption, if that is about this participant. */
  readonly captionTone: string | undefined;
  /** The positions of a list's items that are travelling. */
  awayIn(name: string): readonly number[];
}

/** The height of a plate's front edge, which is seen below its box. */
export const edgeHeight = 7;
const radius = 14;
/** What a value was may be written up to this far from the next value, or from the plate's edge. */
const clearance = 3;

/** A participant that does not exist at this step is a dashed outline with its name, and its status's tag under that. */
function drawAbsent(
  sketch: Sketch,
  { card, corner, plate }: PlacedCard,
  status: Shown | undefined,
  tone: string,
): void {
  const id = idOf(card.member.participant);
  const { name, room } = card.heading;
  const tag = pillOf(status?.tag ?? '', room);
  sketch.outline(`${id}/place`, plate, radius, tone, true);

  // The name leaves room for any messages that the author has an absent participant send to itself.
  const free = { ...plate, bottom: Math.min(plate.bottom, ...card.work.map(({ y }) => corner.y + y)) };
  writeIn(sketch, `${id}/name`, { ...name, weight: 400 }, { ...free, bottom: free.bottom - tag.height }, 'muted');
  if (!status) return;

  const middle = centreOf(free);
  const tagCorner = { x: middle.x - tag.width / 2, y: middle.y + (name.height - tag.height) / 2 + 1 };
  drawPill(sketch, `${id}/status`, tag, tagCorner, { tone: status.tagTone });
}

/** The empty place of a name that a later step will set. */
const placeholderFor = ({ state, text }: ScriptMoment, value: Value): Shown => ({
  ...contentOf(state.script, value, text),
  text: '',
  tag: '',
  tone: 'idle',
  items: undefined,
});

/** Whether a value is the participant's ruler, or stands on it as pins. */
function isOnRuler({ text, value }: Shown, held: readonly Shown[]): boolean {
  const scale = held.map((each) => scaleOf(each.value)).find(Boolean);
  if (!scale || text === '') return false;

  const pins = numbersOn(scale, value) ?? [];
  return scaleOf(value) !== undefined || pins.length > 0;
}

function drawValues(
  sketch: Sketch,
  moment: ScriptMoment,
  { card, corner, plate }: PlacedCard,
  held: readonly Shown[],
  awayIn: CardState['awayIn'],
): void {
  const { script, path } = moment.state;
  const { participant, slots } = card.member;
  const heldAtEnd = holdingsAfter(script, path, path.length).filter(({ owner }) => owner === participant);

  for (const [at, cell] of card.cells.entries()) {
    // The ending tells which of a slot's names this branch sets, if any.
    const last = heldAtEnd.find(({ value }) => slots[at]?.names.includes(value.name));
    if (!last) continue;

    const { name } = last.value;
    const shown = held.find(({ value }) => value.name === name) ?? placeholderFor(moment, last.value);
    if (isOnRuler(shown, held)) continue;

    // A slash separates the parts of an id, so one in a name is doubled.
    const id = `${idOf(participant)}/:${name.replaceAll('/', '//')}`;
    const freeWidth = (cell.widthToNext ?? plate.right - corner.x - cell.x) - clearance;
    cell.draw(sketch, id, plus(corner, cell), { ...shown, away: awayIn(name) }, freeWidth);
  }
}

export function drawCard(
  sketch: Sketch,
  moment: ScriptMoment,
  placed: PlacedCard,
  { since, captionTone, awayIn }: CardState,
): void {
  const { card, corner, plate } = placed;
  const { participant } = card.member;
  const id = idOf(participant);
  const held = holdingsOf(moment.state)
    .filter(({ owner, peer }) => owner === participant && peer === participant)
    .map((holding) => shownOf(moment, holding, since));

  const status = held.find(({ value }) => value.kind === 'status');
  const isAbsent = statusOf(moment.state, participant) === 'absent' || status?.value.text === '';
  if (isAbsent) return drawAbsent(sketch, placed, status, captionTone ?? 'link');

  const outline = roundedBox(plate, radius);
  sketch.picture.island({ id: `${id}/card`, outline: outline.map(sketch.floor), moves: true });
  if (captionTone) sketch.line(`${id}/note`, outline, captionTone, 2.4, { closed: true });

  const values = held.map(({ value }) => value);
  drawBody(sketch, moment, participant, values, plus(corner, card.foot), card.scale);

  const heading = { ...card.heading, ...plus(corner, card.heading) };
  drawHeading(sketch, id, heading, { held, text: moment.text, isCentred: card.form === 'top' });

  card.ruler?.draw(sketch, `${id}/ruler`, plus(corner, card.ruler), held);
  drawValues(sketch, moment, placed, held, awayIn);
}
