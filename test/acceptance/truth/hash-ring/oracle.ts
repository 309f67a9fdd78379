/** Checks claims about the ring against key ownership before and after a change, and against the current tokens. */
import { findKey, positionOf } from '../../../../src/models/hash-ring/lookups.ts';
import { tableSize } from '../../../../src/models/kernel/maglev.ts';
import type { HashRingState, Server, Walk } from '../../../../src/models/hash-ring/state.ts';
import { signAmong } from '../../../../src/scene/layout/names.ts';
import { alive, arcsOf, beginMoves, checks, countsOf, noteMoves } from './readouts.ts';
import type { Moves } from './readouts.ts';
import type { Claim, Oracle, Seen } from '../support/oracle.ts';
import { part } from '../support/oracle.ts';
import { at, setAt } from '../support/scripts.ts';
import { ranked } from '../../../../src/models/hash-ring/algorithms/rendezvous.ts';

interface Ledger {
  live: readonly number[];
  all: readonly number[];
  names: readonly string[];
  owners: readonly number[];
  compared: readonly number[];
  /** The old and new owner of each key that the latest membership change moved. */
  moved: readonly (readonly [from: number, to: number])[];
  /** The names of those keys. */
  named: readonly string[];
  /** The keys that the latest change of any kind moved, and each server's part of the ring before it. */
  movedKeys: readonly string[];
  arcsBefore: ReadonlyMap<number, number>;
  ringBefore: Ring;
  /** The ring before the latest membership change. */
  ringWithServer: Ring;
  /** The last setting that rebuilt the placement, and how many keys that moved. */
  setting: unknown;
  movedBySetting: number;
  /** The keys that were ever looked up. */
  readonly asked: Set<string>;
  movedBeside: number;
  keys: number;
  /** Key owners under hash mod N. */
  modulo: readonly number[];
  movedByModulo: number;
  server: number;
  /** Several servers joined or left in one step, so the claims describe only the last. */
  several: boolean;
  /** The last six lookups that reached a server. */
  recent: readonly Walk[];
  /** The server of each lookup that reached one. */
  readonly reached: number[];
  readonly arrived: Set<string>;
  readonly moves: Moves;
}

type Sight = Seen<HashRingState, Ledger>;
type Says = Claim<HashRingState, Ledger>;

const server = ({ state }: Sight, id: unknown): Server | undefined =>
  state.servers.find(({ number, name }) => `s${number}` === id || name === id);
const pairsOf = (before: readonly number[], after: readonly number[]): (readonly [number, number])[] =>
  before.flatMap((from, at) => (after[at] === undefined || after[at] === from ? [] : [[from, after[at]] as const]));
const by =
  (...algorithms: readonly string[]): Says =>
  (_, { state }) =>
    algorithms.includes(state.config.algorithm);
const onCircle = by('ring', 'bounded');

/** The first token clockwise from a position, and its owner, found by brute force. */
function clockwise({ placement: { ring } }: HashRingState, from: number): { token: number; owner: number } {
  const tokens = [...ring.positions].map((position, at) => ({ token: position / 2 ** 32, owner: ring.owners[at]! }));
  const next = tokens.filter(({ token }) => token >= from - 1e-9).sort((a, b) => a.token - b.token)[0];
  return next ?? tokens.sort((a, b) => a.token - b.token)[0]!;
}

/** An answer outlasts its walk, so it must name the present owner. */
function ownerNow(state: HashRingState, key: string): number | undefined {
  const { owners, keys } = state.placement;
  if (state.config.algorithm === 'ring') return clockwise(state, positionOf(state, key) / 2 ** 32).owner;
  return owners[keys.names.indexOf(key)] ?? findKey(state, key).owners[0];
}

type Ring = HashRingState['placement']['ring'];

