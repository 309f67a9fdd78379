/** The replication diagram's main text: facts, status sentence and readouts. */
import { replicationScenarios } from './stories/scenarios.ts';
import type { ModelEvent } from '../../models/kernel/model.ts';
import { asDelay, storyFacts, withDamage } from '../../story/story-facts.ts';
import { atRisk, destroyed, failsOverAtUs, lagOf, lostInAll } from '../../models/replication/lag.ts';
import { ruleFor } from '../../models/replication/mode.ts';
import { lastWriteLatency, nextPrimary, readoutsOf } from '../../models/replication/readouts.ts';
import { endOf, recordsAfter } from '../../models/replication/log.ts';
import type { ReplicationState, Server } from '../../models/replication/state.ts';
import { confirmedAfter, currentPrimary, sharedUpTo, standbysOf } from '../../models/replication/state.ts';
import type { Breach, Fact, Sentence } from '../../story/concept.ts';
import { allOf } from '../../story/text/lists.ts';
import { hasExampleTimes } from './example-times.ts';
import { atRiskRange, isDeposed, isOver } from './lanes.ts';
import { slownessOf } from './slowness.ts';
import type { AnyMoment, Key, ReplicationMoment } from './replication.types.ts';
import { keyName } from '../../story/text/node-names.ts';
import { isRead, latestRequest, recordWords, valueWords } from './values.ts';
import { isEarlier, wasAskedEarlier } from '../../story/reader-actions.ts';
import { harmFact } from '../../story/text/harm-fact.ts';
import { isCut, isSevered } from '../../models/kernel/network-state.ts';
import { leadWith, naming } from '../../story/text/status.ts';
import type { Effect } from '../../story/text/status.ts';

/** How long the status sentence describes a fenced primary. */
const fencedShownUs = 600_000;

export const inMs = (us: number): number => Math.max(0, Math.round(us / 1000));
export const primaryOf = (state: ReplicationState): Server => state.servers.get(state.primary)!;

/** Of the replicas that count, the one with the most lag. */
const furthestBehind = ({ state, nowUs }: ReplicationMoment, counts = (_: Server) => true) =>
  [...state.servers.values()]
    .filter((server) => server.id !== state.primary && counts(server))
    .map((server) => ({ id: server.id, ...lagOf(state, server, nowUs) }))
    .sort((a, b) => b.entries - a.entries)[0];

/** Describes the confirmation rule, such as `1 replica has flushed it`. */
export function ruleWords({ state, text }: ReplicationMoment): string {
  const primary = primaryOf(state);
  const { method, count } = ruleFor(state, primary);
  if (count === 0 || primary.degraded) return text('replication.rule.none');
  const members = standbysOf(state, primary).length;
  const level = text(`replication.level.${state.config.ackAt}`);
  if (members === 0) return text('replication.rule.nobody', { level });
  const key =
    count > members ? 'too-many' : count === 1 && method === 'any' ? 'one' : count === members ? 'all' : method;
  return text(`replication.rule.${key}`, { count, level, members });
}

/**
 * A replica that is down counts, as it does in the picture. Without a running replica, a lag of 0 would seem to
 * contradict the writes at risk.
 */
function lagFact(moment: ReplicationMoment): Fact {
  const { state, text } = moment;
  const lag = furthestBehind(moment);
  const hasReplica = [...state.servers.values()].some(({ role, up }) => up && role === 'standby');
  if (!lag || !hasReplica) return { label: text('replication.worst'), value: text('replication.lag-none') };
  return {
    label: text('replication.worst'),
    value: text('{entries}', { entries: lag.entries }),
    ...(!hasExampleTimes(moment) && { note: text('replication.ms', { ms: Math.round(lag.ms) }) }),
    ...(isOver(lag) ? { role: 'fail' as const } : {}),
  };
}

