import fc from 'fast-check';
import { assert } from '../../../test/assert.ts';
import { DraftStore } from './store.ts';
import type { Draft } from './store.ts';

function storeOf(items = new Map<string, string>()): DraftStore {
  return new DraftStore(() => ({
    length: items.size,
    key: (index) => [...items.keys()][index] ?? null,
    getItem: (key) => items.get(key) ?? null,
    setItem: (key, value) => void items.set(key, value),
    removeItem: (key) => void items.delete(key),
    clear: () => items.clear(),
  }));
}
const textsOf = (store: DraftStore): string[] => store.list().map(({ text }) => text);

describe('the draft store', () => {
  it('replaces a draft, and lists the newest first', () => {
    const store = storeOf();
    const first = store.save('a', undefined, 1);
    store.save('b', undefined, 2);
    store.save('c', first, 3);
    assert.deepEqual(textsOf(store), ['c', 'b']);
  });

  it('keeps the last edit of every tab that opened the same draft', () => {
    fc.assert(
      fc.property(fc.array(fc.nat(2)), (order) => {
        const store = storeOf();
        const tabs = new Array<Draft>(3).fill(store.save('start'));
        for (const [edit, tab] of order.entries()) tabs[tab] = store.save(`edit ${edit}`, tabs[tab]);
        return order.every((tab) => textsOf(store).includes(tabs[tab]!.text));
      }),
      { seed: 1 },
    );
  });

  it('reads version 1, and skips damaged entries and those of other pages', () => {
    const items = {
      'ds-editor-draft-v1:a': '{"text":"a > b","savedAt":5}',
      'ds-editor-draft-v1:b': '{"text":',
      'ds-editor-draft-v1:c': 'null',
      other: '{"text":"no"}',
    };
    assert.deepEqual(storeOf(new Map(Object.entries(items))).list(), [{ id: 'a', text: 'a > b', savedAt: 5 }]);
  });

  it('is empty if storage is blocked, and does not pretend to save', () => {
    const store = new DraftStore(() => {
      throw new Error('blocked');
    });
    assert.deepEqual(store.list(), []);
    assert.throws(() => store.save('a'), /blocked/);
  });
});
