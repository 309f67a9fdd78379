import { nextTask } from '../../../story/run/slices.ts';
import type { Ticker } from '../page/frame-loop.ts';
import { isScene } from '../page/scene.ts';

interface Diagram {
  readonly host: Element & { readonly firstFrame: Promise<unknown> };
  readonly ticker: Ticker;
}

/** A page that has drawn no frame for this long is at rest, in ms. */
const restMs = 250;
/** The longest wait for that, in ms. */
const mostWaitMs = 10_000;

/**
 * Resolves when a diagram has rendered and the page has no more urgent work. Authoring checks wait for this. A scene
 * starts while a reading step plays, and that soon rests, so its checks also wait for that.
 */
export async function whenIdle({ host, ticker }: Diagram): Promise<void> {
  await host.firstFrame;
  const waitMs = ticker.isReal && isScene(host) ? mostWaitMs : 0;
  for (let waitedMs = 0, frame = -1; waitedMs < waitMs && frame !== ticker.frame; waitedMs += restMs) {
    frame = ticker.frame;
    await new Promise((resolve) => setTimeout(resolve, restMs));
  }
  await nextTask('background');
}
