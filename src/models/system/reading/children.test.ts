import { assert } from '../../../../test/assert.ts';
import { isFlowchart, readSystem, type Child, type Written } from './children.ts';
import { readFlowchart } from './flowchart/system.ts';
import { meantBy } from './sentences.ts';

const child = (localName: string, attributes: Readonly<Record<string, string>>): Child => ({
  localName,
  attributes: Object.entries(attributes).map(([name, value]) => ({ name, value })),
});
const node = (attributes: Readonly<Record<string, string>>): Child => child('ds-node', attributes);
const link = (attributes: Readonly<Record<string, string>>): Child => child('ds-link', attributes);

const calls = (written: Written): readonly string[] =>
  readSystem(written).description.nodes.map(({ name, calls: own }) =>
    [
      name,
      ...own.flatMap((together) =>
        together.map((choice) =>
          choice.map(({ to, share }) => (share === 1 ? to : `${to} ${Math.round(share * 100)}%`)).join(' | '),
        ),
      ),
    ].join(' > '),
  );
const problems = (written: Written): readonly string[] =>
  readSystem(written).problems.flatMap((problem) => {
    const meant = meantBy(problem);
    return problem.code === 'undescribed' && !meant
      ? []
      : [[problem.source, problem.code, meant].filter(Boolean).join(' ')];
  });