/** A count that is red unless it is 0. */
export const troubleFact = (text: ReplicationMoment['text'], key: Key<''>, count: number): Fact => ({
  label: text(`replication.${key}`),
  value: text('{count}', { count }),
  ...(count > 0 && { role: 'fail' }),
});

/** A count for the whole run, which says so if it has not grown since the reader's last change. */
export const totalFact = (moment: AnyMoment, key: Key<''>, count: number, isOld: boolean): Fact =>
  harmFact('replication', moment, { label: moment.text(`replication.${key}`), count, role: 'fail', isEarlier: isOld });

/** Shows a dash until there is a latency. */
export const latencyFact = (text: ReplicationMoment['text'], ms: number | null): Fact => ({
  label: text('replication.p50'),
  value: ms === null ? '–' : text('replication.ms', { ms: Math.round(ms) }),
});

/** The latency of the latest write. A median would describe the previous mode long after a change. */
function currentLatency(moment: ReplicationMoment): Fact {
  const { state, text, nowUs, readerActions } = moment;
  const {
    waiting: [oldest],
    up,
    frozen,
  } = primaryOf(state);
  if (!up || frozen) return latencyFact(text, null);
  if (readerActions && oldest?.blocked) {
    const ms = Math.floor((nowUs - oldest.atUs) / 10_000) * 10;
    return { label: text('replication.p50'), value: text('replication.over-ms', { ms }), effect: 'main' };
  }
  return latencyFact(
    text,
    oldest?.blocked || wasAskedEarlier(moment, moment.last?.('replication.confirm')) ? null : lastWriteLatency(state),
  );
}

/** Whether the writes were lost before the reader's latest change, which must not seem to be the cause. */
function isLossEarlier({ state, last, changedUs, readerActions }: ReplicationMoment): boolean {
  // A step of `fault` belongs to the same story as the loss.
  const isOld = (event: ModelEvent | null | undefined): boolean =>
    !readerActions?.at(-1)?.isFault && isEarlier({ changedUs: changedUs ?? 0 }, event);
  return (
    [...state.servers.values()].every(({ deposedAcks }) => deposedAcks === 0) &&
    (destroyed(state) === 0 || isOld(last?.('fault.wipe'))) &&
    isOld(last?.('replication.failover', ({ data }) => data['lost'] !== 0))
  );
}

/** Leaves out the latency of a write while it is only an example. */
export const withoutExamples = (moment: AnyMoment, all: readonly Fact[]): readonly Fact[] =>
  hasExampleTimes(moment) ? all.filter(({ label }) => label !== moment.text('replication.p50')) : all;

export const readoutFacts = {
  lastWriteLatency: currentLatency,
  lostInAll: (moment: ReplicationMoment) =>
    totalFact(moment, 'lost-writes', lostInAll(moment.state), isLossEarlier(moment)),
  staleReads(moment: ReplicationMoment): Fact {
    const isOld = isEarlier(moment, moment.last?.('replication.stale-read'));
    return totalFact(moment, 'stale-reads', moment.state.stats.staleReads, isOld);
  },
  // Only peers count conflicts, but a script can give the story of two leaders a single primary.
  conflicts: ({ text }: ReplicationMoment): Fact => ({ label: text('replication.conflicts'), value: '–' }),
};

export function facts(moment: ReplicationMoment): readonly Fact[] {
  const { state, text } = moment;
  const told = storyFacts(replicationScenarios, moment, readoutFacts);
  const lost = lostInAll(state) > 0 ? [readoutFacts.lostInAll(moment)] : [];
  if (told) return withDamage(moment, withoutExamples(moment, told), () => [asDelay(moment, lagFact(moment)), ...lost]);

  const risk = atRisk(state);
  return [
    { ...troubleFact(text, 'rpo', risk), note: text(risk === 1 ? 'replication.write' : 'replication.writes') },
    currentLatency(moment),
    lagFact(moment),
    ...lost,
  ];
}

