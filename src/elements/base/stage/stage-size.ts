/**
 * Measures a stage in layout px. Transforms, zoom and animations affect only the resolution at which the picture is
 * drawn.
 */
import { freeSize } from '../../../scene/chart-view.ts';
import type { Size } from '../../../scene/chart-view.ts';
import type { Frame } from '../../../scene/view.ts';
import { fitToParent } from '../page/styled-element.ts';
import { HEADER, insetsAt, layoutAt } from '../../../story/picture/breakpoints.ts';
import { sizeType } from '../style/type-size.ts';
import type { StageShell } from './stage-shell.ts';
import { isCompact, isUnboxed } from '../style/layout-variants.ts';

/** The 8:5 size that is assumed until the stage is measured. */
const assumed = { width: 640, height: 400 };
/** The size for printing: only the picture, which the style sheet scales to the column width. */
const paper = { width: 680, height: 400 };
/** The tallest picture that fits on an A4 or Letter sheet below its heading. */
const pageHeight = 760;
/** Maximum scale for text over the picture. Any larger would leave no room for the picture. */
const mostUnit = 1.5;

/** If the page's height for the element leaves the stage less than this, in px, a built-in strip gives way. */
const leastBesideStrip = 260;

/** By how many px a header is taller than usual. An empty one is lower. */
const extraHeight = (header: HTMLElement): number =>
  header.matches('.empty')
    ? header.offsetHeight - HEADER
    : Math.max(0, header.offsetHeight - parseFloat(getComputedStyle(header).minHeight));

export class StageSize {
  /** The px at the bottom of the stage that a trail's list covers. */
  footer = 0;
  /** Whether the picture needs its phone layout to be legible beside the open panel. */
  isCrowded = false;
  readonly #element: HTMLElement;
  #shell: StageShell | null = null;
  readonly #changed: () => void;
  #observer: ResizeObserver | null = null;
  #known = false;
  #size = assumed;
  #enlarged = 1;
  #hostWidth = 0;
  #compact = false;
  #unboxed = false;
  #unit = 1;
  /** Extra header height in px: positive for a multi-line legend, negative if the header is hidden. */
  #lines = 0;
  #isHeaderEmpty = false;
  /** The header is shown. */
  #framed = true;
  #onPaper = false;
  #content: Size | undefined;
  /** The element's greatest height that was found too low for both the picture and a built-in strip. */
  #squeezedAt = -1;

  /** @param changed - Called when a size may have changed. */
  constructor(element: HTMLElement, changed: () => void) {
    this.#element = element;
    this.#changed = changed;
  }

  /** Whether the last measurement is still valid. */
  get known(): boolean {
    return this.#known;
  }

  /** Width of the element in CSS px; 0 while unknown. */
  get hostWidth(): number {
    return this.#hostWidth;
  }

  get width(): number {
    return this.#size.width;
  }

  /** The px at the side of the stage that an open panel takes from the picture. */
  get panelWidth(): number {
    return this.#onPaper ? 0 : (this.#shell?.covered?.side ?? 0);
  }

  /** Whether an open panel leaves the picture no more width than a phone has. */
  get isNarrowed(): boolean {
    return this.panelWidth > 0 && layoutAt(freeSize(this.frame(false)).width) === 'phone';
  }

  /**
   * Whether the picture has its phone layout. That layout leaves things out, so beside a panel it is only for a crowded
   * picture, and for one with a size of its own, which is rearranged for its room anyway.
   */
  get tall(): boolean {
    if (this.isNarrowed) return this.isCrowded || this.#content !== undefined;
    return this.#hostWidth > 0 && layoutAt(this.#hostWidth) === 'phone';
  }

  /** Whether the compact layout is used. See `isCompact`. */
  get compact(): boolean {
    return this.#compact;
  }

  /** Whether the full-window layout is used. See `isUnboxed`. */
  get unboxed(): boolean {
    return this.#unboxed;
  }

  /** Scale factor for text over the picture. */
  get unit(): number {
    return this.#unit;
  }

  /** Pages cannot read the paper size, so every diagram prints with the same layout. */
  set onPaper(on: boolean) {
    this.#onPaper = on;
    this.measure();
  }

