import { assert } from '../../../../test/assert.ts';
import { apart } from '../../../scene/kits/polyline.ts';
import { pictureOf } from '../../../story/picture/picture-of.ts';
import '../graph/index.ts';
import { concept } from '../system.concept.ts';
import { readouts } from '../system.words.ts';
import { at, momentAt } from '../testing.ts';
import type { Setup } from '../testing.ts';

/** A system on a phone. */
function drawn(seconds: number, setup: Setup, name = 'calls') {
  const moment = momentAt(seconds, setup);
  const settings = { ...moment.settings, picture: name };
  const picture = pictureOf(concept, { ...moment, tall: true, settings } as never);
  const paints = (start: string) => picture.paints.filter(({ id }) => id.startsWith(start));
  return {
    ...picture,
    moment,
    paints,
    label: (id: string) => picture.labels.find((label) => label.id === id)?.text,
    /** The breadth of one side of an arrow, at its tail. */
    breadth(id: string): number {
      const corners = picture.paints.flatMap((paint) => (paint.id === id && paint.form === 'area' ? paint.points : []));
      return corners.length > 0 ? apart(corners[0]!, corners.at(-1)!) : 0;
    },
  };
}

describe('the calls picture', () => {
  it('draws a busy link as one arrow with its rate, as wide as its calls and red where they fail', () => {
    const { nodes, packets, label, breadth, moment } = drawn(17, { scenario: 'rate-limited' });
    assert.equal(new Set(nodes.map(({ x }) => x)).size, 3);
    assert.deepEqual(packets, []);
    const { calls } = readouts(moment);
    const [few, many] = ['shoppers>checkout', 'checkout>stripe'].map((link) => {
      assert.closeTo(parseFloat(label(`route/${link}/count`)!), calls[link]!, 0.5);
      return { good: breadth(`route/${link}/good`), bad: breadth(`route/${link}/bad`) };
    });
    assert.ok(many!.good + many!.bad > 2 * (few!.good + few!.bad));
    assert.closeTo(many!.bad / (many!.good + many!.bad), 1 - 30 / calls['checkout>stripe']!, 0.1);
  });

  it('keeps a stripe for a small share of failures, or of successes', () => {
    for (const errors of ['10%', '90%']) {
      const { breadth } = drawn(8, { flow: 'users > api', parts: { users: 'rate=200', api: `errors=${errors}` } });
      const [good, bad] = ['good', 'bad'].map((side) => breadth(`route/users>api/${side}`)) as [number, number];
      assert.ok(Math.min(good, bad) > 0.02, errors);
      assert.equal(good > bad, errors === '10%');
    }
  });

  it('keeps the rate beside the errors of an overloaded link on a phone', () => {
    const { labels } = drawn(20, { scenario: 'retry-storm' });
    const link = labels.find(({ id }) => id.endsWith('/errors'))!.link;
    assert.ok(labels.some(({ id }) => id === `route/${link}/count`));
  });

  it('outlines a crashed zone in red', () => {
    const { paints } = drawn(10, { scenario: 'lost-zone' });
    assert.deepEqual(
      paints('api/zone-').flatMap((paint) => (paint.form === 'area' && paint.edge) || []),
      ['fail', 'grid'],
    );
  });

  it('keeps only the labels that matter on a phone', () => {
    const { nodes, labels } = drawn(4, { scenario: 'breaker' });
    assert.deepEqual(
      nodes.map(({ inlay }) => inlay),
      ['users', 'web', 'catalog', 'advice'],
    );
    assert.deepEqual(
      nodes.flatMap(({ id, caption }) => (caption ? id : [])),
      ['web'],
    );
    assert.deepEqual(
      labels.map(({ link }) => link),
      ['users>web'],
    );
  });

  it('shows the duplicate queries of a stampede, or the misses that shared a fetch', () => {
    assert.equal(drawn(12, { scenario: 'cold-cache' }).label('at/postgres/waiting'), '77 duplicates');
    const { label, moment } = drawn(8, { scenario: 'cold-cache', parts: { redis: 'coalesce=' } });
    assert.equal(label('redis/fault'), '205 misses shared a fetch');
    assert.equal(readouts(moment).duplicateFetches['postgres'], 0);
  });

  it('follows single calls in a quiet system', () => {
    const seen = [2, 2.3, 2.6, 2.9].map((seconds) => drawn(seconds, { parts: { users: 'rate=2' } }));
    assert.ok(seen.some(({ packets }) => packets.length > 0));
    assert.ok(seen.every(({ breadth }) => breadth('route/users>api/good') === 0));
  });

  it('has a cell for each worker, in gold while it waits for a slow part', () => {
    const actions = [at(0, 'set', 'web > reviews', { name: 'in-flight', value: 4 })];
    const { paints, nodes, moment } = drawn(15, { scenario: 'slow-dependency', actions });
    const count = (tone: string): number => paints('web/worker-').filter((paint) => paint.tone === tone).length;
    const { busy } = moment.state.nodes[1]!;
    const { open } = moment.state.links[2]!;
    assert.ok(open > 0);
    assert.deepEqual(['warn-body', 'client', 'lane'].map(count), [open, busy - open, 16 - busy]);
    assert.equal(nodes[1]!.caption, `${open} workers\nstuck`);
  });

  it('does not count removed workers as busy', () => {
    for (const change of [
      at(15, 'scale', 'web', { replicas: 1 }),
      at(15, 'set', 'web', { name: 'workers', value: 4 }),
    ]) {
      const { nodes, moment } = drawn(15.001, { scenario: 'slow-dependency', actions: [change] });
      assert.equal(moment.state.nodes[1]!.busy, 16);
      assert.equal(nodes[1]!.caption, '8 workers\nstuck');
      assert.match(nodes[1]!.spoken!, /^8 of 8 /);
    }
  });

  it('keeps the queue of a part that drains after a scale to zero', () => {
    const actions = [at(15, 'scale', 'web', { replicas: 0 })];
    const { label, moment } = drawn(15.001, { scenario: 'slow-dependency', actions });
    assert.equal(label('at/web/waiting'), `${moment.state.nodes[1]!.waiting} waiting`);
  });

  it('shows no workers that the author did not count', () => {
    const { paints } = drawn(1, { parts: { users: 'rate=50', api: 'workers=3 time=5ms', postgres: 'time=5ms' } });
    assert.deepEqual([paints('api/worker-').length, paints('postgres/worker-').length], [6, 0]);
  });

  it('counts the tokens in a bucket', () => {
    const setup = {
      flow: 'users > api',
      parts: { users: 'rate=0', 'users > api': 'limit=2 burst=4' },
      actions: [at(0.5, 'request', undefined, { count: 6 })],
    };
    const seen = [0.4, 0.6, 1.6, 5].map((seconds) => {
      const { paints, label, moment } = drawn(seconds, setup);
      const full = paints('users>api/bucket/token-').filter(({ tone }) => tone === 'client').length;
      assert.equal(label('users>api/bucket'), `${full} of 4 tokens`);
      assert.equal(readouts(moment).tokensLeft['users>api'], full);
      return full;
    });
    assert.deepEqual(seen, [4, 0, 2, 4]);
  });

  it('draws a fan-out as many lines, with their number', () => {
    const { paints, label } = drawn(1, { parts: { users: 'rate=1', 'api > postgres': 'fan-out=200' } });
    assert.deepEqual([paints('route/api>postgres/fan-').length, label('route/api>postgres/fan')], [9, '×200']);
    assert.deepEqual(paints('route/users>api/fan-'), []);
  });
});

