/** Tags of children that no class stands for, with what they can be given: for types, the reference and the plugin. */
import { importFile } from '../paths.mjs';

await import('../ts-node-hook.mjs');
const { kindsWith, linkSettings, nodeSettings } = await importFile('src/models/system/settings.ts');
const { kinds } = await importFile('src/models/system/config.ts');
const { attributeOf } = await importFile('src/models/kernel/settings.ts');

/** What an action needs besides has a name of its own. */
const timed = {
  'ds-at': [
    ['time', 'string | number', 'When it happens: `500ms`, `2s`.'],
    ['do', 'string', 'The action.'],
    ['target', 'string', 'What it is done to.'],
  ],
  'ds-note': [
    ['time', 'string | number', 'When it is shown: `500ms`, `2s`.'],
    ['until', 'string | number', 'When it goes.'],
    ['expect', 'string', 'Conditions on readouts that must hold when it appears: `inDoubt=0; committed>=1`.'],
    ['look', 'string', 'What the camera shows meanwhile: `n2`, `leader`, `n1-n2`; everything where it is empty.'],
  ],
};

const ofNode = {
  kind: 'What it is; its name says so by itself where it is that of a product.',
  replicas: 'Machines or processes that do the same.',
  workers: 'Requests that each replica works on at a time.',
  time: 'Mean work of one request.',
  spread: 'How that time is distributed round its mean.',
  variation: 'Of `lognormal`: variance, divided by the square of the mean.',
  queue: 'Requests that may wait at each replica; more are refused with 503.',
  errors: 'Share of requests that fail after the work.',
  balance: 'How a replica is chosen.',
  'slow-share': 'Share of requests that take `slow-time`.',
  'slow-time': 'Mean work of those.',
  rate: 'Requests a second, at random.',
  users: 'People who wait for an answer and then think, in place of `rate`.',
  think: 'How long they think.',
  timeout: 'How long clients wait for an answer.',
  retries: 'How often they try again.',
  backoff: 'Wait before the first retry; each further one is twice as long.',
  jitter: 'Up to so much is added to each of these waits.',
  keys: 'Different things that are asked for.',
  skew: "How unequally, as the exponent of Zipf's law; 0: all the same.",
  entries: 'Entries that it has room for.',
  ttl: 'How long an entry is kept.',
  coalesce: 'Requests that miss the same key share one fetch.',
  stale: 'An old answer is given while a new one is fetched.',
  writes: 'Share of requests that write, which only the primary takes.',
  lag: 'How far read replicas are behind.',
  visibility: 'How long a message may be worked on before it is delivered again.',
  'max-deliveries': 'How often it is delivered at most.',
  limit: 'Requests a second that are admitted; 429 answers the rest. 0: all are.',
};

const ofLink = {
  latency: 'One way. Clients are 20ms away, services of others 10ms, unless you say so.',
  jitter: 'Up to so much is added to it.',
  loss: 'Share of messages that are lost.',
  timeout: 'How long the caller waits for an answer.',
  retries: 'How often it tries again.',
  backoff: 'Wait before the first retry; each further one is twice as long.',
  budget: 'Share of open calls that may be retries; three always may.',
  breaker: 'Errors in a row that open the circuit breaker; 0: none do.',
  'in-flight': 'Calls at a time; 0: any number.',
  'fan-out': 'Calls that each request makes at once; the slowest counts.',
  always: 'The callee is asked even where a cache had the answer.',
};

/** What a part is may be said by the name of a product, too. */
const typeOf = ({ kind, words }) =>
  words === kinds
    ? 'string'
    : kind === 'boolean'
      ? "boolean | ''"
      : kind === 'enum'
        ? words.map((word) => `'${word}'`).join(' | ')
        : 'string | number';

const written = (value, { kind }) =>
  value === undefined ? '' : kind === 'duration' ? `${value}ms` : kind === 'share' ? `${value * 100}%` : String(value);

/** The default; where kinds of parts differ, that of each. */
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

/** Attributes by a table of settings. One without a description fails the build. */
const described = (specs, descriptions, fallbackOf) =>
  specs.map(([name, spec]) => {
    const attribute = attributeOf(name, spec);
    const description = descriptions[attribute];
    if (description === undefined) throw new Error(`tools/docs/child-tags.mjs does not describe ${attribute}`);
    return [attribute, typeOf(spec), description, name === 'kind' ? '' : fallbackOf(name, spec)];
  });

const allOfNodes = new Map(kinds.flatMap((kind) => [...nodeSettings(kind)]));
const ownersOf = (name) => kindsWith(name).join(', ');

/** Attributes with types, descriptions and defaults, by tag. */
export const childTags = {
  ...timed,
  'ds-node': [
    ['name', 'string', 'What others call it.'],
    ['label', 'string', 'What stands on it, if not its name.'],
    [
      'calls',
      'string',
      'Whom it calls: `b, c` one after the other, `b + c` at the same time, `b 90% | c 10%` one of them.',
    ],
    ['zone', 'string', 'Where it is; its replicas are spread over several, as in `a b`.'],
    ...described([...allOfNodes], ofNode, defaultOf).map(([attribute, type, description, fallback], at) => {
      const owners = ownersOf([...allOfNodes.keys()][at]);
      return [attribute, type, owners === '' ? description : `${description} (${owners})`, fallback];
    }),
  ],
  'ds-link': [
    ['from', 'string', 'Who calls.'],
    ['to', 'string', 'Who is called.'],
    ['label', 'string', 'What stands on it.'],
    ['kind', 'string', 'What the link means: `call`, `optional`, `async`, `replication`, `telemetry` or `drawn`.'],
    ...described(Object.entries(linkSettings), ofLink, (_name, spec) => written(spec.fallback, spec)),
  ],
};
