/** Draws links as roads as wide as their traffic, with lanes for calls, responses and rejections. */
import { linkReadouts } from '../../models/system/measures/rates.ts';
import type { LinkReadouts } from '../../models/system/measures/rates.ts';
import { cutShare } from '../../models/system/requests/reach.ts';
import { heapWidth } from '../../scene/kits/heap.ts';
import { along, beside, isWide, lengthOf, road } from '../../scene/kits/road.ts';
import type { Lane } from '../../scene/kits/road.ts';
import type { Floor, PictureBuilder } from '../../scene/picture.ts';
import { columnsOf, hasHeap, isPile } from './footprints.ts';
import type { Layout } from './layout.ts';
import { drawLink, isHiddenStandbyLink } from './links.picture.ts';
import { shows } from '../../story/picture/layers.ts';
import type { SystemMoment } from './system.types.ts';

/** Playback time to cross a road, in ms: a base time, plus a time per unit of length. */
const crossing = { least: 500, unit: 420 } as const;
/** The maximum and minimum width of a lane with traffic, and the spacing of its packets. */
const lanes = { widest: 0.28, narrowest: 0.06, apart: 0.36, apartOnLine: 2.2 } as const;
/** Calls per second for a full-width lane, unless another link has more. */
const broad = 120;
/** Total packets across all lanes of one kind, to stay within a scene's budget of 30,000 triangles. */
const most = { driving: 50 } as const;

/** Where on a road its fault is drawn: before the middle, because a pile may cover the far end. */
export const faultAt = 0.4;

/** Maximum calls per second at which each is drawn individually. */
const singly = 60;
export const isSeenSingly = ({ calls }: LinkReadouts): boolean => calls <= singly;

