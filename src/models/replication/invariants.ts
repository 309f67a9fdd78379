/**
 * Safety checks with a global view of the run. The protocol never reads any of this.
 *
 * Each standby's log is a prefix of its primary's, by induction. Each position of a timeline is written once, by its
 * primary (checked on creation). Each record names its predecessor's timeline, and is appended only after a record of
 * that timeline (checked on append). So the same position and timeline imply the same prefix.
 */
import { InvariantViolation } from '../kernel/model.ts';
import { timelineAt } from './history.ts';
import type { LogRecord } from './log.ts';
import { endOf, lastTimeline, recordAt } from './log.ts';
import type { Positions } from './messages.ts';
import type { SyncRule } from './standbys.ts';
import { syncPosition } from './standbys.ts';
import type { ReplicationState, Server } from './state.ts';
import { isPromotable, positionsOf, standbysOf } from './state.ts';
import type { Confirmed, Invariants } from './invariants-state.ts';

const KEPT = 256;
const KEPT_TIMELINES = 32;

function reportViolation(invariants: Invariants, rule: string, detail: string): void {
  invariants.broken ??= { rule, detail };
}

/** Checks that each position of a timeline is written once, by that timeline's primary. */
export function recordMake(invariants: Invariants, { id }: Server, { lsn, timeline }: LogRecord): void {
  const maker = invariants.makers.get(timeline);
  if (maker?.primary !== id || lsn !== maker.last + 1)
    reportViolation(invariants, 'one writer per timeline', `${id} made record ${lsn} of timeline ${timeline}`);
  invariants.makers.set(timeline, { primary: id, last: lsn });
}

/** Checks that a record is appended directly after its original predecessor. */
export function recordAppend(invariants: Invariants, { id, log }: Server, record: LogRecord): void {
  if (record.lsn !== endOf(log) + 1)
    reportViolation(
      invariants,
      'a replica log is a prefix of its primary’s',
      `${id} stored record ${record.lsn} behind ${endOf(log)}`,
    );
  if (record.previous !== lastTimeline(log))
    reportViolation(
      invariants,
      'a replica log is a prefix of its primary’s',
      `${id} stored record ${record.lsn} of timeline ${record.timeline} after a mismatched one`,
    );
}

/** Checks that a standby acknowledges only records that it has. */
export function recordAcknowledgement(
  { witness, servers }: ReplicationState,
  standby: string,
  connection: number,
  acked: Positions,
): void {
  const server = servers.get(standby);
  const seen = witness.seen.get(standby);
  if (server === undefined || seen === undefined || server.connection !== connection) return;
  if (acked.received > seen.received || acked.flushed > seen.flushed || acked.applied > seen.applied) {
    reportViolation(
      witness,
      'only stored records are acknowledged',
      `${standby} acknowledged flushing ${acked.flushed} but has ${seen.flushed}`,
    );
  }
}

/**
 * Checks that a confirmed write is flushed on the primary, and acknowledged by the required standbys at the required
 * level.
 */
