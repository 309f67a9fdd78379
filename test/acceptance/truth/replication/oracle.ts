/** Checks replication claims against the records that each server holds and those confirmed to clients. */
import { isCut } from '../../../../src/models/kernel/network-state.ts';
import type { LogRecord } from '../../../../src/models/replication/log.ts';
import type { ReplicationState, Server } from '../../../../src/models/replication/state.ts';
import type { PeerState } from '../../../../src/models/replication/peers/state.ts';
import { isPeers } from '../../../../src/models/replication/peers/state.ts';
import type { Claim, Oracle, ReadoutCheck, Seen } from '../support/oracle.ts';
import { timesIn } from './times.ts';
import { part } from '../support/oracle.ts';
import { peersOracle } from './peers.ts';
import type { PeersLedger } from './peers.ts';
import { beginTotals, noteTotals, readouts, replicas } from './readouts.ts';
import type { Totals } from './readouts.ts';
import { is, isWithin } from '../support/tally.ts';
import { has } from './records.ts';
import { valueClaims } from './values.ts';

interface Ledger {
  /** Records that the current primary confirmed, by write number. */
  readonly done: Map<number, LogRecord>;
  /** Every confirmed record, including those of a deposed primary. Nothing is ever removed. */
  readonly confirmed: LogRecord[];
  /** Confirmed records that the current primary has been missing at some point. */
  readonly dropped: Set<LogRecord>;
  /** The number of writes lost in the latest failover, and how many of them each other standby held. */
  lost: number;
  spared: ReadonlyMap<string, number>;
  heir: string | null;
  /** The latest write, by its position and by its key and value. */
  latest?: { readonly names: readonly string[]; readonly record: LogRecord | undefined; isOrphan: boolean };
  rewound: boolean;
  /** The latest read. */
  read?: { readonly type: string; readonly node: string };
  /** The server of the latest `read` action, and how things stood then. */
  asked?: { readonly node: string; readonly applied: number; readonly confirmed: number; readonly isStale: boolean };
  readonly totals: Totals;
}

type Sight = Seen<ReplicationState, Ledger>;
type Checked = Claim<ReplicationState, Ledger>;

const servers = ({ state }: Sight): readonly Server[] => [...state.servers.values()];
const runs = ({ up, frozen }: Server): boolean => up && !frozen;
const chief = ({ state }: Sight): Server => state.servers.get(state.primary)!;
const leads = (seen: Sight): boolean => runs(chief(seen)) && chief(seen).role === 'primary';

const lacks = ({ ledger }: Sight, server: Server): number =>
  [...ledger.done.values()].filter((record) => !has(server, record)).length;
const couldLead = (seen: Sight): readonly Server[] =>
  servers(seen).filter((server) => runs(server) && server.role === 'standby' && !server.diverged);
const isOld = ({ state }: Sight, server: Server): boolean => server.role === 'primary' && server.id !== state.primary;

const followers = (seen: Sight): readonly Server[] =>
  servers(seen).filter(({ role, upstream }) => role === 'standby' && upstream === seen.state.primary);
const reached = (seen: Sight, { id }: Server): boolean =>
  !isCut(seen.state.network, id, seen.state.primary) && !isCut(seen.state.network, seen.state.primary, id);
const endOf = ({ log }: Server): number => log.base + log.records.length;
const whole = ({ state: { network } }: Sight): boolean => network.groups === null && network.cutLinks.size === 0;

const isAsync: Checked = (_, { state }) => state.config.mode === 'async';
const both =
  (...claims: readonly Checked[]): Checked =>
  (values, seen, event) =>
    claims.every((claim) => claim(values, seen, event) === true);
const leading: Checked = (_, seen) => leads(seen);
const alone: Checked = (_, seen) =>
  leads(seen) &&
  (seen.state.config.mode === 'async' ||
    chief(seen).degraded ||
    seen.state.config.acks === 0 ||
    seen.state.config.standbys?.count === 0);
const waits: Checked = (_, seen) =>
  leads(seen) && !chief(seen).degraded && (seen.state.config.acks ?? Number(seen.state.config.mode !== 'async')) > 0;
const named: Checked = ({ name }, { state }) => state.primary === name;
const most: Checked = ({ name }, seen) => {
  const heir = seen.state.servers.get(String(name))!;
  const timeline = ({ history }: Server): number => history.at(-1)?.timeline ?? 0;
  return couldLead(seen).every(
    (other) =>
      timeline(other) < timeline(heir) || endOf(other) <= endOf(heir) || lacks(seen, other) >= lacks(seen, heir),
  );
};
const standbys = (seen: Sight): readonly Server[] => servers(seen).filter(({ role }) => role === 'standby');
/** The failover candidates. Without one, a failover waits for a standby that is stopped now. */
function heirs(seen: Sight): readonly Server[] {
  const ready = couldLead(seen).filter((server) => endOf(server) > 0 || server.log.data);
  return ready.length > 0 ? ready : standbys(seen);
}
/** The fewest confirmed writes that any of them is missing. */
const risk = (seen: Sight): number =>
  Math.min(seen.ledger.done.size, ...heirs(seen).map((server) => lacks(seen, server)));

