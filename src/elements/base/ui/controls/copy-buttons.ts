/** Buttons that copy the run as markup or as a link. Falls back to a text field if clipboard access is denied. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { createRef, ref } from 'lit/directives/ref.js';
import { errorMessage } from '../../../../story/text/message.ts';
import type { ViewModel } from '../../view-model.ts';

type CopyFormat = 'html' | 'source' | 'link';

/** Passes the text as a promise, because the write must start during the user gesture. */
async function toClipboard(text: Promise<string>): Promise<void> {
  const { clipboard } = navigator;
  if (typeof ClipboardItem === 'undefined') return clipboard.writeText(await text);
  return clipboard.write([
    new ClipboardItem({ 'text/plain': text.then((written) => new Blob([written], { type: 'text/plain' })) }),
  ]);
}

export class CopyButtons {
  readonly #view: ViewModel;
  readonly #field = createRef<HTMLTextAreaElement>();
  /** Text that could not be written to the clipboard. */
  #left = '';

  constructor(view: ViewModel) {
    this.#view = view;
  }

  /** Clears the fallback field, so that the sheet reopens without it. */
  forget(): void {
    this.#left = '';
  }

  buttons(): TemplateResult {
    const { text } = this.#view;
    const button = (what: CopyFormat): TemplateResult =>
      html`<button type="button" class="button" @click=${() => void this.#copy(what)}>
        ${text(`ui.copy.${what}`)}
      </button>`;
    const source = this.#view.hasSource ? button('source') : nothing;
    return html`${button('html')}${source}${this.#view.hasPermalink ? button('link') : nothing}`;
  }

  /** The fallback field for copying manually. */
  field(): TemplateResult | typeof nothing {
    if (this.#left === '') return nothing;
    return html`<label class="byhand"
      ><span>${this.#view.text('ui.copy.here')}</span
      ><textarea
        readonly
        rows="4"
        spellcheck="false"
        translate="no"
        .value=${this.#left}
        ${ref(this.#field)}
      ></textarea>
    </label>`;
  }

  async #copy(what: CopyFormat): Promise<void> {
    const view = this.#view;
    const text = what === 'link' ? view.menu.permalink() : view.toHtml(what === 'source');
    try {
      await toClipboard(text);
      this.#left = '';
      view.answer(view.text(`ui.copied.${what}`));
    } catch {
      await this.#offer(text);
    }
    view.requestUpdate();
  }

  async #offer(text: Promise<string>): Promise<void> {
    try {
      this.#left = await text;
    } catch (error) {
      this.#left = '';
      this.#view.answer(this.#view.text('ui.copy.failed', { why: errorMessage(error) }));
      return;
    }
    this.#view.requestUpdate();
    // The field appears with the next render.
    await new Promise((resolve) => setTimeout(resolve, 50));
    this.#field.value?.focus();
    this.#field.value?.select();
  }
}
