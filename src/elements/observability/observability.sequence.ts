/** How `<ds-sequence>` draws observed services: each request is an exchange, and telemetry is routine. */
import { collectorId } from '../../models/observability/state.ts';
import type { Message, ObservabilityState } from '../../models/observability/state.ts';
import { responseStyle, roleWhileUp } from '../../story/notation.ts';
import type { MessageStyle, Notation } from '../../story/notation.ts';

function styleOf(message: Message): MessageStyle {
  switch (message.kind) {
    case 'call':
      return { role: 'service', weight: 'traffic', label: 'request', exchange: String(message.request) };
    case 'answer':
      return { ...responseStyle(message.status, 'service'), exchange: String(message.request) };
    case 'export':
      return { role: 'collector', weight: 'routine', label: 'telemetry' };
    case 'export-answer':
      return message.ok
        ? { role: 'collector', weight: 'routine', label: 'ack' }
        : { role: 'fail', weight: 'story', label: 'rejected' };
  }
}

export const notation: Notation<ObservabilityState, Message> = {
  types: 'request response error connection-failed telemetry ack rejected',
  lanes: ({ services, collector }) => [
    ...[...services].map(([id, service]) => ({ id, role: roleWhileUp(service, 'service') })),
    { id: collectorId, role: roleWhileUp(collector, 'collector') },
  ],
  message: styleOf,
};
