/** Draws the messages between tiers: those of this step, those that are delayed, and those that are kept. */
import { delaysAt } from '../../../../models/script/holdings.ts';
import type { Message } from '../../../../models/script/script.ts';
import { roundedBox } from '../../../../scene/kits/sketch.ts';
import type { Sketch } from '../../../../scene/kits/sketch.ts';
import { boxAround, overlaps } from '../../../../scene/layout/boxes.ts';
import type { Role } from '../../../../scene/picture.ts';
import type { Spot } from '../../../../scene/marks/point.ts';
import type { ScriptMoment } from '../../script.types.ts';
import { drawArrow, envelopeOf, progressOf } from '../arrow.ts';
import { arrowsAt, haveSameEnds } from '../links.ts';
import type { Link, ShownArrow } from '../links.ts';
import { boxAt, middleOf, plus } from '../packing.ts';
import { drawPill } from '../pill.ts';
import { plainTone } from '../tones.ts';
import { between, distance, lengthOf, upTo, withRoundCorners } from '../polyline.ts';
import type { Plan, Route } from './plan.ts';

/** With more pairs, the hairlines would only be noise. */
const mostHairlines = 12;
const mostDetours = 2;

const toneOf = ({ head, fate, isDashed }: Message): Role =>
  head === 'cross' || fate === 'lost' ? 'fail' : fate === 'delayed' ? 'warn' : isDashed ? 'follower' : 'client';

const markIdOf = ({ phase, link, step }: ShownArrow): string =>
  phase === 'waiting' ? `waiting-${link.row}` : `m${step}`;

/** The envelope travels beside its line, on the side away from the text, so that it hides no arrowhead. */
function envelopeAt({ width }: Plan, { way, label }: Route, length: number): Spot {
  const [before, at] = upTo(way, length).slice(-2) as [Spot, Spot];
  const across = Math.abs(at.x - before.x) / distance(before, at);
  const side = middleOf(boxAt(label, label)).x > at.x + 1 ? -1 : 1;
  return plus(at, { x: 18 * (side * at.x > width / 2 - 28 ? -side : side) * (1 - across), y: 5 * across });
}

function drawEnvelope(sketch: Sketch, moment: ScriptMoment, plan: Plan, arrow: ShownArrow, stops: boolean): void {
  const { script, path } = moment.state;
  const { link } = arrow;
  const message = link.message!;
  const route = plan.routes.get(link)!;
  const progress = progressOf(moment, arrow.step);
  const isLost = stops && message.fate !== 'delayed';
  const isLevel = route.way.at(-1)!.y === route.way.at(-2)!.y;
  const end = stops ? route.stop - (isLost && isLevel ? 24 : 0) : lengthOf(route.way) - (isLevel ? 26 : 6);
  const resumed = progress < 1 ? delaysAt(script, path, arrow.step).resumed : undefined;
  const waited = resumed !== undefined && [...plan.routes].find(([each]) => each.row === resumed)?.[1];
  const place = waited
    ? between(envelopeAt(plan, waited, waited.stop), envelopeAt(plan, route, end), progress)
    : envelopeAt(plan, route, end * progress);
  sketch.picture.packet({
    ...envelopeOf(sketch, moment, markIdOf(arrow), arrow.step, place),
    role: toneOf(message),
    scale: 0.76,
  });
}

/** A cross on a disc, which also shows in a chasm. */
function drawLoss(sketch: Sketch, id: string, { x, y }: Spot): void {
  sketch.area(`${id}/lost`, roundedBox(boxAround(x, y, 17, 17), 9), 'fail', { over: true, edge: 'pill' });
  for (const slope of [-1, 1]) {
    const stroke = [-3.5, 3.5].map((away) => ({ x: x + away, y: y + slope * away }));
    sketch.line(`${id}/lost${slope}`, stroke, 'pill', 2.4, { over: true });
  }
}

const boxBetween = (a: Spot, b: Spot) =>
  boxAround((a.x + b.x) / 2, (a.y + b.y) / 2, Math.abs(a.x - b.x), Math.abs(a.y - b.y));

