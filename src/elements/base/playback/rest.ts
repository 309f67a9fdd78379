/**
 * Keeps a diagram on its key moment until someone moves it, with reduced motion or `time="end"`. That moment can change
 * meanwhile, because a rehearsal, a follower or a saved run arrives later.
 */
import { workInSlices } from '../../../story/run/sliced-work.ts';
import { opensAtEnd } from '../../../story/settings/time.ts';
import { endingOf, findKeyMoment, toldMoment } from '../../../story/still/key-moment.ts';
import type { Resting } from '../../../story/still/key-moment.ts';
import type { Story } from '../../../story/story.ts';
import type { DiagramContext } from '../context.ts';
import { isScene } from '../page/scene.ts';
import type { Playhead } from './playhead.ts';
import { showProgressAfterMs } from './seeking.ts';
import type { RestState, SessionState } from './session.contract.ts';

export class Rest<Config extends object, State> implements RestState {
  /** The key moment of the saved run that the page has opened. */
  savedMs: number | undefined;
  readonly #context: DiagramContext;
  readonly #session: SessionState<Config, State>;
  readonly #playhead: Playhead;
  #isOn = false;
  #search: Promise<void> | undefined;
  #slowSearch: Promise<void> | undefined;
  #ending: { readonly inputs: readonly unknown[]; readonly ms: number } | undefined;

  constructor(context: DiagramContext, session: SessionState<Config, State>, playhead: Playhead) {
    this.#context = context;
    this.#session = session;
    this.#playhead = playhead;
  }

  get isWanted(): boolean {
    return this.#context.preferences.reduced || opensAtEnd(this.#session.settings);
  }

  get isOn(): boolean {
    return this.#session.leader?.rest.isOn ?? this.#isOn;
  }

  get search(): Promise<void> | undefined {
    const { leader } = this.#session;
    return leader ? leader.rest.search : this.#search;
  }

  get isSlow(): boolean {
    const isSearching = this.#search !== undefined && this.#search === this.#slowSearch;
    return isSearching || this.#playhead.seeking.progress !== null || this.#session.leader?.rest.isSlow === true;
  }

  /** Whether the run is on its way to the key moment, so that a picture of it would show another one. */
  get isAwaited(): boolean {
    const { figure, leader, clock, incoming } = this.#session;
    if (!this.isOn || this.isSlow) return false;
    return clock.underway || (incoming ?? this.search ?? figure.settling ?? leader?.figure.settling) !== undefined;
  }

  get diagram(): Resting {
    const { settings, children, steps, plan, story, figure, restored } = this.#session;
    return {
      concept: (story as Story).concept,
      settings,
      children,
      steps,
      plan,
      story: story as Story,
      savedMs: restored ? this.savedMs : undefined,
      isScene: isScene(this.#context.host),
      followersMs: [...figure.followers].map(({ lastMs }) => lastMs),
    };
  }

  get endingMs(): number {
    const { settings, steps, markup, run, figure } = this.#session;
    if (!opensAtEnd(settings) || steps.length > 0) return Infinity;
    // Playback asks several times in each frame.
    const inputs = [markup.shown, run.recipe, ...[...figure.followers].map(({ lastMs }) => lastMs)];
    const last = this.#ending?.inputs;
    if (last?.length !== inputs.length || inputs.some((each, at) => each !== last[at]))
      this.#ending = { inputs, ms: endingOf(this.diagram) };
    // If nothing ever happens, there is no story to play again.
    return this.#ending!.ms > (this.#session.scenario?.openMs ?? 0) ? this.#ending!.ms : Infinity;
  }

  begin(): void {
    this.#isOn = true;
    this.update();
  }

  leave(): void {
    this.#isOn = false;
    this.#search = undefined;
  }

  update(): void {
    const session = this.#session;
    if (session.leader) return session.leader.rest.update();
    // Each reading step rests on a moment of its own.
    if (!this.#isOn || session.steps.length > 0) return this.leave();

    this.#search = undefined;
    session.guard(() => {
      const work = findKeyMoment(this.diagram);
      const first = work.next();
      if (first.done) return this.#go(first.value);

      const isWanted = (): boolean => this.#search === search;
      const { ticker, changes } = this.#context;
      const slowAt = ticker.now() + showProgressAfterMs;
      const onPause = (): void => {
        if (this.#slowSearch === search || ticker.now() < slowAt) return;
        this.#slowSearch = search;
        changes.emit('jump');
      };
      // The run itself reports an error of the model.
      const search: Promise<void> = Promise.resolve()
        .then(() => workInSlices(work, { isWanted, onPause }))
        .catch(() => toldMoment(this.diagram))
        .then((ms) => {
          if (!isWanted()) return;
          this.#search = undefined;
          this.#go(ms!);
          changes.emit('jump');
        });
      this.#search = search;
    });
  }

  #go(ms: number): void {
    const playhead = this.#playhead;
    const fromMs = playhead.destinationMs;
    if (Math.min(ms, playhead.durationMs) === fromMs) return;
    void playhead.go(ms);
    if (this.#session.figure.followers.size > 0) playhead.emitSeek(fromMs);
  }
}
