/** What a chart plots when `name` is absent: the readouts in which each diagram's faults show. */
import type { Subject } from './chart.ts';
import { numericMeasures } from './readout-names.ts';

/** By slug, or by slug and `mode`. A sweep uses the last name. */
const defaults = new Map(
  Object.entries({
    'cap-theorem': 'staleReads conflicts available',
    'hash-ring': 'ringShare maxOverMean',
    'load-balancer': 'active latencyP99',
    'message-queue': 'groups.*.lag latencyP99',
    'message-queue queue': 'ready inFlight latencyP99',
    'network-partition': 'sides.*.accepted lostUpdates',
    observability: 'errorShare latencyP99',
    overview: 'nodesUp suspected measuredAvailability',
    'raft-cluster': 'commitIndex term commitLatencyP99',
    replication: 'lag.*.entries writeLatencyP99',
    'replication leaderless': 'behind writeLatencyP99',
    'replication multi-leader': 'behind writeLatencyP99',
    'service-mesh': 'successShare latencyP99',
    system: 'requestsPerSecond p99',
    'two-phase-commit': 'committed aborted inDoubt longestLock',
  }),
);

export function defaultNames({ story: { concept, recipe }, measures }: Subject): string {
  return (
    defaults.get(`${concept.slug} ${recipe.settings['mode']}`) ??
    defaults.get(concept.slug) ??
    Object.keys(numericMeasures(measures)).slice(0, 2).join(' ')
  );
}
