/** Buttons that download the diagram as a PNG or a GIF, for sites that do not allow scripts, or its run as a file. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import type { ClipOptions } from '../../sharing/clip.ts';
import type { ImageOptions } from '../../sharing/picture-export.ts';
import type { ViewModel } from '../../view-model.ts';

/** The buttons need only the public methods of the element. */
interface Diagram extends Element {
  toImage(options: ImageOptions): Promise<Blob>;
  toClip(options: ClipOptions): Promise<Blob>;
}

/** Files are viewed elsewhere, so their size does not depend on this screen. */
const IMAGE_WIDTH = 1600;
const ANIMATION_WIDTH = 760;

/** Safari may ignore a script's click on a link if it comes this long after the reader's own, in ms. */
const GESTURE_MS = 1000;

const diagramOf = ({ target }: Event): Diagram => ((target as Node).getRootNode() as ShadowRoot).host as Diagram;

export class SaveButtons {
  readonly #view: ViewModel;
  #rendering: AbortController | null = null;
  #percent = 0;
  #saved: { readonly href: string; readonly download: string } | null = null;

  constructor(view: ViewModel) {
    this.#view = view;
  }

  render(): TemplateResult {
    const { text } = this.#view;
    const saved = this.#saved;
    return html`<button type="button" class="button" @click=${this.#saveImage}>${text('ui.save.image')}</button
      ><button type="button" class="button" @click=${this.#saveAnimation}>
        ${this.#rendering ? text('ui.save.cancel', { percent: this.#percent }) : text('ui.save.animation')}</button
      ><button type="button" class="button" @click=${this.#saveRun}>${text('ui.save.run')}</button
      >${saved ? html`<a class="button" href=${saved.href} download=${saved.download}>${text('ui.save.link', { name: saved.download })}</a>` : nothing}`;
  }

  readonly #saveImage = (event: Event): Promise<void> => {
    const diagram = diagramOf(event);
    return this.#download(diagram, 'png', diagram.toImage({ width: IMAGE_WIDTH }));
  };

  readonly #saveAnimation = async (event: Event): Promise<void> => {
    if (this.#rendering) return this.#rendering.abort();
    const diagram = diagramOf(event);
    const { signal } = (this.#rendering = new AbortController());
    const onProgress = (share: number): void => {
      if (!diagram.isConnected) this.#rendering?.abort();
      // Coarse steps, because screen readers announce each change of the focused button.
      this.#percent = Math.floor(share * 10) * 10;
      this.#view.requestUpdate();
    };
    onProgress(0);
    await this.#download(diagram, 'gif', diagram.toClip({ type: 'gif', width: ANIMATION_WIDTH, signal, onProgress }));
    this.#rendering = null;
    this.#view.requestUpdate();
  };

  readonly #saveRun = (event: Event): Promise<void> => {
    const diagram = diagramOf(event);
    const file = this.#view.menu.savedRun().then((text) => new Blob([text], { type: 'application/json' }));
    return this.#download(diagram, 'json', file);
  };

  async #download(diagram: Diagram, extension: string, file: Promise<Blob>): Promise<void> {
    const view = this.#view;
    const askedAt = performance.now();
    try {
      const href = URL.createObjectURL(await file);
      const name = `${diagram.localName.replace(/^ds-/, '')}.${extension}`;
      if (this.#saved) URL.revokeObjectURL(this.#saved.href);
      this.#saved = { href, download: name };
      Object.assign(diagram.ownerDocument.createElement('a'), this.#saved).click();
      view.answer(view.text(performance.now() - askedAt < GESTURE_MS ? 'ui.save.done' : 'ui.save.ready', { name }));
      view.requestUpdate();
    } catch (error) {
      const { name, message } = error as Error;
      if (name !== 'AbortError') view.answer(view.text('ui.save.failed', { why: message }));
    }
  }
}
