/** How `<ds-sequence>` draws a protocol, using the author's own labels, marks and operations. */
import type { Protocol } from '../../models/protocol/definition.ts';
import { isRunning, presentIn } from '../../models/protocol/state.ts';
import type { Member, Packet, ProtocolState } from '../../models/protocol/state.ts';
import type { ProtocolColor } from '../../models/protocol/types.ts';
import type { Lane, Notation } from '../../story/notation.ts';
import { colorRoles, lookOfPacket, sceneRoleOf, titleOf } from './appearance.ts';

function laneOf(protocol: Protocol, member: Member): Lane {
  const lane = { id: member.id, role: sceneRoleOf(protocol, member) };
  // Each line is translated by itself.
  const text = `${member.label.text}\n${member.label.badge}`.trim();
  return isRunning(member) && text ? { ...lane, label: 'custom-state', values: { text } } : lane;
}

const remark: Notation['remark'] = (type, { node: lane, text = '', id, color, join, invariant }) => {
  const words = { label: 'custom-mark', values: { text: String(text) } } as const;
  switch (type) {
    case 'protocol.mark':
      return {
        kind: 'dot',
        lane,
        role: color ? colorRoles[color as ProtocolColor] : 'text',
        key: join as string | undefined,
        ...words,
      };
    case 'protocol.begin':
    case 'protocol.end':
      return { kind: 'bar', lane, role: 'client', key: String(id), ...words };
    case 'protocol.join':
      return { kind: 'event', lane, role: 'text', label: 'joins' };
    case 'protocol.leave':
      return { kind: 'event', lane, role: 'text', label: 'leaves' };
    case 'protocol.violation':
      return { kind: 'alarm', role: 'fail', label: 'violated', values: { invariant: titleOf(String(invariant)) } };
    default:
      return null;
  }
};

export const notationOf = (protocol: Protocol): Notation<ProtocolState, Packet> => ({
  maxLabels: 36,
  // The author decides which messages are background traffic.
  maxArrows: 160,
  lanes: (state) => presentIn(state).map((member) => laneOf(protocol, member)),
  message(packet, state) {
    const { from, to, body, background, label: text } = packet;
    const { role } = lookOfPacket(state, packet);
    return from === to
      ? null
      : { role, weight: background ? 'routine' : 'story', type: body.type, label: 'custom-message', values: { text } };
  },
  remark,
});