describe('reading a system from a page', () => {
  it("merges flow and children, with a child's calls replacing those in flow", () => {
    const flow = 'readers > API > redis';
    assert.deepEqual(calls({ flow }), ['readers > API', 'API > redis', 'redis']);
    assert.deepEqual(calls({ flow, children: [node({ name: 'api', calls: 'postgres > disk, Redis' })] }), [
      'readers > API',
      'API > postgres',
      'redis',
      'postgres > disk > redis',
      'disk',
    ]);
    assert.deepEqual(calls({ flow, children: [node({ name: 'API', calls: '' })] }), ['readers > API', 'API', 'redis']);
  });

  it('accepts both ds-* and data-ds children, and ignores global HTML attributes', () => {
    const written = [
      node({ name: 'api', id: 'x', class: 'y', workers: '4', zone: 'a b', label: 'The API', 'data-z': '1' }),
      child('div', { 'data-ds': 'node', 'data-ds-name': 'db', 'data-ds-slow-share': '1%', title: 'x' }),
      child('div', { 'data-ds': 'link', 'data-ds-from': 'API', 'data-ds-to': 'db', 'data-ds-fan-out': '9' }),
    ];
    const { description, problems: wrong } = readSystem({ flow: 'api > db', children: written });
    assert.deepEqual(wrong, []);
    const [api, db] = description.nodes;
    assert.deepEqual([api?.attributes, api?.zones, api?.label], [{ workers: '4' }, ['a', 'b'], 'The API']);
    assert.deepEqual(db?.attributes, { 'slow-share': '1%' });
    assert.deepEqual(description.links, [{ from: 'api', to: 'db', attributes: { 'fan-out': '9' } }]);
  });

  it('reports invalid input, with suggestions', () => {
    const flow = 'api > postgres';
    assert.deepEqual(problems({ flow, children: [node({ name: 'api', worker: '4' })] }), ['node attribute workers']);
    assert.deepEqual(problems({ flow, children: [node({ name: 'api', kind: 'servise' })] }), ['node kind service']);
    assert.deepEqual(problems({ flow, children: [node({ name: 'api', kind: 'nginx' })] }), []);
    assert.deepEqual(problems({ flow, children: [node({ workers: '4' })] }), ['node nameless']);
    assert.deepEqual(problems({ flow, children: [node({ name: 'api' }), node({ name: 'API' })] }), [
      'node duplicate-name',
    ]);
    assert.deepEqual(problems({ flow, children: [link({ from: 'api', to: 'postgras' })] }), [
      'link unknown-part postgres',
    ]);
    assert.deepEqual(problems({ flow, children: [link({ from: 'api' })] }), ['link missing-endpoint']);
    const misspelt = [node({ name: 'api', calls: 'postgras' }), node({ name: 'postgres' })];
    assert.deepEqual(problems({ children: misspelt }), ['calls undescribed postgres']);
    assert.deepEqual(
      problems({ children: [node({ name: 'lb', calls: 'server 1, server 2' }), node({ name: 'server 1' })] }),
      [],
    );
    assert.deepEqual(problems({ children: [node({ name: 'api', calls: 'a, , b' })] }), ['calls missing']);
    assert.deepEqual(problems({ flow, children: [node({ name: 'api', breaker: '4' })] }), ['node misplaced']);
    assert.deepEqual(problems({ flow, children: [link({ from: 'api', to: 'postgres', workers: '4' })] }), [
      'link misplaced',
    ]);
    assert.deepEqual(problems({ children: [node({ name: 'users > api' })] }), ['node path']);
    assert.deepEqual(problems({ flow: '' }), ['flow empty']);
    assert.deepEqual(problems({ flow: '', children: [node({ name: 'api' })] }), []);
  });

  it('merges several children that describe the same link, by name or label', () => {
    const written = {
      flow: 'api > postgres',
      children: [
        node({ name: 'api', label: 'Shop' }),
        link({ from: 'api', to: 'postgres', timeout: '1s' }),
        link({ from: 'Shop > postgres', retries: '2' }),
      ],
    };
    assert.deepEqual(problems(written), []);
    assert.deepEqual(readSystem(written).description.links, [
      { from: 'api', to: 'postgres', attributes: { timeout: '1s', retries: '2' } },
    ]);
    const twice = [link({ from: 'api', to: 'db', loss: '1%' }), link({ from: 'api', to: 'db', loss: '2%' })];
    assert.deepEqual(problems({ flow: 'api > db', children: twice }), ['link duplicate-attribute']);
  });

  it('parses a flowchart, and matches children to it by id or label', () => {
    const chart = readFlowchart(
      'flowchart LR\nu[Customers] --> lb{{HAProxy}}\nlb -->|90%| a1[App 1]\nlb --> a2[App 2]\nlb --> r[(Redis)]\n' +
        'subgraph eu [Europe]\na1 & a2 -->|reads| db[(Orders)]\nend\na1 ~~~ u',
    );
    const read = { chart, children: [node({ name: 'orders', workers: '5' }), link({ from: 'App 1', to: 'db' })] };
    assert.deepEqual(calls(read), ['u > lb', 'lb > r > a1 90% | a2 10%', 'a1 > db', 'a2 > db', 'r', 'db']);
    const { description, problems: wrong } = readSystem(read);
    assert.deepEqual(wrong, []);
    const orders = description.nodes.at(-1);
    assert.deepEqual(orders, {
      name: 'db',
      label: 'Orders',
      shape: 'cylinder',
      zones: ['Europe'],
      calls: [],
      attributes: { workers: '5' },
      inferred: {
        kind: 'database',
        evidence: 'shape',
        routing: 'default',
        standbyFor: undefined,
        defaults: {},
        heading: 'Orders',
        detail: '',
        isGuess: false,
        needsClients: false,
      },
    });
    assert.deepEqual(
      description.links.map(({ from, to, label = '' }) => `${from} ${to} ${label}`),
      ['u lb ', 'lb a1 90%', 'lb a2 ', 'lb r ', 'a1 db reads', 'a2 db reads'],
    );
  });

  it('connects arrows on a subgraph to its entry and exit nodes', () => {
    const chart = readFlowchart(
      'graph\nu --> edge --> web\nsubgraph edge\ndns --> cdn\nend\nsubgraph web\nw1\nw2\nend',
    );
    assert.deepEqual(calls({ chart }), ['u > dns', 'dns > cdn', 'cdn > w1 50% | w2 50%', 'w1', 'w2']);
  });

  it('derives names from multi-line labels, and infers kinds from every line', () => {
    const { nodes } = readFlowchart(
      'graph\na[Shop] --> b[("Cache<br/>Redis")] --> c["Subscriptions<br/>PostgreSQL 16, EU"]',
    ).description;
    assert.deepEqual(
      nodes.map(({ label, inferred }) => [label, inferred?.kind]),
      [
        ['Shop', 'clients'],
        ['Cache Redis', 'cache'],
        ['Subscriptions', 'database'],
      ],
    );
  });

  it('distinguishes a flowchart from a flow', () => {
    assert.ok(isFlowchart('\n graph TD\n a --> b') && isFlowchart('---\ntitle: x\n---\nflowchart LR'));
    assert.ok(
      isFlowchart('GRAPH TD\na --> b') && isFlowchart('```mermaid\ngraph TD') && !isFlowchart('Graph API > db'),
    );
    assert.ok(!isFlowchart('graphql > api') && !isFlowchart('graph > api') && !isFlowchart('readers > api'));
  });
});
