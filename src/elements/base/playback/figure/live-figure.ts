/** Keeps a diagram's captions, pace and switch in step with its run, and holds a figure until the reader can see it. */
import type { ReactiveController } from 'lit';
import { reportMissingControls } from '../../../../story/checks/report-bad-input.ts';
import { isFigure, playedSpan, storySpan } from '../../../../story/figure/span.ts';
import type { Span } from '../../../../story/figure/span.ts';
import type { Caption } from '../../../../story/markup/timed-children.ts';
import type { Recipe } from '../../../../story/run/run.ts';
import type { DiagramContext } from '../../context.ts';
import { loadPart } from '../../page/load-part.ts';
import type { FigureSession } from './figure-session.ts';
import type { SwitchView } from '../../view-model.ts';
import type { FigureState } from './figure.contract.ts';
import { watchInView } from './in-view.ts';
import type { PreparedFigure } from './prepare-figure.ts';

export class LiveFigure<Config extends object, State> implements FigureState, ReactiveController {
  choice: FigureState['choice'];
  readonly followers = new Set<FigureState>();
  /** Called when `isWaiting` may have changed. */
  onWaiting = (): void => undefined;
  readonly #context: DiagramContext;
  readonly #session: FigureSession<Config, State>;
  #prepared: PreparedFigure | null = null;
  #isPreparing = false;
  /** The objects that `#key` was made from, to avoid making it for every render. */
  #inputs: readonly unknown[] = [];
  #key = '';
  #isInView = false;
  #stopWatching: (() => void) | undefined;

  constructor(context: DiagramContext, session: FigureSession<Config, State>) {
    this.#context = context;
    this.#session = session;
  }

