/**
 * Safety checks with a global view of the run. Nodes never read any of this.
 *
 * The checks derive from first principles what a node must hold, given the operations it has seen. Siblings are the
 * writes that no other write descends from, last-write-wins picks the highest (timestamp, actor), a counter is a sum,
 * and a set contains an element if one of its adds has not been superseded. Each actor's operations are sequential, so
 * keeping the last few is enough. A node that lags further behind is not checked until it catches up.
 */
import { InvariantViolation } from '../kernel/model.ts';
import type { VectorClock } from './clock.ts';
import { clockText, counterOf, descends, relationOf } from './clock.ts';
import { compareStamps } from './crdt-merge.ts';
import type { PartitionNode } from './state.ts';
import type { Write } from './store.ts';
import type { Store } from './stored.ts';
import { storeText } from './store.ts';
import { storedValues } from './stored.ts';
import type { Partition } from './partition.ts';
import { sideIn } from './partition.ts';
import type { Invariants } from './invariants-state.ts';

const keptStores = 64;
const keptAccepted = 64;
const keptOperations = 4;

export function reportViolation(invariants: Invariants, rule: string, detail: string): void {
  invariants.broken ??= { rule, detail };
}

export function throwBreach({ broken }: Invariants): void {
  if (broken !== null) throw new InvariantViolation(broken.rule, broken.detail);
}

/** Records a change of cuts. They are derived from the sides, independently of the network's state. */
export function recordCuts(
  invariants: Invariants,
  wall: Partition | null,
  links: Iterable<string>,
  nowUs: number,
): void {
  invariants.wall = wall;
  invariants.links = [...links];
  const ids = wall?.sides.flat() ?? [];
  const pairs = ids.flatMap((from) => ids.map((to) => `${from}>${to}`));
  const now = new Set([...pairs, ...invariants.links].filter((direction) => isForbidden(invariants, direction)));
  for (const direction of invariants.cutSinceUs.keys())
    if (!now.has(direction)) invariants.cutSinceUs.delete(direction);
  for (const direction of now) if (!invariants.cutSinceUs.has(direction)) invariants.cutSinceUs.set(direction, nowUs);
}

function isForbidden({ wall, links }: Invariants, direction: string): boolean {
  if (links.includes(direction)) return true;
  const [from = '', to = ''] = direction.split('>');
  const here = sideIn(wall?.sides ?? [], from);
  const there = sideIn(wall?.sides ?? [], to);
  if (wall === null || here < 0 || there < 0 || here === there) return false;
  if (wall.kind === 'partial') return from !== wall.bridge && to !== wall.bridge;
  return wall.kind !== 'one-way' || here === 0;
}

/** Checks that an arriving message's direction was open at some point after it was sent. */
export function recordArrival(invariants: Invariants, from: string, to: string, sentUs: number): void {
  const since = invariants.cutSinceUs.get(`${from}>${to}`);
  if (since !== undefined && since < sentUs)
    reportViolation(
      invariants,
      'no message crosses a partition',
      `${from} to ${to}, cut since ${since} µs, sent at ${sentUs} µs`,
    );
}

export function recordWrite(invariants: Invariants, write: Write): void {
  const name = isSet(invariants) ? `${write.actor} ${write.value}` : write.actor;
  const chains = invariants.operations.get(write.key);
  const chain = chains?.get(name) ?? { actor: write.actor, latest: [], sum: 0, best: null };
  const latest = [...chain.latest, write];
  const old = latest.length > keptOperations ? latest.shift() : undefined;
  const grown =
    old === undefined
      ? { ...chain, latest }
      : { ...chain, latest, sum: chain.sum + old.amount, best: better(invariants, chain.best, old) };
  invariants.operations.set(write.key, new Map(chains).set(name, grown));
}

const isSet = ({ strategy, crdt }: Invariants): boolean => strategy === 'crdt' && crdt === 'or-set';
const isCounter = ({ strategy, crdt }: Invariants): boolean =>
  strategy === 'crdt' && (crdt === 'g-counter' || crdt === 'pn-counter');

function better({ strategy }: Invariants, a: Write | null, b: Write): Write {
  if (a === null) return b;
  return (strategy === 'epoch' ? a.epoch - b.epoch || a.counter - b.counter : compareStamps(a, b)) > 0 ? a : b;
}

/** Checks a node's store after it has changed. */
export function recordStore(invariants: Invariants, node: PartitionNode, before: Store): void {
  const { store } = node.durable;
  checkConvergence(invariants, node);
  for (const [key, held] of store.keys) {
    if (before.keys.get(key) === held) continue;
    const expected = expectedValues(invariants, key, store.context);
    const actual = [...storedValues(held)].sort();
    if (expected !== null && expected.join('|') !== actual.join('|'))
      reportViolation(
        invariants,
        ruleOf(invariants),
        `${node.id} holds ${key}=${actual.join('|')}, but its history implies ${expected.join('|')}`,
      );
  }
}

function checkConvergence(invariants: Invariants, { id, durable: { store } }: PartitionNode): void {
  const context = clockText(store.context);
  const text = storeText(store);
  const known = invariants.stores.get(context);
  if (known !== undefined && known !== text)
    reportViolation(
      invariants,
      'replicas that saw the same operations are equal',
      `${id} saw ${context} and holds\n${text}\nbut another held\n${known}`,
    );
  keepIn(invariants.stores, context, text);
}

function ruleOf({ strategy }: Invariants): string {
  if (strategy === 'lww') return 'the last write is the highest (timestamp, node)';
  if (strategy === 'crdt') return 'a CRDT’s value matches its operations';
  return strategy === 'epoch' ? 'the highest epoch wins' : 'siblings exist exactly when clocks are concurrent';
}

