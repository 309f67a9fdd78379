import { assert } from '../../../test/assert.ts';
import type { TimedAction } from '../kernel/scenario.ts';
import type { LoadBalancerSettings } from './config.ts';
import { loadBalancerReadouts } from './readouts.ts';
import { play, siteOf } from '../../../test/models/load-balancer.ts';
import type { Site } from '../../../test/models/load-balancer.ts';

const at = (timeMs: number, action: string, target: string): TimedAction => ({ timeMs, action, target });
const unchecked = { passiveErrors: 0, healthInterval: 3_600_000 } as const;

/** One request, which reaches the balancer at 110 ms and b1 at 120 ms. */
const oneRequest = (settings: LoadBalancerSettings, ...actions: readonly TimedAction[]): Site =>
  siteOf({ ...unchecked, requestRate: 0, latency: 10, serviceTime: '0', ...settings }, 1, [
    at(100, 'request', 'c1'),
    ...actions,
  ]);

/** The retries and the outcome. */
function transcript(site: Site, untilMs = 20_000): readonly string[] {
  play(site, untilMs);
  return site
    .events(0, site.nowUs + 1)
    .filter(({ type }) => /^lb\.(?:retry|response|drop|down)$/.test(type))
    .map(({ timeUs, type, data }) => {
      const detail = data['backend'] ?? data['status'] ?? data['reason'];
      return `${Math.round(timeUs / 1000)} ${type.slice(3)} ${String(detail)}`;
    });
}

describe('Timeouts', () => {
  const frozen = at(0, 'freeze', 'b1');

  it('make the balancer respond with 504 after `timeout`', () => {
    assert.deepEqual(transcript(oneRequest({}, frozen)), ['5120 response 504']);
    assert.deepEqual(transcript(oneRequest({ timeout: 800 }, frozen)), ['920 response 504']);
  });

  it('make a client give up after `client-timeout`', () => {
    assert.deepEqual(transcript(oneRequest({ timeout: 60_000 }, frozen)), ['10100 drop timeout']);
    assert.deepEqual(transcript(oneRequest({ clientTimeout: 800 }, frozen)), ['900 drop timeout']);
  });

  it('apply `timeout` to each attempt', () => {
    const site = oneRequest({ timeout: 800, retries: 1 }, frozen, at(0, 'freeze', 'b2'));
    assert.deepEqual(transcript(site), ['910 retry b2', '1720 response 504']);
  });

  it('are 20 times longer for a long-lived request', () => {
    assert.deepEqual(transcript(oneRequest({ longLived: 1, timeout: 100 }, frozen)), ['2120 response 504']);
    assert.deepEqual(transcript(oneRequest({ longLived: 1, clientTimeout: 100 }, frozen)), ['2100 drop timeout']);
  });
});

describe('Retries on the same backend', () => {
  const same = { retries: 3, retryBackend: 'same' } as const;
  const crashed = at(0, 'crash', 'b1');

  it('wait for the backoff each time, and fail after the last', () => {
    assert.deepEqual(transcript(oneRequest(same, crashed)), [
      '1130 retry b1',
      '2150 retry b1',
      '3170 retry b1',
      '3200 response 502',
    ]);
  });

  it('succeed once the backend is back, and do not time out during the backoff', () => {
    const site = oneRequest({ ...same, backoff: 400, timeout: 100 }, crashed, at(600, 'recover', 'b1'));
    assert.deepEqual(transcript(site), ['530 retry b1', '950 retry b1', '980 response 200']);
  });

  it('do not repeat a request that the backend may have processed', () => {
    assert.deepEqual(transcript(oneRequest(same, at(0, 'freeze', 'b1'))), ['5120 response 504']);
    const reset = oneRequest({ ...same, serviceTime: '1h' }, at(200, 'crash', 'b1'));
    assert.deepEqual(transcript(reset), ['220 response 502']);
  });

  it('count as passive errors, and continue after the backend leaves the rotation', () => {
    assert.deepEqual(transcript(oneRequest({ ...same, passiveErrors: 2 }, crashed), 2500), [
      '1130 retry b1',
      '1150 down b1',
      '2150 retry b1',
    ]);
  });

  it('wait for a frozen balancer, and end when the backend is removed', () => {
    const site = oneRequest(same, crashed, at(500, 'freeze', 'm1'), at(2000, 'thaw', 'm1'), at(2500, 'remove', 'b1'));
    assert.deepEqual(transcript(site), ['2000 retry b1', '2510 response 502']);
  });

  it('keep the request counted, so that least connections avoids a crashed backend', () => {
    const waiting = oneRequest(same, crashed);
    assert.equal(loadBalancerReadouts(play(waiting, 600), waiting.nowUs).active['b1'], 1);
    const shareWith = (settings: LoadBalancerSettings): number => {
      const site = siteOf({ ...unchecked, algorithm: 'least-connections', latency: 1, ...settings }, 1, [crashed]);
      return loadBalancerReadouts(play(site, 20_000), site.nowUs).share['b1']!;
    };
    assert.ok(shareWith({}) > 0.25);
    assert.ok(shareWith(same) < 0.1);
  });
});

describe('The request rate', () => {
  it('counts each request once, whether it is retried or finds no backend', () => {
    const cases: LoadBalancerSettings[] = [{ retries: 1 }, { retries: 3, retryBackend: 'same' }, { backends: 0 }];
    for (const settings of cases) {
      const site = oneRequest(settings, at(0, 'crash', 'b1'));
      assert.equal(loadBalancerReadouts(play(site, 5000), site.nowUs).requestsPerSecond, 1 / 5);
    }
  });
});
