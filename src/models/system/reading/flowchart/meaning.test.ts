import fc from 'fast-check';
import { assert } from '../../../../../test/assert.ts';
import { Timeline } from '../../../kernel/timeline.ts';
import { capacityOf } from '../../measures/capacity.ts';
import { diagnose } from '../../diagnosis/diagnosis.ts';
import { check } from '../../invariants.ts';
import { system } from '../../model.ts';
import { configure, simulate } from '../../testing/flowcharts.ts';
import { play, successWithin } from '../../../../../test/models/system.ts';
import { TimeWindow } from '../../measures/window.ts';
import { readFlowchart } from './system.ts';

describe('a system inferred from a flowchart', () => {
  const crashes = [
    ['api --> p[(Primary)] -.->|replication| x[(Replica)]', 1, 'not-awaited'],
    ['api --> x[(Primary)] -.->|replication| r[(Replica)]', 0, 'down-rest'],
    ['api -.->|metrics| x[Prometheus]', 1, 'not-awaited'],
    ['api; x[Prometheus] -->|scrapes| api', 1, 'not-awaited'],
    ['api --> x[Billing]\nsubgraph Monitoring\nPrometheus --> api & x\nend', 0, 'down-rest'],
    ['gateway -->|Primary| x[Shop]; gateway -->|Failover, health check| Spare', 1, 'replaced'],
    ['gateway -->|/shop| shop; gateway -->|/charts| x[Grafana]', 0.5, 'down-rest'],
    ['api --> x[stdout]', 1, 'not-awaited'],
    ['api -->|async| x[Mailer]', 1, 'not-awaited'],
    ['api -.-> x[Recommendations]', 1, 'not-required'],
    ['api -.->|SQL| x[(Orders)]', 0, 'down-rest'],
    ['lb --> x[app1] & app2', 1, 'replaced'],
    ['lb --> x[Frankfurt] & Dublin', 1, 'replaced'],
    ['api --> x[(Orders)]; api -.->|failover| s[(Spare)]', 1, 'replaced'],
    ['api --> p[(Leader)] & s[(Standby)]; s --> x[Disk]', 1, 'down-rest'],
    ['gateway --> x[Service A] & b[Service B]', 0.5, 'down-rest'],
    ['lb -->|/shop| x[app1]; lb -->|/blog| app2', 0.5, 'down-rest'],
    ['api; GitHub --> x[Jenkins] --> api', 1, 'down'],
  ] as const;
  for (const [chart, expected, explanation] of crashes)
    it(`has ${expected * 100}% success after x crashes in: ${chart}`, () => {
      const { run, success, findings } = simulate(`users --> ${chart}`, 'crash x');
      assert.closeTo(success, expected, expected === 0.5 ? 0.1 : 0);
      assert.equal(findings[1], explanation);
      assert.equal(capacityOf(new TimeWindow(run.state, run.nowUs)).capacity! > 0, expected === 1);
    });

  const outcomes = [
    ['db[(Orders)] --> x[API] --> user', 0],
    ['x[(Orders)] --> api --> Dashboard & Mobile', 0],
    ['x[Importer] --> db[(Orders)] --> api --> Dashboard', 0.5],
    ['users --> api --> db[(Orders)] -->|CDC| x[Feed] --> Mobile', 1],
    ['users --> api; cron --> x[(Prices)] --> api', 0],
    ['users --> HAProxy -->|health check| x[(Orders)]', 0],
    ['users --> api -->|enqueue| Redis -->|dequeue| x[Resize]', 1],
    ['users --> api -->|enqueue| x[Thumbnails]', 1],
    ['users --> api -->|failures| x[Dead Letter Queue]', 1],
    ['users --> api; x[(Settings)] -.-> api', 1],
    ['users --> api --> x[jmx_exporter] --> Prometheus', 1],
    ['users --> api --> x[Origin]; api -.->|purge after deploy| x', 0],
    ['users --> api -->|sessions| Redis; api --> x[(Orders)]', 0],
    ['users --> api --> s[Session cache] & x[(Orders)]', 0],
    ['users --> site -.-> gateway --> x[Search]', 0],
    ['users --> api --> redis; api -->|delete| x[(Orders)]', 0],
    ['users --> x[Envoy]; users -.->|alternative| HAProxy', 1],
    ['users --> api; Kubernetes -.->|runs| api & x[Reports]', 1],
    ['users --> lb --> ring; subgraph ring; x[Node 1] <--> y[Node 2]; end', 1],
    ['users --> lb --> ring; subgraph ring; y[Node 1] <--> x[Node 2]; end', 1],
  ] as const;
  for (const [chart, expected] of outcomes)
    it(`finds the callers, with ${expected * 100}% success after x crashes, in: ${chart}`, () =>
      assert.closeTo(simulate(chart, 'crash x').success, expected, expected === 0.5 ? 0.1 : 0));

  it('serves every request 10 s after one of two backends freezes', () => {
    const { run } = simulate('users --> lb --> app1 & app2', 'freeze app1');
    assert.equal(successWithin(run, 10_000, 12_000), 1);
  });

  it('delivers messages to a consumer whose arrow points at the queue', () => {
    const { arrived } = simulate('users --> api --> kafka; worker -->|consumes| kafka', '', {
      from: 'worker',
      to: 'kafka',
      latency: '2ms',
    });
    assert.ok(arrived('kafka') > 100);
    assert.closeTo(arrived('worker'), arrived('kafka'), 5);
  });

  it('lets consumers of a work queue compete, and fans a topic out', () => {
    for (const [queue, fault, share] of [
      ['sqs', '', 0.5],
      ['sqs', 'crash worker1', 0.92],
      ['sns', '', 1],
    ] as const) {
      const { arrived } = simulate(`users --> api --> ${queue} --> worker1 & worker2`, fault);
      assert.closeTo(arrived('worker2') / arrived(queue), share, 0.07, `${queue} ${fault}`);
    }
  });

  it('sends every write to the database, even with a cache alongside', () => {
    const { arrived } = simulate('users --> api --> redis; api -->|writes| postgres');
    assert.closeTo(arrived('postgres') / arrived('api'), 1, 0.02);
  });

  it('retries a one-way message without blocking its sender', () => {
    const { success, arrived } = simulate(
      'users --> api --> mail',
      '',
      { from: 'api', to: 'mail', kind: 'Asynchronous', retries: '1' },
      { name: 'mail', errors: '100%' },
    );
    assert.equal(success, 1);
    assert.closeTo(arrived('mail') / arrived('api'), 2, 0.1);
  });

  it('lets <ds-link kind> override a guess, and reports an unknown kind', () => {
    const link = { from: 'api', to: 'Prometheus' };
    assert.equal(simulate('users --> api -.-> Prometheus', 'crash Prometheus', { ...link, kind: 'call' }).success, 0);
    assert.deepEqual(configure('users --> api -.-> Prometheus', { ...link, kind: 'maybe' }).warnings, ['value']);
  });

  it('infers kinds and instances', () => {
    const { config, warnings } = configure(
      'Client --> api --> Client; api --> a["Billing Service<br>(Go + MySQL)"] & w[Worker 1] & API[Web &#40EU&#41 x3] & s[(S3)]',
    );
    assert.deepEqual(warnings, []);
    assert.deepEqual(
      config.nodes.map(({ label, kind, replicas }) => `${label}: ${replicas} ${kind}`),
      [
        'Client: 1 clients',
        'api: 2 service',
        'Billing Service: 2 service',
        'Worker 1: 1 service',
        'Web (EU) x3: 3 service',
        'S3: 1 database',
      ],
    );
  });

  for (const [chart, kind] of [
    ['api --> x[Cache Database]', 'cache'],
    ['api --> x[Save totals to Redis]', 'service'],
    ['db[(Orders)] -.->|WAL| x[Debezium] --> kafka', 'service'],
    ['kafka --> x[Postgres Sink] --> db', 'service'],
    ['subgraph IoT Devices; x[Valve Controllers]; end; x --> mqtt', 'clients'],
    ['api -->|enqueue| x[(Postgres)]; worker -->|consume| x', 'queue'],
    ['api -->|enqueue| x[(Postgres)]; worker -->|consume| x; admin -->|SQL| x', 'database'],
  ] as const)
    it(`infers the kind "${kind}" for x in: ${chart}`, () =>
      assert.equal(configure(chart).config.nodes.find(({ name }) => name === 'x')!.kind, kind));

  it('separates the labels of parallel arrows', () =>
    assert.equal(
      configure('a -->|GET<br>/one| b; a -->|GET<br>/two| b; a -.->|/one| b').config.links[0]!.label,
      'GET\n/one;\n/two',
    ));

  it('reports other formats by name instead of drawing them', () => {
    const texts = {
      'Docker Compose': 'version: "3"\nservices:\n  a:\n    command: --x',
      Kubernetes: '---\napiVersion: v1',
      Graphviz: 'digraph { a -> b }',
    };
    for (const [format, text] of Object.entries(texts)) {
      const { description, problems } = readFlowchart(text);
      assert.deepEqual([description.nodes, problems.map(({ values }) => values)], [[], [{ format }]]);
    }
  });

  it('runs 60 random valid charts without a warning or a broken invariant', () => {
    const node = fc.constantFrom(
      ...'users lb app1 app2 redis db replica sqs kafka worker1 worker2 Grafana Jenkins Stripe zone'.split(' '),
    );
    const arrow = fc.constantFrom(
      '-->',
      '-->',
      '-->',
      '-.->',
      '<-->',
      '---',
      ...['consumes', 'replication', 'failover', 'writes', '10%'].map((label) => `-->|${label}|`),
    );
    const property = fc.property(
      fc.array(fc.tuple(node, arrow, node), { minLength: 1, maxLength: 16, size: 'max' }),
      node,
      (lines, target) => {
        const { config, warnings } = configure(
          `subgraph zone\napp1\napp2\nend\n${lines.map((line) => line.join(' ')).join('\n')}`,
        );
        assert.deepEqual(warnings, []);
        const commands = [{ action: 'crash', target, timeUs: 300_000, by: 'scenario' as const }];
        const state = play(new Timeline({ model: system(), config, seed: 1, commands }), 800);
        check(state, 'full');
        assert.ok(state.links.every(({ retrying, open }) => retrying >= 0 && open >= 0));
        assert.ok(diagnose(state, 800_000).length > 0);
      },
    );
    fc.assert(property, { seed: 1, numRuns: 60 });
  });
});
