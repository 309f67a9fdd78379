/** Checks Raft claims against the durable logs, the leader's connectivity and the outcome of each write. */
import { isCut } from '../../../../src/models/kernel/network-state.ts';
import type { ClusterState, Member } from '../../../../src/models/raft-cluster/cluster.ts';
import type { LogEntry } from '../../../../src/models/raft-cluster/log.ts';
import type { Claim, Oracle, Seen } from '../support/oracle.ts';
import { part } from '../support/oracle.ts';
import { beginTotals, noteTotals, readouts } from './readouts.ts';
import type { Totals } from './readouts.ts';

interface Ledger {
  /** Commands that have ever been in a server's log. */
  readonly stored: Set<string>;
  /** Commands that a server has applied. */
  readonly applied: Set<string>;
  /** The commands that each server has applied, by index. */
  readonly delivered: Map<string, Map<number, string>>;
  /** Servers that have rejected entries from beyond the end of their logs. */
  readonly sawGap: Set<string>;
  /** The command of each entry, by index and term. */
  readonly commands: Map<string, string>;
  /** Commands that a reader wrote, which may not be unique. */
  readonly repeated: Set<string>;
  /** The leader of each term. */
  readonly leaders: Map<number, string>;
  /** Writes that were confirmed, oldest first. */
  readonly confirmed: {
    readonly key: string;
    readonly value: string;
    readonly sentUs: number;
    readonly atUs: number;
  }[];
  /** A disk was wiped or logs were rearranged, so committed entries may be gone. */
  disturbed: boolean;
  /** The last server to win an election, and the last leader to step down since the network healed. */
  lastElected: string;
  lastDeposed: string;
  readonly totals: Totals;
}

type Sight = Seen<ClusterState, Ledger>;
type Checked = Claim<ClusterState, Ledger>;

const all = ({ state }: Sight): readonly Member[] => [...state.members.values()];
const of = (seen: Sight, id: unknown): Member => seen.state.members.get(String(id))!;
const runs = ({ up, frozen }: Member): boolean => up && !frozen;
const idsIn = (text: unknown): readonly string[] => String(text).match(/n\d+/g) ?? [];
const termOf = ({ node }: Member): number => node.durable.currentTerm;
const commits = ({ node }: Member): number => node.volatile.commitIndex;

function entryOf({ node: { durable } }: Member, index: number): LogEntry | undefined {
  const { base, chunks, lastIndex, snapshotIndex } = durable.log;
  return index > lastIndex || index <= snapshotIndex ? undefined : chunks.flat()[index - base];
}

/** The server with the highest term among those that are up and in the leader role. */
const chief = (seen: Sight): Member | undefined =>
  all(seen)
    .filter(({ up, node }) => up && node.volatile.role === 'leader')
    .sort((a, b) => termOf(b) - termOf(a))[0];

const isMajority = (voters: readonly string[], ids: readonly string[]): boolean =>
  voters.length === 0 || 2 * voters.filter((id) => ids.includes(id)).length > voters.length;

/** Whether these servers form a quorum under the member's current configuration. */
const decides = ({ node: { membership } }: Member, ids: readonly string[]): boolean =>
  isMajority(membership.voters, ids) && isMajority(membership.outgoing, ids);

/** The running servers that a server can reach in both directions, including itself. */
const partners = (seen: Sight, { node: { id } }: Member): readonly string[] =>
  all(seen)
    .filter(
      (other) =>
        other.node.id === id ||
        (runs(other) && !isCut(seen.state.network, id, other.node.id) && !isCut(seen.state.network, other.node.id, id)),
    )
    .map(({ node }) => node.id);

const canCommit = (seen: Sight, member: Member | undefined): boolean =>
  member !== undefined && runs(member) && decides(member, partners(seen, member));

/** The leader's partners that have kept their disks. */
const voting = (seen: Sight): readonly string[] =>
  partners(seen, chief(seen)!).filter((id) => of(seen, id).node.durable.voter);

const holdersOf = (seen: Sight, index: number, term: number): readonly string[] =>
  all(seen)
    .filter((member) => entryOf(member, index)?.term === term || member.node.durable.log.snapshotIndex >= index)
    .map(({ node }) => node.id);

const leading: Checked = ({ name = '', leader = '' }, seen) =>
  chief(seen)?.node.id === (leader === '' ? name : leader) && runs(chief(seen)!);
const both =
  (...claims: readonly Checked[]): Checked =>
  (values, seen, event) =>
    claims.every((claim) => claim(values, seen, event) === true);
const noLeader: Checked = (_, seen) => chief(seen) === undefined;
const isWhole = ({ state: { network } }: Sight): boolean => network.groups === null && network.cutLinks.size === 0;
const down = (seen: Sight, id: string): boolean => !seen.state.members.get(id)?.up;

const tied: Checked = (_, seen) => all(seen).every(({ node }) => node.durable.votedFor === node.id) && !chief(seen);

const hasRandomTimeouts = ({ state: { config } }: Sight): boolean =>
  config.electionTimeoutUs[0] < config.electionTimeoutUs[1];

