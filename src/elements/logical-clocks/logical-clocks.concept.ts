import { definition } from '../../models/logical-clocks/definition.js';
import { figures } from './stories/figures.ts';
import { strings } from '../../languages/en/logical-clocks.ts';
import { builtInProtocol } from '../protocol/built-in.ts';
import type { ProtocolConcept } from '../protocol/protocol.concept.ts';
import { withTimelines } from '../protocol/timelines/with-timelines.ts';
import { captions } from './stories/conditions.ts';
import { timestamps, causes } from './events.ts';
import { status } from './status.ts';

const plain = builtInProtocol('logical-clocks', {
  definition: { ...definition, status },
  figures,
  // The first figure needs a third node.
  intro: ({ nodes }) => (nodes === 2 ? 'round-trip' : undefined),
  strings,
});

export const concept: ProtocolConcept = { ...withTimelines(plain, { timestamps, causes }), captions };
