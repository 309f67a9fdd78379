/** The rules of the chapter on observability hold beyond the runs that it shows. */
import { recentMetrics } from '../../../../src/models/observability/alerts.ts';
import { decisionWaitUs } from '../../../../src/models/observability/collector.ts';
import { slowTraceUs } from '../../../../src/models/observability/durations.ts';
import type { Finished } from '../../../../src/models/observability/state.ts';
import { play, systemOf } from '../../../models/observability.ts';
import { assert } from '../../../assert.ts';

const shop = { services: 'shop,payment,stock', errorRate: 0, requestRate: 100 };
const slowStock = (share: number) => [{ timeMs: 0, action: 'slow', target: 's3', args: { factor: 40, share } }];

/** Every request that reached the collector, and whether it has a trace there. */
function requestsOf(system: ReturnType<typeof systemOf>, untilMs: number) {
  const seen = new Map<number, Finished & { readonly hasTrace: boolean }>();
  for (let ms = 50; ms <= untilMs; ms += 50) {
    const { finished, collector } = play(system, ms);
    for (const each of finished)
      seen.set(each.request, { ...each, hasTrace: collector.decided.get(each.traceId) === 'kept' });
  }
  return [...seen.values()];
}

const isSlow = ({ durationUs }: Finished): boolean => durationUs > slowTraceUs;

describe('the guide’s rules about observability', () => {
  it('raise the p95 above 5% of slow requests, and the median only above half', () => {
    for (const seed of [1, 2])
      for (const share of [0, 0.01, 0.15, 0.3, 0.7, 1]) {
        const { p50, p95 } = recentMetrics(play(systemOf(shop, seed, slowStock(share)), 2200));
        assert.deepEqual([p95! > 250, p50! > 250], [share > 0.05, share > 0.5], `${share} with seed ${seed}`);
      }
  });

  it('split a trace at any service that does not get the trace id', () => {
    for (const target of [null, 's2', 's3', 's4', 's5']) {
      const actions = target ? [{ timeMs: 0, action: 'strip-context', target }] : [];
      const { finished, stores } = play(systemOf({ errorRate: 0, requestRate: 5 }, 1, actions), 1500);
      const services = stores.traces.get(finished[0]!.traceId)!.spans.map(({ service }) => service);
      assert.ok(target ? !services.includes(target) : services.length === 5, `${target}: ${services.join()}`);
    }
  });

  it('drop slow and fast requests alike with head sampling', () => {
    for (const sampling of [0.1, 0.5, 0.8]) {
      const requests = requestsOf(systemOf({ ...shop, sampling }, 1, slowStock(0.5)), 4000);
      for (const group of [requests.filter(isSlow), requests.filter((each) => !isSlow(each))]) {
        const kept = group.filter(({ hasTrace }) => hasTrace).length / group.length;
        assert.ok(Math.abs(kept - sampling) < 0.1, `${kept} at ${sampling}`);
      }
    }
  });

  it('keep the slow requests with tail sampling, if they end while the collector waits', () => {
    const actions = [{ timeMs: 0, action: 'slow', target: 's3', args: { factor: 20, share: 0.5 } }];
    const requests = requestsOf(systemOf({ ...shop, tailSampling: 'slow' }, 1, actions), 3000);
    const slow = requests.filter((each) => isSlow(each) && each.durationUs < decisionWaitUs);
    assert.ok(slow.length > 20 && slow.every(({ hasTrace }) => hasTrace));
    assert.ok(requests.some(({ hasTrace }) => !hasTrace));
  });
});