/** The key of a sentence about all confirmed writes, or of a weaker variant once the primary's log is missing some. */
function qualified<Base extends string>({ stats, servers }: ReplicationState, key: Base): Base | `${Base}-remaining` {
  const isComplete = stats.lost === 0 && [...servers.values()].every(({ deposedAcks }) => deposedAcks === 0);
  return isComplete ? key : `${key}-remaining`;
}

/** The primary's writes between two positions: what they wrote if they are few and have keys, or else their numbers. */
function range(moment: ReplicationMoment, from: number, to: number): string {
  const records = to - from < 3 ? recordsAfter(primaryOf(moment.state).log, from - 1, to - from + 1) : [];
  if (records[0]?.lsn === from && records.every(({ entry }) => entry)) return recordWords(moment, records);
  return from === to ? `${from}` : `${from}–${to}`;
}

/** Whether records from the primary are on their way to a replica. */
const isStillShipping = ({ network, primary }: ReplicationState): boolean =>
  [...network.inFlight.values()].some(
    ({ message: { from, kind }, lostUs }) => from === primary && kind === 'ship' && lostUs === null,
  );

/** Whether the absence of lost writes is down to the instant of the fault, and is not a promise of the mode. */
const isLucky = (state: ReplicationState): boolean =>
  state.config.mode === 'async' && qualified(state, 'safe') === 'safe';

const stops = { crash: 'down', freeze: 'frozen-strong', wipe: 'empty' } as const;

/** The sentence for an unavailable primary: which replica could take over, and when. */
function downSentence({ state, text, name }: ReplicationMoment, stop: keyof typeof stops): Sentence {
  const strong = text(`replication.${stops[stop]}`, { name: name(state.primary) });
  const next = nextPrimary(state);
  if (next === null) return { strong, rest: text('replication.down-nobody') };
  const heir = state.servers.get(next)!;
  const missing = confirmedAfter(state.ledger, sharedUpTo(state, heir, endOf(heir.log)));
  // Each record that still arrives changes the count, and can change which replica is ahead.
  if (missing > 0 && isStillShipping(state)) return { strong, rest: text('replication.down-arriving') };

  const who = text(failsOverAtUs(state) === null ? 'replication.down-manual' : 'replication.down-auto', {
    name: name(next),
    ms: inMs(state.config.failoverAfterUs),
  });
  const safe = isLucky(state) ? 'lucky' : qualified(state, 'safe');
  const what = missing === 0 ? safe : missing === 1 ? 'risk-one' : 'risk';
  return { strong, rest: `${who} ${text(`replication.down-${what}`, { count: missing, old: name(state.primary) })}` };
}

/** The sentence for the aftermath of a failover, until the old primary rejoins. Null if there is nothing to report. */
function afterFailover(moment: ReplicationMoment): Effect | null {
  const { state, text, name, last } = moment;
  const servers = [...state.servers.values()];
  const values = { primary: name(state.primary), count: state.stats.lastLost ?? 0 };
  const old = servers.find((server) => server.up && !server.frozen && isDeposed(state, server));
  if (old)
    return {
      strong: text('replication.two', { old: name(old.id) }),
      rest: text('replication.two-rest', { ...values, old: name(old.id) }),
    };
  const parted = servers.find(({ diverged, up }) => diverged && up);
  if (parted)
    return {
      strong: text('replication.parted', { old: name(parted.id) }),
      rest: text('replication.parted-rest', { ...values, old: name(parted.id) }),
    };
  if (
    values.count > 0 &&
    !isLossEarlier(moment) &&
    servers.some((server) => isDeposed(state, server) || server.fenced)
  ) {
    const { held = 0, holders = '' } = last?.('replication.failover')?.data ?? {};
    const strong = text(values.count === 1 ? 'replication.gone-one' : 'replication.gone', values);
    if (Number(held) === 0)
      return { strong, rest: text(values.count === 1 ? 'replication.gone-rest-one' : 'replication.gone-rest', values) };
    const names = allOf(String(holders).split(',').map(name), text);
    return { strong, rest: text('replication.gone-rest-held', { ...values, names, held: Number(held) }) };
  }
  return fencedSentence(moment) ?? losslessSentence(moment);
}

