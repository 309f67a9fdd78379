/**
 * Published incidents and lessons that are not on the outages page. Only the trigger is scripted, and the numbers are
 * illustrative.
 */
import { checkMarkup, checkStory } from '../../../src/document/check/story.ts';
import type { Lesson } from './outages.ts';
import { diagramOf, healthy, mismatches, outcome } from './outages.ts';

interface Retelling extends Lesson {
  readonly until: string;
  readonly children: string;
  /** The value of `overrides` that prevents the outage. */
  readonly cure: string;
}

const overloadedApi = `
  <ds-node name="users" rate="60" timeout="1s" calls="api"></ds-node>
  <ds-node name="checkout" kind="clients" rate="20" timeout="1s" calls="api"></ds-node>
  <ds-node name="api" replicas="1" workers="1" time="10ms" queue="200"></ds-node>
  <ds-at time="2s" do="surge" target="users" factor="3"></ds-at>`;

export const retellings: Readonly<Record<string, Retelling>> = {
  'Slack 2021, new servers swamp provisioning': {
    until: '40s',
    children: `
      <ds-node name="users" rate="60" timeout="2s" calls="web"></ds-node>
      <ds-node name="web" replicas="8" workers="1" time="100ms" queue="10" needs="provision" autoscale="workers" target-load="40%" max-replicas="24" scale-interval="2s"></ds-node>
      <ds-node name="provision" kind="service" replicas="1" workers="1" time="500ms" spread="fixed" queue="50"></ds-node>
      <ds-link from="web" to="provision" timeout="1200ms" max-backoff="1s"></ds-link>
      <ds-at time="1s" do="surge" factor="3"></ds-at>`,
    cure: 'provision.workers=8',
    readout: 'success',
    broken: outcome(0, 0.8, /until a call to provision/),
    cured: healthy,
  },
  'DynamoDB 2015, servers cannot renew their membership': {
    until: '36s',
    children: `
      <ds-node name="users" rate="50" calls="storage"></ds-node>
      <ds-node name="storage" kind="service" replicas="40" workers="1" time="50ms" needs="metadata" renew="5s"></ds-node>
      <ds-node name="metadata" kind="database" workers="2" time="150ms" spread="fixed" queue="100"></ds-node>
      <ds-link from="storage" to="metadata" timeout="1s" backoff="100ms" max-backoff="100ms"></ds-link>
      <ds-at time="2s" do="cut" target="metadata"></ds-at>
      <ds-at time="8s" do="heal"></ds-at>`,
    cure: 'metadata.workers=8',
    readout: 'success',
    broken: outcome(0, 0.05, /until a call to metadata.*queue up at metadata/),
    cured: healthy,
  },
  'Stack Exchange 2016, a slow page fails every health check': {
    until: '20s',
    children: `
      <ds-node name="users" rate="50" calls="web"></ds-node>
      <ds-node name="web" replicas="3" workers="32" spread="fixed" health-interval="2s" health-check="deep" probe="readiness"></ds-node>
      <ds-at time="2s" do="set" target="web" name="time" value="1200ms"></ds-at>`,
    cure: 'web.fail-open=true',
    readout: 'success',
    broken: outcome(0, 0, /health checks keep 3 of 3/),
    cured: healthy,
  },
  'Discord 2017, queues fill the memory of the callers': {
    until: '16s',
    children: `
      <ds-node name="users" users="400" think="4s" timeout="3s" retries="10" calls="sessions"></ds-node>
      <ds-node name="sessions" kind="service" replicas="4" time="5ms" queue="40" overflow="crash" restart="2s" max-restart="4s" startup="2s" calls="presence"></ds-node>
      <ds-node name="presence" kind="service" replicas="1"></ds-node>
      <ds-link from="users" to="sessions" max-backoff="500ms"></ds-link>
      <ds-at time="2s" do="freeze" target="presence"></ds-at>
      <ds-at time="5s" do="thaw" target="presence"></ds-at>`,
    cure: 'sessions.overflow=reject',
    readout: 'restarts.sessions',
    broken: outcome(4, Infinity, /after a queue overflow/),
    cured: outcome(0, 0, /^Every request is answered/),
  },
  'Queueing, newest first': {
    until: '12s',
    children: overloadedApi,
    cure: 'api.order=lifo',
    readout: 'goodput',
    broken: outcome(0, 0, /^api has rejected requests/),
    cured: outcome(85, 115, /newest requests first/),
  },
  'Queueing, priorities': {
    until: '16s',
    children: overloadedApi,
    cure: 'checkout>api.priority=high',
    readout: 'success.checkout',
    broken: outcome(0, 0.05, /^api has rejected requests/),
    cured: outcome(1, 1, /higher priority/),
  },
  'Load shedding': {
    until: '12s',
    children: overloadedApi,
    cure: 'api.shed=codel',
    readout: 'goodput',
    broken: outcome(0, 0, /^api has rejected requests/),
    cured: outcome(85, 115, /^api has shed requests/),
  },
  'Backoff and jitter, a hundred writers and one lock': {
    until: '6s',
    children: `
      <ds-node name="writers" kind="clients" rate="0" retries="20" backoff="10ms" calls="row"></ds-node>
      <ds-node name="row" kind="database" workers="1" queue="0" time="5ms" spread="fixed"></ds-node>
      <ds-link from="writers" to="row" latency="10ms" jitter="4ms" max-backoff="2s"></ds-link>
      <ds-at time="0" do="request" count="100"></ds-at>`,
    cure: 'writers>row.backoff-jitter=full',
    readout: 'answered',
    broken: outcome(0, 50, /^row has rejected requests/),
    cured: outcome(100, 100, /^Every request is answered/),
  },
  'Sharding by range': {
    until: '12s',
    children: `
      <ds-node name="users" rate="80" calls="orders"></ds-node>
      <ds-node name="orders" kind="database" replicas="4" workers="1" time="10ms" keys="5000" queue="50" balance="range"></ds-node>
      <ds-at time="2s" do="surge" factor="2.5"></ds-at>`,
    cure: 'orders.balance=hash',
    readout: 'success',
    broken: outcome(0, 0.8, /Shard 1 of orders owns the keys for 85%/),
    cured: healthy,
  },
  'Twilio 2013, cards are charged but balances cannot be written': {
    until: '12s',
    children: `
      <ds-node name="usage" kind="clients" rate="15" retries="3" calls="billing"></ds-node>
      <ds-node name="billing" kind="service" workers="16" calls="cards, balances"></ds-node>
      <ds-node name="cards" kind="external" effects></ds-node>
      <ds-node name="balances" kind="database"></ds-node>
      <ds-at time="2s" do="set" target="balances" name="errors" value="100%"></ds-at>`,
    cure: 'cards.idempotent=true',
    readout: 'duplicates',
    broken: outcome(200, Infinity, /balances has answered calls with errors.*cards has applied/),
    cured: outcome(0, 0, /keys have prevented/),
  },
  'Facebook 2021, DNS servers withdraw themselves': {
    until: '12s',
    children: `
      <ds-node name="users" rate="50" calls="dns"></ds-node>
      <ds-node name="dns" kind="service" replicas="4" needs="backbone" renew="2s"></ds-node>
      <ds-node name="backbone" kind="service"></ds-node>
      <ds-link from="dns" to="backbone" timeout="1s" max-backoff="1s"></ds-link>
      <ds-at time="2s" do="cut" target="backbone"></ds-at>`,
    cure: 'dns.fail-open=true',
    readout: 'success',
    broken: outcome(0, 0, /until a call to backbone.*is cut/),
    cured: healthy,
  },
  'Canva 2024, gateways run out of memory faster than they scale': {
    until: '36s',
    children: `
      <ds-node name="users" rate="200" retries="3" backoff="1s" jitter="1s" calls="gateway"></ds-node>
      <ds-node name="gateway" kind="service" replicas="8" workers="2" time="50ms" queue="30" overflow="crash" restart="2s" max-restart="4s" startup="4s" autoscale="cpu" scale-interval="5s" min-replicas="8"></ds-node>
      <ds-at time="3s" do="surge" factor="3"></ds-at>
      <ds-at time="7s" do="surge" factor="1"></ds-at>`,
    cure: 'gateway.overflow=reject',
    readout: 'success',
    broken: outcome(0, 0.3, /after a queue overflow/),
    cured: healthy,
  },
  'EC2 2025, leases time out faster than they are renewed': {
    until: '40s',
    children: `
      <ds-node name="launches" kind="clients" rate="30" calls="droplets"></ds-node>
      <ds-node name="droplets" kind="service" replicas="48" workers="1" time="400ms" needs="manager" renew="10s"></ds-node>
      <ds-node name="manager" kind="service" replicas="1" workers="2" time="150ms" spread="fixed" queue="200" calls="dynamodb"></ds-node>
      <ds-link from="droplets" to="manager" timeout="1s" backoff="200ms" max-backoff="200ms"></ds-link>
      <ds-at time="2s" do="crash" target="dynamodb"></ds-at>
      <ds-at time="17s" do="recover" target="dynamodb"></ds-at>`,
    cure: 'manager.queue=8',
    readout: 'success',
    broken: outcome(0, 0.05, /until a call to manager.*queue up at manager/),
    cured: healthy,
  },
};

export async function problemsOfRetelling(title: string, seed?: number): Promise<readonly string[]> {
  const retelling = retellings[title]!;
  const { until, children, cure } = retelling;
  const problems: string[] = [];
  for (const [kind, overrides] of [
    ['broken', ''],
    ['cured', cure],
  ] as const) {
    const diagram = await diagramOf(
      `<ds-system until="${until}" overrides="${overrides}">${children}</ds-system>`,
      seed,
    );
    problems.push(
      ...[...(await checkMarkup(diagram)), ...(await checkStory(diagram))].map(({ text }) => text),
      ...mismatches(diagram.story, diagram.endMs, retelling, kind),
    );
  }
  return problems;
}
