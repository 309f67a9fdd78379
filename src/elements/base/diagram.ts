/** The public API and lifecycle of every diagram. Playback and rendering are delegated to `DiagramParts`. */
import { html, type PropertyValues, type TemplateResult } from 'lit';
import type { ActionResult, ActionArguments } from '../../models/kernel/model.ts';
import { attributeOf } from '../../models/kernel/settings.ts';
import type { SettingValue } from '../../models/kernel/settings.ts';
import { commonWords } from '../../languages/en/base.ts';
import type { Readouts as AnyReadouts } from '../../story/concept.ts';
import type { FindViolationOptions, SearchResult } from '../../story/search/types.ts';
import { DiagramSettings } from './diagram-settings.ts';
import { branchDetailOf, detailOf } from './events.ts';
import type { BranchDetail, EventWords, ModelEventDetail, NoteDetail, ReadyDetail } from './events.ts';
import { Internals } from './page/internals.ts';
import { loadPart } from './page/load-part.ts';
import { DiagramParts } from './parts.ts';
import { plainArguments, type Snapshot } from '../../story/run/snapshot.ts';
import type { ClipOptions } from './sharing/clip.ts';
import type { ImageOptions } from './sharing/picture-export.ts';
import { PageTranslation } from './page/page-translation.ts';
import { addDefaults } from '../../story/text/strings.ts';
import type { Measures } from '../../story/text/measures.ts';
import { styleProbeStyles } from './ui/style-probe.ts';
import { shellStyles } from './ui/styles.ts';
import { version } from '../../story/version.ts';
import { defineChildTags } from './children/child-elements.ts';
import type { DisplayNames } from '../../story/text/names.ts';
import { withoutIsolates } from '../../story/text/without-isolates.ts';

defineChildTags();
addDefaults('en', commonWords);

export type { BranchDetail };

/**
 * The base class of all diagrams.
 *
 * @slot - Fallback content for pages without JavaScript.
 * @slot strip - A chart or sequence diagram between the picture and the controls, or below the controls of a script.
 * @slot caption - Text under the diagram.
 * @slot description - Replaces the generated summary for screen readers.
 * @fires {CustomEvent<ReadyDetail>} ds-ready - The element has drawn its first frame.
 * @fires {CustomEvent<PlayDetail>} ds-play - Playback starts.
 * @fires {CustomEvent<PlayDetail>} ds-pause - Playback pauses.
 * @fires {CustomEvent<SeekDetail>} ds-seek - The diagram moves to another time or branch.
 * @fires {CustomEvent<StepDetail>} ds-step - The model's state changes. During playback, at most once per frame.
 * @fires {CustomEvent<ModelEventDetail>} ds-event - A model event occurs. Events skipped by a seek do not fire.
 * @fires {CustomEvent<ModelEventDetail>} ds-milestone - A model event that is marked as a milestone occurs.
 * @fires {CustomEvent<ActDetail>} ds-act - An action is about to run. Call `preventDefault()` to reject it.
 * @fires {CustomEvent<ChangeDetail>} ds-change - The reader changes a setting.
 * @fires {CustomEvent<SelectDetail>} ds-select - The reader selects a node, link, message or log entry.
 * @fires {CustomEvent<ViolationDetail>} ds-violation - A guarantee in `expect` is violated. Each distinct message fires once per run.
 * @fires {CustomEvent<ErrorDetail>} ds-error - Input is invalid, or the browser, network or model fails.
 * @fires {CustomEvent<EndDetail>} ds-end - Playback reaches the end of the story.
 * @csspart base - The panel.
 * @csspart header - The title and legend above the picture.
 * @csspart legend - The legend.
 * @csspart cards - The column of readout cards in the wide layout.
 * @csspart readouts - The line below the picture, with the readouts and the story's caption.
 * @csspart strip - The area under the picture that holds a chart or sequence diagram.
 * @csspart scrubber - The time slider, or the area of a built-in chart or sequence diagram that takes its place.
 * @csspart clock - The clock beside the time slider. It is hidden unless you set its `display`, because the menu has one.
 * @csspart step-scrubber - The scrubber of a reading step, in a diagram without a toolbar. Set its `color` to recolour it.
 * @csspart canvas - The drawing surface.
 * @csspart controls - The playback and action controls.
 * @csspart switch - The switch of a figure, or of a tag's story.
 * @csspart nodes - The layer of node buttons.
 * @csspart node - A node button.
 * @csspart trail - The ordered list of the trail's steps.
 * @csspart handler - In your own protocol, the inspector for a handler, and the table of cells.
 * @csspart status - The latest status message.
 * @csspart hint - The hint that nodes can be selected, in a reading step or after an introduction. Except on a touch screen, it shows only while the picture has the pointer or the focus.
 * @csspart outcome - The answer to the reader's request, which stays until their next action.
 * @csspart table - The data table.
 * @csspart error - Error messages.
 * @csspart caption - The caption.
 * @cssprop --ds-font - Font family.
 * @cssprop --ds-mono - Font family for times and ids.
 * @cssprop [--ds-type=1] - Text scale factor, applied on top of the reader's browser font size.
 * @cssprop [--ds-radius=18px] - Radius of the panel's corners.
 * @cssprop [--ds-surface=#111726] - Background colour of the panel.
 * @cssprop [--ds-plate=#2C3669] - Colour of the floor and of the panels on it. The lattice, edges and shadows follow it, unless you [set those too](../appearance.md#colours-and-background).
 * @cssprop [--ds-text=#EDF1F8] - Text colour.
 * @cssprop [--ds-muted=#ACB7CE] - Secondary text colour.
 * @cssprop [--ds-accent=#86B0FF] - Selection colour.
 * @cssstate playing - Simulated time is advancing.
 * @cssstate reduced - The reader prefers reduced motion.
 * @cssstate fallback - The diagram has fallen back from 3D to 2D.
 * @cssstate error - An unrecoverable error has occurred.
 */
