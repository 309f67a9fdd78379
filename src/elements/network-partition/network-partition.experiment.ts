/** Explains the states that only a reader's experiment leads to, and that no caption covers. */
import { primariesOf } from '../../models/network-partition/state.ts';
import type { PartitionNode, PartitionState } from '../../models/network-partition/state.ts';
import type { Sentence } from '../../story/concept.ts';
import type { PartitionMoment } from './network-partition.types.ts';
import { isSevered } from '../../models/kernel/network-state.ts';
import { tilesOf } from '../../models/network-partition/views.ts';
import { ownConfirmation } from '../../story/own-write.ts';
import { allOf } from '../../story/text/lists.ts';
import { valueName } from '../../story/text/node-names.ts';
import { leadWith, naming } from '../../story/text/status.ts';
import type { Effect } from '../../story/text/status.ts';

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
  if (setting === 'latency') return text('network-partition.latency-rest', { ms: config.latencyUs / 1000 });
  if (flapping && !wall) return text('network-partition.note.down');

  if (config.policy !== 'fencing-token') return undefined;

  const holder = nodes.get(lock.holder ?? '');
  const matters = setting === 'lease' || action === 'acquire' || !holder?.up || holder.frozen;
  return matters && lock.leaseEndsUs > nowUs
    ? text('network-partition.lease-rest', { ms: config.leaseUs / 1000 })
    : undefined;
}

/** Says that the node which confirmed the reader's write holds the value of another write now. */
function replacedWords(moment: PartitionMoment): string | undefined {
  const { state, text, name, last } = moment;
  const { resolve, crdt } = state.config;
  const writeOf = (value: unknown) =>
    last?.('partition.write', ({ data }) => data['accepted'] === true && data['value'] === String(value));
  const own = ownConfirmation(moment, ({ args, timeUs }) => {
    const event = writeOf(args?.['value']);
    return event && event.timeUs >= timeUs ? event : null;
  });
  if (!own || (resolve === 'crdt' && crdt !== 'lww-register')) return undefined;

  const { key, value } = own.data;
  const held = tilesOf(state.nodes.get(own.node!)!).flatMap((tile) => (tile.key === key ? tile.value : []));
  // A value that the application has merged comes from no write, and may still contain the reader's.
  if (held.includes(String(value)) || held.length === 0 || (resolve === 'app' && !held.some(writeOf))) return undefined;
  const kept = held.map((each) => valueName(name, each)).join(text.comma);
  return text('network-partition.own-replaced', { value: valueName(name, value), kept });
}

/** Names the clients that are cut off from the only primary, while the nodes have no trouble with each other. */
function clientCutSentence({ state, text, name }: PartitionMoment): Sentence | null {
  const [primary, rival] = primariesOf(state);
  const isTroubled = ({ id, up, frozen }: PartitionNode): boolean => !up || frozen || isSevered(state, id, primary!.id);
  if (!primary || rival || [...state.nodes.values()].some(isTroubled)) return null;

  const names = [...state.clients.keys()].filter((id) => isSevered(state, id, primary.id)).map((id) => name(id));
  if (names.length === 0) return null;
  return {
    strong: text('network-partition.client-cut', { names: allOf(names, text), count: names.length }),
    rest: text('network-partition.client-cut-rest'),
  };
}

export function experimentSentence(moment: PartitionMoment, system: Effect): Effect {
  const { state, text, name } = moment;
  const id = serviceDown(state);
  if (id)
    return naming('crash', [id], {
      strong: text('network-partition.service-down', { name: name(id) }),
      rest: text(`network-partition.service-down.${id}`),
    });

  const usual: Effect = clientCutSentence(moment) ?? system;
  const fate = hasTimedOut(moment) ? text('network-partition.timed-out') : replacedWords(moment);
  if (fate) return leadWith(fate, { ...usual, rest: '' });
  return { ...usual, rest: reason(moment) ?? usual.rest };
}
