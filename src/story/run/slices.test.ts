import { assert } from '../../../test/assert.ts';
import { withoutDelays } from '../../../test/timers.ts';
import { inSlices, nextTask, runInSlices } from './slices.ts';

/** Work that always uses up its slice. */
function exhaust(hasTime: (events: number) => boolean): void {
  while (hasTime(0));
}

describe('work in slices', () => {
  it('lets other tasks run between consecutive runs', async () => {
    const order: string[] = [];
    const run = {
      runOn: (_: number, hasTime: (events: number) => boolean) => (exhaust(hasTime), order.push('run') > 0),
    };
    await runInSlices(run, 1);
    void nextTask().then(() => order.push('other'));
    await runInSlices(run, 2);
    assert.deepEqual(order, ['run', 'other', 'run']);
  });

  it('goes on if the browser drops the message that starts the next task', async () => {
    const { prototype } = MessagePort;
    const original = Object.getOwnPropertyDescriptor(prototype, 'postMessage')!;
    let dropped = 0;
    prototype.postMessage = function (this: MessagePort) {
      dropped += 1;
      this.close();
    };
    const done = withoutDelays(() => {
      const work = inSlices(() => true);
      Object.defineProperty(prototype, 'postMessage', original);
      return work;
    });
    assert.deepEqual([await done, dropped], [true, 1]);
  });

  it('stops when its predicate returns false or its signal aborts', async () => {
    let slices = 0;
    const run = { runOn: () => ++slices > 5 };
    assert.equal(await runInSlices(run, 1, () => slices < 2), false);
    const work = new AbortController();
    assert.equal(await inSlices(() => (work.abort(), ++slices > 5), work.signal), false);
    assert.equal(slices, 3);
  });
});
