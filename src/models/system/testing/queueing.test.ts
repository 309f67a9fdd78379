/**
 * Checks waits, rejections, retries and hit ratios against theory. For all cases and longer runs, use `npm run
 * test:deep -- theory`.
 */
import { assert } from '../../../../test/assert.ts';
import { vectors } from '../../../../test/vectors.ts';
import { Stream } from '../../kernel/random.ts';
import { meterAt } from '../measures/meters.ts';
import { compare, measure } from './queueing.ts';
import type { QueueingCase } from './queueing.ts';
import { configOf, run } from '../../../../test/models/system.ts';
import { textbook } from './textbook.ts';

/** Cases whose means converge quickly, with the number of requests that they need. */
const quick: readonly (readonly [at: number, requests: number])[] = [
  [0, 60_000],
  [5, 60_000],
  [12, 60_000],
  [14, 20_000],
  [18, 20_000],
  [21, 60_000],
  [27, 60_000],
  [30, 20_000],
];

describe("A system's queueing behaviour", () => {
  it('matches theory for waits, rejections, retries and hit ratios', async () => {
    const { cases } = await vectors<{ readonly cases: readonly QueueingCase[] }>('queueing.json');
    for (const [at, requests] of quick) assert.equal(compare(cases[at]!, measure(cases[at]!, requests, 7)), null);
    for (const kind of ['closed network', 'token bucket', 'wasted work', 'circuit breaker']) {
      const each = textbook.find((one) => one.kind === kind)!;
      assert.equal(compare(each, measure(each, 60_000, 7)), null);
    }
  });

  it('matches the Kiefer–Wolfowitz recursion for total wait, to the microsecond', () => {
    const [workers, meanUs] = [4, 10_000];
    const simulation = run(
      configOf(
        {
          clients: { rate: '380', timeout: 'never', calls: 'part' },
          part: { kind: 'service', replicas: '1', workers: String(workers), queue: '1000000', time: `${meanUs}us` },
        },
        { 'clients > part': { latency: '0' } },
      ),
      5,
    );
    simulation.runTo(60_000_000);
    const { started, waited } = meterAt(simulation.state.nodes[1]!, simulation.nowUs);
    // The recursion from J. Kiefer and J. Wolfowitz, "On the theory of queues with many servers", 1955, on the same
    // random streams.
    const arrivals = Stream.named(5, 'clients');
    const work = Stream.named(5, 'part');
    const free = new Array<number>(workers).fill(0);
    let [now, sum] = [0, 0];
    for (let count = 0; count < started; count += 1) {
      now += Math.round(arrivals.exponential(1_000_000 / 380));
      const first = free.indexOf(Math.min(...free));
      const from = Math.max(now, free[first]!);
      sum += from - now;
      free[first] = from + Math.max(1, Math.round(work.exponential(meanUs)));
    }
    assert.ok(started > 20_000 && waited > 0);
    assert.equal(waited, sum);
  });
});
