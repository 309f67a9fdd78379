/** Draws links as roads, with calls on one side and responses on the other. */
import { linkReadouts, partLoad } from '../../models/system/measures/rates.ts';
import type { LinkReadouts } from '../../models/system/measures/rates.ts';
import { cutShare } from '../../models/system/requests/reach.ts';
import { along, beside, lengthOf, roadside, upTo } from '../../scene/kits/road.ts';
import type { Floor, PictureBuilder } from '../../scene/picture.ts';
import { cargoOf } from '../../story/picture/bodies.ts';
import { isSparse, shows } from '../../story/picture/layers.ts';
import { bounceRate, drawBounces } from './bounce.picture.ts';
import { isPile } from './footprints.ts';
import { roadWidth } from './ground.ts';
import { isClose } from './layout.ts';
import type { Layout } from './layout.ts';
import { drawLink, faultAt, isHiddenStandbyLink } from './links.picture.ts';
import type { Requests } from './moment.ts';
import { lateWay } from './platform.ts';
import type { SystemMoment } from './system.types.ts';

/** Playback time to cross a road, in ms: a base time, plus a time per unit of length. */
const crossing = { least: 500, unit: 420 } as const;
/** The size of a request, the least distance between two, and how far lanes are from the middle of a road. */
const looks = {
  close: { size: 0.66, apart: 1.2, aside: 0.27 },
  cropped: { size: 0.58, apart: 1, aside: 0.25 },
  twoWay: { size: 0.68, apart: 1.7, aside: 0 },
  road: { size: 0.48, apart: 1, aside: 0.19 },
  chart: { size: 0.42, apart: 7, aside: 0 },
} as const;
/** Calls per second for the widest road, unless another link has more. */
const broad = 120;
/** Total messages across all lanes of one kind, to stay within a scene's budget of 30,000 triangles. */
const most = 32;

/** Maximum calls per second at which each is drawn individually. */
const singly = 60;
export const isSeenSingly = ({ calls }: LinkReadouts): boolean => calls <= singly;

/** The responses per second that a link's callee completes after its only caller has timed out. */
export function lateRate({ state, nowUs }: SystemMoment, at: number, read: LinkReadouts): number {
  const { links } = state.config;
  const { to, timeoutUs, loss } = links[at]!;
  if (read.failures <= read.answers || timeoutUs === Infinity || loss > 0 || cutShare(state, at) > 0) return 0;
  if (links.some((link, other) => link.to === to && other !== at)) return 0;
  const { answeredPerSecond, longestWait } = partLoad(state, to, nowUs);
  const late = Math.min(read.failures, (answeredPerSecond ?? 0) - read.answers);
  return late > read.answers && (longestWait ?? 0) * 1000 > timeoutUs ? late : 0;
}

/** Whether a close view has late responses, and so a platform with room for the names. */
export const hasPlatform = (moment: SystemMoment, layout: Layout): boolean =>
  isClose(moment, layout) && lateRate(moment, 0, linkReadouts(moment.state, 0, moment.nowUs)) > 0;

/** If requests are drawn individually, roads with little traffic get no other messages. */
export function drawRoads(
  moment: SystemMoment,
  layout: Layout,
  { isSingly, tickets }: Pick<Requests, 'isSingly' | 'tickets'>,
  picture: PictureBuilder,
): void {
  const { state, nowUs } = moment;
  const { links, nodes } = state.config;
  const reads = links.map((_, at) => linkReadouts(state, at, nowUs));
  const busiest = Math.max(broad, ...reads.map(({ calls }) => calls));
  const shown = [...links.keys()].filter((at) => !isHiddenStandbyLink(moment, links[at]!, reads[at]!));
  shown.forEach((at) => {
    const link = links[at]!;
    const { id, from, to, closesCycle, kind } = link;
    const read = reads[at]!;
    const whole = layout.roads[at]!;
    const bed = layout.beds?.[at];
    const load = Math.sqrt(read.calls / busiest);
    const isCut = cutShare(state, at, 'calls') === 1;
    // If requests are waiting, the way ends at the foot of their pile.
    const isFull = !tickets?.isLine && !layout.cards && !layout.isDown && isPile(state.nodes[to]!.waiting);
    const points = isFull ? upTo(whole, Math.max(0.3, 1 - layout.places[to]!.heap.width / lengthOf(whole))) : whole;
    // In a close view of a storm, the retries overhead stand for the calls, if they are most of them.
    const isOverhead = hasPlatform(moment, layout) && !tickets && read.retries > read.calls / 2;
    if (bed && !isOverhead) {
      const road = roadWidth(bed, (layout.isDown ? 0.7 : 1) * (0.3 + Math.round(4 * load) / 10));
      picture.link({ id, from: bed[0], to: bed[1], road, role: 'client', state: isCut ? 'blocked' : 'idle' });
    }
    if (!isOverhead) drawLink(moment, layout, at, read, isCut ? whole : points, load, picture);
    if (closesCycle && kind !== 'startup') return;
    const bounces = shows(moment, 'bounces') ? bounceRate(state, at, read) : 0;
    // One-way messages are not part of any request's trace, and their sender does not wait for a response.
    const isSent =
      kind === 'startup' || link.outbox || nodes[from]!.sends?.flat().some((sent) => sent.link === at) === true;
    if (bounces > 0) drawBounces(moment, layout, at, bounces, picture);
    else if (tickets) return;
    else if (!isSent && isSingly && isSeenSingly(read)) {
      // A trace ends when its caller gives up, so it has no late response.
      if (!layout.isDown && lateRate(moment, at, read) > 0)
        drawTraffic(moment, layout, at, { ...read, calls: 0 }, busiest, points, picture);
      return;
    }
    const driven = isCut ? upTo(whole, faultAt) : points;
    drawTraffic(
      moment,
      layout,
      at,
      isSent || bounces ? { calls: bounces || read.calls } : isOverhead ? { ...read, calls: 0 } : read,
      busiest,
      driven,
      picture,
    );
    if (isCut || isOverhead || layout.cards || !shows(moment, 'rates')) return;
    if (!layout.isDown || isAloneInRow(layout.roads, at)) drawCount(moment, layout, at, bounces || read.calls, picture);
  });
}

