/** The text for multi-leader and leaderless modes: subtitle, facts, status sentence and verdicts. */
import { replicationScenarios } from './stories/scenarios.ts';
import { storyFacts, withDamage } from '../../story/story-facts.ts';
import { mentions } from '../../story/settings/mentions.ts';
import { timeWords } from './replication.subtitle.ts';
import {
  behindOf,
  haveSeenAll,
  lastWriteLatency,
  peerReadouts,
  reachOfPeer,
  siblingsIn,
} from '../../models/replication/peers/readouts.ts';
import type { Peer, PeerState } from '../../models/replication/peers/state.ts';
import { copyOf, runs } from '../../models/replication/peers/state.ts';
import type { Breach, Fact, Sentence } from '../../story/concept.ts';
import { allOf } from '../../story/text/lists.ts';
import { keyName } from '../../story/text/node-names.ts';
import type { PeersMoment } from './replication.types.ts';
import { valueOf } from '../../models/replication/peers/versions.ts';
import { dataBreaches, latencyFact, newLatency, totalFact, troubleFact, withoutExamples } from './replication.words.ts';
import { valueWords } from './values.ts';
import { eventsSinceChange, isEarlier, wasAskedEarlier } from '../../story/reader-actions.ts';
import { latest } from '../../story/picture/answers.ts';
import { ownConfirmation } from '../../story/own-write.ts';
import { naming } from '../../story/text/status.ts';
import type { Effect } from '../../story/text/status.ts';

/** How long a lost write is reported, in simulated µs. */
const LOSS_SHOWN_US = 1_000_000;

export const overlaps = ({ config: { readQuorum, writeQuorum, servers } }: PeerState): boolean =>
  readQuorum + writeQuorum > servers;

export function subtitle(moment: PeersMoment): string {
  const { state, text, name } = moment;
  const { mode, servers, readQuorum, writeQuorum, resolve } = state.config;
  const rule = text(`replication.resolve.${resolve}`);
  const system = text(`replication.mode-long.${mode}`, {
    count: servers,
    read: readQuorum,
    write: writeQuorum,
    resolve: rule,
  });

  const isLeaderless = mode === 'leaderless';

  return [
    isLeaderless && text('replication.setting.leaderless'),
    system,
    isLeaderless && (resolve !== 'lww' || mentions(moment, 'resolve')) && rule,
    // The picture names neither a single key nor the latency of a link.
    mentions(moment, 'initial') &&
      state.keys?.length === 1 &&
      text('replication.setting.key', { key: keyName(name, state.keys[0]!) }),
    mentions(moment, 'latency') && timeWords(moment, 'latency', state.config.latencyUs),
  ]
    .filter(Boolean)
    .join(' · ');
}

const lossEvents = ['replication.discarded', 'fault.wipe'];

const isLossEarlier = (moment: PeersMoment): boolean =>
  !moment.readerActions?.at(-1)?.isFault && isEarlier(moment, latest(moment, lossEvents));

/** Counts from the reader's last change, so that other quorums are not blamed for earlier reads. */
function readsOf(moment: PeersMoment): { readonly reads: number; readonly staleReads: number } {
  if (moment.changedUs === undefined) return moment.state.stats;

  const answers = eventsSinceChange(moment, 'replication.answer');
  return { reads: answers.length, staleReads: answers.filter(({ data }) => data['stale']).length };
}

export const readoutFacts = {
  lastWriteLatency(moment: PeersMoment): Fact {
    const isOld = wasAskedEarlier(moment, moment.last?.('replication.agreed'));
    return latencyFact(moment.text, isOld ? null : lastWriteLatency(moment.state));
  },
  lostInAll: (moment: PeersMoment) => totalFact(moment, 'lost-writes', moment.state.stats.lost, isLossEarlier(moment)),
  staleReads(moment: PeersMoment): Fact {
    const { reads, staleReads } = readsOf(moment);
    const note = moment.text('replication.of-reads', { count: reads });
    return { ...troubleFact(moment.text, 'stale-reads', staleReads), note };
  },
  conflicts(moment: PeersMoment): Fact {
    const isOld = isEarlier(moment, moment.last?.('replication.conflict'));
    return totalFact(moment, 'conflicts', moment.state.stats.conflicts, isOld);
  },
};

export function facts(moment: PeersMoment): readonly Fact[] {
  const told = storyFacts(replicationScenarios, moment, readoutFacts);
  return withoutExamples(moment, told ? withDamage(moment, told, () => usualFacts(moment)) : usualFacts(moment));
}

