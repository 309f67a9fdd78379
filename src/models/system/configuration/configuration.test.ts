/**
 * Tests how a description becomes a configuration: defaults, cache-aside and read-through, cycles, limits and error
 * messages.
 */
import { assert } from '../../../../test/assert.ts';
import type { SystemConfig } from '../config.ts';
import type { LinkDescription } from './description.ts';
import { readFlow } from '../reading/flow.ts';
import { problemMessage } from './advice.ts';
import type { Configured } from './index.ts';
import { systemConfig } from './index.ts';
import { busiest } from './load.ts';

type Attributes = Readonly<Record<string, Readonly<Record<string, string>>>>;

const read = (flow: string, attributes: Attributes = {}, links: readonly LinkDescription[] = []): Configured =>
  systemConfig({
    nodes: readFlow(flow).nodes.map((node) => ({ ...node, attributes: attributes[node.name] ?? {} })),
    links,
  });

const told = ({ problems }: Configured): readonly string[] =>
  problems.map((each) => `${each.place}: ${problemMessage(each)}`);

/** Formats a part's steps: `?` marks a cache lookup, and `!` a call after a miss. */
function stepsOf({ nodes, links }: SystemConfig, id: string): string {
  const signs = { always: '', lookup: '?', miss: '!' } as const;
  return nodes
    .find((node) => node.id === id)!
    .steps.map(
      ({ when, choices }) =>
        choices.map((options) => options.map(({ link }) => nodes[links[link]!.to]!.id).join('|')).join('+') +
        signs[when],
    )
    .join(', ');
}

describe('The configuration of a system', () => {
  it('looks up caches first and calls databases only on a miss, regardless of the written order', () => {
    for (const flow of [
      'users > api > redis, postgres',
      'users > api > postgres, redis',
      'users > api > postgres + redis',
    ])
      assert.equal(stepsOf(read(flow).config, 'api'), 'redis?, postgres!', flow);
    assert.equal(
      stepsOf(read('users > api > auth, redis + stripe, memcached, postgres').config, 'api'),
      'auth, stripe, redis?, memcached?, postgres!',
    );
  });

  it('skips cache-aside for a link marked always, and for a read-through cache', () => {
    const always = [{ from: 'api', to: 'postgres', attributes: { always: '' } }];
    assert.equal(stepsOf(read('users > api > redis, postgres', {}, always).config, 'api'), 'redis?, postgres');
    assert.equal(stepsOf(read('users > api > redis > postgres').config, 'api'), 'redis');
  });

  it('picks a default rate that does not overload long chains or wide fan-outs', () => {
    const chain = Array.from({ length: 40 }, (_, at) => `part ${at}`).join(' > ');
    for (const flow of [chain, 'users > web > a, b, c, d, e, f, g', 'users > a + b + c; a > db; b > db; c > db', 'x']) {
      const { config, problems } = read(flow);
      assert.deepEqual(problems, []);
      const { rate } = config.nodes.find(({ kind }) => kind === 'clients')!;
      assert.ok(rate > 0 && busiest(config) * rate < 0.7, `${flow}: ${rate} a second`);
    }
  });

  it('adds clients in front of every uncalled part if there are none', () => {
    const { config } = read('api > postgres; worker > postgres');
    assert.equal(config.nodes[0]!.kind, 'clients');
    assert.equal(stepsOf(config, 'clients'), 'api|worker');
    assert.equal(read('users > api').config.nodes.length, 2);
  });

  it('keeps a link that closes a cycle, but routes no requests over it', () => {
    const cycle = read('users > a > b > c > a');
    assert.deepEqual(told(cycle), ['c > a: This call creates a cycle. It is drawn, but carries no requests.']);
    assert.equal(cycle.config.links.filter(({ closesCycle }) => closesCycle).length, 1);
    assert.equal(stepsOf(cycle.config, 'c'), '');
    assert.equal(told(read('a > a')).length, 1);
    const asked = read('users > api > phone', { phone: { kind: 'clients' } });
    assert.deepEqual(
      asked.problems.map(({ code }) => code),
      ['clients'],
    );
    assert.equal(stepsOf(asked.config, 'api'), '');
  });

  it('is limited to 48 parts and 128 links, and reports the excess', () => {
    const names = Array.from({ length: 49 }, (_, at) => `p${at}`);
    const { config, problems } = read(names.join(' > '));
    assert.equal(config.nodes.length, 48);
    assert.deepEqual(
      problems.map(({ place, code }) => [place, code]),
      [['p48', 'parts']],
    );
    const many = read(
      `u > ${names.slice(0, 46).join(' + ')}; ${names
        .slice(0, 12)
        .map((name) => `${name} > ${names.slice(12, 24).join(' + ')}`)
        .join('; ')}`,
    );
    assert.equal(many.config.links.length, 128);
    assert.ok(many.problems.some(({ code }) => code === 'links'));
  });

  it('reports each mistake with its part, attribute and fallback, and keeps the valid attributes', () => {
    const wrong = read(
      'readers > api',
      { readers: { rate: '1000000000' }, api: { workers: 'many', ttl: '5s', colour: 'red', time: '9ms' } },
      [
        { from: 'api', to: 'nobody', attributes: {} },
        { from: 'api', to: 'readers', attributes: {} },
      ],
    );
    assert.deepEqual(told(wrong), [
      'readers: rate must be 0–10000. Using 10000.',
      'api: workers must be 1–10000. Using 4.',
      'api: ttl only applies to cache.',
      'api: Unknown attribute colour.',
      'api > nobody: There is no part nobody.',
      'api > readers: readers calls api, not the other way round. Swap from and to.',
    ]);
    assert.equal(wrong.config.nodes[1]!.timeUs, 9000);
  });

  it('reports misplaced, ineffective and out-of-range attributes', () => {
    const wrong = read('users > api > db', {
      users: { rate: '2e3', users: '10' },
      api: { timeout: '1s', workers: '1e9', time: '2h' },
    });
    assert.deepEqual(told(wrong), [
      'api: timeout must be set on <ds-link from="api" to="…">.',
      'api: workers must be 1–10000. Using 10000.',
      'api: time must be 0ms–1h. Using 1h.',
      'users: rate has no effect when users is set.',
    ]);
    const zoned = systemConfig({
      nodes: [
        { name: 'users', zones: [], calls: [[[{ to: 'db', share: 1 }]]], attributes: {} },
        { name: 'db', zones: ['a', 'b'], calls: [], attributes: {} },
      ],
      links: [],
    });
    assert.deepEqual(told(zoned), ['db: There are more zones than replicas, so b has none. Write replicas="2".']);
    assert.deepEqual(told(read('users')), ['users: This part is not connected. Write > between caller and callee.']);
  });

  it('treats a back edge as a response, so the first caller is still inferred as clients', () => {
    const { config } = read('user > auth; auth > user; user > api');
    assert.deepEqual(
      config.nodes.map(({ name, kind }) => `${name} ${kind}`),
      ['user clients', 'auth service', 'api service'],
    );
  });

  it('is empty for an empty description', () => {
    assert.deepEqual(read('').config, { nodes: [], links: [] });
  });
});
