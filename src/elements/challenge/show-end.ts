import { visibleRange } from '../base/place/view.ts';

/** Scrolls just enough to show the buttons at the end of a challenge, unless the reader has scrolled away. */
export function showEnd(challenge: Element, isInstant: boolean): void {
  const { top, bottom } = challenge.getBoundingClientRect();
  const fold = visibleRange(challenge).bottom;
  if (top >= fold || bottom <= fold) return;
  const behavior = isInstant ? 'instant' : 'smooth';
  challenge.shadowRoot?.querySelector('.buttons')?.scrollIntoView({ block: 'nearest', behavior });
}