function usualFacts(moment: PeersMoment): readonly Fact[] {
  const { state, text, readerActions } = moment;
  const conflicts = readoutFacts.conflicts(moment);
  // A median would describe the previous settings long after a change.
  const latency = readerActions
    ? readoutFacts.lastWriteLatency(moment)
    : latencyFact(text, peerReadouts(state).writeLatencyP50);

  return state.config.mode === 'leaderless'
    ? [readoutFacts.staleReads(moment), conflicts, latency]
    : [conflicts, readoutFacts.lostInAll(moment), latency];
}

/** The sentence for a running server that cannot reach a quorum. */
function cutSentence({ state, text, name }: PeersMoment, running: readonly Peer[]): Sentence | null {
  const { readQuorum: read, writeQuorum: write, servers } = state.config;
  const short = running.find((peer) => reachOfPeer(state, peer) < Math.max(read, write));
  if (short === undefined) return null;
  const reach = reachOfPeer(state, short);
  const what = reach >= read ? 'cut-write' : reach >= write ? 'cut-read' : 'cut-both';
  return {
    strong: text('replication.peers.cut', { name: name(short.id), reach, servers }),
    rest: text(`replication.peers.${what}`, { read, write }),
  };
}

/** The sentence for a confirmed write that recently lost to a concurrent one. */
function lostSentence(moment: PeersMoment): Sentence | null {
  const { state, text, name, last, nowUs } = moment;
  if (isLossEarlier(moment)) return null;
  const event = last?.('replication.discarded');
  if (!event || state.stats.lost === 0 || event.data['confirmed'] !== true || nowUs - event.timeUs > LOSS_SHOWN_US)
    return null;
  const values = {
    key: keyName(name, String(event.data['key'])),
    value: valueWords({ name }, event.data['value']),
    kept: valueWords({ name }, event.data['kept']),
  };
  return {
    strong: text('replication.peers.lost', values),
    rest: text(event.data['tie'] ? 'replication.peers.lost-rest-tie' : 'replication.peers.lost-rest', values),
  };
}

function behindSentence({ state, text, name }: PeersMoment, running: readonly Peer[]): Sentence | null {
  const { mode, readQuorum: read, writeQuorum: write, servers } = state.config;
  const behind = running.find((peer) => behindOf(state, peer).length > 0);
  if (behind === undefined) return null;
  const how = mode === 'multi-leader' ? 'leader' : overlaps(state) && state.steady ? 'overlap' : 'apart';
  return {
    strong: text('replication.peers.behind', {
      name: name(behind.id),
      keys: allOf(
        behindOf(state, behind).map((key) => keyName(name, key)),
        text,
      ),
    }),
    rest: how === 'apart' && overlaps(state) ? '' : text(`replication.peers.behind-${how}`, { read, write, servers }),
  };
}

/** Explains the settings and faults while writes flow. A sentence about each write would change too fast to read. */
function steadySentence(moment: PeersMoment, running: readonly Peer[]): Sentence | null {
  const { state, text, name, readerActions } = moment;
  const { mode, readQuorum: read, writeQuorum: write, servers, writeRate, resolve } = state.config;
  if (writeRate === 0 || servers === 1) return null;

  const values = { read, write, servers };
  const strong = text(`replication.peers.level-${mode === 'leaderless' ? 'quorums' : 'leaders'}`, values);
  if (mode === 'multi-leader' && running.some((peer) => reachOfPeer(state, peer) < running.length))
    return { strong: text('replication.peers.parted'), rest: strong };
  if (state.stats.lost > 0 && !isLossEarlier(moment)) {
    const isWiped = latest(moment, lossEvents)?.type === 'fault.wipe';
    return {
      strong: text('replication.peers.losing'),
      rest: isWiped || resolve !== 'lww' ? strong : text('replication.peers.rule-lww'),
    };
  }
  const stopped = [...state.peers.values()].filter((peer) => !runs(peer)).map(({ id }) => name(id));
  if (stopped.length > 0) return { strong: text('replication.without', { names: allOf(stopped, text) }), rest: strong };

  const isAboutConflicts = mode === 'multi-leader' || readerActions?.at(-1)?.args?.['name'] === 'resolve';
  const rule = isAboutConflicts ? (`rule-${resolve}` as const) : overlaps(state) ? 'behind-overlap' : 'behind-apart';
  return { strong, rest: text(`replication.peers.${rule}`, values) };
}

