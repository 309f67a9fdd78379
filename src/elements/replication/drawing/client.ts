/** Draws the client, what it was told, and any read that missed its own write. */
import { clientId } from '../../../models/replication/state.ts';
import { along } from '../../../scene/kits/road.ts';
import type { PictureBuilder } from '../../../scene/picture.ts';
import { bodyOf } from '../../../story/picture/bodies.ts';
import type { ReplicationMoment } from '../replication.types.ts';
import type { Layout } from './layout.ts';

/** How long a stale read is shown, in ms of playback. */
const READ_MS = 1400;

export function drawClient(moment: ReplicationMoment, layout: Layout, picture: PictureBuilder): void {
  const { at, ground } = layout.client;
  const { state, text, name, selected } = moment;
  const primary = state.servers.get(state.primary)!;
  const hub = layout.places.get(state.primary)!;
  const isBehind = at.z < hub.z;
  // From straight behind, the arrow ends left of the primary's pencil.
  const isOverhead = Math.abs(at.x - hub.x) < 1;
  const shoulder = isOverhead ? -0.3 : 0.62 * Math.sign(at.x - hub.x);
  picture.island({ id: `${clientId}/pillar`, outline: ground, drop: 0.3 });
  picture.link({
    id: `${clientId}-${state.primary}`,
    from: at,
    // A point on the floor behind a server appears at its top.
    to: isBehind
      ? { x: hub.x + shoulder * layout.scale, z: hub.z - (isOverhead ? 2.3 : 1.6) * layout.scale }
      : at.z > hub.z
        ? { x: hub.x - 0.5 * layout.scale, z: hub.z + 0.5 * layout.scale }
        : { x: hub.x - 0.6, z: hub.z },
    state: primary.up ? 'live' : 'blocked',
    role: primary.up ? 'client' : 'link',
    trim: 0,
    arrow: 0.15,
    road: 0,
  });
  picture.node({
    id: clientId,
    role: 'client',
    ...at,
    inlay: name(clientId),
    caption: '',
    ...layout.client.name,
    spoken: text('replication.spoken-app', { confirmed: state.ledger.confirmed, waiting: primary.waiting.length }),
    // A shop is twice as wide as a phone.
    scale: Math.max(0.8, layout.scale) * (bodyOf(moment, clientId, 'client') === 'shop' ? 0.72 : 1),
    ...(selected === clientId ? { selected: true } : {}),
  });
}

/** The number of writes that are confirmed, or that wait. */
export function drawTally({ state, text }: ReplicationMoment, { client }: Layout, picture: PictureBuilder): void {
  const waiting = state.servers.get(state.primary)!.waiting.length;
  picture.label({
    id: `${clientId}/told`,
    node: clientId,
    at: { ...client.at, y: 0.6 },
    role: 'client',
    priority: 'detail',
    side: 'right',
    ground: 'pill',
    text:
      waiting > 1
        ? text('replication.waiting', { count: waiting })
        : text('replication.confirmed', { count: state.stats.writesConfirmed }),
  });
}

/** The latest read that missed the client's own write, while it is recent or `lasts`. */
function staleRead({ state, nowUs, usPerViewingMs }: ReplicationMoment, { client, places }: Layout, lasts = false) {
  const read = state.client.reads.filter(({ expected, seen }) => seen < expected).at(-1);
  const to = read && places.get(read.node);
  return to && (lasts || nowUs - read.atUs < READ_MS * usPerViewingMs) ? { ...read, from: client.at, to } : undefined;
}

/** A dotted line to the server, with what it answered. */
export function drawStaleRead(moment: ReplicationMoment, layout: Layout, picture: PictureBuilder): void {
  const { text, tall } = moment;
  const read = staleRead(moment, layout);
  if (!read) return;
  const { from, to } = read;
  picture.paint({
    form: 'line',
    id: 'read',
    tone: 'warn',
    width: 0.05,
    dash: 'dots',
    arrow: true,
    over: true,
    points: [
      { x: from.x + 0.6, z: from.z + 0.3 },
      { x: to.x - 0.75 * layout.scale, z: to.z + 0.3 },
    ],
  });
  picture.label({
    id: 'read',
    at: tall ? { x: from.x + 1.4, y: 0, z: from.z + 0.4 } : { x: (from.x + to.x) / 2, y: 0, z: (from.z + to.z) / 2 },
    text: text('replication.stale', { seen: read.seen, expected: read.expected }),
    role: 'warn',
    priority: 'detail',
    side: 'below',
    ground: 'pill',
    small: tall,
  });
}

/** An arrow to the server that the client's answer names, until the next write replaces that answer. */
export function drawStaleArrow(moment: ReplicationMoment, layout: Layout, picture: PictureBuilder): void {
  const stale = moment.last?.('replication.stale-read');
  // A slow story would lose the arrow while the missed write is still on its way.
  const isUnderWay = [...moment.state.network.inFlight.values()].some(
    ({ message }) => message.kind === 'ship' && message.to === stale?.node && message.after < Number(stale.data['lsn']),
  );
  const read = staleRead(moment, layout, isUnderWay);
  if (!read || read.from.z >= read.to.z || moment.state.ledger.confirmed > read.expected) return;
  const { from, to } = read;
  const shoulder = { x: to.x - 0.62 * layout.scale * Math.sign(to.x - from.x), z: to.z - 1.6 * layout.scale };
  const points = [along([from, shoulder], 0.4), shoulder];
  picture.paint({ form: 'line', id: 'read', tone: 'fail', width: 0.08, arrow: true, points });
}
