/** The attributes of child tags that have no class, for the framework types, the reference and the WordPress plugin. */
import { importFile } from '../paths.mjs';

await import('../ts-node-hook.mjs');
const { kindsWith, linkSettings, nodeSettings } = await importFile('src/models/system/configuration/settings.ts');
const { kinds } = await importFile('src/models/system/config.ts');
const { attributeOf } = await importFile('src/models/kernel/settings.ts');
const { durationText } = await importFile('src/editor/manifest.ts');

const time = { kind: 'duration' };

const timed = {
  'ds-at': [
    [
      'time',
      'string | number',
      'When the action runs, such as `500ms`, or `+2s` after the child above it. With an `id`, `never` leaves it out until a slider or switch gives it a time.',
      '',
      { ...time, never: true },
    ],
    [
      'when',
      'string',
      'It waits until these conditions hold, as in `leader!=none`, and so do later children. `time` and `do` are then optional.',
    ],
    ['postpones', 'string', 'With `when` and no `do`: a setting such as `heal-at`, whose moment also waits.'],
    ['do', 'string', 'The action. Write its arguments as further attributes, such as `factor="10"`.'],
    ['target', 'string', 'The id, name or role of the node or link to act on.'],
  ],
  'ds-note': [
    [
      'time',
      'string | number',
      'When the caption appears, such as `500ms`, or `+2s` after the child above it. With neither `time` nor `when`, it captions the ending.',
      '',
      time,
    ],
    ['until', 'string | number', 'When the caption disappears. By default, it stays until the next one.', '', time],
    [
      'still',
      'string | number',
      'In a figure, where stepping by caption stops, such as `620ms`, or `+20ms` after its `time`.',
      '',
      time,
    ],
    ['expect', 'string', 'Conditions, as in `when`, that must hold when it appears: `inDoubt=0; committed>=1`.'],
    [
      'when',
      'string',
      'It is shown only while these conditions hold: comparisons of readouts or settings, and the element’s named conditions, as in `policy=quorum; lostUpdates=0`. Without a fixed `time`, the story waits for them.',
    ],
    ['mark', 'string', 'In a figure, a few words that mark the caption’s event on the chart or sequence diagram.'],
    ['look', 'string', 'What to show in close-up, such as `n2`, `leader` or `n1-n2`. If empty, shows everything.'],
  ],
};

