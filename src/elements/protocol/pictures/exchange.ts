/** The messages between a few nodes, and what each of them holds as a result. */
import type { Protocol } from '../../../models/protocol/definition.ts';
import { few, hasArrows, large, placedIn } from '../drawing/layout.ts';
import { messages } from './messages.ts';
import { whole } from './whole.ts';
import type { ProtocolPicture } from './whole.ts';

export const exchange = (protocol: Protocol): ProtocolPicture => ({
  ...messages(protocol),
  ...whole(protocol, large),
  limit: {
    fits: (moment) => placedIn(moment).length <= few && !hasArrows(protocol),
    text: 'protocol.limit.three-nodes',
    otherwise: 'messages',
  },
});
