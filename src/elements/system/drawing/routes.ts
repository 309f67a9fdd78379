/** The course and the traffic of each link. */
import { linkReadouts, partLoad } from '../../../models/system/measures/rates.ts';
import type { LinkReadouts } from '../../../models/system/measures/rates.ts';
import { cutShare } from '../../../models/system/requests/reach.ts';
import { lengthOf, upTo } from '../../../scene/kits/polyline.ts';
import type { SystemMoment } from '../system.types.ts';
import { isQueued } from './footprints.ts';
import type { Route, Tickets } from './inputs.ts';
import type { Layout } from './layout.ts';
import { isHiddenStandbyLink } from './links.ts';
import { TIP } from './queue.ts';

/** Calls per second for the densest stream, unless another link has more. */
const broad = 120;
/** The most requests per second that are easier to follow one by one. */
export const quiet = 5;

/** The requests per second that the clients send without a surge. */
export const usualRate = ({ config }: SystemMoment['state']): number =>
  config.nodes.reduce((sum, { rate }) => sum + rate, 0);

/** The responses per second that a link's callee completes after its only caller has timed out. */
function lateRate({ state, nowUs }: SystemMoment, at: number, read: LinkReadouts): number {
  const { links } = state.config;
  const { to, timeoutUs, loss } = links[at]!;
  if (read.failures <= read.answers || timeoutUs === Infinity || loss > 0 || cutShare(state, at) > 0) return 0;
  if (links.some((link, other) => link.to === to && other !== at)) return 0;
  const { answeredPerSecond, longestWait } = partLoad(state, to, nowUs);
  const late = Math.min(read.failures, (answeredPerSecond ?? 0) - read.answers);
  return late > read.answers && (longestWait ?? 0) * 1000 > timeoutUs ? late : 0;
}

export function routesIn(moment: SystemMoment, layout: Layout, tickets?: Tickets): Route[] {
  const { routes, places, isDown, isShort } = layout;
  const { state, nowUs } = moment;
  const reads = state.config.links.map((_, at) => linkReadouts(state, at, nowUs));
  const busiest = Math.max(broad, ...reads.map(({ calls }) => calls));
  return state.config.links.flatMap((link, at) => {
    const read = reads[at]!;
    const whole = routes[at]!;
    if (isHiddenStandbyLink(moment, link, read)) return [];
    const isCut = cutShare(state, at, 'calls') === 1;
    const isFull =
      !isCut && !tickets?.isLine && places[link.to]!.queue.onLink && isQueued(state.nodes[link.to]!.waiting);
    return {
      at,
      id: `route/${link.id}`,
      link,
      read,
      points: isFull ? upTo(whole, Math.max(0.3, 1 - (TIP + places[link.to]!.queue.width) / lengthOf(whole))) : whole,
      busiest,
      late: isDown || isShort ? 0 : lateRate(moment, at, read),
      isCut,
      isFailing: read.refusals + read.failures + read.held > read.answers,
      isMostlyRetries: 2 * read.retries > read.calls,
    };
  });
}
