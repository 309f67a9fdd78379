/** The one base class of all figures: attributes, properties, methods and life on a page. What moves and draws is in the parts it holds. */
import './page/built-ins.ts';
import { html } from 'lit';
import type { PropertyValues, TemplateResult } from 'lit';
import type { ActionResult, ActionArguments, Plain } from '../../models/kernel/model.ts';
import { attributeOf } from '../../models/kernel/settings.ts';
import type { SettingValue } from '../../models/kernel/settings.ts';
import { commonWords } from '../languages/en/base.ts';
import { DiagramSettings } from './diagram-settings.ts';
import { detailOf, toMs } from './events.ts';
import type { BranchDetail, EventWords, ModelEventDetail, NoteDetail, ReadyDetail } from './events.ts';
import { defineChildTags } from './markup/index.ts';
import { Internals, loadPart, version } from './page/index.ts';
import type { Page } from './page/index.ts';
import { DiagramParts } from './parts.ts';
import { plainArguments } from './sharing/index.ts';
import type { ClipOptions, ImageOptions, Snapshot } from './sharing/index.ts';
import { pageOf } from './stage/index.ts';
import type { StageLike } from './stage/index.ts';
import { addDefaults, PageTranslation } from './text/index.ts';
import type { Measures } from './text/index.ts';
import { shellStyles, styleProbeStyles } from './ui/index.ts';

defineChildTags();
addDefaults('en', commonWords);

export type { BranchDetail };

/**
 * A live figure of a distributed system.
 *
 * @slot - Readable text for pages without JavaScript; replaced by the figure.
 * @slot strip - A chart or sequence diagram between the picture and the controls.
 * @slot caption - Text under the figure.
 * @slot description - Replaces the generated summary that is read out before the picture.
 * @fires {CustomEvent<ReadyDetail>} ds-ready - The first picture is there.
 * @fires {CustomEvent<PlayDetail>} ds-play - The clock was started.
 * @fires {CustomEvent<PlayDetail>} ds-pause - The clock was stopped.
 * @fires {CustomEvent<SeekDetail>} ds-seek - The run was moved to another time or branch.
 * @fires {CustomEvent<StepDetail>} ds-step - The state changed; at most once a frame.
 * @fires {CustomEvent<ModelEventDetail>} ds-event - Something happened in the modelled system; not fired for what a seek passes over.
 * @fires {CustomEvent<ModelEventDetail>} ds-milestone - Something worth telling happened in the modelled system.
 * @fires {CustomEvent<ActDetail>} ds-act - Somebody acts on the system; cancelling it refuses the action.
 * @fires {CustomEvent<ChangeDetail>} ds-change - The reader changed a setting in the controls.
 * @fires {CustomEvent<SelectDetail>} ds-select - The reader selected a node, link, message or entry.
 * @fires {CustomEvent<ViolationDetail>} ds-violation - Something named in `expect` was breached by the modelled system.
 * @fires {CustomEvent<ErrorDetail>} ds-error - Input that could not be used, or surroundings that failed.
 * @fires {CustomEvent<EndDetail>} ds-end - The end of the run was reached.
 * @csspart base - The panel.
 * @csspart header - The title and legend above the picture.
 * @csspart legend - The legend.
 * @csspart cards - The column of readout cards in the wide layout.
 * @csspart readouts - The line of readouts that replaces the cards in other layouts.
 * @csspart strip - The area under the picture that holds a chart or sequence diagram.
 * @csspart scrubber - The time slider.
 * @csspart canvas - The drawing surface.
 * @csspart controls - Playback and actions.
 * @csspart nodes - The layer of node buttons.
 * @csspart node - A node button.
 * @csspart status - What was announced last.
 * @csspart table - The data table.
 * @csspart error - Messages about bad input and failures.
 * @csspart caption - The caption.
 * @cssprop --ds-font - Type of all words.
 * @cssprop --ds-mono - Type of times and ids.
 * @cssprop [--ds-type=1] - Factor of the size of all words; readers who ask their browser for larger text get it anyway.
 * @cssprop [--ds-radius=18px] - Radius of the panel's corners.
 * @cssprop [--ds-surface=#111726] - Colour of the panel.
 * @cssprop [--ds-plate=#1B2540] - Colour of the plate that everything stands on.
 * @cssprop [--ds-text=#EDF1F8] - Colour of words.
 * @cssprop [--ds-muted=#A3AEC4] - Colour of lesser words.
 * @cssprop [--ds-accent=#86B0FF] - Colour of what is selected.
 * @cssstate playing - While the virtual clock advances.
 * @cssstate reduced - While the reader wants no motion.
 * @cssstate fallback - While a flat picture stands in for the 3D one.
 * @cssstate error - While something that cannot go on by itself is wrong.
 */
