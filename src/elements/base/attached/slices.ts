/** Long work in short tasks, so that the page stays responsive. */

const sliceMs = 10;

/** A message instead of a timer, which browsers delay by 4 ms, or by a second in a background tab. */
function nextTask(): Promise<void> {
  return new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = () => {
      port1.close();
      resolve();
    };
    port2.postMessage(null);
  });
}

/**
 * Calls `work` once per task until it returns true. It should return as soon as `hasTime` is false.
 *
 * @returns false if the signal aborted it first.
 */
export async function inSlices(work: (hasTime: () => boolean) => boolean, signal: AbortSignal): Promise<boolean> {
  for (;;) {
    await nextTask();
    if (signal.aborted) return false;
    const start = performance.now();
    if (work(() => performance.now() - start < sliceMs)) return true;
  }
}