const allSafe: Checked = (_, seen) =>
  seen.ledger.confirmed.every((record) => heirs(seen).some((server) => has(server, record)));
const noneLost: Checked = (_, seen) => seen.ledger.confirmed.every((record) => has(chief(seen), record));
/** A sentence about the replicas' copies must not hide that clients are stuck. */
const unblocked: Checked = (_, { ledger: { totals } }) =>
  [...totals.open.get(totals.primary)!.values()].every(({ isBlocked }) => !isBlocked);
const isStillShipping = ({ state }: Sight): boolean =>
  [...state.network.inFlight.values()].some(
    ({ message, lostUs }) => message.from === state.primary && message.kind === 'ship' && lostUs === null,
  );

/** A lost message stays in the picture while it falls. */
const drawable = ({ state: { network } }: Sight) => [...network.inFlight.values(), ...network.lost];
const openWrites = ({ ledger: { totals } }: Sight) => totals.open.get(totals.primary)!;
/** A waiting write, by its position or by its key and value. */
function openWrite(seen: Sight, said: unknown) {
  const write = seen.ledger.totals.values.writes.filter(({ key, value }) => `${key}=${value}` === said).at(-1);
  return openWrites(seen).get(write?.record.lsn ?? Number(said));
}
const isFirstBehind: Checked = (_, seen) => {
  const first = seen.state.servers.get('r1')!;
  return first.applied < endOf(chief(seen)) || chief(seen).log.records.some((record) => !has(first, record));
};
const hasOldPrimary: Checked = (_, seen) => servers(seen).some((server) => isOld(seen, server));
const isOneCutOff: Checked = (_, seen) => standbys(seen).some((server) => !reached(seen, server));
const isOneConnecting: Checked = (_, seen) => standbys(seen).some(({ connected }) => !connected);

/** A write that a deposed primary confirmed need not be counted while a log still has it. */
function isLossCount(count: unknown, seen: Sight): boolean {
  const { dropped, done } = seen.ledger;
  const { inFlight, waiting } = seen.state.network;
  const isGone = (record: Parameters<typeof has>[1]): boolean => !servers(seen).some((server) => has(server, record));
  // A write that is on no disk may still be in flight to a replica.
  const orphans = [...done.values()].filter(isGone).length;
  const mayArrive =
    [...inFlight.values(), ...[...waiting.values()].flat()].some(({ message }) => /ship|backup/.test(message.kind)) ||
    servers(seen).some(({ early }) => early.size > 0);
  const least = [...dropped].filter(isGone).length + (mayArrive ? 0 : orphans);
  return isWithin(count, least, dropped.size + orphans);
}

/** The acknowledgements that the settings ask of this many standbys. */
function needed({ state: { config } }: Sight, members: number): number {
  const byMode = { async: 0, 'semi-sync': 1, sync: Math.max(1, members) };
  if (config.acks !== null || !config.standbys || config.mode === 'async') return config.acks ?? byMode[config.mode];
  return config.standbys.method === 'all' ? byMode.sync : config.standbys.count;
}
const needs: Checked = ({ count }, seen) => needed(seen, servers(seen).length - 1) === count;
const needsAll: Checked = (_, seen) => needs({ count: servers(seen).length - 1 }, seen, null);
const answering = (seen: Sight): number => followers(seen).filter((each) => runs(each) && reached(seen, each)).length;
const failsOverAfter: Checked = ({ seconds }, { state: { config } }) =>
  config.failover === 'auto' && Math.round(Number(seconds) * 1e6) === config.failoverAfterUs;
const keptAll: Checked = (_, seen) =>
  seen.ledger.heir !== null && seen.ledger.confirmed.every((record) => has(chief(seen), record));

