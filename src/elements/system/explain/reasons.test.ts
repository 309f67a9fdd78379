/**
 * Checks each reason against the chart as it was written. The generator knows what every word stands for, so the checks
 * share no code with the rules.
 */
import fc from 'fast-check';
import { assert } from '../../../../test/assert.ts';
import type { Kind, LinkKind } from '../../../models/system/config.ts';
import type { Evidence, NodeEvidence, RoutingEvidence } from '../../../models/system/configuration/description.ts';
import { systemConfig } from '../../../models/system/configuration/index.ts';
import { readSystem } from '../../../models/system/reading/children.ts';
import { readFlowchart } from '../../../models/system/reading/flowchart/system.ts';
import { strings } from '../../../languages/en/explain.ts';
import { addDefaults, translator } from '../../../story/text/strings.ts';
import { linkGuesses, partGuesses } from './guesses.ts';
import type { Named } from './guesses.ts';

addDefaults('en', strings);

/** Each node, and what a reader can tell from it. */
const nodes: Readonly<Record<string, readonly [text: string, ...traits: string[]]>> = {
  a: ['[Users]', 'clients'],
  b: ['[Mobile App]', 'clients', 'device'],
  c: ['[Browser]', 'clients'],
  d: ['[Till]'],
  e: ['[Pricing]'],
  f: ['[Menu API]', 'service'],
  g: ['[API Gateway]', 'service', 'router'],
  h: ['[Token Check]', 'check'],
  i: ['[Scan Worker 1]', 'service', 'instance'],
  j: ['[Scan Worker 2]', 'service', 'instance'],
  k: ['[Redis]', 'cache'],
  l: ['[(Orders)]', 'cylinder'],
  m: ['[Postgres]', 'database'],
  n: ['[Failover Replica]', 'copy', 'standby'],
  o: ['[Kafka]', 'queue', 'topic'],
  p: ['[Job Queue]', 'queue'],
  q: ['[Orders DLQ]', 'queue', 'dead-letters'],
  r: ['[Stripe]', 'external'],
  s: ['[Mail Provider]', 'external', 'notifier'],
  t: ['[S3 Bucket]', 'external', 'files'],
  u: ['[Prometheus]', 'monitor'],
  v: ['[Jenkins]', 'tooling'],
  w: ['[Schema Registry]', 'setup'],
  x: ['[Cron]', 'scheduled'],
  y: ['[Data Volume]', 'database', 'disk'],
  z: ['[Ledger<br>MySQL]', 'remark'],
  ab: ['[Web UI]', 'clients'],
  ac: ['[Grafana Dashboard]', 'monitor'],
  ad: ['[Redis Broker]', 'queue'],
  ae: ['[Cart Oracle Service]', 'service'],
  aa: ['[Picker]', 'subgraph'],
};

/** Each label, and the kinds of link that it can stand for. */
const labels: Readonly<Record<string, readonly string[]>> = {
  consumes: ['async'],
  enqueue: ['async'],
  triggers: ['async', 'event'],
  replication: ['replication'],
  failover: ['call'],
  writes: ['call'],
  metrics: ['telemetry'],
  optional: ['optional'],
  deploy: ['drawn'],
  runs: ['drawn'],
  grants: [],
  response: [],
  push: [],
  '/menu': [],
  '1. step': [],
  '10%': [],
};

interface Written {
  readonly from: string;
  readonly line: string;
  readonly label: string;
  readonly to: string;
}

const textOf = (arrows: readonly Written[]): string =>
  [
    'flowchart LR',
    ...arrows.map(
      ({ from, line, label, to }) => `${from}${nodes[from]![0]} ${line}${label && `|${label}|`} ${to}${nodes[to]![0]}`,
    ),
    arrows.some(({ from, to }) => from === 'aa' || to === 'aa') ? 'subgraph Background Services\naa\nend' : '',
  ].join('\n');

