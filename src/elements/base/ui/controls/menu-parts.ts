/** The buttons, rows and groups from which the ⋯ menu is built. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';

export type Part = TemplateResult | typeof nothing;

export interface Choice {
  readonly label: string;
  readonly isChosen: boolean;
  choose(): unknown;
}

/** Choices fit side by side if there are no more than these, with no more letters in all. */
const mostSegments = 3;
const mostLetters = 16;

export const isEmpty = (parts: readonly Part[]): boolean => parts.every((part) => part === nothing);

export const button = (label: string, press: (event: Event) => unknown, className = ''): TemplateResult =>
  html`<button type="button" class="button ${className}" dir="auto" @click=${press}>${label}</button>`;

/** Buttons that fill their lines. */
export const tiles = (...parts: readonly Part[]): Part =>
  isEmpty(parts) ? nothing : html`<div class="tiles">${parts}</div>`;

export const group = (label: string, ...parts: readonly Part[]): Part =>
  isEmpty(parts)
    ? nothing
    : html`<div class="group" role="group" aria-label=${label}>
        <p aria-hidden="true">${label}</p>
        ${parts}
      </div>`;

export function selectRow(label: string, choices: readonly Choice[]): TemplateResult {
  const change = (event: Event): void => {
    const select = event.target as HTMLSelectElement;
    const wanted = choices[select.selectedIndex]!;
    // The next render shows the new choice, unless it was rejected.
    select.selectedIndex = choices.findIndex(({ isChosen }) => isChosen);
    wanted.choose();
  };

  return html`<label class="setting pick"
    ><span>${label}</span
    ><select class="button" @change=${change}>
      ${choices.map((each) => html`<option .selected=${each.isChosen}>${each.label}</option>`)}
    </select></label
  >`;
}

export function choiceRow(label: string, choices: readonly Choice[]): TemplateResult {
  const letters = choices.map((each) => each.label).join('').length;
  if (choices.length > mostSegments || letters > mostLetters) return selectRow(label, choices);

  return html`<div class="setting">
    <span aria-hidden="true">${label}</span>
    <div class="switch" role="group" aria-label=${label}>
      ${choices.map((each) => html`<button type="button" class="button" aria-pressed=${each.isChosen} @click=${() => each.isChosen || each.choose()}>${each.label}</button>`)}
    </div>
  </div>`;
}
