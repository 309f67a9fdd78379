/** The Share dialog. It needs only a post, so that pages other than the editor can open it. */
import { html, nothing, render } from 'lit';
import { reasonOf } from '../../cli/machine.ts';
import type { Post } from '../post/post.ts';
import { sanitize } from '../preview/frame/sanitize.ts';
import { choices } from './choices.ts';
import type { Choice, ImageType } from './choices.ts';
import type { Shared } from './form.ts';
import { contentWarnings } from './warnings.ts';

export interface ShareOptions {
  readonly post: Post;
  /** Exports the selected figure. */
  image(type: ImageType): Promise<File>;
  /** What the check has found so far. */
  warnings?(): readonly string[];
}

interface Picture {
  readonly url: string;
  readonly name: string;
}

/** An author usually wants the same form again. */
let chosen = choices[0]!;

class ShareMenu {
  readonly dialog = document.createElement('dialog');
  readonly #options: ShareOptions;
  readonly #leftOut: readonly string[];
  readonly #results = new Map<Choice, Shared | Picture | { readonly error: string } | null>();
  #status = '';

  constructor(options: ShareOptions) {
    const { post } = options;
    this.#options = options;
    // A text that could not be read has no HTML.
    this.#leftOut = sanitize(post.html || post.text).leftOut;
    this.dialog.className = 'share';
    this.dialog.setAttribute('aria-labelledby', 'share-title');
    this.dialog.addEventListener('close', () => {
      this.dialog.remove();
      for (const result of this.#results.values()) if (result && 'url' in result) URL.revokeObjectURL(result.url);
    });
    this.#choose(chosen);
  }

  /** Call it when the warnings have changed. */
  update(): void {
    const { post, warnings } = this.#options;
    const result = this.#results.get(chosen);
    const serious = [
      ...(result && 'error' in result ? [result.error] : []),
      ...contentWarnings(post, document.baseURI, this.#leftOut, chosen.kind),
      ...(warnings?.() ?? []),
    ];
    const option = (choice: Choice) =>
      html`<label>
        <input
          type="radio"
          name="share-form"
          .checked=${choice === chosen}
          ?autofocus=${choice === chosen}
          @change=${() => this.#choose(choice)}
        />${choice.name}
      </label>`;
    render(
      html`<div class="row">
          <h2 id="share-title">Share</h2>
          <button type="button" @click=${() => this.dialog.close()}>Close</button>
        </div>
        <div role="radiogroup" aria-label="Format" aria-describedby="share-hint">${choices.map(option)}</div>
        <p class="hint" id="share-hint">${chosen.hint}</p>
        <div id="share-notes" aria-live="polite">
          ${serious.map((text) => html`<p class="serious">${text}</p>`)}
          ${result && 'notes' in result ? result.notes.map((text) => html`<p>${text}</p>`) : nothing}
        </div>
        ${result ? nothing : html`<p role="status">Drawing the picture…</p>`}
        ${result && 'text' in result ? this.#text(result) : nothing}
        ${result && 'url' in result ? this.#picture(result) : nothing}`,
      this.dialog,
    );
  }

  #choose(choice: Choice): void {
    chosen = choice;
    this.#status = '';
    if (!this.#results.has(choice)) void this.#make(choice);
    this.update();
  }

  async #make(choice: Choice): Promise<void> {
    this.#results.set(choice, null);
    try {
      if (choice.kind === 'image') {
        const file = await this.#options.image(choice.type);
        if (this.dialog.open) this.#results.set(choice, { url: URL.createObjectURL(file), name: file.name });
      } else this.#results.set(choice, choice.form(this.#options.post, document.baseURI));
    } catch (error) {
      this.#results.set(choice, { error: `${choice.name} is not available: ${reasonOf(error)}` });
    }
    this.update();
  }

  async #copy(text: string): Promise<void> {
    this.#status = '';
    this.update();
    try {
      await navigator.clipboard.writeText(text);
      this.#status = 'Copied.';
    } catch {
      const field = this.dialog.querySelector('textarea');
      field?.focus();
      field?.setSelectionRange(0, text.length);
      this.#status = 'The browser blocked the clipboard. The text is selected, so you can copy it yourself.';
    }
    this.update();
  }

  #text({ text }: Shared) {
    return html`<textarea readonly spellcheck="false" aria-label=${chosen.name} .value=${text}></textarea>
      <div class="row">
        <button type="button" class="primary" aria-describedby="share-notes" @click=${() => this.#copy(text)}>
          Copy
        </button>
        ${chosen.kind === 'link' ? html`<a href=${text} target="_blank" rel="noopener">Open in a new tab</a>` : nothing}
        <span role="status">${this.#status}</span>
      </div>`;
  }

  #picture({ url, name }: Picture) {
    return html`<img src=${url} alt="The picture to download" />
      <div class="row"><a href=${url} download=${name} aria-describedby="share-notes">Download ${name}</a></div>`;
  }
}

/** The page must be in `demo/`, and have the styles of `share.css`. */
export function openShareMenu(options: ShareOptions): ShareMenu {
  const menu = new ShareMenu(options);
  document.body.appendChild(menu.dialog).showModal();
  return menu;
}
