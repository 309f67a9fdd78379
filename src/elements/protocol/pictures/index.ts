import type { Protocol } from '../../../models/protocol/definition.ts';
import { presentIn } from '../../../models/protocol/state.ts';
import type { ImpliedPicture } from '../../../story/concept.ts';
import { includesNode } from '../../../story/picture/layers.ts';
import type { ProtocolMoment } from '../appearance.ts';
import { exchange } from './exchange.ts';
import { lostMessage } from './lost-message.ts';
import { messages } from './messages.ts';
import { operations } from './operations.ts';
import { requestReply } from './request-reply.ts';
import { whole } from './whole.ts';

export const picturesOf = (protocol: Protocol) => ({
  whole: whole(protocol),
  messages: messages(protocol),
  exchange: exchange(protocol),
  'request-reply': requestReply(protocol),
  'lost-message': lostMessage(protocol),
  operations: operations(protocol),
});

export const impliedPicture: ImpliedPicture<ProtocolMoment> = ({ follows }, moment) =>
  follows && presentIn(moment.state).filter(({ id }) => includesNode(moment, id)).length === 2
    ? 'lost-message'
    : 'exchange';
