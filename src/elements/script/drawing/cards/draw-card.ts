/** Draws a participant's card at one step: a low plate, with its body, its name and what it holds. */
import { holdingsAfter } from '../../../../models/script/holdings.ts';
import { holdingsOf } from '../../../../models/script/model.ts';
import { numbersOn, scaleOf } from '../../../../models/script/scale.ts';
import { idOf } from '../../../../models/script/script.ts';
import { roundedBox } from '../../../../scene/kits/sketch.ts';
import type { Sketch } from '../../../../scene/kits/sketch.ts';
import type { Box } from '../../../../scene/layout/boxes.ts';
import type { Spot } from '../../../../scene/marks/point.ts';
import type { ScriptMoment } from '../../script.types.ts';
import { statusOf } from '../../script.words.ts';
import { boxAt, middleOf, plus, sumBy } from '../packing.ts';
import { drawPill, pillOf, writeIn } from '../pill.ts';
import { drawBody } from './body.ts';
import { signGap } from './card.ts';
import type { Card } from './card.ts';
import { contentOf, shownOf, signOf } from './contents.ts';
import type { Shown } from './contents.ts';
import { signKinds } from './profile.ts';

/** A card in the picture. Its plate may be larger than it needs, to match its neighbours or to reach its arrows. */
export interface PlacedCard {
  readonly card: Card;
  readonly corner: Spot;
  readonly plate: Box;
}

/** The height of a plate's front edge, which is seen below its box. */
export const edgeHeight = 7;
const radius = 14;

export interface CardState {
  /** The first step whose changes are marked. */
  readonly since: number;
  /** The colour of the caption, if that is about this participant. */
  readonly captionTone: string | undefined;
  /** The positions of a list's items that are travelling. */
  awayIn(name: string): readonly number[];
}

function drawHead(sketch: Sketch, { text }: ScriptMoment, { card, corner }: PlacedCard, held: readonly Shown[]): void {
  const { head, name, form, member } = card;
  const id = idOf(member.participant);
  const signs = signKinds.map((kind) => held.find(({ value }) => value.kind === kind));
  const pills = signs.map((sign) => pillOf(sign ? signOf(sign.value, text) : '', head.room));
  const parts = [name, ...pills];
  const cornerOf = (at: number): Spot => {
    const { y, line } = head.places[at]!;
    const isInLine = (each: number): boolean => head.places[each]!.line === line;
    const widthUpTo = (end: number): number =>
      sumBy(parts.slice(0, end), ({ width }, each) => (isInLine(each) && width ? width + signGap : 0));
    // The name's line is not centred again when a sign joins it, because the name would move.
    const hasSigns = member.signs.some((words, each) => words.length > 0 && isInLine(each + 1));
    const isCentred = form === 'top' && (line > 0 || !hasSigns);
    const start = isCentred ? (head.width - widthUpTo(parts.length) + signGap) / 2 : 0;
    return plus(plus(corner, head), { x: start + widthUpTo(at), y: y + Number(at === 0 && hasSigns) });
  };
  writeIn(sketch, `${id}/name`, name, boxAt(cornerOf(0), name), 'text');
  for (const [at, sign] of signs.entries()) {
    if (!sign) continue;
    const tone = sign.isNew && !sign.value.mood ? 'client' : sign.tagTone;
    drawPill(sketch, `${id}/${sign.value.kind}`, pills[at]!, cornerOf(at + 1), { tone });
  }
}

export function drawCard(
  sketch: Sketch,
  moment: ScriptMoment,
  placed: PlacedCard,
  { since, captionTone, awayIn }: CardState,
): void {
  const { state, text } = moment;
  const { card, corner, plate } = placed;
  const { participant, slots } = card.member;
  const id = idOf(participant);
  const held = holdingsOf(state)
    .filter(({ owner, peer }) => owner === participant && peer === participant)
    .map((holding) => shownOf(moment, holding, since));
  const values = held.map(({ value }) => value);
  if (statusOf(state, participant) === 'absent' || values.some((value) => value.kind === 'status' && !value.text)) {
    sketch.outline(`${id}/place`, plate, radius, captionTone ?? 'link', true);
    const tag = held.find(({ value }) => value.kind === 'status');
    const pill = pillOf(tag?.tag ?? '', card.head.room);
    // The name leaves room for any work that the author gives an absent participant.
    const free = { ...plate, bottom: Math.min(plate.bottom, ...card.work.map((each) => corner.y + each.y)) };
    const { x, y } = middleOf(free);
    writeIn(
      sketch,
      `${id}/name`,
      { ...card.name, weight: 400 },
      { ...free, bottom: free.bottom - pill.height },
      'muted',
    );
    if (tag)
      drawPill(
        sketch,
        `${id}/status`,
        pill,
        { x: x - pill.width / 2, y: y + (card.name.height - pill.height) / 2 + 1 },
        { tone: tag.tagTone },
      );
    return;
  }
  const outline = roundedBox(plate, radius);
  sketch.picture.island({ id: `${id}/card`, outline: outline.map(sketch.floor), drop: 0.62, moves: true });
  if (captionTone) sketch.line(`${id}/note`, outline, captionTone, 2.4, { closed: true });
  drawBody(sketch, moment, participant, values, plus(corner, card.foot), card.scale);
  drawHead(sketch, moment, placed, held);
  card.ruler?.draw(sketch, `${id}/ruler`, plus(corner, card.ruler), held);
  const scale = values.map(scaleOf).find(Boolean);
  const ending = holdingsAfter(state.script, state.path, state.path.length);
  for (const [at, cell] of card.cells.entries()) {
    const last = ending.find(({ owner, value }) => owner === participant && slots[at]!.names.includes(value.name));
    if (!last) continue;
    const { name } = last.value;
    // A name that this branch will set has an empty place until then.
    const shown = held.find(({ value }) => value.name === name) ?? {
      ...contentOf(state.script, last.value, text),
      text: '',
      tag: '',
      tone: 'idle',
      items: undefined,
    };
    if (shown.text && scale && (scaleOf(shown.value) || numbersOn(scale, shown.value)?.length)) continue;
    const room = (cell.next ?? plate.right - corner.x) - cell.x - 3;
    cell.draw(
      sketch,
      `${id}/:${name.replaceAll('/', '//')}`,
      plus(corner, cell),
      { ...shown, away: awayIn(name) },
      room,
    );
  }
}