/** The result of a failover that has lost nothing, for as long as it is the latest news. */
function losslessSentence(moment: ReplicationMoment): Sentence | null {
  const { state, text, name, last } = moment;
  const failover = last?.('replication.failover');
  const old = failover && state.servers.get(String(failover.data['from']));
  if (!old || (old.up && !old.frozen) || isEarlier(moment, failover) || lostInAll(state) > 0) return null;
  if (isBlocked(moment, primaryOf(state))) return null;

  return isLucky(state)
    ? { strong: text('replication.lucky', { old: name(old.id) }), rest: text('replication.lucky-rest') }
    : {
        strong: text('replication.lossless'),
        rest: '',
      };
}

function fencedSentence({ state, text, name, last, nowUs }: ReplicationMoment): Effect | null {
  const failover = last?.('replication.failover');
  const fenced = state.servers.get(String(failover?.data['from']));
  if (failover && fenced?.fenced && nowUs - failover.timeUs < fencedShownUs)
    return naming('crash', [fenced.id], {
      strong: text('replication.fenced', { old: name(fenced.id) }),
      rest: text('replication.fenced-rest', { primary: name(state.primary) }),
    });
  return null;
}

/** The sentence for writes that too few replicas acknowledge. */
function blockedSentence(moment: ReplicationMoment, primary: Server): Sentence {
  const { state, text } = moment;
  const { degradeAfterUs } = state.config;
  const rule = ruleWords(moment);
  const strong = text('replication.blocked');
  if (degradeAfterUs !== null)
    return { strong, rest: text('replication.blocked-due', { rule, ms: inMs(degradeAfterUs) }) };

  const isAlone = moment.readerActions && standbysOf(state, primary).length === 0;
  return { strong, rest: text(isAlone ? 'replication.blocked-alone' : 'replication.blocked-rest', { rule }) };
}

/** The sentence for writes that are waiting for standbys. */
function waitingSentence(moment: ReplicationMoment, primary: Server): Sentence {
  const { state, text } = moment;
  const rule = ruleWords(moment);
  const writes = range(moment, primary.waiting[0]!.lsn, primary.waiting.at(-1)!.lsn);
  return {
    strong: text(primary.waiting.length === 1 ? 'replication.waits-one' : 'replication.waits', { writes }),
    rest: text(qualified(state, 'replication.waits-rest'), { rule }),
  };
}

/** Names the replica that lags most, or else the servers that the writes do without. */
function replicasSentence(moment: ReplicationMoment): string {
  const { state, text, name } = moment;
  const lag = furthestBehind(moment, ({ up, frozen }) => up && !frozen);
  if (lag && lag.entries > 0) return text('replication.behind', { name: name(lag.id) });

  const stopped = [...state.servers.values()].filter(({ up, frozen }) => !up || frozen).map(({ id }) => name(id));
  return stopped.length > 0
    ? text('replication.without', { names: allOf(stopped, text) })
    : text('replication.safe-level');
}

/** Describes the current state and its cause, after the value that the client has just read. */
export function effect(moment: ReplicationMoment, faults: readonly string[]): Effect {
  const { state, text, name } = moment;
  const usual = systemSentence(moment, faults);
  const setting = settingWords(moment);
  // After a fault there may be no room for an explanation, and this one answers the reader.
  const system =
    setting && faults.length > 0
      ? leadWith(setting, { ...usual, rest: '' })
      : { ...usual, rest: setting ?? usual.rest };
  const read = state.keys && latestRequest(moment);
  if (!read || !isRead(read) || !('key' in read.data)) return system;
  const { key, value, saved } = read.data;
  const values = { node: name(read.node!), key: keyName(name, String(key)), value: valueWords(moment, value) };
  const answer = saved
    ? text('replication.say.stale-read-value', { ...values, saved: valueWords(moment, saved) })
    : text('replication.say.read-value', values);
  return leadWith(answer, system);
}

