import { assert } from './assert.ts';
import { assertCasesExist, assertNoneBut } from './exceptions.ts';

describe('a list of exceptions', () => {
  it('excuses the findings that its strings equal or its patterns match, and no others', () => {
    assertNoneBut(['a hops', 'b flashes', 'c flashes'], ['a hops', /flashes/]);
    assert.throws(() => assertNoneBut(['a hops', 'a hops twice'], ['a hops']), /^a hops twice$/);
  });

  it('fails when an entry excuses nothing', () => {
    assert.throws(() => assertNoneBut(['a hops'], [/hops/, /flashes/]), /^The exception \/flashes\/ is not needed/);
  });

  it('fails when the case of an entry is gone', () => {
    assertCasesExist({ a: [] }, ['a', 'b']);
    assert.throws(() => assertCasesExist({ a: [], c: [] }, ['a', 'b']), /Remove their exceptions: c$/);
  });
});
