import { assert } from '../../../test/assert.ts';
import { expectConsole } from '../../../test/console.ts';
import { describeFigure } from '../../../test/base/suite.ts';
import { concept } from './cap-theorem.concept.ts';
import { DsCapTheorem } from './ds-cap-theorem.ts';

describeFigure('ds-cap-theorem', DsCapTheorem);

function make(attributes: { readonly [name: string]: string } = {}): DsCapTheorem {
  const element = document.createElement('ds-cap-theorem');
  element.setAttribute('paused', '');
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
  document.body.append(element);
  return element;
}

describe('ds-cap-theorem', () => {
  let element: DsCapTheorem | null = null;
  afterEach(() => element?.remove());

  it('stays consistent but loses availability during a partition in CP mode', () => {
    element = make();
    element.seek(1_550);
    assert.deepEqual([element.readouts['consistent'], Number(element.readouts['available']) < 1], [true, true]);
  });

  it('stays available but loses consistency during a partition in AP mode', () => {
    element = make({ choose: 'ap' });
    element.seek(1_550);
    assert.equal(element.readouts['available'], 1);
    assert.equal(element.readouts['consistent'], false);
  });

  it('loses consistency and confirmed writes in CA mode', () => {
    element = make({ scenario: 'ca-surprise' });
    element.seek(3_000);
    assert.equal(element.readouts['consistent'], false);
    assert.ok(Number(element.readouts['lostWrites']) > 0);
  });

  it('switches trade-off on `choose` and resets the verdicts', () => {
    element = make();
    element.seek(900);
    for (const { verb } of concept.actions.filter(({ action }) => action === 'choose')) {
      if (element.readouts['corner'] === verb?.target) continue;
      assert.equal(element.act('choose', verb?.target).ok, true);
      assert.equal(element.readouts['corner'], verb?.target);
      assert.deepEqual([element.readouts['asked'], element.readouts['consistent']], [0, true]);
    }
  });

  it('caps quorums at the replica count, with a warning', () => {
    expectConsole('warn', /read-quorum/);
    element = make({ replicas: '3', 'read-quorum': '5' });
    element.seek(100);
    assert.equal(element.readouts['readQuorum'], 3);
  });

  it('ignores a partition that lists a node twice, with a warning', () => {
    expectConsole('warn', /partition/);
    element = make({ partition: 'n1|n1,n2' });
    element.seek(900);
    assert.equal(element.readouts['partitionActive'], false);
  });
});
