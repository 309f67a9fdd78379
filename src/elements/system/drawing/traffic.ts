/** Draws what travels on a route, and its rate. */
import type { LinkReadouts } from '../../../models/system/measures/rates.ts';
import { along, lengthOf, besideAt } from '../../../scene/kits/polyline.ts';
import type { PictureBuilder } from '../../../scene/picture.ts';
import { includes, shows } from '../../../story/picture/layers.ts';
import { shownNumber } from '../../../story/text/number-text.ts';
import type { SystemMoment } from '../system.types.ts';
import { bounceRate, drawBounces } from './bounces.ts';
import type { Design } from './design.ts';
import { isQueued } from './footprints.ts';
import type { Requests, Route } from './inputs.ts';
import type { Layout } from './layout.ts';
import { drawCalls, drawResponses, drawStreams } from './streams.ts';
import { note } from './note.ts';
import { isFounded } from '../metrics.ts';

/** Maximum calls per second at which each is drawn individually. */
const singly = 60;
export const isSeenSingly = ({ calls }: LinkReadouts): boolean => calls <= singly;

/** One-way messages are not part of any request's trace, and their sender does not wait for a response. */
const isOneWay = ({ state }: SystemMoment, { at, link }: Route): boolean =>
  link.kind === 'startup' ||
  link.outbox ||
  state.config.nodes[link.from]!.sends?.flat().some((sent) => sent.link === at) === true;

/** If requests are drawn individually, routes with little traffic get no other messages. */
export function drawTraffic(
  moment: SystemMoment,
  design: Design,
  route: Route,
  { isSingly, tickets }: Requests,
  picture: PictureBuilder,
): void {
  const { at, link, read } = route;
  if (link.closesCycle && link.kind !== 'startup') return;
  // Its messages would show the outcome of one reading.
  if (route.isUncertain) return;
  // Its rates still count the calls from before the breaker opened.
  if (read.isOpen) return;
  const bounces = includes(moment, 'bounces') ? bounceRate(moment.state, at, read) : 0;
  if (bounces > 0 && shows(moment, 'bounces')) drawBounces(moment, design, at, bounces, picture);
  if (bounces === 0 && tickets) return;
  if (bounces > 0 || isOneWay(moment, route)) drawCalls(moment, design, route, bounces || read.calls, picture);
  else if (isSingly && isSeenSingly(read)) {
    // A trace ends when its caller gives up, so it has no late response.
    if (route.late > 0) drawResponses(moment, design, route, picture);
    return;
  } else drawStreams(moment, design, route, picture);
  if (hasRoomForRate(design, route) && shows(moment, 'rates') && isFounded(moment, 'calls', link.from))
    drawCount(moment, design, at, bounces || read.calls, picture);
}

/** In a top-down layout, no other route may run beside this one. Its rate could be read as the other's. */
function hasRoomForRate({ routes, cards, isDown }: Layout, { at, isCut, isOverhead }: Route): boolean {
  if (isCut || isOverhead || cards) return false;
  const { z } = along(routes[at]!, 0.5);
  return (
    !isDown ||
    routes.every(
      (route, other) => other === at || route.every((point) => point.z < z) || route.every((point) => point.z > z),
    )
  );
}

/** Labels a route with its call rate. */
function drawCount(
  { text, state }: SystemMoment,
  { routes, places, isDown }: Layout,
  at: number,
  calls: number,
  picture: PictureBuilder,
): void {
  if (calls < 1) return;
  const { links } = state.config;
  const { id, from, to, retries } = links[at]!;
  const route = routes[at]!;
  const isFork = links.some((link, other) => link.from === from && other !== at);
  // The middle of the part that a queue never covers, or further on, where the routes of a fork are apart. The arc of
  // retries leaves room only under its top.
  const covered = isDown || (retries > 0 && !isQueued(state.nodes[to]!.waiting)) ? 0 : places[to]!.queue.width;
  const share = isFork ? 0.65 : Math.max(0.2, 0.5 - covered / lengthOf(route) / 2);
  const across = route[1]!.x - route[0]!.x;
  const down = route[1]!.z - route[0]!.z;
  // Outside a fork, where no other part's name is.
  const isBelow = !isDown && isFork && down > 0.5 * across;
  const isSteep = Math.abs(down) > 2 * Math.abs(across);
  // Beside a steep route, there is more room towards the middle of the stage, unless another part has its name there.
  const isInRow = places.some(({ z }, other) => other !== from && Math.abs(z - places[from]!.z) < 1);
  const isLeft = isDown && isSteep ? route[0]!.x > 0 !== isInRow : across < 0;
  const aside = isBelow || isSteep ? 0.6 : 0.45;
  const spot = { ...besideAt(route, share, isLeft || isBelow ? aside : -aside), y: 0 };
  const side = isBelow ? 'below' : !isDown ? 'above' : isLeft ? 'left' : 'right';
  const words = text('system.per-second', { rate: shownNumber(calls) });
  picture.label(note(`route/${id}/count`, spot, words, { link: id, role: 'muted', priority: 'hint', side }));
}
