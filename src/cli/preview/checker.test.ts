import { assert } from '../../../test/assert.ts';
import type { Report } from '../../preview/messages.ts';
import { Checker } from './checker.ts';

const clean: Report = { problems: [], notes: [], diagrams: [] };

describe("the preview's checker", () => {
  /** Its processes never finish `slow.md`, and crash on `crash.md`. */
  function checkerWith(log: string[]): Checker {
    return new Checker(() => {
      let stop = (): void => undefined;
      log.push('start');
      return {
        call: ({ page }) =>
          new Promise((resolve, reject) => {
            log.push(page);
            stop = () => reject(new Error('stopped'));
            if (page === 'crash.md') stop();
            if (page !== 'slow.md') resolve(clean);
          }),
        stop: () => stop(),
      };
    }, 0);
  }

  it('skips outdated jobs, and replaces a process that is stuck on one', async () => {
    const log: string[] = [];
    const checker = checkerWith(log);
    const controllers = [0, 1, 2].map(() => new AbortController());
    const reports = ['slow.md', 'skipped.md', 'latest.md'].map((page, at) =>
      checker.check({ root: '', page }, controllers[at]!.signal),
    );
    await Promise.resolve();
    for (const controller of controllers.slice(0, 2)) controller.abort();
    assert.deepEqual(await Promise.all(reports), [null, null, clean]);
    assert.deepEqual(log, ['start', 'slow.md', 'start', 'latest.md']);
  });

  it('reports a crash as a problem, and recovers', async () => {
    const checker = checkerWith([]);
    const check = (page: string) => checker.check({ root: '', page }, new AbortController().signal);
    assert.match((await check('crash.md'))!.problems[0]!.text, /^The check failed/);
    assert.deepEqual(await check('post.md'), clean);
  });
});
