/** Draws the calls that bounce off a part that is down. */
import type { LinkReadouts } from '../../../models/system/measures/rates.ts';
import { cutShare, replicasOf } from '../../../models/system/requests/reach.ts';
import type { SystemState } from '../../../models/system/state.ts';
import { times } from '../../../scene/bodies/parts.ts';
import { along, lengthOf } from '../../../scene/kits/polyline.ts';
import type { PictureBuilder, Point } from '../../../scene/picture.ts';
import { cargoOf } from '../../../story/picture/bodies.ts';
import type { Layout } from './layout.ts';
import type { SystemMoment } from '../system.types.ts';

/** Playback time of a bounce, in ms. */
const bounceMs = 1200;

/** The attempts per second that a link's callee refuses because none of its replicas is up. */
export function bounceRate(state: SystemState, link: number, { calls, held }: LinkReadouts): number {
  const { from, to } = state.config.links[link]!;
  // A queue waits for its consumers to ask.
  if (state.config.nodes[from]!.kind === 'queue' || cutShare(state, link, 'calls') === 1) return 0;
  return replicasOf(state, to).some(({ up }) => up) ? 0 : calls + held;
}

export function drawBounces(
  moment: SystemMoment,
  layout: Layout,
  link: number,
  rate: number,
  picture: PictureBuilder,
): void {
  const { state, nowUs, usPerViewingMs } = moment;
  const id = `route/${state.config.links[link]!.id}/bounce`;
  const route = layout.routes[link]!;
  const scale = layout.cards ? 0.5 : layout.places.length > 2 ? 0.7 : 1;
  const reach = Math.min(0.7, (2.4 * scale) / lengthOf(route));
  const pointAt = (share: number): Point => ({
    ...along(route, 1 - reach * share),
    y: scale * (0.4 + 0.5 * share + 4.4 * share * (1 - share)),
  });
  const points = times(13, (step) => pointAt(step / 12));
  picture.paint({ form: 'line', id, tone: 'fail', dash: 'dots', points });
  const count = Math.min(layout.cards ? 1 : 3, Math.ceil((rate * bounceMs * usPerViewingMs) / 1_000_000));
  const body = cargoOf(moment, 'request') ?? 'envelope';
  for (let n = 0; n < count; n += 1) {
    const share = (nowUs / usPerViewingMs / bounceMs + (n + 0.5) / count) % 1;
    const size = 0.4 + 0.25 * scale;
    picture.prop({ ...pointAt(share), id: `${id}-${n}`, body, role: 'fail', size, roll: 2 * share - 1, moves: true });
  }
}
