/**
 * Checks multi-leader and leaderless claims against the writes that each server holds and those confirmed to clients.
 */
import { isCut } from '../../../../src/models/kernel/network-state.ts';
import type { Peer, PeerMessage, PeerState } from '../../../../src/models/replication/peers/state.ts';
import type { Claim, Oracle, Seen } from '../support/oracle.ts';
import { timesIn } from './times.ts';
import { part } from '../support/oracle.ts';
import { figureClaims } from './peers.figures.ts';
import { beginTotals, noteTotals, readouts } from './peers.readouts.ts';
import type { Totals } from './peers.readouts.ts';
import { WriteLog } from './writes.ts';
import { is, isWithin } from '../support/tally.ts';

export interface PeersLedger {
  readonly log: WriteLog;
  /** Confirmed writes whose last copy was wiped. */
  readonly erased: Set<number>;
  /** Confirmed writes, such as `x=3`. */
  readonly confirmed: Set<string>;
  /** The writes that have reached each server, such as `x=3`. */
  readonly had: Map<string, Set<string>>;
  /** Who has sent versions, and why, such as `hint r1`. */
  readonly senders: Set<string>;
  wiped: boolean;
  readonly totals: Totals;
}

type Sight = Seen<PeerState, PeersLedger>;
type Checked = Claim<PeerState, PeersLedger>;

const all = ({ state }: Sight): readonly Peer[] => [...state.peers.values()];
const runs = ({ up, frozen }: Peer): boolean => up && !frozen;
const of = (seen: Sight, id: unknown): Peer => seen.state.peers.get(String(id))!;
const valuesOn = ({ store }: Peer, key: unknown): readonly string[] =>
  (store.get(String(key)) ?? []).map(({ value, text }) => String(text ?? value));
const listed = (text: unknown): readonly string[] => String(text).split(/,? and |, /);

/** The number of running servers that a server can reach in both directions, including itself. */
const partners = (seen: Sight, { id }: Peer): number =>
  all(seen).filter(
    (other) =>
      other.id === id ||
      (runs(other) && !isCut(seen.state.network, id, other.id) && !isCut(seen.state.network, other.id, id)),
  ).length;

const mode =
  (wanted: string): Checked =>
  (_, { state }) =>
    state.config.mode === wanted;
const holds: Checked = ({ node, key, value }, seen) =>
  seen.ledger.had.get(String(node))?.has(`${key}=${value}`) === true;
/** Whether a server is missing a confirmed write of the key. */
const lags = (seen: Sight, { id }: Peer, key: string): boolean => seen.ledger.log.lacks(id, key);
const isSilent = (seen: Sight): Peer | undefined =>
  all(seen).find(
    (peer) =>
      runs(peer) && partners(seen, peer) < Math.max(seen.state.config.readQuorum, seen.state.config.writeQuorum),
  );
const isUp =
  (id: string, wanted: boolean): Checked =>
  (_, seen) =>
    (seen.state.peers.get(id)?.up ?? !wanted) === wanted;

const wasRead =
  (isStale: boolean): Checked =>
  ({ entry }, { ledger: { totals } }) =>
    [totals.lastRead ?? {}, ...totals.lastReadOn.values()].some(
      ({ key, value, stale }) => entry === `${key}=${value ?? '–'}` && stale === isStale,
    );

const concurrent: Checked = ({ value, kept }, { ledger: { log } }) =>
  log.areConcurrent(log.numberOf(value), log.numberOf(kept));

/** Exact without wipes. A write that a wipe erased may be counted even if it was also overwritten. */
function isLossCount(count: unknown, { state, ledger: { log, erased } }: Sight): boolean {
  const least = new Set([...log.discarded, ...log.vanished(state)]).size;
  const most = new Set([...log.discarded, ...erased]).size;
  return isWithin(count, least, most);
}

/** Whether every confirmed write that this disk is missing, but another has, lost a conflict or would lose it here. */
function isUpToDate(seen: Sight, { id, store }: Peer): boolean {
  const { log } = seen.ledger;
  const missing = log.missingOn(id).filter((value) => !log.discarded.includes(value));
  return all(seen)
    .flatMap((other) => [...other.store])
    .every(([key, versions]) =>
      versions.every(
        ({ value, stampUs }) =>
          !missing.includes(value) ||
          (seen.state.config.resolve === 'lww' && store.get(key)?.some((held) => held.stampUs >= stampUs)),
      ),
    );
}

const hasQuorumLeft: Checked = (_, seen) =>
  all(seen).some(({ up }) => !up) && all(seen).filter(runs).length >= seen.state.config.writeQuorum;
