/** The view model of the shell and controls. It computes their text once per render, and handles reader requests. */
import type { ReactiveController } from 'lit';
import type { ActionArguments, ActionResult, ModelEvent } from '../../models/kernel/model.ts';
import type { Branch } from '../../models/kernel/timeline.contract.ts';
import { offeredActions, subjectOf, type ActionSpec, type Verb } from '../../story/action-spec.ts';
import type { Card, Fact, Inspection, Moment, Sentence, Table } from '../../story/concept.ts';
import { reportMissingControls } from '../../story/checks/report-bad-input.ts';
import { cutArguments } from './cut-arguments.ts';
import { fire, type NoteDetail, type SelectDetail, type SelectionKind, type View } from './events.ts';
import { parseList } from '../../models/kernel/grammar.ts';
import type { ViewModel, NodePlace, Tick, Turn } from './view-model.ts';
import type { DiagramContext } from './context.ts';
import { figureCaptionOf } from './figure-caption.ts';
import { chooseView } from './page/view-choice.ts';
import { LastInspection } from './last-inspection.ts';
import { menuView } from './menu-view-model.ts';
import { scrubberEnd, ScrubberTicks } from './playback/scrubber.ts';
import { StoryControls } from './playback/figure/story-controls.ts';
import { Lesson } from './playback/lesson.ts';
import type { Expectations } from './playback/expectations.ts';
import type { Session } from './playback/session.ts';
import type { RunExport } from './sharing/run-export.ts';
import type { SavedRuns } from './sharing/saved-runs.ts';
import type { Stage } from './stage/stage.ts';
import { TimeAxes } from './time-axes.ts';
import type { Translate } from '../../story/text/strings.ts';
import type { Caption } from '../../story/markup/timed-children.ts';
import { formatTime } from '../../story/text/format.ts';
import { titlesOf } from '../../story/text/titles.ts';
import { limitsReadouts, shownFacts } from '../../story/story-facts.ts';
import { legendOf } from '../../story/picture/legend.ts';

/** Dependencies besides the session. */
interface ViewModelParts<Config extends object, State> {
  readonly stage: Stage<Config, State>;
  readonly expectations: Expectations<Config, State>;
  readonly savedRuns: SavedRuns<Config, State>;
  readonly runExport: RunExport<Config, State>;
  replayStep(): void;
}

export class DiagramViewModel<Config extends object, State> implements ViewModel, ReactiveController {
  readonly lesson: Lesson<Config, State>;
  readonly story: StoryControls<Config, State>;
  readonly menu: ViewModel['menu'];
  readonly #context: DiagramContext;
  readonly #session: Session<Config, State>;
  readonly #parts: ViewModelParts<Config, State>;
  #moment: Moment<State> | null = null;
  /** Whether playback is paused only because a message is being inspected. */
  #held = false;
  readonly #lastInspection = new LastInspection();
  readonly #timeAxes = new TimeAxes();
  readonly #ticks: ScrubberTicks<Config, State>;

  constructor(context: DiagramContext, session: Session<Config, State>, parts: ViewModelParts<Config, State>) {
    this.#context = context;
    this.#session = session;
    this.#parts = parts;
    this.#ticks = new ScrubberTicks(session);
    this.lesson = new Lesson(context, session);
    this.story = new StoryControls(context, session);
    this.menu = menuView(context, session, this.#say.bind(this), parts.runExport);
  }

  /** Invalidates the moment cached for the last render. */
  refresh(): void {
    this.#moment = null;
  }

  hostUpdate(): void {
    this.refresh();
  }

  #say<Words>(words: (moment: Moment<State>) => Words, otherwise: Words): Words {
    return this.#session.guard(() => words((this.#moment ??= this.#session.moment))) ?? otherwise;
  }

