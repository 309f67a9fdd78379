import { assert } from '../../../../../test/assert.ts';
import { configure, simulate } from '../../testing/flowcharts.ts';
import { successWithin } from '../../../../../test/models/system.ts';

const senders = (chart: string): string =>
  configure(chart)
    .config.nodes.flatMap(({ name, rate }) => (rate > 0 ? name : []))
    .join(' ');

const kindOfX = (chart: string) => configure(chart).config.nodes.find(({ name }) => name === 'x')!.kind;

/** The sender and the kind of each link into x. */
const intoX = (chart: string): string =>
  configure(chart)
    .config.links.flatMap(({ id, kind = 'call' }) => (id.endsWith('>x') ? `${id} ${kind}` : []))
    .join(', ');

describe('the roles of nodes in a flowchart', () => {
  for (const [chart, expected] of [
    ['Browser --> api; p[Phone App] --> api --> Alerts --> p', 'Browser p'],
    ['n[Push Relay] --> p[Mobile]; Browser --> api; p --> api --> n', 'p Browser'],
    ['Browser --> api --> mqtt; Sensor --> mqtt -->|commands| Sensor; mqtt --> Archiver', 'Browser Sensor'],
    ['Browser --> gateway; c[Courier App] --> gateway --> Dispatch --> c', 'Browser c'],
    ['Frontend <--> user[Citizen] & api', 'user'],
    ['Browser <--> api <--> user[User Service]', 'Browser'],
    ['gateway <--> Frontend & Mobile & api', 'Frontend Mobile'],
    ['nginx <--> Frontend & Browser & api', 'Browser'],
    ['Hub -->|live| c[Customer App] --> api --> Hub', 'c'],
    ['Browser --> api; p[Phone] --> api --> Pager --> p\n%% <ds-link from="Pager" to="p" kind="call">', 'Browser'],
    ['users --> p[Mobile App] --> api -->|push| p', 'users'],
    ['users --> Planner --> a[Research Agent] --> Planner', 'users'],
    ['users --> nginx --> f[Frontend] --> nginx --> api', 'users'],
    ['users --> api --> kafka; r[Service Registry] --> api; v[Key Vault] --> api', 'users'],
    ['users --> api; Warden -->|grants read access| api; t[Till] -->|sale| api', 'users t'],
    ['users --> cdn --> api; b[S3 Assets] --> cdn; Stripe -->|webhook| api', 'users Stripe'],
    ['users --> api --> RabbitMQ --> Packer; c[Queue Console] --- RabbitMQ; o[Inspector] --- Packer', 'users'],
    ['c[Config Server] --> api; gateway --> api', 'clients'],
    ['users --> api --> db; p[Tide Producer] --> kafka --> s[Tide Sink] --> db', 'clients users'],
  ] as const)
    it(`finds the senders "${expected}" in: ${chart}`, () => assert.equal(senders(chart), expected));

  for (const [chart, expected] of [
    ['api --> x[Weather Oracle Service]', 'service'],
    ['api --> x[Redis Cleanup Service]', 'service'],
    ['api --> x[Redis Caching Service]', 'cache'],
    ['api --> x[Queue Watcher]', 'service'],
    ['users --> api --> x[Redis]; Celery --> x', 'queue'],
    ['users --> api --> x[Valkey]; w[Scan Worker] --> x\n%% <ds-link from="w" to="x" direction="forward">', 'cache'],
    ['api --> x[Managed Postgres Service]', 'database'],
    ['api --> x[Azure Database Service]', 'database'],
    ['api --> x[Partner Service] --> p[(Partners)]', 'service'],
    ['x[Oracle Services] --> Contracts; users --> api --> Contracts', 'service'],
    ['api --> x[Queue Service] --> worker', 'queue'],
    ['users --> api --> x[Valkey]; w[Scan Worker] --> x', 'queue'],
    ['users --> api --> x[Redis Cache]; w[Scan Worker] --> x', 'cache'],
    ['users --> api --> x[Valkey]; w[Scan Worker] -->|writes| x', 'cache'],
    ['users --> api --> x[Valkey] & sqs; sqs --> w[Scan Worker] --> x', 'cache'],
    ['users --> api --> x[Valkey]; w[Scan Worker] --> x\n%% <ds-node name="x" kind="cache">', 'cache'],
  ] as const)
    it(`infers the kind "${expected}" for x in: ${chart}`, () => assert.equal(kindOfX(chart), expected));

  for (const [chart, expected] of [
    ['users --> api --> x["RabbitMQ<br>orders, retries and dead letters"] --> Packer', 'api>x call'],
    ['users --> api --> x["SQS (with DLQ)"] --> Packer', 'api>x call'],
    ['users --> api --> x["Kafka<br>DLQ enabled"]; Packer -->|consumes| x', 'api>x call'],
    ['users --> api --> x["SQS<br>Dead letters"]', 'api>x drawn'],
    ['users --> api -->|failed| x["SQS<br>DLQ"] --> Replayer', 'api>x drawn'],
    ['users --> api --> x["Orders DLQ + alarm"] --> Replayer', 'api>x drawn'],
    ['users --> api --> db[(Scans)]; x[Scan Worker] --> db', 'db>x async'],
    ['users --> api --> db[(Scans)]; x[Scan Worker] --> db; Jenkins --> x', 'db>x async, jenkins>x drawn'],
    ['users --> api --> db[(Scans)]; x[Thumbnailer] -->|polls| db', 'db>x async'],
    ['users --> api --> db[(Scans)]; api -.-> x[Scan Worker] --> db', 'api>x optional'],
    ['users --> api --> b[Blob Storage] --> x[Virus Scan]', 'b>x async'],
    ['x[Chat Client] <--> a[Chat App] & api; Browser <--> api', 'a>x call'],
    ['Dashboard <--> x[Backend] <--> mqtt <--> Sensor', 'dashboard>x call, mqtt>x async'],
    ['users --> api --> Stripe -->|webhook| x[Receipts]', 'stripe>x async'],
    ['users --> api --> Dialer --> x[Customer Phone]', 'dialer>x async'],
    ['users --> api --> db & x[SMS Provider]', 'api>x optional'],
    ['users --> n[Mail Service] --> db & x[Mailgun]', 'n>x call'],
    ['users --> api --> x[Mailgun]', 'api>x call'],
    ['users --> api --> db & x[Mailgun]\n%% <ds-link from="api" to="x" kind="call">', 'api>x call'],
    ['users --> gateway --> Maps & x[Service Discovery]', 'gateway>x optional'],
  ] as const)
    it(`infers "${expected}" in: ${chart}`, () => assert.equal(intoX(chart), expected));

  for (const [chart, expected] of [
    ['users --> gateway --> x[Authentication] & Maps & Trips', 0],
    ['users --> gateway --> Throttling & x[Maps] & Trips', 0.5],
    ['users --> gateway --> x[Auth Service] & Maps', 0.5],
    ['users --> gateway --> x[auth] & maps', 0.5],
    ['users --> gateway --> Maps; gateway -->|authenticated| x[Trips]', 0.5],
    ['users --> gateway --> Maps; gateway -->|check stock| x[Depot]', 0.5],
    ['users --> g[Model Gateway] --> x[OpenAI] & Anthropic', 0.5],
    ['users --> gateway --> Maps; gateway -->|verify token| x[Auth Service]', 0],
    ['users --> gateway -->|/login| x[Authentication]; gateway -->|/maps| Maps', 0.5],
    ['users --> gateway --> Maps & Trips & x[Atlas]; Maps & Trips --> x', 0],
    ['users --> gateway --> x[Throttling] & Maps\n%% <ds-node name="gateway" routing="one">', 0.5],
    ['users --> gateway --> api & x[Static Bucket]', 0.5],
    ['users --> api --> db & x[Mapbox] & PayPal', 0.5],
    ['users --> api --> db & x[Mapbox] & S3', 0],
    ['users --> api --> x[Mapbox] & PayPal\n%% <ds-link from="api" to="x" kind="call">', 0],
    ['users --> api --> x[Fleet Service] & y[Tariff Service]; subgraph External; x; y; end', 0],
    ['users --> api -->|1. locate| x[Mapbox]; api -->|2. charge| PayPal', 0],
    ['users --> api --> x[Mapbox] & PayPal\n%% <ds-node name="api" routing="all">', 0],
    ['users --> api; subgraph van; Uploader; x[Route Database]; end; van --> api', 1],
    ['users --> api; x[(Van Log)] -->|sync| api', 1],
  ] as const)
    it(`has ${expected * 100}% success after x crashes in: ${chart}`, () =>
      assert.closeTo(
        simulate(chart, 'crash x', { name: 'users', rate: '50' }).success,
        expected,
        expected === 0.5 ? 0.1 : 0,
      ));

  for (const [consumers, share] of [
    ['x[Packer 1] & y[Packer 2]', 0.5],
    ['x[w1] & y[w2]', 0.5],
    ['x[Worker Oslo] & y[Worker Lima]', 0.5],
    ['x[Label Worker] & y[Refund Worker]', 1],
    ['x[Packer] & y[Ledger]', 1],
    ['x[Packer] & y[Ledger]\n%% <ds-node name="q" routing="pool">', 0.5],
  ] as const)
    it(`gives ${share * 100}% of the jobs to each of: ${consumers}`, () => {
      const { arrived } = simulate(`users --> api --> q[Task Queue] --> ${consumers}`);
      assert.closeTo(arrived('y') / arrived('q'), share, 0.07);
    });

  for (const [spare, expected] of [
    ['x[(Ledger)] -.-> s[(Failover Replica)]', 1],
    ['x[(Ledger)] -->|replication| s[("Ledger 2 (failover)")]', 1],
    ['x[(Ledger)] --> s[Failover]', 1],
    ['x[(Ledger)] -.-> s[("Replica<br>for failover")]', 1],
    ['x[(Ledger)] -.-> s[("Archive with failover")]', 0],
    ['x[(Ledger)] -.-> s[Failover Manager]', 0],
  ] as const)
    it(`${expected ? 'promotes' : 'does not promote'} s in: ${spare}`, () =>
      assert.equal(successWithin(simulate(`users --> api --> ${spare}`, 'crash x').run, 6000, 7000), expected));
});