/** Whether no other road runs beside this one in a top-down layout. Otherwise its rate could be read as the other's. */
function isAloneInRow(roads: Layout['roads'], at: number): boolean {
  const { z } = along(roads[at]!, 0.5);
  return roads.every(
    (road, other) => other === at || road.every((point) => point.z < z) || road.every((point) => point.z > z),
  );
}

/** Labels a road with its call rate. */
function drawCount(
  { text, state }: SystemMoment,
  { roads, places, isDown }: Layout,
  at: number,
  calls: number,
  picture: PictureBuilder,
): void {
  if (calls < 1) return;
  const { links } = state.config;
  const { id, from, to, retries } = links[at]!;
  const road = roads[at]!;
  const isFork = links.some((link, other) => link.from === from && other !== at);
  // The middle of the part that a pile never covers, or further on, where the roads of a fork are apart. The arc of
  // retries leaves room only under its top.
  const covered = isDown || (retries > 0 && !isPile(state.nodes[to]!.waiting)) ? 0 : places[to]!.heap.width;
  const share = isFork ? 0.65 : Math.max(0.2, 0.5 - covered / lengthOf(road) / 2);
  const [across, down] = [road[1]!.x - road[0]!.x, road[1]!.z - road[0]!.z];
  // Outside a fork, where no other part's name is.
  const isBelow = !isDown && isFork && down > 0.5 * across;
  const isSteep = Math.abs(down) > 2 * Math.abs(across);
  // Beside a steep road, there is more room towards the middle of the stage.
  const isLeft = isDown && isSteep ? road[0]!.x > 0 : across < 0;
  const aside = isBelow || isSteep ? 0.6 : 0.45;
  picture.label({
    id: `road/${id}/count`,
    link: id,
    at: { ...roadside(road, share, isLeft || isBelow ? aside : -aside), y: 0 },
    // Two significant digits, because the rest change constantly.
    text: text('system.per-second', { rate: Number(calls.toPrecision(2)) }),
    role: 'muted',
    priority: 8,
    side: isBelow ? 'below' : !isDown ? 'above' : isLeft ? 'left' : 'right',
    ground: 'rim',
  });
}

/** A cropped picture has room for a sign, which needs no legend. */
export const errorBody = (moment: SystemMoment, { cards }: Layout): 'cross' | undefined =>
  !cards && isSparse(moment) ? 'cross' : undefined;

/** A cropped picture has room for a separate way back. From top to bottom, it keeps clear of the names in front. */
export function wayBack(moment: SystemMoment, layout: Layout, link: number): Floor[] | undefined {
  if (layout.cards || !isSparse(moment) || isClose(moment, layout)) return undefined;
  const road = layout.roads[link]!;
  return beside(road, road.at(-1)!.x < road[0]!.x === layout.isDown ? 0.5 : -0.5).reverse();
}

/** A response has no direction of its own, and would seem to follow the arrow of the calls. */
export function drawWayBack(link: string, points: readonly Floor[], hasErrors: boolean, picture: PictureBuilder): void {
  picture.paint({
    form: 'line',
    id: `road/${link}/back`,
    tone: hasErrors ? 'fail' : 'text',
    width: 0.05,
    arrow: true,
    points,
  });
}

/** A low-discrepancy sequence: any prefix is spread evenly over 0–1. */
const spread = (n: number): number => (n * 0.618034) % 1;