export function recordConfirm(
  state: ReplicationState,
  primary: Server,
  lsn: number,
  rule: SyncRule,
  nowUs: number,
): void {
  const { witness, config } = state;
  if (lsn > primary.flushed)
    reportViolation(
      witness,
      'a confirmed write is flushed',
      `${primary.id} confirmed ${lsn} and has flushed ${primary.flushed}`,
    );
  const links = standbysOf(state, primary)
    .map(({ id }) => ({ id, link: primary.links.get(id) }))
    .filter(({ link }) => link?.streaming === true);
  const holders = links.filter(({ link }) => link!.acked[config.ackAt] >= lsn).map(({ id }) => id);
  if (!primary.degraded && rule.count > 0) {
    const asked =
      rule.method === 'first' ? links.slice(0, rule.count).map(({ id }) => id) : holders.slice(0, rule.count);
    const missing = asked.find((id) => !holders.includes(id));
    if (asked.length < rule.count || missing !== undefined) {
      reportViolation(
        witness,
        'a confirmed write has its acknowledgements',
        `${primary.id} confirmed ${lsn} with ${holders.join() || 'nobody'}, ${rule.method} ${rule.count} at ${config.ackAt} were asked for`,
      );
    }
  }
  if (primary.id !== state.primary) return;
  const timeline = recordAt(primary.log, lsn)?.timeline ?? 0;
  // An acknowledgement can outlive its sender's crash, and with it an unflushed record or a wiped disk.
  const keepers = holders.filter((id) => {
    const { connection, history, log } = state.servers.get(id)!;
    const hasRecord = lsn <= endOf(log) && timelineAt(history, lsn) === timeline;
    return hasRecord || connection === primary.links.get(id)!.connection;
  });
  witness.confirmed.push({ lsn, timeline, atUs: nowUs, holders: keepers });
  if (witness.confirmed.length <= KEPT) return;
  witness.confirmed.shift();
  witness.hasForgotten = true;
}

/**
 * Checks that a failover reports its losses, picks the most advanced standby and loses no acknowledged write to one
 * failure.
 */
export function recordPromotion(
  state: ReplicationState,
  server: Server,
  lost: number,
  byRule: boolean,
  timeline: number,
): void {
  const { witness, servers } = state;
  const has = ({ history, log }: Server, write: Confirmed): boolean =>
    write.lsn <= endOf(log) && timelineAt(history, write.lsn) === write.timeline;
  const gone = witness.confirmed.filter((write) => !has(server, write));
  // A server that has the oldest remembered write also has all earlier ones.
  const oldestKept = witness.confirmed[0];
  const isAll = !witness.hasForgotten || (oldestKept !== undefined && has(server, oldestKept));
  if (isAll ? lost !== gone.length : lost < gone.length)
    reportViolation(
      witness,
      'a failover reports its lost writes',
      `${server.id} lacks ${gone.length} confirmed writes, but reported ${lost}`,
    );
  for (const other of byRule ? servers.values() : []) {
    const left = isPromotable(state, other) ? gone.find((write) => has(other, write)) : undefined;
    if (left !== undefined)
      reportViolation(
        witness,
        'the most advanced replica is promoted',
        `${other.id} has record ${left.lsn}, ${server.id} was promoted without it`,
      );
  }
  for (const write of byRule ? gone : []) {
    for (const id of write.holders) {
      const holder = servers.get(id);
      if (holder !== undefined && isPromotable(state, holder) && (witness.failedUs.get(id) ?? -1) < write.atUs) {
        reportViolation(
          witness,
          'one failure loses no acknowledged write',
          `record ${write.lsn} is lost, though ${id} acknowledged it and is up`,
        );
      }
    }
  }
  if (gone.length > 0) witness.confirmed = witness.confirmed.filter((write) => has(server, write));
  witness.makers.set(timeline, { primary: server.id, last: endOf(server.log) });
  if (witness.makers.size <= KEPT_TIMELINES) return;
  // A deposed primary can keep writing to its timeline indefinitely, so evict only timelines that have ended.
  const isOver = ([each, { primary }]: [number, { readonly primary: string }]): boolean =>
    state.servers.get(primary)?.history.at(-1)?.timeline !== each;
  const oldest = [...witness.makers].find(isOver);
  if (oldest) witness.makers.delete(oldest[0]);
}

/** Checks that flushed records survive a crash. */
export function recordCrash({ witness }: ReplicationState, server: Server, nowUs: number): void {
  const before = witness.seen.get(server.id);
  if (before !== undefined && endOf(server.log) < before.flushed)
    reportViolation(
      witness,
      'flushed records survive a crash',
      `${server.id} had flushed ${before.flushed} and has ${endOf(server.log)}`,
    );
  reset(witness, server, nowUs);
}

