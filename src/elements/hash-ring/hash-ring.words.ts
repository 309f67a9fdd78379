/** The ring's main text: facts, status sentence and readouts. */
import { schemes } from '../../models/hash-ring/algorithms/index.ts';
import { ranked } from '../../models/hash-ring/algorithms/rendezvous.ts';
import { slotAt } from '../../models/hash-ring/algorithms/slots.ts';
import { tableSize } from '../../models/kernel/maglev.ts';
import { keysAt } from '../../models/hash-ring/moves.ts';
import type { MoveReport } from '../../models/hash-ring/moves.ts';
import { findKey, positionOf } from '../../models/hash-ring/lookups.ts';
import { comparedMeasures, largest, loads, measures, spread } from '../../models/hash-ring/measures.ts';
import type { HashRingState, Walk } from '../../models/hash-ring/state.ts';
import { liveServers, serverId, turnOf } from '../../models/hash-ring/state.ts';
import type { Fact, Sentence } from '../../story/concept.ts';
import { formatNumber } from '../../story/text/format.ts';
import { isEmpty } from './drawing/flights.ts';
import { ownerRole } from './drawing/racks.ts';
import { isReadersChange, isRehashed, readersWalk, walksAt } from './hash-ring.free-play.ts';
import type { RingMoment } from './hash-ring.types.ts';
import { moveSentence, namedKeys, showsNamedKeys, serverWords } from './named-keys.ts';
import { keyName } from '../../story/text/node-names.ts';
import { isRenamed } from './renamed-key.ts';
import { hasTried } from '../../story/reader-actions.ts';
import { storyFacts, withDamage } from '../../story/story-facts.ts';
import { hashRingScenarios } from './stories/scenarios.ts';
import { naming } from '../../story/text/status.ts';
import type { Effect } from '../../story/text/status.ts';

/** How long the status sentence describes a change. */
export const changeShownUs = 5_500_000;

export const percentOf = (share: number): number => Math.round(share * 1000) / 10;
export const position = (turn: number, { tag }: RingMoment['text']): string =>
  formatNumber(Math.round((turn % 1) * 1000) / 1000, tag, 3);

/** Notes how many servers hold each key, if more than one or fewer than requested. */
function copiesNote({ config, servers }: HashRingState, text: RingMoment['text']): { readonly note?: string } {
  const live = liveServers(servers).length;
  if (config.replicas === 1 || live === 0) return {};
  return {
    note:
      config.replicas > live
        ? text('hash-ring.copies-all', { copies: live, replicas: config.replicas })
        : text('hash-ring.copies', { copies: config.replicas }),
  };
}

/** How many keys each algorithm moved in the last membership change. Other changes are not comparable. */
export function movedBy(
  { config: { algorithm, compare }, lastChange, lastMove, lastCompared }: HashRingState,
  text: RingMoment['text'],
): { readonly value: string; readonly note: string } | null {
  if (compare === 'none' || !lastMove || !lastCompared || lastChange?.kind === 'rebuild') return null;
  return {
    value: text('hash-ring.moved-both', { first: lastMove.count, second: lastCompared.count }),
    note: text('hash-ring.moved-both-by', {
      first: text(`hash-ring.by-${algorithm}`),
      second: text(`hash-ring.by-${compare}`),
    }),
  };
}

/** The servers that now hold the key that was last looked up. */
const holdersIn = (state: HashRingState): readonly string[] =>
  state.lastLookup ? findKey(state, state.lastLookup.key).owners.map(serverId) : [];

