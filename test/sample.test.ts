import { assert } from './assert.ts';
import { isDeep } from './options.ts';
import { pairs, sample } from './sample.ts';

const upTo = (length: number) => Array.from({ length }, (_, at) => at);

describe('a sample', () => {
  it('depends only on its name, and has every case in a deep run', () => {
    const taken = sample(upTo(20), 5, 'a');
    assert.deepEqual(sample(upTo(20), 5, 'a'), taken);
    assert.equal(new Set(taken).size, isDeep ? 20 : 5);
  });

  it('can pick any case', () => {
    assert.equal(new Set(upTo(100).flatMap((name) => sample(upTo(9), 1, String(name)))).size, 9);
  });

  it('of pairs has every row and every column, and every pair in a deep run', () => {
    for (const rows of [1, 2, 3, 7])
      for (const columns of [1, 3, 5]) {
        const taken = pairs(upTo(rows), upTo(columns), 'a');
        assert.equal(new Set(taken.map(([row]) => row)).size, rows);
        assert.equal(new Set(taken.map(([, column]) => column)).size, columns);
        assert.equal(taken.length, isDeep ? rows * columns : Math.max(rows, columns));
      }
  });
});
