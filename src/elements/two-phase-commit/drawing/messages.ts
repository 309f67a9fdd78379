/** Draws the messages in flight, which only a live diagram has. */
import type { Message } from '../../../models/two-phase-commit/state.ts';
import { along } from '../../../scene/kits/polyline.ts';
import type { Floor, PictureBuilder } from '../../../scene/picture.ts';
import { trimmedLine } from '../../../scene/shapes.ts';
import { drawPackets } from '../../../story/picture/packets.ts';
import type { Packet, PacketLook } from '../../../story/picture/packets.ts';
import type { CommitMoment, Key } from '../two-phase-commit.types.ts';
import type { Layout } from './layouts.ts';
import { lostDecision } from './lost-decision.ts';

export function drawMessages(moment: CommitMoment, picture: PictureBuilder, layout: Layout): void {
  drawPackets(moment, picture, {
    packetOf: ({ message }, isLost) =>
      // The leader keeps writing to a crashed coordinator, whose disk these losses would cover.
      isLost && message.kind === 'store' ? null : packetOf(moment, layout, message),
    maxLost: 3,
    lasting: lostDecision(moment)?.envelope,
  });
}

/** The shape shows the kind of message. The colour shows whether it is for or against the transaction. */
function looksOf(message: Message): PacketLook {
  switch (message.kind) {
    case 'prepare':
      return { shape: 'octahedron', role: 'primary' };
    case 'vote':
      return { shape: 'ball', role: message.yes ? 'ok' : 'fail', scale: 1.5 };
    case 'decision':
      return { shape: 'cube', role: message.decision === 'commit' ? 'ok' : 'fail' };
    case 'inquiry':
      return { shape: 'octahedron', role: 'warn' };
    case 'ack':
      return { shape: 'ball', role: 'replica' };
    default:
      return { shape: 'card', role: 'primary', scale: 0.7 };
  }
}

/** Describes a message, such as `Commit t1`. */
export function kindOf(message: Message, { text }: Pick<CommitMoment, 'text'>): string {
  const key: Key<'kind.'> =
    message.kind === 'vote'
      ? `vote-${message.yes ? 'yes' : 'no'}`
      : message.kind === 'decision'
        ? message.decision
        : message.kind;
  return text(`two-phase-commit.kind.${key}`, 'transaction' in message ? { transaction: message.transaction } : {});
}

function packetOf(moment: CommitMoment, layout: Layout, message: Message): Packet {
  const { state, text, name } = moment;
  const { coordinators } = state;
  // A participant stands in front of its link, and hides the end of it.
  const endOf = (id: string, other: string): Floor =>
    along(
      [layout.places.get(id)!, layout.places.get(other)!],
      !coordinators.has(id) && coordinators.has(other) ? 0.15 : 0,
    );
  const from = endOf(message.from, message.to);
  const to = endOf(message.to, message.from);
  // Messages stay apart and in sight at the coordinator, where their paths meet.
  const clear =
    coordinators.has(message.from) !== coordinators.has(message.to) && trimmedLine(from, to, 1.5 * layout.scale);
  return {
    ...looksOf(message),
    // Outside the links, which would strike through it.
    labelSide: from.x + to.x < 0 ? 'left' : 'right',
    from: clear && coordinators.has(message.from) ? clear.from : from,
    to: clear && coordinators.has(message.to) ? clear.to : to,
    spoken: text('two-phase-commit.message-spoken', {
      kind: kindOf(message, moment),
      from: name(message.from),
      to: name(message.to),
    }),
  };
}
