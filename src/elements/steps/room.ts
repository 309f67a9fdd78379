/** Fits `<ds-steps>` to the room that the reader has, where CSS alone cannot. */
import { followFocus } from '../base/input/focus.ts';
import { demand } from '../base/page/distant.ts';
import { watchWithin, widestMargin } from '../base/page/nearness.ts';
import { keepPlaceIn } from '../base/place/keep-place.ts';
import { mayScroll, panesOf, parentOf, scrollNow, viewOf } from '../base/place/view.ts';
import { stepSelector } from './scenes.ts';
import { heightsFor, paneAttribute, shortGap } from './steps.styles.ts';

/** Media queries and viewport units describe the window, so in a pane an attribute and a property stand in for them. */
function fitToPane(host: HTMLElement, signal: AbortSignal): void {
  let panes: readonly Element[] = [];
  let frame = 0;
  const update = (): void => {
    const found = panesOf(host);
    // A pane with a maximum height may have stopped scrolling only because the steps were fitted to it.
    if (signal.aborted || (found.length === 0 && panes.some(mayScroll))) return;
    for (const pane of panes) if (!found.includes(pane)) sizes.unobserve(pane);
    for (const pane of found) if (!panes.includes(pane)) sizes.observe(pane);
    panes = found;
    for (const pane of panes) keepPlaceIn(pane);
    const { pane, height } = viewOf(host);
    if (pane) host.setAttribute(paneAttribute, heightsFor(height));
    else host.removeAttribute(paneAttribute);
    host.style.setProperty('--_vh', pane ? `${height / 100}px` : '');
  };
  // Resizing an observed element inside the callback causes a ResizeObserver loop error.
  const soon = (): void => {
    cancelAnimationFrame(frame);
    frame = requestAnimationFrame(update);
  };
  const sizes = new ResizeObserver(soon);
  sizes.observe(host);
  addEventListener('resize', soon, { signal });
  signal.addEventListener('abort', () => sizes.disconnect());
}

/** In the short layout, the diagram stands in the gap below the current step's text. */
function followStep(host: HTMLElement, signal: AbortSignal): void {
  let isShort = false;
  const place = (): void => {
    if (!isShort) return;
    const step = host.querySelector(`${stepSelector}[aria-current]`) ?? host.querySelector(stepSelector);
    if (!step) return void requestAnimationFrame(() => host.style.setProperty('--_stage-position', 'static'));
    const end = step.getBoundingClientRect().bottom - host.getBoundingClientRect().top;
    host.style.removeProperty('--_stage-position');
    host.style.setProperty('--_step-end', `${Math.round(end) - shortGap}px`);
    // The step's controls need the diagram, which may be far below them.
    const named = host.querySelector(`#${CSS.escape(step.getAttribute('data-ds-for')!)}`);
    demand(named?.hasAttribute('data-ds') ? named.firstElementChild : named);
  };
  const sizes = new ResizeObserver(() => {
    isShort = !!host.firstElementChild && !!getComputedStyle(host.firstElementChild).getPropertyValue('--_short');
    place();
  });
  const stop = watchWithin(host, widestMargin, (isNear) => {
    isShort &&= isNear;
    if (isNear) sizes.observe(host);
    else sizes.disconnect();
  });
  const steps = new MutationObserver(place);
  steps.observe(host, { subtree: true, attributeFilter: ['aria-current'] });
  signal.addEventListener('abort', () => {
    stop();
    sizes.disconnect();
    steps.disconnect();
  });
}

/** Scrolls a focused control out from under the diagram. The text's scroll margin says how far that reaches. */
function uncover(host: Element, focused: Element): void {
  let text: Element | undefined = focused;
  while (text && text.parentElement !== host) text = parentOf(text);
  if (!text || text === host.firstElementChild) return;
  const { pane, top } = viewOf(host);
  const box = focused.getBoundingClientRect();
  const hidden = top + parseFloat(getComputedStyle(text).scrollMarginTop) - box.top;
  // What a pointer has reached must not move away from it. A closed shadow root does not tell how it got the focus.
  if (hidden > 0 && (focused.matches(':focus-visible') || hidden > box.height + 16)) scrollNow(-hidden, pane);
}

export function fitToRoom(host: HTMLElement, signal: AbortSignal): void {
  fitToPane(host, signal);
  followStep(host, signal);
  followFocus(host, signal, (focused) => uncover(host, focused));
}