const hasSteppedDown: Checked = (_, seen) => {
  const old = seen.state.members.get(seen.ledger.lastDeposed);
  return isWhole(seen) && old?.up === true && old.node.volatile.role !== 'leader';
};

const tooFew = both(noLeader, (_, seen) => {
  const up = all(seen).flatMap((member) => (member.up ? member.node.id : []));
  return all(seen).every((member) => member.node.membership.voters.length === 0 || !decides(member, up));
});

const hasCrashed = both(noLeader, (_, seen) => of(seen, seen.ledger.lastElected)?.up === false);
const inLog = ({ node: { durable } }: Member, command: string): LogEntry | undefined =>
  durable.log.chunks.flat().find((entry) => entry.command === command && entry.index <= durable.log.lastIndex);
const isConfirmed = ({ ledger }: Sight, command: string): boolean =>
  ledger.confirmed.some(({ key }) => key === command);
const leaders = (seen: Sight): readonly Member[] =>
  all(seen).filter(({ node }) => seen.ledger.totals.leading.has(node.id));
const orderWaits: Checked = (_, seen) =>
  !isConfirmed(seen, 'Tokyo') && leaders(seen).some((each) => inLog(each, 'Tokyo') && !canCommit(seen, each));
/** A lost message stays in the picture while it falls. */
const drawable = ({ state: { network } }: Sight) =>
  [...network.inFlight.values(), ...network.lost].map(({ message }) => message);

const allDeliver =
  (commands: string): Checked =>
  (_, seen) =>
    all(seen).every(({ node }) => [...(seen.ledger.delivered.get(node.id)?.values() ?? [])].join('') === commands);

const known = (seen: Sight, value: unknown): boolean | null =>
  seen.ledger.repeated.has(String(value)) ? null : seen.ledger.stored.has(String(value));

/** Whether a time such as `1–2 s` is that of a setting. */
const lasts =
  (usOf: (config: ClusterState['config']) => readonly number[]): Checked =>
  ({ time }, { state }) => {
    const [range, unit] = String(time).replaceAll(',', '').split(' ');
    const size = unit === 's' ? 1e6 : 1000;
    const ends = range!.split('–');
    return usOf(state.config).every((us, at) => Math.abs(us / size - Number(ends[at] ?? ends[0])) < 0.001);
  };
const sideOf = (seen: Sight, id: unknown): readonly Member[] =>
  all(seen).filter(({ node }) => !isCut({ ...seen.state.network, cutLinks: new Set() }, String(id), node.id));
const isAlone: Checked = ({ node }, seen) => partners(seen, of(seen, node)).length === 1;
const hasLearner: Checked = (_, seen) =>
  [...chief(seen)!.node.volatile.progress.keys()].some((id) => !chief(seen)!.node.membership.voters.includes(id));
const majorityLeads: Checked = (_, seen) =>
  !isWhole(seen) && seen.ledger.totals.leading.size === 1 && canCommit(seen, chief(seen));

/** The subtitle's settings, and the stories about a partition and pre-vote. */
const subjectClaims: { readonly [id: string]: Checked } = {
  'raft-cluster.with.sides': ({ sides }, seen) =>
    all(seen).every(({ node }) =>
      String(sides)
        .split(' + ')
        .includes(`${sideOf(seen, node.id).length}`),
    ),
  'raft-cluster.with.pre-vote': (_, { state }) => state.settings.preVote,
  'raft-cluster.with.check-quorum': (_, { state }) => state.settings.checkQuorum,
  'raft-cluster.with.timeout': lasts(({ electionTimeoutUs }) => electionTimeoutUs),
  'raft-cluster.with.heartbeat': lasts(({ heartbeatUs }) => [heartbeatUs]),
  'raft-cluster.with.latency': lasts(({ latencyUs }) => [latencyUs]),
  'raft-cluster.with.loss': ({ percent }, { state }) => percent === 100 * state.config.loss,
  'raft-cluster.with.reads': ({ mode }, { state }) => mode === state.config.reads,
  'raft-cluster.with.rate': ({ count }, { state }) => count === state.config.clientRate,
  'raft-cluster.with.snapshot': ({ count }, { state }) => count === state.config.snapshotAfter,
  'raft-cluster.members-now': ({ servers, quorum }, seen) =>
    votersOf(seen) === servers && Math.ceil((servers + 1) / 2) === quorum,
  'raft-cluster.note.needs-quorum': ({ servers, quorum }, seen) =>
    !isWhole(seen) && votersOf(seen) === servers && Math.ceil((servers + 1) / 2) === quorum,
  'raft-cluster.note.sides-ask': (_, seen) =>
    all(seen).every(({ node: { id } }) => sideOf(seen, id).some(({ node }) => node.volatile.votes.get(node.id))),
  'raft-cluster.note.side-elects': majorityLeads,
  'raft-cluster.note.side-commits': both(majorityLeads, (_, { ledger }) => ledger.applied.size > 0),
  'raft-cluster.note.no-side': both(
    noLeader,
    (_, seen) => !all(seen).some((each) => each.node.membership.voters.length > 0 && canCommit(seen, each)),
  ),
  'raft-cluster.note.asks-first': (_, { state }) => state.config.preVote,
  'raft-cluster.note.learns': hasLearner,
  'raft-cluster.note.voters-elect': both(hasLearner, (_, { ledger }) => new Set(ledger.leaders.values()).size > 1),
  'raft-cluster.note.cut-off': isAlone,
  'raft-cluster.note.keeps-term': both(
    isAlone,
    ({ node }, seen) => of(seen, node).node.volatile.role === 'pre-candidate',
  ),
  'raft-cluster.note.returns': (_, seen) => isWhole(seen),
  'raft-cluster.note.rejoined': ({ node }, seen) =>
    sideOf(seen, node).includes(chief(seen)!) &&
    seen.ledger.leaders.get(termOf(of(seen, node))) === chief(seen)!.node.id,
};