const isAway = (state: ReplicationState, { id, up, frozen }: Server): boolean =>
  !up || frozen || isSevered(state, id, state.primary);

/**
 * Whether writes are blocked in a way that lasts. While they flow, that is when too few replicas can acknowledge them,
 * or one still waits from before the last change. A slow replica only holds up each write for a moment.
 */
function isBlocked(moment: ReplicationMoment, primary: Server): boolean {
  const { state } = moment;
  const oldest = primary.waiting.find(({ blocked }) => blocked);
  if (state.config.writeRate === 0) return oldest !== undefined;

  const reached = standbysOf(state, primary).filter((replica) => !isAway(state, replica));
  return (
    reached.length < ruleFor(state, primary).count || Boolean(oldest && isEarlier(moment, { timeUs: oldest.atUs }))
  );
}

/** Explains the settings and faults while writes flow. A sentence about each write would change too fast to read. */
function steadySentence(moment: ReplicationMoment, primary: Server): Sentence {
  const { state, text, name } = moment;
  const replicas = standbysOf(state, primary);
  const away = replicas.filter((replica) => isAway(state, replica));
  // A replica whose acknowledgements are cut off still gets the writes.
  if (replicas.every(({ id, up, frozen }) => !up || frozen || isCut(state.network, primary.id, id)))
    return { strong: text('replication.exposed'), rest: text('replication.exposed-rest') };

  const slow = replicas.filter((each) => !away.includes(each) && slownessOf(state, primary.id, each.id) > 1);
  const about = (key: 'slow-lag' | 'without', servers: readonly Server[]): string | false =>
    servers.length > 0 &&
    text(`replication.${key}`, {
      names: allOf(
        servers.map(({ id }) => name(id)),
        text,
      ),
      count: servers.length,
    });
  const troubles = [lossWords(moment), about('slow-lag', slow), about('without', away)].filter(Boolean);
  const rule = text('replication.waits-rest-remaining', { rule: ruleWords(moment) });
  if (troubles.length > 0) return { strong: troubles.join(' '), rest: rule };
  return {
    strong: rule,
    rest: text(`replication.${ruleFor(state, primary).count > 0 ? 'round-trip' : 'copies-later'}`),
  };
}

/** Counts the lost writes, unless the reader has changed the system since. */
function lossWords(moment: ReplicationMoment): string | undefined {
  const count = isLossEarlier(moment) ? 0 : lostInAll(moment.state);
  return count > 0 ? moment.text('replication.lost-so-far', { count }) : undefined;
}

/** Whether the network's latency delays the client, only the replicas, or nothing at all. */
function latencyEffect(state: ReplicationState) {
  const primary = primaryOf(state);
  if (standbysOf(state, primary).every((replica) => isAway(state, replica))) return 'unused';
  return ruleFor(state, primary).count > 0 && !primary.degraded ? 'waits' : 'lags';
}

/** The latency in ms, if the reader has just set it to one value for all replicas. */
export function newLatency({ state, readerActions }: AnyMoment): number | undefined {
  const [us, other] = new Set(state.config.latencyUs);
  return readerActions?.at(-1)?.args?.['name'] === 'latency' && other === undefined ? inMs(us!) : undefined;
}

