/** Places and draws the frame of a `box` around its members' cards. In px. */
import { roundedBox } from '../../../../scene/kits/sketch.ts';
import type { Sketch } from '../../../../scene/kits/sketch.ts';
import { grown } from '../../../../scene/layout/boxes.ts';
import { edgeHeight } from '../cards/draw-card.ts';
import type { PlacedCard } from '../cards/draw-card.ts';
import { boxAt } from '../packing.ts';
import { writeIn } from '../pill.ts';
import { typeset } from '../typeset.ts';
import type { Lines } from '../typeset.ts';
import type { Group } from './cast.ts';
import { framePadding } from './plan.ts';
import type { Frame } from './plan.ts';

/** A box whose title is wrapped, but not yet placed. */
export interface TitledGroup {
  readonly group: Group;
  readonly title: Lines;
  readonly isTitleBelow: boolean;
}

/** The title is indented by this much, and moved as far from the cards into the frame's padding. */
const titleShift = 3;
const cornerRadius = 16;

export const titleOf = ({ title }: Group, width: number): Lines => typeset(title, width - 4, 12, 700);

export function frameAround({ group, title, isTitleBelow }: TitledGroup, allCards: readonly PlacedCard[]): Frame {
  const cards = allCards.filter(({ card }) => group.members.includes(card.member.participant));
  const left = Math.min(...cards.map(({ plate }) => plate.left));
  const right = Math.max(...cards.map(({ plate }) => plate.right));
  const cardsTop = Math.min(...cards.flatMap(({ plate, corner }) => [plate.top, corner.y]));
  const cardsBottom = Math.max(...cards.map(({ plate }) => plate.bottom)) + edgeHeight;

  const top = isTitleBelow ? cardsTop : cardsTop - title.height;
  const bottom = isTitleBelow ? cardsBottom + title.height : cardsBottom;
  const titleY = isTitleBelow ? bottom - title.height + titleShift : top - titleShift;
  return {
    group,
    box: grown({ left, right, top, bottom }, framePadding),
    title: { ...title, x: left + titleShift, y: titleY },
  };
}

/** Boxes take turns in two colours, like the plain servers in them. */
export function drawFrame(sketch: Sketch, { group, box, title }: Frame, at: number): void {
  const id = `box-${at}`;
  const tone = group.box % 2 ? 'replica' : 'follower';
  const outline = roundedBox(box, cornerRadius);
  sketch.area(id, outline, `${tone}-body`, { opacity: 0.07 });
  sketch.line(`${id}/edge`, outline, tone, 1.6, { closed: true, opacity: 0.6 });

  // The title has a background, so that an arrow that enters the box passes behind it.
  const titleBox = boxAt(title, title);
  if (title.width > 0) sketch.area(`${id}/title`, roundedBox(grown(titleBox, 1), 6), 'pill', { over: true });
  writeIn(sketch, id, title, titleBox, `${tone}-text`);
}
