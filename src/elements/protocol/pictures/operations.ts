/** Whether operations overlap: a row for each client, with its latest operations on a time axis. */
import type { Protocol } from '../../../models/protocol/definition.ts';
import { regular } from '../drawing/layout.ts';
import { drawOperations, fitsRows } from '../drawing/operations.ts';
import type { ProtocolPicture } from './whole.ts';

export const operations = (protocol: Protocol): ProtocolPicture => ({
  sizing: regular,
  omits: ['timers', 'log'],
  draw: (moment, picture) => drawOperations(protocol, moment, picture),
  limit: { fits: (moment) => fitsRows(protocol, moment), text: 'protocol.limit.three-rows', otherwise: 'messages' },
});
