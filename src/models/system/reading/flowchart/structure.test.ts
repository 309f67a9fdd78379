import { assert } from '../../../../../test/assert.ts';
import { configure, simulate } from '../../testing/flowcharts.ts';
import { play, successWithin } from '../../../../../test/models/system.ts';
import { readChart } from './chart.ts';

const senders = (chart: string): string =>
  configure(chart)
    .config.nodes.flatMap(({ name, rate }) => (rate > 0 ? name : []))
    .join(' ');

describe('inference from the structure of a flowchart', () => {
  for (const [rule, chart, expected] of [
    ['a cache with nothing behind it is required', 'players --> s[Score Service] --> x[(Valkey)]', 0],
    ['a cache that is called one is not', 'players --> s[Score Service] --> x[Result Cache]', 1],
    ['a gateway continues without its cache', 'players --> gateway --> x[Redis] & s[Score Service]', 1],
    ['a path in a label does not name the node', 'users --> lb --> x["Quote API: /quote, /logs"] --> db', 0],
    ['the only backend of a proxy serves its requests', 'users --> Caddy --> x[Grafana]', 0],
    ['paths on arrows are routes', 'users --> app; app -->|GET /maps| x[Maps]; app -->|POST /trips| t[Trips]', 0.5],
    ['other labels are not', 'users --> app; app -->|locate| x[Maps]; app -->|book| t[Trips]', 0],
    ['clients use one target for each request', 'browser --> api & x[Stripe]', 0.5],
    ['a report queries its source', 'scanners --> x[Stock Cube] -->|query| r[Charts]; analyst --> r', 0],
    ['the source does not wait for the report', 'scanners --> c[Stock Cube] -->|query| x[Charts]; analyst --> x', 0.5],
    ['a subgraph names its queues', 'users --> api --> t; subgraph NATS; t[seen]; end; t --> x[Counter]', 1],
    ['background work is not awaited', 'users --> api --> x[Transcoder]; subgraph Background; x; end', 1],
    [
      'a controller is not on the path',
      'users --> lb --> a[Pod 1] & b[Pod 2]; Manifest -.-> x[Operator2] --> a & b',
      1,
    ],
    ['Memcached is a product, not a cache by name', 'players --> s[Score Service] --> x[(Memcached)]', 0],
    ['subdomains on arrows are routes', 'users --> app; app -->|maps.example.com| x; app -->|m.example.com| t', 0.5],
    ['unrelated hosts are not', 'users --> app; app -->|api.example.com| x; app -->|api.example.org| t', 0],
    ['a dotted arrow to a standby is a route', 'users --> vip --> x[App active]; vip -.-> b[App passive]', 1],
    ['a fallback may be of another kind', 'users --> api --> x[(Rates)]; api -.->|fallback| ECB', 1],
  ] as const)
    it(rule, () => assert.closeTo(simulate(chart, 'crash x').success, expected, expected === 0.5 ? 0.1 : 0));

  for (const [chart, expected] of [
    ['users --> lb --> a[Pod 1] & b[Pod 2]; Secrets -.-> Rollout --> a & b; h[Rack 4] --> a', 'users'],
    ['users --> site --> api; Kiosk --> api; Tills --> db; api --> db', 'users Kiosk Tills'],
    ['users --> api --> db; admin -.-> db; Census -.-> db', 'users admin'],
    ['users --> ingress --> pod; Secret --> pod; c[App Config] --> pod', 'users'],
    ['Browser --> api; Mobile -.-> api', 'Browser Mobile'],
    [
      'subgraph Frontend; a[Sign-up]; b[Finder]; end; a --> x[Accounts API]; b --> y[Lookup API] --> z[Sorter] --> b',
      'a b',
    ],
    ['Postgres -->|WAL| tail[Log Tailer] --> Kafka --> Solr; c[Admin UI] -.->|set up| tail', 'clients'],
    ['users --> api --> Solr; Postgres -->|WAL| tail[Log Tailer] --> Kafka --> Solr', 'clients users'],
  ] as const)
    it(`finds the senders "${expected}" in: ${chart}`, () => assert.equal(senders(chart), expected));

  it('drives writes into a database that only streams its changes', () => {
    const chart = 'x[Postgres] -->|WAL| tail[Log Tailer] --> Kafka --> Solr; c[Admin UI] -.->|set up| tail';
    const [healthy, crashed] = [simulate(chart), simulate(chart, 'crash x')];
    assert.closeTo(crashed.arrived('Kafka') / healthy.arrived('Kafka'), 1 / 6, 0.06);
  });

  it('serves most requests through a CDN when one of its two origins crashes', () => {
    const { arrived, success } = simulate('users --> Fastly --> x[S3] & api', 'crash x');
    assert.ok(arrived('api') > 20 && success > 0.7 && success < 1);
  });

  it('fails only some requests when the database behind a shared cache crashes', () => {
    for (const chart of [
      'users --> gateway --> redis & menu; menu --> redis & x[(Menus)]',
      'users --> bff --> drinks & menu; drinks --> redis & d[(Drinks)]; menu --> redis & x[(Menus)]',
    ]) {
      const { success } = simulate(chart, 'crash x');
      assert.ok(success > 0.5 && success < 0.99, `${success} in ${chart}`);
    }
  });

  for (const spare of [
    'x[(Ledger)] -.-> s[(Ledger Standby)]',
    'x[(A)] -->|failover| s[(B)]',
    'x[Node Active] -.-> s[Node Passive]',
  ])
    it(`promotes a standby after 2 s in: ${spare}`, () => {
      assert.equal(simulate(`users --> api --> ${spare}`, 'crash s').success, 1);
      const { run } = simulate(`users --> api --> ${spare}`, 'crash x');
      run.seek(0);
      assert.equal(successWithin(run, 1200, 2900), 0);
      assert.equal(successWithin(run, 3300, 6000), 1);
    });

  it('does not make a proxy the bottleneck', () => {
    const chart = 'fans --> lb{{Traefik}} --> api --> db';
    const { run, success } = simulate(chart, '', { name: 'fans', rate: '300' }, { name: 'api', workers: '100' });
    assert.equal(success, 1);
    assert.equal(play(run, 6000).nodes[1]!.meter.delayed, 0);
  });

  it('distinguishes an arrow to a subgraph from an arrow to a node in it', () => {
    const { source } = configure('subgraph steps; crop; tint; end; api -->|run| steps; api -->|if dark| tint');
    const drawn = [...source.links.values()]
      .slice(1)
      .map((link) => `${link?.to} ${link?.label} ${link?.inferred?.toZone}`);
    assert.deepEqual(drawn, ['crop run steps', 'tint if dark undefined']);
  });

  it('reads an embedded diagram as one node', () => {
    const { nodes, links, problems } = readChart(
      'flowchart LR\n a --> auth\n mermaid auth["Sign-in"] {\n  classDiagram\n  class K {\n   x\n  }\n  K --> L\n }\n auth --> b\n ???[',
    );
    assert.deepEqual(nodes.map(({ label }) => label).slice(0, 3), ['a', 'Sign-in', 'b']);
    assert.equal(links.length, 2);
    assert.deepEqual([...new Set(problems.map(({ line }) => line))], [11]);
  });
});

