/**
 * The model of `<ds-hash-ring>`: assigns keys to servers, and tracks which keys move when the servers change.
 *
 * Each file in `algorithms/` cites its source. Simplifications are listed in docs/models.md.
 */
import { taking } from '../kernel/action-table.ts';
import type { ReadArguments } from '../kernel/action-table.ts';
import { byAction } from '../kernel/context.ts';
import type { ActionCall } from '../kernel/context.ts';
import { withCounters } from '../kernel/counters.ts';
import { dispatcher } from '../kernel/dispatch.ts';
import type { ActionResult, Model, World } from '../kernel/model.ts';
import type { Schemes } from './algorithms/index.ts';
import { allSchemes } from './algorithms/all.ts';
import type { Placed } from './algorithms/scheme.ts';
import { actionTable as table } from './action-table.ts';
import { check } from './invariants.ts';
import { drawKey, rankOf } from './keys.ts';
import { comparedMoveReport, moveReportOf, movedKeys } from './moves.ts';
import { arrive, findKey, redirect, startWalk } from './lookups.ts';
import type { RingWorld, Timers } from './lookups.ts';
import { measures } from './measures.ts';
import './md5.ts';
import { refused } from './reasons.ts';
import { numberLimit } from './ring.ts';
import { newServer, startRing } from './start.ts';
import { place, serverId, tokensOf, usualName } from './state.ts';
import type { Change, HandOver, HashRingState, Server } from './state.ts';
import type { HashRingConfig } from './config.ts';
import { settings } from './settings.ts';

export { hashRingConfig } from './config.ts';

const usualLookupRate = 0.5;
const betweenLookupsUs = 1_900_000;
const handOverUs = 900_000;
const handOverSpreadUs = 1_400_000;
/** Maximum number of animated handovers. The move report counts them all. */
const shownHandOvers = 36;
export const serverLimit: number = settings.servers.max;

const ok: ActionResult = { ok: true };

type Settled = Partial<Pick<HashRingState, 'config' | 'servers' | 'addedKeys' | 'pinnedKeys'>>;

/** Applies new servers, keys or settings and recomputes the placement. Returns the previous config and placement. */
function recomputePlacement(
  state: HashRingState,
  next: Settled,
  { schemes }: RingWorld,
): Pick<HashRingState, 'config' | 'placement'> {
  const before = { config: state.config, placement: state.placement };
  state.placement = place({ ...state, ...next }, schemes, { state: { ...state }, placement: state.placement });
  Object.assign(state, next);
  return before;
}

/**
 * Applies a change, then records and animates the moves. Returns the number of moved keys, or 0 if the key set changed.
 */
function change(
  state: HashRingState,
  next: Settled,
  what: Omit<Change, 'atUs' | 'retokened'>,
  world: RingWorld,
): number {
  const { config: was, placement: before } = recomputePlacement(state, next, world);
  const { config, placement: after } = state;
  const { schemes } = world;
  const sameKeys = before.keys === after.keys;
  if (sameKeys) {
    state.lastChange = { ...what, retokened: before.vnodes !== after.vnodes, atUs: world.nowUs };
    state.lastMove = moveReportOf(before, after, [was.algorithm, config.algorithm], schemes);
    state.lastCompared = comparedMoveReport(before, after, [was.compare, config.compare], schemes);
  }
  state.handOvers = sameKeys ? handOvers(before, after, world) : [];
  state.comparedHandOvers = sameKeys && state.lastCompared ? handOvers(before.compared!, after.compared!, world) : [];
  redirect(state, world);
  return sameKeys ? state.lastMove!.count : 0;
}

function handOvers(before: Placed, after: Placed, world: RingWorld): HandOver[] {
  const moved = movedKeys(before.owners, after.owners);
  const every = Math.max(1, Math.ceil(moved.length / shownHandOvers));
  const shown = moved.filter((_, at) => at % every === 0);
  return shown.map((key, at) => {
    const startUs = world.nowUs + Math.floor((handOverSpreadUs * at) / Math.max(1, shown.length));
    return { key, from: before.owners[key]!, to: after.owners[key]!, startUs, endUs: startUs + handOverUs };
  });
}

/**
 * Applies a change that is neither a join nor a leave, and returns the number of moved keys. At time zero it only sets
 * the ring up, so the keys start at their owners, and the result is null.
 */
function rebuild(state: HashRingState, next: Settled, world: RingWorld): number | null {
  const moved = change(state, next, { kind: 'rebuild', server: 0 }, world);
  if (world.nowUs > 0) return moved;

  Object.assign(state, { lastChange: null, lastMove: null, lastCompared: null, handOvers: [], comparedHandOvers: [] });
  return null;
}

/** Events and changes carry the name, because it cannot be looked up once the server has left. */
const named = ({ name }: Server): { readonly name?: string } => (name === null ? {} : { name });

