/** Draws one step of a script in its tiers. */
import { holdingsAfter } from '../../../../models/script/holdings.ts';
import { rowOf } from '../../../../models/script/model.ts';
import { departuresOf } from '../../../../models/script/parallel.ts';
import { idOf } from '../../../../models/script/script.ts';
import type { Sketch } from '../../../../scene/kits/sketch.ts';
import { showsNode } from '../../../../story/picture/layers.ts';
import type { ScriptMoment } from '../../script.types.ts';
import { progressOf } from '../arrow.ts';
import { drawCard } from '../cards/draw-card.ts';
import { drawTransfers } from '../cards/transfers.ts';
import { haveSameEnds, isCaption } from '../links.ts';
import type { Link } from '../links.ts';
import { boxAt, middleOf } from '../packing.ts';
import { drawPill, pillOf } from '../pill.ts';
import { withRoundCorners } from '../polyline.ts';
import { drawChasm } from './chasm.ts';
import { drawArrows } from './draw-arrows.ts';
import { drawFrame } from './frames.ts';
import type { Plan } from './plan.ts';

/** What a note has last said about the network between a link's ends, after some steps. */
const networkOf = ({ state: { script, path } }: ScriptMoment, link: Link, steps: number) =>
  holdingsAfter(script, path, steps).find(
    ({ owner, peer }) => owner !== peer && haveSameEnds(link, { from: owner, to: peer }),
  );

function drawCut(sketch: Sketch, moment: ScriptMoment, plan: Plan, link: Link): void {
  const network = networkOf(moment, link, moment.state.applied);
  const isOpen = network?.value.text === 'cut';
  if (!network || !(isOpen || network.was)) return;
  const id = `cut-${link.from}-${link.to}`;
  const chasm = plan.chasms.get(link);
  // A still at the very start of the step shows the chasm open.
  const openness = isOpen ? (network.step && progressOf(moment, network.step)) || 1 : 0;
  if (chasm) return drawChasm(sketch, id, chasm, openness);
  if (!isOpen) return;
  const { way, label } = plan.routes.get(link)!;
  const { x, y } = middleOf(boxAt(label, label));
  const pill = pillOf(link.words, Infinity);
  sketch.line(id, withRoundCorners(way), 'fail', 2.4, { dash: 'dash' });
  drawChasm(
    sketch,
    id,
    [
      { x: label.x, y },
      { x: label.x + label.width, y },
    ],
    openness,
  );
  drawPill(
    sketch,
    `${id}/text`,
    pill,
    { x: x - pill.width / 2, y: y - pill.height / 2 },
    { tone: 'fail', isQuiet: true },
  );
}

export function drawTiers(
  sketch: Sketch,
  moment: ScriptMoment,
  plan: Plan,
  all: readonly Link[],
  captionTone: string,
): void {
  const { script, path, step } = moment.state;
  const row = rowOf(moment.state);
  const isShown = (participant: number): boolean => showsNode(moment, idOf(participant));
  const cards = plan.cards.filter(({ card }) => isShown(card.member.participant));
  const links = all.filter(({ from, to }) => isShown(from) && isShown(to));
  for (const [at, frame] of plan.frames.entries()) if (frame.group.members.some(isShown)) drawFrame(sketch, frame, at);
  for (const link of links) if (!link.message) drawCut(sketch, moment, plan, link);
  const away = drawTransfers(sketch, moment, cards);
  // As in Mermaid, a note over two participants spans those between them. One about their network does not.
  const isSubject = (at: number): boolean =>
    row?.kind === 'note' &&
    isCaption(row) &&
    (at === row.from || at === row.to || (!row.values && row.from < at && at < row.to));
  for (const placed of cards) {
    const { participant } = placed.card.member;
    drawCard(sketch, moment, placed, {
      since: Math.max(1, departuresOf(script, path)[step]!),
      captionTone: isSubject(participant) ? captionTone : undefined,
      awayIn: (name) => away.flatMap((place) => (place.owner === participant && place.name === name ? place.at : [])),
    });
  }
  drawArrows(sketch, moment, plan, links, (link, at) => networkOf(moment, link, at - 1)?.value.text === 'cut');
}