/** Each unbroken stretch of the ring that went from one server to another. */
function gainsOf(before: Ring, after: Ring): readonly { was: number; heir: number; share: number }[] {
  const ends = [...new Set([...before.positions, ...after.positions])].sort((a, b) => a - b);
  const ownerIn = ({ positions, owners }: Ring, end: number): number =>
    owners[
      Math.max(
        0,
        positions.findIndex((position) => position >= end),
      )
    ]!;
  const runs: { was: number; heir: number; share: number }[] = [];
  ends.forEach((end, at) => {
    const [was, heir, last] = [ownerIn(before, end), ownerIn(after, end), runs.at(-1)];
    const share = (end - ends.at(at - 1)!) / 2 ** 32 + Number(at === 0);
    if (last?.was === was && last.heir === heir) last.share += share;
    else runs.push({ was, heir, share });
  });
  const [first, last] = [runs[0]!, runs.at(-1)!];
  if (first !== last && first.was === last.was && first.heir === last.heir) first.share += runs.pop()!.share;
  return runs.filter(({ was, heir }) => was !== heir);
}

const near = (told: unknown, turn: number): boolean => {
  const off = Math.abs(Number(told) - (turn % 1));
  return Math.min(off, 1 - off) <= 0.00051;
};

const moves: Says = ({ name, count, keys }, seen) =>
  (seen.ledger.several || count === seen.ledger.moved.length) &&
  (keys === seen.ledger.keys || count === 0) &&
  (name === undefined || String(name) !== '');
/** Checks the hash mod N count, and that every moved key went to or from the server that joined or left. */
const alone =
  (came: boolean): Says =>
  ({ modulo }, { ledger }) =>
    ledger.several ||
    (modulo === ledger.movedByModulo && ledger.moved.every(([from, to]) => (came ? to : from) === ledger.server));

const held = ({ placement }: HashRingState): ReadonlyMap<number, number> => countsOf(placement.owners);
const tabled = ({ placement }: HashRingState): ReadonlyMap<number, number> => countsOf(placement.table);
/** Checks that the named server has the largest count, and the stated share of the total. */
const most =
  (counted: (state: HashRingState) => ReadonlyMap<number, number>): Says =>
  ({ largest, percent }, seen) => {
    const counts = counted(seen.state);
    const sum = [...counts.values()].reduce((all, each) => all + each, 0);
    const own = counts.get(server(seen, largest)!.number) ?? 0;
    return own === Math.max(...counts.values()) && Math.abs((100 * own) / sum - Number(percent)) <= 0.51;
  };
const circled = ({ placement }: HashRingState): ReadonlyMap<number, number> => arcsOf(placement.ring);
const asked = ({ placement: { owners, keys } }: HashRingState): ReadonlyMap<number, number> => {
  const shares = new Map<number, number>();
  owners.forEach((owner, at) => shares.set(owner, (shares.get(owner) ?? 0) + keys.popularity[at]!));
  return shares;
};

const distinct = ({ recent }: Ledger, of: (walk: Walk) => unknown): number => new Set(recent.map(of)).size;

