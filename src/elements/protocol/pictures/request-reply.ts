/** What requests between the first two nodes do to each of them. */
import type { Protocol } from '../../../models/protocol/definition.ts';
import { exchange } from './exchange.ts';
import type { ProtocolPicture } from './whole.ts';

export const requestReply = (protocol: Protocol): ProtocolPicture => ({
  ...exchange(protocol),
  omits: ['timers', 'log', 'n3'],
  follows: false,
});