export abstract class DsDiagram<
  Config extends object = object,
  State = unknown,
  Readouts extends AnyReadouts = AnyReadouts,
  Actions extends object = object,
> extends DiagramSettings<Config, State> {
  /** Version of the library. */
  static readonly version = version;
  static override styles = [shellStyles, styleProbeStyles];

  readonly #internals = new Internals(this);
  readonly #pageTranslation = new PageTranslation();
  #resolveReady: (detail: ReadyDetail) => void = () => undefined;
  /** @internal As `ready`, but leaves an element that is off screen waiting. */
  readonly firstFrame = new Promise<ReadyDetail>((resolve) => (this.#resolveReady = resolve));
  #made: DiagramParts<Config, State> | null = null;

  /** Resolves when the element has drawn its first frame, and has opened the run in its `src` or its permalink. Also starts an element that is off screen. */
  get ready(): Promise<ReadyDetail> {
    // Waiting lets a diagram that is on screen know it, and so play, by the time that it is ready.
    void this.updateComplete.then(() => this.#parts.visibility.known).then(() => this.#parts.stage.paintUnseen());
    return this.firstFrame;
  }

  /** Created lazily, because the concept is not initialized while the constructor runs. */
  get #parts(): DiagramParts<Config, State> {
    this.wake();
    return (this.#made ??= this.#make());
  }

  /** The session, for a method that must not see a run whose times are about to move. */
  get #rehearsed() {
    const { session } = this.#parts;
    session.figure.finishRehearsal();
    return session;
  }

  #make(): DiagramParts<Config, State> {
    addDefaults('en', this.concept.strings);
    return new DiagramParts(this, this.concept, {
      written: this.settings,
      page: (this.constructor as typeof DsDiagram).page(this.ownerDocument),
      renderNow: () => this.performUpdate(),
      resolveReady: (detail) => this.#resolveReady(detail),
    });
  }

  /** @internal */
  override readSetting(name: string): SettingValue {
    return this.#parts.session.inForce(name);
  }

  /** @internal */
  override writeSetting(name: string, value: unknown): void {
    this.wake();
    const changed = this.settings.writeValue(name, value);
    if (changed && name === 'paused') {
      const paused = this.settings.get('paused') === true;
      if (paused) this.setAttribute('paused', '');
      else this.removeAttribute('paused');
      this.settings.writeText('paused', paused ? '' : null);
    }
    this.#made?.session.markup.noteWrite(name, true);
    if (changed) this.requestUpdate();
  }

  override attributeChangedCallback(attribute: string, before: string | null, now: string | null): void {
    super.attributeChangedCallback(attribute, before, now);
    for (const [name, spec] of this.settings.specs) {
      if (attribute !== attributeOf(name, spec) && attribute !== spec.alias) continue;
      this.#made?.session.playhead.seeking.hurry();
      if (before !== now) this.settings.readAttribute(name, (each) => this.getAttribute(each));
      this.#made?.session.markup.noteWrite(name, before !== now);
    }
    if (before !== now && this.isConnected) this.#made?.attributeChanged(attribute, before, now);
    this.requestUpdate();
  }

  override connectedCallback(): void {
    this.#internals.role = 'figure';
    super.connectedCallback();
    this.requestUpdate();
  }

  /** Keeps an existing first picture visible until the diagram has drawn its first frame. */
  protected override createRenderRoot(): HTMLElement | DocumentFragment {
    this.#parts.stage.loading.firstPicture = this.shadowRoot?.querySelector<SVGElement>('.first-picture') ?? null;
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
    this.#internals.state('playing', session.pacer.running);
    this.#internals.state('reduced', context.preferences.reduced);
    this.#internals.state('fallback', stage.loading.fallbackReason !== null);
    this.#internals.state('error', context.problems.fatal);
    stage.rendered(shell);
  }

  // ---- Methods

  /** Starts playback. */
  play(): void {
    this.#parts.session.clock.play('author');
  }

  /** Pauses playback. */
  pause(): void {
    this.#parts.session.clock.pause('author');
  }

  /** Pauses, moves by `n` events (default 1; up to 10,000 in either direction) and returns the new time in simulated ms. */
  step(n = 1): number {
    if (!Number.isInteger(n)) throw new TypeError('step(n) needs an integer');
    if (Math.abs(n) > 10_000) throw new RangeError('step(n) is limited to 10,000 events');
    return this.#parts.session.clock.step(n, 'author');
  }

  /**
   * Seeks to a time. Seeks of up to 10,000 events finish synchronously, and longer ones continue in the background.
   * Resolves once captions and values have updated, or when the seek is superseded.
   *
   * @param ms - Simulated ms, 0 or more. Clamped to the end of the run.
   * @param branch - An id from `branches`. Defaults to the current branch.
   */
  seek(ms: number, branch?: string): Promise<void> {
    if (typeof ms !== 'number' || !Number.isFinite(ms)) throw new TypeError('seek(ms) needs a number');
    if (ms < 0) throw new RangeError('seek(ms) needs a time of 0 or later');
    return this.#rehearsed.clock.seek(ms, branch).then(() => this.#written());
  }

  /** Resolves once all text is up to date. A note picks up its values one render later. */
  async #written(): Promise<void> {
    while (!(await this.updateComplete));
  }

  /** Restarts the run and discards its branches. A saved run keeps its actions, but a restored result of `findViolation()` is left. */
  reset(): void {
    this.#parts.session.clock.reset();
  }

  /**
   * Runs an action at the current time. Acting in the past creates a branch. Returns `{ok: true}`, or
   * `{ok: false, reason}` if the action is rejected. For `set`, the result includes the effective `value`.
   *
   * @param action - One of the element's actions, or `set` with the arguments `{name, value}`.
   * @param target - A node or link id, a display name or a role.
   */
  act<Name extends string>(
    action: Name | (keyof Actions & string),
    target?: string | null,
    args?: ActionArguments | Actions[Name & keyof Actions],
  ): ActionResult {
    if (typeof action !== 'string' || !/^[a-z][a-z-]{0,39}$/.test(action))
      throw new TypeError('act(action) needs an action name such as "crash"');
    if (target !== undefined && target !== null && typeof target !== 'string')
      throw new TypeError('act(action, target) needs an id or a name');
    const result = this.#parts.session.actions.act(action, target ?? undefined, plainArguments(args), 'script');
    return result.ok ? result : { ...result, reason: withoutIsolates(result.reason) };
  }

  /** Returns the settings, seed, scenario and actions needed to replay this run, as JSON-compatible data. */
  snapshot(): Snapshot {
    return this.#parts.runExport.snapshot();
  }

  /**
   * Replays a snapshot, which becomes the diagram's story. Resolves to true if the resulting state matches the saved
   * hash, and to false if it differs or a later call has replaced the run.
   *
   * @throws `TypeError` if the snapshot has the wrong format or belongs to another element type.
   */
  restore(snapshot: Snapshot): Promise<boolean> {
    return this.#parts.savedRuns.restore(snapshot);
  }

  /** [Searches](../finding-violations.md) for a run that violates a guarantee. Rejects if an option is invalid or a handler throws. */
  async findViolation(options: FindViolationOptions = {}): Promise<SearchResult> {
    return (await loadPart(() => import('./search/search.ts'))).search(this.#parts.session, this.localName, options);
  }

  /**
   * Returns this branch's model events with `from` ≤ time < `to` (ms), oldest first. By default, they end at the current
   * time. Only the latest 10,000 are kept.
   */
  events(from = 0, to?: number): readonly ModelEventDetail[] {
    const { run } = this.#rehearsed;
    const untilMs = to === undefined ? run.nowMs : to;
    if (typeof from !== 'number' || typeof untilMs !== 'number' || Number.isNaN(from) || Number.isNaN(untilMs))
      throw new TypeError('events(from, to) needs numbers');
    return run.events(Math.max(0, from), Math.min(Math.max(0, untilMs), 1e12)).map(detailOf);
  }

  /**
   * Describes an event from `ds-event` or `events()` in the diagram's language. Resolves once the strings have loaded.
   *
   * @throws `TypeError` if the argument is not an event.
   */
  describe(event: ModelEventDetail): Promise<EventWords> {
    if (typeof event !== 'object' || event === null || typeof event.type !== 'string' || !Number.isFinite(event.time))
      throw new TypeError('describe(event) needs an event from ds-event or events()');
    return this.#parts.session.descriptions.wordsOf(event).then((all) => ({ ...all, text: withoutIsolates(all.text) }));
  }

  /**
   * Exports the run as text. The default format, `ds-json`, is the snapshot as JSON. `<ds-observability>` has more formats.
   *
   * @throws `TypeError` if the snapshot exceeds a [limit](elements.md#limits), so that no page could open it.
   */
  export(format = 'ds-json'): string {
    return this.#parts.runExport.toText(format);
  }

  /** Renders the current moment in 2D, as a PNG or SVG. See `ImageOptions`. */
  toImage(options: ImageOptions = {}): Promise<Blob> {
    return this.#parts.pictureExport.toImage(options);
  }

  /**
   * Records up to 60 s of the current branch as a WebM or GIF, without affecting playback. See `ClipOptions`.
   *
   * @throws `RangeError` for an invalid time range or size, or `Error` if the browser cannot record WebM.
   */
  toClip(options: ClipOptions): Promise<Blob> {
    return this.#parts.pictureExport.toClip(options);
  }

  /**
   * Returns a URL that opens this run at the current time, on this page. It names the element by its `id`, or else by
   * its place on the page. In a shadow root, the element needs an `id`.
   *
   * @throws `TypeError` if the run exceeds a [limit](elements.md#limits) of a permalink.
   */
  permalink(): string {
    return this.#parts.runExport.permalink();
  }

  /**
   * Returns HTML that [reproduces this run](../stills.md#what-copied-html-contains) at the current time: the script
   * tag, and the element with its children and this branch's actions as `<ds-at>`. Rejects with a `TypeError` if the
   * actions exceed the [limits](elements.md#limits) of timed children.
   *
   * With `source`, it writes out a figure or a built-in story from its opening instead, with every action and caption.
   * That rejects with a `RangeError` for any other diagram.
   */
  toHtml(options: { source?: boolean } = {}): Promise<string> {
    return this.#parts.runExport.toHtml(options?.source);
  }

  /** Returns a localized description of the current state. */
  summary(): string {
    const { view, session } = this.#parts;
    session.figure.finishRehearsal();
    view.refresh();
    return withoutIsolates(view.summary());
  }

  // ---- For inline values, charts and sliders

  /** @internal */
  get engine(): DiagramParts<Config, State> {
    return this.#parts;
  }

  /** @internal Names and units of the readouts. */
  get measures(): Measures {
    return this.concept.measures ?? {};
  }

  /** @internal The readouts of the author's story at `ms`, regardless of the playhead and reader actions. */
  async readoutsAt(ms: number): Promise<AnyReadouts> {
    const { readoutsAt } = await loadPart(() => import('../../story/run/readouts-at.ts'));
    const { story, storyMs } = this.#parts.session;
    return readoutsAt(story, this.#parts.context.settings, Math.min(ms, storyMs));
  }

  /** @internal Display name of an id. */
  get nameOf(): DisplayNames {
    return this.#parts.session.descriptions.names;
  }

  /** @internal Id of a display name. */
  idOf(name: string): string {
    return this.#parts.session.descriptions.idOf(name);
  }

  // ---- Current state

  /** The current readouts as JSON-compatible data. Times are in ms, and `null` means not yet available. */
  get readouts(): Readouts {
    return this.#parts.session.readouts as Readouts;
  }

  /** The current time in simulated ms. */
  get currentTime(): number {
    return this.#parts.session.nowMs;
  }

  /** The captions in time order: the `<ds-note>` children, or the scenario's if there are none. */
  get notes(): readonly NoteDetail[] {
    return this.#parts.view.notes.map((note) => ({ ...note, text: withoutIsolates(note.text) }));
  }

  /**
   * How long the run lasts, in simulated ms. `Infinity` if it has no end, or once the reader has acted on this branch. It
   * is also `Infinity` for a built-in story without `until`, because its run can go on after the story has ended.
   */
  get duration(): number {
    return this.#parts.session.playhead.durationMs;
  }

  /** Whether the diagram is set to play. Stays true while playback is suspended off screen. */
  get playing(): boolean {
    return this.#parts.session.clock.playing;
  }

  /** Simulated ms per second of playback at `speed="1"`. */
  get pace(): number {
    return this.#parts.session.pace;
  }

  /** Id of the current branch; `b0` is the first. */
  get branch(): string {
    return this.#parts.session.run.branch;
  }

  /** The branches of this run. */
  get branches(): readonly BranchDetail[] {
    return this.#parts.session.run.branches.map(branchDetailOf);
  }
}
