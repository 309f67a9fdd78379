import { definition } from '../../models/chandy-lamport/definition.js';
import { figures } from './stories/figures.ts';
import { strings } from '../../languages/en/chandy-lamport.ts';
import { builtInProtocol } from '../protocol/built-in.ts';
import type { ProtocolConcept } from '../protocol/protocol.concept.ts';
import { withTimelines } from '../protocol/timelines/with-timelines.ts';
import { captions } from './stories/conditions.ts';
import { recording } from './recording.ts';
import { status } from './status.ts';

const plain = builtInProtocol('chandy-lamport', {
  definition: { ...definition, status },
  figures,
  strings,
});

export const concept: ProtocolConcept = { ...withTimelines(plain, { recording }), captions };
