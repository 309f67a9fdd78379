/**
 * Queueing theory predictions for a part, based on Erlang's C formula: c workers, Poisson arrivals and random service
 * times.
 */
import { exp, ln } from '../../kernel/exact-math.ts';
import { holdsWorker } from '../config.ts';
import type { NodeConfig } from '../config.ts';

/** The probability of waiting (Erlang C), with `load` workers busy on average. Returns 1 if the queue is unstable. */
export function waitShare(workers: number, load: number): number {
  if (load >= workers) return 1;
  // Compute Erlang B by its recurrence, which avoids factorials.
  let refused = 1;
  for (let count = 1; count <= workers; count += 1) refused = (load * refused) / (count + load * refused);
  return refused / (1 - (load / workers) * (1 - refused));
}

/**
 * The mean wait as a multiple of the mean service time, or null if the queue is unstable. `variation` is the service
 * time's variance ÷ mean². Exact for one worker (Pollaczek–Khinchine), and approximate for several.
 *
 * @see A. M. Lee, P. A. Longton, "Queueing processes associated with airline passenger check-in", 1959
 */
export function waitFor(workers: number, load: number, variation = 1): number | null {
  return load >= workers ? null : ((1 + variation) / 2) * (waitShare(workers, load) / (workers - load));
}

/** The mean wait of an E_k/M/c queue in mean service times, using Takács' solution of GI/M/c. */
function erlangArrivalsWait(workers: number, load: number, phases: number): number {
  // The Laplace transform of the interarrival time.
  const transform = (s: number): number => exp(-phases * ln(1 + s / (phases * load)));
  let root = 0;
  let high = 1;
  for (let step = 0; step < 40; step += 1) {
    const middle = (root + high) / 2;
    if (transform(workers * (1 - middle)) > middle) root = middle;
    else high = middle;
  }
  const free = 1 - high;
  let sum = 1 / free;
  let weight = 1;
  for (let j = 1; j <= workers && sum < 1e12; j += 1) {
    const phi = transform(j);
    weight *= ((workers - j + 1) / j) * ((1 - phi) / phi);
    // The numerator and denominator share a root, near which rounding can flip the sign.
    sum += (weight / (1 - phi)) * Math.abs((workers * (1 - phi) - j) / (workers * free - j || 1e-12));
  }
  return sum < 1e12 && root > 0 ? 1 / (sum * workers * free * free) : 0;
}

/**
 * Like `waitFor`, for one of `turns` round-robin replicas. Arrivals are more even than random, so waits are shorter.
 * Exact for exponential service times, and otherwise scaled by the approximation of Krämer and Langenbach-Belz.
 */
export function roundRobinWait(workers: number, load: number, variation: number, turns: number): number | null {
  if (turns === 1 || load === 0 || load >= workers) return waitFor(workers, load, variation);
  const arrivals = 1 / turns;
  const smoothing = ((2 * (workers - load)) / (3 * load)) * (1 - arrivals) * (1 - arrivals);
  const scale =
    ((arrivals + variation) / (arrivals + 1)) * exp(smoothing / (arrivals + 1) - smoothing / (arrivals + variation));
  // The approximation diverges at very light load, but round robin is never worse than random.
  return Math.min(erlangArrivalsWait(workers, load, turns) * scale || 0, waitFor(workers, load, variation)!);
}

/** A part's service time variance ÷ mean². If workers block on callees, the time is assumed to be exponential. */
export function variationOf({ kind, steps, spread, variation, timeUs, slowShare, slowTimeUs }: NodeConfig): number {
  if (holdsWorker(kind) && steps.length > 0) return 1;
  const own = spread === 'fixed' ? 0 : spread === 'exponential' ? 1 : variation;
  const mean = timeUs * (1 - slowShare) + slowTimeUs * slowShare;
  const square = timeUs * timeUs * (1 - slowShare) + slowTimeUs * slowTimeUs * slowShare;
  return mean === 0 ? 0 : ((1 + own) * square) / (mean * mean) - 1;
}
