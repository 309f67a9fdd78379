import type { DiagramContext } from '../context.ts';

/** Modules, fonts and images keep arriving for about this long, in ms, even after the `load` event. */
const settlingMs = 4000;
/** A frame that takes less than this, in ms, leaves enough time for everything else. */
const cheapMs = 4;
/** The pause after a more expensive frame, as a multiple of its duration. */
const restFactor = 20;

/** Lowers the frame rate on a slow device while the page is loading, to free up the main thread. */
export class LoadThrottle {
  readonly #context: Pick<DiagramContext, 'host' | 'ticker'>;
  #restsUntil = 0;

  constructor(context: Pick<DiagramContext, 'host' | 'ticker'>) {
    this.#context = context;
  }

  /** Paints a frame, or returns false if it is too early for one. */
  run(paint: () => void): boolean {
    const { host, ticker } = this.#context;
    const start = ticker.now();
    const isLoading = ticker.isReal && (start < settlingMs || host.ownerDocument.readyState !== 'complete');
    if (isLoading && start < this.#restsUntil) return false;
    paint();
    const cost = ticker.now() - start;
    this.#restsUntil = cost < cheapMs ? 0 : start + Math.min(250, restFactor * cost);
    return true;
  }
}