/** @param isSingly - Requests are drawn individually, so roads with little traffic get no other packets. */
export function drawRoads(moment: SystemMoment, layout: Layout, isSingly: boolean, picture: PictureBuilder): void {
  const { state, nowUs } = moment;
  const { links, nodes } = state.config;
  const reads = links.map((_, at) => linkReadouts(state, at, nowUs));
  const busiest = Math.max(broad, ...reads.map(({ calls }) => calls));
  links.forEach(({ id, to, closesCycle, kind }, at) => {
    if (isHiddenStandbyLink(moment, links[at]!, reads[at]!)) return;
    const whole = layout.roads[at]!;
    const isLine = layout.isCrowded || closesCycle || kind !== undefined;
    if (isLine || layout.cards)
      drawLink(moment, layout, at, reads[at]!, isLine ? Math.sqrt(reads[at]!.calls / busiest) : 0, picture);
    if (closesCycle && kind !== 'startup') return;
    const { heap } = layout.places[to]!;
    // If requests are waiting, end the road at the back of their pile.
    const isFull = !layout.cards && !layout.isDown && hasHeap(nodes[to]!) && isPile(state.nodes[to]!.waiting);
    const end = heap.x - heapWidth(columnsOf(nodes[to]!, nodes.length)) / 2 - 0.04;
    const points = isFull ? [...whole.slice(0, -1), { x: end, z: (whole.at(-1)!.z + heap.z) / 2 }] : whole;
    if (!isLine && !layout.cards)
      picture.paint({ form: 'line', id: `road/${id}/bed`, link: id, tone: 'link', width: 0.03, opacity: 0.5, points });
    const isCut = cutShare(state, at, 'calls') === 1;
    const driven = isCut ? [0, 0.25, 0.5, 0.75, 1].map((share) => along(whole, share * faultAt)) : points;
    const lanes = lanesOf(moment, reads[at]!, busiest, driven, at, isLine);
    // One-way messages are not part of any request's trace, and their sender does not wait for a response.
    const isSent =
      kind === 'startup' ||
      links[at]!.outbox ||
      nodes[links[at]!.from]!.sends?.flat().some(({ link }) => link === at) === true;
    const isEmpty = !isSent && isSingly && isSeenSingly(reads[at]!);
    road(picture, {
      id: `road/${id}`,
      isPlain: layout.isCrowded,
      isBare: isLine,
      points: driven,
      lanes: isEmpty ? lanes.map((lane) => ({ ...lane, at: [] })) : isSent ? lanes.slice(0, 1) : lanes,
    });
    if (
      !isEmpty &&
      !isCut &&
      !layout.cards &&
      shows(moment, 'rates') &&
      (!layout.isDown || isAloneInRow(layout.roads, at))
    )
      drawCount(moment, layout, id, reads[at]!.calls, points, lanes, picture);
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
  { text }: SystemMoment,
  { spot, isDown }: Layout,
  id: string,
  calls: number,
  points: readonly Floor[],
  lanes: readonly Lane[],
  picture: PictureBuilder,
): void {
  if (calls < 1) return;
  const [from, to] = [along(points, 0.4), along(points, 0.6)];
  const slope = (to.z - from.z) / Math.max(0.01, to.x - from.x);
  const half = lanes.reduce((sum, { width }) => sum + width, 0) / 2;
  const isFlat = !isDown && Math.abs(slope) <= 0.35;
  // Two significant digits, because the rest change constantly.
  const rate = Number(calls.toPrecision(2));
  // In a top-down layout the road is too short for the label to fit between its nodes, so it goes further out.
  const gap = isFlat ? 1.5 * spot.z : isDown ? 0.6 : 0;
  picture.label({
    id: `road/${id}/count`,
    // Keep a fixed position along the road, even if requests queue there briefly.
    at: { ...along(beside(points, -half - gap), 0.5), y: 0.08 },
    text: text('system.per-second', { rate }),
    role: 'muted',
    priority: 8,
    // Only a level road has a guaranteed spot. Beside a sloping one, the label needs free space.
    ...(isFlat && { sure: true }),
    side: isFlat ? 'centre' : slope > 0 ? 'right' : 'left',
    ground: 'rim',
  });
}

/** A low-discrepancy sequence: any prefix is spread evenly over 0–1. */
const spread = (n: number): number => (n * 0.618034) % 1;

function lanesOf(
  { state, nowUs, usPerViewingMs }: SystemMoment,
  { calls, answers, refusals, failures }: LinkReadouts,
  busiest: number,
  points: readonly Floor[],
  link: number,
  isLine: boolean,
): readonly Lane[] {
  const length = lengthOf(points);
  const crossingMs = crossing.least + crossing.unit * length;
  const lane = (id: string, rate: number, look: Pick<Lane, 'role' | 'tone' | 'shape'>, back: boolean): Lane => {
    const width = rate <= 0 ? 0 : Math.max(lanes.narrowest, lanes.widest * Math.sqrt(rate / busiest));
    const abreast = isWide(width) ? 2 : 1;
    const share = Math.max(1, Math.floor(most.driving / Math.max(1, state.config.links.length)));
    const places = Math.max(
      1,
      Math.min(share, Math.round(isLine ? length / lanes.apartOnLine : (abreast * length) / lanes.apart)),
    );
    // The fraction of positions in use, capped for heavy traffic. Existing packets keep their positions as more are
    // added.
    const many = Math.min(1, (rate * crossingMs * usPerViewingMs) / 1_000_000 / places);
    const phase = nowUs / usPerViewingMs / crossingMs + link * 0.37;
    const at = Array.from({ length: places }, (_, n) => n).filter((n) => n === 0 || spread(n) < many);
    return { id, ...look, back, width, at: rate <= 0 ? [] : at.map((n) => (phase + n / places) % 1) };
  };
  return [
    lane('calls', calls, { role: 'client', tone: 'client', shape: 'cube' }, false),
    lane('answers', answers, { role: 'backend', tone: 'follower', shape: 'ball' }, true),
    lane('refusals', refusals + failures, { role: 'fail', tone: 'fail', shape: 'ball' }, true),
  ];
}
