/**
 * Familiar incidents. Each scenario sets up only the mechanism, and the outcome is not scripted. Times are in simulated
 * ms. The comment above a scenario describes its run.
 */
import type { Plain } from '../kernel/model.ts';
import { notesOf } from '../kernel/scenario.ts';
import type { NoteIdOf, Scenario, TimedAction } from '../kernel/scenario.ts';
import type { SystemDescription } from './configuration/description.ts';
import { readFlow } from './reading/flow.ts';

type Attributes = Readonly<Record<string, string>>;

export interface SystemScenario<Id extends string = string> extends Scenario<Id> {
  /** In the syntax of the `flow` attribute. */
  readonly flow: string;
  /** Attributes keyed by part name, and for links by `api > postgres`. */
  readonly parts: Readonly<Record<string, Attributes>>;
  readonly links?: Readonly<Record<string, Attributes>>;
}

const note = notesOf('system');

const setOf = (timeMs: number, target: string, name: string, value: Plain): TimedAction => ({
  timeMs,
  action: 'set',
  target,
  args: { name, value },
});

const surge = (timeMs: number, factor: number, target?: string): TimedAction => ({
  timeMs,
  action: 'surge',
  ...(target !== undefined && { target }),
  args: { factor },
});

/** The guide's cast for a caller and its callee. */
const customers = { names: 'customers=Customers, db=Database', bodies: 'customers=person', cargo: 'mug' };

