import { drawMarks } from '../../../story/picture/picture-of.ts';
import { assert } from '../../../../test/assert.ts';
import { PictureBuilder } from '../../../scene/picture.ts';
import { concept } from '../system.concept.ts';
import { at, momentAt } from '../testing.ts';
import type { Setup } from '../testing.ts';

/** A picture of users who call an API. */
function drawn(picture: string, seconds: number, setup: Setup, usPerViewingMs = 1000) {
  const moment = momentAt(seconds, { flow: 'users > api', ...setup });
  const builder = new PictureBuilder();
  drawMarks(concept, { ...moment, usPerViewingMs, settings: { ...moment.settings, picture } } as never, builder);
  const { solids, labels, nodes } = builder.picture();
  return {
    state: moment.state,
    caption: nodes[1]!.caption,
    solids: (part: string) => solids.filter(({ id }) => id.includes(part)),
    label: (end: string) => labels.find(({ id }) => id.includes(end))?.text,
  };
}

describe('a burst of requests', () => {
  it('leaves its responses once it is over', () => {
    const setup = {
      parts: { users: 'rate=0', 'users > api': 'latency=300ms' },
      actions: [at(0, 'request', undefined, { count: 20 })],
    };
    const served = [0.4, 3].map((seconds) => drawn('retries', seconds, setup).label('/served'));
    assert.deepEqual(served, [undefined, '20 served']);
  });
});

describe('the tickets of a system', () => {
  const parts = { users: 'rate=30', api: 'replicas=1 workers=4 time=200ms queue=4', 'users > api': 'latency=100ms' };

  it('show each request once, numbered in the order that they were made, and red only if refused', () => {
    let refused = 0;
    for (let seconds = 0.15; seconds < 3; seconds += 0.07) {
      const { state, solids, label, caption } = drawn('queueing', seconds, { parts }, 150);
      const tickets = solids('/ticket-');
      const numbers = tickets.map(({ text }) => Number(text));
      assert.equal(new Set(numbers).size, state.open);
      assert.equal(numbers.length, state.open);
      assert.ok(numbers.every((number) => Number.isInteger(number) && number >= 1 && number <= state.outcomes.asked));
      const { waiting, busy } = state.nodes[1]!;
      assert.equal(new Set(tickets.flatMap(({ moves, x, z }) => (moves ? [] : `${x} ${z}`))).size, waiting + busy);
      assert.equal(label('/line'), waiting > 0 ? `${waiting} waiting` : undefined);
      assert.equal(caption, '4 slots');
      const red = tickets.filter(({ role }) => role === 'fail').length;
      assert.equal(red, state.nodes[1]!.meter.refused - state.outcomes.refused);
      assert.equal(label('/refused') !== undefined, red > 0);
      refused += red;
    }
    assert.ok(refused > 0);
  });

  it('start again at 1 after 99', () => {
    const numbers = drawn('queueing', 8, { parts }, 150)
      .solids('/ticket-')
      .map(({ text }) => Number(text));
    assert.ok(numbers.length > 4 && numbers.every((number) => number >= 1 && number <= 99));
  });

  it('give way to streams when they are too quick to follow', () => {
    assert.deepEqual(drawn('queueing', 2, { parts }).solids('/ticket-'), []);
  });

  it('travel as a bundle when they are sent at the same instant', () => {
    const setup = {
      parts: { ...parts, users: 'rate=0 retries=1 backoff=1s' },
      actions: [at(0.1, 'request', undefined, { count: 30 })],
    };
    assert.deepEqual(
      [0.15, 1.35].map((seconds) => drawn('queueing', seconds, setup, 150).label('/bundle-')),
      ['30 at once', '22 retry at once'],
    );
  });

  it('explain a wave of retries only if they were refused and wait equally long', () => {
    const causeWith = (users: string, api = parts.api) => {
      const setup = {
        parts: { ...parts, api, users: `rate=0 retries=1 backoff=1s ${users}` },
        actions: [at(0.1, 'request', undefined, { count: 30 })],
      };
      return [1.35, 1.65].flatMap((seconds) => drawn('queueing', seconds, setup, 150).label('/before') ?? []);
    };
    assert.deepEqual(causeWith(''), ['Rejected']);
    assert.deepEqual(
      [causeWith('jitter=500ms'), causeWith('timeout=500ms', 'replicas=1 workers=4 time=5s queue=40')],
      [[], []],
    );
  });

  it('lie beside their sender while they wait to be retried', () => {
    const setup = {
      parts: { ...parts, users: 'rate=0 retries=2 backoff=1s jitter=500ms' },
      actions: [at(0.1, 'request', undefined, { count: 30 })],
    };
    const counts = [0.15, 0.5, 1.4, 1.7, 2.5, 9].map((seconds) => {
      const { state, label } = drawn('queueing', seconds, setup, 150);
      const count = state.open - state.calls.size;
      assert.equal(label('/backoff'), count > 0 ? `${count} waiting to retry` : undefined);
      return count;
    });
    assert.deepEqual([counts[0], counts[1], counts.at(-1)], [0, 22, 0]);
  });
});

describe('a part that is down', () => {
  const crashed = (link: string, ...more: ReturnType<typeof at>[]) =>
    drawn('capacity', 6, {
      parts: { users: 'rate=500 retries=2', 'users > api': link },
      actions: [at(1, 'crash', 'api'), ...more],
    });

  it('has attempts bounce off it, and the route counts them', () => {
    const { solids, label } = crashed('latency=20ms');
    assert.ok(solids('/calls-').length > 1 && solids('/bounce-').length > 1);
    assert.equal(label('/count'), '1,470/s');
  });

  it('has none after it recovers, or behind a cut', () => {
    assert.deepEqual(crashed('latency=20ms', at(5.9, 'recover', 'api')).solids('/bounce-'), []);
    assert.deepEqual(crashed('latency=20ms', at(2, 'cut', 'users > api')).solids('/bounce-'), []);
  });
});

describe('a queue that has gone', () => {
  const parts = { users: 'rate=140 timeout=1s retries=3', api: 'replicas=1 workers=4 time=20ms queue=300' };
  const actions = [at(1, 'slow', 'api', { factor: 4 }), at(6, 'slow', 'api', { factor: 1 })];
  const shedding = { parts, actions: [...actions, at(10, 'set', 'api', { name: 'shed', value: 'codel' })] };

  it('leaves its outline for ten seconds, and a bin with what was shed', () => {
    const { state, label } = drawn('overload', 16, shedding);
    assert.equal(label('/cleared'), 'About 300\nwaited here');
    assert.equal(label('/bin'), `${state.monitor.parts[1]!.shed} shed so far`);
    const calm = { parts: { ...parts, users: 'rate=140 timeout=1s retries=0' }, actions };
    assert.deepEqual(
      [14, 24].map((seconds) => drawn('overload', seconds, calm).label('/cleared')),
      ['About 300\nwaited here', undefined],
    );
  });

  it('is not drawn while the queue is still there', () => {
    const { label } = drawn('overload', 16, { parts, actions });
    assert.deepEqual([label('/cleared'), label('/bin')], [undefined, undefined]);
  });
});
