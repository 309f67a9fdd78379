/** Everything that a flowchart's first picture needs, so that the loader can request it in one round trip. */
import { show as showSystem } from './system.loading.ts';
import './graph/index.ts';
import './system.late.ts';

/**
 * Resolves once the picture is painted. Otherwise the element's code, if cached, would run first and delay the paint.
 */
export async function show(element: HTMLElement): Promise<void> {
  await showSystem(element);
  await new Promise((resolve) => {
    requestAnimationFrame(() => setTimeout(resolve));
    // A hidden tab gets no animation frames.
    setTimeout(resolve, 100);
  });
}