export const readoutFacts = {
  maxLoad({ state, text, name }: RingMoment): Fact {
    const most = largest(loads(state).shares);
    const label = text('hash-ring.largest');
    if (!most) return { label, value: '–' };

    const values = { name: name(serverId(most.number)), percent: Math.round(most.share * 100) };
    return { label, value: text('hash-ring.largest-value', values), role: ownerRole(most.number) };
  },
  imbalance({ state, text }: RingMoment): Fact {
    const even = spread(state, loads(state).shares);
    return {
      label: text('hash-ring.imbalance'),
      value: even ? text('hash-ring.imbalance-value', { percent: Math.round(even.fromDue * 100) }) : '–',
    };
  },
  'lastMove.share'({ state, text }: RingMoment): Fact {
    const { algorithm, compare } = state.config;
    const label = text('hash-ring.moved-fact');
    if (isEmpty(state)) return { label, value: '–' };

    const [own, other] = [state.lastMove, state.lastCompared].map((move) =>
      text('hash-ring.percent', { percent: Math.round(100 * (move?.share ?? 0)) }),
    );

    if (compare === 'none' || !movedBy(state, text)) return { label, value: own! };
    return {
      label,
      value: `${text(`hash-ring.row-${algorithm}`)} ${own} · ${text(`hash-ring.row-${compare}`)} ${other}`,
    };
  },
  keys: ({ state, text }: RingMoment): Fact => ({
    label: text('hash-ring.keys'),
    value: text('{count}', { count: state.placement.keys.names.length }),
    ...copiesNote(state, text),
  }),
  maxRoom: ({ state, text }: RingMoment): Fact => ({
    label: text('hash-ring.limit-each'),
    value: [...new Set(state.placement.room)].map((count) => text('{count}', { count })).join(' / ') || '–',
  }),
  holders: ({ state, text, name }: RingMoment): Fact => ({
    label: text('hash-ring.kept-by'),
    value:
      holdersIn(state)
        .map((id) => name(id))
        .join(text.comma) || '–',
  }),
};

export function facts(moment: RingMoment): readonly Fact[] {
  const usual = ['maxLoad', movedBy(moment.state, moment.text) ? 'lastMove.share' : 'imbalance', 'keys'] as const;
  const told = storyFacts(hashRingScenarios, moment, readoutFacts);
  if (!told) return usual.map((name) => readoutFacts[name](moment));

  // The effect of virtual nodes is on the shares, whatever the story was about.
  return withDamage(moment, told, () =>
    hasTried(moment, 'vnodes') ? [{ ...readoutFacts.imbalance(moment), effect: 'main' }] : [],
  );
}

/** Explains the number of keys moved, from the algorithm's guarantee and the actual result. */
function changeRest(state: HashRingState, ledger: MoveReport, text: RingMoment['text']): string {
  const { lastChange, lastCompared } = state;
  const { algorithm, compare } = state.config;
  const keys = keysAt(ledger);
  const values = { modulo: Math.round(ledger.modulo * keys) };
  if (compare !== 'none' && lastCompared)
    return text('hash-ring.compared-rest', { other: text(`hash-ring.by-${compare}`), count: lastCompared.count });
  if (ledger.count === 0) return '';
  if (algorithm === 'modulo') return text(`hash-ring.modulo-${ledger.count > 0.7 * keys ? 'changed' : 'some'}-rest`);
  if (algorithm === 'slots' && lastChange!.kind === 'crash') return text('hash-ring.slots-crash-rest');
  if (algorithm === 'slots' && lastChange!.kind === 'recover') return text('hash-ring.slots-back-rest');
  if (schemes[algorithm].tokens && lastChange!.retokened) return text('hash-ring.retokened', values);
  const came = lastChange!.kind === 'join' || lastChange!.kind === 'recover';
  const others = ledger.pairs.reduce(
    (sum, pair) => sum + ((came ? pair.to : pair.from) === serverId(lastChange!.server) ? 0 : pair.count),
    0,
  );
  if (others > 0 && algorithm === 'jump') return text('hash-ring.jump-rest', { others });
  if (others > 0) return text('hash-ring.others-rest', { ...values, others });
  if (came) return text(lastChange!.kind === 'join' ? 'hash-ring.joined-rest' : 'hash-ring.back-rest', values);
  return text(algorithm === 'ring' ? 'hash-ring.left-rest' : 'hash-ring.left-own-rest', values);
}

/** A sentence has room for this many moves of named keys. The table has them all. */
const mostMovesTold = 2;

