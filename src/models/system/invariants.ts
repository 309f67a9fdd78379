/**
 * Invariants checked after every event: each request ends exactly once, concurrency never exceeds the workers, queues
 * are FIFO, and arrivals equal departures plus requests in progress.
 */
import { InvariantViolation } from '../kernel/model.ts';
import { lengthOf } from './requests/fifo.ts';
import type { Node, SystemState } from './state.ts';

/** Records the first invariant violation. */
export function report(state: SystemState, rule: string, detail: string): void {
  state.breach ??= { rule, detail };
}

const balances = 'arrivals equal departures plus requests in progress';

export function check(state: SystemState, scope: 'event' | 'full'): void {
  if (state.breach === null) {
    checkEnds(state);
    if (scope === 'full') checkParts(state);
  }
  if (state.breach !== null) throw new InvariantViolation(state.breach.rule, state.breach.detail);
}

/** Checks that each client request is either open or has exactly one outcome. */
function checkEnds(state: SystemState): void {
  const { asked, answered, refused, failed, timedOut } = state.outcomes;
  if (asked !== answered + refused + failed + timedOut + state.monitor.dropped + state.open)
    report(state, 'each request ends once', `${asked} asked, ${state.open} are open`);
}

function checkParts(state: SystemState): void {
  const inside = new Array<number>(state.nodes.length).fill(0);
  const waiting = [...inside];
  for (const { node, phase, internal } of state.jobs.values()) {
    if (!internal) inside[node]! += 1;
    if (phase === 'waiting') waiting[node]! += 1;
  }
  state.nodes.forEach((node, at) => checkPart(state, node, at, inside[at]!, waiting[at]!));
  checkLinks(state);
  if (state.nodes.some(({ replicas }) => replicas.some(({ life, usage }) => life ?? usage))) checkFleet(state);
}

function checkLinks(state: SystemState): void {
  const open = state.links.map(({ openAt }) => openAt.map(() => 0));
  for (const { link, replica } of state.calls.values()) open[link]![replica]! += 1;
  state.links.forEach((link, at) => {
    const total = open[at]!.reduce((sum, count) => sum + count, 0);
    if (link.open !== total || link.openAt.join() !== open[at]!.join())
      report(state, 'the count of open calls is correct', state.config.links[at]!.id);
  });
}

function checkFleet(state: SystemState): void {
  const working = [...state.jobs.values()].filter(({ phase }) => phase === 'working');
  for (const { id, node, at, up, life, usage } of state.nodes.flatMap(({ replicas }) => replicas)) {
    if (life && up !== (life.phase === 'running')) report(state, 'a replica is up only after its start-up', id);
    if (
      usage &&
      usage.working.size + usage.runQueue.size !==
        working.filter((job) => job.node === node && job.replica === at).length
    )
      report(state, 'CPU is used by the jobs that work', id);
  }
}

function checkPart(state: SystemState, node: Node, at: number, inside: number, waiting: number): void {
  const { arrived, answered, refused, failed, lost } = node.meter;
  const { id, workers } = state.config.nodes[at]!;
  if (node.inside !== inside || arrived !== answered + refused + failed + lost + inside)
    report(state, balances, `${id}: ${arrived} in, ${inside} inside`);
  const queued = node.replicas.reduce((sum, each) => sum + lengthOf(each.waiting), 0);
  if (node.waiting !== waiting || waiting !== queued) report(state, balances, `${id}: ${waiting} wait`);
  const busy = node.replicas.reduce((sum, replica) => sum + replica.busy, 0);
  if (busy !== node.busy) report(state, balances, `${id}: ${busy} are busy`);
  const able = workers * node.replicas.filter(({ up, isLeaving }) => up && !isLeaving).length;
  if (able !== node.able)
    report(state, 'the count of available workers is correct', `${id}: ${able}, not ${node.able}`);
  for (const replica of node.replicas)
    if (node.cache?.sizes[replica.at] && (!replica.up || replica.isLeaving))
      report(state, 'only a running cache holds entries', replica.id);
  for (const replica of node.replicas)
    if (replica.up && replica.busy < workers && replica.frozenSinceUs === null && lengthOf(replica.waiting) > 0)
      report(state, 'no request waits while a worker is free', id);
}