function systemOf(sources: { readonly chart: string } | { readonly flow: string }): Named {
  const read = 'chart' in sources ? { chart: readFlowchart(sources.chart) } : sources;
  const system = systemConfig(readSystem({ ...read, children: [] }).description);
  return { ...system, text: translator('en'), nameOf: (id) => id };
}

const has = (id: string, ...traits: string[]): boolean => traits.some((trait) => nodes[id]?.includes(trait));

/** What must be true of a chart for each reason. */
function claimsAbout(written: readonly Written[], { config, source }: Named) {
  // Either end of a two-way arrow may be taken for its start.
  const arrows = written.map((arrow) => {
    const { from, line, to } = arrow;
    const [ahead, back] = [`${from}>${to}`, `${to}>${from}`].map((id) => source.links.get(id)?.inferred);
    const isTurned = ahead?.lines.some(({ heads }) => heads === 'both') ? ahead.isReversed : !back?.isReversed;
    return line === '<-->' && isTurned ? { ...arrow, from: to, to: from } : arrow;
  });
  const kindOf = (id: string): Kind => config.nodes.find((node) => node.id === id)!.kind;
  const links = config.links.map((link) => ({
    from: config.nodes[link.from]!.id,
    to: config.nodes[link.to]!.id,
    kind: link.kind ?? 'call',
  }));
  const into = (id: string) => arrows.filter(({ from, to }) => to === id && from !== id);
  const outOf = (id: string) => arrows.filter(({ from, to }) => from === id && to !== id);
  const between = (a: string, b: string) =>
    arrows.filter(({ from, to }) => (from === a && to === b) || (from === b && to === a));
  const isCalled = (id: string): boolean => links.some(({ to, kind }) => to === id && kind !== 'drawn');
  const isStore = (id: string): boolean => ['cache', 'database', 'queue'].includes(kindOf(id)) || has(id, 'files');
  const isOperations = (id: string): boolean => has(id, 'monitor', 'tooling');
  const isDotted = ({ line }: Written): boolean => line === '-.->';
  const targets = (id: string) => links.flatMap(({ from, to }) => (from === id ? to : []));
  function leads(from: string, to: string, all: readonly Pick<Written, 'from' | 'to'>[] = arrows): boolean {
    const seen = new Set([from]);
    for (const id of seen) for (const each of all) if (each.from === id) seen.add(each.to);
    return seen.has(to);
  }
  const part: Record<NodeEvidence, (id: string, kind: Kind) => boolean> = {
    name: (id, kind) => has(id, kind),
    label: (id, kind) => has(id, 'remark') && kind === 'database',
    shape: (id, kind) => has(id, 'cylinder') && kind === 'database',
    subgraph: (id) => has(id, 'subgraph'),
    jobs: (id) => into(id).some(({ label }) => label === 'enqueue'),
    'job-source': (id) => has(id, 'cache', 'copy') && into(id).length > 1,
    replication: (id) =>
      has(id, 'copy') || arrows.some(({ from, to, label }) => [from, to].includes(id) && label === 'replication'),
    uncalled: (id) => outOf(id).length > 0 && !isCalled(id),
    loop: (id) => into(id).some(({ from }) => leads(id, from)),
    pushed: (id) => has(id, 'clients') && into(id).length > 0 && outOf(id).length > 0,
    peer: (id) => outOf(id).every(({ to }) => into(to).some(({ from }) => from !== id && kindOf(from) === 'clients')),
    reads: (id) => outOf(id).length === 0 && into(id).length > 0,
    called: isCalled,
    inner: (id) => has(id, 'clients') && into(id).length > 0,
    silent: (id) => has(id, 'clients') && outOf(id).length === 0,
    aside: (id) => !isCalled(id) && outOf(id).length > 0,
    setup: (id) =>
      has(id, 'setup') || outOf(id).every(({ to }) => between(id, to).some(({ label }) => label === 'grants')),
    host: (id) => outOf(id).every(({ to }) => between(id, to).some(({ label }) => label === 'runs')),
    operations: isOperations,
    operated: (id) => [...into(id), ...outOf(id)].some(({ from, to }) => isOperations(from) || isOperations(to)),
    scheduled: (id) => has(id, 'scheduled'),
    worker: (id) => outOf(id).some(({ to }) => isStore(to)),
    default: (id) => !has(id, 'clients', 'cache', 'database', 'queue', 'external', 'cylinder'),
  };
  const link: Record<Evidence, (from: string, to: string, kind: LinkKind) => boolean> = {
    default: (from, to) =>
      between(from, to).some((each) => !isDotted(each) && !labels[each.label]?.some((kind) => kind === 'optional')),
    style: (from, to) => between(from, to).some(isDotted),
    message: (from, to) =>
      between(from, to).some((each) => isDotted(each) && (kindOf(to) === 'queue' || each.label === 'triggers')),
    label: (from, to, kind) => between(from, to).some(({ label }) => labels[label]?.includes(kind)),
    subgraph: (_, to) => has(to, 'subgraph'),
    response: (from, to) => kindOf(to) === 'clients' && leads(to, from),
    cycle: (from, to) =>
      leads(
        to,
        from,
        links.filter(({ kind }) => kind !== 'drawn'),
      ),
    'to-clients': (_, to) => kindOf(to) === 'clients',
    self: (from, to) => from === to,
    peers: (from, to) => has(from, 'instance') && has(to, 'instance'),
    entry: (from) => kindOf(from) === 'clients' || has(from, 'router'),
    'only-way': (_, to) => has(to, 'router') && new Set(into(to).map(({ from }) => from)).size === 1,
    'from-tooling': (from) => has(from, 'tooling'),
    'to-tooling': (_, to) => has(to, 'tooling'),
    'from-monitor': (from) => has(from, 'monitor'),
    'to-monitor': (_, to) => has(to, 'monitor'),
    'only-operations': (from, to) =>
      isOperations(from) || isOperations(to) || between(from, to).some(({ label }) => label === 'deploy'),
    setup: (_, to) => has(to, 'setup'),
    'dead-letters': (_, to) => has(to, 'dead-letters'),
    delivery: (from) => kindOf(from) === 'queue',
    consumer: (from, to) => kindOf(from) === 'queue' && into(to).every(isDotted) && into(from).length > 1,
    'job-source': (from, to) => isStore(from) && into(to).every((each) => isDotted(each) || isOperations(each.from)),
    feed: isStore,
    read: (from, to) => isStore(to) && into(from).some((each) => each.from !== to),
    'data-flow': (from, to) => into(from).some((each) => each.from === to),
    copy: (_, to) => has(to, 'copy', 'instance'),
    disk: (_, to) => has(to, 'disk'),
    standby: (from, to) => has(to, 'standby') || between(from, to).some(({ label }) => label === 'failover'),
    'standby-route': (_, to) => has(to, 'standby'),
    device: (_, to) => has(to, 'clients'),
    notifier: (from, to) =>
      (has(to, 'notifier') || between(from, to).some(({ label }) => label === 'push')) && outOf(from).length > 1,
    opposite: () => false,
  };
  const routing: Record<RoutingEvidence, (id: string) => boolean> = {
    clients: (id) => kindOf(id) === 'clients',
    router: (id) => has(id, 'router'),
    origins: (id) => kindOf(id) === 'cache',
    routes: (id) => outOf(id).some(({ label }) => label === '/menu'),
    shares: (id) => [...outOf(id), ...into(id)].some(({ label }) => label === '10%'),
    steps: (id) => kindOf(id) === 'clients' && outOf(id).filter(({ label }) => label === '1. step').length > 1,
    subgraphs: () => false,
    checks: (id) => has(id, 'router') && targets(id).some((to) => has(to, 'check') || into(to).length > 2),
    'one-route': (id) => has(id, 'router'),
    providers: (id) => targets(id).filter((to) => kindOf(to) === 'external').length > 1,
    alike: (id) =>
      targets(id).some(
        (to) =>
          has(to, 'instance', 'standby') ||
          between(id, to).some(({ label }) => label === 'failover') ||
          links.some((each) => each.to === to && each.kind === 'replication'),
      ),
    queue: (id) => kindOf(id) === 'queue',
    topic: (id) => has(id, 'topic'),
    unlike: (id) => kindOf(id) === 'queue' && !has(id, 'topic'),
    default: (id) => !has(id, 'router') && kindOf(id) !== 'queue',
  };
  return { part, link, routing };
}