const logOracle: Oracle<ReplicationState, Ledger> = {
  begin: (state) => ({
    done: new Map(),
    confirmed: [],
    dropped: new Set(),
    lost: 0,
    spared: new Map(),
    heir: null,
    rewound: false,
    totals: beginTotals(state),
  }),
  note(ledger, step) {
    const { state, events } = step;
    noteTotals(ledger, step);
    for (const { type, node = '', data } of events) {
      const server = state.servers.get(node);
      if (server === undefined) continue;
      if (type.endsWith('read')) ledger.read = { type, node };
      if (type.endsWith('read') && step.action)
        ledger.asked = {
          node,
          applied: server.applied,
          confirmed: ledger.done.size,
          isStale: [...ledger.done.values()].some(
            ({ entry, lsn }) => entry?.key === data['key'] && lsn > server.applied,
          ),
        };
      if (type === 'replication.write') {
        const names = [String(data['lsn']), `${data['key']}=${data['value']}`];
        ledger.latest = {
          names,
          record: server.log.records[Number(data['lsn']) - server.log.base - 1],
          isOrphan: false,
        };
      }
      if (type === 'replication.rewind') ledger.rewound = true;
      if (type === 'replication.confirm') {
        const lsn = Number(data['lsn']);
        const record = server.log.records[lsn - server.log.base - 1];
        if (record === undefined) continue;
        ledger.confirmed.push(record);
        if (node === state.primary) ledger.done.set(record.write, record);
        else ledger.dropped.add(record);
      }
      if (type === 'replication.failover') {
        const gone = [...ledger.done.values()].filter((record) => !has(server, record));
        ledger.lost = gone.length;
        for (const record of gone) ledger.dropped.add(record);
        ledger.heir = node;
        if (ledger.latest) ledger.latest.isOrphan = true;
        ledger.spared = new Map(
          [...state.servers.values()]
            .filter(({ id, role }) => id !== node && id !== data['from'] && role === 'standby')
            .map((other) => [other.id, gone.filter((record) => has(other, record)).length]),
        );
        for (const { write } of gone) ledger.done.delete(write);
      }
    }
  },
  quotesWritten: true,
  claims: {
    ...valueClaims,
    'replication.level.received': part,
    'replication.level.flushed': part,
    'replication.level.applied': part,
    'replication.down': both(named, (_, seen) => !chief(seen).up),
    'replication.frozen-strong': both(named, (_, seen) => chief(seen).up && chief(seen).frozen),
    'replication.empty': both(named, (_, seen) => chief(seen).up && chief(seen).role === 'standby'),
    'replication.down-nobody': (_, seen) =>
      couldLead(seen).every((server) => endOf(server) === 0) || couldLead(seen).length === 0,
    'replication.down-manual': most,
    'replication.down-auto': both(most, ({ ms }, seen) => failsOverAfter({ seconds: Number(ms) / 1000 }, seen, null)),
    'replication.down-arriving': (_, seen) => isStillShipping(seen),
    'replication.down-safe': allSafe,
    'replication.down-safe-remaining': (_, seen) => risk(seen) === 0,
    'replication.down-risk-one': (_, seen) => risk(seen) === 1,
    'replication.down-risk': ({ count }, seen) => risk(seen) === count,
    'replication.two': ({ old }, seen) => {
      const server = seen.state.servers.get(String(old))!;
      return server.up && isOld(seen, server);
    },
    'replication.two-rest': ({ primary }, { state }) => state.primary === primary,
    'replication.parted': ({ old }, { state }) => state.servers.get(String(old))!.diverged,
    'replication.parted-rest': part,
    'replication.fenced': ({ old }, { state }) => {
      const server = state.servers.get(String(old))!;
      return !server.up && server.role === 'standby' && state.config.fencing === true;
    },
    'replication.fenced-rest': ({ primary }, seen) =>
      seen.state.primary === primary && servers(seen).every((server) => !server.up || !isOld(seen, server)),
    'replication.gone-one': (_, { ledger }) => ledger.lost === 1,
    'replication.gone': ({ count }, { ledger }) => ledger.lost === count,
    'replication.gone-rest': ({ primary }, { ledger }) =>
      ledger.heir === primary && [...ledger.spared.values()].every((count) => count === 0),
    'replication.gone-rest-one': ({ primary }, { ledger }) =>
      ledger.heir === primary && [...ledger.spared.values()].every((count) => count === 0),
    'replication.gone-rest-held': ({ primary, held, names }, { ledger }) =>
      ledger.heir === primary &&
      Math.max(...ledger.spared.values()) === held &&
      [...ledger.spared].every(([id, count]) => count > 0 === String(names).includes(id)),
    'replication.blocked': (_, seen) =>
      unblocked({}, seen, null) !== true || answering(seen) < needed(seen, followers(seen).length),
    'replication.blocked-rest': leading,
    'replication.blocked-alone': (_, seen) => followers(seen).length === 0,
    'replication.blocked-due': both(leading, ({ ms }, { state }) => state.config.degradeAfterUs === 1000 * Number(ms)),
    'replication.waits-one': (_, seen) => chief(seen).waiting.length === 1,
    'replication.waits': (_, seen) => chief(seen).waiting.length > 1,
    'replication.waits-rest': allSafe,
    'replication.waits-rest-remaining': leading,
    'replication.round-trip': (_, seen) => leads(seen) && needed(seen, followers(seen).length) > 0,
    'replication.copies-later': alone,
    'replication.exposed': alone,
    'replication.exposed-rest': (_, seen) =>
      followers(seen).every((each) => !runs(each) || isCut(seen.state.network, chief(seen).id, each.id)),
    'replication.rule.none': part,
    'replication.rule.one': part,
    'replication.rule.any': ({ members }, seen) => followers(seen).length === members,
    'replication.rule.first': ({ members }, seen) => followers(seen).length === members,
    'replication.rule.all': ({ count }, seen) => followers(seen).length === count,
    'replication.rule.too-many': ({ count, members }, seen) =>
      followers(seen).length === members && Number(count) > Number(members),
    'replication.rule.nobody': (_, seen) => followers(seen).length === 0,
    'replication.slow-lag': ({ names }, { state: { network, primary, slowLinks } }) =>
      String(names)
        .match(/[pr]\d+/g)!
        .every((id) => network.slow.has(id) || network.slow.has(primary) || slowLinks.get(`${primary}>${id}`)! > 1),
    'replication.degraded-strong': (_, seen) => chief(seen).degraded,
    'replication.degraded-rest': (_, seen) => chief(seen).degraded,
    'replication.risk': both(unblocked, ({ count }, seen) => risk(seen) > 0 && risk(seen) === count),
    'replication.risk-rest': (_, seen) => risk(seen) > 0 && standbys(seen).length > 0,
    'replication.no-heir': both(named, unblocked, (_, seen) => standbys(seen).length === 0),
    'replication.no-heir-rest': (_, seen) =>
      couldLead(seen).length === 0 && servers(seen).some((server) => isOld(seen, server)),
    'replication.safe': both(unblocked, allSafe),
    'replication.safe-remaining': both(unblocked, (_, seen) => risk(seen) === 0),
    'replication.lost-so-far': ({ count }, seen) => isLossCount(count, seen),
    'replication.behind': ({ name }, seen) => {
      const server = seen.state.servers.get(String(name))!;
      return (
        runs(server) && chief(seen).log.records.some((record) => record.lsn > server.applied || !has(server, record))
      );
    },
    'replication.safe-level': (_, seen) =>
      servers(seen).every((server) => server === chief(seen) || (runs(server) && server.applied >= endOf(chief(seen)))),
    'replication.without': ({ names }, seen) =>
      leads(seen) &&
      servers(seen).every((server) =>
        String(names).includes(server.id)
          ? !runs(server) || !reached(seen, server)
          : runs(server) || !followers(seen).includes(server),
      ),
    'replication.lossless': noneLost,
    'replication.lucky': both(noneLost, isAsync),
    'replication.lucky-rest': isAsync,
    'replication.down-lucky': both(allSafe, isAsync),
    'replication.slow-way': ({ from, to, factor }, { state }) => state.slowLinks.get(`${from}>${to}`) === factor,
    'fault.now.took-over': ({ names, old }, { state, ledger }) =>
      ledger.heir === names && state.primary === names && old !== names,
    'replication.alone': (_, seen) => servers(seen).length === 1,
    'replication.alone-rest': (_, seen) => servers(seen).length === 1,
    'replication.subtitle': ({ replicas: count }, seen) => servers(seen).length - 1 === count,
    'replication.subtitle-one': (_, seen) => servers(seen).length === 2,
    'replication.subtitle-none': (_, seen) => servers(seen).length === 1,
    'replication.mode-long.async': part,
    'replication.mode-long.sync': part,
    'replication.mode-long.semi-sync': part,
    'replication.mode-long.degraded': (_, seen) => chief(seen).degraded,
    // Words in the picture. `answers.ts` and `labels.ts` also check who shows them.
    'replication.ms': part,
    'replication.mode.async': part,
    'replication.mode.sync': part,
    'replication.mode.semi-sync': part,
    'replication.stale': ({ seen, expected }, { ledger }) =>
      ledger.totals.staleReads > 0 && Number(seen) < Number(expected),
    'replication.row.late': (_, seen) => servers(seen).some(({ applied }) => applied < endOf(chief(seen))),
    'replication.row.short': ({ count }, seen) =>
      servers(seen).some(({ applied }) => endOf(chief(seen)) - applied >= Number(count)),
    'replication.degraded': (_, { ledger: { totals } }) => totals.degraded.has(totals.primary),
    'replication.standing.primary': leading,
    'replication.standing.replica': (_, seen) => standbys(seen).some(runs),
    'replication.standing.crashed': (_, seen) => servers(seen).some(({ up }) => !up),
    'replication.standing.deposed': hasOldPrimary,
    'replication.row.deposed': hasOldPrimary,
    'replication.standing.cut': isOneCutOff,
    'replication.row.cut': isOneCutOff,
    'replication.standing.unreached': isOneConnecting,
    'replication.row.unreached': isOneConnecting,
    'replication.row.lost': ({ count }, seen) => isLossCount(count, seen),
    'replication.row.lost-in-all': ({ count }, seen) => Number(count) > 1 && isLossCount(count, seen),
    'replication.row.tail': ({ count }, seen) =>
      servers(seen).some(({ log }) => log.records.filter((record) => !has(chief(seen), record)).length === count),
    'replication.dropped': (_, { state }) => state.network.lost.length > 0,
    'replication.spoken': ({ received, flushed, applied }, seen) =>
      servers(seen).some((each) => endOf(each) === received && each.flushed === flushed && each.applied === applied),
    'replication.spoken-app': ({ waiting }, seen) => openWrites(seen).size === waiting,
    'replication.message-spoken': ({ from, to }, seen) =>
      drawable(seen).some(({ message }) => message.from === from && message.to === to),
    ...Object.fromEntries(
      [
        ...['ship', 'ship-one', 'status'].map((kind) => `message.${kind}`),
        ...['keepalive', 'hello', 'reset'].flatMap((kind) => [`message.${kind}`, `kind.${kind}`]),
        'follow.ship',
      ].map((key) => [`replication.${key}`, part]),
    ),
    'replication.follow.status': ({ lsn }, seen) =>
      drawable(seen).some(({ message }) => message.kind === 'status' && message.positions.received === lsn),
    'replication.follow.waiting': ({ lsn }, seen) => openWrite(seen, lsn)?.isBlocked === false,
    'replication.follow.blocked': ({ lsn }, seen) => openWrite(seen, lsn)?.isBlocked === true,
    'replication.follow.unanswered': ({ lsn }, { ledger: { latest, confirmed } }) =>
      latest?.isOrphan === true && latest.names.includes(String(lsn)) && !confirmed.includes(latest.record!),
    'replication.follow.fresh': ({ name, lsn }, { ledger: { asked } }) =>
      asked?.node === name && asked!.applied >= Number(lsn),
    'replication.follow.fresh-empty': (_, { ledger }) => ledger.asked?.confirmed === 0,
    'replication.follow.stale': (_, { ledger }) => ledger.totals.staleReads > 0,
    'replication.follow.confirmed': ({ lsn }, { ledger }) => ledger.confirmed.at(-1)?.lsn === lsn,
    'replication.follow.confirmed-plain': ({ lsn }, { ledger }) => ledger.confirmed.at(-1)?.lsn === lsn,
    'replication.confirmed': ({ count }, { ledger }) =>
      ledger.confirmed.at(-1)?.lsn === count || ledger.confirmed.length === count,
    'replication.say.write': part,
    'replication.say.ship': part,
    'replication.say.ack': part,
    'replication.say.confirm-alone': part,
    'replication.say.confirm-one': part,
    'replication.say.confirm': part,
    'replication.say.blocked': ({ lsn, node }, { state }) =>
      state.servers.get(String(node))!.waiting.some((each) => each.lsn === lsn) ||
      // It may have been answered since, but the node must have logged it.
      endOf(state.servers.get(String(node))!) >= Number(lsn),
    'replication.say.degraded': part,
    'replication.say.restored': part,
    'replication.say.ruled': part,
    'replication.say.lag': part,
    'replication.say.caught-up': part,
    'replication.say.read': part,
    'replication.say.stale-read': ({ seen: shown, lsn }) => Number(shown) < Number(lsn),
    'replication.say.failover': (_, { ledger }) => ledger.lost === 0,
    'replication.say.failover-lost-one': (_, { ledger }) => ledger.lost === 1,
    'replication.say.failover-lost': ({ lost }, { ledger }) => ledger.lost === lost,
    'replication.say.fence': ({ node }, { state }) => !state.servers.get(String(node))!.up,
    'replication.say.rewind': ({ from }, _, event) => from === Number(event!.data['from']) + 1,
    'replication.say.crash': ({ node }, { state }) => !state.servers.get(String(node))!.up,
    'replication.say.recover': ({ node }, { state }) => state.servers.get(String(node))!.up,
    'replication.say.full-speed': (_, { state }, event) => !state.network.slow.has(event?.node ?? ''),
    'replication.say.slow': part,
    'replication.say.slow-link': part,
    'replication.note.async': alone,
    'replication.note.lagging': (_, seen) => seen.state.servers.get('r3')!.applied < endOf(chief(seen)),
    'replication.note.crash': (_, seen) =>
      !chief(seen).up && risk(seen) > 0 && standbys(seen).every((server) => lacks(seen, server) > 0),
    'replication.note.lost': (_, { ledger }) =>
      ledger.lost > 0 && [...ledger.spared.values()].every((count) => count === 0),
    'replication.note.deposed': (_, seen) => servers(seen).some((server) => server.up && isOld(seen, server)),
    'replication.note.rewound': (_, { ledger }) => ledger.rewound,
    'replication.note.slower': (_, { state }) => state.slowLinks.get('p1>r3') === 3,
    'replication.note.stale': part,
    'replication.note.caught-up': (_, { state }) => (state.slowLinks.get('p1>r3') ?? 1) === 1,
    'replication.note.at-risk': (_, seen) => leads(seen) && risk(seen) > 0,
    'replication.note.silence': (_, seen) => !chief(seen).up,
    'replication.note.sync': both(leading, (_, seen) => !chief(seen).degraded && followers(seen).length === 3),
    'replication.note.blocked': both(
      leading,
      (_, seen) => !seen.state.servers.get('r2')!.up && chief(seen).waiting.length > 0,
    ),
    'replication.note.any-two': both(leading, (_, seen) => followers(seen).length === 3),
    'replication.note.return': (_, seen) => servers(seen).every(runs),
    'replication.note.semi-sync': both(leading, (_, seen) => !chief(seen).degraded),
    'replication.note.waiting': (_, seen) =>
      chief(seen).waiting.length > 0 && followers(seen).every((server) => !runs(server) || !reached(seen, server)),
    'replication.note.degraded': (_, seen) => chief(seen).degraded,
    'replication.note.restored': (_, seen) => leads(seen) && !chief(seen).degraded,
    'replication.note.read-primary': both(leading, (_, { state }) => state.config.readFrom === 'primary'),
    'replication.note.remote-apply': (_, { state }) => state.config.ackAt === 'applied',
    'replication.note.cut': both(leading, (_, seen) =>
      followers(seen).every((server) => !runs(server) || !reached(seen, server)),
    ),
    'replication.note.two-primaries': (_, seen) =>
      servers(seen).filter((server) => runs(server) && server.role === 'primary').length > 1,
    'replication.note.diverged': (_, seen) => whole(seen) && servers(seen).some((server) => isOld(seen, server)),
    'replication.note.cascade': (_, { state }) => state.servers.get('r3')!.upstream === 'r1',
    'replication.note.cascade-stops': (_, { state }) =>
      !state.servers.get('r1')!.up && state.servers.get('r3')!.upstream === 'r1',
    'replication.note.followed': (_, { state }) => state.servers.get('r3')!.upstream === state.primary,
    'replication.note.confirms-first': alone,
    'replication.note.copies-first': waits,
    'replication.setting.any': both(needs, (_, { state }) => state.config.standbys?.method !== 'first'),
    'replication.setting.first': both(needs, (_, { state }) => state.config.standbys?.method === 'first'),
    'replication.setting.all': needsAll,
    'replication.setting.received': (_, { state }) => state.config.ackAt === 'received',
    'replication.setting.applied': (_, { state }) => state.config.ackAt === 'applied',
    'replication.setting.degrade': ({ seconds }, { state }) => state.config.degradeAfterUs! / 1e6 === seconds,
    'replication.setting.failover': failsOverAfter,
    'replication.setting.latency': ({ time }, { state }) => timesIn(time).join() === state.config.latencyUs.join(),
    'replication.setting.flushed': (_, { state }) => state.config.ackAt === 'flushed',
    'replication.setting.flush-time': ({ time }, { state }) => timesIn(time).join() === state.config.flushTimeUs.join(),
    'replication.setting.apply-time': ({ time }, { state: { config, network } }) =>
      timesIn(time).every((us) =>
        [1, ...network.slow.values()].some((factor) => config.applyTimeUs.includes(us / factor)),
      ),
    'replication.setting.fencing': (_, { state }) => state.config.fencing === true,
    'replication.setting.replica-reads': (_, { state }) => state.config.readFrom === 'replica',
    'replication.note.waits-for-all': both(waits, needsAll),
    'replication.note.waits-for-some': both(
      waits,
      ({ count, replicas: all }, seen) =>
        needed(seen, followers(seen).length) === count && servers(seen).length - 1 === all,
    ),
    'replication.note.enough-reached': both(waits, (_, seen) =>
      isWithin(answering(seen), needed(seen, followers(seen).length), followers(seen).length - 1),
    ),
    'replication.note.too-few-left': both(waits, (_, seen) => answering(seen) < needed(seen, followers(seen).length)),
    'replication.note.detecting': both(failsOverAfter, (_, seen) => !chief(seen).up),
    'replication.note.acknowledged-survives': both(keptAll, (_, seen) => has(chief(seen), seen.ledger.latest!.record!)),
    'replication.note.safe-but-stalled': both(
      keptAll,
      (_, { ledger }) => !ledger.confirmed.includes(ledger.latest!.record!),
    ),
    'replication.note.reads-replica': (_, { state }) => state.config.readFrom !== 'primary',
    'replication.note.lag-shows': (_, { ledger: { asked } }) =>
      asked!.node !== 'p1' && asked!.applied < asked!.confirmed,
    'replication.note.applied-in-time': (_, { ledger: { asked } }) =>
      asked!.node !== 'p1' && asked!.applied > 0 && !asked!.isStale,
    'replication.note.reads-primary': (_, { ledger: { asked } }) => asked!.node === 'p1' && !asked!.isStale,
    'replication.note.only-server': (_, seen) => servers(seen).length === 1,
    'replication.note.cut-off': (_, seen) =>
      !whole(seen) && followers(seen).every((server) => !runs(server) || !reached(seen, server)),
    'replication.note.primary-down': (_, seen) => !chief(seen).up,
    'replication.note.lost-write': (_, { ledger }) => ledger.lost > 0,
    'replication.note.nothing-lost': (_, { ledger }) => ledger.heir !== null && ledger.lost === 0,
    'replication.note.stale-read': (_, { ledger }) => ledger.totals.staleReads > 0,
    'replication.note.in-transit': isFirstBehind,
    'replication.note.fresh-read': both(
      isFirstBehind,
      (_, { ledger: { read, totals } }) => read?.node === totals.primary && read.type === 'replication.read',
    ),
    'replication.note.confirmed-too-soon': (_, { ledger }) => ledger.lost > 0 && ledger.heir === 'r1',
    'replication.note.never-confirmed': both(
      waits,
      (_, seen) => isLossCount(0, seen) && seen.ledger.totals.unknown === 1,
    ),
    'replication.note.both-have-it': both(allSafe, (_, { ledger }) => ledger.confirmed[0]?.lsn === 1),
    'replication.note.fast-but-exposed': both(alone, (_, seen) => risk(seen) > 0),
    'replication.note.replica-down': (_, seen) => standbys(seen).some(({ id, up }) => id === 'r1' && !up),
    'replication.note.gives-up': (_, seen) => seen.ledger.totals.degraded.has(seen.state.primary) && risk(seen) > 0,
    'replication.note.round-trip': both(waits, (_, seen) => risk(seen) === 0),
    'replication.note.must-wait': both(waits, (_, seen) => followers(seen).some(({ up }) => !up)),
    'replication.note.other-answers': both(
      waits,
      (_, seen) =>
        followers(seen).some(({ up }) => !up) &&
        followers(seen).some((server) => runs(server) && reached(seen, server)),
    ),
  },
  verdicts: {
    'one-primary': (seen) => servers(seen).filter(({ up, role }) => up && role === 'primary').length > 1,
  },
  readouts: {
    ...readouts,
    atRisk: is(risk),
    writesConfirmed: is(({ ledger }) => ledger.confirmed.length),
    lostAfterFailover: is(({ ledger }) => (ledger.heir === null ? null : ledger.lost)),
    lostInAll: isLossCount,
  },
  settings: {
    standbys: ['all', 'any 1', 'any 2', 'first 1'],
    latency: ['40ms 60ms 400ms', '5ms', '200ms'],
    flushTime: ['10ms', '0ms'],
    initial: ['name=0', 'x=0, city=0'],
    applyTime: ['20ms', '100ms'],
  },
  actions: ({ servers: all }) => [
    ...[...all.keys()].flatMap((target) => [
      { action: 'promote', target },
      { action: 'rejoin', target },
      { action: 'write', args: { key: 'name', value: `Sam ${target}` } },
    ]),
    { action: 'crash', target: 'primary' },
    { action: 'recover' },
    { action: 'promote' },
  ],
};