function join(
  state: HashRingState,
  server: Server,
  kind: 'join' | 'recover',
  servers: readonly Server[],
  world: RingWorld,
): void {
  change(state, { servers }, { kind, server: server.number, ...named(server) }, world);
  const { count, pairs } = state.lastMove!;
  const tokens = world.schemes[state.config.algorithm].tokens
    ? server.pinned === null
      ? tokensOf(server, state.placement.vnodes)
      : 1
    : 0;
  world.emit('ring.join', {
    node: serverId(server.number),
    ...named(server),
    server: serverId(server.number),
    tokens,
    moved: count,
    from: pairs.flatMap(({ from }) => from ?? []),
  });
}

function leave(
  state: HashRingState,
  server: Server,
  kind: 'leave' | 'crash',
  servers: readonly Server[],
  world: RingWorld,
): void {
  change(state, { servers }, { kind, server: server.number, ...named(server) }, world);
  const { count, pairs } = state.lastMove!;
  world.emit('ring.leave', {
    node: serverId(server.number),
    ...named(server),
    server: serverId(server.number),
    moved: count,
    to: pairs.flatMap(({ to }) => to ?? []),
  });
}

/** Makes a server name unique: a second `Zed` becomes `Zed 2`. */
function distinct({ servers }: HashRingState, name: string): string {
  const used = new Set(servers.map((server) => server.name ?? usualName(server.number)));
  for (let n = 1; n <= servers.length; n += 1) {
    const tried = n === 1 ? name : `${name} ${n}`;
    if (!used.has(tried)) return tried;
  }
  return `${name} ${servers.length + 1}`;
}

function add(
  state: HashRingState,
  { name, weight, at }: Partial<ReadArguments<typeof table.add>>,
  world: RingWorld,
): ActionResult {
  if (state.servers.length >= serverLimit) return refused('hash-ring.error.too-many-servers', { most: serverLimit });
  if (state.nextServer > numberLimit) return refused('hash-ring.error.server-id-limit', { most: numberLimit });
  const made = newServer(state.nextServer, state.config, name === undefined ? null : distinct(state, name), weight);
  const server = { ...made, pinned: at ?? null };
  state.nextServer += 1;
  join(state, server, 'join', [...state.servers, server], world);
  return ok;
}

function remove(state: HashRingState, server: Server, world: RingWorld): ActionResult {
  leave(
    state,
    server,
    'leave',
    state.servers.filter((other) => other !== server),
    world,
  );
  return ok;
}

const replaced = (state: HashRingState, server: Server, by: Server): readonly Server[] =>
  state.servers.map((other) => (other === server ? by : other));

function crash(state: HashRingState, server: Server, world: RingWorld): ActionResult {
  if (!server.up) return refused('refusal.already-down', { id: serverId(server.number) });
  leave(state, server, 'crash', replaced(state, server, { ...server, up: false }), world);
  world.emit('fault.crash', { node: serverId(server.number) });
  return ok;
}

function recover(state: HashRingState, server: Server, world: RingWorld): ActionResult {
  if (server.up) return refused('hash-ring.error.up', { id: serverId(server.number) });
  const up = { ...server, up: true };
  join(state, up, 'recover', replaced(state, server, up), world);
  world.emit('fault.recover', { node: serverId(server.number) });
  return ok;
}

function pin(state: HashRingState, server: Server, at: number | undefined, world: RingWorld): ActionResult {
  if (at === undefined) return refused('hash-ring.error.invalid-position');
  rebuild(state, { servers: replaced(state, server, { ...server, pinned: at }) }, world);
  return ok;
}

/** Resolves an id, name or role, such as `largest`. Ids take precedence over names. */
function findServer(
  state: HashRingState,
  target: string | undefined,
  wantUp: boolean,
  world: RingWorld,
): Server | null {
  const { servers } = state;
  const exact =
    servers.find(({ number }) => serverId(number) === target) ??
    servers.find(({ name }) => name !== null && name === target);
  if (exact) return exact;
  const candidates = servers.filter(({ up }) => up === wantUp);
  if (target === 'crashed') return servers.find(({ up }) => !up) ?? null;
  if (target === 'owner') {
    const owner = state.lastLookup && findKey(state, state.lastLookup.key, world.schemes).owners[0];
    return servers.find(({ number }) => number === owner) ?? null;
  }
  if (candidates.length === 0) return null;
  if (target === 'first') return candidates[0]!;
  if (target === 'last') return candidates.at(-1)!;
  if (target === 'random') return candidates[world.random('targets').integer(0, candidates.length - 1)]!;
  if (target !== 'largest') return null;
  const { shares } = measures(state);
  return candidates.reduce((best, server) =>
    (shares.get(server.number) ?? 0) > (shares.get(best.number) ?? 0) ? server : best,
  );
}

type Call = ActionCall<{ readonly state: HashRingState; readonly world: RingWorld }>;

const onServer =
  (verb: (server: Server, call: Call) => ActionResult, wantUp = true) =>
  (call: Call): ActionResult => {
    const { state, target, world } = call;
    if (target === undefined) return refused('refusal.server-required');
    const server = findServer(state, target, wantUp, world);
    return server ? verb(server, call) : refused('refusal.no-such-server', { target: target.slice(0, 40) });
  };

