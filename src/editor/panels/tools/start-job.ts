import type { Jobs, OrderOf, ProgressOf } from './jobs.ts';

/** Runs a job in a worker of its own. Returns a function that cancels it, after which neither listener is called. */
export function startJob<Name extends keyof Jobs>(
  name: Name,
  order: OrderOf<Name>,
  onProgress: (progress: ProgressOf<Name>) => void,
  onEnd: (error: string | undefined) => void,
): () => void {
  const worker = new Worker('editor/tools-worker.js', { type: 'module' });
  function cancel(): void {
    worker.onmessage = worker.onerror = null;
    worker.terminate();
  }
  function end(error: string | undefined): void {
    cancel();
    onEnd(error);
  }
  worker.onmessage = ({ data }) => (data.progress ? onProgress(data.progress) : end(data.error));
  worker.onerror = (event) => {
    event.preventDefault();
    end(event.message || 'The code for this did not load. Check your connection.');
  };
  worker.postMessage({ name, order });
  return cancel;
}