const ofNode = {
  kind: 'The type of part, or a product name. By default, it is inferred from `name`.',
  replicas: 'Number of identical instances. With 0, callers treat the part as down.',
  workers: 'Concurrent requests that each replica can process.',
  time: 'Mean service time per request.',
  spread: 'The distribution of service times.',
  variation: 'For `lognormal`, the variance divided by the square of the mean.',
  queue: 'Maximum queue length at each replica. Further requests are rejected with 503.',
  errors: 'Fraction of requests that fail after being processed.',
  balance: 'How a replica is chosen. `hash` and `range` route by key, making each replica a shard.',
  'slow-share': 'Fraction of requests that take `slow-time`.',
  'slow-time': 'Mean service time of slow requests.',
  order: '`lifo` serves the newest waiting request first. A queue also delivers its newest message first.',
  shed: '`codel` drops waiting requests while the queue does not drain.',
  'shed-target': 'The wait that CoDel accepts. Under overload, it drops requests that waited twice as long.',
  'shed-interval': 'How long every wait must exceed the target to count as overload.',
  effects: 'Treats calls to this part as writes, and counts duplicated and lost ones.',
  idempotent: 'Like `effects`, but a repeated call gets the first result and writes nothing.',
  'health-interval':
    'Time between health probes, which wait in the same queue as requests. Callers use a crashed replica until they notice. It counts from the end of the previous probe, or from its start if failed probes kill the replica. HAProxy uses `2s`, and Kubernetes `10s`.',
  'health-timeout': 'How long a probe may take.',
  'unhealthy-after': 'Consecutive failed probes that make a replica unhealthy.',
  'healthy-after': 'Consecutive successful probes that make it healthy again.',
  'health-check':
    'A `shallow` probe only needs a worker. A `deep` probe does the work and calls of a read. For a choice such as `a | b`, it calls one target at random.',
  probe:
    '`liveness` kills an unhealthy replica if `restart` is set. Otherwise, and with `readiness`, it is taken out of rotation.',
  'fail-open': 'Sends requests to all running replicas if every one of them would be out of rotation.',
  overflow: 'Whether a full queue rejects requests or crashes the replica, as running out of memory does.',
  restart:
    'Delay before a crashed replica restarts. It doubles with each crash, and resets after 10 minutes of running. Kubernetes uses `10s`.',
  'max-restart': 'The restart delay stops doubling here.',
  startup: 'Time that a restarted, recovered or added replica needs to boot.',
  renew:
    'How often a replica must repeat the calls in `needs` to stay in rotation. After a failure, it is out of rotation until one succeeds.',
  autoscale: 'The metric that the autoscaler follows. A worker that waits for a callee is busy but uses no CPU.',
  'min-replicas': 'Lower limit of the autoscaler. `replicas` is the initial size.',
  'max-replicas': 'Upper limit of the autoscaler.',
  'target-load': 'The utilisation that the autoscaler aims for.',
  'scale-interval': 'Time between autoscaler decisions.',
  'scale-down-after':
    'Stabilization window for scaling down. The autoscaler scales down only to its highest recommendation within this window.',
  cores: 'CPU cores of each replica, which its workers queue for. 0 means one per worker.',
  contention: 'The coefficient σ of the Universal Scalability Law: the serial fraction of the work.',
  coherency: 'The coefficient κ of the Universal Scalability Law: the cost of each pair of concurrent requests.',
  rate: 'Requests per second, arriving at random. The default is reduced if a part would be more than half busy.',
  users: 'Number of users who each wait for a response and pause before their next request. Replaces `rate`.',
  think: 'How long a user pauses between requests.',
  timeout: 'How long clients wait for the response to each attempt.',
  retries: 'Maximum number of retries.',
  backoff: 'Delay before the first retry. It doubles with each retry.',
  jitter: 'Maximum random delay added to each backoff.',
  keys: 'Number of distinct keys requested.',
  skew: 'Zipf exponent for key popularity. At 0, all keys are equally popular, and at 2, one key gets about 60% of the requests.',
  entries: 'Capacity in cache entries or queued messages.',
  ttl: 'How long an entry is kept. Defaults to 60s for a cache that clients call directly.',
  coalesce: 'Requests that miss the same key share one fetch.',
  stale: 'Serves a stale entry while it is being refreshed.',
  writes: 'Fraction of requests that are writes, which go to the first replica, the primary.',
  lag: 'Replication lag of the read replicas.',
  visibility: 'How long a consumer has to process a message before it is redelivered.',
  'max-deliveries': 'Maximum deliveries per message.',
  limit: 'Rate limit in requests per second. Excess requests get 429. 0 means no limit.',
};

const ofLink = {
  latency: 'One-way latency. Defaults to 20ms from clients and 10ms to external services.',
  jitter: 'Maximum random delay added to the latency.',
  loss: 'Fraction of messages that are lost.',
  timeout: 'How long the caller waits for the response to each attempt.',
  retries: 'Maximum number of retries.',
  backoff: 'Delay before the first retry. It doubles with each retry.',
  budget: 'Maximum fraction of in-flight calls that can be retries or hedges. Three are always allowed.',
  breaker:
    'Consecutive errors, timeouts or refused connections that open the circuit breaker. While it is open, calls fail immediately. 0 disables it.',
  'in-flight': 'Maximum concurrent calls across all replicas. Further calls fail immediately. 0 means no limit.',
  'fan-out': 'Parallel calls per request. The caller waits for the slowest.',
  'breaker-time':
    'How long an open `breaker` waits before it allows a trial call. It is labelled half-open while that call is in flight.',
  'max-backoff': 'Cap on the delay between retries. Without one, the delay stops doubling after a minute.',
  'backoff-jitter': '`full` waits a random time up to the backoff, and `equal` at least half of it.',
  hedge: 'Sends a second copy of a call that has had no response for this long. The copy counts towards `budget`.',
  deadline: 'Passes the timeout downstream, where work is cancelled when it expires.',
  limit: 'Rate limit in calls per second. Excess calls get 429. 0 means no limit.',
  burst: 'Size of the token bucket. 0 means one second of `limit`.',
  priority:
    '`high`, `normal` or `low`. It also applies to the calls that these calls cause. Higher priorities are served first, and a queue delivers them first. When a queue is full, a request with a higher priority displaces the newest one with the lowest.',
  outbox: 'Stores the message with the database write, and lets a relay deliver it.',
  always: 'Makes this call even after a cache hit.',
};