  /** A saved run of another scenario, or one that a search found, is not the markup's story. */
  get #isOwnRun(): boolean {
    const session = this.#session;
    return (
      !session.restored || (!session.violation && session.run.recipe.scenario === session.settings.get('scenario'))
    );
  }

  get isFigure(): boolean {
    return isFigure(this.#session) && this.#isOwnRun;
  }

  get span(): Span | null {
    const span = this.#isOwnRun ? playedSpan(this.#session) : null;
    if (!span || this.followers.size === 0) return span;
    const endMs = Math.max(span.endMs, ...[...this.followers].map(({ lastMs }) => lastMs));
    return { ...span, endMs: Math.min(endMs, this.#session.storyMs) };
  }

  get lastMs(): number {
    const { children, storyMs } = this.#session;
    return this.span?.endMs ?? (children.actions.length + children.notes.length > 0 ? storyMs : 0);
  }

  get yields(): boolean {
    return this.isFigure && !this.#session.leader && this.followers.size === 0;
  }

  get hasCaptions(): boolean {
    return this.isFigure && (this.#isPreparing || this.#prepared !== null);
  }

  get longestCaption(): string | undefined {
    return this.#prepared?.rehearsal?.longest;
  }

  /** Whether time must stand still, although some of the diagram may be on screen. */
  get isWaiting(): boolean {
    return this.span !== null && (this.#isPreparing || !this.#isInView);
  }

  get #rehearsal() {
    return this.#isPreparing ? null : this.#prepared?.rehearsal;
  }

  get beats() {
    return this.#rehearsal?.beats ?? [];
  }

  get stops(): readonly number[] {
    const { span } = this;
    if (!span || this.#session.touched) return [];
    const times = this.isFigure
      ? this.beats.flatMap(({ text, lastMs }) => (text ? lastMs : []))
      : (this.#session.scenario?.notes ?? []).map(({ fromMs }) => Math.floor(fromMs * 1000 - 1) / 1000);
    return [...new Set([...times, span.endMs])]
      .filter((ms) => span.openMs <= ms && ms <= span.endMs && ms < Infinity)
      .sort((a, b) => a - b);
  }

  /** The story no longer describes a run in which the reader has acted. */
  get caption(): Caption | null {
    const session = this.#session;
    return session.touched && this.yields
      ? null
      : (session.guard(() => this.#rehearsal?.captionAt(session.moment)) ?? null);
  }

  /** Whether a caption will follow before the reader could finish the element's own sentence. */
  get isBetweenCaptions(): boolean {
    const { nowMs, touched, clock } = this.#session;
    const hasMore =
      nowMs >= (this.beats[0]?.fromMs ?? 0) && this.beats.some((beat) => beat.text && beat.lastMs > nowMs);
    return this.isFigure && !touched && (this.#isPreparing || (hasMore && clock.playing));
  }

  holds(when: string | undefined): boolean {
    const session = this.#session;
    return when === undefined || session.guard(() => this.#prepared?.conditions.hold(when, session.moment)) === true;
  }

  get switch(): SwitchView | null {
    return (this.#isOwnRun && this.#prepared?.switchView()) || null;
  }

  insist(): void {
    this.#see(true);
  }

  #see(isInView: boolean): void {
    this.#isInView = isInView;
    this.onWaiting();
  }

  hostUpdate(): void {
    const { host, language } = this.#context;
    const session = this.#session;
    const { children, settings } = session;
    if (!host.isConnected) return;
    if (this.span && !this.#stopWatching) {
      let wasInView = false;
      this.#stopWatching = watchInView(host, (isInView) => {
        if (isInView !== wasInView) this.#see((wasInView = isInView));
      });
    }
    const isNeeded = this.isFigure || children.question || children.notes.some(({ when }) => when !== undefined);
    const run = isNeeded ? session.guard(() => session.run) : undefined;
    const inputs = [language.text, run?.timeline, children, settings.values];
    if (inputs.every((each, at) => each === this.#inputs[at])) return;
    const key = run ? this.#keyOf(run.recipe) : '';
    // A new run is a chance to load what failed before.
    const isRetry = !this.#prepared && !this.#isPreparing && run?.timeline !== this.#inputs[1];
    const isSame = key === this.#key && language.text === this.#inputs[0] && !isRetry;
    [this.#inputs, this.#key] = [inputs, key];
    if (!run) [this.#prepared, this.#isPreparing] = [null, false];
    else if (isSame) run.usePaces(this.#rehearsal?.paces);
    else void this.#prepare();
    this.onWaiting();
  }

  hostDisconnected(): void {
    this.#stopWatching?.();
    this.#stopWatching = undefined;
    this.#isInView = false;
  }

  /** What a rehearsal depends on. With a value in a caption, the text is left out, because it keeps changing. */
  #keyOf({ settings, seed, actions }: Recipe): string {
    const { concept, children } = this.#session;
    const hasValues = this.#context.host.querySelector('ds-value,[data-ds=value]') !== null;
    return JSON.stringify([
      this.#session.settings.get('names'),
      ['scenario', ...Object.keys(concept.settings)].map((name) => settings[name]),
      seed,
      actions,
      storySpan(this.#session),
      children.question,
      children.notes.map(({ fromMs, untilMs, when, text }) => [fromMs, untilMs, when, hasValues || text]),
    ]);
  }

  async #prepare(): Promise<void> {
    const { problems, changes, language } = this.#context;
    const session = this.#session;
    const [key, { text }] = [this.#key, language];
    const isWanted = (): boolean => key === this.#key && text === language.text;
    this.#isPreparing = true;
    let prepared: PreparedFigure | null = null;
    try {
      const { measures } = session.concept;
      const [{ prepareFigure }] = await Promise.all([
        loadPart(() => import('./prepare-figure.ts')),
        session.descriptions.loadPanels(),
        measures && loadPart(measures),
      ]);
      reportMissingControls(problems, 'figure', null);
      prepared = await prepareFigure(this.#context, session as unknown as FigureSession, isWanted);
    } catch (error) {
      reportMissingControls(problems, 'figure', error);
      addEventListener('online', () => isWanted() && void this.#prepare(), { once: true });
    }
    if (!isWanted()) return;
    [this.#prepared, this.#isPreparing] = [prepared, false];
    session.run.usePaces(prepared?.rehearsal?.paces);
    this.onWaiting();
    changes.emit('view');
  }
}