/** Checks that a rewound log is a prefix of the primary's. */
export function recordRewind({ witness }: ReplicationState, server: Server, source: Server, nowUs: number): void {
  if (timelineAt(source.history, endOf(server.log)) !== lastTimeline(server.log)) {
    reportViolation(
      witness,
      'a rewound log is a prefix of the primary’s',
      `${server.id} follows ${source.id} with a mismatched record ${endOf(server.log)}`,
    );
  }
  reset(witness, server, nowUs);
}

/** Records that a server's log was replaced by a base backup. */
export function recordCopy(invariants: Invariants, server: Server): void {
  invariants.seen.set(server.id, positionsOf(server));
}

export function reset(invariants: Invariants, server: Server, nowUs: number): void {
  invariants.seen.set(server.id, positionsOf(server));
  invariants.failedUs.set(server.id, nowUs);
  for (const [timeline, { primary, last }] of invariants.makers) {
    if (primary === server.id && last > endOf(server.log) && lastTimeline(server.log) <= timeline)
      invariants.makers.set(timeline, { primary, last: endOf(server.log) });
  }
}

/** Constant-time checks on one server's positions, run after each event. */
export function observe({ witness }: ReplicationState, server: Server): void {
  const { id, flushed, applied } = server;
  const received = endOf(server.log);
  if (!(applied <= flushed && flushed <= received))
    reportViolation(
      witness,
      'applied ≤ flushed ≤ received',
      `${id} has received ${received}, flushed ${flushed}, applied ${applied}`,
    );
  const seen = witness.seen.get(id);
  if (seen === undefined) witness.seen.set(id, { received, flushed, applied });
  else if (received < seen.received || flushed < seen.flushed || applied < seen.applied)
    reportViolation(
      witness,
      'log positions never decrease',
      `of ${id}: ${seen.received}, ${seen.flushed}, ${seen.applied}, then ${received}, ${flushed}, ${applied}`,
    );
  else if (received !== seen.received || flushed !== seen.flushed || applied !== seen.applied)
    witness.seen.set(id, { received, flushed, applied });
}

/** Checks that a degraded primary resumes waiting once the required standbys have caught up. */
export function observeMode(state: ReplicationState, primary: Server, rule: SyncRule): void {
  const { witness, config } = state;
  if (!primary.degraded || !primary.up || primary.frozen) return;
  const position = syncPosition(
    rule,
    standbysOf(state, primary).map(({ id }) => {
      const link = primary.links.get(id);
      return link?.streaming === true ? link.acked[config.ackAt] : null;
    }),
  );
  if (position !== null && position >= endOf(primary.log))
    reportViolation(
      witness,
      'a degraded primary waits again once replicas catch up',
      `${primary.id} has ${endOf(primary.log)} records, acknowledged up to ${position}`,
    );
}

export function throwViolation({ broken }: Invariants): void {
  if (broken !== null) throw new InvariantViolation(broken.rule, broken.detail);
}

/** Compares all logs record by record, and throws on a mismatch. */
export function compareEverything({ witness, servers }: ReplicationState): void {
  throwViolation(witness);
  const known = new Map<string, LogRecord>();
  for (const { id, log, history } of servers.values()) {
    for (let lsn = log.base + 1; lsn <= endOf(log); lsn += 1) {
      const record = recordAt(log, lsn);
      if (record?.lsn !== lsn) throw new InvariantViolation('log', `${id} has a gap at ${lsn}`);
      if (timelineAt(history, lsn) !== record.timeline)
        throw new InvariantViolation(
          'history',
          `${id} assigns record ${lsn} to timeline ${timelineAt(history, lsn)}, not ${record.timeline}`,
        );
      const key = `${lsn}/${record.timeline}`;
      const other = known.get(key);
      if (other !== undefined && (other.write !== record.write || other.previous !== record.previous))
        throw new InvariantViolation('a replica log is a prefix of its primary’s', `two records ${key}`);
      known.set(key, record);
    }
  }
}
