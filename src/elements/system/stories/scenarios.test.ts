/** Checks that each incident emerges from the simulation, and ends for the reason that its scenario gives. */
import { assert } from '../../../../test/assert.ts';
import type { PartReadouts } from '../../../models/system/measures/readouts.ts';
import { partFor, partReadouts, systemReadouts } from '../../../models/system/measures/readouts.ts';
import { systemScenarios } from './scenarios.ts';
import { play, scenarioRun, successWithin } from '../../../../test/models/system.ts';
import type { Running } from '../../../../test/models/system.ts';

const at = (running: Running, name: string): PartReadouts =>
  partReadouts(running.state, partFor(running.state, name), running.nowUs);

const above = (value: number | null, least: number, what: string): void =>
  assert.ok(value !== null && value > least, `${what}: ${value}, not above ${least}`);
const below = (value: number | null, most: number, what: string): void =>
  assert.ok(value !== null && value < most, `${what}: ${value}, not below ${most}`);

describe('System scenarios', () => {
  it('include the presets and `none`, and each `stillMs` falls within its figure or a note', () => {
    assert.deepEqual(
      [...systemScenarios.keys()].sort(),
      [
        'default',
        'cold-cache',
        'retry-storm',
        'slow-dependency',
        'tail-at-scale',
        'queue-absorbs',
        'rate-limited',
        'breaker',
        'lost-zone',
        'load-shedding',
        'thundering-herd',
        'back-pressure',
        'cache-aside',
        'cache-invalidation',
        'cdn',
        'exponential-backoff',
        'none',
      ].sort(),
    );
    for (const [name, { stillMs, figure, notes = [] }] of systemScenarios)
      assert.ok(
        figure
          ? stillMs >= figure.openMs && stillMs <= figure.endMs
          : name === 'none' || notes.some(({ fromMs, untilMs }) => stillMs >= fromMs && stillMs < untilMs),
        name,
      );
  });

  it('default: the lunchtime surge more than doubles utilization, but over 99.9% of requests succeed', () => {
    const run = scenarioRun('default');
    play(run, 7000);
    const morning = at(run, 'shop').utilisation;
    above(successWithin(run, 8000, 19_000), 0.999, 'answered at lunchtime');
    above(at(run, 'shop').utilisation, 2 * (morning ?? 1), 'busy at lunchtime');
  });

  it('cold-cache: a flush drops success below 20% for seconds, but it stays above 99.9% with coalescing', () => {
    const run = scenarioRun('cold-cache');
    above(successWithin(run, 3000, 6000), 0.999, 'warm');
    below(successWithin(run, 9000, 14_000), 0.2, 'flushed');
    above(successWithin(run, 22_000, 30_000), 0.999, 'warm again');
    const before = run.state.nodes[3]!.meter.arrived;
    above(successWithin(run, 30_000, 38_000), 0.999, 'flushed with coalesce');
    const { keys } = run.config.nodes[2]!;
    below(run.state.nodes[3]!.meter.arrived - before, keys + 1, 'fetches');
  });

  it('retry-storm: the overload outlives its trigger by a minute, but ends when retries are disabled', () => {
    const calm = scenarioRun('retry-storm', ({ action }) => action !== 'slow');
    above(successWithin(calm, 0, 39_000), 0.999, 'the same load without a trigger');
    const left = scenarioRun('retry-storm', ({ action }) => action !== 'set');
    below(successWithin(left, 60_000, 90_000), 0.05, 'a minute after the trigger, with nobody who intervenes');
    for (let seed = 1; seed <= 6; seed += 1) {
      const run = scenarioRun('retry-storm', () => true, seed);
      below(successWithin(run, 20_000, 40_000), 0.05, `after the trigger, seed ${seed}`);
      above(successWithin(run, 50_000, 54_000), 0.999, `without retries, seed ${seed}`);
    }
  });

  it("slow-dependency: web's workers are exhausted and most requests fail, until a bulkhead is added", () => {
    const run = scenarioRun('slow-dependency');
    below(successWithin(run, 12_000, 24_000), 0.3, 'success');
    above(at(run, 'web').utilisation, 0.98, 'busy web');
    below(at(run, 'catalog').utilisation, 0.3, 'busy catalog');
    above(successWithin(run, 28_000, 34_000), 0.85, 'success with a bulkhead');
  });

  it('tail-at-scale: about 63% of requests are slow with a fan-out of 100', () => {
    const run = scenarioRun('tail-at-scale');
    play(run, 11_000);
    below(systemReadouts(run.state, run.nowUs).p50, 100, 'median of one call');
    const mean = (fromMs: number, toMs: number): number => {
      const sums = (ms: number): readonly [number, number] => {
        const { meter } = play(run, ms).nodes[1]!;
        return [meter.inside, meter.answered];
      };
      const [spent, answered] = sums(fromMs);
      const [more, later] = sums(toMs);
      return (more - spent) / (later - answered) / 1_000_000;
    };
    // A slow call takes a second, and the others are negligible.
    const slow = mean(14_000, 50_000);
    assert.ok(Math.abs(slow - 0.634) < 0.06, String(slow));
  });

  it('queue-absorbs: over 40% of direct calls fail during a burst, but over 98% of queued ones complete later', () => {
    const run = scenarioRun('queue-absorbs');
    const kept = (name: string): number => {
      const { arrived, answered } = run.state.nodes[partFor(run.state, name)]!.meter;
      return answered / arrived;
    };
    play(run, 11_000);
    below(kept('direct'), 0.6, 'answered directly');
    above(at(run, 'orders').inside, 100, 'messages that wait');
    play(run, 34_000);
    below(at(run, 'orders').inside, 10, 'messages left');
    above(kept('packing later'), 0.98, 'done behind the queue');
  });

  it('rate-limited: about 30 requests per second get through, with or without retries', () => {
    const run = scenarioRun('rate-limited');
    play(run, 15_000);
    const trying = at(run, 'stripe');
    below(trying.answeredPerSecond, 33, 'admitted');
    above(trying.arrivedPerSecond, 100, 'asked with retries');
    play(run, 27_000);
    above(at(run, 'stripe').answeredPerSecond, 26, 'admitted without retries');
    below(at(run, 'stripe').arrivedPerSecond, 60, 'asked without retries');
  });

  it('breaker: opens, frees the workers, and closes when the callee recovers', () => {
    const run = scenarioRun('breaker');
    below(successWithin(run, 9000, 15_000), 0.7, 'while all wait');
    above(successWithin(run, 19_000, 28_000), 0.74, 'all but those who need the part');
    below(at(run, 'web').utilisation, 0.3, 'busy with a breaker');
    assert.ok(run.last('system.open') !== null);
    above(successWithin(run, 34_000, 36_000), 0.999, 'closed again');
    assert.ok(run.last('system.closed') !== null);
  });

  it('lost-zone: one zone cannot carry the load of two', () => {
    const run = scenarioRun('lost-zone');
    play(run, 7000);
    below(at(run, 'api').utilisation, 0.75, 'two zones');
    below(successWithin(run, 15_000, 21_900), 0.95, 'one zone');
    above(at(run, 'api').utilisation, 0.99, 'one zone');
    above(successWithin(run, 25_000, 30_000), 0.999, 'two zones again');
  });
});
