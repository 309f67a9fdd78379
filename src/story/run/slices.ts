/** The scheduler for all long work: seeks, chart sampling, searches and dry runs. It runs in slices, one per task. */
import type { Run } from './run.ts';

/** The length of a slice in ms. On a phone that is four times slower, it is still not a long task. */
export const sliceMs = 8;
/** The longest that work waits for its task, in ms. */
const starvedMs = 100;

/** As in the Prioritized Task Scheduling API. */
export type Priority = 'user-blocking' | 'user-visible' | 'background';

type Scheduler = { postTask(task: () => void, options: { readonly priority: Priority }): Promise<void> };

let deadline = 0;

/** Whether the current slice has time left. */
const hasTime = (): boolean => performance.now() < deadline;

/** Resolves in a later task. Browsers without priorities run all tasks in order. */
export function nextTask(priority: Priority = 'user-visible'): Promise<void> {
  const { scheduler } = globalThis as { readonly scheduler?: Partial<Scheduler> };
  return new Promise((resolve) => {
    // A busy page starves a background task, and WebKit drops a message that is on its way when the reader leaves.
    const timer = setTimeout(resolve, starvedMs);
    const done = (): void => resolve(clearTimeout(timer));
    if (priority !== 'user-visible' && scheduler?.postTask) return void scheduler.postTask(done, { priority });
    // A timer alone would be slow, because browsers delay it by 4 ms, or by a second in a background tab.
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = () => {
      port1.close();
      done();
    };
    port2.postMessage(null);
  });
}

async function nextSlice(priority?: Priority): Promise<void> {
  await nextTask(priority);
  deadline = performance.now() + sliceMs;
}

/**
 * Calls `work` once per task until it returns true. It should return as soon as `hasTime` is false.
 *
 * @param urgentMs - For this long, it runs before other tasks.
 * @returns false if the signal aborted it first.
 */
export async function inSlices(
  work: (hasTime: () => boolean) => boolean,
  signal?: AbortSignal,
  urgentMs = 0,
): Promise<boolean> {
  const urgentUntil = performance.now() + urgentMs;
  for (;;) {
    await nextSlice(performance.now() < urgentUntil ? 'user-blocking' : 'user-visible');
    if (signal?.aborted) return false;
    if (work(hasTime)) return true;
  }
}

/**
 * Advances a run to a time. Consecutive calls share a slice, so many short ones do not add up to a long task.
 *
 * @param goesOn - Checked before each slice.
 * @returns false if `goesOn` stopped it first.
 */
export async function runInSlices(
  run: Pick<Run<object, unknown>, 'runOn'>,
  untilMs: number,
  goesOn: () => boolean = () => true,
  priority?: Priority,
): Promise<boolean> {
  for (;;) {
    if (!hasTime()) await nextSlice(priority);
    if (!goesOn()) return false;
    if (run.runOn(untilMs, hasTime)) return true;
  }
}

/** `runInSlices` for checks, which no reader is waiting for. */
export const runWhenIdle: typeof runInSlices = (run, untilMs, goesOn) =>
  runInSlices(run, untilMs, goesOn, 'background');
