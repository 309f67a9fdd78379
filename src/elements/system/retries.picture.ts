/** Draws what keeps a retry storm going: retries that fly over the road, and responses that nobody waits for. */
import { linkReadouts } from '../../models/system/measures/rates.ts';
import type { LinkReadouts } from '../../models/system/measures/rates.ts';
import { TimeWindow } from '../../models/system/measures/window.ts';
import { cutShare } from '../../models/system/requests/reach.ts';
import { defineBody } from '../../scene/bodies/body.ts';
import { arc, times, tube } from '../../scene/bodies/parts.ts';
import type { Pair } from '../../scene/bodies/parts.ts';
import { along, beside, lengthOf } from '../../scene/kits/road.ts';
import type { PictureBuilder, Point } from '../../scene/picture.ts';
import { cargoOf } from '../../story/picture/bodies.ts';
import { isSparse, shows } from '../../story/picture/layers.ts';
import { isPile } from './footprints.ts';
import { isClose } from './layout.ts';
import type { Layout } from './layout.ts';
import { faultAt } from './links.picture.ts';
import { drawLateWay, lateWay } from './platform.ts';
import { lateRate } from './roads.picture.ts';
import type { SystemMoment } from './system.types.ts';

/** The dashed outline of a caller that has left. */
const nobody = defineBody('nobody', () => {
  const dash = (points: readonly Pair[]) => tube('tone', 0.024, points);
  return [
    times(5, (i) => dash(arc(0.2, i * 72, i * 72 + 42, 2).map(([x, y]) => [x, y + 1]))),
    [-1, 1].map((side) => [
      times(3, (i) => dash([i, i + 0.6].map((step) => [side * (0.33 - 0.075 * step), 0.27 * step]))),
      dash([0.07, 0.22].map((x) => [side * x, 0])),
    ]),
  ];
});

/** Playback time of a retry's flight, in ms. */
const flightMs = 1800;

/** Whether a link's callee has a pile that is not shrinking, although it serves more than the first attempts alone. */
export function isKeptFull({ state, nowUs }: SystemMoment, link: number): boolean {
  const { to } = state.config.links[link]!;
  const { isOver, waiting } = state.nodes[to]!;
  if (!isOver || !isPile(waiting)) return false;
  const recent = new TimeWindow(state, nowUs);
  const [arrived, served] = [recent.meter(to, 'arrived'), recent.meter(to, 'started')];
  const dropped = recent.part(to, 'shed') + recent.part(to, 'displaced') + recent.part(to, 'cancelled');
  // The margins keep it from flickering, since a full queue loses and gains a few requests all the time.
  const isSteady = dropped === 0 && arrived - recent.meter(to, 'refused') > 0.97 * served;
  return isSteady && arrived - recent.traffic(link, 'retries') < 0.9 * served;
}

/** The sentence that replaces the count on each part's pile, if retries are the reason for that pile. */
export function pileCauses(moment: SystemMoment): readonly (string | undefined)[] {
  const causes: string[] = [];
  if (isSparse(moment) && shows(moment, 'cause'))
    moment.state.config.links.forEach(({ to }, link) => {
      if (isKeptFull(moment, link)) causes[to] = moment.text('system.kept-full');
    });
  return causes;
}

/** Whether a link has enough retries to draw their arc. */
export const hasRetries = ({ retries, calls }: LinkReadouts): boolean => retries > 0.02 * calls;