const sentences: { readonly [key: string]: Says | typeof part } = {
  servers: ({ servers }, { state }) => servers === state.servers.length,
  'server-one': (_, { state }) => state.servers.length === 1,
  replicas: ({ replicas }, { state }) => replicas === state.config.replicas,
  weights: ({ weights }, { state }) =>
    String(weights)
      .split(':')
      .every((each, at) => Number(each) === state.servers[at]!.weight),
  weighs: ({ weight }, { state }) => state.servers.some((each) => each.weight === weight),
  skew: ({ keySkew }, { state }) => keySkew === state.config.keySkew,
  vnodes: onCircle,
  'vnodes-one': onCircle,
  'vnodes-by-weight': (_, { state }) => alive(state).some(({ weight }) => weight !== 1),
  'at-most': ({ factor }, { state }) => factor === state.config.loadFactor,
  against: (_, { state }) => state.config.compare !== 'none',
  ...Object.fromEntries(
    ['ring', 'modulo', 'rendezvous', 'jump', 'maglev', 'slots', 'bounded'].map((name) => [`by-${name}`, part]),
  ),
  'key-moved': ({ key, from, to }, { ledger }) =>
    ledger.several ||
    ledger.moved[ledger.named.indexOf(String(key))]?.map((each) => (each ? `s${each}` : 'no owner')).join() ===
      `${from},${to}`,
  recent: ({ count }, { ledger }) => count === ledger.recent.length,
  nobody: part,
  rebuilt: ({ count }, { ledger }) => count === ledger.movedBySetting,
  rehashed: (_, { ledger }) => ledger.setting === 'hash',
  joined: moves,
  back: moves,
  left: moves,
  crashed: moves,
  'modulo-changed': moves,
  'joined-rest': alone(true),
  'back-rest': alone(true),
  'left-rest': alone(false),
  'left-own-rest': alone(false),
  'others-rest': ({ others, modulo }, { ledger }) =>
    ledger.several ||
    (modulo === ledger.movedByModulo &&
      others === ledger.moved.filter(([from, to]) => from !== ledger.server && to !== ledger.server).length),
  'slots-crash-rest': (_, { state }) => state.config.algorithm === 'slots' && state.servers.some(({ up }) => !up),
  'slots-back-rest': (_, { state }) => state.config.algorithm === 'slots',
  'jump-rest': ({ others }, { state, ledger }) =>
    state.config.algorithm === 'jump' &&
    (ledger.several ||
      others === ledger.moved.filter(([from, to]) => from !== ledger.server && to !== ledger.server).length),
  retokened: ({ modulo }, { ledger }) => ledger.several || modulo === ledger.movedByModulo,
  'compared-rest': ({ count }, { ledger }) => ledger.several || count === ledger.movedBeside,
  'modulo-changed-rest': (_, { ledger }) => ledger.moved.length > ledger.keys * 0.7,
  'modulo-some-rest': by('modulo'),
  walking: ({ key, position }, { state, ledger }) =>
    state.walks.some((walk) => walk.key === key && near(position, walk.from)) ||
    (ledger.asked.has(String(key)) && near(position, positionOf(state, String(key)) / 2 ** 32)),
  'looked-up': ({ key }, { state }) => state.walks.some((walk) => walk.key === key),
  'walking-rest': ({ owner, token }, seen) =>
    seen.state.walks.some((walk) => {
      const next = clockwise(seen.state, walk.from % 1);
      return next.owner === server(seen, owner)?.number && near(token, next.token);
    }),
  'walking-modulo': ({ servers }, { state }) => servers === alive(state).length,
  'walking-rendezvous': by('rendezvous'),
  'walking-jump': ({ place, owner, servers }, seen) =>
    servers === alive(seen.state).length && alive(seen.state)[Number(place) - 1] === server(seen, owner),
  'walking-maglev': ({ entry, owner }, seen) =>
    Number(entry) < tableSize && seen.state.placement.table[Number(entry)] === server(seen, owner)?.number,
  'walking-slots': ({ slot, owner }, seen) => seen.state.placement.table[Number(slot)] === server(seen, owner)?.number,
  'passed-rest': by('bounded'),
  arrived: ({ key, owner }, seen) =>
    seen.ledger.asked.has(String(key)) &&
    ownerNow(seen.state, String(key)) === server(seen, owner)?.number &&
    server(seen, owner)!.up,
  'arrived-rest': ({ token, position }, { state, ledger }) =>
    [...ledger.asked]
      .map((key) => positionOf(state, key) / 2 ** 32)
      .some((from) => near(position, from) && near(token, clockwise(state, from % 1).token)),
  'replicas-rest': onCircle,
  'replicas-order-rest': (_, { state }) => state.config.replicas > 1,
  'quiet-circle': most(circled),
  'quiet-slots': most(tabled),
  'quiet-table': most(tabled),
  'quiet-keys': most(held),
  'quiet-lookups': most(asked),
  'no-keys': (_, { state }) => state.placement.keys.names.length === 0,
  'quiet-rest-many': ({ vnodes }, { state }) =>
    state.placement.ring.positions.length === Number(vnodes) * alive(state).length,
  'quiet-rest-uneven': (_, { state }) => state.servers.some(({ pinned }) => pinned !== null),
  'quiet-rest-one': (_, { state }) => state.placement.ring.positions.length === alive(state).length,
  'quiet-rest-weighted': (_, { state }) => new Set(alive(state).map(({ weight }) => weight)).size > 1,
  'quiet-rest-skewed': ({ key, percent }, { state: { placement } }) =>
    placement.keys.names[0] === key &&
    placement.keys.popularity.every((each) => each <= placement.keys.popularity[0]!) &&
    Math.abs(100 * placement.keys.popularity[0]! - Number(percent)) <= 0.51,
  ...Object.fromEntries(
    ['rendezvous', 'jump', 'maglev', 'slots', 'bounded', 'modulo'].map((name) => [`quiet-rest-${name}`, by(name)]),
  ),
  empty: (_, { state }) => alive(state).length === 0,
  'empty-rest': (_, { state }) => state.placement.owners.every((owner) => owner === 0),
};

