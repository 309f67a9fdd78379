import { assert } from '../../../test/assert.ts';
import { expectConsole } from '../../../test/console.ts';
import { describeFigure } from '../../../test/base/suite.ts';
import { DsServiceMesh } from './ds-service-mesh.ts';

describeFigure('ds-service-mesh', DsServiceMesh, {
  services: 'one, two, three',
  retryBudget: '30%',
  split: 'v1:80, v2:20',
  match: 'user=beta:v2',
  faultDelay: '100ms@10%',
  faultAbort: '503@10%',
});

function make(attributes: { readonly [name: string]: string } = {}): DsServiceMesh {
  const element = document.createElement('ds-service-mesh');
  element.setAttribute('paused', '');
  element.setAttribute('scenario', 'default');
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
  document.body.append(element);
  return element;
}

describe('ds-service-mesh', () => {
  let element: DsServiceMesh | null = null;
  afterEach(() => element?.remove());

  it('ejects a failing host, and later readmits it', () => {
    element = make();
    element.seek(500);
    assert.deepEqual(element.readouts['ejectedHosts'], []);
    element.seek(800);
    assert.deepEqual(element.readouts['ejectedHosts'], ['h3']);
    element.seek(5000);
    assert.deepEqual(element.readouts['ejectedHosts'], []);
    assert.equal(element.readouts['successShare'], 1);
  });

  it('splits evenly if all weights are 0, caps a fault at 100%, and ignores a rule for an unknown version', () => {
    expectConsole('warn', /fault-abort/);
    expectConsole('warn', /match/);
    element = make({ split: 'v1:0,v2:0', 'fault-abort': '503@150%', match: 'user=beta:v9' });
    assert.deepEqual(element.readouts['configuredSplit'], { v1: 0.5, v2: 0.5 });
    assert.equal(element.faultAbort, '503@100%');
    assert.equal(element.match, '');
  });

  it('falls back to the defaults for an invalid retry budget or service list', () => {
    expectConsole('warn', /retry-budget/);
    expectConsole('warn', /services/);
    element = make({ 'retry-budget': 'lots', services: 'alone' });
    assert.equal(element.retryBudget, '20%');
    assert.equal(element.services, 'web,cart,payment,stock');
  });

  it('pushes a changed policy to every proxy', () => {
    element = make();
    element.seek(100);
    element.split = 'v1:50,v2:50';
    element.seek(1000);
    assert.equal(element.readouts['configVersion'], 2);
    assert.deepEqual(
      new Set(Object.values(element.readouts['proxyVersions'] as { readonly [proxy: string]: number })),
      new Set([2]),
    );
  });
});
