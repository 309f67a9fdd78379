/**
 * The metrics of each story in stories.html, with their tolerances.
 *
 * A tolerance is fixed when its case is added: three standard errors of the difference between the real and simulated
 * runs, which `npm run accuracy` prints, or a small allowance such as five requests if that is larger. Never widen one
 * to pass. Correct the model, or give the reason in differences.ts.
 */
import { balancer, cache, queue, raft, replicas, replication, storm } from './metrics.ts';
import type { Metric, Metrics } from './metrics.ts';

export interface Case extends Omit<Metrics, 'metrics'> {
  readonly metrics: readonly (Metric & { readonly key: string; readonly tolerance: number })[];
  /** The file in `test/vectors/real/`, if it is not named after the case. */
  readonly recording?: string;
  /** The number of simulated runs, if it is not 12. */
  readonly seeds?: number;
}

const within = <Key extends string>(
  { metrics, ...sampling }: Metrics<Key>,
  tolerances: Readonly<Partial<Record<NoInfer<Key>, number>>>,
  options: Pick<Case, 'recording' | 'seeds'> = {},
): Case => ({
  ...sampling,
  ...options,
  metrics: (Object.keys(tolerances) as Key[]).map((key) => ({ ...metrics[key], key, tolerance: tolerances[key]! })),
});

const broker = queue('ready+inFlight', 'duplicates,processed');

// Each of these has two stories: one with the model's defaults, and one with attributes that match the real program.
const haproxyRetries = within(balancer, { failed: 7.31, goodput: 1.01, detectMidway: 500, readmit: 505 });
const heldCommands = within(cache, {
  during: 5.24,
  after: 5.95,
  failed: 314,
  hitsAfter: 0.3,
  hitsEnd: 0.601,
  queue: 4,
});
const primaryRestart = within(replication, { primaryBack: 500 });