const knew = ({ clock }: Write, { actor, counter }: Write): boolean => counterOf(clock, actor) >= counter;

/** The values a key must have in this context, or null if the context is older than the retained operations. */
function expectedValues(invariants: Invariants, key: string, context: VectorClock): readonly string[] | null {
  const latest: Write[] = [];
  let best: Write | null = null;
  let sum = 0;
  for (const chain of invariants.operations.get(key)?.values() ?? []) {
    const seenUpTo = counterOf(context, chain.actor);
    const seen = chain.latest.filter(({ counter }) => counter <= seenUpTo);
    const last = seen.at(-1);
    if (last === undefined && (chain.best === null || seenUpTo === 0)) continue;
    if (last === undefined) return null;
    latest.push(last);
    for (const each of chain.best === null ? seen : [chain.best, ...seen]) best = better(invariants, best, each);
    sum = seen.reduce((total, { amount }) => total + amount, sum + chain.sum);
  }
  if (isCounter(invariants)) return [String(sum)];
  const { strategy, crdt } = invariants;
  if (strategy === 'epoch' || strategy === 'lww' || (strategy === 'crdt' && crdt === 'lww-register'))
    return best === null ? [] : [best.value];
  const sameValue = isSet(invariants);
  const shown = latest.filter(
    (each) =>
      !(sameValue && each.remove) &&
      !latest.some((other) => other !== each && (!sameValue || other.value === each.value) && knew(other, each)),
  );
  const values = shown.map(({ value }) => value);
  return (sameValue ? [...new Set(values)] : values).sort();
}

/** Checks a promotion: `quorum` allows one primary per epoch, and `stonith` one at a time. */
export function recordPrimary(
  invariants: Invariants,
  node: string,
  epoch: number,
  nodes: Iterable<PartitionNode>,
): void {
  if (invariants.policy === 'stonith')
    for (const { id, up, volatile } of nodes)
      if (up && volatile.role === 'primary' && id !== node)
        reportViolation(
          invariants,
          'a takeover requires the other nodes to be fenced or to agree',
          `${node} beside ${id}`,
        );
  if (invariants.policy !== 'quorum') return;
  const other = invariants.primaries.get(epoch) ?? node;
  if (other !== node)
    reportViolation(invariants, 'an epoch has one primary', `${other} and ${node} both won epoch ${epoch}`);
  keepIn(invariants.primaries, epoch, node);
}

/** Sets a map entry, evicting the oldest if there are more than 64. */
function keepIn<Key>(map: Map<Key, string>, key: Key, value: string): void {
  map.set(key, value);
  if (map.size > keptStores) map.delete(map.keys().next().value!);
}

/** Checks a write that a primary confirms to its client. */
export function recordAcceptance(
  invariants: Invariants,
  node: PartitionNode,
  write: { readonly key: string; readonly clock: VectorClock },
  nodes: Iterable<PartitionNode>,
): void {
  if (invariants.policy !== 'quorum') return;
  const { epoch } = node.volatile;
  const text = `${write.key} ${clockText(write.clock)} of epoch ${epoch}`;
  const other = invariants.accepters.get(epoch) ?? node.id;
  if (other !== node.id)
    reportViolation(invariants, 'one side accepts at a time', `${other} and ${node.id} both accept in epoch ${epoch}`);
  keepIn(invariants.accepters, epoch, node.id);
  const holders = [...nodes].filter(({ durable }) => descends(durable.store.context, write.clock)).length;
  if (2 * (holders + invariants.wiped) <= invariants.nodes)
    reportViolation(
      invariants,
      'a minority accepts nothing',
      `${node.id} accepts ${text} with ${holders} of ${invariants.nodes}`,
    );
  for (const earlier of invariants.accepted) {
    if (earlier.key === write.key && relationOf(earlier.clock, write.clock) === 'concurrent')
      reportViolation(
        invariants,
        'one side accepts at a time',
        `${earlier.text} and ${text} were accepted concurrently`,
      );
  }
  invariants.accepted = [...invariants.accepted.slice(1 - keptAccepted), { ...write, text }];
}

/** Checks a lock grant. `lease` is null for a renewal. */
export function recordGrant(
  invariants: Invariants,
  token: number,
  node: string,
  lease: { readonly endedUs: number; readonly nowUs: number } | null,
): void {
  if (lease !== null && lease.nowUs < lease.endedUs)
    reportViolation(
      invariants,
      'the lock has one holder',
      `${node} got token ${token} ${lease.endedUs - lease.nowUs} µs before the last lease ended`,
    );
}

/** Checks the token of a write that storage accepted. */
export function recordToken(invariants: Invariants, token: number): void {
  if (token < invariants.highestToken)
    reportViolation(
      invariants,
      'tokens accepted by storage never decrease',
      `${token} after ${invariants.highestToken}`,
    );
  invariants.highestToken = Math.max(invariants.highestToken, token);
}

/** Full check: replicas with the same causal context must be equal. */
export function compareStores(invariants: Invariants, nodes: Iterable<PartitionNode>): void {
  const seen = new Map<string, Store>();
  for (const {
    id,
    durable: { store },
  } of nodes) {
    const context = clockText(store.context);
    const other = seen.get(context);
    if (other !== undefined && storeText(other) !== storeText(store))
      reportViolation(invariants, 'replicas that saw the same operations are equal', `${id} saw ${context}`);
    seen.set(context, store);
  }
  throwBreach(invariants);
}
