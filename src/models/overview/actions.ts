/** The actions available to readers and scenarios. */
import { taking } from '../kernel/action-table.ts';
import type { ActionCall } from '../kernel/context.ts';
import { factorsOf, faultActions, faultsOf, ownFlags } from '../kernel/faults.ts';
import type { Action, ActionResult } from '../kernel/model.ts';
import { cutInto, cutter, healCut as healLinks, messageActions } from '../kernel/network-actions.ts';
import { done } from '../kernel/refusal.ts';
import { randomTarget } from '../kernel/targets.ts';
import { actionTable as table } from './action-table.ts';
import { fail, repair } from './failures.ts';
import { refused } from './reasons.ts';
import { ask } from './requests.ts';
import { SHOP } from './shop.ts';
import type { Shop } from './shop.ts';
import { armTick, scheduleFailureOrRepair, scheduleRequest } from './timers.ts';
import type { Context } from './state.ts';
import { idOf, numberOf, regionOf } from './topology.ts';

type Call = ActionCall<Context>;

type Verb = (call: Call) => ActionResult;

/**
 * Resolves an id or a role to a node, or -1. `random` picks a live node; `crashed` and `suspected` pick the first
 * match.
 */
function nodeFor({ state, target = '', world }: Call): number {
  const { nodes } = state.config;
  const named = numberOf(target);
  if (named >= 0) return named < nodes ? named : -1;
  if (target === 'crashed') return state.up.indexOf(0);
  if (target === 'suspected') return state.suspectedBy.findIndex((by) => by > 0);
  if (target !== 'random') return -1;
  const up = Array.from({ length: nodes }, (_, node) => node).filter((node) => state.up[node] === 1);
  return randomTarget(world, up) ?? -1;
}

const onNode =
  (verb: (node: number, call: Call) => ActionResult): Verb =>
  (call) => {
    const node = nodeFor(call);
    if (node >= 0) return verb(node, call);
    return call.target === undefined
      ? refused('refusal.node-required')
      : refused('refusal.no-such-node', { target: call.target.slice(0, 40) });
  };

const faults = faultsOf<number, Call>({
  id: idOf,
  condition: (node, { state }) => (state.up[node] === 0 ? 'down' : state.frozen[node] === 1 ? 'frozen' : 'up'),
  mark(node, condition, { state }) {
    state.up[node] = condition === 'down' ? 0 : 1;
    state.frozen[node] = condition === 'frozen' ? 1 : 0;
  },
  crash: (node, call) => fail(call, node),
  recover: (node, call) => repair(call, node),
  thaw: (node, call) => armTick(call, node, 0),
  factors: factorsOf(table.slow.factor),
});

const shopFaults = faultsOf<Shop, Call>({ ...ownFlags, slow: () => refused('overview.error.slow-shop') });

/** Crashes every node in a region. Each node then recovers independently. Regions are numbered from 1. */
const failRegion = taking(table['fail-region'], ({ region }, call: Call) => {
  const { state } = call;
  const { nodes, regions } = state.config;
  if (region < 1 || region > regions) return refused('overview.error.invalid-region', { regions });
  let count = 0;
  for (let node = 0; node < nodes; node += 1) {
    if (regionOf(node, nodes, regions) !== region - 1 || state.up[node] === 0) continue;
    fail(call, node);
    count += 1;
  }
  return count > 0 ? done : refused('overview.error.region-down', { region });
});

const nodesOf = ({ config: { nodes } }: Context['state']): string[] =>
  Array.from({ length: nodes }, (_, node) => idOf(node));

/** By default, partitions the first region from the rest. */
const cut = cutter<Call>({
  nodes: ({ state }) => nodesOf(state),
  named: (call) => {
    const node = nodeFor(call);
    return node < 0 ? undefined : idOf(node);
  },
  usual: ({ state }) => {
    const { nodes, regions } = state.config;
    const isFirst = (id: string): boolean => regionOf(numberOf(id), nodes, regions) === 0;
    return [nodesOf(state).filter(isFirst), nodesOf(state).filter((id) => !isFirst(id))];
  },
  between: (call, sides) => {
    const side = new Map(sides.flatMap((ids, at) => ids.map((id) => [id, at] as const)));
    call.state.sides = nodesOf(call.state).map((id) => side.get(id)!);
    cutInto(call, sides);
  },
});

function healCut(call: Call): ActionResult {
  const result = healLinks(call);
  if (result.ok && call.target === undefined) call.state.sides = null;
  return result;
}

/** Sets how many requests a node can serve between heartbeats before it crashes. 0 means unlimited. */
const setCapacity = taking(table.capacity, ({ requests }, { state }: Call) => {
  state.capacity = requests;
  return done;
});

function request(call: Call): ActionResult {
  if (call.state.upCount === 0) return refused('overview.error.all-nodes-down');
  ask(call);
  return done;
}

const actions = [
  ...faultActions<Call>({
    each: (fault) => (call) =>
      call.target === SHOP && call.state.shop ? shopFaults[fault](call.state.shop, call) : onNode(faults[fault])(call),
    ids: ({ state }) => [...nodesOf(state), ...(state.shop ? [SHOP] : [])],
    nobody: refused('refusal.no-node-down'),
  }),
  ['fail-region', failRegion],
  ['cut', cut],
  ['heal', healCut],
  ...messageActions<Call>(table.delay.by.fallback, (id, { state }) => nodesOf(state).includes(id)),
  ['capacity', setCapacity],
  ['request', request],
] as const satisfies readonly (readonly [keyof typeof table, Verb])[];
const verbs = new Map<string, Verb>(actions);

export type OverviewAction = keyof typeof table;

export function act(context: Context, { action, target, args = {} }: Action): ActionResult {
  if (action === 'wipe' || action === 'skew')
    return action === 'wipe' ? refused('overview.error.no-disks') : refused('overview.error.no-clocks');
  return (
    verbs.get(action)?.({ ...context, target, args }) ??
    refused('overview.error.unknown-action', { action: action.slice(0, 40) })
  );
}

/** Applies a changed live setting. `before` is the previous configuration. */
export function configure(context: Context, before: Context['state']['config']): void {
  const { state } = context;
  const { config } = state;
  if (config.requestRate !== before.requestRate) scheduleRequest(context);
  // The exponential distribution is memoryless, so a pending time can safely be redrawn.
  if (config.mttfUs !== before.mttfUs || config.mttrUs !== before.mttrUs) {
    for (let node = 0; node < config.nodes; node += 1)
      if (state.up[node] === 1 ? config.mttfUs !== before.mttfUs : config.mttrUs !== before.mttrUs)
        scheduleFailureOrRepair(context, node);
  }
  if (config.heartbeatUs < before.heartbeatUs)
    for (let node = 0; node < config.nodes; node += 1)
      if (state.tickUs[node]! >= 0)
        armTick(context, node, context.world.random('heartbeat start').integer(0, config.heartbeatUs));
}
