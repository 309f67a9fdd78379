/** Draws the calls on a busy link as one arrow. Its width is their rate, and its red side the share that fails. */
import { percent } from '../../../models/system/diagnosis/causes.ts';
import { linkReadouts } from '../../../models/system/measures/rates.ts';
import type { SystemState } from '../../../models/system/state.ts';
import { along, beside, lengthOf, roadside, upTo } from '../../../scene/kits/road.ts';
import type { PictureBuilder } from '../../../scene/picture.ts';
import { cargoOf } from '../../../story/picture/bodies.ts';
import { shows } from '../../../story/picture/layers.ts';
import { isFounded } from '../metrics.ts';
import type { SystemMoment } from '../system.types.ts';
import type { Design } from './design.ts';
import type { Road } from './inputs.ts';
import { linesOf } from './links.ts';
import { drawPaving } from './roads.ts';

/** The width of the thinnest arrow. */
const THIN = 0.06;
/** The width of the broadest arrow. */
const BROAD = 0.95;
/** The length of an arrowhead. */
const HEAD = 0.5;
/** The most requests per second that are easier to follow one by one. */
const quiet = 5;
/** Playback time for a call to travel one unit, in ms. */
const unitMs = 600;

/** Two significant digits, because the rest change constantly. */
const steady = (rate: number): number => Math.round(Number(rate.toPrecision(2)));

/** The requests per second that the clients send without a surge. */
const usualRate = ({ config }: SystemState): number => config.nodes.reduce((sum, { rate }) => sum + rate, 0);

/** Whether a road is drawn as a flow. A line with a pattern keeps it, since that shows its kind. */
export function isFlow(moment: SystemMoment, { hasFlows }: Design, { link, read, isCut, isUncertain }: Road): boolean {
  if (!hasFlows || isCut || isUncertain || linesOf(moment, link).some(({ line }) => line)) return false;
  return usualRate(moment.state) > quiet || read.calls > 3 * quiet;
}

export function drawFlow(moment: SystemMoment, design: Design, road: Road, picture: PictureBuilder): void {
  const { state, nowUs, usPerViewingMs } = moment;
  const { id, link, read, points } = road;
  // Its rates still count the calls from before the breaker opened.
  const calls = read.isOpen ? 0 : read.calls;
  const errors = read.refusals + read.failures + read.held;
  const failing = errors / (errors + read.answers || 1);
  // A scale that only followed the busiest link would draw a storm as wide as a calm day.
  const scale = Math.max(5 * usualRate(state), ...state.links.map((_, at) => linkReadouts(state, at, nowUs).calls));
  const width = THIN + Math.round((40 * (BROAD - THIN) * calls) / (scale || 1)) / 40;
  drawPaving(design, road, 0, picture);
  const length = lengthOf(points);
  const shaft = upTo(points, 1 - Math.min(0.5, HEAD / length));
  const red = Math.round(10 * failing) / 10;
  for (const [name, tone, from, to] of [
    ['good', 'client', 0, 1 - red],
    ['bad', 'fail', 1 - red, 1],
  ] as const) {
    if (from === to) continue;
    const edges = (wide: number) => [from, to].map((share) => beside(shaft, (share - 0.5) * wide));
    const [left, right] = edges(width);
    const wings = edges(width + 0.36);
    const area = { form: 'area', tone, moves: true } as const;
    picture.paint({ ...area, id: `${id}/${name}`, points: [...left!, ...right!.reverse()] });
    picture.paint({
      ...area,
      id: `${id}/${name}-head`,
      points: [...wings.map((wing) => wing.at(-1)!), points.at(-1)!],
    });
  }
  // Only a line can be selected.
  const tone = red > 0.5 ? 'fail' : 'client';
  picture.paint({ form: 'line', id, link: link.id, tone, width: THIN / 2, points: shaft });
  if (calls > 0 && errors === 0) {
    const { x, z } = along(shaft, 0.15 + 0.7 * ((nowUs / usPerViewingMs / unitMs / length + 0.37 * road.at) % 1));
    const body = cargoOf(moment, 'request') ?? 'envelope';
    picture.prop({ id: `${id}/calls-0`, body, role: 'client', x, z: z + 0.2, size: 0.45, shadow: false, moves: true });
  }
  if (shows(moment, 'rates')) drawNumbers(moment, design, road, { calls, failing, width }, picture);
}

/** The rate is above a road and the errors are below it. In a fork or from top to bottom, both are on its outer side. */
function drawNumbers(
  moment: SystemMoment,
  { isDown }: Design,
  { id, link, read, points }: Road,
  { calls, failing, width }: Readonly<Record<'calls' | 'failing' | 'width', number>>,
  picture: PictureBuilder,
): void {
  const { state, text } = moment;
  const start = points[0]!;
  const end = points.at(-1)!;
  const isStacked = isDown || state.config.links.some((other) => other.from === link.from && other !== link);
  const outside = (isDown ? end.x < start.x : end.z > start.z) ? 1 : -1;
  const hasOutcome = isFounded(moment, 'outcome', link.from);
  const lines = Object.entries({
    count: calls >= 1 && isFounded(moment, 'calls', link.from) && text('system.per-second', { rate: steady(calls) }),
    errors: hasOutcome && failing >= 0.01 && text('system.fail-share', { percent: percent(failing) }),
    // From left to right, retries have an arc.
    again: hasOutcome && isDown && read.retries >= 1 && text('system.retrying', { rate: steady(read.retries) }),
  }).filter((line): line is [string, string] => line[1] !== false);
  lines.forEach(([name, words], row) => {
    const hand = isStacked ? outside : name === 'count' ? -1 : 1;
    const side = isDown ? (hand > 0 ? 'left' : 'right') : hand > 0 ? 'below' : 'above';
    const spot = roadside(points, isStacked ? 0.55 : 0.4, hand * (width / 2 + 0.1));
    picture.label({
      id: `${id}/${name}`,
      at: { ...spot, y: isStacked ? (side === 'above' ? 0.68 : -0.68) * row : 0 },
      text: words,
      role: name === 'errors' ? 'fail' : 'text',
      priority: 'detail',
      side,
      ground: 'rim',
      strong: true,
      small: name !== 'count',
    });
  });
}