export const oracle: Oracle<ClusterState, Ledger> = {
  begin: () => ({
    stored: new Set(),
    applied: new Set(),
    delivered: new Map(),
    sawGap: new Set(),
    commands: new Map(),
    repeated: new Set(),
    leaders: new Map(),
    confirmed: [],
    disturbed: false,
    lastElected: '',
    lastDeposed: '',
    totals: beginTotals(),
  }),
  note(ledger, step) {
    const { state, nowUs, events, action } = step;
    const led = new Set(ledger.totals.leading.keys());
    noteTotals(ledger.totals, step);
    if (action?.action === 'write') ledger.repeated.add(String(action.args?.['command']));
    if (action?.action === 'wipe' || action?.action === 'arrange') ledger.disturbed = true;
    for (const { type, node = '', data } of events) {
      const member = state.members.get(node);
      if (type === 'raft.leader') ledger.leaders.set(Number(data['term'] ?? 0), node);
      if (type === 'raft.leader') ledger.lastElected = node;
      if (type === 'fault.heal') ledger.lastDeposed = '';
      if (type === 'raft.step-down' && led.has(node)) ledger.lastDeposed = node;
      const index = Number(data['index']);
      if (type === 'raft.append') ledger.commands.set(`${index} ${Number(data['term'])}`, String(data['command']));
      if (type === 'raft.apply') {
        const command = ledger.commands.get(`${index} ${ledger.totals.committedTerms.get(index)}`) ?? '';
        ledger.applied.add(command);
        ledger.delivered.set(node, (ledger.delivered.get(node) ?? new Map()).set(index, command));
      }
      if (type === 'raft.reject' && member && Number(data['prevLogIndex']) > member.node.durable.log.lastIndex)
        ledger.sawGap.add(node);
      if (type === 'raft.append' && member !== undefined) {
        const entry = entryOf(member, index);
        if (entry?.request !== undefined) ledger.stored.add(entry.command);
      }
      if (type === 'raft.client' && data['op'] === 'write' && data['ok'] === true) {
        const [key = '', value = ''] = String(data['value']).split('=');
        ledger.confirmed.push({ key, value, sentUs: nowUs - Number(data['latency']) * 1000, atUs: nowUs });
      }
    }
  },
  hasReactions: true,
  claims: {
    ...subjectClaims,
    'raft-cluster.subtitle': part,
    'raft-cluster.subtitle-one': part,
    'raft-cluster.subtitle-even': ({ servers }) => Number(servers) % 2 === 0,
    'raft-cluster.partition': (_, seen) => !isWhole(seen),
    'raft-cluster.one-crash': (_, seen) => all(seen).filter(({ up }) => !up).length === 1,
    'raft-cluster.crashes': ({ count }, seen) => all(seen).filter(({ up }) => !up).length === count,
    'raft-cluster.learner': part,
    'raft-cluster.learners': part,
    'raft-cluster.nobody': noLeader,
    'raft-cluster.leader': part,
    'raft-cluster.term': part,
    'raft-cluster.commit': part,
    'raft-cluster.commit-value': part,
    'raft-cluster.all-down': (_, seen) => all(seen).every(({ up, node }) => !up || chiefless(seen, node.id)),
    'raft-cluster.all-down-rest': noLeader,
    'raft-cluster.no-majority': both(noLeader, ({ up, servers }) => Number(up) < Number(servers)),
    'raft-cluster.no-majority-rest': (_, seen) =>
      all(seen).every(
        (member) =>
          !member.up ||
          member.node.membership.voters.length === 0 ||
          member.node.membership.learners.includes(member.node.id) ||
          !member.node.durable.voter ||
          !canCommit(seen, member),
      ) || 'enough are up',
    'raft-cluster.no-leader': (_, { ledger }) => ledger.leaders.size === 0,
    'raft-cluster.no-leader-now': both(noLeader, (_, { ledger }) => ledger.leaders.size > 0),
    'raft-cluster.electing': both(noLeader, (_, seen) => hasRandomTimeouts(seen) && !seen.state.config.preVote),
    'raft-cluster.electing-equal': both(noLeader, (_, seen) => !hasRandomTimeouts(seen)),
    'raft-cluster.electing-pre-vote': both(noLeader, (_, { state }) => state.config.preVote),
    'raft-cluster.changing': (_, seen) => {
      const { id, membership } = chief(seen)!.node;
      return (
        membership.outgoing.length > 0 || ![id, ...membership.next].every((each) => membership.voters.includes(each))
      );
    },
    'raft-cluster.changing-rest': part,
    'raft-cluster.hands-over': ({ name, heir }, seen) =>
      chief(seen)
        ? of(seen, name).node.volatile.transfer?.to === heir
        : of(seen, heir).node.volatile.role === 'candidate',
    'raft-cluster.hands-over-rest': part,
    'raft-cluster.deposed-strong': ({ old }, seen) =>
      of(seen, old).up && of(seen, old).node.volatile.role === 'leader' && chief(seen) !== of(seen, old),
    'raft-cluster.deposed-rest': both(leading, (_, seen) => canCommit(seen, chief(seen))),
    'raft-cluster.leader-frozen': ({ name }, seen) => chief(seen)!.node.id === name && chief(seen)!.frozen,
    'raft-cluster.leader-frozen-rest': (_, seen) => !runs(chief(seen)!),
    'raft-cluster.isolated': both(leading, ({ reach }, seen) => partners(seen, chief(seen)!).length >= Number(reach)),
    'raft-cluster.isolated-rest': (_, seen) => !canCommit(seen, chief(seen)),
    'raft-cluster.leads': both(leading, ({ term }, seen) => termOf(chief(seen)!) === term),
    'raft-cluster.leads-rest': ({ servers, quorum }, seen) =>
      chief(seen)!.node.membership.voters.length === servers && Math.ceil((Number(servers) + 1) / 2) === quorum,
    'raft-cluster.older-term': ({ term }, seen) =>
      entryOf(chief(seen)!, commits(chief(seen)!) + 1)!.term < Number(term) && termOf(chief(seen)!) === term,
    'raft-cluster.quiet': (_, seen) => commits(chief(seen)!) === chief(seen)!.node.durable.log.lastIndex,
    'raft-cluster.quiet-rest': both(leading, (_, seen) => canCommit(seen, chief(seen))),
    'raft-cluster.carries-on': both(
      leading,
      ({ reach }, seen) => decides(chief(seen)!, voting(seen)) && voting(seen).length >= Number(reach),
    ),
    'raft-cluster.slow-commits': (_, seen) => {
      const fast = voting(seen).filter((id) => !seen.state.network.slow.has(id));
      return !fast.includes(chief(seen)!.node.id) || !decides(chief(seen)!, fast);
    },
    'raft-cluster.too-few-votes': (_, seen) => !decides(chief(seen)!, voting(seen)),
    'raft-cluster.too-few-votes-rest': both(leading, ({ reach }, seen) => voting(seen).length >= Number(reach)),
    'raft-cluster.no-reach': both(noLeader, (_, seen) => all(seen).every((member) => !canCommit(seen, member))),
    'raft-cluster.wiped': ({ names }, seen) => idsIn(names).every((id) => !of(seen, id).node.durable.voter),
    'fault.now.took-over': ({ names, old }, seen) => {
      const earlier = [...seen.ledger.leaders].filter(([term]) => term !== termOf(chief(seen)!));
      return chief(seen)!.node.id === names && old !== names && earlier.some(([, id]) => id === old);
    },
    'raft-cluster.reaches-rest': (_, seen) => canCommit(seen, chief(seen)),
    'raft-cluster.elected': ({ name, term }, seen) => chief(seen)?.node.id === name && termOf(chief(seen)!) === term,
    'raft-cluster.elected-rest': part,
    'raft-cluster.unseated': ({ old }, { ledger }) => ledger.lastDeposed === old,
    'raft-cluster.stays': ({ name }, seen) => chief(seen)?.node.id === name,
    'raft-cluster.stays-rest': (_, { state }) => state.config.preVote,
    'raft-cluster.lossy': ({ percent }, { state }) => percent === 100 * state.config.loss,
    'raft-cluster.lossy-rest': part,
    'raft-cluster.too-lossy': noLeader,
    'raft-cluster.distant': ({ ms }, { state: { config } }) =>
      Math.abs(500 * Number(ms) - config.latencyUs) <= config.jitterUs + 1,
    'raft-cluster.distant-rest': (_, { state }) => state.members.size > 1,
    'raft-cluster.too-distant': both(noLeader, (_, { state: { config } }) =>
      config.electionTimeoutUs.every((us) => us <= 2 * config.latencyUs),
    ),
    'raft-cluster.pre-vote-on': (_, { state }) => state.config.preVote,
    'raft-cluster.pre-vote-off': (_, { state }) => !state.config.preVote,
    'raft-cluster.pre-vote-rest': part,
    'raft-cluster.skewed-rest': part,
    'raft-cluster.timers-reset': ({ name }, seen) => chief(seen)?.node.id === name && runs(chief(seen)!),
    'raft-cluster.timers-reset-rest': part,
    'raft-cluster.misdirected': (_, { state }) => state.config.clientRate > 0,
    'raft-cluster.alone': (_, seen) => chief(seen)!.node.membership.voters.length === 1,
    'raft-cluster.verdict.leaders': part,
    'raft-cluster.verdict.stale': part,
    'raft-cluster.reason.older-term': part,
    'raft-cluster.reason.already-voted': part,
    'raft-cluster.reason.log-behind': part,
    'raft-cluster.reason.not-a-voter': part,
    'raft-cluster.reason.missing-entry': part,
    'raft-cluster.reason.conflicting-entry': part,
    'raft-cluster.reason.leader-alive': part,
    'raft-cluster.reason.no-quorum': part,
    'raft-cluster.reason.removed': part,
    'raft-cluster.reason.newer-term': part,
    'raft-cluster.reason.leader-found': part,
    'raft-cluster.say.timeout': part,
    'raft-cluster.say.candidate': part,
    'raft-cluster.say.pre-vote': part,
    'raft-cluster.say.pre-vote-given': part,
    'raft-cluster.say.pre-vote-refused': part,
    'raft-cluster.say.transfer': part,
    'raft-cluster.say.config-catch-up': part,
    'raft-cluster.say.config-joint': part,
    'raft-cluster.say.config-final': part,
    'raft-cluster.say.vote-given': ({ node, peer, term }, seen) =>
      termOf(of(seen, node)) > Number(term) || of(seen, node).node.durable.votedFor === peer,
    'raft-cluster.say.vote-refused': part,
    'raft-cluster.say.leader': ({ node, term }, { ledger }) => ledger.leaders.get(Number(term)) === node,
    'raft-cluster.say.step-down': part,
    'raft-cluster.say.append': part,
    'raft-cluster.say.ack': part,
    'raft-cluster.say.reject': part,
    'raft-cluster.say.truncate': part,
    'raft-cluster.say.commit': ({ index }, seen, event) => {
      const member = seen.state.members.get(event?.node ?? '');
      const term = member && entryOf(member, Number(index))?.term;
      return (
        seen.ledger.disturbed ||
        member === undefined ||
        term === undefined ||
        decides(member, holdersOf(seen, Number(index), term))
      );
    },
    'raft-cluster.say.apply': part,
    'raft-cluster.say.snapshot': part,
    'raft-cluster.say.read-acknowledged': part,
    'raft-cluster.say.read-stale': (_, seen, event) => {
      const { key, value, latency } = event!.data;
      const sinceUs = event!.timeUs - Number(latency) * 1000;
      const writes = seen.ledger.confirmed.filter((write) => write.key === key);
      const own = writes.filter((write) => write.value === String(value)).at(-1);
      return writes.some((write) => write.atUs <= sinceUs && write.sentUs >= (own?.atUs ?? 0) && write !== own);
    },
    'raft-cluster.say.read-failed': part,
    'raft-cluster.say.read-overwritten': part,
    'raft-cluster.say.read-not-begun': part,
    'raft-cluster.say.read-unknown': part,
    'raft-cluster.say.skew-back': part,
    'raft-cluster.say.skew-ahead': part,
    'raft-cluster.say.write-acknowledged': ({ value }, seen) => known(seen, value) !== false,
    'raft-cluster.say.write-failed': ({ value }, seen) => known(seen, value) !== true,
    'raft-cluster.say.write-overwritten': ({ value }, seen) => known(seen, value) !== false,
    'raft-cluster.say.write-not-begun': ({ value }, seen) => known(seen, value) !== true,
    'raft-cluster.say.write-sold-out': ({ value }, { ledger }) => ledger.totals.soldOut.includes(String(value)),
    'raft-cluster.say.write-unknown': part,
    'raft-cluster.say.crash': ({ node }, seen) => down(seen, String(node)),
    'raft-cluster.say.recover': ({ node }, seen) => !down(seen, String(node)),
    'raft-cluster.say.wipe': ({ node }, seen) => !of(seen, node).node.durable.voter,
    'raft-cluster.say.full-speed': ({ node }, { state }) => !state.network.slow.has(String(node)),
    'raft-cluster.say.slow': part,
    'raft-cluster.note.waiting': both(noLeader, (_, seen) => hasRandomTimeouts(seen)),
    'raft-cluster.note.election': (_, seen) => votersOf(seen) === 5,
    'raft-cluster.note.heartbeats': (_, seen) => canCommit(seen, chief(seen)) && all(seen).every(runs),
    'raft-cluster.note.replication': (_, seen) => votersOf(seen) === 5 && canCommit(seen, chief(seen)),
    'raft-cluster.note.crash': hasCrashed,
    'raft-cluster.note.successor': (_, seen) => chief(seen) !== undefined && seen.ledger.leaders.size > 1,
    'raft-cluster.note.return': (_, seen) =>
      chief(seen) !== undefined && all(seen).some(({ up, node }) => up && node.volatile.role === 'follower'),
    'raft-cluster.note.aligned': (_, seen) =>
      all(seen).every(({ up, electionDeadlineUs }) => up && electionDeadlineUs === all(seen)[0]!.electionDeadlineUs) &&
      !chief(seen),
    'raft-cluster.note.split': (_, seen) =>
      all(seen).length === 5 && all(seen).every(({ node }) => node.volatile.role === 'candidate'),
    'raft-cluster.note.again': (_, seen) => hasRandomTimeouts(seen),
    'raft-cluster.note.majority': (_, seen) =>
      canCommit(seen, chief(seen)) && all(seen).filter(({ up }) => !up).length === 1,
    'raft-cluster.note.figure-7': (_, seen) => all(seen).length === 7,
    'raft-cluster.note.figure-7-vote': (_, seen) => !down(seen, 'n1') && votersOf(seen) === 7,
    'raft-cluster.note.figure-7-repair': (_, seen) => chief(seen)?.node.id === 'n1',
    'raft-cluster.note.figure-8-a': (_, seen) =>
      chief(seen)?.node.id === 'n1' && holdersOf(seen, 2, 2).every((id) => id === 'n1' || id === 'n2'),
    'raft-cluster.note.figure-8-b': (_, seen) => down(seen, 'n1'),
    'raft-cluster.note.figure-8-c': (_, seen) => down(seen, 'n5') && chief(seen)?.node.id === 'n1',
    'raft-cluster.note.figure-8-majority': (_, seen) =>
      holdersOf(seen, 2, 2).length === 3 && all(seen).every((member) => commits(member) < 2),
    'raft-cluster.note.figure-8-d': (_, seen) => down(seen, 'n1') && !down(seen, 'n5'),
    'raft-cluster.note.figure-8-end': (_, seen) => holdersOf(seen, 2, 3).length > 2,
    'raft-cluster.note.x-is-1': part,
    'raft-cluster.note.x-is-2': (_, seen) => chief(seen) !== undefined && !isWhole(seen),
    'raft-cluster.note.stale': part,
    'raft-cluster.note.read-index': (_, seen) => !canCommit(seen, of(seen, 'n2')),
    'raft-cluster.note.alone': (_, seen) => partners(seen, of(seen, 'n5')).length === 1,
    'raft-cluster.note.term-ahead': (_, seen) =>
      all(seen).every((member) => member.node.id === 'n5' || termOf(member) < termOf(of(seen, 'n5'))),
    'raft-cluster.note.disrupted': hasSteppedDown,
    'raft-cluster.note.pre-vote': (_, { state }) => !state.config.preVote,
    'raft-cluster.note.newcomers': part,
    'raft-cluster.note.joint': (_, seen) => votersOf(seen) === 5,
    'raft-cluster.note.five': (_, seen) => votersOf(seen) === 5,
    'raft-cluster.note.leader-leaves': (_, seen) => !chief(seen)!.node.membership.voters.includes(chief(seen)!.node.id),
    'raft-cluster.note.falls-behind': (_, seen) => down(seen, 'n3'),
    'raft-cluster.note.compacted': (_, seen) => all(seen).some(({ node }) => node.durable.log.snapshotIndex > 0),
    'raft-cluster.note.installed': (_, seen) => !down(seen, 'n3'),
    'raft-cluster.note.one-way': (_, { state: { network } }) =>
      isCut(network, 'n1', 'n4') && !isCut(network, 'n4', 'n1'),
    'raft-cluster.note.deposed': (_, { ledger }) => ledger.leaders.size > 0,
    'raft-cluster.note.check-quorum': (_, { state }) => state.config.preVote && state.config.checkQuorum,
    'raft-cluster.note.left-alone': (_, seen) => chief(seen)?.node.id === 'n1',
    'raft-cluster.note.hands-over': (_, seen) => of(seen, 'n1').node.volatile.transfer?.to === 'n4',
    'raft-cluster.note.no-gap': (_, seen) => chief(seen)?.node.id === 'n4',
    'raft-cluster.note.taken-down': (_, seen) => down(seen, 'n1') && canCommit(seen, chief(seen)),
    'raft-cluster.note.cut': (_, seen) => !isWhole(seen) || all(seen).some((member) => !runs(member)),
    'raft-cluster.note.two-leaders': (_, seen) =>
      all(seen).filter(({ up, node }) => up && node.volatile.role === 'leader').length > 1,
    'raft-cluster.note.majority-goes-on': (_, seen) => canCommit(seen, chief(seen)) && !isWhole(seen),
    'raft-cluster.note.steps-down': hasSteppedDown,
    'raft-cluster.note.healed': hasSteppedDown,
    'raft-cluster.note.leads': (_, seen) => runs(chief(seen)!) && all(seen).length > 1,
    'raft-cluster.note.too-few': tooFew,
    'raft-cluster.note.no-majority': tooFew,
    'raft-cluster.note.asks': (_, seen) =>
      all(seen).some(({ up, node }) => up && node.volatile.role.endsWith('candidate')),
    'raft-cluster.note.takes-over': (_, seen) => chief(seen) !== undefined && seen.ledger.leaders.size > 1,
    'raft-cluster.note.counts-down': both(noLeader, (_, seen) => all(seen).every(runs)),
    'raft-cluster.note.elected': (_, seen) => seen.ledger.leaders.get(termOf(chief(seen)!)) === chief(seen)!.node.id,
    'raft-cluster.note.tied': tied,
    'raft-cluster.note.tied-again': both(tied, (_, seen) => all(seen).some((member) => termOf(member) > 1)),
    'raft-cluster.note.commits': (_, seen) => canCommit(seen, chief(seen)),
    'raft-cluster.note.one-down': (_, seen) =>
      canCommit(seen, chief(seen)) && all(seen).filter(({ up }) => !up).length === 1,
    'raft-cluster.note.isolated': (_, seen) => !isWhole(seen) && !decides(chief(seen)!, partners(seen, chief(seen)!)),
    'raft-cluster.note.two-terms': (_, seen) =>
      all(seen).filter(({ up, node }) => up && node.volatile.role === 'leader').length === 2,
    'raft-cluster.note.replaced': (_, seen) =>
      canCommit(seen, chief(seen)) &&
      down(seen, [...seen.ledger.leaders.values()].at(-2)!) &&
      seen.ledger.leaders.size > 1,
    'raft-cluster.note.unnoticed': both(hasCrashed, (_, seen) =>
      all(seen).every(({ node }) => node.volatile.role === 'follower'),
    ),
    'raft-cluster.note.head-start': (_, seen) => hasRandomTimeouts(seen) && leaders(seen).length > 0,
    'raft-cluster.note.outnumbered': (_, seen) => leaders(seen).length > 0 && !canCommit(seen, chief(seen)),
    'raft-cluster.note.takes-orders': (_, seen) => canCommit(seen, chief(seen)),
    'raft-cluster.note.order-confirmed': (_, seen) =>
      isConfirmed(seen, 'Tokyo') && all(seen).filter(({ up }) => !up).length === 1,
    'raft-cluster.rejected': (_, seen) =>
      drawable(seen).some((message) => message.kind === 'append-reply' && !message.success),
    'raft-cluster.needs-first': ({ entry }, seen) =>
      drawable(seen).some(
        (message) =>
          message.kind === 'append-reply' &&
          seen.ledger.sawGap.has(message.from) &&
          String(entry).startsWith(`${message.conflictIndex - 1}:`),
      ),
    'raft-cluster.note.sequences': (_, seen) => canCommit(seen, chief(seen)),
    'raft-cluster.note.no-gaps': (_, { ledger }) => ledger.sawGap.has('n2'),
    'raft-cluster.note.same-order': allDeliver('XY'),
    'raft-cluster.note.other-order': allDeliver('YX'),
    'raft-cluster.note.order-waits': orderWaits,
    'raft-cluster.note.order-stranded': both(
      orderWaits,
      (_, seen) =>
        leaders(seen).length > 1 &&
        leaders(seen).some(
          (old) =>
            old !== chief(seen) &&
            seen.ledger.totals.leading.has(old.node.id) &&
            !!inLog(old, 'Tokyo') &&
            !canCommit(seen, old),
        ),
    ),
    'raft-cluster.note.order-discarded': both(
      hasSteppedDown,
      (_, seen) =>
        seen.ledger.stored.has('Tokyo') &&
        !isConfirmed(seen, 'Tokyo') &&
        all(seen).some(
          (old) => old.node.id === seen.ledger.lastDeposed && !!inLog(old, 'Paris') && !inLog(old, 'Tokyo'),
        ),
    ),
    'raft-cluster.note.misses-order': (_, seen) =>
      down(seen, 'n3') && seen.ledger.stored.has('Paris') && !inLog(of(seen, 'n3'), 'Paris'),
    'raft-cluster.note.lacks-order': (_, seen) =>
      seen.ledger.applied.has('Paris') &&
      of(seen, 'n3').node.volatile.role === 'candidate' &&
      !inLog(of(seen, 'n3'), 'Paris'),
    'raft-cluster.note.has-order': (_, seen) =>
      seen.ledger.totals.leading.has('n3') && !!inLog(of(seen, 'n3'), 'Paris'),
    // Words in the picture. `answers.ts` and `labels.ts` also check who shows them.
    'raft-cluster.spoken': ({ term, entries, committed }, seen) =>
      all(seen).some(
        (each) => termOf(each) === term && each.node.durable.log.lastIndex === entries && commits(each) === committed,
      ),
    'raft-cluster.deposed': (_, seen) =>
      leaders(seen).some((old) => all(seen).some((each) => termOf(each) > termOf(old))),
    'raft-cluster.times-out-first': (_, seen) =>
      all(seen).some((each) => runs(each) && each.electionDeadlineUs >= seen.nowUs),
    'raft-cluster.cause': (_, seen) => leaders(seen).length > 0,
    'raft-cluster.majority': ({ reach }, seen) =>
      decides(chief(seen)!, voting(seen)) && voting(seen).length >= Number(reach),
    'raft-cluster.minority': (_, seen) =>
      all(seen).some(
        (each) =>
          runs(each) &&
          !decides(
            each,
            partners(seen, each).filter((id) => of(seen, id).node.durable.voter),
          ),
      ),
    'raft-cluster.timer': (_, seen) => all(seen).some((each) => each.electionDeadlineUs < Infinity),
    'raft-cluster.dropped': (_, { state }) => state.network.lost.length > 0,
    'raft-cluster.term-badge': ({ term }, seen) => all(seen).some((each) => termOf(each) === term),
    'raft-cluster.term-short': ({ term }, { ledger }) => ledger.disturbed || ledger.leaders.has(Number(term)),
    'raft-cluster.message-spoken': ({ from, to }, seen) =>
      drawable(seen).some((each) => each.from === from && each.to === to),
    ...Object.fromEntries(
      [
        'request-vote',
        'vote-reply',
        'pre-vote',
        'pre-vote-reply',
        'append-entries',
        'heartbeat',
        'append-reply',
        'client-request',
        'client-reply',
      ].map((kind) => [`raft-cluster.message.${kind}`, part]),
    ),
    'raft-cluster.follow.request-vote': (_, seen) => drawable(seen).some(({ kind }) => kind === 'request-vote'),
    'raft-cluster.follow.yes': (_, seen) => drawable(seen).some((each) => 'granted' in each && each.granted),
    'raft-cluster.follow.rejoined': part,
    'raft-cluster.follow.older-term': part,
    'raft-cluster.follow.already-voted': part,
    'raft-cluster.follow.log-behind': part,
    'raft-cluster.follow.append': ({ command }, { ledger }) => ledger.stored.has(String(command).replace(' …', '')),
    'raft-cluster.follow.waiting': ({ command }, { ledger }) =>
      [...ledger.totals.open.values()].some((each) => each.command === command),
    'raft-cluster.follow.waiting-short': (_, { ledger }) => ledger.totals.open.size > 0,
    'raft-cluster.follow.confirmed': ({ command }, { ledger }) => ledger.applied.has(String(command)),
    'raft-cluster.follow.sold-out': ({ command }, { ledger }) => ledger.totals.soldOut.at(-1) === command,
    'raft-cluster.follow.sold-out-short': (_, { ledger, state }) =>
      ledger.totals.orders.size > (state.config.stock ?? Infinity),
    'raft-cluster.follow.votes': ({ servers }, seen) => votersOf(seen) === servers,
    'raft-cluster.follow.votes-needed': ({ votes, quorum }, seen) =>
      Number(votes) < Number(quorum) &&
      all(seen).some(({ node: { membership } }) =>
        [membership.voters, membership.outgoing].some(({ length }) => Math.floor(length / 2) + 1 === quorum),
      ),
    'raft-cluster.follow.says-no': ({ name }, seen) =>
      all(seen).some(({ node }) => node.volatile.votes.get(String(name)) === false),
    'raft-cluster.follow.no-writes': (_, seen) =>
      all(seen).some((each) => [...seen.ledger.stored].every((command) => !inLog(each, command))),
    'raft-cluster.follow.discarded': (_, { ledger }) => ledger.leaders.size > 1,
  },
  verdicts: {
    'one-leader': (seen) => all(seen).filter(({ up, node }) => up && node.volatile.role === 'leader').length > 1,
  },
  facts: { Committed: ({ value }, { ledger }) => Number.parseInt(value) === ledger.totals.committed },
  readouts,
  scripts: [
    { settings: { nodes: '3', electionTimeout: '150ms 150ms', clientRate: '0' }, actions: [], untilMs: 400 },
    {
      settings: { nodes: '3', clientRate: '0', stock: '1', picture: 'writes' },
      actions: [
        { timeMs: 1, action: 'timeout', target: 'n1' },
        ...['Paris', 'Tokyo', 'Lima'].map((command) => ({ timeMs: 100, action: 'write', args: { command } })),
      ],
      untilMs: 300,
    },
    // A restarted leader has forgotten what it committed.
    {
      settings: { nodes: '3', clientRate: '0' },
      actions: [
        { timeMs: 1, action: 'timeout', target: 'n1' },
        { timeMs: 200, action: 'crash', target: 'n1' },
        { timeMs: 210, action: 'recover' },
        { timeMs: 220, action: 'timeout', target: 'n1' },
      ],
      untilMs: 400,
    },
    {
      settings: { nodes: '3', reads: 'stale', clientRate: '0' },
      actions: [
        { timeMs: 1, action: 'timeout', target: 'n1' },
        { timeMs: 100, action: 'write', args: { command: 'x=1', node: 'n1' } },
        { timeMs: 250, action: 'cut', target: 'n1' },
        { timeMs: 280, action: 'timeout', target: 'n2' },
        { timeMs: 400, action: 'write', args: { command: 'x=2', node: 'n2' } },
        { timeMs: 550, action: 'read', target: 'n1' },
      ],
      untilMs: 650,
    },
  ],
  settings: { electionTimeout: ['150ms 300ms', '50ms 60ms', '500ms 900ms', '150ms 150ms'], stock: ['1', '2'] },
  actions: ({ members }) => [
    { action: 'crash', target: 'leader' },
    { action: 'freeze', target: 'leader' },
    { action: 'recover' },
    { action: 'write', args: { command: 'Oslo' } },
    { action: 'transfer', target: [...members.keys()].at(-1)! },
  ],
};

function votersOf(seen: Sight): number {
  const leader = chief(seen) ?? all(seen).find(({ node }) => node.membership.voters.length > 0);
  return leader?.node.membership.voters.length ?? 0;
}
/** Whether the server is a voter in no configuration. */
function chiefless(seen: Sight, id: string): boolean {
  return all(seen).every(({ node }) => !node.membership.voters.includes(id));
}