/** Explains a setting that the reader has just changed. */
function settingWords(moment: ReplicationMoment): string | undefined {
  const { state, text, readerActions } = moment;
  const { readFrom, failover, failoverAfterUs } = state.config;
  const args = readerActions?.at(-1)?.args;
  if (!args || currentPrimary(state)?.frozen !== false) return undefined;

  const ms = newLatency(moment);
  if (ms !== undefined) return text(`replication.latency-${latencyEffect(state)}`, { ms });

  const hasReplica = nextPrimary(state) !== null;
  if (args['name'] === 'readFrom' && readFrom === 'primary') return text('replication.reads.primary');
  if (args['name'] === 'readFrom') return text(hasReplica ? 'replication.reads.replica' : 'replication.reads.nobody');
  if (args['name'] !== 'failover') return undefined;
  return text(hasReplica ? `replication.fails-over.${failover}` : 'replication.down-nobody', {
    ms: inMs(failoverAfterUs),
  });
}

/** The fault that keeps the primary from working, if any does. */
function stopOf(moment: ReplicationMoment, faults: readonly string[]) {
  const primary = primaryOf(moment.state);
  if (primary.up) return primary.frozen ? 'freeze' : primary.role !== 'primary' && 'wipe';
  // A server loses its disk in a crash, so one sentence is enough for both.
  return faults.includes('wipe') && moment.last?.('fault.wipe')?.node === primary.id ? 'wipe' : 'crash';
}

function systemSentence(moment: ReplicationMoment, faults: readonly string[]): Effect {
  const { state, text, name } = moment;
  const primary = primaryOf(state);
  const stop = stopOf(moment, faults);
  if (stop) return naming(stop, [primary.id], downSentence(moment, stop));
  const after = afterFailover(moment);
  if (after) return after;
  if (primary.degraded)
    return {
      strong: text('replication.degraded-strong', { name: name(primary.id) }),
      rest: text('replication.degraded-rest'),
    };
  if (isBlocked(moment, primary)) return blockedSentence(moment, primary);
  if (state.servers.size === 1) return { strong: text('replication.alone'), rest: text('replication.alone-rest') };
  if ([...state.servers.values()].every(({ role }) => role === 'primary'))
    return { strong: text('replication.no-heir', { name: name(primary.id) }), rest: text('replication.no-heir-rest') };
  if (state.config.writeRate > 0) return steadySentence(moment, primary);
  const risk = atRiskRange(state);
  if (risk !== null && atRisk(state) > 0)
    return {
      strong: text('replication.risk', { count: atRisk(state) }),
      rest: text('replication.risk-rest', { writes: range(moment, risk.from, risk.to) }),
    };
  if (primary.waiting.length > 0 && ruleFor(state, primary).count > 0) return waitingSentence(moment, primary);
  return {
    strong: lossWords(moment) ?? text(qualified(state, 'replication.safe')),
    rest: replicasSentence(moment),
  };
}

/** The measures describe each readout. */
export function readouts({ state, nowUs }: ReplicationMoment) {
  const { required, lag, ...rest } = readoutsOf(state, nowUs);
  return {
    ...rest,
    required: { ...required },
    lag: Object.fromEntries(Object.entries(lag).map(([id, { entries, ms }]) => [id, { entries, ms }])),
  };
}

/** The violations that every mode can have: lost writes and stale reads. */
export function dataBreaches(text: ReplicationMoment['text'], lost: number, stale: number): readonly Breach[] {
  const breach = (verdict: string, key: 'lost' | 'stale', count: number): Breach[] =>
    count > 0 ? [{ verdict, message: text(`replication.verdict.${key}`, { count }) }] : [];
  return [
    ...breach('no-loss', 'lost', lost),
    ...breach('no-lost-write', 'lost', lost),
    ...breach('no-stale-read', 'stale', stale),
  ];
}

/** The violations that an author can name in `expect`. */
export function verdicts({ state, text }: ReplicationMoment): readonly Breach[] {
  const found = dataBreaches(text, lostInAll(state), state.stats.staleReads);
  const primaries = [...state.servers.values()].filter(({ up, role }) => up && role === 'primary').map(({ id }) => id);
  if (primaries.length <= 1) return found;
  const message = text('replication.verdict.two', { count: primaries.length });
  return [...found, { verdict: 'one-primary', message, witness: primaries }];
}
