/**
 * Draws the messages between tiers: those of this step, those that are delayed, and those that are kept from earlier
 * steps. Each has a line and a label, and all but the kept ones have an envelope. In px.
 */
import { delaysAt } from '../../../../models/script/holdings.ts';
import type { ScriptState } from '../../../../models/script/model.ts';
import type { Message } from '../../../../models/script/script.ts';
import { roundedBox } from '../../../../scene/kits/sketch.ts';
import type { Sketch } from '../../../../scene/kits/sketch.ts';
import { boxAround, centreOf } from '../../../../scene/layout/boxes.ts';
import type { Spot } from '../../../../scene/marks/point.ts';
import type { Role } from '../../../../scene/picture.ts';
import { stepsUpTo } from '../../script.stops.ts';
import type { ScriptMoment } from '../../script.types.ts';
import { drawArrow, envelopeOf, progressOf } from '../arrow.ts';
import { arrowsAt } from '../links.ts';
import type { Link, ShownArrow } from '../links.ts';
import { boxAt, plus } from '../packing.ts';
import { drawPill } from '../pill.ts';
import type { Pill } from '../pill.ts';
import { between, distance, lastSegmentOf, lengthOf, upTo, withRoundCorners } from '../polyline.ts';
import { plainTone } from '../tones.ts';
import { drawHairlines } from './hairlines.ts';
import { lookupOf } from './plan.ts';
import type { Plan, Route } from './plan.ts';

/** Whether the network between a link's ends was cut when a step began. */
type IsCutBefore = (link: Link, step: number) => boolean;

/** An arrow between two participants. A message to oneself has only a label. */
interface RoutedArrow extends ShownArrow {
  readonly route: Route;
  /** It ends before its receiver, because it is lost or delayed. */
  readonly stopsShort: boolean;
}

/** How far an envelope travels beside a vertical line, and below a level one. */
const envelopeOffset = { x: 18, y: 5 };
/** This near to the picture's edge, it changes to the other side of its line. */
const edgeMargin = 28;
/** How far an envelope rests before the end of its line, so that it hides neither an arrowhead nor a cross. */
const restBefore = { levelCross: 24, levelHead: 26, verticalHead: 6 };

function roleOf({ head, fate, isDashed }: Message): Role {
  if (head === 'cross' || fate === 'lost') return 'fail';
  if (fate === 'delayed') return 'warn';
  return isDashed ? 'follower' : 'client';
}

/** A kept arrow loses its colour, unless it shares this stop, it failed, or the story has ended. */
function toneOf(arrow: ShownArrow, { settings, state }: ScriptMoment): string {
  const role = roleOf(arrow.message);
  const isEarlier = arrow.phase === 'kept' && !stepsUpTo(settings, state, state.step).includes(arrow.step);
  const isFaded = isEarlier && role !== 'fail' && state.step !== state.path.length;
  return isFaded ? plainTone : role;
}

const markIdOf = ({ phase, link, step }: ShownArrow): string =>
  phase === 'waiting' ? `waiting-${link.row}` : `m${step}`;

/** A message with a cross for its head is lost too, if it meets a cut. */
const isLost = ({ stopsShort, message }: RoutedArrow): boolean => stopsShort && message.fate !== 'delayed';

/** The envelope's place after this length. It travels beside its line, on the side away from the label. */
function envelopeAt({ width }: Plan, { points, label }: Route, length: number): Spot {
  const [previous, onLine] = lastSegmentOf(upTo(points, length));
  // This goes from 0 on a vertical line to 1 on a level one.
  const levelness = Math.abs(onLine.x - previous.x) / distance(previous, onLine);

  const awayFromLabel = centreOf(boxAt(label, label)).x > onLine.x + 1 ? -1 : 1;
  const isNearEdge = awayFromLabel * onLine.x > width / 2 - edgeMargin;
  const side = isNearEdge ? -awayFromLabel : awayFromLabel;
  return plus(onLine, { x: envelopeOffset.x * side * (1 - levelness), y: envelopeOffset.y * levelness });
}

/** The length after which an envelope comes to rest. */
function journeyOf(arrow: RoutedArrow): number {
  const { points, stop } = arrow.route;
  const [previous, last] = lastSegmentOf(points);
  const endsLevel = previous.y === last.y;

  if (!arrow.stopsShort) return lengthOf(points) - (endsLevel ? restBefore.levelHead : restBefore.verticalHead);
  return isLost(arrow) && endsLevel ? stop - restBefore.levelCross : stop;
}

function envelopePlaceOf(moment: ScriptMoment, plan: Plan, arrow: RoutedArrow): Spot {
  const { script, path } = moment.state;
  const progress = progressOf(moment, arrow.step);
  const journey = journeyOf(arrow);

  // A message that was delayed goes on from where it has waited, instead of starting at its sender.
  const delayedRow = progress < 1 ? delaysAt(script, path, arrow.step).resumed : undefined;
  const [, waited] = [...plan.routes].find(([link]) => link.row === delayedRow) ?? [];
  if (waited) return between(envelopeAt(plan, waited, waited.stop), envelopeAt(plan, arrow.route, journey), progress);
  return envelopeAt(plan, arrow.route, journey * progress);
}

