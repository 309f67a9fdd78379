/** How long requests wait for a worker: as measured, and as queueing theory predicts. Times in ms. */
import { holdsWorker } from '../config.ts';
import { demandOf, holdUs } from './demand.ts';
import { cutShare, isFrozen, isInRotation, isReady, isServing } from '../requests/reach.ts';
import { roundRobinWait, variationOf } from './theory.ts';
import { share, TimeWindow } from './window.ts';

/** The requests now waiting at a part, including calls buffered for a frozen replica, and their total wait. */
function currentWaitUs({ state, nowUs }: TimeWindow, at: number): { readonly count: number; readonly totalUs: number } {
  let count = 0;
  let totalUs = 0;
  const add = (sinceUs: number): void => {
    count += 1;
    totalUs += nowUs - sinceUs;
  };
  const { replicas } = state.nodes[at]!;
  for (const { waiting } of replicas)
    for (const id of waiting.items.slice(waiting.head)) add(state.jobs.get(id)!.arrivedUs);
  if (replicas.some(isFrozen))
    for (const { id, link, replica, sentUs } of state.calls.values())
      if (state.config.links[link]!.to === at && isFrozen(replicas[replica]!) && !state.jobs.has(id)) add(sentUs);
  return { count, totalUs };
}

/** The mean wait of started requests. If the queue has stalled, requests that are still waiting count too. */
export function meanWait(window: TimeWindow, at: number): number | null {
  const { state, nowUs } = window;
  const isStalled = new TimeWindow(state, nowUs).meter(at, 'started') === 0;
  const { count, totalUs } =
    isStalled || state.nodes[at]!.replicas.some(isFrozen) ? currentWaitUs(window, at) : { count: 0, totalUs: 0 };
  if (isStalled && count > 0) return totalUs / count / 1000;
  const meanUs = share(window.meter(at, 'waited') + totalUs, window.meter(at, 'started') + count);
  return meanUs === null ? null : meanUs / 1000;
}

/** Whether independent requests reach identical replicas by round robin or at random, as the formulas assume. */
function hasFormula({ state }: TimeWindow, at: number): boolean {
  const { nodes, links } = state.config;
  const { kind, writes, balance, cores, contention, coherency } = nodes[at]!;
  if (nodes[at]!.shed === 'codel' || links.some(({ deadline }) => deadline) || cores || contention || coherency)
    return false;
  const replicas = state.nodes[at]!.replicas.filter(isInRotation);
  const incoming = links.filter(({ to, closesCycle }) => to === at && !closesCycle);
  const isIndependent = incoming.every(
    (link) =>
      link.fanOut === 1 &&
      !link.limit &&
      link.inFlight === 0 &&
      state.links[links.indexOf(link)]!.circuit.openUntilUs === null &&
      !link.outbox &&
      (link.hedgeUs ?? Infinity) === Infinity &&
      link.kind !== 'startup' &&
      nodes[link.from]!.kind !== 'queue' &&
      nodes[link.from]!.users === 0 &&
      cutShare(state, links.indexOf(link)) === 0,
  );
  if (!isIndependent || replicas.some((replica) => !isServing(replica) || replica.slow !== replicas[0]!.slow))
    return false;
  if (replicas.length < 2) return replicas.length === 1;
  return (
    kind !== 'cache' && writes === 0 && (balance === 'random' || (balance === 'round-robin' && incoming.length === 1))
  );
}

/** Returns the noise-free configured value, unless the mean of `samples` measurements differs significantly from it. */
const denoised = (configured: number, measured: number, samples: number): number =>
  Math.abs(measured - configured) * Math.sqrt(samples) <= 4 * configured ? configured : measured;

/** The mean wait in the steady state at this load; Infinity if the queue keeps growing, null if no formula applies. */
export function expectedWait(window: TimeWindow, at: number): number | null {
  const started = window.meter(at, 'started');
  if (started === 0 || window.lengthUs === 0 || !hasFormula(window, at)) return null;
  const node = window.state.config.nodes[at]!;
  const replicas = window.state.nodes[at]!.replicas.filter(isReady);
  const demand = demandOf(window);
  const arrived = window.meter(at, 'arrived') - window.part(at, 'limited');
  const planned = (demand.parts[at]! * window.lengthUs) / 1_000_000;
  const perUs = denoised(planned, arrived, Math.max(1, planned)) / window.lengthUs;
  const idealUs = holdUs(node, replicas[0]!.slow, demand.callsUs[at]!);
  const waitsForOthers = holdsWorker(node.kind) && node.steps.length > 0;
  const heldUs = waitsForOthers ? denoised(idealUs, window.meter(at, 'busy') / started, started) : idealUs;
  const turns = node.balance === 'round-robin' ? replicas.length : 1;
  const wait = roundRobinWait(node.workers, (perUs * heldUs) / replicas.length, variationOf(node), turns);
  // The formulas assume an unbounded queue.
  if (node.queue === 0 || window.meter(at, 'full') + window.part(at, 'displaced') > 0.01 * arrived) return null;
  return wait === null ? Infinity : (wait * heldUs) / 1000;
}
