import { assert } from '../../../test/assert.ts';
import { Checker } from './checker.ts';
import { failedReport } from './report.ts';
import type { Report } from './report.ts';

class FakeWorker extends EventTarget {
  readonly texts: string[] = [];
  isTerminated = false;

  postMessage(text: string): void {
    this.texts.push(text);
  }

  terminate(): void {
    this.isTerminated = true;
  }

  say(state: 'ready' | Report['state']): void {
    const data = state === 'ready' ? state : { ...failedReport(this.texts.at(-1)!, ''), state };
    this.dispatchEvent(new MessageEvent('message', { data }));
  }
}

/** A checker whose worker is busy with the text `a`. Its patience lasts until the next timer. */
function busy() {
  const workers: FakeWorker[] = [];
  const reports: string[] = [];
  const start = () => workers[workers.push(new FakeWorker()) - 1]!;
  const checker = new Checker(({ text, state }) => reports.push(`${text} ${state}`), { start, patienceMs: 0 });
  checker.check('a');
  workers[0]!.say('ready');
  return { checker, workers, first: workers[0]!, reports };
}

const nextTimer = () => new Promise((resolve) => setTimeout(resolve));

describe('Checker', () => {
  it('keeps its worker for short checks, and reports only on the latest text', () => {
    const { checker, workers, first, reports } = busy();
    checker.check('ab');
    checker.check('abc');
    for (const state of ['checking', 'done', 'checking', 'done'] as const) first.say(state);
    assert.deepEqual([workers.length, first.texts, reports], [1, ['a', 'abc'], ['abc checking', 'abc done']]);
  });

  it('lets a long check run until the next edit, and ignores its late result', async () => {
    const { checker, workers, first, reports } = busy();
    await nextTimer();
    assert.ok(!first.isTerminated);
    checker.check('ab');
    checker.check('abc');
    first.say('done');
    workers[1]!.say('ready');
    workers[1]!.say('done');
    assert.deepEqual([workers[0]!.isTerminated, workers.length, reports], [true, 2, ['abc done']]);
  });

  it('cancels an outdated check that turns out to be long', async () => {
    const { checker, workers, first } = busy();
    checker.check('ab');
    await nextTimer();
    workers[1]!.say('ready');
    assert.deepEqual([first.isTerminated, workers[1]!.texts], [true, ['ab']]);
  });

  for (const [how, fail] of [
    ['crashes', (worker: FakeWorker) => worker.dispatchEvent(new Event('error'))],
    ['gives up', (worker: FakeWorker) => worker.say('failed')],
  ] as const)
    it(`reports a worker that ${how}, and starts another for the next edit`, () => {
      const { checker, workers, first, reports } = busy();
      fail(first);
      assert.deepEqual([reports, workers.length], [['a failed'], 1]);
      checker.check('ab');
      assert.equal(workers.length, 2);
    });
});
