/** How `<ds-sequence>` draws a system: one traced request at a time, with a lifeline for each part. */
import { dropped } from '../../models/system/limits.ts';
import type { Message, SystemState } from '../../models/system/state.ts';
import { responseStyle, roleWhileUp } from '../../story/notation.ts';
import type { Lane, MessageStyle, Notation } from '../../story/notation.ts';
import { roleOfKind } from './drawing/bodies.ts';

function lanes({ config, nodes }: SystemState): readonly Lane[] {
  return config.nodes.map(({ id, kind }, index) => {
    if (kind === 'clients') return { id, role: roleOfKind({ kind }) };
    const { replicas } = nodes[index]!;
    const addresses = replicas.map((replica) => replica.id);
    const running = replicas.filter(({ up, isLeaving }) => up && !isLeaving);
    // Without replicas, it is out of service, but has not crashed.
    if (config.nodes[index]!.replicas === 0) return { id, role: 'down', addresses };
    const frozen = running.every(({ frozenSinceUs }) => frozenSinceUs !== null);
    return {
      id,
      role: roleWhileUp({ up: running.length > 0, frozen }, roleOfKind({ kind })),
      addresses,
    };
  });
}

function styleOf({ call, answer, hit }: Message, { calls, config }: SystemState): Omit<MessageStyle, 'weight'> {
  if (answer === undefined)
    return call.attempt > 1
      ? { role: 'warn', label: 'retry', values: { number: call.attempt - 1 } }
      : {
          role: 'client',
          label: call.headers?.row ? 'outbox' : call.by < 0 ? 'one-way' : call.writes ? 'write' : 'request',
        };
  if (!calls.has(call.id)) return { role: 'idle', label: 'too-late' };
  const isCache = config.nodes[config.links[call.link]!.to]!.kind === 'cache';
  if (answer === 200 && isCache && hit !== undefined) return { role: 'backend', label: hit ? 'hit' : 'miss' };
  return responseStyle(answer, 'backend');
}

export const notation: Notation<SystemState, Message> = {
  types: 'request write one-way outbox retry response hit miss error connection-failed too-late',
  lanes,
  message(message, state) {
    const { id, origin = 0 } = message.call;
    const traced = message.call.traced || origin;
    // A call that the simulator dropped got no response from the system.
    return traced === 0 || message.answer === dropped
      ? null
      : { ...styleOf(message, state), weight: 'story', exchange: `r${traced}`, call: id };
  },
  thickMeans: 'thick-call',
  changesRarely: true,
  restylesOnArrival: true,
  followsRequest: true,
};