  get text(): Translate {
    return this.#context.language.text;
  }
  get language(): string {
    return this.#context.language.tag;
  }
  get #titles() {
    return titlesOf(this.#session.concept, this.#context.settings, this.text);
  }
  get accessibleName(): string {
    return this.#titles.name;
  }
  get heading(): string {
    return this.#titles.heading;
  }
  get scheme(): 'light' | 'dark' {
    return this.#parts.stage.scheme;
  }
  get rightToLeft(): boolean {
    return this.#context.preferences.rightToLeft;
  }
  get printing(): boolean {
    return this.#parts.stage.printing.isOn;
  }
  get width(): number {
    return this.#parts.stage.size.hostWidth;
  }
  get edition(): number {
    return this.#session.edition;
  }
  get compact(): boolean {
    return this.#parts.stage.size.compact;
  }
  get unboxed(): boolean {
    return this.#parts.stage.size.unboxed;
  }
  get allowsCards(): boolean {
    const hasRoom = !this.unboxed && !this.compact && this.lesson.shows('picture');
    const isWanted = this.lesson.shows('readouts') && this.#context.settings.get('panels') !== 'none';
    return hasRoom && isWanted && !this.story.isFigure;
  }
  get busy(): boolean {
    return this.#parts.savedRuns.loading || this.progress !== null;
  }
  get isAwaited(): boolean {
    return this.#session.rest.isAwaited && !this.printing;
  }
  get flatBecause(): string | null {
    return this.#context.settings.get('view') === '2d' ? null : this.#parts.stage.loading.fallbackReason;
  }
  get offeredView(): View | null {
    return this.#parts.stage.loading.offeredView;
  }
  chooseView(view: View): void {
    chooseView(this.#context.host.ownerDocument, view);
  }
  get badge(): string | null {
    return this.busy && !this.progress ? this.text('badge.loading') : null;
  }
  get status(): string {
    return this.#context.announcer.message;
  }
  get statusLook() {
    return this.#context.announcer.look;
  }
  get problems(): readonly string[] {
    return [...this.#context.problems.messages(this.text), ...this.#parts.expectations.messages];
  }
  get noControls(): boolean {
    return this.#context.settings.get('noControls') === true;
  }
  get stillCamera(): boolean {
    return this.#context.settings.get('camera') === 'still';
  }
  get readonlyMode(): boolean {
    return this.#context.settings.get('readonly') === true;
  }
  requestUpdate(): void {
    this.#context.host.requestUpdate();
  }

  showsPanel(name: string): boolean {
    const panels = String(this.#context.settings.get('panels'));
    return panels === '' || parseList(panels).value?.includes(name) === true;
  }

  // Time

  get currentTime(): number {
    return this.#session.nowMs;
  }
  get destination(): number {
    return this.#session.playhead.destinationMs;
  }
  get progress() {
    return this.#session.playhead.seeking.progress;
  }
  cancelSeek(): void {
    this.#session.clock.cancelSeek();
  }
  get playing(): boolean {
    return this.#session.clock.playing;
  }
  get speed(): number {
    return this.#session.pacer.speed;
  }
  get lagging(): boolean {
    return this.#session.pacer.lagging;
  }
  get branches(): readonly Branch[] {
    return this.#session.run.branches;
  }
  get branch(): string {
    return this.#session.run.branch;
  }

  get scrubberEnd(): number {
    return scrubberEnd(this.#session);
  }
  timeText(ms: number, spanMs?: number): string {
    return (
      this.#session.concept.scripted?.position(ms, this.text, spanMs !== undefined) ??
      formatTime(ms, this.language, spanMs)
    );
  }
  get countsSteps(): boolean {
    return this.#session.concept.scripted !== undefined;
  }

  get hasTimeAxis(): boolean {
    return this.#timeAxes.isShownWith(this.#context.host);
  }

  useTimeAxis(owner: Element, isUsed: boolean): void {
    this.#timeAxes.use(owner, isUsed);
    this.requestUpdate();
  }

  get ticks(): readonly Tick[] {
    return this.#ticks.now;
  }

  play(): void {
    this.#held = false;
    if (this.story.isAtEnding) this.#session.clock.replay('opening');
    else if (this.lesson.offersReplay) this.#parts.replayStep();
    else this.#session.clock.play('user');
  }

  pause(): void {
    this.#held = false;
    this.#session.clock.pause('user');
  }

  step(n = 1): number {
    if (this.story.stepsByCaption) return this.story.step(n);
    const { handlers, clock, figure } = this.#session;
    return handlers?.step(n) ?? clock.step(n, 'user', figure.stopAfter(n));
  }
  seek(ms: number, branch?: string): void {
    void this.#session.clock.seek(ms, branch, true);
  }
  reset(): void {
    this.story.reset();
  }

  setSpeed(speed: number): void {
    const { settings, host } = this.#context;
    this.#session.markup.writeForReader('speed', speed);
    const value = this.#context.settings.get('speed');
    if (value !== settings.get('speed')) fire(host, 'ds-change', { name: 'speed', value });
  }

  // System

  /** The actions available to the reader. Transport bar buttons are included only while they apply. */
  get actions() {
    if (this.readonlyMode) return [];
    return this.#say((moment) => offeredActions(this.#session.concept.actions, moment), []);
  }
  isChosen({ verb }: ActionSpec): boolean {
    return this.#say(({ state }) => verb?.choice?.inForce(state) === true, false);
  }
  subjectOf(verb: Verb): string {
    return this.#say((moment) => subjectOf(verb, moment), '');
  }
  get nodeIds(): readonly string[] {
    return this.#say((moment) => this.#session.concept.nodes(moment.state), []);
  }
  proposals({ input }: ActionSpec, node: string): readonly string[] {
    return this.#say(({ state }) => input?.proposals?.(state, node) ?? [], []);
  }
  get sides(): readonly string[] {
    const cut = this.#session.concept.actions.find(({ needs }) => needs === 'groups');
    return this.#say(({ state }) => cut?.sides?.(state), undefined) ?? this.nodeIds;
  }
  nameOf(id: string): string {
    return this.#session.descriptions.names(id);
  }
  act(action: string, target?: string, given?: ActionArguments): ActionResult {
    const { actions, concept, state } = this.#session;
    const own = concept.actions.find((each) => each.action === action)?.controlArgs?.(state, target);
    const args = own ? { ...own, ...given } : given;
    return actions.act(action, target, action === 'cut' ? cutArguments(state, args) : args, 'user');
  }

  // Text

  get subtitle(): string {
    return this.#say((moment) => this.#session.concept.subtitle(moment), '');
  }
  get facts(): readonly Fact[] {
    return this.#say((moment) => shownFacts(this.#session.concept, moment), []);
  }
  get limitsReadouts(): boolean {
    return this.#say(limitsReadouts, false);
  }
  get cards(): readonly Card[] {
    return this.#say((moment) => this.#session.concept.cards?.(moment) ?? [], []);
  }
  get sentence(): Sentence {
    return this.#say((moment) => this.#session.concept.sentence(moment), { strong: '', rest: '' });
  }
  get table(): Table {
    const empty = { caption: '', columns: [], rows: [] };
    return this.#say<Table>((moment) => this.#session.concept.table?.(moment) ?? empty, empty);
  }
  get legend() {
    return this.#say((moment) => legendOf(this.#session.concept, moment), []);
  }
  get headerLegend() {
    const offered = this.#say((moment) => legendOf(this.#session.concept, moment, ({ labelled }) => !labelled), []);
    return { offered, listed: this.#parts.stage.legend.choose(offered) };
  }
  get keepsLegend(): boolean {
    return this.#session.concept.needsLegend === true && !this.compact && !this.unboxed;
  }
  get rules(): readonly string[] {
    const { rules = [], sayOwn } = this.#session.concept.forProtocol ?? {};
    return rules.map((rule) => sayOwn?.(rule, this.text) ?? this.text.wording?.label(rule) ?? rule);
  }

  summary(): string {
    const { strong, rest } = this.sentence;
    const { concept } = this.#session;
    const spoken = this.#say((moment) => concept.spoken?.(moment) ?? '', '');
    return `${this.#titles.description} ${strong} ${rest} ${spoken}`.trim();
  }

  get notes(): readonly NoteDetail[] {
    return this.#session.narration.notes;
  }
  get narrated(): boolean {
    return this.#session.narration.narrated;
  }
  get caption(): Caption | null {
    return this.#session.narration.caption;
  }

  get figureCaption(): string {
    return figureCaptionOf(this.#context.host);
  }

  get recentEvents(): readonly ModelEvent[] {
    return this.#session.narration.events;
  }

  describe(event: ModelEvent): string {
    return this.#session.descriptions.describe(event);
  }

  // Selection

  get selection(): SelectDetail | null {
    return this.#session.selection.current;
  }
  /** Selecting a message pauses playback, or it would be delivered before the reader could inspect it. */
  select(kind: SelectionKind, id: string): void {
    if (kind !== 'message') this.#release();
    else if (this.playing) {
      this.pause();
      this.#held = true;
    }
    this.#session.selection.select(kind, id);
  }

  deselect(): void {
    this.#release();
    this.#session.selection.clear();
  }

  /** Resumes playback that was paused to inspect a message. */
  #release(): void {
    if (this.#held) this.play();
  }

  get places(): readonly NodePlace[] {
    return this.#parts.stage.places;
  }
  drawn(kind: SelectionKind): readonly string[] {
    return this.#parts.stage.drawn(kind).filter((id) => this.inspect(kind, id) !== null);
  }
  spotOf(kind: SelectionKind, id: string): { readonly x: number; readonly y: number } | null {
    return this.#parts.stage.spotOf(kind, id);
  }
  get hasSource(): boolean {
    return this.#session.figure.span !== null;
  }
  toHtml(isSource?: boolean): Promise<string> {
    return this.#parts.runExport.toHtml(isSource);
  }
  get hasPermalink(): boolean {
    return this.#parts.runExport.hasPermalink;
  }
  missing(error: unknown): void {
    reportMissingControls(this.#context.problems, 'sheets', error);
  }
  answer(message: string, isShown?: boolean): void {
    this.#context.announcer.answer(message, isShown);
  }
  turn(by: Turn | null): void {
    this.#parts.stage.turn(by);
  }
  pick(x: number, y: number) {
    return this.#parts.stage.pick(x, y, !this.readonlyMode && !this.noControls);
  }
  get bodies() {
    return this.#parts.stage.bodies;
  }

  loadInspector(): Promise<void> {
    return this.#session.descriptions.loadInspector();
  }
  get inspection(): Inspection | null {
    const { selection } = this;
    return selection && this.#lastInspection.resolve(selection, this.inspect(selection.kind, selection.id), this.text);
  }

  inspect(kind: SelectionKind, id: string): Inspection | null {
    return this.#say((moment) => this.#session.descriptions.inspect?.(moment, kind, id) ?? null, null);
  }
}