interface Ledgers {
  /** `log`, or the name of the peer mode. */
  kind: string;
  log: Ledger | null;
  peers: PeersLedger | null;
}
type Any = ReplicationState | PeerState;

/** Selects the oracle for the current mode. When this changes, the ledger is reset. */
const kindOf = (state: Any): string => (isPeers(state) ? state.config.mode : 'log');
const begin = (state: Any, nowUs: number): Ledgers =>
  isPeers(state)
    ? { kind: kindOf(state), log: null, peers: peersOracle.begin(state, nowUs) }
    : { kind: kindOf(state), log: logOracle.begin(state, nowUs), peers: null };

type Either = Seen<Any, Ledgers>;

/** Narrows a moment for the oracle of its mode. */
const asLog = (seen: Either): Sight => ({ ...seen, state: seen.state as ReplicationState, ledger: seen.ledger.log! });
const asPeers = (seen: Either): Seen<PeerState, PeersLedger> => ({
  ...seen,
  state: seen.state as PeerState,
  ledger: seen.ledger.peers!,
});

const logChecks = logOracle.readouts as { readonly [entry: string]: ReadoutCheck<ReplicationState, Ledger> };
const peerChecks = peersOracle.readouts as { readonly [entry: string]: ReadoutCheck<PeerState, PeersLedger> };
const onlyIn = (checks: object, others: object): readonly string[] =>
  Object.keys(checks).flatMap((entry) => (entry in others ? [] : entry.split('.', 1)));
