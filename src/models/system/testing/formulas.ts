/**
 * Queueing and cache formulas that give tests the expected results, each with its source. All times share one unit, and
 * `load` is the mean number of busy workers. The formulas shown to readers are in `theory.ts`.
 */

import { exp, ln, pow } from '../../kernel/exact-math.ts';

/**
 * The mean wait of an M/D/c queue, as a multiple of the service time.
 *
 * @see C. D. Crommelin, "Delay probability formulae when the holding times are constant", P.O. Electrical Engineers'
 * Journal 25, 1932
 */
export function waitForFixed(workers: number, load: number): number {
  let wait = 0;
  for (let step = 1, added = 1; added > 1e-12 || step < 5; step += 1) {
    const mean = step * load;
    added = atLeast(step * workers, mean) - (workers / load) * atLeast(step * workers + 1, mean);
    wait += added;
  }
  return wait;
}

/** The probability that a Poisson variable with this mean is at least `count`. */
function atLeast(count: number, mean: number): number {
  let logTerm = -mean;
  for (let each = 1; each <= count; each += 1) logTerm += ln(mean / each);
  let sum = 0;
  for (let each = count, term = exp(logTerm); term > 1e-18 || each < mean; each += 1) {
    sum += term;
    term *= mean / (each + 1);
  }
  return sum;
}

/**
 * The blocking probability of an M/D/1/K queue with K = `places`. A token bucket is equivalent: the service time is the
 * token interval, and a full bucket is an empty queue.
 *
 * @see O. Brun, J.-M. Garcia, "Analytical solution of finite capacity M/D/1 queues", Journal of Applied Probability 37,
 * 2000
 */
export function refusedByFixed(places: number, load: number): number {
  const last = places - 1;
  let sum = 0;
  for (let each = 0, factorial = 1; each <= last; each += 1, factorial *= each)
    sum += (((each % 2 === 0 ? 1 : -1) * pow((last - each) * load, each)) / factorial) * exp((last - each) * load);
  return 1 - sum / (1 + load * sum);
}

/**
 * Exact mean value analysis of a closed network: users think, then visit a series of single-worker exponential
 * stations.
 *
 * @see M. Reiser, S. S. Lavenberg, "Mean-value analysis of closed multichain queuing networks", Journal of the ACM 27,
 * 1980
 */
export function closedNetwork(
  users: number,
  think: number,
  services: readonly number[],
): { readonly throughput: number; readonly time: number } {
  let inside = services.map(() => 0);
  let time = 0;
  for (let count = 1; count <= users; count += 1) {
    const times = services.map((service, at) => service * (1 + inside[at]!));
    time = times.reduce((sum, each) => sum + each, 0);
    inside = times.map((each) => (count * each) / (think + time));
  }
  return { throughput: users / (think + time), time };
}

/**
 * The mean response time if each call joins the shorter of two random queues, in the limit of many replicas.
 *
 * @see M. Mitzenmacher, "The Power of Two Choices in Randomized Load Balancing", 1996
 */
export function timeOfTwoChoices(utilisation: number): number {
  let time = 0;
  for (let power = 2, term = 1; term > 1e-12; power *= 2) {
    term = pow(utilisation, power - 2);
    time += term;
  }
  return time;
}

/**
 * The mean response time under round robin, where each of n replicas gets every nth arrival (E_n/M/1).
 *
 * @see L. Kleinrock, "Queueing Systems I", 1975, ch. 6
 */
export function timeInTurn(replicas: number, utilisation: number): number {
  let root = utilisation;
  for (let step = 0; step < 10_000; step += 1)
    root = pow((replicas * utilisation) / (replicas * utilisation + 1 - root), replicas);
  return 1 / (1 - root);
}

/**
 * The expected maximum of `count` lognormal times with mean 1 and this squared coefficient of variation.
 *
 * @see H. A. David, H. N. Nagaraja, "Order Statistics", 2003, ch. 3
 */
export function longestOf(count: number, variation: number): number {
  const deviation = Math.sqrt(ln(1 + variation));
  let [mean, below] = [0, 0];
  // Integrate over ±8 standard deviations in steps of 0.001.
  for (let at = -8, density = 0; at <= 8; at += 0.001) {
    density = exp((-at * at) / 2) / Math.sqrt(2 * Math.PI);
    const time = exp(deviation * at - (deviation * deviation) / 2);
    mean += time * count * pow(below + density * 0.0005, count - 1) * density * 0.001;
    below += density * 0.001;
  }
  return mean;
}

/**
 * The hit ratio of an LRU cache, by Che's approximation.
 *
 * @see H. Che, Y. Tung, Z. Wang, "Hierarchical Web Caching Systems", IEEE Journal on Selected Areas in Communications
 * 20, 2002
 */
export function lruHitRatio(keys: number, skew: number, entries: number): number {
  const shares = Array.from({ length: keys }, (_, key) => 1 / pow(key + 1, skew));
  const all = shares.reduce((sum, share) => sum + share, 0);
  const filled = (age: number): number => shares.reduce((sum, share) => sum + 1 - exp((-share / all) * age), 0);
  let [low, high] = [0, 1e12];
  for (let middle = high / 2; low < middle && middle < high; middle = (low + high) / 2) {
    if (filled(middle) < entries) low = middle;
    else high = middle;
  }
  return shares.reduce((sum, share) => sum + (share / all) * (1 - exp((-share / all) * low)), 0);
}

/** Attempts per request and the failure rate, if attempts fail independently with this probability. */
export const retried = (failure: number, retries: number): { readonly attempts: number; readonly failed: number } => ({
  attempts: Array.from({ length: retries + 1 }, (_, made) => pow(failure, made)).reduce((sum, each) => sum + each, 0),
  failed: pow(failure, retries + 1),
});

/**
 * The mean response time of a fork-join over two single-worker stations, as a multiple of the service time.
 *
 * @see L. Flatto, S. Hahn, "Two parallel queues created by arrivals with two demands I", SIAM Journal on Applied
 * Mathematics 44, 1984
 */
export const forkJoinTime = (utilisation: number): number => (12 - utilisation) / 8 / (1 - utilisation);

/**
 * The exact hit ratio of a small LRU cache, found by enumerating every ordering of its contents.
 *
 * @see W. F. King, "Analysis of demand paging algorithms", IFIP Congress, 1971
 */
export function exactLruHitRatio(keys: number, skew: number, entries: number): number {
  const weights = Array.from({ length: keys }, (_, key) => 1 / pow(key + 1, skew));
  const all = weights.reduce((sum, weight) => sum + weight, 0);
  const hits = (within: readonly number[], chance: number, left: number): number =>
    within.length === entries
      ? chance * (1 - left)
      : weights.reduce((sum, weight, key) => {
          const share = weight / all;
          return within.includes(key) ? sum : sum + hits([...within, key], (chance * share) / left, left - share);
        }, 0);
  return hits([], 1, 1);
}

/**
 * The fraction of calls that a circuit breaker blocks, if calls fail independently with this probability. It opens
 * after `inARow` consecutive errors, and then allows one trial call at fixed intervals.
 */
export function heldBack(failure: number, inARow: number, callsWhileOpen: number): number {
  const untilOpen = (1 - pow(failure, inARow)) / (pow(failure, inARow) * (1 - failure));
  const trials = 1 / (1 - failure);
  return (trials * callsWhileOpen) / (trials * callsWhileOpen + trials + untilOpen);
}