/** A hairline joins each pair that talks on this branch and has no arrow now, unless a text would seem to be its own. */
function drawHairlines(sketch: Sketch, plan: Plan, played: readonly Link[], taken: readonly Link[]): void {
  const texts = taken.flatMap((link) => plan.routes.get(link)?.label ?? []).map((label) => boxAt(label, label));
  const pairs = new Map(played.map((link) => [[link.from, link.to].sort().join('-'), link]));
  const detours = [...pairs.values()].filter((link) => plan.routes.get(link)?.isDetour).length;
  for (const [pair, link] of pairs.size > mostHairlines ? [] : pairs) {
    const route = plan.routes.get(link);
    if (route?.isDetour && detours > mostDetours) continue;
    const isUnderText = (spot: Spot, at: number): boolean =>
      texts.some((text) => overlaps(text, boxBetween(route!.way[at]!, spot)));
    if (route && !taken.some((other) => haveSameEnds(link, other)) && !route.way.slice(1).some(isUnderText))
      sketch.line(`track-${pair}`, withRoundCorners(route.way), 'link', 1.4, { opacity: 0.35 });
  }
}

/** @param isCut - Whether the network between a link's ends was cut when a step began. */
export function drawArrows(
  sketch: Sketch,
  moment: ScriptMoment,
  plan: Plan,
  links: readonly Link[],
  isCut: (link: Link, step: number) => boolean,
): void {
  const { path, step } = moment.state;
  const arrows = arrowsAt(moment.state, links);
  // A way round other cards is only worth its line until its last message.
  const isDue = (link: Link): boolean => path.includes(link.row, plan.routes.get(link)?.isDetour ? step : 0);
  const played = links.filter((link) => link.message && isDue(link) && !isCut(link, moment.state.applied + 1));
  drawHairlines(
    sketch,
    plan,
    played,
    arrows.map(({ link }) => link),
  );
  const colourOf = ({ link, phase }: ShownArrow): string => {
    const tone = toneOf(link.message!);
    return phase !== 'kept' || tone === 'fail' || step === path.length ? tone : plainTone;
  };
  for (const [at, arrow] of arrows.entries()) {
    const { link, phase } = arrow;
    const route = plan.routes.get(link);
    if (!route) continue;
    const message = link.message!;
    const stops = message.fate !== undefined || (message.head === 'cross' && isCut(link, arrow.step));
    if (phase !== 'kept') drawEnvelope(sketch, moment, plan, arrow, stops);
    const isOnSameLine = (other: ShownArrow): boolean =>
      other.link.track === link.track &&
      (stops || !other.link.message!.fate) &&
      distance(plan.routes.get(other.link)!.way[1]!, route.way[1]!) < 1;
    if (arrows.slice(at + 1).some(isOnSameLine)) continue;
    const way = withRoundCorners(stops ? upTo(route.way, route.stop) : route.way);
    const head = !stops ? message.head : message.fate === 'delayed' ? 'open' : 'none';
    const look = { ...message, head, isTwoWay: message.isTwoWay && !stops } as const;
    drawArrow(sketch, markIdOf(arrow), way, look, colourOf(arrow), phase === 'kept' ? 2.4 : 3.2);
    if (stops && message.fate !== 'delayed') drawLoss(sketch, markIdOf(arrow), way.at(-1)!);
  }
  for (const arrow of arrows) {
    const { link, phase, number } = arrow;
    const { card, corner } = plan.cards.find((each) => each.card.member.participant === link.from)!;
    const work = card.work[card.member.work.indexOf(link)];
    const label = work ? { ...work, ...plus(corner, work) } : plan.routes.get(link)!.label;
    const tieX = plan.routes.get(link)?.tieX;
    if (tieX !== undefined) {
      const tie = boxAround(tieX, label.y + label.height / 2, 9, label.height + 9);
      sketch.area(`${markIdOf(arrow)}/tie`, roundedBox(tie, 5), colourOf(arrow), { over: true });
    }
    drawPill(sketch, `${markIdOf(arrow)}/text`, label, label, {
      tone: colourOf(arrow),
      isQuiet: phase === 'kept',
      number,
    });
  }
}
