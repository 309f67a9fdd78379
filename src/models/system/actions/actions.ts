/** The actions available to readers and scenarios. */
import { taking } from '../../kernel/action-table.ts';
import { faultActions } from '../../kernel/faults.ts';
import type { Fault } from '../../kernel/faults.ts';
import type { Action, ActionResult } from '../../kernel/model.ts';
import { delayBy, drop } from '../../kernel/network-actions.ts';
import { done } from '../../kernel/refusal.ts';
import { evict } from '../caches/cache.ts';
import { refitCache } from '../caches/placement.ts';
import { changeLink, changePart } from './changes.ts';
import { startArrivals } from '../requests/arrivals.ts';
import { resetBreaker } from '../requests/attempts.ts';
import { ask } from '../requests/clients.ts';
import { actionTable as table } from '../action-table.ts';
import type { SystemConfig } from '../config.ts';
import { isEmpty } from '../config.ts';
import { cut, heal, replicaPairsOf } from './cuts.ts';
import type { Asked } from './faults.ts';
import { applyFault } from './faults.ts';
import { supervise } from '../fleet/supervisor.ts';
import { accrueAll } from '../fleet/usage.ts';
import { handOutTo } from '../requests/messages.ts';
import { isFrozen, isImpaired } from '../requests/reach.ts';
import { refused } from '../reasons.ts';
import { resize } from './scaling.ts';
import type { Context } from '../context.ts';
import { countWorkers } from '../context.ts';
import { takeWaiting } from '../requests/serving.ts';
import { partFor, replicasFor } from './targets.ts';
import { enableTraffic } from '../traffic/headers.ts';

type Verb = (asked: Asked) => ActionResult;

const absent = ({ target }: Asked): ActionResult =>
  target === undefined
    ? refused('system.error.part-required')
    : refused('refusal.no-such-target', { target: target.slice(0, 40) });

/** Applies a fault to every replica that the target matches. It is rejected only if all of them reject it. */
function each(fault: Fault): Verb {
  return (asked) => {
    const { state, world, target } = asked;
    if (target === undefined) return absent(asked);
    if (state.config.nodes[partFor(state, target)]?.kind === 'clients')
      return refused('system.error.clients-cannot-fail');
    const results = replicasFor(state, target, () => world.random('target').next()).map((replica) =>
      applyFault(fault, replica, asked),
    );
    return results.find(({ ok }) => ok) ?? results[0] ?? absent(asked);
  };
}

/** Ends the freezes and slowdowns of the target, or of every part if there is none. */
function repair(asked: Asked): ActionResult {
  const { state, world, target } = asked;
  const replicas =
    target === undefined
      ? state.nodes.flatMap((node) => node.replicas)
      : replicasFor(state, target, () => world.random('target').next());
  if (replicas.length === 0) return absent(asked);
  const impaired = replicas.filter(isImpaired);
  for (const replica of impaired) {
    if (replica.slow > 1) applyFault('slow', replica, { ...asked, args: { factor: 1 } });
    if (isFrozen(replica)) applyFault('thaw', replica, asked);
  }
  return impaired.length > 0 ? done : refused('system.error.not-impaired');
}

/** Returns the target part if it is of this kind, or all parts of this kind if there is no target. */
function only({ state, target }: Asked, kind: 'cache' | 'clients'): readonly number[] {
  const isKind = (at: number): boolean => state.config.nodes[at]?.kind === kind;
  if (target !== undefined) return [partFor(state, target)].filter(isKind);
  return state.config.nodes.flatMap((_, at) => (isKind(at) ? [at] : []));
}

/** Empties one replica of a cache, or the cache replicas in a zone. */
function flushReplicas({ state, world, target = '' }: Asked): ActionResult {
  const replicas = replicasFor(state, target, () => world.random('target').next()).filter(
    ({ node }) => state.nodes[node]!.cache !== null,
  );
  for (const replica of replicas) {
    evict(state.nodes[replica.node]!.cache!, replica.at, 0);
    world.emit('system.flush', { node: replica.id });
  }
  return replicas.length > 0 ? done : refused('system.error.cache-required');
}

/** Empties the target cache, or all caches if there is no target. */
function flush(asked: Asked): ActionResult {
  const { state, world } = asked;
  const caches = only(asked, 'cache');
  if (caches.length === 0) return flushReplicas(asked);
  for (const at of caches) {
    const { cache, replicas } = state.nodes[at]!;
    for (const replica of replicas) evict(cache!, replica.at, 0);
    world.emit('system.flush', { node: state.config.nodes[at]!.id });
  }
  return done;
}

/** Multiplies the clients' request rate. A factor of 1 ends the surge. */
const surge = taking(table.surge, ({ factor }, asked: Asked) => {
  const { state, world } = asked;
  const clients = only(asked, 'clients');
  if (clients.length === 0) return refused('system.error.clients-required');
  for (const at of clients) {
    state.nodes[at]!.surge = factor;
    startArrivals(asked, at);
    world.emit('system.surge', { node: state.config.nodes[at]!.id, factor });
  }
  return done;
});

