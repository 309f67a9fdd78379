import fc from 'fast-check';
import { assert } from '../../../test/assert.ts';
import { plainNumber } from '../plot/quantity.ts';
import { formatDecimal } from './decimal.ts';
import { formatNumber } from './format.ts';
import { allOf } from './lists.ts';
import { fill, translator } from './strings.ts';

const numbers = fc.oneof(
  fc.double(),
  fc.constantFrom(
    -0,
    1,
    1.0004,
    999.9996,
    1e-7,
    1.005,
    0.285,
    2.5,
    -0.004,
    Infinity,
    -Infinity,
    NaN,
    1.0049999999999997,
  ),
  fc.tuple(fc.integer({ min: -2000, max: 2_000_000 }), fc.nat(6)).map(([digits, shift]) => digits / 10 ** shift),
);

describe('English numbers', () => {
  it('are formatted as Intl would', () => {
    const text = translator('en');
    const plurals = new Intl.PluralRules('en');
    const property = fc.property(numbers, fc.nat(6), (value, decimals) => {
      const intl = (options?: Intl.NumberFormatOptions): string => value.toLocaleString('en', options);
      const most = { maximumFractionDigits: decimals };
      assert.equal(formatNumber(value, 'en', decimals), intl({ ...most, minimumFractionDigits: decimals }));
      assert.equal(plainNumber(value, 'en', decimals), intl(most));
      assert.equal(
        formatDecimal(value, 'en', { most: decimals, isPercent: true }),
        intl({ ...most, style: 'percent' }),
      );
      assert.equal(text('{value}', { value }), intl());
      assert.equal(fill('{value|one|other}', { value }, String), plurals.select(value));
    });
    fc.assert(property, { seed: 1, numRuns: 2000 });
  });
});

describe('English lists', () => {
  it('are formatted as Intl would', () => {
    for (const items of [[], ['a'], ['a', 'b'], ['a', 'b', 'c', 'd']])
      assert.equal(allOf(items, { tag: 'en' }), new Intl.ListFormat('en-GB').format(items));
  });
});