/** What the reads have returned with which a step of `fault` proves its result. */
function readSentence(moment: PeersMoment): Sentence | null {
  const { state, text, name, readerActions } = moment;
  const { mode, readQuorum: read, writeQuorum: write, servers } = state.config;
  const answers = eventsSinceChange(moment, 'replication.answer');
  if (mode !== 'leaderless' || !readerActions?.at(-1)?.isFault || answers.length === 0) return null;

  const quorums = { read, write, servers };
  const stale = answers.find(({ data }) => data['stale']);
  if (!stale)
    return { strong: text('replication.peers.fresh'), rest: text('replication.peers.level-quorums', quorums) };

  const { key, value } = stale.data;
  const values = { node: name(stale.node!), key: keyName(name, String(key)), value: valueWords(moment, value ?? '–') };
  return {
    strong: text('replication.say.read-value', values),
    rest: overlaps(state) ? '' : text('replication.peers.behind-apart', quorums),
  };
}

/** Says that the server which confirmed the reader's write holds another value now. */
function replacedWords(moment: PeersMoment): string | undefined {
  const { state, text, last } = moment;
  const own = ownConfirmation(moment, (write) => {
    const taken = last?.('replication.taken', ({ timeUs }) => timeUs === write.timeUs);
    return last?.(
      'replication.agreed',
      ({ timeUs, data }) =>
        timeUs >= write.timeUs && ['key', 'value'].every((field) => data[field] === taken?.data[field]),
    );
  });
  const peer = state.peers.get(own?.node ?? '');
  if (!own || !peer) return undefined;

  const value = valueWords(moment, own.data['value']);
  const held = copyOf(peer, String(own.data['key'])).map((version) => valueWords(moment, valueOf(version)));
  if (held.length === 0 || held.includes(value)) return undefined;
  return text('replication.own-replaced', { value, kept: allOf(held, text) });
}

/** Describes the current state and its cause, and what has become of the reader's latest action. */
export function effect(moment: PeersMoment): Effect {
  const { state, text, readerActions } = moment;
  if ([...state.peers.values()].every(({ up }) => !up))
    return naming('crash', [...state.peers.keys()], {
      strong: text('replication.peers.down'),
      rest: text('replication.peers.down-rest'),
    });

  const { servers, writeQuorum } = state.config;
  const usual = systemSentence(moment);
  const replaced = replacedWords(moment);
  if (replaced) return lostSentence(moment) ?? { strong: replaced, rest: usual.strong };
  if (readerActions && servers === 1 && [...state.peers.values()].every(runs))
    return { strong: text('replication.peers.alone'), rest: text('replication.add-replicas') };

  const ms = newLatency(moment);
  if (ms === undefined) return usual;
  return { ...usual, rest: text(`replication.latency-${writeQuorum > 1 ? 'waits' : 'lags'}`, { ms }) };
}

function systemSentence(moment: PeersMoment): Sentence {
  const { state, text } = moment;
  const { mode, readQuorum: read, writeQuorum: write, servers } = state.config;
  const running = [...state.peers.values()].filter(runs);
  if (running.length === 0)
    return { strong: text('replication.peers.none-runs'), rest: text('replication.peers.down-rest') };
  const special = cutSentence(moment, running) ?? steadySentence(moment, running) ?? lostSentence(moment);
  if (special !== null) return special;
  const [key] = siblingsIn(state);
  const holder = running.find((peer) => copyOf(peer, key ?? '').length > 1);
  if (key !== undefined && holder !== undefined)
    return {
      strong: text('replication.peers.siblings', {
        key: keyName(moment.name, key),
        values: allOf(
          copyOf(holder, key).map((version) => valueWords(moment, valueOf(version))),
          text,
        ),
      }),
      rest: text('replication.peers.siblings-rest'),
    };
  const behind = readSentence(moment) ?? behindSentence(moment, running);
  if (behind !== null) return behind;
  const { lost: count } = state.stats;
  if (count > 0 && !isLossEarlier(moment))
    return { strong: text('replication.lost-so-far', { count }), rest: text('replication.peers.level-remaining') };
  const how = servers === 1 ? 'alone' : mode === 'leaderless' ? 'level-quorums' : 'level-leaders';
  return {
    strong: text(
      count === 0 && haveSeenAll(state, running) ? 'replication.peers.level' : 'replication.peers.level-remaining',
    ),
    rest: text(`replication.peers.${how}`, { read, write, servers }),
  };
}

export const readouts = ({ state }: Pick<PeersMoment, 'state'>) => peerReadouts(state);

export function verdicts({ state, text }: PeersMoment): readonly Breach[] {
  return dataBreaches(text, state.stats.lost, state.stats.staleReads);
}
