import { assert } from '../../../../../test/assert.ts';
import { steadyOrder } from './steady-order.ts';

describe("The order of an inspector's actions", () => {
  it('puts a repair in the place of its fault', () => {
    assert.deepEqual(steadyOrder(['crash', 'slow', 'freeze'], ['recover', 'crash', 'freeze']), [
      'crash',
      'recover',
      'freeze',
    ]);
  });

  it('appends a new action if no place is free', () => {
    assert.deepEqual(steadyOrder(['crash', 'slow'], ['recover', 'crash', 'slow']), ['crash', 'slow', 'recover']);
  });
});
