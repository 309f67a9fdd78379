/**
 * Pan, zoom and full-screen buttons, shown in the header while the picture does not fit. Uses plain DOM, because the
 * first picture loads this folder before lit.
 */
import type { Frame } from '../../../scene/view.ts';
import { node } from '../../../scene/flat/svg-elements.ts';
import type { ViewportHost } from '../../../story/picture/viewport.ts';
import { commands } from './gestures.ts';
import type { MovableView } from './gestures.ts';

const icons = {
  left: 'M10 3 5 8l5 5',
  right: 'm6 3 5 5-5 5',
  up: 'm3 10 5-5 5 5',
  down: 'm3 6 5 5 5-5',
  all: 'M1 3v10M15 3v10M4 8h8M6 6 4 8l2 2m4-4 2 2-2 2',
  out: 'M3 8h10',
  in: 'M3 8h10M8 3v10',
  full: 'M2 6V2h4m4 0h4v4m0 4v4h-4m-4 0H2v-4',
};

type Name = keyof typeof icons;

/**
 * The buttons narrow to stay in one row. A compact diagram has no header, so they stand in the strip beside its
 * picture, between More and Play.
 */
const styles = `@media screen{
.tools{min-inline-size:0}
.tools>.button{inline-size:36px;min-inline-size:24px;flex-shrink:1;padding-inline:0}
@media (pointer:coarse){.tools>.button{inline-size:40px}}
.compact .pans .header:not(.with-facts){display:contents}
.compact .pans .header>.tools{display:flex;flex-direction:column;direction:inherit;position:absolute;z-index:2;inset-block-start:50px;inset-inline-end:6px}}`;
/** In that strip: the most useful buttons first, the px that each takes, and the px of More and Play. */
const strip = { names: ['all', 'in', 'out', 'full'], each: 44, taken: 96 };

export class Toolbar {
  readonly #host: ViewportHost<HTMLElement>;
  readonly #view: MovableView;
  readonly #container: HTMLElement;
  readonly #buttons: readonly (readonly [Name, HTMLElement])[];
  readonly #sheet: CSSStyleSheet;
  /** Pan buttons stay once they have appeared, so that zooming does not shift a button from under the pointer. */
  #pans = { x: false, y: false };

  constructor(host: ViewportHost<HTMLElement>, view: MovableView) {
    this.#host = host;
    this.#view = view;
    this.#container = host.stage.querySelector('.tools')!;
    this.#buttons = (Object.keys(icons) as Name[]).map((name) => [name, this.#button(name)]);
    this.#sheet = new host.stage.ownerDocument.defaultView!.CSSStyleSheet();
    this.#sheet.replaceSync(styles);
    const root = host.element.shadowRoot!;
    root.adoptedStyleSheets = [...root.adoptedStyleSheets, this.#sheet];
  }

  update({ inset, height }: Frame): void {
    const { stage, element } = this.#host;
    const { isActive, range } = this.#view;
    this.#pans = { x: isActive && (this.#pans.x || range.x > 0), y: isActive && (this.#pans.y || range.y > 0) };
    stage.classList.toggle('pans', isActive);
    if (isActive) stage.style.setProperty('--free', `${inset.top}px ${inset.right}px 0 ${inset.left}px`);
    const { x, y } = this.#pans;
    const full = isActive && element.ownerDocument.fullscreenEnabled;
    const isUseful = { left: x, right: x, up: y, down: y, all: isActive, out: isActive, in: isActive, full };
    const fitting = stage.closest('.compact') && strip.names.slice(0, Math.max(0, height - strip.taken) / strip.each);
    const isShown = (name: Name): boolean => isUseful[name] && (!fitting || fitting.includes(name));
    for (const [name, button] of this.#buttons) if (!isShown(name)) button.remove();
    this.#buttons
      .filter(([name]) => isShown(name))
      .forEach(([name, button], at) => {
        const label = this.#host.text(`system.view.${name}`);
        if (button.title !== label) button.setAttribute('aria-label', (button.title = label));
        // Reinserting a button would make it lose focus.
        if (!button.parentNode) this.#container.insertBefore(button, this.#container.children[at] ?? null);
      });
  }

  dispose(): void {
    this.#host.stage.classList.remove('pans');
    this.#container.replaceChildren();
    const root = this.#host.element.shadowRoot!;
    root.adoptedStyleSheets = root.adoptedStyleSheets.filter((sheet) => sheet !== this.#sheet);
  }

  #button(name: Name): HTMLElement {
    const button = Object.assign(document.createElement('button'), { type: 'button', className: 'button' });
    button.dataset['tool'] = name;
    button.addEventListener('click', () =>
      name === 'full' ? this.#host.toggleFullScreen() : commands[name](this.#view),
    );
    const stroke = { fill: 'none', stroke: 'currentColor', 'stroke-width': 1.8, 'stroke-linecap': 'round' };
    const icon = node('svg', { viewBox: '0 0 16 16', 'aria-hidden': 'true' });
    icon.append(node('path', { d: icons[name], ...stroke }));
    button.append(icon);
    return button;
  }
}
