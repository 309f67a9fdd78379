import { assert } from '../../../test/assert.ts';
import { renewed } from './renewed.ts';

describe('renewing a collection', () => {
  it('returns a copy with the same entries in the same order', () => {
    const map = new Map([3, 1, 2].map((key) => [key, `${key}`]));
    const set = new Set(map.keys());
    assert.ok(renewed(map) !== map && renewed(set) !== set);
    assert.deepEqual([...renewed(map)], [...map]);
    assert.deepEqual([...renewed(set)], [3, 1, 2]);
  });

  it('keeps one that is large', () => {
    const large = new Set(Array.from({ length: 5000 }, (_, at) => at));
    assert.equal(renewed(large), large);
  });
});
