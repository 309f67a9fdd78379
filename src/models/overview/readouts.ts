/** Metrics of a running system. Fractions are 0–1, and times are in ms. */
import { pow } from '../kernel/exact-math.ts';
import type { OverviewConfig } from './config.ts';
import { isOpen } from './shop.ts';
import type { OverviewState } from './state.ts';
import { regionOf } from './topology.ts';

/** Steady-state availability of one node: mttf / (mttf + mttr). */
export const predictedAvailability = ({ mttfUs, mttrUs }: OverviewConfig): number => mttfUs / (mttfUs + mttrUs);

export function measuredAvailability(state: OverviewState, nowUs: number): number | null {
  if (nowUs === 0) return null;
  return (state.upTimeUs + state.upCount * (nowUs - state.countedUs)) / (nowUs * state.config.nodes);
}

export function readoutsOf(state: OverviewState, nowUs: number) {
  const { config, stats, shop } = state;
  const availability = predictedAvailability(config);
  let suspected = 0;
  let wronglySuspected = 0;
  state.suspectedBy.forEach((by, node) => {
    if (by === 0) return;
    suspected += 1;
    wronglySuspected += state.up[node]!;
  });
  return {
    nodesUp: state.upCount,
    /** Total uptime as a fraction of total node time. Null at time 0. */
    measuredAvailability: measuredAvailability(state, nowUs),
    predictedAvailability: availability,
    /** The probability that all nodes are up at the same time. */
    allUp: pow(availability, config.nodes),
    /** The probability that at least one owner of a key is up. */
    someOwnerUp: 1 - pow(1 - availability, config.replicas),
    requestsServed: stats.served,
    requestsFailed: stats.failed,
    crashes: stats.crashes,
    /** The number of suspected nodes, and how many of those are actually up. */
    suspected,
    wronglySuspected,
    suspicions: stats.suspicions,
    wrongSuspicions: stats.wrongSuspicions,
    /** False without a shop. */
    shopOpen: shop !== undefined && isOpen(shop),
    customersServed: shop?.served ?? 0,
    customersTurnedAway: shop?.turnedAway ?? 0,
    ...state.counters,
  };
}

/** The number of live nodes and total nodes in each region. */
export function regionsOf(state: OverviewState): readonly { readonly up: number; readonly nodes: number }[] {
  const { nodes, regions } = state.config;
  const found = Array.from({ length: regions }, () => ({ up: 0, nodes: 0 }));
  for (let node = 0; node < nodes; node += 1) {
    const region = found[regionOf(node, nodes, regions)]!;
    region.nodes += 1;
    region.up += state.up[node]!;
  }
  return found;
}
