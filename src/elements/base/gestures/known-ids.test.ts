import { assert } from '../../../../test/assert.ts';
import { KnownIds } from './known-ids.ts';

/** Resolves a name in a picture whose nodes have these names by id, and counts the searches. */
function resolver() {
  const known = new KnownIds();
  const resolve = (name: string, names: Record<string, string>): string => {
    const idOf = () => ((resolve.searches += 1), Object.keys(names).find((id) => names[id] === name) ?? name);
    const picture = { nodes: Object.keys(names).map((id) => ({ id })) };
    return known.namingFor(picture as never, { nameOf: (id: string) => names[id], idOf } as never).idOf(name);
  };
  resolve.searches = 0;
  return resolve;
}

describe('the names in gestures', () => {
  it('are searched for once while the same nodes are drawn', () => {
    const resolve = resolver();
    const found = [1, 2, 3].map(() => resolve('Oslo', { n1: 'Rome', n2: 'Oslo' }));
    assert.deepEqual([found, resolve.searches], [['n2', 'n2', 'n2'], 1]);
  });

  it('are searched for again when a node joins or two nodes swap their names', () => {
    const resolve = resolver();
    assert.equal(resolve('Oslo', { n1: 'Rome' }), 'Oslo');
    assert.equal(resolve('Oslo', { n1: 'Rome', n2: 'Oslo' }), 'n2');
    assert.equal(resolve('Oslo', { n1: 'Oslo', n2: 'Rome' }), 'n1');
  });
});
