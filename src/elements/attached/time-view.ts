/** Base class of charts and sequence diagrams: a drawing, its time axis, a caption, a summary and a data table. */
import { html, nothing } from 'lit';
import type { CSSResultGroup, TemplateResult } from 'lit';
import { createRef, ref } from 'lit/directives/ref.js';
import type { Table } from '../../story/concept.ts';
import { loadPart } from '../base/page/load-part.ts';
import { Visibility } from '../base/page/visibility.ts';
import type { Drawing } from '../../story/plot/shapes.ts';
import { sizeType } from '../base/style/type-size.ts';
import { Attached } from './attached.ts';
import { paint } from './paint.ts';
import { Scrubber } from './scrubber.ts';
import type { TimeAxis } from './scrubber.ts';
import type { Source } from './source.ts';
import { problemList } from '../base/ui/problem-list.ts';
import { timeViewStyles } from './time-view.styles.ts';
import { diagramOf } from '../../story/markup/find-diagram.ts';

/** The space available for a drawing, in px at the default text size. */
export interface Size {
  readonly width: number;
  /** Equals `naturalHeight` unless the page or the diagram sets a height. */
  readonly height: number;
  readonly isStrip: boolean;
}

export interface Scene extends Drawing {
  readonly axis?: TimeAxis;
}

/** A diagram keeps its own scrubber if the time axis is more than this many px away. */
const nearby = 400;
/** A wider drawing would be scaled down on paper until its text is too small. */
const paperWidth = 680;
/** The size of a strip that is printed in its picture's place. A hidden scene has no size on screen to go by. */
const paperStage = { width: 420, height: 262 } as const;

export abstract class TimeView extends Attached {
  static override styles: CSSResultGroup = timeViewStyles;

  readonly #plot = createRef<HTMLElement>();
  readonly #svg = createRef<SVGSVGElement>();
  readonly #scrubber = new Scrubber(() => this.requestRefresh());
  readonly #visibility = new Visibility(this, () => this.requestRefresh());
  /** The playhead moves even while the diagram's picture stands. */
  readonly #viewer = (untilMs: number): number => (this.#visibility.state.visible ? 0 : untilMs);
  #listening: AbortController | null = null;
  #resize: ResizeObserver | null = null;
  /** CSS px per unit of the drawing: above 1 for readers who use larger text. */
  #zoom = 1;
  #room = { width: 0, height: 0 };
  #natural = 0;
  #scene: Scene | null = null;
  #scrubbed: readonly Source[] = [];
  #printing = false;
  #tableOpen = false;
  #describedMs = Infinity;

  /** Starts any computation that the sources and attributes require. Called before each `draw`, so it must be cheap. */
  protected abstract prepare(): void;
  /** Height of the drawing when nothing else sets one. */
  protected abstract naturalHeight(width: number, isStrip: boolean): number;
  /** Called in every frame while a diagram plays. Return the previous scene if nothing visible has changed. */
  protected abstract draw(size: Size): Scene | null;
  /** Accessible name, summary for screen readers, and the default caption. Read on `requestUpdate()`. */
  protected abstract describe(): { readonly title: string; readonly summary: string; readonly note: string };
  /** Read only while the data table is open. */
  protected abstract table(): Table;

  /** Controls above the drawing. */
  protected header(): TemplateResult | typeof nothing {
    return nothing;
  }

  /** Controls laid over the drawing. */
  protected overlay(): TemplateResult | typeof nothing {
    return nothing;
  }

  protected get isStrip(): boolean {
    return diagramOf(this) !== null;
  }

  /** The time up to which the run may be shown: the playhead if the diagram hides its `future`, or else Infinity. */
  protected get horizonMs(): number {
    const [source] = this.sources;
    return !source || source.parts.view.lesson.shows('future') ? Infinity : source.nowMs;
  }

  /** True while the reader drags the time axis. */
  protected get dragging(): boolean {
    return this.#scrubber.dragging;
  }

