import { assert } from '../../../../test/assert.ts';
import { Animator } from './animator.ts';

describe('the animator', () => {
  it('animates a cut to another view, unless an edit caused it', () => {
    const animator = new Animator();
    animator.revealing('whole', null, 0, 'cut');
    assert.equal(animator.revealing('calls', null, 10, 'cut'), 'to');
    animator.forgetView();
    assert.equal(animator.revealing('retries', null, 20, 'cut'), 'cut');
  });
});
