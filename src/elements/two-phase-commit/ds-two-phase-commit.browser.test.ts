import { assert } from '../../../test/assert.ts';
import { describeFigure } from '../../../test/base/suite.ts';
import { DsTwoPhaseCommit } from './ds-two-phase-commit.ts';

describeFigure('ds-two-phase-commit', DsTwoPhaseCommit);

function make(attributes: { readonly [name: string]: string } = {}): DsTwoPhaseCommit {
  const element = document.createElement('ds-two-phase-commit');
  element.setAttribute('paused', '');
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
  document.body.append(element);
  return element;
}

describe('ds-two-phase-commit', () => {
  let element: DsTwoPhaseCommit | null = null;
  afterEach(() => element?.remove());

  it('leaves all participants in doubt until the coordinator recovers', () => {
    element = make({ scenario: 'default', time: '0' });
    element.seek(1000);
    assert.equal(element.readouts['inDoubt'], 3);
    element.seek(2000);
    assert.deepEqual(
      [element.readouts['inDoubt'], element.readouts['committed'], element.readouts['aborted']],
      [0, 1, 1],
    );
  });

  it('still commits both transactions without blocking if the coordinator is replicated', () => {
    element = make({ scenario: 'replicated-coordinator' });
    element.seek(3000);
    assert.deepEqual([element.readouts['committed'], element.readouts['unblocked']], [2, true]);
  });

  it('reports an atomicity violation after a wrong heuristic decision', () => {
    element = make({ scenario: 'coordinator-crash' });
    element.seek(800);
    assert.equal(element.act('resolve', 'in-doubt').ok, true);
    element.seek(2000);
    assert.equal(element.readouts['atomic'], false);
  });
});
