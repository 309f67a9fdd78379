/** Draws multi-leader and leaderless systems: fully connected servers, each with three keys, and their messages. */
import { isCut } from '../../models/kernel/network-state.ts';
import { behindOf, hintsOf } from '../../models/replication/peers/readouts.ts';
import type { Peer, PeerMessage, PeerState } from '../../models/replication/peers/state.ts';
import { copyOf, keys } from '../../models/replication/peers/state.ts';
import { offsetLane } from '../../scene/kits/offset-lane.ts';
import type { Floor, PictureBuilder } from '../../scene/picture.ts';
import { drawPackets, isQuick } from '../../story/picture/packets.ts';
import type { Packet } from '../../story/picture/packets.ts';
import type { PeersMoment } from './replication.types.ts';

type Sight = Pick<PeersMoment, 'text' | 'name'>;

export const roleOfPeer = ({ config }: PeerState, { up, frozen }: Peer): 'crashed' | 'frozen' | 'primary' | 'replica' =>
  !up ? 'crashed' : frozen ? 'frozen' : config.mode === 'multi-leader' ? 'primary' : 'replica';

/** `x=3`, or `x=3|4` for concurrent versions. */
export const copyWords = (key: string, versions: readonly { readonly value: number }[]): string =>
  `${key}=${versions.map(({ value }) => value).join('|')}`;

/** Places servers on an ellipse, with the first at the back. */
function placesOf(state: PeerState, tall: boolean): ReadonlyMap<string, Floor> {
  const ids = [...state.peers.keys()];
  const [width, depth] = tall ? [2.75, 3.1] : [4.1, 2.35];
  return new Map(
    ids.map((id, at) => {
      const turn = (2 * Math.PI * at) / ids.length;
      const reach = ids.length === 1 ? 0 : 1;
      return [id, { x: reach * width * Math.sin(turn), z: -0.45 - reach * depth * Math.cos(turn) }];
    }),
  );
}

export function drawPeers(moment: PeersMoment, picture: PictureBuilder): void {
  const { state, tall } = moment;
  const places = placesOf(state, tall);
  picture.plate({ shape: 'rectangle', width: tall ? 8.6 : 11.6, depth: tall ? 9.3 : 7.7, radius: 1.3, dots: true });
  drawLinks(state, places, picture);
  for (const peer of state.peers.values()) drawPeer(moment, peer, places.get(peer.id)!, picture);
  drawPackets(moment, picture, {
    packetOf: ({ message, sentUs, dueUs }) =>
      isQuick(dueUs - sentUs, moment) ? null : packetOf(moment, places, message),
    lostLabel: moment.text('replication.dropped'),
  });
}

function drawLinks(state: PeerState, places: ReadonlyMap<string, Floor>, picture: PictureBuilder): void {
  const all = [...state.peers.values()];
  for (const [at, one] of all.entries())
    for (const other of all.slice(at + 1)) {
      const live =
        one.up && other.up && !isCut(state.network, one.id, other.id) && !isCut(state.network, other.id, one.id);
      picture.link({
        id: `${one.id}-${other.id}`,
        from: places.get(one.id)!,
        to: places.get(other.id)!,
        trim: 0.7,
        state: live ? 'live' : 'blocked',
        role: live ? roleOfPeer(state, one) : 'link',
      });
    }
}

function drawPeer(
  { state, text, name, selected, tall }: PeersMoment,
  peer: Peer,
  at: Floor,
  picture: PictureBuilder,
): void {
  const { id, up } = peer;
  const role = roleOfPeer(state, peer);
  const scale = state.peers.size > 5 ? 0.76 : 0.94;
  const behind = behindOf(state, peer);
  const conflicts = keys.filter((key) => copyOf(peer, key).length > 1);
  const pitch = (tall && state.peers.size < 6 ? 1.02 : 0.84) * scale;
  const z = at.z + 1.02 * scale;
  offsetLane(picture, {
    id,
    x: at.x - 1.5 * pitch,
    z,
    first: 1,
    role: role === 'primary' ? 'primary' : 'replica',
    pitch,
    entries: true,
    ...(up ? {} : { dim: true }),
    cells: keys.map((key) => {
      const copy = copyOf(peer, key);
      return copy.length === 0
        ? { state: 'free', text: '' }
        : {
            state: behind.includes(key) ? 'received' : 'applied',
            // The note below names the key.
            text: tall && copy.length > 1 ? copy.map(({ value }) => value).join('|') : copyWords(key, copy),
            ...(copy.length > 1 ? { role: 'fail' } : {}),
          };
    }),
  });
  const copies = keys.filter((key) => copyOf(peer, key).length > 0).map((key) => copyWords(key, copyOf(peer, key)));
  const word = text(role === 'primary' ? 'replication.leader' : `role.${role}`);
  picture.node({
    id,
    role,
    ...at,
    scale,
    inlay: name(id),
    ...(role === 'frozen' ? { body: 'drums' } : {}),
    caption: '',
    badge: word,
    spoken: text('replication.peer.spoken', {
      standing: word,
      copies: copies.join(text.comma) || text('replication.peer.empty'),
    }),
    ...(selected === id ? { selected: true } : {}),
  });
  const note = noteOf({ state, text }, peer, behind, conflicts);
  if (note !== '')
    picture.label({
      id: `${id}/note`,
      node: id,
      at: { x: at.x, y: 0, z: z + 0.34 },
      text: note,
      role: conflicts.length > 0 && up ? 'fail' : 'text',
      priority: 26,
      side: 'below',
      ground: 'pill',
    });
}

/** The most important note about a server: conflicts, then hints, then stale keys. */
function noteOf(
  { state, text }: Pick<PeersMoment, 'state' | 'text'>,
  peer: Peer,
  behind: readonly string[],
  conflicts: readonly string[],
): string {
  if (!peer.up) return '';
  if (conflicts.length > 0) return text('replication.peer.conflict', { keys: conflicts.join(text.comma) });
  const hints = hintsOf(peer);
  if (hints > 0)
    return text(state.config.mode === 'leaderless' ? 'replication.peer.hints' : 'replication.peer.to-send', {
      count: hints,
    });
  return behind.length > 0 ? text('replication.peer.behind', { keys: behind.join(text.comma) }) : '';
}

const SHAPES = { store: 'cube', stored: 'ball', query: 'octahedron', copy: 'card' } as const;

function packetOf(moment: PeersMoment, places: ReadonlyMap<string, Floor>, message: PeerMessage): Packet {
  return {
    shape: SHAPES[message.kind],
    role: message.kind === 'stored' || message.kind === 'copy' ? 'replica' : 'primary',
    from: places.get(message.from),
    to: places.get(message.to),
    spoken: messageOf(message, moment),
  };
}

/** Describes a message in one line. */
export function messageOf(message: PeerMessage, { text, name }: Sight): string {
  const copies =
    'versions' in message && message.versions.length > 0
      ? copyWords(message.key, message.versions)
      : `${message.key}: ${text('replication.peer.empty')}`;
  return text('replication.message-spoken', {
    what: text(`replication.message.${message.kind}`, { copies, key: message.key }),
    from: name(message.from),
    to: name(message.to),
  });
}