const scenarios = [
  // Traffic triples at lunchtime. Workers fill up and some requests wait, but none is rejected. Then it calms down.
  [
    'default',
    {
      flow: 'shoppers > shop > redis, postgres; shop > visits > statistics',
      parts: { shoppers: { rate: '90' }, visits: { kind: 'queue' } },
      actions: [surge(8000, 3), surge(20_000, 1)],
      stillMs: 15_000,
      notes: [note(0, 8000, 'morning', ''), note(8500, 20_000, 'lunch', 'shop'), note(21_000, 28_000, 'afternoon', '')],
    },
  ],
  // The cache is flushed, and the stampede of misses overloads the database. Later it is repeated with coalescing.
  [
    'cold-cache',
    {
      flow: 'readers > api > redis, postgres',
      parts: {
        readers: { rate: '450', timeout: '1s', retries: '2' },
        api: { workers: '100', time: '4ms', queue: '1000' },
        redis: { keys: '250' },
        postgres: { workers: '3', time: '50ms' },
      },
      actions: [
        { timeMs: 6000, action: 'flush', target: 'redis' },
        setOf(28_000, 'redis', 'coalesce', true),
        { timeMs: 30_000, action: 'flush', target: 'redis' },
      ],
      stillMs: 10_000,
      notes: [
        note(0, 6000, 'warm', ''),
        note(6000, 9000, 'flushed', 'redis'),
        note(9000, 20_000, 'herd', 'postgres'),
        note(28_000, 30_000, 'coalesce', 'redis'),
        note(30_000, 38_000, 'one-fetch', 'postgres'),
      ],
      standalone: { openMs: 2700 },
    },
  ],
  // The overload outlasts its five-second trigger, because every request served has already timed out. Disabling
  // retries ends it.
  [
    'retry-storm',
    {
      flow: 'clients > api > postgres',
      parts: {
        clients: { rate: '140', timeout: '1s', retries: '3', backoff: '50ms', jitter: '50ms' },
        api: { workers: '50', time: '2ms', queue: '200' },
        postgres: { workers: '4', time: '20ms' },
      },
      actions: [
        { timeMs: 8000, action: 'slow', target: 'postgres', args: { factor: 4 } },
        { timeMs: 13_000, action: 'slow', target: 'postgres', args: { factor: 1 } },
        setOf(40_000, 'clients', 'retries', 0),
      ],
      stillMs: 25_000,
      notes: [
        note(0, 8000, 'calm', ''),
        note(8000, 9500, 'slowed', 'postgres'),
        note(9500, 13_000, 'trigger', 'postgres'),
        note(13_000, 40_000, 'storm', ''),
        note(40_000, 54_000, 'no-retries', ''),
      ],
      standalone: {
        openMs: 5000,
        paces: [
          { fromMs: 8000, pace: 1600 },
          { fromMs: 13_000, pace: 2000 },
        ],
        notes: [
          note(0, 8000, 'calm'),
          note(8000, 13_000, 'slowed'),
          note(13_000, 40_000, 'storm'),
          note(40_000, 54_000, 'no-retries'),
        ],
      },
    },
  ],
  // One request in ten needs a slow dependency. Those hold all the workers, and the other nine queue behind them.
  [
    'slow-dependency',
    {
      flow: 'users > web > catalog 90% | reviews 10%',
      parts: {
        users: { rate: '80', timeout: '3s' },
        web: { replicas: '2', workers: '8', time: '10ms' },
        catalog: { time: '20ms' },
        reviews: { time: '20ms', workers: '50' },
      },
      actions: [
        { timeMs: 6000, action: 'slow', target: 'reviews', args: { factor: 200 } },
        setOf(24_000, 'web > reviews', 'in-flight', 4),
      ],
      stillMs: 15_000,
      notes: [
        note(0, 6000, 'one-in-ten', 'reviews'),
        note(7000, 24_000, 'all-workers', 'web'),
        note(24_000, 34_000, 'bulkhead', 'web'),
      ],
      standalone: { openMs: 3000 },
    },
  ],
  // One call in a hundred is slow. That rarely affects a request with one call, but hits 63% of those with a hundred.
  [
    'tail-at-scale',
    {
      flow: 'users > search > index',
      parts: {
        users: { rate: '15' },
        search: { workers: '50', time: '2ms' },
        index: {
          kind: 'service',
          replicas: '10',
          workers: '200',
          time: '10ms',
          'slow-share': '1%',
          'slow-time': '1s',
          spread: 'fixed',
        },
      },
      actions: [setOf(12_000, 'search > index', 'fan-out', 100)],
      stillMs: 20_000,
      notes: [note(0, 12_000, 'one-call', ''), note(12_000, 30_000, 'hundred-calls', 'index')],
    },
  ],
  // Orders rise tenfold for four seconds. Called directly, the workers reject most. Behind a queue, all complete later.
  [
    'queue-absorbs',
    {
      flow: 'direct > packing; patient > orders > packing later',
      parts: {
        direct: { kind: 'clients', rate: '15' },
        patient: { kind: 'clients', rate: '15' },
        packing: { replicas: '1', workers: '4', time: '100ms', queue: '10' },
        orders: { kind: 'queue' },
        'packing later': { replicas: '1', workers: '4', time: '100ms', queue: '10' },
      },
      actions: [surge(6000, 10), surge(10_000, 1)],
      stillMs: 11_000,
      notes: [
        note(0, 6000, 'two-ways', ''),
        note(6500, 10_000, 'burst', 'packing'),
        note(10_000, 24_000, 'later', 'orders, packing later'),
      ],
      standalone: { openMs: 2500 },
    },
  ],
  // A partner admits 30 requests per second and returns 429 for the rest. Retries do not get any more through.
  [
    'rate-limited',
    {
      flow: 'shoppers > checkout > stripe',
      parts: {
        shoppers: { rate: '20' },
        checkout: { replicas: '2', workers: '50' },
        stripe: { limit: '30' },
      },
      links: { 'checkout > stripe': { retries: '3', backoff: '50ms' } },
      actions: [surge(8000, 2.5), setOf(20_000, 'checkout > stripe', 'retries', 0), surge(30_000, 1)],
      stillMs: 15_000,
      notes: [
        note(0, 8000, 'below-limit', ''),
        note(9500, 20_000, 'above-limit', 'stripe'),
        note(20_000, 30_000, 'no-retries-429', ''),
        note(30_000, 36_000, 'below-again', ''),
      ],
      standalone: { openMs: 5000 },
    },
  ],
  // A part freezes. A circuit breaker opens after five errors, which keeps its callers' workers free for other
  // requests.
  [
    'breaker',
    {
      flow: 'users > web > catalog 80% | advice 20%',
      parts: {
        users: { rate: '60', timeout: '5s' },
        web: { replicas: '2', workers: '8', time: '10ms' },
        catalog: { time: '20ms' },
        advice: { time: '20ms' },
      },
      links: { 'web > advice': { timeout: '2s' } },
      actions: [
        { timeMs: 5000, action: 'freeze', target: 'advice' },
        setOf(15_000, 'web > advice', 'breaker', 5),
        { timeMs: 28_000, action: 'thaw', target: 'advice' },
      ],
      stillMs: 20_000,
      notes: [
        note(0, 5000, 'advice', 'advice'),
        note(5000, 15_000, 'waiting', 'web'),
        note(16_000, 28_000, 'open', 'advice'),
        note(28_500, 36_000, 'closed', 'advice'),
      ],
      standalone: {
        openMs: 2500,
        paces: [
          { fromMs: 5000, pace: 2500 },
          { fromMs: 16_000, pace: 1000 },
        ],
      },
    },
  ],
  // Two zones each run at 60% utilization. One is lost, and the other cannot run at 120%.
  [
    'lost-zone',
    {
      flow: 'users > api',
      parts: {
        users: { rate: '240', timeout: '2s' },
        api: { replicas: '4', workers: '4', time: '40ms', zone: 'a b', balance: 'least' },
      },
      actions: [
        { timeMs: 8000, action: 'crash', target: 'a' },
        { timeMs: 22_000, action: 'recover', target: 'a' },
      ],
      stillMs: 15_000,
      notes: [
        note(0, 8000, 'two-zones', ''),
        note(8000, 22_000, 'one-zone', 'api'),
        note(22_000, 30_000, 'two-again', ''),
      ],
      standalone: { openMs: 5000 },
    },
  ],
  // A retry storm ends when the database starts to drop the requests that have waited too long.
  [
    'load-shedding',
    {
      flow: 'customers > db',
      parts: {
        customers: { rate: '140', timeout: '1s', retries: '3', backoff: '50ms', jitter: '50ms' },
        db: { workers: '4', time: '20ms', queue: '300' },
      },
      settings: customers,
      seed: 3,
      picture: 'overload',
      actions: [
        { timeMs: 0, action: 'slow', target: 'db', args: { factor: 4 } },
        { timeMs: 2500, action: 'slow', target: 'db', args: { factor: 1 } },
        setOf(4000, 'db', 'shed', 'codel'),
      ],
      stillMs: 7000,
      standalone: {
        openMs: 2800,
        paces: [
          { fromMs: 0, pace: 400 },
          { fromMs: 4000, pace: 800 },
        ],
        notes: [note(0, 4000, 'piled-up'), note(4000, 7000, 'shedding'), note(7000, 12_000, 'shed')],
      },
    },
  ],
  // A hundred requests arrive at once. Without jitter, the rejected ones come back in waves.
  [
    'thundering-herd',
    {
      flow: 'customers > db',
      parts: {
        customers: { rate: '0', timeout: '1s', retries: '3', backoff: '1s' },
        db: { workers: '4', time: '20ms', queue: '10' },
      },
      links: { 'customers > db': { latency: '300ms', 'backoff-jitter': 'none' } },
      settings: customers,
      picture: 'retries',
      actions: [{ timeMs: 500, action: 'request', args: { count: 100 } }],
      stillMs: 2250,
      standalone: {
        openMs: 520,
        paces: [
          { fromMs: 0, pace: 110 },
          { fromMs: 800, pace: 200 },
          { fromMs: 1100, pace: 400 },
          { fromMs: 2100, pace: 150 },
          { fromMs: 2700, pace: 600 },
        ],
        notes: [note(500, 810, 'crowd'), note(810, 2100, 'same-wait'), note(2100, 5500, 'wave')],
      },
    },
  ],
  // No scripted actions: just clients, a service and its database.
  ['none', { flow: 'clients > service > database', parts: {}, actions: [], stillMs: 3000 }],
] as const satisfies readonly (readonly [string, SystemScenario])[];