/** @param hasArcs - False if each retry is drawn on the road instead. */
export function drawRetries(moment: SystemMoment, layout: Layout, hasArcs: boolean, picture: PictureBuilder): void {
  const { state, nowUs, usPerViewingMs, text } = moment;
  const { cards, isDown } = layout;
  state.config.links.forEach((link, at) => {
    const read = linkReadouts(state, at, nowUs);
    const id = `road/${link.id}`;
    const road = layout.roads[at]!;
    if (!cards && !isDown && lateRate(moment, at, read) > 0) {
      const way = lateWay(moment, layout, at);
      const spot = way.at(-1)!;
      drawLateWay(moment, layout, at, picture);
      picture.prop({ ...spot, id: `${id}/nobody`, body: nobody, role: 'fail', size: 0.98, shadow: false });
      picture.label({
        id: `${id}/nobody`,
        at: { ...along(way, 0.68), y: isClose(moment, layout) ? -0.8 : -0.6 },
        text: text('system.late'),
        role: 'text',
        priority: 34,
        side: 'below',
        ground: 'plain',
        strong: true,
      });
    }
    if (!hasArcs || !hasRetries(read)) return;
    const isFlat = !cards && !isDown;
    const { width } = layout.places[link.to]!.heap;
    const isFull = isFlat && isPile(state.nodes[link.to]!.waiting);
    const end = cutShare(state, at, 'calls') === 1 ? faultAt : isFull ? 1 - (0.64 * width) / lengthOf(road) : 1;
    const path = isFlat ? road : beside(road, road.at(-1)!.x < road[0]!.x ? 0.15 : -0.15);
    const [from, to, rise] = isFlat
      ? [1.2, isFull ? 0.74 * width : 1.2, 0.7]
      : isDown && isSparse(moment)
        ? [1.1, 1.3, 1]
        : [0.3, 0.3, cards ? 0.3 : 0.7];
    const pointAt = (share: number): Point => ({
      ...along(path, share * end),
      y: from + (to - from) * share + 4 * rise * share * (1 - share),
    });
    const points = times(13, (step) => pointAt(step / 12));
    picture.paint({ form: 'line', id: `${id}/again`, tone: 'link', width: 0.07, dash: 'dots', arrow: isFlat, points });
    // In a close view, retries that outnumber the first attempts fly in a swarm.
    const isSwarm = isClose(moment, layout) && 2 * read.retries > read.calls;
    const count = isSwarm ? 8 : Math.ceil(Math.min(3, (4 * read.retries) / read.calls, lengthOf(road) * end));
    const size = isFlat ? 0.7 : 0.5;
    for (let n = 0; n < count; n += 1) {
      const share = (nowUs / usPerViewingMs / flightMs + (n + 0.5) / count) % 1;
      // They stop short of the arrowhead.
      const { x, y: onArc, z } = pointAt(0.85 * share);
      const y = onArc - (isSwarm ? Math.min(0.55, 1.8 * share) * (n % 2) : 0);
      const body = cargoOf(moment, 'request') ?? 'envelope';
      const roll = 0.8 * (share - 0.6);
      picture.prop({
        id: `${id}/again-${n}`,
        body,
        role: isClose(moment, layout) ? 'replica' : 'client',
        x,
        y: y - size / 4,
        z,
        size,
        roll,
        moves: true,
      });
    }
    if (isSwarm && lateRate(moment, at, read) > 0 && isKeptFull(moment, at)) {
      // It closes the loop that the retries begin.
      const back = [1 - (1.02 * width) / lengthOf(road), 0.17].map((share) => ({ ...along(road, share), y: 0.15 }));
      picture.paint({ form: 'line', id: `${id}/timeouts`, tone: 'fail', width: 0.11, arrow: true, points: back });
    }
    const hasRate = shows(moment, 'rates');
    if (isFlat ? hasRate || isClose(moment, layout) : isDown && isSparse(moment))
      picture.label({
        id: `${id}/again`,
        at: {
          ...pointAt(isDown ? 0.6 : isFull ? 0 : 0.35),
          ...(isSwarm && { x: road[0]!.x - 0.6 }),
          y: pointAt(0.5).y + 0.15,
        },
        text: hasRate ? text('system.retrying', { rate: Number(read.retries.toPrecision(2)) }) : text('system.retries'),
        role: 'text',
        priority: 12,
        side: 'above',
        ground: 'rim',
        strong: !hasRate,
      });
  });
}
