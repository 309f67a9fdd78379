/** Shows a diagram that follows a script. The diagram draws the script itself, so there is no run to record. */
import { css, html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { createRef, ref } from 'lit/directives/ref.js';
import type { Moment, Table } from '../../story/concept.ts';
import { PHONE } from '../../story/picture/breakpoints.ts';
import type { LayOutSheet, Scripted, ScriptSheet, SheetLayout } from '../../story/scripted.ts';
import type { Story } from '../../story/story.ts';
import { paint } from '../attached/paint.ts';
import type { Source } from '../attached/source.ts';

export const scriptViewStyles = css`
  .rows-of-script {
    position: absolute;
    inset: 0;
    cursor: pointer;
    -webkit-tap-highlight-color: transparent;
  }
  /* Firefox does not make an SVG element sticky. */
  .names {
    position: sticky;
    inset-block-start: var(--ds-top, 0);
  }
  .names > svg {
    display: block;
    background: var(--_surface);
    box-shadow: 0 1px var(--_hairline);
    cursor: auto;
  }
  /* The target is 44 px tall, because it reaches into the padding of the drawer. */
  .fold {
    display: flex;
    flex: none;
    align-items: center;
    justify-content: space-between;
    min-block-size: 44px;
    margin: -8px -8px 0;
    padding: 0 8px;
    border: 0;
    border-radius: 8px;
    outline-offset: -4px;
    background: none;
    color: inherit;
    font: inherit;
    cursor: pointer;
  }
  .fold[aria-expanded='false'] {
    margin-block-end: -8px;
  }
  .fold[aria-expanded='false'] ~ :not(.plot) {
    display: none;
  }
  .fold[aria-expanded='true'] svg {
    rotate: 180deg;
  }
`;

/** The button that opens and closes a folded strip. */
export const foldButton = (label: string, isOpen: boolean, toggle: () => void): TemplateResult =>
  html`<button type="button" class="fold" part="fold" aria-expanded=${isOpen} @click=${toggle}>
    ${label}
    <svg width="14" height="14" aria-hidden="true">
      <path d="M2 5l5 5 5-5" fill="none" stroke="currentColor" stroke-width="1.5" />
    </svg>
  </button>`;

/**
 * Whether a strip folds, which it only does under a picture that already shows the order of the messages.
 *
 * @param atEveryWidth - Otherwise it folds only on a phone.
 */
export function canFold({ story, parts: { view } }: Source, atEveryWidth: boolean): boolean {
  if (!atEveryWidth && view.width > PHONE) return false;
  const isUnderPicture = !view.unboxed && view.lesson.shows('picture');
  return isUnderPicture && story.concept.scripted?.showsOrder(story.recipe.settings) === true;
}

/** The height that the loader reserves for a strip of this width. Both leave out the padding of the drawer. */
export const reservedHeight = (width: number, isFolded: boolean): number =>
  isFolded || width + 32 <= PHONE ? 28 : 250;

export class ScriptView {
  /** It is valid until the diagram has another story. */
  readonly story: Story;
  readonly #source: Source;
  readonly #scripted: Scripted<Moment<unknown>>;
  readonly #code: LayOutSheet<Moment<unknown>>;
  readonly #names = createRef<SVGSVGElement>();
  #laid: { readonly width: number; readonly layout: SheetLayout<Moment<unknown>> } | undefined;
  #sheet: ScriptSheet | undefined;

  constructor(source: Source, code: LayOutSheet<Moment<unknown>>) {
    this.story = source.story;
    this.#source = source;
    this.#scripted = source.story.concept.scripted!;
    this.#code = code;
  }

  get #moment(): Moment<unknown> {
    return this.#source.parts.session.moment;
  }

  get summary(): string {
    return this.#scripted.summary(this.#moment);
  }

  get table(): Table {
    return this.story.concept.table!(this.#moment);
  }

  #layoutAt(width: number): SheetLayout<Moment<unknown>> {
    if (this.#laid?.width !== width) this.#laid = { width, layout: this.#code.sheet(this.#moment, width) };
    return this.#laid.layout;
  }

  height(width: number, isStrip: boolean): number {
    return this.#layoutAt(width)[isStrip ? 'stripHeight' : 'height'];
  }

  draw(width: number, height: number, hidesFuture: boolean, hidesOtherBranches: boolean): ScriptSheet {
    const layout = this.#layoutAt(width);
    const sheet = layout.draw(this.#moment, height, hidesFuture, hidesOtherBranches);
    const names = this.#names.value;
    if (names && (sheet !== this.#sheet || !names.firstChild)) {
      names.setAttribute('viewBox', `0 0 ${width} ${layout.header.height}`);
      // This opaque copy covers the names in the drawing. A sequence that fits any screen does not need it.
      names.toggleAttribute('hidden', height < 320);
      paint(names, layout.header.shapes);
    }
    return (this.#sheet = sheet);
  }

  /** A shortcut for pointers. Keys reach each step with the diagram's own buttons and slider. */
  render(isStrip: boolean): TemplateResult {
    const names = isStrip ? nothing : html`<div class="names"><svg hidden ${ref(this.#names)}></svg></div>`;
    return html`<div class="rows-of-script" aria-hidden="true" @click=${this.#onClick}>${names}</div>`;
  }

  readonly #onClick = ({ target, currentTarget, clientY }: MouseEvent): void => {
    const { top, height } = (currentTarget as Element).getBoundingClientRect();
    const timeMs = this.#sheet?.timeAt(((clientY - top) / height) * this.#sheet.height);
    if (timeMs === undefined || target !== currentTarget) return;
    const { view } = this.#source.parts;
    view.pause();
    view.seek(timeMs);
  };
}