// A run in which no request succeeds at the end has no latency to compare.
export const cases: Readonly<Record<string, Case>> = {
  'haproxy-freeze': within(balancer, { failed: 5.19, goodput: 1.1, detectMidway: 492, readmit: 1412 }),
  'haproxy-freeze-leastconn': within(balancer, { failed: 5, goodput: 1.01, detectMidway: 493, readmitMidway: 478 }),
  'haproxy-freeze-defaults': within(balancer, { failed: 5.33, goodput: 1.07, detectMidway: 525, readmit: 300 }),
  'haproxy-kill': within(balancer, { failed: 5.23, goodput: 1.06, detectMidway: 534, readmit: 456 }),
  'haproxy-kill-leastconn': within(balancer, { failed: 10.9, goodput: 1.13, detectMidway: 489, readmit: 511 }),
  'haproxy-kill-leastconn-defaults': haproxyRetries,
  'haproxy-kill-leastconn-retries': { ...haproxyRetries, recording: 'haproxy-kill-leastconn-defaults' },
  'haproxy-kill-passive': within(balancer, { failed: 5, goodput: 1.07, detectMidway: 663, readmit: 470 }),
  'haproxy-slow': within(balancer, { failed: 14.7, goodput: 1.01, detect: 2372, p50: 61.3, p99: 1330 }),
  'haproxy-slow-leastconn': within(balancer, { failed: 5, goodput: 1.04, p50: 54.2, p99: 604 }),
  'nginx-kill': within(balancer, { failed: 5, goodput: 1.03, detect: 300, p50: 46.2, p99: 301 }),
  'nginx-freeze': within(balancer, { failed: 5, goodput: 1.09, detect: 879, p50: 43.1, p99: 563 }),
  'system-consumer-kill': within(
    queue('backlog.rabbitmq', 'duplicates'),
    { backlog: 8.92, drain: 10690, duplicates: 1 },
    { recording: 'rabbit-consumer-kill' },
  ),
  'system-freeze': within(replicas, { failed: 7.18, goodput: 1.96, readmit: 1485 }, { recording: 'haproxy-freeze' }),
  'system-kill': within(
    replicas,
    { failed: 5, goodput: 2.1, detect: 534, readmit: 500 },
    { recording: 'haproxy-kill' },
  ),
  'system-slow-leastconn': within(
    replicas,
    { failed: 5, goodput: 2.05, p50: 58.5, p99: 622 },
    { recording: 'haproxy-slow-leastconn' },
  ),
  storm: within(storm, { before: 2.57, during: 1, after: 1, end: 1, offered: 3.65, failed: 62.1, queue: 4 }),
  'storm-backoff': within(storm, {
    before: 2.41,
    during: 1,
    after: 1,
    end: 1,
    offered: 3.61,
    failed: 61,
    queue: 4,
  }),
  'storm-breaker': within(storm, {
    before: 2.45,
    during: 1,
    after: 6.3,
    end: 1.65,
    offered: 1.2,
    failed: 81.6,
    queue: 12.4,
    p50: 65.4,
  }),
  'storm-shed': within(storm, {
    before: 2.45,
    during: 1,
    after: 3.47,
    end: 1.5,
    offered: 1.2,
    failed: 35.8,
    queue: 4,
    p50: 87,
  }),
  'storm-lifo': within(storm, {
    before: 2.43,
    during: 1,
    after: 3.39,
    end: 1.79,
    offered: 1.2,
    failed: 35.4,
    queue: 4,
    p50: 92.3,
  }),
  'cache-flush': within(cache, {
    hitsBefore: 0.0482,
    during: 5.39,
    after: 3.43,
    failed: 60,
    hitsAfter: 0.0999,
    hitsEnd: 0.061,
    queue: 13.4,
    p99: 177,
  }),
  'cache-kill': within(cache, {
    hitsBefore: 0.0482,
    during: 5.27,
    after: 5.74,
    failed: 155,
    hitsAfter: 0.167,
    hitsEnd: 0.335,
    queue: 5.16,
  }),
  'cache-kill-client-defaults': heldCommands,
  'cache-kill-client-retries': { ...heldCommands, recording: 'cache-kill-client-defaults' },
  'rabbit-consumer-kill': within(broker, { backlog: 3, drain: 2000, duplicates: 1, processed: 5.73 }),
  'rabbit-consumer-freeze': within(broker, { backlog: 3, drain: 2000, duplicates: 1, processed: 5.88 }),
  'rabbit-prefetch': within(broker, { duplicates: 1, processed: 3 }),
  'rabbit-prefetch-30min': within(broker, { duplicates: 1, processed: 3 }, { recording: 'rabbit-prefetch' }),
  'etcd-follower-freeze': within(raft, { elections: 0.15, terms: 0.3 }, { seeds: 24 }),
  'etcd-follower-freeze-pre-vote': within(raft, { elections: 0.15, terms: 0.3 }, { seeds: 24 }),
  'etcd-follower-isolated': within(raft, { elections: 0.15, terms: 0.619, afterHealing: 403 }, { seeds: 24 }),
  'etcd-follower-isolated-pre-vote': within(raft, { elections: 0.15, terms: 0.3 }, { seeds: 24 }),
  'etcd-leader-kill': within(raft, { election: 170, p10: 290, p50: 213, p90: 290, terms: 0.1 }, { seeds: 72 }),
  'etcd-two-down': within(raft, { stepDown: 190, afterReturn: 511 }, { seeds: 24 }),
  'pg-async-cut-failover': within(replication, { beforeFailover: 3.63, lost: 2 }),
  'pg-async-failover': within(replication, { beforeFailover: 6.48, lost: 1.57 }),
  'pg-sync-failover': within(replication, { beforeFailover: 7.02, lost: 1.5 }),
  'pg-sync-primary-restart': primaryRestart,
  'pg-sync-primary-reconnect': { ...primaryRestart, recording: 'pg-sync-primary-restart' },
  'pg-sync-standby-down': within(replication, {
    commit: 31.4,
    inOutage: 0.5,
    waiting: 2.38,
    standbyBack: 500,
    total: 3.43,
  }),
  'pg-sync-waiting-commits': within(replication, { afterStop: 0.5 }),
};
