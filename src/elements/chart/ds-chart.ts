import { css, html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { isReplay } from '../attached/replay.ts';
import { inSlices } from '../../story/run/slices.ts';
import { TimeView } from '../attached/time-view.ts';
import type { Source } from '../attached/source.ts';
import type { Scene, Size } from '../attached/time-view.ts';
import type { Table } from '../../story/concept.ts';
import { define } from '../base/page/define.ts';
import { setting } from '../../story/settings/settings.ts';
import type { SettingProperties } from '../../story/settings/settings.ts';
import { mostDiagrams, own } from './chart.settings.ts';
import type { Chart, ChartSeries, ChartView, Subject } from './chart.ts';
import { figureHeight } from './chart.ts';
import { createChart } from './create-chart.ts';

export type { ChartPoint, ChartSeries } from './chart.ts';

/** Interval between partial redraws, in ms. Work that finishes sooner replaces the old lines without flicker. */
const showEveryMs = 300;
/** How long a chart may hold up printing, in ms. */
const printBudgetMs = 3000;

/**
 * Plots numeric readouts of a diagram over time, with one panel per unit and a mark for each action. The time axis is the
 * diagram's scrubber. After the reader changes something, the earlier run stays as a faint line. Inside a diagram, the
 * chart becomes the strip under the picture.
 *
 * With `vary`, it plots the readouts against a setting instead, from several runs for each value.
 *
 * If an editor strips unknown tags, write `<div data-ds="chart" data-ds-for="shop" data-ds-name="p99"></div>`.
 *
 * @summary A chart of a diagram's readouts, over time or against a setting.
 * @tag ds-chart
 * @slot - Content for pages without JavaScript.
 * @slot caption - Replaces the note under the chart.
 * @fires {CustomEvent<ErrorDetail>} ds-error - An attribute is invalid, or a sweep exceeds a limit.
 * @csspart base - The whole chart.
 * @csspart canvas - The drawing.
 * @csspart scrubber - The area behind the drawing in which a reader can drag the time.
 * @csspart caption - The note under the chart.
 * @csspart progress - The progress and button of a sweep.
 * @csspart table - The data table.
 * @csspart error - Error messages.
 */
export class DsChart extends TimeView implements SettingProperties<typeof own> {
  static override styles = [
    TimeView.styles,
    css`
      .progress {
        position: absolute;
        inset: auto auto 4px 0;
        color: var(--_muted);
        font-variant-numeric: tabular-nums;
      }
      button {
        min-block-size: 24px;
        padding: 0 8px;
        border: 1px solid var(--_hairline);
        border-radius: 8px;
        background: var(--_button);
        color: var(--_text);
        font: inherit;
        cursor: pointer;
      }
    `,
  ];

  /** Id of the diagram, or up to 4 ids to compare their runs. Defaults to the enclosing diagram. */
  @setting(own) for!: string;
  /** Readouts, separated by spaces. `waiting.api` plots one part and `waiting.*` all of them. Each diagram has a default. */
  @setting(own) name!: string;
  /** One of the ids in `for`. Its run is drawn in grey. */
  @setting(own) baseline!: string;
  /** Your words for the line of a diagram in `for`, or for the marks of an action: `calm=no retries, slow=Backup`. */
  @setting(own) names!: string;
  /** End of the time axis. By default it covers the story and grows with the run. */
  @setting(own) until!: number;
  /** The setting to sweep, by its attribute name, such as `rate`. */
  @setting(own) vary!: string;
  /** The part or link of a `<ds-system>` that has the setting. */
  @setting(own) target!: string;
  /** From 2 to 24 values of the setting. For a keyword or boolean, defaults to all of them. */
  @setting(own) values!: string;
  /** Runs for each value of a sweep, counting up from the diagram's seed. */
  @setting(own) seeds!: number;
  /**
   * The story time at which a sweep measures. Without it, runs are measured at their end, and skip the timed
   * actions unless the diagram has a `fault`.
   */
  @setting(own) time!: number;
  /** Title and accessible name. */
  @setting(own) label!: string;
  /** `auto` follows the page, or the diagram if the chart is a strip. */
  @setting(own) theme!: string;

  protected readonly slug = 'chart';
  protected readonly mostSources = mostDiagrams;
  #chart: Chart | null = null;
  #view: ChartView | null = null;
  /** The inputs of the current chart, for change detection. */
  #inputs: readonly unknown[] = [];
  #state: 'waiting' | 'working' | 'cancelled' | 'done' = 'waiting';
  #work: AbortController | undefined;
  /** Kept when work restarts, so that a long drag of a slider still shows results. */
  #staleSince: number | undefined;
  #waiting: (() => void)[] = [];
  /** The number of actions that each run had when it was last plotted. */
  readonly #plotted = new WeakMap<object, number>();

  /** The lines plotted so far. Times and durations are in ms, and fractions are from 0 to 1. */
  get series(): readonly ChartSeries[] {
    return (this.#view?.series ?? []).map(({ for: id, name, unit, points }) => ({ for: id, name, unit, points }));
  }

  /** Resolves when the current run is plotted, a sweep is cancelled, or a message is shown. Also starts a chart that is off screen. */
  get ready(): Promise<void> {
    this.wake();
    this.requestRefresh();
    return new Promise<void>((resolve) => this.#waiting.push(resolve)).then(async () => {
      while (!(await this.updateComplete));
    });
  }

  /** Stops a sweep and keeps its results so far. */
  cancel(): void {
    if (this.#chart?.progress && this.#state !== 'done') this.#enter('cancelled');
  }

  /** Continues a cancelled sweep. */
  resume(): void {
    if (this.#state === 'cancelled') this.#enter('waiting');
  }

  protected override follow(): void {
    this.#inputs = [this];
    this.resume();
    super.follow();
  }

  #enter(state: 'waiting' | 'cancelled' | 'done'): void {
    this.#work?.abort();
    this.#state = state;
    if (state !== 'waiting') this.#show();
    this.requestUpdate();
  }

  #causeOf(source: Source): Subject['cause'] {
    const { run, varied } = source.parts.session;
    const before = this.#plotted.get(run);
    this.#plotted.set(run, run.actions.length);
    if (before === undefined) return isReplay(source) || (varied && this.figureSpan) ? 'setting' : undefined;
    return run.actions.length > before || run.branch !== run.branches[0]?.id ? 'action' : undefined;
  }

  protected override prepare(): void {
    const { sources, text } = this;
    const found = sources.flatMap(({ id, element, story, endMs }) => {
      const { measures } = story.concept;
      const targets = this.fetched(this.vary ? story.concept.forSystem?.targets : undefined);
      return measures && targets !== null ? { id, label: element.label || id, story, endMs, measures, targets } : [];
    });
    const subjects = found.length === sources.length ? found : [];
    const figure = this.figureSpan;
    const inputs = [text, JSON.stringify(figure), ...subjects.flatMap((subject) => Object.values(subject))];
    if (inputs.length !== this.#inputs.length || inputs.some((input, at) => input !== this.#inputs[at])) {
      this.#inputs = inputs;
      const caused = subjects.map((subject, at) => ({ ...subject, figure, cause: this.#causeOf(sources[at]!) }));
      this.#chart = this.checked(() => (caused.length > 0 ? createChart(caused, this, text, this.#chart) : null));
      this.#enter(this.#state === 'cancelled' ? 'cancelled' : 'waiting');
      if (!this.#chart || this.#chart.progress) this.#show();
    }
    if (this.#chart && this.#state === 'waiting' && (this.isNear || this.#waiting.length > 0)) this.#start();
    if (this.printing && this.#state === 'working') {
      const deadline = performance.now() + printBudgetMs;
      if (this.#compute(() => performance.now() < deadline)) this.#enter('done');
      else this.#show();
    }
    const isSettled = this.#chart ? /done|cancelled/.test(this.#state) : this.isBlocked;
    if (isSettled) for (const resolve of this.#waiting.splice(0)) resolve();
  }

  #start(): void {
    this.#state = 'working';
    this.#work = new AbortController();
    this.#staleSince ??= performance.now();
    // Redrawing stale lines takes priority over sweeps and over the diagram's own seek.
    const urgentMs = this.#view && !this.#chart?.progress ? showEveryMs : 0;
    let isComputed = false;
    let isDue = false;
    const work = (hasTime: () => boolean): boolean => {
      // Drawing takes as long as a slice, so it has a task of its own.
      if (isComputed) return true;
      if (isDue) this.#show();
      else isComputed = this.#compute(hasTime);
      isDue = performance.now() - (this.#staleSince ??= performance.now()) >= showEveryMs;
      return false;
    };
    void inSlices(work, this.#work.signal, urgentMs).then((isDone) => isDone && this.#enter('done'));
  }

  /** Returns true when there is nothing left to do. */
  #compute(hasTime: () => boolean): boolean {
    const chart = this.#chart;
    const isDone = chart && this.checked(() => chart.work(hasTime));
    if (isDone === null) this.#chart = null;
    return isDone !== false;
  }

  #show(): void {
    this.#staleSince = undefined;
    const chart = this.#chart;
    this.#view = chart && this.checked(() => chart.view());
    if (!this.#view) this.#chart = null;
    this.requestUpdate();
  }

  protected override naturalHeight(width: number, isStrip: boolean): number {
    if (this.#chart) return this.#chart.naturalHeight(width, isStrip);
    // Until the units are known, stay as tall as the space that the loader reserved.
    if (this.isBlocked) return 0;
    return this.figureSpan ? figureHeight : isStrip ? 232 : this.vary ? 308 : /^\S+$/.test(this.name) ? 250 : 358;
  }

  protected override draw(size: Size): Scene | null {
    const { sources } = this;
    const { nowMs: timeMs, parts } = sources[0]!;
    const readouts = sources.map(({ parts: { session } }) =>
      Math.abs(session.nowMs - timeMs) < 0.001 ? () => session.readouts : null,
    );
    const hidesFuture = this.horizonMs < Infinity;
    return this.#view?.draw(size, { timeMs, hidesFuture, isMoving: parts.session.clock.running, readouts }) ?? null;
  }

  get #described(): ChartView | null {
    const view = this.#view;
    return view && this.horizonMs < Infinity ? { ...view, ...view.until?.(this.horizonMs) } : view;
  }

  protected override describe(): { readonly title: string; readonly summary: string; readonly note: string } {
    return this.#described ?? { title: this.text('chart.title'), summary: '', note: '' };
  }

  protected override table(): Table {
    return this.#described!.table();
  }

  protected override overlay(): TemplateResult | typeof nothing {
    const [done, total] = this.#chart?.progress ?? [0, 0];
    if (done === total) return nothing;
    const isCancelled = this.#state === 'cancelled';
    return html`<p class="progress" part="progress">
      <button type="button" @click=${isCancelled ? this.resume : this.cancel}>
        ${this.text(isCancelled ? 'chart.resume' : 'chart.cancel')}
      </button>
      <span role="progressbar" aria-label=${this.text('chart.runs')} aria-valuenow=${done} aria-valuemax=${total}
        >${done}/${total}</span
      >
    </p>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ds-chart': DsChart;
  }
}

define('ds-chart', DsChart);
