/**
 * The run that one diagram shows, and the parts that move it. The session replaces its run when the markup changes or a saved
 * run is opened. It does not render: it emits changes, and the stage and the controls read from it.
 */
import { reportModelError, reportBadChildren } from '../../../story/checks/report-bad-input.ts';
import type { Concept, Breach, Moment, Readouts } from '../../../story/concept.ts';
import type { Scenario, TimedAction } from '../../../models/kernel/scenario.ts';
import type { DiagramContext } from '../context.ts';
import { Descriptions } from '../descriptions/descriptions.ts';
import type { FigureState } from './figure/figure.contract.ts';
import { LiveFigure } from './figure/live-figure.ts';
import type { TimedChildren } from '../../../story/markup/timed-children.ts';
import type { ReadingPlan, StepRequest } from '../../../story/markup/reading-plan.ts';
import type { SettingValue } from '../../../models/kernel/settings.ts';
import type { Naming } from '../../../story/picture/camera-focus.ts';
import type { Recipe, StagedRecipe } from '../../../story/run/recipe.ts';
import { Run } from '../../../story/run/run.ts';
import { tellingOf } from '../../../story/run/telling.ts';
import type { Telling } from '../../../story/run/telling.ts';
import { isChoice, isReaders } from '../../../story/run/yielding.ts';
import { foundRunEnd, storyEnd } from '../../../story/times.ts';
import type { Outline } from '../../../story/markup/outline.ts';
import { stagingOf, withScripted } from '../../../story/markup/script.ts';
import { startWithIds } from '../../../story/story.ts';
import type { Story } from '../../../story/story.ts';
import type { ResolvedSettings } from '../../../story/settings/resolved-settings.ts';
import type { WrittenSettings } from '../../../story/settings/settings.ts';
import { Actions, type AnyActions } from './actions.ts';
import type { Clock } from './clock.ts';
import { EventReporter } from './event-reporter.ts';
import { CameraLooks } from './camera-targets.ts';
import { FollowerClock } from './follower-clock.ts';
import { LiveMarkup } from './live-markup.ts';
import { Narration } from './narration.ts';
import { Outcome } from './outcome.ts';
import type { Pacer } from './pacer.ts';
import { Player } from './player.ts';
import { Playhead } from './playhead.ts';
import { ReaderChanges } from './reader-changes.ts';
import { Rest } from './rest.ts';
import { Selection } from './selection.ts';
import { SpokenCaptions } from './spoken-captions.ts';
import { StepDriver } from './step-driver.ts';
import { WhatIf } from './what-if.ts';
import type { HandlerStepping, RestState, SessionState } from './session.contract.ts';
import { momentOf } from '../../../story/moment.ts';
import type { StringId } from '../../../languages/words.ts';
import { scenarioFor } from '../../../models/kernel/scenario.ts';
import { placedChildren } from '../../../story/markup/placed-children.ts';
import { opensAtEnd } from '../../../story/settings/time.ts';

/** A model-independent view of a session, for syncing diagrams. */
export type AnySession = Pick<
  Session<object, unknown>,
  'clock' | 'playhead' | 'pacer' | 'seed' | 'follow' | 'repeat' | 'repeated' | 'restored' | 'scenario'
> & {
  readonly markup: { readonly authored: Pick<Outline, 'recipe' | 'plan' | 'settings'> };
  readonly figure: FigureState;
  readonly rest: RestState;
  readonly actions: AnyActions;
  readonly run: Pick<Run<object, unknown>, 'branch' | 'actions'>;
  readonly concept: Pick<Concept<object, unknown>, 'actions' | 'slug'>;
};

export class Session<Config extends object, State> implements SessionState<Config, State> {
  readonly concept: Concept<Config, State>;
  readonly descriptions: Descriptions<Config, State>;
  readonly selection: Selection;
  readonly outcome: Outcome;
  readonly figure: LiveFigure<Config, State>;
  readonly whatIf: WhatIf<Config, State>;
  readonly looks: CameraLooks<Config, State>;
  readonly narration: Narration<Config, State>;
  readonly spokenCaptions: SpokenCaptions;
  readonly playhead: Playhead;
  readonly rest: Rest<Config, State>;
  readonly stepDriver: StepDriver;
  readonly pacer: Pacer;
  readonly actions: Actions<Config, State>;
  readonly markup: LiveMarkup<Config, State>;
  readonly reader = new ReaderChanges();
  readonly #context: DiagramContext;
  readonly #player: Player;
  #following: { readonly leader: AnySession; readonly clock: Clock } | null = null;
  #run: Run<Config, State> | null = null;
  /** What the run was when it was restored, because a reader can start over without its actions. */
  #restoredRecipe: StagedRecipe | undefined;
  savedStory: SessionState<Config, State>['savedStory'];
  incoming: Promise<unknown> | undefined;
  /** Called for every state that the run passes through. */
  onInstant: (() => void) | undefined;
  halted = false;
  /** Counts the author's edits. A live value in a caption is none, although it changes the outline. */
  edition = 0;
  /** The leader's actions, which are repeated here. */
  repeated: readonly TimedAction[] = [];
  /** Whether the stage has the phone layout. */
  tall = false;
  handlers: HandlerStepping<State> | undefined;