const scale = taking(table.scale, (args, asked: Asked) => {
  const { state, target } = asked;
  const at = target === undefined ? -1 : partFor(state, target);
  const node = state.config.nodes[at];
  if (node === undefined || node.kind === 'clients') return absent(asked);
  const { replicas = node.replicas + 1 } = args;
  if (replicas > table.scale.replicas.max) return table.scale.replicas.refusal;
  if (replicas === node.replicas) return refused('system.error.same-replicas', { id: node.id, replicas });
  return set({ ...asked, args: { name: 'replicas', value: replicas } });
});

/** Changes an attribute of a part, or of a link written as `api > postgres`. */
function set(asked: Asked): ActionResult {
  const { state, world, target = '', args } = asked;
  const { config } = state;
  const name = String(args['name'] ?? '').slice(0, 40);
  const part = partFor(state, target);
  const [from, to] = target.split('>').map((end) => partFor(state, end.trim()));
  const link = config.links.findIndex((each) => each.from === from && each.to === to);
  if (part < 0 && link < 0) return absent(asked);
  const changed =
    part < 0 ? changeLink(config, link, name, args['value']) : changePart(config, part, name, args['value']);
  const id = part < 0 ? config.links[link]!.id : config.nodes[part]!.id;
  if (changed.config === null)
    return changed.allowed === null
      ? refused('system.error.fixed-attribute', { attribute: name, id })
      : refused('system.error.invalid-value', { attribute: name, allowed: changed.allowed });
  takeOver(asked, changed.config);
  world.emit('system.set', { node: id, name, value: changed.written });
  return { ok: true, value: changed.value };
}

/** Applies a new configuration to the running system. */
export function takeOver(context: Context, config: SystemConfig): void {
  const { state } = context;
  const before = state.config;
  accrueAll(context);
  state.config = config;
  enableTraffic(state);
  for (const [at, { breaker }] of config.links.entries()) if (breaker === 0) resetBreaker(context, at);
  config.nodes.forEach((node, at) => {
    const old = before.nodes[at];
    if (old === node || old === undefined) return;
    if (node.kind === 'clients') {
      if (old.rate !== node.rate || old.users !== node.users) startArrivals(context, at);
      return;
    }
    supervise(context, at, old, old.replicas === node.replicas ? [] : resize(context, at));
    refitCache(state, at, old);
    countWorkers(context, at);
    for (const replica of state.nodes[at]!.replicas) takeWaiting(context, at, replica.at);
    handOutTo(context, at);
  });
  // A higher `in-flight` limit makes room for messages that are waiting.
  for (const [at, link] of config.links.entries()) if (link !== before.links[at]) handOutTo(context, link.to);
}

const request = taking(table.request, ({ count }, asked: Asked) => {
  const clients = only(asked, 'clients');
  if (clients.length === 0) return refused('system.error.clients-required');
  for (let sent = 0; sent < count; sent += 1) ask(asked, clients[sent % clients.length]!, count === 1);
  return done;
});

const withLinks = (asked: Asked) => ({
  ...asked,
  links: replicaPairsOf(asked.state, asked.target?.slice(0, 200) ?? ''),
});

const actions = [
  ...faultActions<Asked>({
    each,
    ids: ({ state }) => state.nodes.flatMap(({ replicas }) => replicas.map(({ id }) => id)),
    nobody: refused('refusal.no-node-down'),
  }),
  ['repair', repair],
  ['flush', flush],
  ['surge', surge],
  ['scale', scale],
  ['set', set],
  ['request', request],
  ['cut', cut],
  ['heal', heal],
  ['drop', (asked) => drop(withLinks(asked))],
  ['delay', (asked) => delayBy(table.delay.by.fallback)(withLinks(asked))],
] as const satisfies readonly (readonly [keyof typeof table, Verb])[];
const verbs = new Map<string, Verb>(actions);

export type SystemAction = keyof typeof table;

export function act(context: Context, { action, target, args }: Action): ActionResult {
  const verb = verbs.get(action);
  if (verb === undefined) return refused('system.error.unknown-action', { action });
  const result = verb({ ...context, target, args: args ?? {} });
  if (result.ok || !target || !result.id?.includes('.no-such-')) return result;
  // Faults apply to replicas, so they find nothing in a part that has none, or on its links.
  const named = [target, ...target.split(/[->]/, 2)].map((name) => partFor(context.state, name.trim()));
  const empty = context.state.config.nodes.find((part, at) => named.includes(at) && isEmpty(part));
  return empty && action !== 'set' ? refused('system.error.no-replicas', { id: empty.id }) : result;
}
