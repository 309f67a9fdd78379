/** What the nodes say to each other, and the result of each operation. */
import type { Protocol } from '../../../models/protocol/definition.ts';
import { whole } from './whole.ts';
import type { ProtocolPicture } from './whole.ts';

export const messages = (protocol: Protocol): ProtocolPicture => ({
  ...whole(protocol),
  omits: ['timers', 'log'],
  isCropped: true,
  follows: true,
});
