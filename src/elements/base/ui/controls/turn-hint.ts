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
  const hint = howToTurn(view, matchMedia('(pointer: coarse)').matches);
  return html`<p class="turn-hint" aria-hidden="true"><span>${hint}</span></p>`;
}

/** Moves the hint to the other corner if a label or a node needs its place, and hides it if both corners are taken. */
export function placeTurnHint(root: ParentNode): void {
  const hint = root.querySelector<HTMLElement>('.in-3d > .turn-hint');
  if (!hint?.offsetWidth) return;

  const row = hint.getBoundingClientRect();
  const { width } = hint.firstElementChild!.getBoundingClientRect();
  const inRow = [...root.querySelectorAll('.type > *, .node')]
    .map((each) => each.getBoundingClientRect())
    .filter(({ bottom }) => bottom > row.top);
  const isLeftTaken = inRow.some(({ left }) => left < row.left + width);
  const isRightTaken = inRow.some(({ right }) => right > row.right - width);

  hint.classList.toggle('crowded', isLeftTaken && isRightTaken);
  if (isLeftTaken !== isRightTaken) hint.classList.toggle('left', isRightTaken);
}