/** `kind` also accepts product names. */
const typeOf = ({ kind, words }) =>
  words === kinds
    ? 'string'
    : kind === 'boolean'
      ? "boolean | ''"
      : kind === 'enum'
        ? words.map((word) => `'${word}'`).join(' | ')
        : 'string | number';

const written = (value, { kind }) =>
  value === undefined
    ? ''
    : kind === 'duration'
      ? value === Infinity
        ? 'never'
        : durationText(value)
      : kind === 'share'
        ? `${value * 100}%`
        : String(value);

/** The default value, listed per kind of part if they differ. */
function defaultOf(name) {
  const known = kinds.flatMap((kind) => {
    const spec = nodeSettings(kind).get(name);
    return spec === undefined || (kind === 'clients') !== kindsWith(name).includes('clients')
      ? []
      : [[kind, written(spec.fallback, spec)]];
  });
  const values = new Set(known.map(([, value]) => value));
  return values.size > 1 ? known.map((each) => each.join(' ')).join(', ') : ([...values][0] ?? '');
}

/** Builds attribute rows from a table of settings. A setting without a description fails the build. */
const described = (specs, descriptions, fallbackOf) =>
  specs.map(([name, spec]) => {
    const attribute = attributeOf(name, spec);
    const description = descriptions[attribute];
    if (description === undefined) throw new Error(`tools/docs/child-tags.mjs does not describe ${attribute}`);
    return [attribute, typeOf(spec), description, name === 'kind' ? '' : fallbackOf(name, spec), spec];
  });

const allOfNodes = new Map(kinds.flatMap((kind) => [...nodeSettings(kind)]));
const ownersOf = (name) =>
  kindsWith(name).length === kinds.length - 1 ? 'all except clients' : kindsWith(name).join(', ');

/** By tag, a list of `[name, type, description, default, setting spec]`. */
export const childTags = {
  ...timed,
  'ds-node': [
    ['name', 'string', 'The name used in `flow`, links and actions.'],
    ['label', 'string', 'Display text. Defaults to `name`.'],
    ['body', 'string', 'What it looks like, such as `shop`. See [Bodies and cargo](elements.md#bodies-and-cargo).'],
    ['calls', 'string', 'The parts it calls: `b, c` in sequence, `b + c` in parallel, or `b 90% | c 10%` to pick one.'],
    [
      'needs',
      'string',
      'Beside `sometimes`, the targets that every request needs: `a, b` for both, or `a | b` for either. Otherwise, the parts that a replica must call successfully after it boots, separated by commas.',
    ],
    [
      'sometimes',
      'string',
      'The targets that only some requests need, separated by commas. It may be empty. Requests succeed without the targets that are neither here nor in `needs`.',
    ],
    [
      'routing',
      "'all' | 'one' | 'pool'",
      'Whether a request goes to `all` of its targets in turn, to `one` of them, or to one of a `pool` that skips those that are down.',
    ],
    ['standby-for', 'string', 'The part that it replaces, 2 s after that one fails. `none` overrides a guess.'],
    ['zone', 'string', 'Its zone. List several, as in `a b`, to spread the replicas across them.'],
    ...described([...allOfNodes], ofNode, defaultOf).map(([attribute, type, description, ...rest], at) => {
      const owners = ownersOf([...allOfNodes.keys()][at]);
      return [attribute, type, owners === '' ? description : `${description} Applies to: ${owners}.`, ...rest];
    }),
  ],
  'ds-link': [
    ['from', 'string', 'The name of the caller.'],
    ['to', 'string', 'The name of the part it calls.'],
    ['label', 'string', 'Text shown on the link.'],
    [
      'kind',
      'string',
      'What the link means: `call`, `optional`, `async`, `replication`, `telemetry`, `startup` or `drawn`.',
    ],
    ['direction', "'forward' | 'reverse'", 'In a flowchart, whether the calls follow the arrow or go against it.'],
    [
      'miss-only',
      "boolean | ''",
      'Queries this database only after a cache miss, where a flowchart suggests `always`.',
    ],
    ...described(Object.entries(linkSettings), ofLink, (_name, spec) => written(spec.fallback, spec)),
  ],
};