/** Draws a stream of messages in each lane. The busier a lane, the denser its stream. */
function drawTraffic(
  moment: SystemMoment,
  layout: Layout,
  link: number,
  read: LinkReadouts | Pick<LinkReadouts, 'calls'>,
  busiest: number,
  points: readonly Floor[],
  picture: PictureBuilder,
): void {
  const { state, nowUs, usPerViewingMs } = moment;
  const { links } = state.config;
  const { cards, isDown, roads, plate } = layout;
  const own = isDown && wayBack(moment, layout, link);
  const { size, apart, aside } =
    looks[cards ? 'chart' : own ? 'twoWay' : isClose(moment, layout) ? 'close' : isSparse(moment) ? 'cropped' : 'road'];
  const hasErrors = 'answers' in read && read.refusals + read.failures > 0;
  // Among the responses of a cropped picture, an error takes the place of one.
  const isLevel =
    !cards && !own && isSparse(moment) && 'answers' in read && read.answers > read.refusals + read.failures;
  const length = lengthOf(points);
  const crossingMs = crossing.least + crossing.unit * length;
  const lane = (name: string, rate: number, role: 'client' | 'backend' | 'fail', path: readonly Floor[]): void => {
    if (rate <= 0) return;
    const isCall = role === 'client';
    const chosen = role === 'fail' ? errorBody(moment, layout) : cargoOf(moment, isCall ? 'request' : 'response');
    const isTight = name === 'late' || (isLevel && isClose(moment, layout));
    const room = lengthOf(path) / ((isCall ? 1 : isTight ? 0.85 : 1.5) * apart);
    const places = Math.max(cards && role === 'backend' ? 0 : 1, Math.floor(Math.min(most / links.length, room + 0.5)));
    // The fraction of positions in use. Existing messages keep their positions as more are added.
    // Signs catch the eye, so they are no more common than the errors.
    const dense = chosen === 'cross' ? rate / Math.max(1, read.calls) : 0.3 + Math.sqrt(rate / busiest);
    const many = Math.min(dense, (rate * crossingMs * usPerViewingMs) / 1_000_000 / places);
    const phase = nowUs / usPerViewingMs / crossingMs + link * 0.37 + (role === 'fail' && !isLevel ? 0.5 / places : 0);
    // Messages stop short of the ends, so that they cover no body or arrowhead.
    const edge = Math.min(0.4, (cards ? 0.5 : own ? 0.25 : 0.4) / lengthOf(path));
    for (let n = 0; n < places; n += 1) {
      if (n > 0 ? spread(n) >= many : isLevel && name === 'answers' && hasErrors && places > 1) continue;
      const { x, z } = along(path, edge + ((phase + n / places) % 1) * (1 - 2 * edge));
      // In a chart, a message shrinks away before it would touch a pad, text or an arrowhead.
      const fit = cards ? Math.min(1, cards.roomAt({ x, z }) / (0.7 * size * plate.scale!)) : 1;
      // Where lines meet, it would hide which is which.
      if (fit < 0.75 || (role !== 'fail' && cards?.isShared({ x, z }))) continue;
      picture.prop({
        id: `road/${links[link]!.id}/${name}-${n}`,
        body: chosen ?? (isCall ? 'envelope' : 'ball'),
        size: fit * size * (isCall ? 1 : !chosen ? 0.62 : role === 'fail' ? (own ? 1.25 : 1.4) : 1.1),
        role,
        x,
        // On a line, it is the middle of a message that follows the path.
        z: cards ? z + 0.4 * size * fit : z,
        shadow: !cards,
        moves: true,
      });
    }
  };
  const side = points.at(-1)!.x < points[0]!.x ? -aside : aside;

  // A short road has room for only two messages.
  if (!own || !hasErrors) lane('calls', read.calls, 'client', own ? upTo(points, 0.8) : beside(points, -0.7 * side));
  if (!('answers' in read)) return;
  const late = cards || isDown ? 0 : lateRate(moment, link, read);
  const errors = read.refusals + read.failures - late;
  if (own) {
    if (read.answers + errors > 0) drawWayBack(links[link]!.id, own, errors > read.answers, picture);
    lane('answers', read.answers, 'backend', own);
    return lane('refusals', errors, 'fail', own);
  }
  // Late responses need the arrow's place.
  const hasArrow = isClose(moment, layout) && read.answers > 0 && late === 0;
  const back = beside(
    cutShare(state, link, 'calls') === 1 ? points : roads[link]!,
    (hasArrow ? 2.4 : 1.5) * side,
  ).reverse();
  // They stop short of their arrowhead.
  const home = hasArrow ? upTo(back, 0.85) : back;
  lane('answers', read.answers, 'backend', home);
  // Without an arrow of their own, responses seem to follow that of the calls.
  if (hasArrow) {
    const id = `road/${links[link]!.id}/back`;
    const way = upTo(beside(back, -0.1), 0.9);
    picture.paint({ form: 'line', id, tone: 'text', width: 0.04, arrow: true, points: way });
    const at = { ...along(way, 0.4), y: -0.1 };
    picture.label({
      id,
      at,
      text: moment.text('system.answers'),
      role: 'text',
      priority: 9,
      side: 'below',
      ground: 'rim',
    });
  }
  // They stay clear of the callee's name, and of the arrowhead.
  if (late > 0)
    lane('late', late, 'backend', upTo(upTo(lateWay(moment, layout, link), 0.87).reverse(), 0.72).reverse());
  // A close view of a storm leaves room for the callers that have gone.
  if (late > 0 && isSparse(moment)) return;
  lane('refusals', errors, 'fail', late > 0 ? beside(points, 1.2 * side).reverse() : home);
}
