/** Replays a run as SVG frames. No DOM. */
import { FlatScene } from '../../scene/flat/shapes-2d.ts';
import { pictureOf } from '../picture/picture-of.ts';
import type { Moment } from '../concept.ts';
import type { StepRequest } from '../markup/reading-plan.ts';
import type { Run } from '../run/run.ts';
import { withCaption } from './captions.ts';
import type { CaptionAt } from './captions.ts';
import { shownFacts } from '../story-facts.ts';
import { stillRoom } from './still-size.ts';
import { readoutRow, withReadouts } from './readouts.ts';
import type { FactsAt, ReadoutRow } from './readouts.ts';
import { stillSvg, withBand } from './still.ts';
import type { Band, StillLook } from './still.ts';
import { momentOf } from '../moment.ts';
import { startRun } from '../story.ts';
import type { Story } from '../story.ts';
import type { ResolvedSettings } from '../settings/resolved-settings.ts';

/** The film runs its own copy of the model, so the diagram is not affected. */
export interface FilmSource<Config extends object, State> {
  readonly story: Story<Config, State>;
  /** Playback speed; 1 is the scenario's own pace. */
  readonly speed: number;
  /** The diagram's view settings apply to every frame. */
  readonly settings: ResolvedSettings;
  readonly look: StillLook;
  readonly captionAt: CaptionAt<State>;
  /** Shows the headline readouts and the time. */
  readonly hasReadouts?: boolean;
  /** Replaces the element's headline readouts. */
  readonly factsAt?: FactsAt<State> | undefined;
  /** The reading step whose `picture`, `hide` and `follow` apply at a time. */
  readonly stepAt?: (ms: number) => StepRequest | undefined;
  /** A chart, below the caption. */
  readonly chartAt?: ((moment: Moment<State>) => Band) | undefined;
}

/** The longest film, in ms of playback. */
export const LONGEST_MS = 60_000;
/** Playback time between the frames of a plan, in ms. GIF counts in steps of 10 ms. */
export const FRAME_MS = 80;

export class Film<Config extends object, State> {
  readonly #source: FilmSource<Config, State>;
  readonly #run: Run<Config, State>;
  /** Most marks are the same from frame to frame. */
  readonly #scene: FlatScene;
  readonly #captions = new Set<string>();
  readonly #rows: ReadoutRow[] = [];
  #lastMs: number | undefined;

  constructor(source: FilmSource<Config, State>) {
    this.#source = source;
    this.#run = startRun(source.story);
    this.#scene = new FlatScene(source.story.concept.marks);
  }

  /** Simulated ms per ms of playback. */
  rateAt(ms: number): number {
    return (this.#run.paceAt(ms) * this.#source.speed) / 1000;
  }

  /** The simulated time after some playback. A fast pace must not carry over into a slow stretch, and skip it. */
  after(ms: number, playedMs: number): number {
    const rate = this.rateAt(ms);
    const toMs = ms + playedMs * rate;
    const changes = [
      ...this.#run.paces.map(({ fromMs }) => fromMs),
      ...this.#run.cues(ms, toMs).map((cue) => cue.timeMs),
    ];
    const nextMs = Math.min(...changes.filter((each) => each > ms));
    return nextMs < toMs ? this.after(nextMs, playedMs - (nextMs - ms) / rate) : toMs;
  }

  #rowAt(moment: Moment<State>): ReadoutRow {
    const { story, factsAt = (at) => shownFacts(story.concept, at) } = this.#source;
    return readoutRow({ ...story.concept, facts: factsAt }, moment, this.#lastMs);
  }

  /** The simulated time of each frame. The last one is `to`, unless that takes longer than `LONGEST_MS` to reach. */
  plan(from: number, to: number): number[] {
    const times = [from];
    for (let at = from; at < to && times.length * FRAME_MS <= LONGEST_MS;) {
      at = this.after(at, FRAME_MS);
      // Rounding errors must not add a frame.
      if (at > to - 1e-6) at = to;
      times.push(at);
    }
    return times;
  }

  /** Reserves space in every frame for the captions and readouts of these times. */
  async reserveSpace(times: readonly number[]): Promise<void> {
    const { captionAt, hasReadouts } = this.#source;
    this.#lastMs = times.at(-1);
    for (const [index, ms] of times.entries()) {
      const moment = this.momentAt(ms);
      this.#captions.add(captionAt(moment));
      if (hasReadouts) this.#rows.push(this.#rowAt(moment));
      // Keeps the page responsive.
      if (index % 25 === 24) await new Promise((resolve) => setTimeout(resolve));
    }
  }

  /** The look of one moment, including everything below the picture. */
  lookAt(moment: Moment<State>): StillLook {
    const { captionAt, hasReadouts, chartAt } = this.#source;
    let { look } = this.#source;
    if (hasReadouts) look = withReadouts(look, this.#rowAt(moment), this.#rows);
    look = withCaption(look, captionAt(moment), [...this.#captions]);
    return chartAt ? withBand(look, chartAt(moment)) : look;
  }

  /** An opaque SVG image of one moment. */
  frameAt(ms: number): string {
    const { story, look } = this.#source;
    const { concept } = story;
    const moment = this.momentAt(ms);
    const whole = {
      ...this.lookAt(moment),
      clause: concept.subtitle(moment),
      background: look.colours['surface']!,
    };
    return stillSvg(pictureOf(concept, moment), concept.marks, whole, this.#scene);
  }

  momentAt(ms: number): Moment<State> {
    const { story, settings, look, stepAt } = this.#source;
    this.#run.seek(ms);
    const moment = momentOf(story, this.#run, { settings, step: stepAt?.(ms), tall: look.size.tall });
    return { ...moment, room: stillRoom(look.size), usPerViewingMs: this.rateAt(ms) * 1000 };
  }
}