export abstract class DsDiagram<Config extends object = object, State = unknown> extends DiagramSettings<
  Config,
  State
> {
  /** Version of the library. */
  static readonly version = version;
  static override styles = [shellStyles, styleProbeStyles];

  /** Resolves with the view at the first picture. */
  readonly ready: Promise<ReadyDetail>;

  readonly #internals = new Internals(this);
  readonly #pageTranslation = new PageTranslation();
  #resolveReady: (detail: ReadyDetail) => void = () => undefined;
  #made: DiagramParts<Config, State> | null = null;

  constructor() {
    super();
    this.ready = new Promise((resolve) => {
      this.#resolveReady = resolve;
    });
  }

  /** What the diagrams of a document share. A test may give its own. */
  static page(document: Document): Page<StageLike> {
    return pageOf(document);
  }

  /** Made on first use: the concept is not there yet while the constructor runs. */
  get #parts(): DiagramParts<Config, State> {
    return (this.#made ??= this.#make());
  }

  #make(): DiagramParts<Config, State> {
    addDefaults('en', this.concept.strings);
    return new DiagramParts(this, this.concept, {
      settings: this.settings,
      page: (this.constructor as typeof DsDiagram).page(this.ownerDocument),
      renderNow: () => this.performUpdate(),
      resolveReady: (detail) => this.#resolveReady(detail),
    });
  }

  // ---- settings

  /** @internal */
  override readSetting(name: string): SettingValue {
    return this.#parts.session.current.inForce(name);
  }

  /** @internal */
  override writeSetting(name: string, value: unknown): void {
    const changed = this.settings.writeValue(name, value);
    if (changed && name === 'paused') {
      const paused = this.settings.get('paused') === true;
      this.toggleAttribute('paused', paused);
      this.settings.writeText('paused', paused ? '' : null);
    }
    const taken = this.#made?.session.takeSetting(name);
    if (changed || taken) this.requestUpdate();
  }

  override attributeChangedCallback(attribute: string, before: string | null, now: string | null): void {
    super.attributeChangedCallback(attribute, before, now);
    for (const [name, spec] of this.settings.specs) {
      if (attributeOf(name, spec) !== attribute) continue;
      if (before !== now) this.settings.writeText(name, now);
      this.#made?.session.takeSetting(name);
    }
    if (attribute === 'id' && before !== now && this.isConnected) this.#parts.readingSteps.start();
    this.requestUpdate();
  }

  // ---- life on a page

  override connectedCallback(): void {
    this.#internals.role = 'figure';
    super.connectedCallback();
    this.requestUpdate();
  }

  /** The first picture may be there already: it is shown until this diagram has one of its own. */
  protected override createRenderRoot(): HTMLElement | DocumentFragment {
    this.#parts.stage.preview = this.shadowRoot?.querySelector<SVGElement>('.preview') ?? null;
    const root = super.createRenderRoot();
    this.#pageTranslation.start(root);
    return root;
  }

  protected override update(changed: PropertyValues<this>): void {
    this.#pageTranslation.render(() => super.update(changed));
  }

  protected override render(): TemplateResult {
    return html`${this.#parts.shell.render()}<i
        class="sense"
        aria-hidden="true"
        @transitionrun=${() => this.#parts.preferred('looks')}
      ></i>`;
  }

  protected override updated(): void {
    const { context, session, stage, shell, view } = this.#parts;
    this.#internals.label = view.accessibleName;
    this.#internals.state('playing', session.clock.playback.running);
    this.#internals.state('reduced', context.preferences.reduced);
    this.#internals.state('fallback', stage.reason !== null);
    this.#internals.state('error', context.problems.fatal);
    stage.rendered(shell);
  }

  // ---- methods

  /** Starts the clock. */
  play(): void {
    this.#parts.session.clock.play('author');
  }

  /** Stops the clock. */
  pause(): void {
    this.#parts.session.clock.pause('author');
  }

  /**
   * Moves to the moment after the nth next event, or before the nth previous one, and pauses.
   *
   * @returns the time in simulated ms.
   */
  step(n = 1): number {
    if (!Number.isInteger(n)) throw new TypeError('step(n) needs an integer');
    if (Math.abs(n) > 10_000) throw new RangeError('step(n) goes at most 10,000 events');
    return this.#parts.session.clock.step(n, 'author');
  }

  /**
   * Goes to a time, on this branch or another; equal to a run from 0. A way of up to 10,000 events of the model is over when
   * this returns; a longer one goes on while the page lives. Whatever acts or saves meanwhile gets there first.
   *
   * @param ms - Simulated ms, ≥ 0; beyond the end it is the end.
   * @param branch - Id of one of `branches`.
   * @returns resolves when it has arrived and captions and values say so, or when something else was asked for.
   */
  seek(ms: number, branch?: string): Promise<void> {
    if (typeof ms !== 'number' || !Number.isFinite(ms)) throw new TypeError('seek(ms) needs a number');
    if (ms < 0) throw new RangeError('seek(ms) needs a time of 0 or later');
    return this.#parts.session.clock.seek(ms, branch).then(() => this.#written());
  }

  /** Resolves when all words are those of this moment: a note says what its values say, one render later. */
  async #written(): Promise<void> {
    while (!(await this.updateComplete));
  }

  /** Starts the run anew; branches are forgotten. */
  reset(): void {
    this.#parts.session.clock.reset();
  }

  /**
   * Acts on the system at the current time; in the past this forks the run.
   *
   * @param action - A shared verb (`crash`, `heal` …), one of the element's own, or `set` with `{name, value}`.
   * @param target - Node or link id, display name, or a role keyword of the element.
   * @returns `{ok: false, reason}` where the system refuses; after `set` with the `value` that holds now.
   */
  act(action: string, target?: string | null, args?: ActionArguments): ActionResult {
    if (typeof action !== 'string' || !/^[a-z][a-z-]{0,39}$/.test(action))
      throw new TypeError('act(action) needs a verb such as "crash"');
    if (target !== undefined && target !== null && typeof target !== 'string')
      throw new TypeError('act(action, target) needs an id or a name');
    return this.#parts.session.actions.act(action, target ?? undefined, plainArguments(args), 'script');
  }

  /** The recipe of this run: settings, seed, scenario and actions, not the state. JSON-like. */
  snapshot(): Snapshot {
    return this.#parts.runExport.snapshot();
  }

  /**
   * Replays a snapshot. Resolves to true when the state agrees with the one that was saved.
   *
   * @throws `TypeError` for another tag or format.
   */
  restore(snapshot: Snapshot): Promise<boolean> {
    return this.#parts.savedRuns.restore(snapshot);
  }

  /** Model events with from ≤ time < to on this branch, oldest first, from a ring of 10,000. Simulated ms. */
  events(from = 0, to = this.currentTime): readonly ModelEventDetail[] {
    if (typeof from !== 'number' || typeof to !== 'number' || Number.isNaN(from) || Number.isNaN(to))
      throw new TypeError('events(from, to) needs numbers');
    return this.#parts.session.run.events(Math.max(0, from), Math.min(Math.max(0, to), 1e12)).map(detailOf);
  }

  /**
   * What is said of an event that `ds-event` or `events()` gave: one sentence in the language of the figure, and whether it is
   * a milestone. Resolves when the words have been fetched, shortly after the first picture.
   *
   * @throws `TypeError` for what is no event.
   */
  describe(event: ModelEventDetail): Promise<EventWords> {
    if (typeof event !== 'object' || event === null || typeof event.type !== 'string' || !Number.isFinite(event.time))
      throw new TypeError('describe(event) needs an event of ds-event or events()');
    return this.#parts.session.current.descriptions.wordsOf(event);
  }

  /** The run as text. `ds-json`: the snapshot as JSON; some elements have more formats. */
  export(format = 'ds-json'): string {
    return this.#parts.runExport.toText(format);
  }

  /** The picture of this moment as a file. */
  toImage(options: ImageOptions = {}): Promise<Blob> {
    return this.#parts.pictureExport.toImage(options);
  }

  /**
   * The stretch of the current branch from `from` to `to`, in simulated ms, as a WebM or GIF with captions, at the element's
   * own pace and at most 60 s long. The element itself stays where it is.
   *
   * @throws `RangeError` for a stretch or size that cannot be; `Error` where the browser records no WebM.
   */
  toClip(options: ClipOptions): Promise<Blob> {
    return this.#parts.pictureExport.toClip(options);
  }

  /** Address of the page that opens this element at this moment of this run; the element needs an id. */
  permalink(): string {
    return this.#parts.runExport.permalink();
  }

  /**
   * Markup that gives this run again, at this moment: the script tag, and the element with what differs from its defaults
   * and every action of this branch as `<ds-at>`, at most 256 of them. The scenario brings its own.
   */
  toHtml(): Promise<string> {
    return this.#parts.runExport.toHtml();
  }

  /** What is to be seen, in one localized sentence. */
  summary(): string {
    const { view } = this.#parts;
    view.refresh();
    return view.summary();
  }

  // ---- for values in sentences, charts and sliders

  /** @internal */
  get engine(): DiagramParts<Config, State> {
    return this.#parts;
  }

  /** @internal Names and units of the read-outs. */
  measures(): Promise<Measures> {
    return loadPart(() => this.concept.measures?.() ?? Promise.resolve({}));
  }

  /** @internal The read-outs of a moment of the page's story, whatever is shown and whatever readers did. */
  async readoutsAt(ms: number): Promise<{ readonly [key: string]: Plain }> {
    const { readoutsAt } = await loadPart(() => import('./playback/readouts-at.ts'));
    const { current, run, moment } = this.#parts.session;
    return readoutsAt(this.concept, this.settings, run.recipe, moment.now, Math.min(ms, current.storyMs));
  }

  /** @internal Display name of an id. */
  nameOf(id: string): string {
    return this.#parts.session.current.descriptions.nameOf(id);
  }

  /** @internal Id of a display name. */
  idOf(name: string): string {
    return this.#parts.session.current.descriptions.idOf(name);
  }

  // ---- what is so now

  /** Measured values as plain JSON; times in ms, `null` = not known yet. */
  get readouts(): { readonly [key: string]: Plain } {
    return this.#parts.session.moment.readouts;
  }

  /** Simulated ms. */
  get currentTime(): number {
    return this.#parts.session.clock.nowMs;
  }

  /** Captions by time: the author's `<ds-note>` children, else those of the scenario. */
  get notes(): readonly NoteDetail[] {
    return this.#parts.view.notes;
  }

  /** `until`, else the scenario's end, else Infinity; Infinity once a reader acted on this branch. Simulated ms. */
  get duration(): number {
    return this.#parts.session.clock.durationMs;
  }

  /** Whether the clock is meant to run; being off screen does not change it. */
  get playing(): boolean {
    return this.#parts.session.clock.playing;
  }

  /** Simulated ms per second of viewing at `speed="1"`. */
  get pace(): number {
    return this.#parts.session.clock.pace;
  }

  /** Id of the current branch; `b0` is the first. */
  get branch(): string {
    return this.#parts.session.run.branch;
  }

  /** All branches that are kept. */
  get branches(): readonly BranchDetail[] {
    return this.#parts.session.run.branches.map(({ id, parent, forkedAtUs, endUs, label }) => ({
      id,
      parent,
      forkedAt: toMs(forkedAtUs),
      end: toMs(endUs),
      label,
    }));
  }
}