type Listed = (typeof scenarios)[number][1];
type NoteId = NoteIdOf<Listed | Extract<Listed, { standalone: object }>['standalone']>;

/** On its own, a scenario has the calm picture and keeps all of it in view. */
function withStandalone(scenario: SystemScenario<NoteId>): SystemScenario<NoteId> {
  const { standalone, picture = 'calls', notes = [] } = scenario;
  if (!standalone) return scenario;
  const unfocused = (standalone.notes ?? notes).map((each) => ({ ...each, look: '' }));
  return { ...scenario, standalone: { ...standalone, picture, notes: unfocused } };
}

export const systemScenarios: ReadonlyMap<string, SystemScenario<NoteId>> = new Map(
  scenarios.map(([name, scenario]) => [name, withStandalone(scenario)]),
);

/** Converts a scenario to a system description. */
export function described({ flow, parts, links = {} }: SystemScenario): SystemDescription {
  return {
    nodes: readFlow(flow).nodes.map((node) => {
      const { zone = '', ...attributes } = parts[node.name] ?? {};
      return { ...node, zones: zone.split(' ').filter(Boolean), attributes };
    }),
    links: Object.entries(links).map(([link, attributes]) => {
      const [from = '', to = ''] = link.split(' > ');
      return { from, to, attributes };
    }),
  };
}
