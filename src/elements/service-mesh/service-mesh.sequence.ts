/** How `<ds-sequence>` draws a service mesh. Retries, errors and control plane messages are the most prominent. */
import type { Message } from '../../models/service-mesh/messages.ts';
import type { Host, ServiceMeshState } from '../../models/service-mesh/state.ts';
import type { Role } from '../../scene/picture.ts';
import { responseStyle, roleWhileUp } from '../../story/notation.ts';
import type { Lane, MessageStyle, Notation } from '../../story/notation.ts';
import { statusOf } from './drawing/hosts.ts';

function hostLane(state: ServiceMeshState, host: Host, nowUs: number): Lane {
  const status = statusOf(state, host, nowUs);
  if (status === 'ejected') return { id: host.id, role: status, label: 'ejected' };
  return { id: host.id, role: status === 'crashed' || status === 'frozen' ? status : 'service' };
}

function lanes(state: ServiceMeshState, nowUs: number): readonly Lane[] {
  const lane = (id: string, up: boolean, role: Role): Lane => ({
    id,
    role: roleWhileUp({ up, frozen: state.frozen.has(id) }, role),
  });
  return [
    lane('p1', state.plane.up, 'control-plane'),
    ...[...state.hosts.values()].map((host) => hostLane(state, host, nowUs)),
    ...(state.config.mode === 'ambient' ? [...state.proxies].map(([id, { up }]) => lane(id, up, 'sidecar')) : []),
  ];
}

function styleOf(message: Message, { calls }: ServiceMeshState): MessageStyle {
  const role = 'plain' in message && message.plain ? 'warn' : 'sidecar';
  const exchange = 'call' in message ? calls.get(message.call)?.request : undefined;
  const rejected: MessageStyle = { role: 'fail', weight: 'story', label: 'rejected' };
  switch (message.kind) {
    case 'call':
    case 'attempt':
      return message.kind === 'attempt' && message.attempt > 1
        ? { role, weight: 'story', label: 'retry', values: { number: message.attempt - 1 }, exchange }
        : { role, weight: 'traffic', label: 'request', exchange };
    case 'answer':
    case 'reply':
      return { ...responseStyle(message.status, role), exchange };
    case 'hello':
      return { role, weight: 'story', label: 'handshake' };
    case 'welcome':
      return message.reason === null ? { role, weight: 'story', label: 'confirmed' } : rejected;
    case 'push':
      return { role, weight: 'story', label: 'configuration', values: { version: message.version } };
    case 'ack':
      return message.ok ? { role: 'ok', weight: 'routine', label: 'ack' } : rejected;
    case 'csr':
      return { role, weight: 'story', label: 'certificate-request' };
    case 'cert':
      return { role: 'ok', weight: 'story', label: 'certificate' };
  }
}

export const notation: Notation<ServiceMeshState, Message> = {
  types:
    'request retry response error connection-failed rejected handshake confirmed configuration ack certificate-request certificate',
  lanes,
  message: styleOf,
};
