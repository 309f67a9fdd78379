/**
 * Checks the answers that `follow` shows next to a node against the delivered messages or the stored state. Each row
 * pairs a pattern for the English text with a check. An answer without a row fails.
 */
import type { ModelEvent } from '../../../../src/models/kernel/model.ts';
import type { Answer, Concept } from '../../../../src/story/concept.ts';
import { ungrouped } from './tally.ts';
import { answersOf } from './following.ts';
import type { View } from './following.ts';

/** Untyped, because the rows cover many models and read only a field or two of each. */
// eslint-disable-next-line @typescript-eslint/no-explicit-any
export type Loose = any;

interface Evidence {
  readonly node: string;
  readonly state: Loose;
  readonly arrived: readonly Loose[];
  /** Newest first. */
  readonly events: readonly ModelEvent[];
  /** Whether a message of this kind has reached the node. */
  readonly got: (kind: string, matches: (message: Loose) => boolean) => boolean;
}

type Row = readonly [pattern: RegExp, isTrue: (evidence: Evidence, ...groups: string[]) => boolean];

const valuesOf = ({ versions }: Loose): string => versions.map(({ value }: Loose) => value).join(' | ');
const told = ({ events, node }: Evidence, type: string, matches: (data: Loose) => boolean): boolean =>
  events.some((event) => event.type === type && event.node === node && matches(event.data));

const hasCommitOnDisk = ({ state, node }: Evidence): boolean =>
  [...state.coordinators.get(node).disk.decisions.values()].some(({ decision }: Loose) => decision === 'commit');

/** How often the newest transaction's decision was sent to the node, and how often it was lost. */
function decisionsTo({ state: { network, transactions }, node, arrived }: Evidence) {
  const newest = [...transactions.keys()].at(-1);
  const isOwn = ({ kind, to, transaction }: Loose) => kind === 'decision' && to === node && transaction === newest;
  const own = (envelopes: Loose[]): Loose[] => envelopes.map(({ message }) => message).filter(isOwn);
  const lost = own(network.lost);
  const underWay = own([...network.inFlight.values(), ...[...network.waiting.values()].flat()]);
  return { lost: lost.length, sent: new Set([...lost, ...underWay, ...arrived.filter(isOwn)]).size };
}

const isSound = ({ groups, cutLinks }: Loose, machines: readonly Loose[]): boolean =>
  groups === null && cutLinks.size === 0 && machines.every(({ up, frozen }) => up && !frozen);

/** Whether the register's last fault has been repaired since the client's last request. */
function isStoreRepaired({ state, events, node }: Evidence): boolean {
  const asked = events.findIndex(({ type, data }) => type === 'cap.request' && data['client'] === node);
  return (
    isSound(state.network, [...state.replicas.values()]) &&
    events.slice(0, asked).some(({ type }) => /^fault\.(heal|recover|thaw)$/.test(type))
  );
}

/** Whether nothing is broken, and a primary leads the newest epoch. */
function hasSoundPrimary({ state }: Evidence): boolean {
  const nodes: Loose[] = [...state.nodes.values()];
  const newest = Math.max(state.storage.highest, ...nodes.map(({ durable }) => durable.promised));
  return (
    isSound(state.network, [...nodes, state.storage]) &&
    nodes.some(({ volatile }) => volatile.role === 'primary' && volatile.epoch >= newest)
  );
}

/** Whether a Raft client's request for this command got a matching reply. */
const wasAnswered = ({ arrived, got }: Evidence, command: string, matches: (reply: Loose) => boolean): boolean =>
  arrived.some(
    (sent) =>
      sent.command === command && got('client-reply', (reply) => reply.request === sent.request && matches(reply)),
  );

/** Whether the store's error is about a write that some replica has stored. */
const isStoredWrite = ({ reason, call }: Loose): boolean => reason === 'no-write-quorum' && call.op === 'write';

