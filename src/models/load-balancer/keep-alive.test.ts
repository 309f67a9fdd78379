import { assert } from '../../../test/assert.ts';
import type { Scenario } from '../kernel/scenario.ts';
import { setAt } from '../kernel/scenario.ts';
import { actAt } from '../kernel/storyboard.ts';
import type { LoadBalancerSettings } from './config.ts';
import { play, siteOf } from '../../../test/models/load-balancer.ts';
import type { Site } from '../../../test/models/load-balancer.ts';

const connected = (actions: Scenario['actions'], settings: LoadBalancerSettings = {}): Site =>
  siteOf({ layer: '4', keepAlive: true, backends: 2, clients: 1, latency: 1, ...settings }, 1, actions);

/** The backend of each open connection. */
const backendsAt = (site: Site, ms: number): string[] => [
  ...(play(site, ms).balancers.get('m1')!.connections?.values() ?? []),
];

describe('A long-lived connection at layer 4', () => {
  it('stays on a slow backend, even when another joins', () => {
    const site = connected([actAt(1000, 'slow', 'b1'), actAt(1000, 'add')], { algorithm: 'least-connections' });
    assert.deepEqual(backendsAt(site, 4000), ['b1']);
    assert.equal(site.last('lb.pick')!.data['reason'], 'connection');
  });

  for (const action of ['crash', 'drain'])
    it(`moves after a ${action} of its backend, and does not return`, () => {
      const site = connected([actAt(1000, action, 'b1'), actAt(2000, 'recover', 'b1')]);
      assert.deepEqual([backendsAt(site, 999), backendsAt(site, 4000)], [['b1'], ['b2']]);
    });

  it('ends with its balancer, and when the balancer chooses for each request again', () => {
    for (const action of [actAt(1000, 'crash', 'm1'), setAt(1000, 'layer', '7'), setAt(1000, 'keepAlive', false)])
      assert.deepEqual(backendsAt(connected([action]), 2000), []);
  });

  it('counts as one for least connections, however many requests it carries', () => {
    const requests = [1, 2, 3, 4].map((at) => actAt(10 * at, 'request', `c${at}`, { count: at === 1 ? '8' : '1' }));
    const site = connected(requests, { algorithm: 'least-connections', clients: 4, requestRate: 0 });
    assert.deepEqual(backendsAt(site, 100).sort(), ['b1', 'b1', 'b2', 'b2']);
  });
});
