import { definition } from '../../models/causal-broadcast/definition.js';
import { figures } from './stories/figures.ts';
import { strings } from '../../languages/en/causal-broadcast.ts';
import { builtInProtocol } from '../protocol/built-in.ts';
import type { ProtocolConcept } from '../protocol/protocol.concept.ts';
import { withTimelines } from '../protocol/timelines/with-timelines.ts';
import { captions } from './stories/conditions.ts';
import { conversation } from './conversation.ts';
import { status } from './status.ts';

const plain = builtInProtocol('causal-broadcast', {
  definition: { ...definition, status },
  figures,
  // The first figure needs a third node.
  intro: ({ nodes }) => (nodes === 2 ? 'fifo-order' : undefined),
  strings,
});

export const concept: ProtocolConcept = { ...withTimelines(plain, { conversation }), captions };
