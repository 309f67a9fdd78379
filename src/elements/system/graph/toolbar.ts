/** Buttons for pan, zoom and full screen, shown in the header while the picture does not fit. */
import { html, nothing, render } from 'lit';
import type { Frame } from '../../../scene/view.ts';
import type { ViewportHost } from '../../base/stage/index.ts';
import { commands } from './gestures.ts';
import type { MovableView } from './gestures.ts';

const icons = {
  left: 'M10 3 5 8l5 5',
  right: 'm6 3 5 5-5 5',
  up: 'm3 10 5-5 5 5',
  down: 'm3 6 5 5 5-5',
  out: 'M3 8h10',
  in: 'M3 8h10M8 3v10',
  full: 'M2 6V2h4m4 0h4v4m0 4v4h-4m-4 0H2v-4',
};

export class Toolbar {
  readonly #host: ViewportHost;
  readonly #view: MovableView;
  readonly #container: HTMLElement;
  /** Pan buttons stay once they have appeared, so that zooming moves no button from under the pointer. */
  #pans = { x: false, y: false };

  constructor(host: ViewportHost, view: MovableView) {
    this.#host = host;
    this.#view = view;
    this.#container = host.stage.querySelector('.tools')!;
  }

  update({ inset }: Frame): void {
    const { stage, element } = this.#host;
    const { isActive, range } = this.#view;
    this.#pans = { x: isActive && (this.#pans.x || range.x > 0), y: isActive && (this.#pans.y || range.y > 0) };
    stage.classList.toggle('pans', isActive);
    if (isActive) stage.style.setProperty('--free', `${inset.top}px ${inset.right}px 0 ${inset.left}px`);
    const button = (name: keyof typeof icons) => this.#button(name);
    render(
      isActive
        ? [
            this.#pans.x ? [button('left'), button('right')] : nothing,
            this.#pans.y ? [button('up'), button('down')] : nothing,
            button('out'),
            button('in'),
            element.ownerDocument.fullscreenEnabled ? button('full') : nothing,
          ]
        : nothing,
      this.#container,
    );
  }

  dispose(): void {
    this.#host.stage.classList.remove('pans');
    render(nothing, this.#container);
  }

  #button(name: keyof typeof icons) {
    const label = this.#host.text(`system.view.${name}`);
    const press = (): void => (name === 'full' ? this.#host.toggleFullScreen() : commands[name](this.#view));
    return html`<button type="button" class="button" aria-label=${label} title=${label} @click=${press}>
      <svg viewBox="0 0 16 16" aria-hidden="true">
        <path d=${icons[name]} fill="none" stroke="currentColor" stroke-width="1.8" stroke-linecap="round"></path>
      </svg>
    </button>`;
  }
}