// prettier-ignore
const rows: { readonly [slug: string]: readonly Row[] } = {
  'cap-theorem': [
    [/^(?:(\d+) left|.*?=(.*)) \(latest\)$/, ({ got, events }, count, value) =>
      got('client-reply', (reply) => reply.ok && reply.call.op === 'read' && valuesOf(reply) === (count || value) &&
        events.find(({ type, data }) => type === 'cap.response' && data['op'] === 'write' && data['key'] === reply.call.key)?.data['value'] === (count || value))],
    [/^Saved: (\d+) left$/, ({ got }, value) => got('client-reply', ({ ok, call }) => ok && call.value === value)],
    [/^(\d+) left( \(stale\))?$/, ({ got, arrived }, value, stale) =>
      got('client-reply', (reply) => reply.ok && valuesOf(reply) === value) &&
      (!stale || arrived.some(({ kind, ok, call }) => kind === 'client-reply' && ok && call.op === 'write' && call.value !== value))],
    [/^Saved: (.*?)=(.*)$/, ({ got }, key, value) => got('client-reply', ({ ok, call }) => ok && call.key === key && call.value === value)],
    [/^OK$/, ({ got }) => got('client-reply', ({ ok, call }) => ok && call.op === 'write')],
    [/^Rejected$/, ({ got }) => got('client-reply', (reply) => !reply.ok && !isStoredWrite(reply))],
    [/^Timeout(?:: outcome unknown)?$/, ({ got }) => got('client-reply', isStoredWrite)],
    [/^stale$/, ({ events, node }) => events.some(({ type, data }) => type === 'cap.response' && data['client'] === node && data['stale'] === true)],
    [/^Error: server is down$/, ({ got, state }) => got('client-reply', ({ reason, from }) => reason === 'down' && !state.replicas.get(from).up)],
    [/^Rejected: no quorum$/, (evidence) => evidence.got('client-reply', (reply) => /quorum/.test(reply.reason) && !isStoredWrite(reply)) && !isStoreRepaired(evidence)],
    [/^No answer$/, ({ state }) => state.stats.timedOut > 0],
    [/^(.*) is not set(?: \(stale\))?$/, ({ got }, key) => got('client-reply', (reply) => reply.ok && reply.call.key === key && valuesOf(reply) === '')],
    [/^(.*?)=(.*?)( \(stale\))?$/, ({ got, arrived }, key, value, stale) =>
      got('client-reply', (reply) => reply.ok && reply.call.key === key && valuesOf(reply) === value) &&
      (!stale || arrived.some(({ kind, ok, call }) => kind === 'client-reply' && ok && call.op === 'write' && call.key === key && call.value !== value))],
  ],
  'raft-cluster': [
    [/^Rejoined$/, ({ state, got }) => state.network.groups === null && got('append-entries', () => true)],
    [/^Waiting: (.*)$/, ({ state }, command) => [...state.client.outstanding.values()].some((each) => each.command === command)],
    [/^(.*): sold out$/, (evidence, command) => wasAnswered(evidence, command, ({ reason }) => reason === 'sold-out')],
    [/^Confirmed: (.*)$/, (evidence, command) => wasAnswered(evidence, command, ({ ok }) => ok)],
    [/^No answer$/, (evidence) => told(evidence, 'raft.client', ({ outcome }) => outcome === 'unknown')],
    [/^Rejected(?:: (.*))?$/, (evidence, why) =>
      evidence.node === 'c1'
        ? told(evidence, 'raft.client', ({ outcome }) => outcome === 'failed')
        : evidence.got('vote-reply', ({ granted, reason, term }) =>
            !granted && term >= evidence.state.members.get(evidence.node).node.durable.currentTerm && (!why || reason === why.replace('old ', 'older ').replace(' ', '-')))],
    [/^(\d+) (?:of \d+ votes?|votes?, needs (\d+))$/, ({ arrived, node, state }, votes, needed) => {
      const { currentTerm } = state.members.get(node).node.durable;
      if (needed && Number(needed) <= Number(votes)) return false;
      const voters = arrived.filter(({ kind, to, granted, term }) => kind === 'vote-reply' && to === node && granted && term === currentTerm);
      return Number(votes) <= 1 + new Set(voters.map(({ from }) => from)).size;
    }],
    [/^(\d+) entr(?:y|ies) discarded$/, (evidence, count) => told(evidence, 'raft.truncate', (data) => data.count === Number(count))],
    [/^(.*?)=(.*?)(?: \(stale\))?$/, (evidence, key, value) => wasAnswered(evidence, key, ({ ok, held }) => ok && (held?.value ?? '–') === value)],
  ],
  replication: [
    [/^Write (.*?)=(.*) (?:waits|is blocked)$/, ({ state, events }, key, value) => state.servers.get(state.primary).waiting.some(({ lsn }: Loose) =>
      events.some(({ type, data }) => type === 'replication.write' && data['lsn'] === lsn && data['key'] === key && data['value'] === value))],
    [/^Saved (.*?)=(.*) in (\d+) ms$/, ({ events }, key, value, ms) =>
      events.some(({ type, data }) => type === 'replication.confirm' && data['key'] === key && data['value'] === value && Math.abs(Number(data['latency']) - Number(ms)) <= 0.5)],
    [/^(Read|Stale read): (.*?)=(.*)$/, ({ events }, word, key, value) => {
      const read = events.find(({ type, data }) => type.endsWith('read') && 'key' in data);
      return read?.data['key'] === key && (read.data['value'] ?? '–') === value && (read.type === 'replication.read') === (word === 'Read');
    }],
    [/^Read: (\w+) had write (\d+)$/, ({ events }, server, lsn) =>
      events.some(({ type, node, data }) => type === 'replication.read' && node === server && data['seen'] === Number(lsn))],
    [/^Read: no write to miss$/, ({ events }) => events.some(({ type, data }) => type === 'replication.read' && data['lsn'] === 0)],
    [/^Write (\d+) (?:waits|is blocked)$/, ({ state }, lsn) => state.servers.get(state.primary).waiting.some((each: Loose) => each.lsn === Number(lsn))],
    [/^Write (\d+) confirmed in (\d+) ms$/, ({ events }, lsn, ms) =>
      events.some(({ type, data, timeUs }) => type === 'replication.confirm' && data['lsn'] === Number(lsn) &&
        events.some((write) => write.type === 'replication.write' && write.data['lsn'] === Number(lsn) && Math.abs((timeUs - write.timeUs) / 1000 - Number(ms)) <= 0.5))],
    [/^Stale read: (\w+) lacked write (\d+)$/, ({ events }, server, lsn) =>
      events.some(({ type, node, data }) => type === 'replication.stale-read' && node === server && Number(data['seen']) < Number(lsn))],
    [/^No answer$/, ({ events }) => events.filter(({ type }) => /^replication\.(write|confirm)$/.test(type))[0]?.type === 'replication.write'],
    [/^Write (.*) was not confirmed$/, ({ events }, said) => {
      const { type, data } = events.find((event) => /^replication\.(write|confirm)$/.test(event.type))!;
      return type === 'replication.write' && said === ('key' in data ? `${data['key']}=${data['value']}` : String(data['lsn']));
    }],
  ],
  'network-partition': [
    [/^(.*) is stored, but was never confirmed$/, ({ state, node, events }, value) =>
      events.some(({ data }) => data['value'] === value && data['reason'] === 'unconfirmed') &&
      [...state.nodes.get(node).durable.store.keys.values()].some(({ item }: Loose) => item.versions.some((held: Loose) => held.value === value))],
    [/^(.*?)=(.*) confirmed$/, ({ state, arrived, got }, key, value) => (state.config.resolve !== 'crdt' || state.config.crdt === 'lww-register') &&
      arrived.some(({ kind, write, request }) => kind === 'client-request' && write.key === key && write.value === value && got('client-reply', (reply) => reply.accepted && reply.request === request))],
    [/^Confirmed: ([+−]\d+)$/, ({ state, arrived, got }, amount) => state.config.crdt.endsWith('counter') &&
      arrived.some(({ kind, write, request }) => kind === 'client-request' && write.amount === Number(amount.replace('−', '-')) && got('client-reply', (reply) => reply.accepted && reply.request === request))],
    [/^Confirmed: (.*)$/, ({ state, arrived, got }, value) => state.config.crdt === 'or-set' &&
      arrived.some(({ kind, write, request }) => kind === 'client-request' && write.value === value && got('client-reply', (reply) => reply.accepted && reply.request === request))],
    [/^Not confirmed$/, ({ got }) => got('client-reply', ({ reason }) => reason === 'unconfirmed')],
    [/^Rejected(: no primary)?$/, (evidence, why) =>
      evidence.got('client-reply', ({ accepted, reason }) => !accepted && reason !== 'unconfirmed' && (!why || /no-/.test(reason))) && !(why && hasSoundPrimary(evidence))],
    [/^(.*?)=(.*) is lost$/, (evidence, key, values) => evidence.events.some(({ type, node, data }: Loose) =>
      type === 'partition.merge' && data.key === key && data.lost.join(', ') === values &&
      (node === evidence.node || told(evidence, 'partition.write', (write) => write.key === key && data.lost.includes(write.value))))],
    [/^No answer$/, ({ state, node, events }) =>
      state.network.lost.some(({ message }: Loose) => message.kind === 'client-reply' && message.to === node) ||
      events.some(({ type, peer }) => type === 'partition.vanished' && peer === node)],
    [/^Fenced by (.*)$/, (evidence, name) => told(evidence, 'partition.fence', ({ by, ok }) => ok && by === name)],
    [/^No heartbeat from (.*)$/, ({ state, node }, names) => names.split(', ').every((id) => state.nodes.get(node).volatile.suspects.has(id))],
  ],
  observability: [
    [/^OK in (\d+) ms$/, (evidence, ms) => told(evidence, 'obs.span', ({ start, end, status }) => status === 'ok' && Math.abs(end - start - Number(ms)) <= 0.5)],
    [/^Error$/, (evidence) => told(evidence, 'obs.span', ({ status }) => status !== 'ok')],
  ],
  'service-mesh': [
    [/^OK in \d+ ms$/, (evidence) => told(evidence, 'mesh.request', ({ status }) => status === 200)],
    [/^OK after a retry$/, ({ state }) => state.stats.retries > 0 && state.stats.ok > 0],
    [/^Served, with no certificate$/, ({ got, node }) => node === 'o1' && got('answer', ({ status }) => status === 200)],
    [/^Rejected: no certificate$/, ({ got }) => got('answer', ({ status }) => status === 0 || status >= 500)],
    [/^Error ?(\d*)$/, ({ events, node }, status) =>
      events.some((event) => /^mesh\.(request|retry)$/.test(event.type) && [event.node, event.peer].includes(node) && event.data['status'] === Number(status))],
  ],
  'hash-ring': [[/^Owns (.*)$/, (evidence, key) => told(evidence, 'ring.lookup', (data) => data.key === key)]],
  'load-balancer': [
    [/^Error ?(\d*)$/, (evidence, status) => (status ? told(evidence, 'lb.response', (data) => data.status === Number(status)) : told(evidence, 'lb.drop', () => true) || told(evidence, 'lb.response', (data) => data.status === 0))],
    [/^(.*) from (\w+)$/, ({ got, arrived }, path, backend) =>
      got('reply', (reply) => reply.status === 200 && reply.backend === backend && (path === 'OK' || arrived.some((sent) => sent.id === reply.id && sent.path === path)))],
  ],
  'message-queue': [
    [/^Processed #(\d+)$/, (evidence, number) => told(evidence, 'mq.delivered', ({ offset, id }) => (offset < 0 ? id.slice(1) : String(offset)) === number)],
  ],
  'two-phase-commit': [
    [/^Decided: (\w+)$/, (evidence, decision) => told(evidence, 'tpc.decide', (data) => data.decision === decision)],
    [/^Restarted, with its decision on disk$/, (evidence) => told(evidence, 'fault.recover', () => true) && hasCommitOnDisk(evidence)],
    [/^Took over, with a copy of the decision$/, (evidence) => told(evidence, 'tpc.leader', () => true) && hasCommitOnDisk(evidence)],
    [/^Locked, waiting for a decision$/, ({ state, node }) => state.participants.get(node).locks.size > 0 && [...state.participants.get(node).log.values()].some(({ isDecided }: Loose) => !isDecided)],
    [/^Decision lost on the way$/, (evidence) => decisionsTo(evidence).lost === 1 && decisionsTo(evidence).sent === 1],
    [/^Decision lost, sent again$/, (evidence) => decisionsTo(evidence).lost > 0 && decisionsTo(evidence).sent > 1],
    [/^Aborted manually$/, (evidence) => told(evidence, 'tpc.heuristic', ({ decision }) => decision === 'abort')],
    [/^Voted no, but the vote was lost$/, ({ state, node }) => state.network.lost.some(({ message: { kind, from, yes } }: Loose) => kind === 'vote' && from === node && !yes)],
    [/^Voted no$/, (evidence) => told(evidence, 'tpc.vote', ({ vote }) => vote === 'no')],
  ],
  system: [
    [/^OK$/, ({ state, node }) => state.traces.done.some((trace: Loose) => state.config.nodes[trace.node].id === node && trace.status === 200)],
    [/^OK in (\d+) ms$/, ({ state, node }, ms) =>
      state.traces.done.some((trace: Loose) => state.config.nodes[trace.node].id === node && trace.status === 200 && Math.abs((trace.endedUs - trace.askedUs) / 1000 - Number(ms)) <= 0.5)],
    [/^Error ?(\d*)$/, ({ state, node }, status) => state.traces.done.some((trace: Loose) => state.config.nodes[trace.node].id === node && (trace.status ?? 0) === Number(status))],
  ],
};

export function untrueAnswer(
  concept: Concept<object, unknown>,
  view: View,
  arrived: readonly Loose[],
  events: readonly ModelEvent[],
): Answer | undefined {
  return answersOf(concept, view).find(({ node, text: shown }) => {
    // A protocol answers with the node's latest operation.
    if (concept.forProtocol?.hasOwnLabels && !rows[concept.slug])
      return !events.some(
        ({ type, node: at, data }) => at === node && shown === `${data['text']}${type === 'protocol.end' ? '' : ' …'}`,
      );
    const text = ungrouped(shown);
    const got: Evidence['got'] = (kind, matches) =>
      arrived.some((message) => message.kind === kind && message.to === node && matches(message));
    const [pattern, isTrue] = rows[concept.slug]?.find(([each]) => each.test(text)) ?? [];
    return !isTrue?.({ node, state: view.moment.state, arrived, events, got }, ...pattern!.exec(text)!.slice(1));
  });
}