const overlaps = ({ state: { config, peers } }: Sight): boolean => config.readQuorum + config.writeQuorum > peers.size;

export const peersOracle: Oracle<PeerState, PeersLedger> = {
  begin: (state) => ({
    log: new WriteLog(),
    erased: new Set(),
    confirmed: new Set(),
    had: new Map([...state.peers.keys()].map((id) => [id, new Set()])),
    senders: new Set(),
    wiped: false,
    totals: beginTotals(state),
  }),
  note(ledger, step) {
    const { state, events, arrived } = step;
    ledger.log.note(step);
    noteTotals(ledger, step);
    for (const message of step.sent as readonly PeerMessage[])
      if (message.kind === 'store') ledger.senders.add(`${message.why} ${message.from}`);
    for (const message of arrived as readonly PeerMessage[])
      if (message.kind === 'store' || message.kind === 'copy')
        for (const { value, text } of message.versions)
          ledger.had.get(message.to)?.add(`${message.key}=${text ?? value}`);
    for (const [id, { store }] of state.peers)
      for (const [key, versions] of store)
        for (const { value, text } of versions) ledger.had.get(id)?.add(`${key}=${text ?? value}`);
    for (const { type, node = '', data } of events) {
      if (type === 'replication.taken') ledger.had.get(node)?.add(`${data['key']}=${data['value']}`);
      if (type === 'replication.agreed') ledger.confirmed.add(`${data['key']}=${data['value']}`);
      if (type === 'fault.wipe') {
        ledger.wiped = true;
        for (const value of ledger.log.offDisk) ledger.erased.add(value);
        ledger.had.get(node)?.clear();
      }
    }
  },
  quotesWritten: true,
  claims: {
    ...figureClaims,
    'replication.mode-long.multi-leader': ({ count }, seen) => all(seen).length === count,
    'replication.mode-long.leaderless': ({ count }, seen) => all(seen).length === count,
    'replication.resolve.lww': ({ resolve }, { state }) => resolve === undefined && state.config.resolve === 'lww',
    'replication.resolve.siblings': (_, { state }) => state.config.resolve === 'siblings',
    'replication.peers.down': (_, seen) => all(seen).every(({ up }) => !up),
    'replication.peers.none-runs': (_, seen) => !all(seen).some(runs),
    'replication.peers.down-rest': (_, seen) => !all(seen).some(runs),
    'replication.peers.cut': ({ name, reach, servers }, seen) =>
      partners(seen, of(seen, name)) === reach && all(seen).length === servers,
    'replication.peers.cut-both': ({ write, read }, seen) => {
      const reach = partners(seen, isSilent(seen)!);
      return reach < Number(write) && reach < Number(read);
    },
    'replication.peers.cut-write': ({ write }, seen) => partners(seen, isSilent(seen)!) < Number(write),
    'replication.peers.cut-read': ({ read }, seen) => partners(seen, isSilent(seen)!) < Number(read),
    'replication.peers.lost': ({ key, value }, seen) =>
      seen.ledger.confirmed.has(`${key}=${value}`) &&
      seen.ledger.log.discarded.includes(seen.ledger.log.numberOf(value)),
    'replication.peers.lost-rest': concurrent,
    'replication.peers.lost-rest-tie': concurrent,
    'replication.peers.siblings': ({ key, values }, seen) =>
      all(seen).some((peer) => runs(peer) && listed(values).every((value) => valuesOn(peer, key).includes(value))),
    'replication.peers.siblings-rest': part,
    'replication.peers.behind': ({ name, keys }, seen) =>
      runs(of(seen, name)) && listed(keys).every((key) => lags(seen, of(seen, name), key)),
    'replication.peers.behind-leader': mode('multi-leader'),
    'replication.peers.behind-overlap': ({ read, write, servers }) => Number(read) + Number(write) > Number(servers),
    'replication.peers.behind-apart': ({ read, write, servers }, { state }) =>
      Number(read) + Number(write) <= Number(servers) && state.config.mode === 'leaderless',
    'replication.peers.level': (_, seen) =>
      seen.ledger.log.discarded.length === 0 &&
      all(seen)
        .filter(runs)
        .every(({ id }) => seen.ledger.log.missingOn(id).length === 0),
    'replication.peers.level-remaining': (_, seen) =>
      all(seen)
        .filter(runs)
        .every((peer) => isUpToDate(seen, peer)),
    'replication.lost-so-far': ({ count }, seen) => isLossCount(count, seen),
    'replication.peers.losing': (_, seen) => !isLossCount(0, seen) || seen.ledger.erased.size > 0,
    'replication.peers.parted': (_, seen) =>
      all(seen).some((peer) => runs(peer) && partners(seen, peer) < all(seen).filter(runs).length),
    'replication.peers.fresh': (_, { ledger }) => ledger.totals.lastRead?.stale === false,
    'replication.peers.rule-lww': (_, { state }) => state.config.resolve === 'lww',
    'replication.peers.rule-siblings': (_, { state }) => state.config.resolve === 'siblings',
    'replication.without': ({ names }, seen) =>
      all(seen).every((peer) => runs(peer) !== listed(names).includes(peer.id)),
    'replication.peers.level-leaders': mode('multi-leader'),
    'replication.peers.level-quorums': mode('leaderless'),
    'replication.peers.alone': (_, seen) => all(seen).length === 1,
    'replication.say.taken': holds,
    'replication.say.agreed-alone': holds,
    'replication.say.agreed': ({ key, value, acks }, seen) =>
      seen.ledger.wiped ||
      all(seen).filter(({ id }) => seen.ledger.had.get(id)!.has(`${key}=${value}`)).length >= Number(acks),
    'replication.say.answer': part,
    'replication.follow.fresh-value': wasRead(false),
    'replication.follow.stale-value': wasRead(true),
    'replication.say.answer-stale': ({ key }, seen) =>
      seen.ledger.wiped || [...seen.ledger.confirmed].some((write) => write.startsWith(`${key}=`)),
    'replication.say.refused-write': ({ answers, needed }) => Number(answers) < Number(needed),
    'replication.say.refused-read': ({ answers, needed }) => Number(answers) < Number(needed),
    'replication.say.conflict': part,
    'replication.say.discarded': ({ node, key, value }, seen) => !valuesOn(of(seen, node), key).includes(String(value)),
    'replication.say.repair': part,
    'replication.say.handoff': part,
    'replication.say.crash': ({ node }, seen) => !of(seen, node).up,
    'replication.say.recover': ({ node }, seen) => of(seen, node).up,
    'replication.note.each-leads': mode('multi-leader'),
    'replication.note.both-write': (_, seen) =>
      valuesOn(of(seen, 'l1'), 'x').join() !== valuesOn(of(seen, 'l3'), 'x').join(),
    'replication.note.both-stay': (_, seen) =>
      all(seen).some((peer) => [...peer.store.keys()].some((key) => valuesOn(peer, key).length > 1)),
    'replication.note.one-again': (_, seen) => valuesOn(of(seen, 'l2'), 'x').length === 1,
    'replication.note.last-wins': (_, { state, ledger }) =>
      state.config.resolve === 'lww' && ledger.log.discarded.length > 0,
    'replication.note.two-of-three': (_, seen) => all(seen).length === 3,
    'replication.note.without-third': isUp('r3', false),
    'replication.note.third-stale': (_, seen) => lags(seen, of(seen, 'r3'), 'x'),
    'replication.note.repaired': isUp('r3', true),
    'replication.note.hint': (_, seen) => !runs(of(seen, 'r3')),
    'replication.note.handed-over': isUp('r3', true),
    'replication.note.concurrent': (_, seen) => new Set(all(seen).flatMap((peer) => valuesOn(peer, 'x'))).size > 1,
    'replication.note.no-leader': mode('leaderless'),
    'replication.note.quorum-left': hasQuorumLeft,
    'replication.note.write-without': hasQuorumLeft,
    'replication.setting.latency': ({ time }, { state }) => timesIn(time).join() === state.config.latencyUs.join(),
    'replication.setting.key': ({ key }, { state }) => state.keys?.join() === key,
    'replication.setting.leaderless': mode('leaderless'),
    'replication.note.quorums': ({ read, write, servers }, { state: { config, peers } }) =>
      config.mode === 'leaderless' &&
      config.readQuorum === read &&
      config.writeQuorum === write &&
      peers.size === servers,
    'replication.note.read-meets': (_, seen) => overlaps(seen) && seen.ledger.totals.lastRead?.stale === false,
    'replication.note.read-misses': (_, seen) => !overlaps(seen) && seen.ledger.totals.lastRead?.stale === true,
    'replication.note.no-quorum': (_, seen) => all(seen).filter(runs).length < seen.state.config.writeQuorum,
    'replication.note.replica-back': (_, seen) => all(seen).every(runs),
  },
  readouts: { ...readouts, lostInAll: isLossCount, writesConfirmed: is(({ ledger }) => ledger.confirmed.size) },
  actions: ({ peers }) => [
    ...[...peers.keys()].flatMap((target) => [
      { action: 'write', target },
      { action: 'read', target },
    ]),
    { action: 'recover' },
    { action: 'crash', target: 'random' },
  ],
};