  /** True while the page is being printed, when `prepare` must finish synchronously. */
  protected get printing(): boolean {
    return this.#printing;
  }

  /** Whether the element is near the viewport or being printed, and so worth computing. A strip waits for its picture. */
  protected get isNear(): boolean {
    return (this.#visibility.state.near && (this.sources[0]?.isPainted !== false || !this.isStrip)) || this.#printing;
  }

  constructor() {
    super();
    this.addController(this.#visibility);
  }

  protected override startUp(): void {
    super.startUp();
    this.internals.role = 'figure';
    const { signal } = (this.#listening = new AbortController());
    for (const type of ['beforeprint', 'afterprint'])
      this.ownerDocument.defaultView?.addEventListener(type, () => this.#print(type === 'beforeprint'), { signal });
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#replaceScrubbers([]);
    this.#listening?.abort();
    this.#resize?.disconnect();
    this.#resize = null;
  }

  protected override firstUpdated(): void {
    super.firstUpdated();
    const page = this.ownerDocument;
    if (page.readyState === 'loading')
      page.addEventListener('DOMContentLoaded', () => this.#checkContent(), { once: true });
    else this.#checkContent();
  }

  /** Without a closing tag, the rest of the page would be hidden as fallback content. */
  #checkContent(): void {
    if (this.isStrip || !this.querySelector(':scope > :not(img, [slot])')) return;
    loadPart(() => import('../base/checks/unclosed-tag.ts')).then(
      ({ checkContent }) => checkContent(this, this.problems),
      () => undefined,
    );
  }

  #print(printing: boolean): void {
    this.#printing = printing;
    // A diagram may go to another moment for printing.
    if (printing) for (const { parts } of this.sources) parts.stage.printing.start();
    this.refresh();
    this.requestUpdate();
    this.performUpdate();
  }

  protected override refresh(): void {
    this.prepare();
    const plot = this.#plot.value;
    if (!plot) return;
    const { sources, isStrip } = this;
    const { zoom, room } = this.#fit;
    const width = Math.min(room.width / zoom, this.#printing ? paperWidth : Infinity);
    const isShown = width > 0 && this.isConnected;
    const natural = isShown ? this.naturalHeight(width, isStrip) * zoom : this.#natural;
    if (natural !== this.#natural) {
      plot.style.height = `${(this.#natural = natural)}px`;
      this.#room.height = plot.clientHeight;
    }
    if (isShown && this.#scene && !this.isNear) return;
    const scene = isShown && sources.length > 0 ? this.draw({ width, height: room.height / zoom, isStrip }) : null;
    if (scene !== this.#scene) this.#paint(scene);
    // The summary and the table catch up when the playhead stops.
    const isMoving = sources[0]?.parts.session.clock.running;
    if (this.horizonMs < this.#describedMs || (!isMoving && this.horizonMs > this.#describedMs)) this.requestUpdate();
    this.#scrubber.update(sources, scene?.axis, zoom, this.text);
    this.#replaceScrubbers(isShown && this.#hasAxis ? sources : []);
  }

  /** A figure's strip counts before it is drawn, or the figure's own scrubber would appear for a moment. */
  get #hasAxis(): boolean {
    if (this.#scene) return this.#scene.axis !== undefined;
    return !this.isBlocked && this.figureSpan !== undefined && !this.sources[0]?.story.concept.scripted;
  }

  /** In the place of a picture, the text grows with the stage, as the picture's would. */
  get #fit() {
    const zoom = this.#zoom;
    const room = this.#room;
    if (!this.isStrip || this.sources[0]?.parts.view.lesson.shows('picture') !== false) return { zoom, room };
    if (this.#printing) return { zoom: 1, room: paperStage };
    return { zoom: Math.max(zoom, Math.min(1.5 * zoom, room.width / 600)), room };
  }

  #paint(scene: Scene | null): void {
    const svg = this.#svg.value!;
    if (scene && (scene.width !== this.#scene?.width || scene.height !== this.#scene.height))
      svg.setAttribute('viewBox', `0 0 ${scene.width} ${scene.height}`);
    this.#scene = scene;
    paint(svg, scene?.shapes ?? []);
  }

  #replaceScrubbers(sources: readonly Source[]): void {
    if (sources[0] === this.#scrubbed[0]) return;
    for (const { parts } of this.#scrubbed) parts.view.useTimeAxis(this, false);
    this.#scrubbed[0]?.parts.session.pacer.viewers.delete(this.#viewer);
    sources[0]?.parts.session.pacer.viewers.add(this.#viewer);
    this.#scrubbed = sources;
    // A strip is always near, and measuring it would force a layout.
    for (const { parts, element } of sources)
      parts.view.useTimeAxis(this, diagramOf<Element>(this) === element || this.gapTo(element) < nearby);
  }

  /** The vertical space between this element and a diagram, in px. */
  protected gapTo(diagram: Element): number {
    const own = this.getBoundingClientRect();
    const other = diagram.getBoundingClientRect();
    return Math.max(own.top - other.bottom, other.top - own.bottom);
  }

  #measure(): void {
    const plot = this.#plot.value!;
    if (!this.isConnected) return;
    this.#zoom = sizeType(plot.parentElement!);
    this.#room = { width: plot.clientWidth, height: plot.clientHeight };
    this.requestRefresh();
  }

  protected override updated(): void {
    this.requestRefresh();
    if (this.#resize || !this.isConnected) return;
    // Deferred to the next frame, because a new width can change the observed height.
    this.#resize = new ResizeObserver(() => requestAnimationFrame(() => this.#measure()));
    this.#resize.observe(this.#plot.value!);
    this.#measure();
  }

  get #scheme(): string {
    if (this.#printing) return 'light';
    const theme = String(this.readSetting('theme'));
    const inherited = this.isStrip && theme === 'auto' ? this.sources[0]?.parts.view.scheme : undefined;
    return inherited ?? this.preferences.scheme(theme);
  }

  protected override render(): TemplateResult {
    const { text, messages } = this;
    const { title, summary, note } = this.describe();
    this.#describedMs = this.horizonMs;
    this.internals.label = String(this.readSetting('label')) || title;
    return html`<div class="root ${this.#scheme} ${this.isStrip ? 'strip' : ''}" part="base" lang=${text.words}>
      <slot hidden></slot>
      <p class="summary">${summary}</p>
      ${problemList(messages, text)} ${this.header()}
      <div class="plot" part="canvas" ${ref(this.#plot)}>
        <svg aria-hidden="true" preserveAspectRatio="xMinYMin" ${ref(this.#svg)}></svg>
        ${this.#scrubber.render(text)} ${this.overlay()}
      </div>
      <div class="caption" part="caption"><slot name="caption">${this.isStrip ? '' : note}</slot></div>
      <details part="table" ?hidden=${summary === ''} @toggle=${this.#onToggle}>
        <summary>${text('attached.table')}</summary>
        ${this.#tableOpen && summary !== '' ? tableTemplate(this.table()) : nothing}
      </details>
    </div>`;
  }

  readonly #onToggle = (event: Event): void => {
    this.#tableOpen = (event.target as HTMLDetailsElement).open;
    this.requestUpdate();
  };
}

const tableTemplate = ({ caption, columns, rows }: Table): TemplateResult =>
  html`<div class="rows" role="group" tabindex="0" aria-label=${caption}>
    <table>
      <thead>
        <tr>
          ${columns.map((column) => html`<th scope="col">${column}</th>`)}
        </tr>
      </thead>
      <tbody>
        ${rows.map(
          ([head, ...cells]) =>
            html`<tr>
              <th scope="row">${head}</th>
              ${cells.map((cell) => html`<td>${cell}</td>`)}
            </tr>`,
        )}
      </tbody>
    </table>
  </div>`;