const last =
  (...kinds: readonly string[]): Says =>
  (_, { state }) =>
    kinds.includes(state.lastChange?.kind ?? '');
/** How many servers gave keys to the one that joined, or took keys from the one that left. */
const donors = ({ moved, server }: Ledger): number =>
  new Set(moved.flatMap(([from, to]) => (to === server ? from : []))).size;
const heirs = ({ moved, server }: Ledger): number =>
  new Set(moved.flatMap(([from, to]) => (from === server ? to : []))).size;
const othersStay = ({ moved, server }: Ledger): boolean => moved.every((pair) => pair.includes(server));
const goesClockwise: Says = (_, { state }) =>
  state.placement.owners
    .slice(0, 12)
    .every((owner, key) => owner === clockwise(state, state.placement.positions[key]! / 2 ** 32).owner);
const hasLostToken = (seen: Sight): boolean =>
  server(seen, 's2')?.up === false && !seen.state.placement.ring.owners.includes(2);
const captions: { readonly [key: string]: Says } = {
  lookup: (_, { state }) => alive(state).length > 0,
  join: (_, { ledger }) => donors(ledger) > 1,
  'join-one': (_, { ledger }) => ledger.several || donors(ledger) === 1,
  leave: (_, { state, ledger }) =>
    ledger.server === 2 && heirs(ledger) > 1 && state.servers.every(({ number }) => number !== 2),
  guide: (_, { state }) => state.servers.every(({ number }) => number !== 2),
  'vnodes-one': (_, { state }) => state.placement.ring.positions.length === alive(state).length,
  'vnodes-many': (_, { state }) => state.placement.ring.positions.length > alive(state).length,
  modulo: (_, { state }) => alive(state).length === 5,
  'modulo-leave': last('leave'),
  replicas: (_, { state }) => state.config.replicas === 3 && alive(state).length >= 3,
  'hot-key': (_, { state }) => Math.abs(state.placement.keys.popularity[0]! - 0.4) <= 0.051,
  'hot-key-tokens': (_, { state }) => state.config.vnodes === 16 * 16,
  bounded: (_, { state }) => {
    const limit = Math.ceil((1.1 * state.placement.owners.length) / alive(state).length);
    return [...held(state).values()].every((count) => count <= limit);
  },
  'bounded-leave': last('leave'),
  slots: by('slots'),
  'slots-join': last('join'),
  weighted: (_, { state }) =>
    alive(state)
      .map(({ weight }) => weight)
      .join() === '1,1,2,4',
  'by-hash': (_, { state }) => alive(state).length > 0,
  clockwise: goesClockwise,
  walks: goesClockwise,
  'first-token': goesClockwise,
  spread: (_, { ledger }) => distinct(ledger, ({ owner }) => owner) > 1,
  popular: (_, { ledger }) => distinct(ledger, ({ key, owner }) => `${key} ${owner}`) < ledger.recent.length,
  'hot-spot': (_, { ledger }) =>
    ledger.recent.length === 6 && distinct(ledger, ({ key, owner }) => `${key} ${owner}`) === 1,
  suffixes: (_, { state }) =>
    new Set(state.walks.filter(({ key }) => key.includes('#')).map(({ from }) => from)).size > 1,
  split: (_, { ledger }) =>
    distinct(ledger, ({ key }) => key.split('#')[0]) === 1 && distinct(ledger, ({ owner }) => owner) > 1,
  'token-gone': (_, seen) => hasLostToken(seen),
  'next-token': (values, seen, event) => hasLostToken(seen) && goesClockwise(values, seen, event),
  'by-remainder': (_, { state }) =>
    state.placement.owners.every(
      (owner, key) => owner === alive(state)[state.placement.positions[key]! % alive(state).length]?.number,
    ),
  joins: (_, { ledger }) => ledger.several || donors(ledger) > 0,
  'one-arc': (_, { ledger }) => ledger.several || (donors(ledger) === 1 && othersStay(ledger)),
  'one-heir': (_, { state, ledger }) =>
    heirs(ledger) === 1 && othersStay(ledger) && state.placement.ring.positions.length === alive(state).length,
  'ring-instead': (_, { state, ledger }) =>
    state.config.algorithm === 'ring' &&
    (ledger.several || (othersStay(ledger) && ledger.movedByModulo > ledger.keys / 2)),
  'first-crashes': (_, seen) => server(seen, 's1')?.up === false,
  arcs: (_, { state }) => state.placement.ring.positions.length === alive(state).length,
  crashes: ({ server: id }, seen) => server(seen, id)?.up === false,
  'others-stay': (_, { ledger }) => ledger.several || othersStay(ledger),
  'others-move': (_, { ledger }) => ledger.moved.some((pair) => !pair.includes(ledger.server)),
  returns: ({ server: id }, seen) => server(seen, id)?.up === true && id === `s${seen.ledger.server}`,
  'most-move': (_, { ledger }) => ledger.several || ledger.moved.length > ledger.keys / 2,
  'several-tokens': (_, { state }) => [...countsOf(state.placement.ring.owners).values()].every((count) => count > 1),
  'several-heirs': (_, { ledger }) => heirs(ledger) > 1,
};

