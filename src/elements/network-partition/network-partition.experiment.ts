/** Explains the states that only a reader's experiment leads to, and that no caption covers. */
import { primariesOf } from '../../models/network-partition/state.ts';
import type { PartitionState } from '../../models/network-partition/state.ts';
import type { Sentence } from '../../story/concept.ts';
import type { PartitionMoment } from './network-partition.types.ts';

/** A service that the policy needs, and that is down. */
function serviceDown({ config: { policy }, fencer, lock, storage }: PartitionState) {
  if (policy === 'stonith') return !fencer.up && 'f1';
  return policy === 'fencing-token' && ((!storage.up && 's1') || (!lock.up && 'l1'));
}

/** A write that no node takes causes no event, so only its timeout tells. */
function hasTimedOut({ state, last, readerActions }: PartitionMoment): boolean {
  const { action, args, timeUs } = readerActions!.at(-1)!;
  if (action !== 'write' || [...state.clients.values()].some(({ outstanding }) => outstanding.size > 0)) return false;
  // A removal from a set is reported without its minus sign.
  return !last?.(
    'partition.write',
    ({ data, timeUs: atUs }) =>
      atUs >= timeUs && String(args?.['value'] ?? data['value']).includes(String(data['value'])),
  );
}

/** What the system is waiting for, or what the reader's latest setting means. */
function reason({ state, text, nowUs, readerActions }: PartitionMoment): string | undefined {
  const { config, lock, nodes, flapping, wall } = state;
  const { action, args } = readerActions!.at(-1)!;
  const setting = args?.['name'];
  if (setting === 'detectTimeout') return text('network-partition.timeout-rest', { ms: config.detectTimeoutUs / 1000 });
  if (flapping && !wall) return text('network-partition.note.down');

  if (config.policy === 'fencing-token') {
    const holder = nodes.get(lock.holder ?? '');
    const matters = setting === 'lease' || action === 'acquire' || !holder?.up || holder.frozen;
    return matters && lock.leaseEndsUs > nowUs
      ? text('network-partition.lease-rest', { ms: config.leaseUs / 1000 })
      : undefined;
  }

  const isElecting = [...nodes.values()].some(
    ({ up, frozen, volatile }) => up && !frozen && volatile.role === 'candidate',
  );
  return isElecting && !wall && primariesOf(state).length === 0 ? text('network-partition.electing') : undefined;
}

export function experimentSentence(moment: PartitionMoment, usual: Sentence): Sentence {
  const { state, text, name } = moment;
  const id = serviceDown(state);
  if (id)
    return {
      strong: text('network-partition.service-down', { name: name(id) }),
      rest: text(`network-partition.service-down.${id}`),
    };
  if (hasTimedOut(moment)) return { strong: text('network-partition.timed-out'), rest: usual.strong };
  return { ...usual, rest: reason(moment) ?? usual.rest };
}