function changeSentence(moment: RingMoment): Effect | null {
  const { state, nowUs, text } = moment;
  const { lastChange, lastMove } = state;
  const { algorithm } = state.config;
  if (!lastChange || !lastMove || readersWalk(moment)) return null;

  const isReaders = isReadersChange(moment);
  const latest = moment.readerActions?.at(-1);
  if (lastChange.kind === 'rebuild') {
    if (!isReaders || latest?.action !== 'set') return null;
    const strong = text(isRehashed(moment) ? 'hash-ring.rehashed' : 'hash-ring.rebuilt', {
      count: lastMove.count,
      keys: keysAt(lastMove),
    });
    return { ...quietSentence(moment), strong };
  }
  if (!isReaders && nowUs - lastChange.atUs > changeShownUs) return null;

  const values = {
    name: lastChange.name ?? serverWords(moment, lastChange.server),
    count: lastMove.count,
    keys: keysAt(lastMove),
  };
  const strong =
    // The ending of a `fault` has no caption that would name its cause.
    algorithm === 'modulo' && !latest?.isFault
      ? 'modulo-changed'
      : ({ join: 'joined', recover: 'back', leave: 'left', crash: 'crashed' } as const)[lastChange.kind];
  const named = showsNamedKeys(moment) ? namedKeys(moment) : [];
  const moves = named.flatMap((key) => (key.move ? moveSentence(moment, key.name, key.move) : []));
  const rest = moves[0] && moves.length <= mostMovesTold ? moves.join(' ') : changeRest(state, lastMove, text);
  const said = { strong: text(`hash-ring.${strong}`, values), rest };
  return strong === 'crashed' ? naming('crash', [serverId(lastChange.server)], said) : said;
}

/** Explains why the algorithm maps a key to its owner. */
function reason({ state, text, name }: RingMoment, walk: Walk, arrived: boolean): string {
  const { algorithm } = state.config;
  const { members } = state.placement;
  const owner = name(serverId(walk.owner));
  const found = findKey(state, walk.key);
  const at = positionOf(state, walk.key);
  const values = {
    owner,
    position: position(walk.from, text),
    token: position(found.token === null ? walk.to : turnOf(found.token), text),
    servers: members.length,
  };
  if (algorithm === 'rendezvous')
    return text('hash-ring.walking-rendezvous', {
      owner,
      score: formatNumber(ranked(members, walk.key)[0]!.score, text.tag, 3),
    });
  if (algorithm === 'jump')
    return text('hash-ring.walking-jump', {
      ...values,
      place: 1 + members.findIndex(({ number }) => number === walk.owner),
    });
  if (algorithm === 'maglev') return text('hash-ring.walking-maglev', { owner, entry: at % tableSize });
  if (algorithm === 'slots') return text('hash-ring.walking-slots', { owner, slot: slotAt(at) });
  if (algorithm === 'modulo') return text('hash-ring.walking-modulo', values);
  const { full } = found;
  if (full.length > 0)
    return text('hash-ring.passed-rest', {
      owner,
      full: full.map((number) => name(serverId(number))).join(text.comma),
    });
  return text(arrived ? 'hash-ring.arrived-rest' : 'hash-ring.walking-rest', values);
}

function walkSentence(moment: RingMoment): Sentence | null {
  const { state, nowUs, text, name } = moment;
  // The steady lookups follow each other too fast for a sentence about each.
  const wasAsked = ({ startUs }: Walk): boolean =>
    state.config.lookupRate === 0 || Boolean(moment.commands?.some(({ timeUs }) => timeUs === startUs));
  const walk = readersWalk(moment) ?? walksAt(moment).filter(wasAsked).at(-1);
  if (!walk || walk.owner === 0) return null;
  const arrived = nowUs >= walk.endUs;
  // The key's owner may have changed since it arrived.
  if (arrived && findKey(state, walk.key).owners[0] !== walk.owner) return null;
  const owners = arrived ? findKey(state, walk.key).owners.map(serverId) : [];
  const values = {
    key: keyName(name, walk.key),
    owner: name(serverId(walk.owner)),
    position: position(walk.from, text),
    owners: owners.map(name).join(text.comma),
  };
  if (isRenamed(name, walk.key))
    return { strong: text(`hash-ring.${arrived ? 'arrived' : 'looked-up'}`, values), rest: '' };

  const { algorithm } = state.config;
  const { tokens } = schemes[algorithm];
  const rest =
    owners.length > 1
      ? text(tokens ? 'hash-ring.replicas-rest' : 'hash-ring.replicas-order-rest', values)
      : reason(moment, walk, arrived);
  // The answer to a reader's lookup stays on screen, so the sentence only explains it.
  const isAnswered = readersWalk(moment) && moment.readerActions?.at(-1)?.action !== 'set';
  if (arrived && !isAnswered) return { strong: text('hash-ring.arrived', values), rest };

  // Rendezvous, jump and slots do not use the hash that positions a key on the circle.
  if (tokens || ['modulo', 'maglev'].includes(algorithm)) return { strong: text('hash-ring.walking', values), rest };
  return arrived ? { strong: rest, rest: '' } : { strong: text('hash-ring.looked-up', values), rest };
}

