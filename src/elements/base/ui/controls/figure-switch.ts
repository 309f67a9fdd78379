/** A figure's question, in the place of the main button. */
import { html } from 'lit';
import type { TemplateResult } from 'lit';
import type { SwitchView } from '../../view-model.ts';

export function figureSwitch({ label, labels, position, choose, prepare }: SwitchView): TemplateResult {
  if (!labels)
    return html`<button
      type="button"
      class="button question"
      part="switch"
      role="switch"
      aria-checked=${position === 1}
      @pointerover=${prepare}
      @focus=${prepare}
      @click=${() => choose(1 - position)}
    >
      <i class="toggle"></i>${label}
    </button>`;
  return html`<label class="button question choices" part="switch"
    >${label}
    <select @change=${(event: Event) => choose((event.target as HTMLSelectElement).selectedIndex)}>
      ${labels.map((each, at) => html`<option .selected=${at === position}>${each}</option>`)}
    </select></label
  >`;
}
