/** Draws the requests between the overview's machines. */
import { progressOf } from '../../../models/kernel/progress.ts';
import { numberOf } from '../../../models/overview/topology.ts';
import type { Floor, PictureBuilder } from '../../../scene/picture.ts';
import { isQuick } from '../../../story/picture/packets.ts';
import { bridgeOf, islandOf } from './islands.ts';
import type { Layout } from './islands.ts';
import type { OverviewMoment } from '../overview.types.ts';

/** A request hops along the bridges, unless that would be too fast to follow. It then flies straight. */
export function drawRequests(
  moment: OverviewMoment,
  picture: PictureBuilder,
  layout: Layout,
  spotOf: (id: string) => Floor,
): void {
  const { state, nowUs, text, name } = moment;
  const isDirect = isQuick(state.config.latencyUs / (layout.places.length - 1), moment);
  for (const envelope of state.network.inFlight.values()) {
    if (envelope.lostUs !== null) continue;
    const { kind, from, to } = envelope.message;
    const first = islandOf(numberOf(from));
    const last = islandOf(numberOf(to));
    const crossed = isDirect ? 0 : Math.abs(last - first);
    const between = Array.from({ length: crossed }, (_, at) => bridgeOf(layout, Math.min(first, last) + at).slice(1))
      .flat()
      .slice(0, -1);
    const stops = [spotOf(from), ...(first < last ? between : between.reverse()), spotOf(to)];
    const travelled = progressOf(envelope, nowUs) * (stops.length - 1);
    const hop = Math.min(Math.floor(travelled), stops.length - 2);
    const isRefusal = kind === 'refused';
    picture.packet({
      id: envelope.id,
      shape: isRefusal ? 'octahedron' : 'cube',
      role: isRefusal ? 'fail' : 'client',
      path: { kind: 'line', from: stops[hop]!, to: stops[hop + 1]! },
      share: travelled - hop,
      scale: state.shop ? 0.65 : 0.75,
      plain: true,
      spoken: text(isRefusal ? 'overview.refused-spoken' : 'overview.request-spoken', {
        from: name(from),
        to: name(to),
      }),
    });
  }
}
