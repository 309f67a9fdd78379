/** Tells the reader how to turn a 3D scene. The style sheet shows the hint only while the stage can be turned. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import type { ViewModel } from '../../view-model.ts';

/** Whether a plain drag with a mouse draws a cut. Turning then needs Shift. */
export const dragCuts = ({ actions }: ViewModel): boolean =>
  actions.some(({ action, needs }) => action === 'cut' && (needs === 'groups' || needs === 'link'));

export const howToTurn = (view: ViewModel, isTouch: boolean): string =>
  view.text(isTouch ? 'ui.turn.swipe' : dragCuts(view) ? 'ui.turn.shift' : 'ui.turn.drag');

export function turnHint(view: ViewModel): TemplateResult | typeof nothing {
  if (view.noControls || view.compact || view.narrated || !view.lesson.shows('controls')) return nothing;

  // The list of shortcuts has the keys that do the same.
  return html`<p class="turn-hint" aria-hidden="true">${howToTurn(view, matchMedia('(pointer: coarse)').matches)}</p>`;
}
