/** Checks the overview against machine state, key ownership and request outcomes. */
import type { ModelEvent } from '../../../../src/models/kernel/model.ts';
import type { OverviewState } from '../../../../src/models/overview/state.ts';
import { numberOf, ownersOf, regionOf } from '../../../../src/models/overview/topology.ts';
import type { Claim, Oracle, Seen } from '../support/oracle.ts';
import { part } from '../support/oracle.ts';
import { is } from '../support/tally.ts';

interface Ledger {
  served: number;
  failed: number;
  /** Requests that were served after trying more than one owner. */
  detours: number;
  crashes: number;
  /** The nodes that crashed at each time, in µs. */
  readonly together: Map<number, number[]>;
  /** When each machine that is down crashed, and the total length of the outages that have ended. */
  readonly downSinceUs: Map<string, number>;
  downtimeUs: number;
  /** The machines that each machine suspects. */
  readonly suspects: Map<string, Set<string>>;
  suspicions: number;
  wrongSuspicions: number;
  /** The shop's last fault, and the orders that came while it ran and while it did not. */
  shop: string;
  mugs: number;
  turnedAway: number;
}

type Sight = Seen<OverviewState, Ledger>;

const all = ({ state }: Sight): readonly number[] => Array.from({ length: state.config.nodes }, (_, node) => node);
const runs = ({ state }: Sight, node: number): boolean => state.up[node] === 1 && state.frozen[node] === 0;
const down = (seen: Sight): readonly number[] => all(seen).filter((node) => seen.state.up[node] === 0);
const isCut = ({ state: { network } }: Sight): boolean => network.groups !== null || network.cutLinks.size > 0;

/** Keys with no running owner. A key is identified by its hash position. */
const orphans = (seen: Sight): readonly number[] => {
  const { nodes, regions, replicas } = seen.state.config;
  return all(seen).filter((key) => ownersOf(key, nodes, regions, replicas).every((owner) => !runs(seen, owner)));
};

const isOpen = ({ shop }: Ledger): boolean => shop === 'fault.recover' || shop === 'fault.thaw';

const isUp =
  (up: 0 | 1): Claim<OverviewState, Ledger> =>
  (_, { state }, event) =>
    (event?.node === 'shop' ? Number(state.shop!.up) : state.up[numberOf(event?.node ?? '')]) === up;

const travels =
  (kind: string): Claim<OverviewState, Ledger> =>
  ({ from, to }, { state }) =>
    [...state.network.inFlight.values()].some(
      ({ message }) => message.kind === kind && message.from === from && message.to === to,
    );

const suspected = ({ ledger }: Sight): readonly string[] => [
  ...new Set([...ledger.suspects.values()].flatMap((nodes) => [...nodes])),
];

function availability({ state, nowUs, ledger }: Sight): number | null {
  const downtimeUs = [...ledger.downSinceUs.values()].reduce((sum, atUs) => sum + nowUs - atUs, ledger.downtimeUs);
  return nowUs === 0 ? null : 1 - downtimeUs / (nowUs * state.config.nodes);
}

const isPercent = (value: string, share: number | null): boolean =>
  share === null ? value === '–' : Math.abs(Number.parseFloat(value) - 100 * share) < 0.06;

/** The probability that a machine is down. */
const unavailability = ({ state: { config } }: Sight): number => 1 / (1 + config.mttfUs / config.mttrUs);

function note(ledger: Ledger, { type, node = '', data, timeUs }: ModelEvent): void {
  const { downSinceUs, suspects } = ledger;
  const by = String(data['by']);
  if (type === 'overview.order') ledger[isOpen(ledger) ? 'mugs' : 'turnedAway'] += 1;
  else if (node === 'shop') ledger.shop = type;
  else if (type === 'overview.request') {
    ledger[data['ok'] === true ? 'served' : 'failed'] += 1;
    if (data['ok'] === true && (data['path'] as readonly string[]).length > 2) ledger.detours += 1;
  } else if (type === 'overview.crash') {
    ledger.crashes += 1;
    ledger.together.set(timeUs, [...(ledger.together.get(timeUs) ?? []), numberOf(node)]);
    downSinceUs.set(node, timeUs);
    suspects.delete(node);
  } else if (type === 'overview.recover') {
    ledger.downtimeUs += timeUs - downSinceUs.get(node)!;
    downSinceUs.delete(node);
  } else if (type === 'overview.suspect') {
    ledger.suspicions += 1;
    if (!downSinceUs.has(node)) ledger.wrongSuspicions += 1;
    suspects.set(by, (suspects.get(by) ?? new Set<string>()).add(node));
  } else if (type === 'overview.clear') suspects.get(by)!.delete(node);
}

