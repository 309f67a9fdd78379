/** The question of a figure or of a tag's story, in the bar. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import type { SwitchView } from '../../view-model.ts';
import { capitalised } from './capitalised.ts';

export function figureSwitch(question: SwitchView, className = ''): TemplateResult {
  const { labels, position, subject, choose, prepare } = question;
  const label = subject ? capitalised(question.label) : question.label;
  if (!labels)
    return html`<button
      type="button"
      class="button question ${className}"
      part="switch"
      role="switch"
      aria-checked=${position === 1}
      @pointerover=${prepare}
      @focus=${prepare}
      @click=${() => choose(position === 1 ? 0 : 1)}
    >
      <i class="toggle"></i><bdi>${label}</bdi>
    </button>`;

  if (subject)
    return html`<div
      class="switch pair ${subject.hidesLabel ? '' : 'labelled'} ${className}"
      part="switch"
      role="group"
      aria-label=${label}
    >
      ${subject.hidesLabel ? nothing : html`<span aria-hidden="true">${label}</span>`}
      ${labels.map(
        (each, at) =>
          html`<button type="button" class="button" aria-pressed=${at === position} @click=${() => choose(at)}>
            ${capitalised(each)}
          </button>`,
      )}
    </div>`;

  return html`<label class="button question choices" part="switch"
    >${label}
    <select @change=${(event: Event) => choose((event.target as HTMLSelectElement).selectedIndex)}>
      ${labels.map((each, at) => html`<option .selected=${at === position}>${each}</option>`)}
    </select></label
  >`;
}
