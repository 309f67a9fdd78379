/** The experiments, by the name of their recording in `test/vectors/real/`. A fault is `[time, action, argument]`. */
import { etcd } from './etcd.mjs';
import { postgres } from './postgres.mjs';
import { haproxy, nginx } from './proxy.mjs';
import { rabbitmq } from './rabbitmq.mjs';
import { tiers } from './tiers.mjs';

const kill = [
  [10_000, 'kill'],
  [25_000, 'restart'],
];
const freeze = [
  [10_000, 'freeze'],
  [25_000, 'thaw'],
];
const slow = [[10_000, 'slow', 6]];
const killCache = [
  [10_000, 'kill-cache'],
  [20_000, 'restart-cache'],
];

const storm = ({ clients, api, call } = {}) =>
  tiers({
    clients: { rate: 12, timeoutMs: 1500, retries: 2, backoffMs: 100, ...clients },
    api: { workers: 8, timeMs: 10, queue: 60, call: { timeoutMs: 1000, retries: 1, backoffMs: 25, ...call }, ...api },
    db: { workers: 2, timeMs: 100, queue: 100 },
    faults: [
      [10_000, 'slow', 5],
      [18_000, 'slow', 1],
    ],
  });

const cached = (faults, cache = {}) =>
  tiers({
    clients: { rate: 15, timeoutMs: 3000 },
    api: { workers: 200, timeMs: 5, queue: 100, call: { timeoutMs: 2000 } },
    db: { workers: 2, timeMs: 200, queue: 30 },
    cache,
    faults,
  });

const twoConsumers = (faults) =>
  rabbitmq({ consumers: 2, prefetch: 5, timeMs: 400, rate: 3.5, untilMs: 55_000, faults });

const synchronous = (untilMs, faults) => postgres({ isSync: true, latencyMs: 100, rate: 2, untilMs, faults });
const failover = {
  latencyMs: 400,
  rate: 20,
  untilMs: 12_000,
  faults: [
    [6025, 'stop', 'primary'],
    [9000, 'promote'],
  ],
};

export const experiments = {
  'haproxy-kill': haproxy({ faults: kill }),
  'haproxy-kill-passive': haproxy({ faults: kill, check: 'observe layer7 error-limit 5 on-error mark-down' }),
  'haproxy-kill-leastconn': haproxy({ faults: kill, balance: 'leastconn' }),
  'haproxy-kill-leastconn-defaults': haproxy({ faults: kill, balance: 'leastconn', defaults: ['timeout check 1s'] }),
  'haproxy-freeze': haproxy({ faults: freeze }),
  'haproxy-freeze-defaults': haproxy({ faults: freeze, defaults: ['retries 0'] }),
  'haproxy-freeze-leastconn': haproxy({ faults: freeze, balance: 'leastconn' }),
  'haproxy-slow': haproxy({ faults: slow }),
  'haproxy-slow-leastconn': haproxy({ faults: slow, balance: 'leastconn' }),
  'nginx-kill': nginx({ faults: kill }),
  'nginx-freeze': nginx({ faults: freeze }),

  storm: storm(),
  'storm-backoff': storm({ clients: { backoffMs: 2000, hasJitter: true } }),
  'storm-breaker': storm({ call: { breaker: 5 } }),
  'storm-shed': storm({ api: { queue: 4 } }),
  'storm-lifo': storm({ api: { isLifo: true } }),

  'cache-flush': cached([[10_000, 'flush']]),
  'cache-kill': cached(killCache),
  'cache-kill-client-defaults': cached(killCache, { holdsCommands: true }),

  'rabbit-consumer-kill': twoConsumers(kill),
  'rabbit-consumer-freeze': twoConsumers(freeze),
  'rabbit-prefetch': rabbitmq({
    consumers: 1,
    prefetch: 100,
    timeMs: 1000,
    rate: 10,
    produceUntilMs: 5050,
    untilMs: 75_000,
  }),

  'etcd-leader-kill': etcd({ fault: 'kill-leader', trials: 20, clusters: 2 }),
  'etcd-follower-freeze': etcd({ fault: 'freeze-follower', trials: 10 }),
  'etcd-follower-freeze-pre-vote': etcd({ fault: 'freeze-follower', trials: 5, hasPreVote: true }),
  'etcd-follower-isolated': etcd({ fault: 'isolate-follower', trials: 10 }),
  'etcd-follower-isolated-pre-vote': etcd({ fault: 'isolate-follower', trials: 5, hasPreVote: true }),
  'etcd-two-down': etcd({ fault: 'kill-followers', trials: 10 }),

  'pg-async-failover': postgres(failover),
  'pg-sync-failover': postgres({ ...failover, isSync: true }),
  'pg-async-cut-failover': postgres({
    latencyMs: 100,
    rate: 10,
    untilMs: 12_000,
    faults: [
      [4050, 'cut'],
      [6050, 'stop', 'primary'],
      [9000, 'promote'],
    ],
  }),
  'pg-sync-standby-down': synchronous(25_000, [
    [5250, 'stop', 'standby'],
    [15_250, 'start', 'standby'],
  ]),
  'pg-sync-primary-restart': synchronous(45_000, [
    [5250, 'stop', 'primary'],
    [23_250, 'start', 'primary'],
  ]),
  'pg-sync-waiting-commits': synchronous(20_000, [
    [5250, 'stop', 'standby'],
    [10_250, 'stop', 'primary'],
    [12_250, 'start', 'primary'],
  ]),
};