describe('the caching picture', () => {
  const stepsIn = ({ labels, label }: ReturnType<typeof drawn>): string[] =>
    labels.flatMap(({ id, text }) => (/^steps\/[^/]+$/.test(id) ? `${label(`${id}/number`)}. ${text}` : [])).sort();
  const steps = (scenario: string, seconds: number): string[] => stepsIn(drawn(seconds, { scenario }, 'caching'));

  it('numbers the steps of a miss, and keeps the delete that caused one', () => {
    assert.deepEqual(steps('cache-aside', 0.09), ['1. Miss', '2. Read', '3. Store', '4. Hit']);
    assert.deepEqual(steps('cache-invalidation', 0.135), ['1. Write', '2. Delete', '3. Miss', '4. Read', '5. Store']);
  });

  it('gives the latency of each link of a read-through cache, and none beside numbered steps', () => {
    const latencies = (scenario: string): string[] =>
      drawn(0.4, { scenario }, 'caching').labels.flatMap(({ id, text }) => (id.endsWith('/latency') ? text : []));
    assert.match(latencies('cdn').join(), /^10\sms,80\sms$/);
    assert.deepEqual(latencies('cache-aside'), []);
  });

  it('numbers only the later of two requests that overlap', () => {
    const both = drawn(
      0.03,
      { scenario: 'cache-aside', actions: [at(0, 'request', undefined, { count: 2 })] },
      'caching',
    );
    const texts = stepsIn(both);
    assert.equal(texts[0], '1. Miss');
    assert.equal(texts.filter((text) => text.endsWith('Miss')).length, 1);
  });
});

describe('the pictures of single requests', () => {
  it('draw a token bucket', () => {
    for (const [name, scenario, own] of [
      ['backoff', 'exponential-backoff', 'attempts/axis'],
      ['caching', 'cache-aside', 'steps/cache-0'],
    ] as const) {
      const { id } = momentAt(0, { scenario }).state.config.links[0]!;
      const { label } = drawn(0.09, { scenario, parts: { [id.replace('>', ' > ')]: 'limit=2 burst=4' } }, name);
      assert.ok(label(own), name);
      assert.match(label(`${id}/bucket`)!, /^\d of 4 tokens$/);
    }
  });
});