/** Calls `use` with the target, the written key, or else a random one. */
function withKey(
  { state, target, world }: Call,
  args: ReadArguments<typeof table.lookup>,
  use: (key: string) => ActionResult,
): ActionResult {
  const { keys } = state.placement;
  const key = target?.slice(0, 64) ?? args.key ?? keys.names[drawKey(keys, world.random('lookups'))];
  return key === undefined ? refused('hash-ring.error.no-such-key') : use(key);
}

const addServer = taking(table.add, (args, { state, target, world }: Call) =>
  add(state, { name: target?.slice(0, 64) ?? args.name, weight: args.weight, at: args.at }, world),
);

const lookUp = taking(table.lookup, (args, call: Call) =>
  withKey(call, args, (key) => {
    startWalk(call.state, key, call.world);
    return ok;
  }),
);

const actions = [
  ['add', addServer],
  ['lookup', lookUp],
  [
    'add-key',
    taking(table['add-key'], (args, call: Call) =>
      withKey(call, args, (key) => addKey(call.state, key, args.at, call.world)),
    ),
  ],
  ['remove', onServer((server, { state, world }) => remove(state, server, world))],
  ['crash', onServer((server, { state, world }) => crash(state, server, world))],
  ['recover', onServer((server, { state, world }) => recover(state, server, world), false)],
  [
    'pin',
    onServer(taking(table.pin, ({ at }, server: Server, { state, world }: Call) => pin(state, server, at, world))),
  ],
] as const satisfies readonly (readonly [keyof typeof table, unknown])[];

export type HashRingAction = keyof typeof table;

const act = byAction(actions, (action) => refused('hash-ring.error.unknown-action', { action: action.slice(0, 40) }));

function addKey(state: HashRingState, key: string, at: number | undefined, world: RingWorld): ActionResult {
  if (state.placement.keys.names.length >= settings.keys.max) return refused('hash-ring.error.too-many-keys');
  const pinned = at !== undefined;
  const known = rankOf(state.placement.keys, key) >= 0;
  if (known && !pinned) return refused('hash-ring.error.duplicate-key', { key });
  change(
    state,
    {
      ...(known ? {} : { addedKeys: [...state.addedKeys, key] }),
      ...(pinned ? { pinnedKeys: new Map([...state.pinnedKeys, [key, at]]) } : {}),
    },
    { kind: 'rebuild', server: 0 },
    world,
  );
  startWalk(state, key, world);
  return ok;
}

function configure(state: HashRingState, config: HashRingConfig, changed: string, world: RingWorld): void {
  if (changed === 'servers') {
    state.config = config;
    while (state.servers.length < config.servers && add(state, {}, world).ok);
    while (state.servers.length > config.servers) remove(state, state.servers.at(-1)!, world);
    return;
  }
  if (changed === 'replicas' || changed === 'compare') {
    // No keys move, so keep the last move report. A newly compared algorithm has none for that change.
    recomputePlacement(state, { config }, world);
    if (changed === 'compare') Object.assign(state, { lastCompared: null, comparedHandOvers: [] });
    return;
  }
  const servers =
    changed === 'weights'
      ? state.servers.map((server) => ({ ...server, weight: config.weights[server.number - 1] ?? 1 }))
      : state.servers;
  const moved = rebuild(state, { config, servers }, world);
  if (moved !== null) world.emit('ring.rebuild', { reason: changed, moved });
}

const handle = dispatcher<{ readonly state: HashRingState; readonly world: RingWorld }, Timers>({
  arrive: ({ state, world }, walk) => arrive(state, walk, world),
  forget({ state }, walk) {
    state.walks = state.walks.filter(({ id }) => id !== walk);
  },
  lookup({ state, world }) {
    const key = state.placement.keys.names[drawKey(state.placement.keys, world.random('lookups'))];
    if (key !== undefined && !state.walks.some((walk) => walk.key === key)) startWalk(state, key, world);
    const usualUs = betweenLookupsUs + world.random('lookup times').integer(0, 400_000);
    const { lookupRate = usualLookupRate } = state.config;
    world.schedule(Math.min(1e12, Math.round((usualUs * usualLookupRate) / lookupRate)), 'lookup', null);
  },
});

/** The state holds only references to immutable records, so a shallow copy is enough. */
const copy = (state: HashRingState): HashRingState => ({ ...state });

/** Creates the model. Tests pass faulty placement algorithms to verify the invariants. */
export function hashRingOf(schemes: Schemes): Model<HashRingConfig, HashRingState> {
  const made = new WeakMap<World, RingWorld>();
  const within = (world: World): RingWorld => {
    const known = made.get(world) ?? (Object.create(world, { schemes: { value: schemes } }) as RingWorld);
    made.set(world, known);
    return known;
  };
  return withCounters({
    slug: 'hash-ring',
    actionTable: table,
    revision: 3,
    create: (config, world) => startRing(config, world, schemes),
    handle: (state, event, world) => handle({ state, world: within(world) }, event),
    act: (state, action, world) => act({ state, world: within(world) }, action),
    configure: (state, config, changed, world) => {
      configure(state, config, changed, within(world));
    },
    copy,
    check,
  });
}

export const hashRing = hashRingOf(allSchemes);
