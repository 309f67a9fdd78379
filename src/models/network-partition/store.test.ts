import { assertMergeLaws } from '../../../test/merge-laws.ts';
import { Stream } from '../kernel/random.ts';
import { withCounter } from './clock.ts';
import { partitionRules } from './rules.ts';
import { applyWrite, heldIn, mergeStores } from './store.ts';
import { emptyStore, versionsOf } from './stored.ts';
import type { Store } from './stored.ts';

describe('mergeStores', () => {
  for (const strategy of ['lww', 'siblings', 'app', 'epoch'] as const)
    it(`is commutative, associative and idempotent (${strategy})`, () => {
      const merge = (a: Store, b: Store): Store => mergeStores(a, b, strategy, partitionRules).store;
      const show = ({ keys }: Store) => versionsOf(keys.get('x')).map(({ id }) => id);
      for (let seed = 1; seed <= 100; seed += 1) {
        const random = Stream.named(seed, strategy);
        const stores: [Store, Store, Store] = [emptyStore, emptyStore, emptyStore];
        for (let counter = 1; counter <= 8; counter += 1) {
          const node = random.integer(0, 2);
          const store = merge(stores[node]!, stores[random.integer(0, 2)]!);
          const actor = `n${node + 1}`;
          const clock = withCounter(heldIn(store, 'x', strategy, 'or-set').clock, actor, counter);
          const operation = { actor, counter, clock, value: String(counter), remove: false, amount: 1 };
          const write = { ...operation, key: 'x', timestampUs: random.integer(0, 5), epoch: Math.ceil(counter / 3) };
          stores[node] = applyWrite(store, write, strategy, 'or-set', partitionRules);
        }
        assertMergeLaws(merge, show, stores, `seed ${seed}`);
      }
    });
});