/** The distinct servers clockwise from the latest key, found by brute force. */
function serversAfter(state: HashRingState, { positions, owners }: Ring): number[] {
  const from = positionOf(state, state.lastLookup?.key ?? '');
  const distance = (at: number): number => (positions[at]! - from + 2 ** 32) % 2 ** 32;
  return [...new Set([...owners.keys()].sort((a, b) => distance(a) - distance(b)).map((at) => owners[at]!))];
}

const holders = (state: HashRingState): readonly number[] => findKey(state, state.lastLookup?.key ?? '').owners;
const hasReplicas: Says = ({ replicas }, { state }) =>
  alive(state).filter(({ number }) => holders(state).includes(number)).length === replicas;
const isEverywhere: Says = (_, { state }) =>
  holders(state).length === alive(state).length && holders(state).length < state.config.replicas;
const hasTokens = (state: HashRingState, count: (server: Server) => unknown): boolean =>
  alive(state).every((each) => countsOf(state.placement.ring.owners).get(each.number) === count(each));
const arcHeirs = ({ state, ledger }: Sight): number =>
  new Set(gainsOf(ledger.ringWithServer, state.placement.ring).map(({ heir }) => heir)).size;
const onlyCrashedMoved: Says = (_, seen) =>
  server(seen, `s${seen.ledger.server}`)?.up === false && othersStay(seen.ledger);
const isRemoved: Says = (_, seen) => seen.ledger.server > 0 && !server(seen, `s${seen.ledger.server}`);
const onlyRemovedMoved: Says = (values, seen, event) => isRemoved(values, seen, event) && othersStay(seen.ledger);

function isWithinLimit(state: HashRingState, factor: number): boolean {
  const perWeight = state.placement.owners.length / alive(state).reduce((sum, { weight }) => sum + weight, 0);
  return alive(state).every(
    ({ number, weight }) => (held(state).get(number) ?? 0) <= Math.ceil(factor * perWeight * weight),
  );
}

const looksUpTable =
  (size: number, entryOf: (position: number) => number): Says =>
  (
    _,
    {
      state: {
        placement: { table, owners, positions },
      },
    },
  ) =>
    table.length === size && owners.every((owner, key) => owner === table[entryOf(positions[key]!)]);