describe('the reasons for guesses', () => {
  it('are true of 400 random flowcharts', () => {
    const arrow = (ids: readonly string[]) =>
      fc.record({
        from: fc.constantFrom(...ids),
        line: fc.constantFrom('-->', '-->', '-->', '-->', '-.->', '<-->'),
        label: fc.oneof({ weight: 2, arbitrary: fc.constant('') }, fc.constantFrom(...Object.keys(labels))),
        to: fc.constantFrom(...ids),
      });
    const charts = fc
      .subarray(Object.keys(nodes), { minLength: 4, maxLength: 9 })
      .chain((ids) => fc.array(arrow(ids), { minLength: 1, maxLength: 10, size: 'max' }));
    const seen = new Set<string>();
    const property = fc.property(charts, (arrows) => {
      const system = systemOf({ chart: textOf(arrows) });
      const { config, source, text } = system;
      const claims = claimsAbout(arrows, system);
      const check = (subject: string, reason: string, expected: string, isTrue: boolean): void => {
        seen.add(expected.replace(/\b(?:[a-z]|a[a-e])\b/g, ''));
        assert.ok(reason.endsWith(expected) && isTrue, `${subject}: ${reason}\n${textOf(arrows)}`);
      };
      config.nodes.forEach(({ id, kind }, at) => {
        const { evidence, routing } = source.nodes.get(id)!.inferred ?? {};
        for (const { about, reason } of partGuesses(system, at))
          if (about === 'part') check(id, reason, text(`explain.part.${evidence!}`), claims.part[evidence!](id, kind));
          else if (about === 'routing')
            check(id, reason, text(`explain.routing.${routing!}`), claims.routing[routing!](id));
      });
      config.links.forEach(({ id, kind = 'call' }, at) => {
        const [from = '', to = ''] = id.split('>');
        const evidence = source.links.get(id)?.inferred?.evidence;
        for (const { about, reason } of linkGuesses(system, at))
          if (about === 'link')
            check(id, reason, text(`explain.link.${evidence!}`, { from, to }), claims.link[evidence!](from, to, kind));
      });
    });
    fc.assert(property, { seed: 1, numRuns: 400, includeErrorInReport: true });
    assert.ok(seen.size > 45, `only ${seen.size} reasons were checked`);
  });

  for (const [flow, id, expected] of [
    ['users > mobile app > api', 'mobile app', 'It could be a client, but requests or messages are sent to it.'],
    ['till > pricing; pricing > till', 'till', 'Arrows lead out of it, and nothing calls it.'],
    ['users > price oracle service', 'price oracle service', 'Its name suggests this.'],
  ] as const)
    it(`say of ${id} in "${flow}": ${expected}`, () => {
      const system = systemOf({ flow });
      const at = system.config.nodes.findIndex((node) => node.name === id);
      assert.equal(partGuesses(system, at)[0]!.reason, expected);
    });

  it('say why an arrow is reversed', () => {
    const system = systemOf({ chart: 'flowchart LR\nusers --> api; db --> api' });
    const { reason } = linkGuesses(system, 1).find(({ about }) => about === 'direction')!;
    assert.equal(reason, 'db stores data, and other parts point at api, so api reads it.');
  });

  it('name only the calls that a cache saves', () => {
    const system = systemOf({ chart: 'flowchart LR\nusers --> api --> redis & postgres & pricing' });
    const { reason } = partGuesses(system, 1).find(({ about }) => about === 'routing')!;
    assert.match(reason, /^Each request goes to postgres \(after a cache miss\) and pricing\./);
  });
});
