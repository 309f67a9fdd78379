/** How `<ds-sequence>` draws load balancing. Errors and failed health checks are the most prominent messages. */
import type { LoadBalancerState, Message } from '../../models/load-balancer/state.ts';
import { clientsLane, responseStyle, roleWhileUp } from '../../story/notation.ts';
import type { Lane, MessageStyle, Notation } from '../../story/notation.ts';
import { roleOf } from './drawing/backends.ts';

function backendLanes(state: LoadBalancerState): readonly Lane[] {
  return [...state.backends].map(([id, backend]) => {
    const role = roleOf(state, backend);
    return {
      id,
      role,
      ...(role === 'down' && { label: 'out-of-rotation' }),
      ...(role === 'draining' && { label: 'drains' }),
    };
  });
}

function styleOf(message: Message): MessageStyle {
  const exchange = String(message.id);
  switch (message.kind) {
    case 'request':
    case 'forward':
      return { role: 'client', weight: 'traffic', label: message.kind, exchange };
    case 'answer':
    case 'reply':
      return { ...responseStyle(message.status, 'backend'), exchange };
    case 'probe':
      return { role: 'probe', weight: 'routine', label: 'probe' };
    case 'probe-answer':
      return message.ok
        ? { role: 'probe', weight: 'routine', label: 'response' }
        : { role: 'fail', weight: 'story', label: 'probe-failed' };
  }
}

export const notation: Notation<LoadBalancerState, Message> = {
  types: 'request forward response error connection-failed probe probe-failed',
  lanes: (state) => [
    clientsLane(state.clients.keys()),
    ...[...state.balancers].map(([id, balancer]) => ({ id, role: roleWhileUp(balancer, 'balancer') })),
    ...backendLanes(state),
  ],
  message: styleOf,
  names: { clients: 'sequence.clients' },
};