/** The captions of the stories that a tag's attributes choose. */
export const subjectCaptions: { readonly [key: string]: Says } = {
  'how-ring': goesClockwise,
  'how-one-token': (values, seen, event) => hasTokens(seen.state, () => 1) && goesClockwise(values, seen, event),
  'how-vnodes': (values, seen, event) =>
    hasTokens(seen.state, () => values['vnodes']) && goesClockwise(values, seen, event),
  'how-weights': (_, { state }) => hasTokens(state, ({ weight }) => Math.round(weight * state.config.vnodes)),
  'how-modulo': captions['by-remainder']!,
  'how-rendezvous': (_, { state: { placement } }) =>
    placement.keys.names
      .slice(0, 4)
      .every((key, at) => placement.owners[at] === (ranked(placement.members, key)[0]?.number ?? 0)),
  'how-jump': (_, { state: { config, placement } }) =>
    config.algorithm === 'jump' && placement.table.length + placement.ring.owners.length === 0,
  'how-maglev': looksUpTable(65_537, (position) => position % 65_537),
  'how-slots': looksUpTable(16_384, (position) => position >>> 18),
  'how-bounded': ({ loadFactor }, { state }) => isWithinLimit(state, Number(loadFactor)),
  'share-to-one': (_, seen) => othersStay(seen.ledger) && arcHeirs(seen) === 1,
  'share-to-several': (_, seen) => othersStay(seen.ledger) && arcHeirs(seen) > 1,
  'own-keys-move': onlyCrashedMoved,
  'slots-move': onlyCrashedMoved,
  removed: isRemoved,
  resharded: (values, seen, event) =>
    onlyRemovedMoved(values, seen, event) &&
    tabled(seen.state).size === alive(seen.state).length &&
    !tabled(seen.state).has(seen.ledger.server),
  'removed-keys-move': onlyRemovedMoved,
  'remaining-keys-move': (values, seen, event) => isRemoved(values, seen, event) && !othersStay(seen.ledger),
  'new-remainders': (_, { ledger }) => !othersStay(ledger) && ledger.moved.length === ledger.movedByModulo,
  'last-bucket': (_, { ledger }) => othersStay(ledger) && ledger.live.every((each) => each < ledger.server),
  'limits-rise': (_, { state }) => !held(state).has(0) && isWithinLimit(state, state.config.loadFactor),
  'both-move': (_, { ledger }) =>
    ledger.compared.length === ledger.owners.length && ![...ledger.owners, ...ledger.compared].includes(ledger.server),
  'modulo-moves-more': (_, { ledger }) => ledger.movedByModulo > Math.min(ledger.moved.length, ledger.movedBeside),
  'replicas-in-order': hasReplicas,
  'replicas-placed': hasReplicas,
  'replicas-clockwise': ({ replicas }, { state }) =>
    holders(state).join() === serversAfter(state, state.placement.ring).slice(0, Number(replicas)).join(),
  'replicas-everywhere': isEverywhere,
  'replica-missing': isEverywhere,
  'owner-crashes': (_, seen) => server(seen, seen.state.lastLookup?.owners[0])?.up === false,
  'only-replica': (_, seen) =>
    seen.state.config.replicas === 1 && server(seen, seen.state.lastLookup?.owners[0])?.up === false,
  'replica-replaced': (_, { state, ledger }) =>
    holders(state).join() ===
    serversAfter(state, ledger.ringWithServer)
      .slice(1, state.config.replicas + 1)
      .join(),
};

/** Checks that some server has the stated share. */
const someShare =
  (counted: (state: HashRingState) => ReadonlyMap<number, number>): Says =>
  ({ percent }, { state }) => {
    const counts = counted(state);
    const sum = [...counts.values()].reduce((all, each) => all + each, 0);
    return state.servers.some(
      ({ number }) => Math.abs((100 * (counts.get(number) ?? 0)) / sum - Number(percent)) <= 0.51,
    );
  };
const lookedUp = ({ walks, lastLookup }: HashRingState): readonly (readonly [key: string, turn: number])[] => [
  ...walks.map(({ key, from }) => [key, from % 1] as const),
  ...(lastLookup ? [[lastLookup.key, lastLookup.position] as const] : []),
];
const ownerAt = (state: HashRingState, turn: number): number | undefined =>
  state.config.algorithm === 'modulo'
    ? alive(state)[Math.round(turn * 2 ** 32) % alive(state).length]?.number
    : clockwise(state, turn).owner;
const leadsTo: Says = ({ key, owner }, { state }) =>
  lookedUp(state).some(([each, turn]) => each === key && `s${ownerAt(state, turn)}` === owner);