const [logOnly, peersOnly] = [onlyIn(logChecks, peerChecks), onlyIn(peerChecks, logChecks)];

function claimsOf(): Oracle<Any, Ledgers>['claims'] {
  const known = new Set([...Object.keys(logOracle.claims), ...Object.keys(peersOracle.claims)]);
  return Object.fromEntries(
    [...known].map((key) => {
      const [log, peers] = [logOracle.claims[key], peersOracle.claims[key]];
      if (log === part || peers === part) return [key, part];
      const claim: Claim<Any, Ledgers> = (values, seen, event) =>
        isPeers(seen.state)
          ? (peers?.(values, asPeers(seen), event) ?? 'said of peers')
          : (log?.(values, asLog(seen), event) ?? 'said of a log');
      return [key, claim];
    }),
  );
}

export const oracle: Oracle<Any, Ledgers> = {
  begin,
  note(ledger, step) {
    const { state, nowUs } = step;
    if (kindOf(state) !== ledger.kind) Object.assign(ledger, begin(state, nowUs));
    else if (isPeers(state)) peersOracle.note?.(ledger.peers!, { ...step, state });
    else logOracle.note?.(ledger.log!, { ...step, state });
  },
  claims: claimsOf(),
  facts: {
    'Write latency': ({ value }, seen) => {
      if (isPeers(seen.state)) return true;
      const isStuck = !runs(chief(asLog(seen))) || unblocked({}, asLog(seen), null) !== true;
      const us = isStuck ? undefined : asLog(seen).ledger.totals.latenciesUs.at(-1);
      return value.replace(/\s/, ' ') === (us === undefined ? '–' : `${Math.round(us / 1000)} ms`);
    },
    'Stale reads': ({ value }, seen) => isPeers(seen.state) || asLog(seen).ledger.totals.staleReads === Number(value),
    'Worst lag': ({ value }, seen) => standbys(asLog(seen)).some(({ up }) => up) === (value !== 'no replica'),
  },
  verdicts: {
    'one-primary': (seen) => !isPeers(seen.state) && logOracle.verdicts!['one-primary']!(asLog(seen)),
  },
  readouts: Object.fromEntries(
    Object.keys({ ...logChecks, ...peerChecks }).map((entry) => [
      entry,
      (value, seen, ...ids) =>
        isPeers(seen.state)
          ? peerChecks[entry]!(value, asPeers(seen), ...ids)
          : logChecks[entry]!(value, asLog(seen), ...ids),
    ]),
  ),
  absent: ({ state }) => (isPeers(state) ? logOnly : peersOnly),
  ids: { '<replica>': (seen) => replicas(asLog(seen)), '<server>': (seen) => [...asPeers(seen).state.peers.keys()] },
  scripts: [
    {
      settings: { initial: 'name=Alex', writeRate: '0' },
      actions: [
        { timeMs: 100, action: 'write', args: { value: 'Sam' } },
        { timeMs: 200, action: 'read', target: 'r3' },
      ],
      untilMs: 300,
    },
    {
      settings: { mode: 'leaderless', writeRate: '0' },
      actions: [
        { timeMs: 100, action: 'cut', target: 'r1' },
        { timeMs: 200, action: 'read', target: 'r1' },
      ],
      untilMs: 1500,
    },
    {
      settings: { mode: 'sync', replicas: '1', writeRate: '2' },
      actions: [{ timeMs: 1200, action: 'crash', target: 'r1' }],
      untilMs: 3500,
    },
    {
      settings: { mode: 'sync', replicas: '1', writeRate: '0' },
      actions: [
        { timeMs: 100, action: 'write' },
        { timeMs: 500, action: 'crash', target: 'p1' },
        { timeMs: 600, action: 'promote' },
      ],
      untilMs: 1000,
    },
  ],
  settings: logOracle.settings!,
  actions: (state, random) =>
    isPeers(state) ? peersOracle.actions!(state, random) : logOracle.actions!(state, random),
};