  frame(rightToLeft: boolean): Frame {
    if (this.#onPaper)
      return {
        ...paper,
        height: Math.min(pageHeight, this.#content?.height ?? paper.height),
        inset: { top: 0, right: 0, bottom: 0, left: 0 },
      };
    const column = this.#framed && this.#shell?.hasCards !== false;
    const inset = insetsAt(this.#hostWidth || this.#size.width, rightToLeft, column, this.#compact);
    const end = rightToLeft ? 'left' : 'right';
    return {
      ...this.#size,
      enlarged: this.#enlarged,
      hasFreeTop: this.#isHeaderEmpty,
      inset: {
        ...inset,
        [end]: inset[end] + this.panelWidth,
        top: Math.max(0, inset.top + this.#lines),
        bottom: this.footer + (this.#shell?.covered?.foot ?? 0),
      },
    };
  }

  /**
   * Requests a stage tall enough for a picture. A height that the page sets on the element still wins.
   *
   * @param fitted - The most that the picture can use of the usual stage.
   */
  fitContent(content: Size | undefined, fitted?: number): void {
    this.#content = content;
    // The room of an empty header is the picture's, so the diagram is as tall as the space reserved for it.
    const top = Math.max(this.frame(false).inset.top, this.#isHeaderEmpty && this.#framed ? HEADER : 0);
    this.#request('--_content', content && content.height * this.#unit + top);
    this.#request('--_fitted', fitted && fitted * this.#unit);
  }

  #request(property: string, px: number | undefined): void {
    const style = this.#shell?.stage?.style;
    const height = px ? `${Math.ceil(px)}px` : '';
    if (this.#onPaper || height === style?.getPropertyValue(property)) return;
    style?.setProperty(property, height);
    this.#known = false;
  }

  /** Knowing the element's width before the first render saves a second one. */
  measureHost(): void {
    this.#hostWidth = this.#element.clientWidth;
    this.#compact = isCompact(this.#element);
    this.#unboxed = isUnboxed(this.#element);
  }

  connect(): void {
    fitToParent(this.#element);
    const isJustMeasured = !this.#shell && this.#hostWidth > 0;
    if (!isJustMeasured) this.measureHost();
    // Scaling a slide to fit the window does not change the layout, so the observer would miss it.
    this.#element.ownerDocument.defaultView?.addEventListener('resize', this.forget);
  }

  disconnect(): void {
    this.#element.ownerDocument.defaultView?.removeEventListener('resize', this.forget);
    this.#observer?.disconnect();
    this.#observer = null;
  }

  /** Observes the parts that decide the size, once they are rendered. */
  observe(shell: StageShell): void {
    const { root, stage, title, header } = shell;
    this.#shell = shell;
    if (this.#observer || !stage) return;
    // An observer runs in the frames of its own window, and the diagram may have moved to another.
    this.#observer = new (stage.ownerDocument.defaultView ?? window).ResizeObserver(this.forget);
    for (const part of [root, stage, title, header]) if (part) this.#observer.observe(part);
    this.#known = false;
  }

  readonly forget = (): void => {
    this.#known = false;
    this.#changed();
  };

  /** Measures again. Returns whether the stage was resized, and whether the element's width or layout changed. */
  measure(): { readonly resized: boolean; readonly relaid: boolean } {
    const before = { ...this.#size, host: this.#hostWidth, compact: this.#compact, unboxed: this.#unboxed };
    this.#read();
    return {
      resized: before.width !== this.#size.width || before.height !== this.#size.height,
      relaid: before.host !== this.#hostWidth || before.compact !== this.#compact || before.unboxed !== this.#unboxed,
    };
  }

  #read(): void {
    if (this.#onPaper) {
      this.#hostWidth = paper.width;
      this.#compact = this.#unboxed = false;
      return;
    }
    const { root, stage, header } = this.#shell ?? {};
    if (!root || !stage) return;
    this.#known = true;
    this.#unit = Math.min(mostUnit, sizeType(root));
    // Always scrolling would clip a shadow that the author gives the panel.
    root.toggleAttribute('data-overflows', root.scrollHeight > root.clientHeight + 1);
    // A compact stage has no height of its own, so it may be empty once the page stops asking for that layout.
    this.#compact = isCompact(this.#element);
    this.#unboxed = isUnboxed(this.#element);
    const laid = getComputedStyle(stage);
    const width = parseFloat(laid.width);
    const height = parseFloat(laid.height);
    // Inside a hidden parent there is no size. The observer fires once it is shown.
    if (!(width >= 1 && height >= 1)) return;
    this.#size = { width, height };
    const { clientHeight } = this.#element;
    // A panel below the bar only borrows its height.
    if (root.dataset['panel'] !== 'below' && height < Math.min(leastBesideStrip, parseFloat(laid.flexBasis) - 1))
      this.#squeezedAt = Math.max(this.#squeezedAt, clientHeight);
    root.toggleAttribute('data-squeezed', clientHeight <= this.#squeezedAt);
    // A frameless diagram hides its header, and its readouts too.
    this.#framed = !header || header.offsetHeight > 0;
    this.#isHeaderEmpty = header?.matches('.empty') === true;
    this.#lines = header && this.#framed ? extraHeight(header) : -HEADER;
    this.#hostWidth = this.#element.clientWidth || Math.round(width);
    const seen = stage.getBoundingClientRect().width / width;
    this.#enlarged = seen > 1.01 ? Math.round(seen * 100) / 100 : 1;
  }
}