const pictureWords: { readonly [key: string]: Says } = {
  // Modulo has no ring, so a server's share is that of the keys.
  percent: someShare((state) => (state.config.algorithm === 'modulo' ? held : circled)(state)),
  'spoken-circle': someShare(circled),
  'spoken-keys': someShare(held),
  'spoken-down': (_, { state }) => state.servers.some(({ up, number }) => !up && !held(state).has(number)),
  moved: moves,
  arriving: ({ count, moving }, { ledger }) => moving === ledger.moved.length && Number(count) < moving,
  'has-crashed': ({ name, count }, seen) =>
    server(seen, name)?.up === false && count === seen.ledger.moved.length && alive(seen.state).length > 0,
  'last-crashed': ({ name }, seen) => server(seen, name)?.up === false && alive(seen.state).length === 0,
  'moves-spoken': ({ key }, { ledger }) => ledger.movedKeys.includes(String(key)),
  was: ({ name }, seen) =>
    (circled(seen.state).get(server(seen, name)!.number) ?? 0) <
    seen.ledger.arcsBefore.get(server(seen, name)!.number)!,
  new: (_, { state, ledger }) => ledger.several || alive(state).some(({ number }) => number === ledger.server),
  gain: ({ name, percent }, { state, ledger }) => {
    const ids = state.servers.map(({ number }) => `s${number}`);
    return gainsOf(ledger.ringBefore, state.placement.ring).some(
      ({ heir, share }) => signAmong(`s${heir}`, ids) === name && Math.abs(100 * share - Number(percent)) <= 0.51,
    );
  },
  'moved-or-modulo': (values, seen, event) =>
    moves(values, seen, event) && (seen.ledger.several || values['modulo'] === seen.ledger.movedByModulo),
  'next-token': (_, { state }) => state.placement.ring.owners.length > 0,
  'earlier-pile': ({ count }, { ledger: { reached } }) =>
    reached.slice(-12, -6).filter((server) => server === reached.at(-7)).length === count,
  'token-of': (_, { state }) => state.placement.ring.owners.length > 0,
  'hash-of': ({ key }, { state }) => lookedUp(state).some(([each]) => each === key),
  'follow.owns': ({ key }, { state }) => key === state.lastLookup?.key,
  'key-spoken': leadsTo,
  // A key leads to its owner, and the earlier owner of a range leads to its heir.
  to: (values, seen, event) =>
    leadsTo(values, seen, event) ||
    gainsOf(seen.ledger.ringBefore, seen.state.placement.ring).some(
      ({ was, heir }) => `s${was}` === values['key'] && `s${heir}` === values['owner'],
    ),
};

const changed: Says = ({ moved }, { ledger }) => ledger.several || moved === ledger.moved.length;
const events: { readonly [key: string]: Says } = {
  join: changed,
  'join-plain': changed,
  leave: changed,
  lookup: (_, { state }) => alive(state).length > 0,
  unowned: (_, { state }) => alive(state).length === 0,
  rebuild: ({ moved }) => Number(moved) >= 0,
  tokens: (_, { ledger }) => ledger.setting === 'vnodes',
  overflow: by('bounded'),
  crash: (_, seen, event) => server(seen, event!.node)?.up === false,
  recover: (_, seen, event) => server(seen, event!.node)?.up === true,
};

const keyed = (prefix: string, claims: { readonly [key: string]: Says | typeof part }) =>
  Object.fromEntries(Object.entries(claims).map(([key, claim]) => [`hash-ring.${prefix}${key}`, claim]));
const picture = ({ placement, servers }: HashRingState) => ({
  live: alive({ servers }).map(({ number }) => number),
  all: servers.map(({ number }) => number),
  names: placement.keys.names,
  owners: [...placement.owners],
  compared: [...(placement.compared?.owners ?? [])],
  modulo: [...placement.modulo],
});