describe('corrections in comments', () => {
  for (const [chart, correction, before, after] of [
    ['users --> api --> x[Redis] & db', '<ds-node name="x" kind="database"></ds-node>', 1, 0],
    ['users --> api --> x[Mailer]', '<ds-link from="api" to="Mailer" kind="async"></ds-link>', 0, 1],
    ['users --> api; x[Prices] -.-> api', '<ds-link from="x" to="api" direction="reverse" kind="call" />', 1, 0],
    ['users --> api --> x[Maps] & Trips', '<ds-node name=api routing=one>', 0, 0.5],
    ['users --> api --> x[Maps] & Trips', '<DS-NODE name=“api” routing=“Pool”></DS-NODE>', 0, 1],
    ['users --> api --> x[Edits] & Varnish; Varnish --> db', '<ds-node name=api routing=one>', 0, 0.5],
    ['users --> gateway --> x[Maps] & Trips', "<ds-node name='gateway' routing='all'></ds-node>", 0.5, 0],
    ['users --> api --> x[(A)] -.-> s[(B)]', '&lt;ds-node name="s" standby-for="x"&gt;&lt;/ds-node&gt;', 0, 0.75],
    ['users --> api --> x[(A)] -.-> s[(Standby)]', '<ds-node name="s" standby-for="none"></ds-node>', 0.75, 0],
    ['users --> api -->|sessions| Redis; api --> x[(A)]', '<ds-link from="api" to="x" miss-only></ds-link>', 0, 0.93],
    ['users --> api --> x[Redis]', '<ds-link from="api" to="x" kind="optional"></ds-link>', 0, 1],
    ['gateway --> a[Maps]; nginx --> x[Trips]', '<ds-node name="clients" calls="gateway"></ds-node>', 0.5, 1],
  ] as const)
    it(`apply ${correction} to: ${chart}`, () => {
      assert.closeTo(simulate(chart, 'crash x').success, before, 0.1);
      assert.closeTo(simulate(`${chart}\n  %% ${correction}`, 'crash x').success, after, 0.1);
    });

  it('merge with elements that describe the same node', () => {
    const comments = '\n%% <ds-node name="kv" kind="database"></ds-node>\n%% <ds-node name="kv" workers="3"></ds-node>';
    const { config, warnings } = configure(`users --> api --> kv[Redis]${comments}`, { name: 'kv', replicas: '2' });
    const { kind, workers, replicas } = config.nodes[2]!;
    assert.deepEqual([kind, workers, replicas, warnings], ['database', 3, 2, []]);
  });

  it('can configure the added clients', () => {
    const { config, warnings } = configure('gateway --> api\n%% <ds-node name="clients" rate="7"></ds-node>');
    assert.deepEqual([config.nodes.map(({ rate }) => rate), warnings], [[7, 0, 0], []]);
  });

  for (const [comment, code] of [
    ['<ds-node name="apo" kind="cache"></ds-node>', 'unknown-node'],
    ['<ds-node name="api" kind="cache></ds-node>', 'correction'],
    ['ds-node name="api" kind="cache"', 'correction'],
    ['<ds-at time="1s" do="crash"></ds-at>', 'correction'],
    ['<ds-node name="api" knd="cache"></ds-node>', 'attribute'],
    ['<ds-link from="api" to="dbb" kind="async"></ds-link>', 'unknown-part'],
    ['<ds-node name="api" time="1ms"></ds-node><ds-node name="api" time="2ms"></ds-node>', 'duplicate-attribute'],
  ] as const)
    it(`report the line of ${comment}`, () =>
      assert.deepEqual(
        configure(`users --> api --> db\n%% ${comment}`).syntaxProblems.map((problem) => [
          problem.code,
          problem.source,
          problem.line,
        ]),
        [[code, 'flowchart', 3]],
      ));

  it('report invalid values', () => {
    for (const tag of [
      'ds-node name=api routing=any',
      'ds-node name=db standby-for=x',
      'ds-link from=api to=db direction=up',
    ])
      assert.deepEqual(configure(`users --> api --> db\n%% <${tag}>`).warnings, ['value'], tag);
  });
});
