/**
 * Limits of the simulator, which keep a page responsive. They are not behaviour of the modelled system: a request that hits
 * one ends with the status `dropped`, is not retried, and counts as neither a success nor a failure.
 */
import type { Job, SystemState } from './state.ts';

export const limits = {
  /** Requests in progress, counted once at each part that holds them. Also limits open calls and retries on a link. */
  requestLimit: 20_000,
  /** Messages stored across all queues. Also limits the calls buffered for one frozen replica. */
  messageLimit: 200_000,
  /** Calls that one request can cause through nested fan-outs. */
  fanOutLimit: 100_000,
  /** Requests per second from a group of `users` that never has to wait. */
  paceLimit: 10_000,
} as const;

export type Limit = keyof typeof limits;

export const dropped = 0;

/** The limit that prevents a part from accepting another request, if any. */
export function admissionLimit({ jobs, nodes, config }: SystemState, at: number): Limit | null {
  if (jobs.size < limits.requestLimit) return null;
  const isQueue = (part: number): boolean => config.nodes[part]!.kind === 'queue';
  const messages = nodes.reduce((sum, { inside }, part) => (isQueue(part) ? sum + inside : sum), 0);
  if (isQueue(at)) return messages >= limits.messageLimit ? 'messageLimit' : null;
  return jobs.size - messages >= limits.requestLimit ? 'requestLimit' : null;
}

/** The product of the fan-outs that led to a job. */
function fanOutAbove({ jobs, config }: SystemState, job: Job): number {
  let product = 1;
  for (let { call } = job; call !== null; call = jobs.get(call.by)?.call ?? null)
    product *= config.links[call.link]!.fanOut;
  return product;
}

/** The limit that prevents a job from making `count` calls on these links, if any. */
export function callLimit(state: SystemState, job: Job, links: readonly number[], count: number): Limit | null {
  if (count > links.length && count * fanOutAbove(state, job) > limits.fanOutLimit) return 'fanOutLimit';
  const most = limits.requestLimit;
  // Retries in backoff and packets of abandoned calls take memory without being open calls.
  const isFull =
    state.calls.size + count > most ||
    state.network.inFlight.size > 2 * most ||
    links.some((link) => state.links[link]!.retrying > most);
  return isFull ? 'requestLimit' : null;
}

/** The extra pause before a user's next request, in µs. Without it, `think="0"` spins when requests fail instantly. */
export function pacingUs({ config, nodes, marks }: SystemState, at: number, tookUs: number): number {
  const { people, meter } = nodes[at]!;
  const sinceMark = meter.arrived - marks.at(-1)!.meters[at]!.arrived;
  if (tookUs > 0 && sinceMark <= people + limits.paceLimit / 2) return 0;
  return Math.max(0, (people * 1_000_000) / limits.paceLimit - tookUs - config.nodes[at]!.thinkUs);
}
