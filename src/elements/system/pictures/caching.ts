/** One cached key: where it is stored, the way that each request takes, and how long that took. */
import { isFrozen } from '../../../models/system/requests/reach.ts';
import { along, lengthOf } from '../../../scene/kits/polyline.ts';
import { captions, compact } from '../drawing/design.ts';
import type { Design } from '../drawing/design.ts';
import { formOf } from '../drawing/footprints.ts';
import { drawIdle } from '../drawing/idle.ts';
import { isSmall } from '../drawing/layout.ts';
import type { Place } from '../drawing/layout.ts';
import type { SystemPicture } from '../drawing/system-picture.ts';
import { oneKeyParts } from '../one-key.ts';
import type { SystemMoment } from '../system.types.ts';

function designFor({ state, tall }: SystemMoment): Design {
  const { nodes, links } = state.config;
  const { client, cache, source, app } = oneKeyParts(state)!;
  const half = tall ? 4.6 : 6.5;
  const latencyTo = (part: number): number => links.find(({ to }) => to === part)!.latencyUs + 1;
  // A read-through cache stands nearer to the end that it reaches sooner.
  const share = latencyTo(cache) / (latencyTo(cache) + latencyTo(source));
  const spots =
    app === undefined
      ? { [client]: [0.9 - half, -2.6], [cache]: [(2 * share - 1) * (half - 3.4), -2.6], [source]: [half - 0.9, -2.6] }
      : {
          [client]: [0.9 - half, -2],
          [app]: [-0.28 * half, -2],
          [cache]: [half - 2.1, -4.2],
          [source]: [half - 2.1, 1.2],
        };
  const places = nodes.map((node, at): Place => {
    const [x, z] = spots[at] as [number, number];
    const form = { ...formOf(node, nodes.length, 'one'), depth: 1.2, slots: 0, feet: [{ x: 0, z: 0 }] };
    return { x, z, form, queue: { x: x - 1.1, z, width: 1, side: -1 } };
  });
  const ends = links.map(({ from, to }) => [places[from]!, places[to]!]);
  return {
    ...compact.across,
    ...captions,
    omitsBadges: true,
    plate: { shape: 'rectangle', width: 2 * half, depth: 10.4, radius: 0.1, headroom: 1.5, elevation: 35, level: true },
    isDown: false,
    isCrowded: false,
    places,
    routes: ends.map((line) => [along(line, 0.75 / lengthOf(line)), along(line, 1 - 0.8 / lengthOf(line))]),
  };
}

function fits(moment: SystemMoment): boolean {
  const parts = oneKeyParts(moment.state);
  // A frozen cache has not yet read the updates that were sent to it.
  return parts !== undefined && isSmall(moment) && !moment.state.nodes[parts.cache]!.replicas.some(isFrozen);
}

export const caching: SystemPicture = {
  omits: ['workers', 'rates', 'traced', 'tickets', 'numbers', 'bounces', 'patience', 'relief', 'cause'],
  limit: { fits, text: 'system.limit.one-key', otherwise: 'calls' },
  draw: (moment, picture, live) => (live?.drawCaching ?? drawIdle)(moment, designFor(moment), picture),
};
