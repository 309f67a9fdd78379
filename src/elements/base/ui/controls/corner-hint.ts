/**
 * The hint in a bottom corner of the stage: that nodes can be selected, or else how to turn a 3D scene. After a fallback
 * to 2D, a button offers 3D there.
 */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import type { ViewModel } from '../../view-model.ts';

/** The style sheet shows the hint for turning only while the stage can be turned. The keyboard has its own help. */
export function cornerHint(view: ViewModel): TemplateResult | typeof nothing {
  const { text, lesson } = view;
  if (view.noControls || view.compact || view.narrated || !lesson.shows('controls')) return nothing;

  const { invitesSelection } = lesson;
  const offers3d = view.offeredView === '3d';
  if (!invitesSelection && !offers3d) {
    const howToTurn = text(matchMedia('(pointer: coarse)').matches ? 'ui.turn.swipe' : 'ui.turn.drag');
    return html`<p class="corner-hint" aria-hidden="true"><span>${howToTurn}</span></p>`;
  }

  const invitation = html`<span part="hint" aria-hidden="true">${text('ui.hint')}</span>`;
  const button = html`<button type="button" class="show-3d" @click=${() => view.chooseView('3d')}>
    ${text('ui.show.3d')}
  </button>`;
  return html`<p class="corner-hint invites">
    ${invitesSelection ? invitation : nothing}${offers3d ? button : nothing}
  </p>`;
}

/**
 * Moves the hint to the other corner if a label or a body needs its place. If both corners are taken, the hint for
 * turning is hidden, whereas the picture must make room for one that invites a selection or a press.
 *
 * @returns The height in px that the hint needs from the picture.
 */
export function placeHint(root: ParentNode, view: ViewModel): number {
  const hint = root.querySelector<HTMLElement>('.in-3d > .corner-hint, .corner-hint.invites');
  if (!hint?.offsetWidth) return 0;

  const row = hint.getBoundingClientRect();
  const width = [...hint.children].reduce((sum, each) => sum + each.getBoundingClientRect().width, 0);
  const stage = hint.parentElement!.getBoundingClientRect();
  // The page may be scaled.
  const scale = row.width / hint.offsetWidth;
  const bodies = (view.bodies ?? []).map(({ left, right, bottom }) => ({
    left: stage.left + left * scale,
    right: stage.left + right * scale,
    bottom: stage.top + bottom * scale,
  }));
  const labels = [...root.querySelectorAll('.type > *')].map((each) => each.getBoundingClientRect());
  const inRow = [...labels, ...bodies].filter(({ bottom }) => bottom > row.top);
  const isLeftTaken = inRow.some(({ left }) => left < row.left + width);
  const isRightTaken = inRow.some(({ right }) => right > row.right - width);
  const isCrowded = isLeftTaken && isRightTaken;

  if (isLeftTaken !== isRightTaken) hint.classList.toggle('left', isRightTaken);
  if (hint.matches('.invites')) return isCrowded ? hint.offsetHeight : 0;

  hint.classList.toggle('crowded', isCrowded);
  return 0;
}
