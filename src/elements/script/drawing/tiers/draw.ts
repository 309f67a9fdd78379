/** Draws one step of a script into its plan, from back to front: frames, cuts, cards and arrows. */
import { holdingsAfter } from '../../../../models/script/holdings.ts';
import { rowOf } from '../../../../models/script/model.ts';
import { idOf } from '../../../../models/script/script.ts';
import type { Row } from '../../../../models/script/script.ts';
import type { Sketch } from '../../../../scene/kits/sketch.ts';
import { centreOf } from '../../../../scene/layout/boxes.ts';
import { showsNode } from '../../../../story/picture/layers.ts';
import { firstMarkedStep } from '../../script.stops.ts';
import type { ScriptMoment } from '../../script.types.ts';
import { drawCard } from '../cards/draw-card.ts';
import type { PlacedCard } from '../cards/draw-card.ts';
import { drawTransfers } from '../cards/transfers.ts';
import { haveSameEnds, isCaption } from '../links.ts';
import type { Link } from '../links.ts';
import { boxAt } from '../packing.ts';
import { drawPill, pillOf } from '../pill.ts';
import { withRoundCorners } from '../polyline.ts';
import { drawCrack } from './crack.ts';
import { drawArrows } from './draw-arrows.ts';
import { drawFrame } from './frames.ts';
import type { Crack, Plan, Route } from './plan.ts';

/** What a note has last said about the network between a link's ends, after some steps. */
const networkOf = ({ state: { script, path } }: ScriptMoment, link: Link, steps: number) =>
  holdingsAfter(script, path, steps).find(
    ({ owner, peer }) => owner !== peer && haveSameEnds(link, { from: owner, to: peer }),
  );

/** A cut that has no room for a crack between its cards is a dashed line, with a small crack behind its label. */
function drawBrokenLine(sketch: Sketch, id: string, link: Link, { points, label }: Route): void {
  sketch.link(id, withRoundCorners(points), 'fail', { dash: 'dash' });

  const { x, y } = centreOf(boxAt(label, label));
  const crack: Crack = [
    { x: label.x, y },
    { x: label.x + label.width, y },
  ];
  drawCrack(sketch, id, crack, 'open');

  const pill = pillOf(link.words, Infinity);
  const corner = { x: x - pill.width / 2, y: y - pill.height / 2 };
  drawPill(sketch, `${id}/text`, pill, corner, { tone: 'fail', isQuiet: true });
}

function drawCut(sketch: Sketch, moment: ScriptMoment, plan: Plan, link: Link): void {
  const network = networkOf(moment, link, moment.state.applied);
  if (!network) return;

  const id = `cut-${link.from}-${link.to}`;
  const crack = plan.cracks.get(link);
  const route = plan.routes.get(link);

  if (network.value.text !== 'cut') {
    // A crack shows a seam in the step in which it heals. Any later, that would look like a cut.
    if (crack && network.was && network.step === moment.state.step) drawCrack(sketch, id, crack, 'healed');
    return;
  }

  if (crack) drawCrack(sketch, id, crack, 'open');
  else if (route) drawBrokenLine(sketch, id, link, route);
}

function isCaptionAbout(row: Row | undefined, participant: number): boolean {
  if (row?.kind !== 'note' || !isCaption(row)) return false;
  if (participant === row.from || participant === row.to) return true;

  // As in Mermaid, a note over two participants spans those between them. One about their network does not.
  return !row.values && row.from < participant && participant < row.to;
}

function drawCards(sketch: Sketch, moment: ScriptMoment, cards: readonly PlacedCard[], captionTone: string): void {
  const row = rowOf(moment.state);
  const since = firstMarkedStep(moment);
  // The items of a list that are moving to another card must be left out of their own.
  const moving = drawTransfers(sketch, moment, cards);

  for (const placed of cards) {
    const { participant } = placed.card.member;
    const own = moving.filter(({ owner }) => owner === participant);
    drawCard(sketch, moment, placed, {
      since,
      captionTone: isCaptionAbout(row, participant) ? captionTone : undefined,
      awayIn: (name) => own.filter((item) => item.name === name).map((item) => item.at),
    });
  }
}

export function drawTiers(
  sketch: Sketch,
  moment: ScriptMoment,
  plan: Plan,
  allLinks: readonly Link[],
  captionTone: string,
): void {
  const isShown = (participant: number): boolean => showsNode(moment, idOf(participant));
  const cards = plan.cards.filter(({ card }) => isShown(card.member.participant));
  const links = allLinks.filter(({ from, to }) => isShown(from) && isShown(to));
  const cuts = links.filter(({ message }) => !message);

  for (const [at, frame] of plan.frames.entries()) if (frame.group.members.some(isShown)) drawFrame(sketch, frame, at);
  for (const cut of cuts) drawCut(sketch, moment, plan, cut);
  drawCards(sketch, moment, cards, captionTone);

  const isCutBefore = (link: Link, step: number): boolean => networkOf(moment, link, step - 1)?.value.text === 'cut';
  drawArrows(sketch, moment, plan, links, isCutBefore);
}
