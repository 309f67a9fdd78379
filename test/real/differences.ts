/** The metrics that do not agree, with the reason. The test also fails if a metric that is listed here agrees. */
interface Difference {
  readonly title: string;
  readonly case: string;
  readonly metrics: readonly string[];
  readonly reason: string;
}

export const differences: readonly Difference[] = [
  {
    title: 'HAProxy retries the same backend',
    case: 'haproxy-kill-leastconn-defaults',
    metrics: ['failed', 'goodput'],
    reason:
      'By default, HAProxy retries a refused connection three times on the same backend. The waiting requests count as connections, so with least connections a dead backend attracts few new ones. `<ds-load-balancer>` does not retry by default. With `retries="3" retry-backend="same"`, it agrees.',
  },
  {
    title: 'ioredis waits for a crashed cache',
    case: 'cache-kill-client-defaults',
    metrics: ['during'],
    reason:
      'By default, the ioredis client holds commands while it reconnects, so requests hang. `<ds-system>` treats a lookup in a crashed cache as a miss, and asks the database. With `retries="20" backoff="50ms" max-backoff="2s"` on the link to the cache, it agrees.',
  },
  {
    title: 'A PostgreSQL standby reconnects slowly',
    case: 'pg-sync-primary-restart',
    metrics: ['primaryBack'],
    reason:
      'A PostgreSQL standby tries to reconnect every 5 s, and a replica in `<ds-replication>` every 500 ms. With `reconnect-interval="5s"`, it agrees.',
  },
  {
    title: 'An etcd leader steps down later',
    case: 'etcd-two-down',
    metrics: ['stepDown'],
    reason:
      'etcd checks its quorum once per election timeout, so a leader that has lost it steps down after one to two timeouts. With `check-quorum`, the leader in `<ds-raft-cluster>` checks at every heartbeat, and steps down after one.',
  },
  {
    title: 'An outdated etcd follower delays an election',
    case: 'etcd-follower-isolated',
    metrics: ['afterHealing'],
    reason:
      'An etcd server restarts its election timer whenever it sees a higher term, so each failed campaign of a follower that was cut off delays the others. `<ds-raft-cluster>` follows the Raft paper, where a follower restarts its timer only when it grants a vote or hears from the leader.',
  },
];
