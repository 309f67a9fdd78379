import { assert } from '../../../test/assert.ts';
import { expectConsole } from '../../../test/console.ts';
import { describeFigure } from '../../../test/base/suite.ts';
import { DsLoadBalancer } from './ds-load-balancer.ts';

describeFigure('ds-load-balancer', DsLoadBalancer, { routes: '/api:b1' });

function make(attributes: { readonly [name: string]: string } = {}): DsLoadBalancer {
  const element = document.createElement('ds-load-balancer');
  element.setAttribute('paused', '');
  element.setAttribute('scenario', 'default');
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
  document.body.append(element);
  return element;
}

describe('ds-load-balancer', () => {
  let element: DsLoadBalancer | null = null;
  afterEach(() => element?.remove());

  it('counts one healthy backend fewer after a crash, and all four after recovery', () => {
    element = make();
    element.seek(400);
    assert.equal(element.readouts['healthy'], 4);
    element.seek(3000);
    assert.equal(element.readouts['healthy'], 3);
    element.seek(6500);
    assert.equal(element.readouts['healthy'], 4);
  });

  it('ignores routes and cookies at layer 4, with a warning', () => {
    expectConsole('warn', /routes/);
    expectConsole('warn', /sticky/);
    element = make({ layer: '4', routes: '/api:b1', sticky: '' });
    assert.equal(element.routes, '');
    assert.equal(element.sticky, false);
  });

  it('allows a health check timeout that is longer than the interval', () => {
    element = make({ 'health-interval': '1s', 'health-timeout': '3s' });
    assert.equal(element.healthTimeout, 3000);
  });

  it('keeps a backoff that is written before `retry-backend`', () => {
    element = make({ backoff: '200ms', 'retry-backend': 'same' });
    assert.equal(element.backoff, 200);
  });

  it('counts requests that find no backend when all are down', () => {
    element = make({ scenario: 'all-down' });
    element.seek(5000);
    assert.equal(element.readouts['healthy'], 0);
    assert.ok(Number(element.readouts['noBackend']) > 0);
  });

  it('switches algorithm on `set-algorithm`', () => {
    element = make();
    element.seek(1000);
    assert.deepEqual(element.act('set-algorithm', 'least-connections'), { ok: true });
    assert.equal(element.readouts['algorithm'], 'least-connections');
    assert.equal(element.act('set-algorithm', 'least-connections').ok, false);
  });
});