  constructor(concept: Concept<Config, State>, context: DiagramContext, written: WrittenSettings) {
    this.concept = concept;
    this.#context = context;
    this.markup = new LiveMarkup(context, this, written);
    this.descriptions = new Descriptions(concept, this, context);
    this.selection = new Selection(context);
    this.outcome = new Outcome(context, this);
    this.figure = new LiveFigure(context, this);
    this.spokenCaptions = new SpokenCaptions(context, this);
    const events = new EventReporter(context, this, this.spokenCaptions);
    const looks = (this.looks = new CameraLooks(context, this));
    this.narration = new Narration(context, this, looks);
    const playhead = (this.playhead = new Playhead(context, this, events));
    this.rest = new Rest(context, this, playhead);
    this.stepDriver = new StepDriver(context, this, playhead, looks);
    this.#player = new Player(context, this, playhead, this.stepDriver);
    this.pacer = this.#player.pacer;
    this.actions = new Actions(context, this, playhead, events, looks);
    this.whatIf = new WhatIf(context, this);
  }

  get clock(): Clock {
    return this.#following?.clock ?? this.#player;
  }

  get children(): TimedChildren {
    return placedChildren(this.markup.shown.children, this.#run?.recipe.timing);
  }

  /** The reading steps that describe this run. */
  get steps(): readonly StepRequest[] {
    return this.markup.shown.steps;
  }

  get seed(): string {
    return this.markup.shown.recipe.seed;
  }

  get leader(): AnySession | null {
    return this.#following?.leader ?? null;
  }

  get run(): Run<Config, State> {
    if (this.#run) return this.#run;
    const run = this.#build();
    // Do not cache a run whose dependencies have not loaded yet.
    if (!this.concept.loadDependencies?.(run.recipe.settings)) this.#run = run;
    return run;
  }

  get hasRun(): boolean {
    return this.#run !== null;
  }

  get restored(): boolean {
    return this.markup.saved !== undefined;
  }

  get varied(): boolean {
    const { edits, choice, retelling } = this.reader;
    return edits.size > 0 || choice !== undefined || retelling !== undefined;
  }

  get state(): State {
    return this.run.timeline.state;
  }

  get nowMs(): number {
    return this.run.nowMs;
  }

  get pace(): number {
    return this.run.pace;
  }

  get scenario(): Scenario<StringId> | undefined {
    return scenarioFor(this.concept, (this.#run ?? this.markup.shown).recipe);
  }

  get violation(): Recipe['violation'] {
    return this.#run?.recipe.violation;
  }

  get storyMs(): number {
    if (this.violation) return foundRunEnd(this.violation.timeMs, this.concept.pace);
    const scriptMs = this.concept.scripted?.endMs(this.run.settings, this.run.actions);
    return storyEnd(this.settings.values, this.scenario, scriptMs, this.children.timing);
  }

  get touched(): boolean {
    return this.run.timeline.commands.some(({ by }) => by === 'user');
  }

  get hasExperiment(): boolean {
    return this.run.timeline.commands.some((command) => isReaders(command) && !isChoice(command));
  }

  get isSynced(): boolean {
    return this.leader !== null || this.figure.followers.size > 0;
  }

  get telling(): Telling {
    return this.#tellingOf(this.run.recipe);
  }

  /** @param recipe - A saved run may have another scenario than the markup. */
  #tellingOf({ scenario, mode }: StagedRecipe): Telling {
    const { concept, figure, leader, isSynced } = this;
    // Captions on one of several synchronized diagrams keep all their stories going, so that they stay comparable.
    const isCaptioned = figure.isCaptioned || leader?.figure.isCaptioned;
    return tellingOf(concept, { ...stagingOf(this), scenario, mode, isSynced, isCaptioned });
  }

  get yielded(): 'nothing' | 'built-in' | 'all' {
    if (!this.#run?.hasYielded) return 'nothing';

    // A story that goes on after an action has yielded only in a saved run, whose events its captions do not describe.
    const isWhole = this.telling.onAction.ends !== 'built-in';
    return isWhole && this.#run.timeline.commands.some(isReaders) ? 'all' : 'built-in';
  }

  get naming(): Naming {
    const { descriptions } = this;
    return {
      text: this.#context.language.text,
      // Asking for names builds the run.
      get nameOf() {
        return descriptions.names;
      },
      idOf: (name) => descriptions.idOf(name),
    };
  }

  inForce(name: string): SettingValue {
    const { settings } = this.#context;
    const live = settings.specs.get(name)?.change === 'live';
    return (live ? this.#run?.settings[name] : undefined) ?? settings.get(name);
  }

  get plan(): ReadingPlan {
    const { plan } = this.markup.shown;
    const { detour } = this.reader;
    return detour ? { ...plan, steps: plan.steps.map((step, at) => (at === detour.index ? detour.step : step)) } : plan;
  }

  /** The recipe for the current settings, children and steps. */
  get recipe(): StagedRecipe {
    return this.#withTelling(withScripted(this.markup.shown.recipe, this.repeated));
  }

  #withTelling(recipe: StagedRecipe): StagedRecipe {
    return { ...recipe, telling: this.#tellingOf(recipe) };
  }

  get settings(): ResolvedSettings {
    return this.markup.shown.settings;
  }

  /** The story of the current run, without the actions that readers and scripts added after it began. */
  get story(): Story<Config, State> {
    return this.#storyOf(this.run.recipe);
  }

  #storyOf(recipe: StagedRecipe): Story<Config, State> {
    const { concept, settings, descriptions } = this;
    const { text } = this.#context.language;
    return { concept, specs: settings.specs, recipe, text, nameOf: descriptions.nameOf };
  }

  #build(): Run<Config, State> {
    const run = startWithIds(this.#storyOf(this.recipe));
    const recipe = this.figure.withTiming(this.reader.vary(this.#storyOf(run.recipe) as Story));
    if (recipe !== run.recipe) run.restart(recipe);
    run.yieldWithLeader();
    run.watch(() => this.onInstant?.());
    return run;
  }

  restart(): void {
    if (this.hasRun) this.#startOver(() => this.#newRun());
  }

  restartFor(hasChoice: (saved: StagedRecipe) => boolean): void {
    this.#startOver(() => this.#newStory(hasChoice));
  }

  rewind(): void {
    this.#startOver(() => {
      if (this.violation) return this.#newStory(() => true);
      if (!this.restored) return this.#newRun();
      this.#revive();
      this.guard(() => this.#run?.restart(this.figure.withTiming(this.#restoredRecipe!)));
    });
  }

  #newStory(isWanted: (saved: StagedRecipe) => boolean): void {
    const saved = this.savedStory;
    this.#newRun();
    if (saved && isWanted(saved.recipe)) this.#adopt(saved.recipe, saved.isAuthors);
  }

  #startOver(replaceRun: () => void): void {
    this.playhead.seeking.leave();
    replaceRun();
    this.stepDriver.leave();
    this.playhead.isExtended = this.restored && this.playhead.outlastsStory;
    this.pacer.wake();
    this.#context.changes.emit('restart');
  }

  #newRun(): void {
    this.markup.leaveSavedRun();
    this.#revive();
    this.guard(() => {
      this.#run = this.#build();
    });
  }

  #revive(): void {
    this.halted = false;
    this.#context.problems.clear('invariant');
  }

  guard<Result>(work: () => Result): Result | undefined {
    try {
      return work();
    } catch (error) {
      this.halted = true;
      reportModelError(this.#context.problems, error, this.#run);
      return undefined;
    }
  }

  /** The moment on screen. */
  get moment(): Moment<State> {
    const moment = this.#runMoment;
    const shown = this.handlers?.shown;
    return shown ? { ...moment, state: shown.state, selected: moment.selected ?? shown.node ?? null } : moment;
  }

  /** The moment after everything that happens at the current time. */
  get #runMoment(): Moment<State> {
    const { settings, tall, step } = this;
    return momentOf(this.story, this.run, { settings, tall, step, selected: this.selection.current?.id ?? null });
  }

  get readouts(): Readouts {
    return Object.freeze(this.guard(() => this.concept.readouts(this.#runMoment)) ?? {});
  }

  /** The guarantees that the modelled system has violated so far. */
  get breaches(): readonly Breach[] {
    const { verdicts } = this.concept;
    return (verdicts && this.guard(() => verdicts(this.#runMoment))) ?? [];
  }

  /** The guarantees whose check has given up. */
  get undecided(): readonly Breach[] {
    const { undecided } = this.concept;
    return (undecided && this.guard(() => undecided(this.#runMoment, false))) ?? [];
  }

  // ---- Children and reading steps

  /** @param written - The setting that other children have just written, if any. */
  readChildren(written?: string): void {
    this.markup.readChildren(written);
  }

  /** Sets the reading steps. Their actions become part of the run. */
  useSteps(steps: readonly StepRequest[]): void {
    this.markup.update(undefined, { steps });
    const problems = steps.flatMap((step) => step.problems ?? []);
    reportBadChildren(this.#context.problems, problems, 'reading');
    this.#context.changes.emit('words');
    this.#context.changes.emit('view');
  }

  /**
   * Lets `write` change the markup in any way, and then opens the diagram as a new element would. It builds one run,
   * and forgets what the reader did. Call `DiagramParts.edit`, which also reads the children at once.
   */
  edit(write: () => void): void {
    this.edition += 1;
    this.reader.clear();
    this.savedStory = undefined;
    this.markup.close();
    this.#revive();
    this.#run = null;
    write();
    this.#startOver(() => (this.#run = null));
    this.markup.open();
  }

  get usesTrail(): boolean {
    return this.settings.get('trail') === true || this.steps.some(({ trail }) => trail);
  }

  get step(): StepRequest | null {
    return this.steps[this.stepDriver.index] ?? null;
  }

  // ---- Saved runs

  /** Replaces the current run with a saved one. */
  restore(recipe: StagedRecipe, timeMs: number, isAuthors = false, stillMs = timeMs): void {
    const from = this.hasRun ? this.nowMs : 0;
    this.rest.leave();
    this.rest.savedMs = isAuthors ? stillMs : undefined;
    this.#adopt(recipe, isAuthors);
    this.playhead.enter(timeMs, from);
  }

  #adopt(recipe: StagedRecipe, isAuthors: boolean): void {
    const adopted = this.markup.adopt(recipe, isAuthors);
    this.#restoredRecipe = this.#withTelling({ ...adopted, fixed: this.settings.fixed });
    this.#run = new Run(this.concept, this.settings.specs, this.#restoredRecipe);
    this.#run.watch(() => this.onInstant?.());
  }

  /** Set until the run is loaded, rehearsed and at its time. Whatever can wait for that does so before it reads the run. */
  get pending(): Promise<void> | undefined {
    const { figure, playhead, rest } = this;
    // A setting that was just written would start its rehearsal only with the next render.
    figure.hostUpdate();
    const work =
      this.incoming ?? figure.settling ?? rest.search ?? (playhead.seeking.underway && playhead.seeking.arrived());
    if (work) return work.then(() => this.pending);
    // A diagram that is not on a page has no rehearsal in the background.
    figure.finishRehearsal();
    return undefined;
  }

  /** Replaces a saved run with the one that the settings describe. */
  unrestore(): void {
    this.savedStory = undefined;
    if (!this.restored) return;
    const from = this.nowMs;
    this.restart();
    if (opensAtEnd(this.settings)) this.rest.begin();
    else void this.playhead.go(Number(this.settings.get('time')));
    this.playhead.emitSeek(from);
  }

  // ---- Following another diagram

  /**
   * Follows `leader`, or stops following if null. `done` lists its actions so far. This diagram's controls then operate
   * the leader.
   */
  follow(leader: AnySession | null, done: readonly TimedAction[]): void {
    if (leader === this.leader) return;
    const from = this.playhead.destinationMs;
    this.rest.leave();
    this.#following = leader && { leader, clock: new FollowerClock(leader, this.playhead, this.stepDriver) };
    this.actions.leader = leader?.actions ?? null;
    if (leader) this.pacer.pause();
    else if (this.settings.get('paused') !== true && !this.rest.isWanted) this.pacer.play();
    this.repeat(done);
    const to = Math.min(leader?.playhead.destinationMs ?? from, this.playhead.durationMs);
    void this.playhead.go(to);
    if (to !== from) this.playhead.emitSeek(from);
    this.rest.update();
  }

  /** Restarts the run at 0 with these actions from the leader. */
  repeat(done: readonly TimedAction[]): void {
    this.repeated = done;
    this.markup.refresh();
    this.restart();
  }
}