function drawEnvelope(sketch: Sketch, moment: ScriptMoment, plan: Plan, arrow: RoutedArrow): void {
  const envelope = envelopeOf(sketch, moment, markIdOf(arrow), arrow.step, envelopePlaceOf(moment, plan, arrow));
  sketch.picture.packet({ ...envelope, role: roleOf(arrow.message), scale: 0.76 });
}

/** A cross on a disc, which also shows in a crack. */
function drawLoss(sketch: Sketch, id: string, { x, y }: Spot): void {
  sketch.area(`${id}/lost`, roundedBox(boxAround(x, y, 17, 17), 9), 'fail', { over: true, edge: 'pill' });
  for (const slope of [-1, 1]) {
    const stroke = [-3.5, 3.5].map((away) => ({ x: x + away, y: y + slope * away }));
    sketch.line(`${id}/lost${slope}`, stroke, 'pill', 2.4, { over: true });
  }
}

/** Whether a later arrow runs along the same line, and at least as far, so that this one needs no line of its own. */
function isCoveredBy(arrow: RoutedArrow, later: RoutedArrow): boolean {
  if (later.link.track !== arrow.link.track) return false;

  const laterGoesAsFar = arrow.stopsShort || !later.message.fate;
  // The lines of one track may start together and then turn at their own labels, so the second point tells them apart.
  return laterGoesAsFar && distance(later.route.points[1]!, arrow.route.points[1]!) < 1;
}

function drawLine(sketch: Sketch, arrow: RoutedArrow, tone: string): void {
  const { message, route } = arrow;
  const id = markIdOf(arrow);
  if (!arrow.stopsShort) {
    drawArrow(sketch, id, withRoundCorners(route.points), message, tone);
    return;
  }

  const points = withRoundCorners(upTo(route.points, route.stop));
  const head = isLost(arrow) ? 'none' : 'open';
  drawArrow(sketch, id, points, { ...message, head, isTwoWay: false }, tone);
  if (isLost(arrow)) drawLoss(sketch, id, lastSegmentOf(points)[1]);
}

/** The label of a message to oneself is on the sender's card. */
function labelOnCard(plan: Plan, link: Link): Pill & Spot {
  const { card, corner } = lookupOf(plan.cards)(link.from);
  const label = card.work[card.member.work.indexOf(link)]!;
  return { ...label, ...plus(corner, label) };
}

function drawLabel(sketch: Sketch, plan: Plan, arrow: ShownArrow, tone: string): void {
  const { link, phase, number } = arrow;
  const id = markIdOf(arrow);
  const route = plan.routes.get(link);
  const label = route?.label ?? labelOnCard(plan, link);

  // The tie is a bar behind the label, whose ends show as dots on the label's own line.
  if (route?.tieX !== undefined) {
    const tie = boxAround(route.tieX, label.y + label.height / 2, 9, label.height + 9);
    sketch.area(`${id}/tie`, roundedBox(tie, 5), tone, { over: true });
  }
  drawPill(sketch, `${id}/text`, label, label, { tone, isQuiet: phase === 'kept', number });
}

/** Whether a link is a message of this branch whose network is intact. A detour counts only until it has played. */
function deservesHairline(state: ScriptState, plan: Plan, link: Link, isCutBefore: IsCutBefore): boolean {
  const fromStep = plan.routes.get(link)?.isDetour ? state.step : 0;
  const playsFromThen = state.path.includes(link.row, fromStep);
  return link.message !== undefined && playsFromThen && !isCutBefore(link, state.applied + 1);
}

export function drawArrows(
  sketch: Sketch,
  moment: ScriptMoment,
  plan: Plan,
  links: readonly Link[],
  isCutBefore: IsCutBefore,
): void {
  const { state } = moment;
  const arrows = arrowsAt(state, links);

  const withHairlines = links.filter((link) => deservesHairline(state, plan, link, isCutBefore));
  const withArrows = arrows.map(({ link }) => link);
  drawHairlines(sketch, plan, withHairlines, withArrows);

  const routed = arrows.flatMap((arrow): RoutedArrow | [] => {
    const { link, message, step } = arrow;
    const route = plan.routes.get(link);
    if (!route) return [];

    const stopsShort = message.fate !== undefined || (message.head === 'cross' && isCutBefore(link, step));
    return { ...arrow, route, stopsShort };
  });
  for (const [at, arrow] of routed.entries()) {
    if (arrow.phase !== 'kept') drawEnvelope(sketch, moment, plan, arrow);

    const isCovered = routed.slice(at + 1).some((later) => isCoveredBy(arrow, later));
    if (!isCovered) drawLine(sketch, arrow, toneOf(arrow, moment));
  }

  // The labels come last, so that no line is drawn over one.
  for (const arrow of arrows) drawLabel(sketch, plan, arrow, toneOf(arrow, moment));
}
