/** Draws a protocol's messages. */
import type { Envelope } from '../../../models/kernel/network-state.ts';
import type { Packet as ProtocolMessage } from '../../../models/protocol/state.ts';
import { crossing } from '../../../scene/cracks.ts';
import type { Floor, PictureBuilder } from '../../../scene/picture.ts';
import { shows } from '../../../story/picture/layers.ts';
import { drawPackets } from '../../../story/picture/packets.ts';
import type { Packet } from '../../../story/picture/packets.ts';
import { withNames } from '../../../story/text/node-names.ts';
import { describePacket, lookOfPacket } from '../appearance.ts';
import type { ProtocolMoment } from '../appearance.ts';
import type { Layout } from './layout.ts';
import { cracksOf } from './links.ts';
import { stopped } from './system.ts';

const maxPackets = 150;
const maxTrails = 24;

const batchOf = ({ message, sentUs }: Envelope<ProtocolMessage>): string => `${message.from} ${message.to} ${sentUs}`;

/** Moves a path a little to the side by message type, so that different messages sent together do not hide each other. */
function laneBetween(from: Floor, to: Floor, typeIndex: number, scale: number): readonly [Floor, Floor] {
  const dx = to.x - from.x;
  const dz = to.z - from.z;
  const offset = (0.2 * scale * (((typeIndex + 1) % 3) - 1)) / (Math.hypot(dx, dz) || 1);
  const moved = ({ x, z }: Floor): Floor => ({ x: x - dz * offset, z: z + dx * offset });
  return [moved(from), moved(to)];
}

/** @param lasting - A lost message that stays in view. */
export function drawMessages(
  live: ProtocolMoment,
  layout: Layout,
  picture: PictureBuilder,
  lasting?: Envelope<ProtocolMessage>,
): void {
  const moment = stopped(live);
  const { state, name } = moment;
  const cracks = cracksOf(state, layout);
  const foreground = [...state.network.inFlight.values()].filter(({ message }) => !message.background).length;
  // Background traffic gets the room that is left.
  const room = { foreground: maxPackets, background: shows(moment, 'background') ? maxPackets - foreground : 0 };
  const types = new Map<string, Set<string>>();
  for (const envelope of [...state.network.inFlight.values(), ...state.network.lost])
    types.set(batchOf(envelope), (types.get(batchOf(envelope)) ?? new Set<string>()).add(envelope.message.body.type));
  const packetOf = (envelope: Envelope<ProtocolMessage>, isLost: boolean): Packet | null => {
    const { message } = envelope;
    const { background, body } = message;
    if (message.from === message.to || room[background ? 'background' : 'foreground']-- <= 0) return null;
    const start = layout.places.get(message.from)!;
    const end = layout.places.get(message.to)!;
    const isAlone = types.get(batchOf(envelope))?.size === 1;
    const [from, to] = isAlone ? [start, end] : laneBetween(start, end, state.types.indexOf(body.type), layout.scale);
    return {
      ...lookOfPacket(state, message),
      from,
      to,
      ...(message.cargo && { body: message.cargo, cargo: 'none' }),
      // The long trail of a lost message would double its link.
      plain: background === true || (isLost && shows(moment, 'links')) || foreground > maxTrails,
      ...layout.sizing.packet,
      // A message must not be larger than a node.
      scale: Math.min(layout.sizing.packet.scale, 0.35 + 0.65 * layout.scale) * (background ? 0.65 : 1),
      ...(!background && { label: withNames(message.label, name) }),
      spoken: describePacket(message, moment),
    };
  };
  drawPackets(moment, picture, { packetOf, lasting, wallAt: (from, to) => crossing(from, to, cracks) });
}