export const oracle: Oracle<OverviewState, Ledger> = {
  begin: () => ({
    served: 0,
    failed: 0,
    detours: 0,
    crashes: 0,
    together: new Map(),
    downSinceUs: new Map(),
    downtimeUs: 0,
    suspects: new Map(),
    suspicions: 0,
    wrongSuspicions: 0,
    shop: 'fault.recover',
    mugs: 0,
    turnedAway: 0,
  }),
  note(ledger, { events }) {
    for (const event of events) note(ledger, event);
  },
  claims: {
    'overview.percent': part,
    'overview.subtitle': part,
    'overview.subtitle-one': part,
    'overview.subtitle-shop': (_, { state }) => state.config.shop === true,
    'overview.say-none': (_, seen) => down(seen).length === seen.state.config.nodes,
    'overview.say-none-rest': (_, seen) => !all(seen).some((node) => runs(seen, node)),
    'overview.say-region': ({ region }, seen) => {
      const { nodes, regions } = seen.state.config;
      return all(seen).every((node) => regionOf(node, nodes, regions) !== Number(region) - 1 || !runs(seen, node));
    },
    'overview.say-owned': (_, seen) => orphans(seen).length === 0 && !isCut(seen),
    'overview.say-unowned': (_, seen) => orphans(seen).length > 0,
    'overview.say-cut': (_, seen) => isCut(seen),
    'overview.say-cut-rest': (_, seen) => isCut(seen),
    'overview.say-slow': (_, { state }) => Math.max(...state.network.slow.values()) > 1,
    'overview.say-slow-rest': part,
    'overview.say-all-up': (_, seen) => down(seen).length === 0,
    'overview.say-up-rest': (_, seen) => orphans(seen).length === 0 && !isCut(seen),
    'overview.say-down': (_, seen) => down(seen).length > 0,
    'overview.say-open': (_, { ledger }) => isOpen(ledger),
    'overview.say-closed': (_, { ledger }) => !isOpen(ledger),
    'overview.say-customers': part,
    'overview.note.connected': (_, seen) => seen.ledger.failed === 0 && orphans(seen).length === 0 && !isCut(seen),
    'overview.note.failing': (_, { ledger }) => ledger.crashes > 0,
    'overview.note.served': (_, seen) => seen.ledger.failed === 0 && seen.state.config.replicas > 1,
    'overview.note.region': (_, seen) => {
      const { nodes, regions } = seen.state.config;
      return [...seen.ledger.together.values()].some((fallen) =>
        Array.from({ length: regions }, (_region, region) => region).some(
          (region) =>
            fallen.filter((node) => regionOf(node, nodes, regions) === region).length >= 0.5 * (nodes / regions),
        ),
      );
    },
    'overview.note.suspected': (_, seen) => down(seen).some((node) => seen.state.suspectedBy[node]! > 0),
    'overview.note.repaired': (_, seen) => seen.ledger.crashes > down(seen).length && !isCut(seen),
    'overview.note.near-capacity': (_, { state }) => state.capacity > 0,
    'overview.note.cascade': (_, seen) => down(seen).some((node) => seen.state.served[node]! > seen.state.capacity),
    'overview.note.calm': (_, { ledger }) => ledger.crashes === 0,
    'overview.note.routed': (_, seen) => down(seen).length < seen.state.config.nodes,
    'overview.note.crashed': (_, { ledger }) => ledger.crashes > 0,
    'overview.note.survived': (_, { ledger }) => ledger.detours > 0,
    'overview.note.unserved': (_, { ledger }) => ledger.failed > 0,
    'overview.note.open': (_, { state, ledger }) => state.config.shop === true && isOpen(ledger),
    'overview.note.closed': (_, { ledger }) => ledger.shop === 'fault.crash',
    'overview.note.outage': (_, { ledger }) => ledger.shop === 'fault.crash',
    'overview.note.reopened': (_, { ledger }) => isOpen(ledger) && ledger.turnedAway > 0,
    'overview.note.tolerated': (_, { ledger }) => ledger.detours > 0,
    'overview.note.only-copy': (_, { state, ledger }) => state.config.replicas === 1 && ledger.failed > 0,
    'overview.callout.crashed': ({ name }, { ledger }) => ledger.downSinceUs.has(String(name)),
    'overview.callout.served': (_, { ledger }) => ledger.detours > 0,
    'overview.callout.failed': (_, { ledger }) => ledger.failed > 0,
    'overview.spoken': ({ name, standing }, { ledger }) =>
      ledger.downSinceUs.has(String(name)) === (standing === 'down'),
    'overview.request-spoken': travels('request'),
    'overview.refused-spoken': travels('refused'),
    ...Object.fromEntries(
      [
        'region',
        'sender',
        'replica',
        'kind.request',
        'kind.refused',
        'standing.up',
        'standing.down',
        'standing.frozen',
        'standing.suspected',
      ].map((key) => [`overview.${key}`, part]),
    ),
    'overview.say.crash': isUp(0),
    'overview.say.recover': isUp(1),
    'overview.say.suspect': isUp(0),
    'overview.say.suspect-wrong': isUp(1),
    'overview.say.clear': (_, { state }, event) => state.up[numberOf(String(event?.data['by']))] === 1,
    'overview.say.mug': (_, { ledger }) => isOpen(ledger),
    'overview.say.turned-away': (_, { ledger }) => !isOpen(ledger),
    'overview.say.served': part,
    'overview.say.failed': part,
  },
  readouts: {
    nodesUp: is(({ state, ledger }) => state.config.nodes - ledger.downSinceUs.size),
    measuredAvailability: is(availability),
    predictedAvailability: is((seen) => 1 - unavailability(seen)),
    allUp: is((seen) => (1 - unavailability(seen)) ** seen.state.config.nodes),
    someOwnerUp: is((seen) => {
      const { nodes, regions, replicas } = seen.state.config;
      return 1 - unavailability(seen) ** new Set(ownersOf(0, nodes, regions, replicas)).size;
    }),
    requestsServed: is(({ ledger }) => ledger.served),
    requestsFailed: is(({ ledger }) => ledger.failed),
    crashes: is(({ ledger }) => ledger.crashes),
    suspected: is((seen) => suspected(seen).length),
    wronglySuspected: is((seen) => suspected(seen).filter((node) => !seen.ledger.downSinceUs.has(node)).length),
    suspicions: is(({ ledger }) => ledger.suspicions),
    wrongSuspicions: is(({ ledger }) => ledger.wrongSuspicions),
    shopOpen: is(({ state, ledger }) => state.config.shop === true && isOpen(ledger)),
    customersServed: is(({ ledger }) => ledger.mugs),
    customersTurnedAway: is(({ ledger }) => ledger.turnedAway),
  },
  facts: {
    // Beside the requests, a reader takes this word for the share of them that was served.
    Availability: ({ value }, { ledger }) => isPercent(value, ledger.served / (ledger.served + ledger.failed)),
    'Machine uptime': ({ value }, seen) => isPercent(value, availability(seen)),
    'Customers served': ({ value }, { ledger }) => Number(value) === ledger.mugs,
    'Not served': ({ value }, { ledger }) => Number(value) === ledger.turnedAway,
    'Machines up': ({ value }, seen) => Number(value) === seen.state.config.nodes - down(seen).length,
    'Requests served': ({ value, note }, { ledger }) =>
      Number(value) === ledger.served && note === `${ledger.failed} failed`,
  },
  scripts: [
    {
      settings: { shop: '', nodes: '9' },
      actions: ['crash', 'recover', 'freeze', 'thaw'].map((action, at) => ({
        action,
        target: 'shop',
        timeMs: 3000 * (at + 1),
      })),
      untilMs: 15_000,
      everyMs: 250,
    },
  ],
  actions: ({ config }, random) => [
    { action: 'fail-region', target: String(random.integer(1, config.regions)) },
    { action: 'capacity', args: { requests: random.integer(0, 3) } },
    ...(config.shop ? ['crash', 'recover', 'freeze', 'thaw'].map((action) => ({ action, target: 'shop' })) : []),
  ],
};
