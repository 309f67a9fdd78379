/** A dropped message explains what follows it, so the last one stays between the two nodes. */
import type { Protocol } from '../../../models/protocol/definition.ts';
import { large, layoutOf } from '../drawing/layout.ts';
import { drawMessages } from '../drawing/messages.ts';
import { drawSystem } from '../drawing/system.ts';
import { requestReply } from './request-reply.ts';
import type { ProtocolPicture } from './whole.ts';

export const lostMessage = (protocol: Protocol): ProtocolPicture => ({
  ...requestReply(protocol),
  draw(moment, picture) {
    const layout = layoutOf(protocol, moment, large);
    const dropped = moment.state.network.lost.filter(
      ({ reason, message }) => reason === 'dropped' && !message.background,
    );
    drawSystem(protocol, moment, layout, picture);
    drawMessages(moment, layout, picture, dropped.at(-1));
  },
  follows: true,
});