/** The idle sentence: how even the shares are, and why. */
function quietSentence(moment: RingMoment): Sentence {
  const { state, text, name } = moment;
  const { of, shares } = loads(state);
  const most = largest(shares);
  const live = liveServers(state.servers);
  const { algorithm, loadFactor } = state.config;
  const { ring, keys } = state.placement;
  // A server with a larger weight has more tokens than `vnodes`.
  const vnodes = Math.round(ring.owners.length / live.length);
  const values = {
    servers: live.length,
    vnodes,
    imbalance: Math.round((spread(state, shares)?.fromDue ?? 0) * 100),
    factor: loadFactor,
    key: keyName(name, keys.names[0] ?? ''),
    percent: Math.round((keys.popularity[0] ?? 0) * 100),
  };
  const weighted = schemes[algorithm].weighs && live.some(({ weight }) => weight !== live[0]!.weight);
  const why =
    of === 'lookups' && most
      ? 'skewed'
      : algorithm !== 'ring'
        ? algorithm
        : weighted
          ? 'weighted'
          : live.some(({ pinned }) => pinned !== null) && ring.owners.length > live.length
            ? 'uneven'
            : vnodes === 1
              ? 'one'
              : 'many';
  return {
    strong: most
      ? text(`hash-ring.quiet-${of}`, {
          largest: serverWords(moment, most.number),
          percent: Math.round(most.share * 100),
        })
      : text('hash-ring.no-keys'),
    rest: text(`hash-ring.quiet-rest-${why}`, values),
  };
}

export function effect(moment: RingMoment): Effect {
  const { state, text } = moment;
  if (isEmpty(state)) return { strong: text('hash-ring.empty'), rest: text('hash-ring.empty-rest') };
  return changeSentence(moment) ?? walkSentence(moment) ?? quietSentence(moment);
}

/** Copies a move report for use as a readout. */
const ledgerOut = (ledger: MoveReport | null) =>
  ledger === null ? null : { ...ledger, pairs: ledger.pairs.map((pair) => ({ ...pair })) };

/** The readouts documented in `hash-ring.measures.ts`. */
export function readouts({ state }: RingMoment) {
  const { shares, keyShares } = measures(state);
  const byId = (sums: ReadonlyMap<number, number>): { readonly [id: string]: number } =>
    Object.fromEntries(state.servers.map(({ number }) => [serverId(number), sums.get(number) ?? 0]));
  const even = spread(state);
  const load = loads(state).shares;
  const { placement, config } = state;
  const beside = comparedMeasures(state);
  return {
    ringShare: byId(shares),
    keyShare: byId(keyShares),
    maxShare: Math.max(0, ...Object.values(byId(shares))),
    maxOverMean: even?.maxOverMean ?? null,
    standardDeviation: even?.standardDeviation ?? null,
    maxLoad: largest(load)?.share ?? null,
    imbalance: spread(state, load)?.fromDue ?? null,
    lastMove: ledgerOut(state.lastMove),
    compared: beside && {
      algorithm: config.compare,
      keyShare: byId(beside.keyShares),
      lastMove: ledgerOut(state.lastCompared),
    },
    servers: placement.members.length,
    tokens: placement.ring.owners.length,
    keys: placement.keys.names.length,
    lookups: state.lookups,
    replicasPerKey: Math.min(config.replicas, placement.members.length),
    room:
      placement.room.length === 0
        ? null
        : Object.fromEntries(placement.members.map(({ number }, n) => [serverId(number), placement.room[n]!])),
    maxRoom: placement.room.length === 0 ? null : Math.max(...placement.room),
    holders: holdersIn(state),
    ...state.counters,
  };
}