export const oracle: Oracle<HashRingState, Ledger> = {
  begin: (state) => ({
    ...picture(state),
    moved: [],
    named: [],
    movedKeys: [],
    arcsBefore: new Map(),
    ringBefore: state.placement.ring,
    ringWithServer: state.placement.ring,
    setting: '',
    movedBySetting: 0,
    asked: new Set(),
    movedBeside: 0,
    keys: state.placement.owners.length,
    movedByModulo: 0,
    server: 0,
    several: false,
    recent: [],
    reached: [],
    arrived: new Set(),
    moves: beginMoves(state),
  }),
  note(ledger, step) {
    const { state } = step;
    const before = ledger.moves.before.placement;
    noteMoves(ledger.moves, step);
    for (const walk of state.walks.filter(({ id, arrived }) => arrived && !ledger.arrived.has(id))) {
      ledger.arrived.add(walk.id);
      if (walk.owner) ledger.reached.push(walk.owner);
      if (walk.owner) ledger.recent = [...ledger.recent.slice(-5), walk];
    }
    for (const { key } of state.walks) ledger.asked.add(key);
    if (before === state.placement) return;
    const now = picture(state);
    ledger.movedKeys = now.names.filter((_, key) => now.owners[key] !== ledger.owners[key]);
    if (step.events.some(({ type }) => type === 'ring.rebuild')) {
      ledger.setting = step.action?.args?.['name'];
      if (now.names === ledger.names) ledger.movedBySetting = ledger.movedKeys.length;
    }
    ledger.arcsBefore = arcsOf(before.ring);
    ledger.ringBefore = before.ring;
    const [other, ...others] = [
      ...now.live.filter((each) => !ledger.live.includes(each)),
      ...ledger.live.filter((each) => !now.live.includes(each)),
      // Covers the removal of a server that was already down.
      ...ledger.all.filter((each) => !now.all.includes(each)),
    ];
    if (other !== undefined) {
      ledger.several = new Set([other, ...others]).size > 1;
      ledger.server = other;
      ledger.ringWithServer = before.ring;
      ledger.named = ledger.movedKeys;
      ledger.moved = pairsOf(ledger.owners, now.owners);
      ledger.movedBeside = pairsOf(ledger.compared, now.compared).length;
      ledger.movedByModulo = pairsOf(ledger.modulo, now.modulo).length;
      ledger.keys = now.owners.length;
    }
    Object.assign(ledger, now);
  },
  hasReactions: true,
  claims: {
    ...keyed('', sentences),
    ...keyed('', pictureWords),
    ...keyed('note.', captions),
    ...keyed('note.', subjectCaptions),
    ...keyed('say.', events),
  },
  ...checks,
  facts: {
    Moved({ value }, { ledger: { moves: made }, state }) {
      if (alive(state).length === 0) return value === '–';
      const { config } = state;
      const [own, other] = [made.lastMove, made['compared.lastMove']].map(
        (move) => `${Math.round(100 * (move?.share ?? 0))}%`,
      );
      return [own, `${config.algorithm} ${own} · ${config.compare} ${other}`].includes(value.toLowerCase());
    },
    'Held by': ({ value }, { state }) =>
      value === '–' || value.split(', ').length === Math.min(state.config.replicas, alive(state).length),
    'Limit per server': ({ value }, { state }) =>
      value === '–' || Math.max(...value.split(' / ').map(Number)) >= Math.max(...held(state).values()),
  },
  scripts: [
    {
      settings: { keys: '0', servers: '2' },
      actions: [at(0, 'add-key', 'bob'), at(100, 'crash', 's1'), at(2000, 'crash', 's2')],
      untilMs: 4000,
    },
    // The ring empties and fills again.
    {
      settings: { algorithm: 'modulo', compare: 'jump', servers: '1', keys: '12' },
      actions: [at(100, 'crash', 's1'), at(3000, 'recover', 's1')],
      untilMs: 4000,
    },
    { settings: { weights: '1,1,2,4', servers: '4', vnodes: '8' }, actions: [setAt(100, 'vnodes', 16)], untilMs: 1000 },
    // 1.1 × 50 is a little more than 55 in floating point.
    { settings: { algorithm: 'bounded', loadFactor: '1.1', servers: '4', keys: '200' }, actions: [], untilMs: 1000 },
    { settings: { keys: '0', algorithm: 'rendezvous' }, actions: [], untilMs: 1000 },
  ],
  settings: {
    weights: ['', '1,1,2,4', '3'],
    servers: ['1', '3', '4', '8'],
    vnodes: ['1', '8', '64'],
    keys: ['0', '12', '48', '200'],
  },
  actions: () => [
    { action: 'add' },
    { action: 'lookup', target: 'user:123' },
    { action: 'lookup', target: 'photo:7' },
    { action: 'remove', target: 's1' },
    { action: 'add-key', target: 'user:9' },
  ],
};
