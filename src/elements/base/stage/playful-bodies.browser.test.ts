import { assert } from '../../../../test/assert.ts';
import { hasBody } from '../../../scene/bodies/body.ts';
import '../../raft-cluster/ds-raft-cluster.ts';

/** Whether the playful bodies had loaded when a diagram was first painted. */
async function loadsFor(attributes: string): Promise<boolean> {
  const box = document.body.appendChild(document.createElement('div'));
  const painted = new Promise<boolean>((resolve) => box.addEventListener('ds-ready', () => resolve(hasBody('shop'))));
  box.innerHTML = `<ds-raft-cluster paused view="2d" loading="eager" ${attributes}></ds-raft-cluster>`;
  return painted.finally(() => box.remove());
}

describe('playful bodies', () => {
  it('load only for a diagram that uses one, and before its first paint', async () => {
    assert.equal(await loadsFor('bodies="n1=drums" cargo="ticket"'), false);
    assert.equal(await loadsFor('bodies="n1=shop"'), true);
  });
});
