/** Draws the latest lookup: its numbered hops, and the fingers of the node that has the query or the answer. */
import { presentIn } from '../../models/protocol/state.ts';
import type { Member, ProtocolState } from '../../models/protocol/state.ts';
import type { Untyped } from '../../models/protocol/types.ts';
import type { Floor, PictureBuilder } from '../../scene/picture.ts';
import { ROLES } from '../../scene/roles.ts';
import { shows, showsNode } from '../../story/picture/layers.ts';
import type { ProtocolMoment } from '../protocol/appearance.ts';
import type { Layout } from '../protocol/drawing/layout.ts';
import { withMembers } from '../protocol/redrawn.ts';

interface Data {
  readonly fingers: readonly (string | null)[];
  readonly lookup: { readonly key: number; readonly owner?: string } | null;
  /** When the node last started a lookup, and the last one that reached it. Only the picture needs them. */
  readonly started?: number;
  readonly asked?: { from: string; origin: string; key: number; hops: number; time: number };
}

export const ringSize = 32;

const dataOf = ({ data }: Member): Data => data as Untyped;

/** Before the first lookup, the first node counts as the origin. */
export function latestIn(state: ProtocolState) {
  const members = presentIn(state);
  const origin = members.reduce((a, b) => ((dataOf(b).started ?? -1) > (dataOf(a).started ?? -1) ? b : a));
  const { started = Infinity, lookup } = dataOf(origin);
  const route = members.flatMap((member) => {
    const { asked } = dataOf(member);
    return asked?.origin === origin.id && asked.key === lookup?.key && asked.time > started ? { ...asked, member } : [];
  });
  const isAnswering = [...state.network.inFlight.values()].some(
    ({ message: { to, body } }) => to === origin.id && body.type === 'found' && body['finger'] === undefined,
  );
  return { origin, ...lookup, isAnswering, route: route.sort((a, b) => a.hops - b.hops) };
}

export function withKey({ state, name }: ProtocolMoment): ProtocolState {
  const { key, owner } = latestIn(state);
  const keys = key === undefined ? [] : [{ at: key / ringSize, text: `Key ${key}` }];
  return withMembers(state, ({ id, label, place }) => {
    const number = String(Number(place) * ringSize);
    // A figure names each node after its ID. Other names need it beside them.
    const text = label.text || (name(id).endsWith(` ${number}`) ? '' : `ID ${number}`);
    return { label: { ...label, keys, text, ...(id === owner && { text: text || 'Owner', color: 'green' }) } };
  });
}

/** An arc inside the ring. A straight arrow between neighbors would run through their names. */
function arcBetween({ places, ring, scale }: Layout, from: string, to: string): Floor[] {
  const centre = { x: ring!(0).x, z: (ring!(0).z + ring!(0.5).z) / 2 };
  // It aims at the middle of each body, which is above its foot.
  const [a, b] = [from, to].map((id) => ({ ...places.get(id)!, z: places.get(id)!.z - 0.7 * scale })) as [Floor, Floor];
  const middle = { x: (a.x + b.x) / 2, z: (a.z + b.z) / 2 };
  return Array.from({ length: 17 }, (_, step) => {
    const share = step / 16;
    const along = (axis: 'x' | 'z'): number =>
      a[axis] + (b[axis] - a[axis]) * share + 1.5 * share * (1 - share) * (centre[axis] - middle[axis]);
    return { x: along('x'), z: along('z') };
  });
}

export function drawRoute(moment: ProtocolMoment, layout: Layout, picture: PictureBuilder): void {
  const { origin, owner, route, isAnswering } = latestIn(moment.state);
  /** @param hop - Its number in the lookup. A finger has none. */
  const arrow = (from: string, to: string | null, hop?: number): void => {
    if (!to || to === from || !shows(moment, 'links') || !showsNode(moment, from) || !showsNode(moment, to)) return;
    const id = `${hop ? 'hop' : 'finger'}/${from}>${to}`;
    const points = arcBetween(layout, from, to);
    const look = hop ? { tone: ROLES.ok.line } : { tone: ROLES.replica.line };
    picture.paint({ form: 'line', id, points, arrow: true, ...look, ...(!hop && { dash: 'dash' }) });
    if (!hop) return;
    const at = { ...points[8]!, y: 0 };
    picture.label({ id, at, text: String(hop), role: 'ok', priority: 'detail', side: 'centre', ground: 'disc' });
  };
  // All fingers together would hide the route. At the end, the origin's show what its first hop has skipped.
  const holder = (!owner && route.at(-1)?.member) || origin;
  const taken = route.find(({ from }) => from === holder.id)?.member.id;
  if (!isAnswering) for (const to of new Set(dataOf(holder).fingers)) if (to !== taken) arrow(holder.id, to);
  for (const { from, member, hops } of route) arrow(from, member.id, hops);
}
