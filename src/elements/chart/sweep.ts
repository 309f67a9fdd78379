/** Runs a story once for each value of a setting and each of several seeds. Needs no DOM. */
import { parseSeed } from '../../models/kernel/fnv.ts';
import type { SettingValue } from '../../models/kernel/settings.ts';
import { withValue } from '../../story/run/parameters.ts';
import { isWritten } from '../../story/run/timing.ts';
import { storyLength } from '../../story/story.ts';
import type { Story } from '../../story/story.ts';
import type { Parameter } from '../../story/parameter.ts';
import { problem } from './chart.ts';
import { readColumns } from './recording.ts';
import type { NamedColumn } from './recording.ts';
import { Sampler } from './sampler.ts';
import { settler } from '../../story/figure/settle.ts';
import type { Measures } from '../../story/text/measures.ts';

/** Event limit for one run of a sweep, a few seconds of CPU time. */
const mostEvents = 2_000_000;
/** After this many events, the rest of a run can be estimated. */
const probeEvents = 100_000;

export interface SweepPlan {
  readonly story: Story;
  readonly parameter: Parameter;
  readonly entries: readonly string[];
  readonly measures?: Measures;
  readonly seeds: number;
  /** When to sample the story. With Infinity, it is sampled at its end, and has timed actions only with a `fault`. */
  readonly timeMs: number;
}

export class Sweep {
  readonly plan: SweepPlan;
  readonly story: Story;
  readonly timeMs: number;
  readonly columns = new Map<string, NamedColumn>();
  values: readonly SettingValue[];
  /** The multiplier that timed actions have applied to the setting at sampling time, or null if they replaced it. */
  factor: number | null = 1;
  /** Each value and seed has its own times in a story that waits. */
  readonly #hasWaits: boolean;
  readonly #results = new Map<SettingValue, ReadonlyMap<string, number | null>[]>();
  #running: { readonly value: SettingValue; readonly settle: ReturnType<typeof settler>; sampler?: Sampler } | null =
    null;

  constructor(plan: SweepPlan, values: readonly SettingValue[]) {
    const { story, timeMs } = plan;
    const isToEnd = timeMs === Infinity;
    const hasFault = story.recipe.actions.some(({ isFault }) => isFault);
    // Actions at time 0 are part of the set-up.
    const actions = story.recipe.actions.filter((action) =>
      isToEnd ? action.timeMs <= 0 || (hasFault && isWritten(action)) : action.timeMs <= timeMs,
    );
    this.#hasWaits = hasFault || !isToEnd;
    this.plan = plan;
    this.values = values;
    this.story = { ...story, recipe: { ...story.recipe, actions } };
    this.timeMs = isToEnd ? storyLength(this.story) : timeMs;
  }

  #runsOf(value: SettingValue): readonly ReadonlyMap<string, number | null>[] {
    return this.#results.get(value) ?? [];
  }

  get finishedRuns(): number {
    return this.values.reduce<number>((sum, value) => sum + this.#runsOf(value).length, 0);
  }

  get totalRuns(): number {
    return this.values.length * this.plan.seeds;
  }

  /** Median, lowest and highest result of the runs so far. Null if none has a value. */
  resultOf(value: SettingValue, path: string): { median: number; low: number; high: number } | null {
    const sorted = this.#runsOf(value)
      .flatMap((run) => run.get(path) ?? [])
      .sort((a, b) => a - b);
    if (sorted.length === 0) return null;
    const median = (sorted[(sorted.length - 1) >> 1]! + sorted[sorted.length >> 1]!) / 2;
    return { median, low: sorted[0]!, high: sorted.at(-1)! };
  }

  /**
   * Runs while `hasTime()` is true. Returns true when complete.
   * @throws `BadAttribute` if a run is too long.
   */
  work(hasTime: () => boolean): boolean {
    while (this.finishedRuns < this.totalRuns && hasTime()) {
      if (!this.#running || !this.values.includes(this.#running.value)) this.#running = this.#start();
      const story = this.#running.sampler ? undefined : this.#running.settle(hasTime);
      if (story) this.#running.sampler = new Sampler(story);
      const { value, sampler } = this.#running;
      if (!sampler) break;
      const { run } = sampler;
      const isTooLong = (): boolean =>
        run.timeline.handled > probeEvents && run.timeline.handled * this.timeMs > mostEvents * run.nowMs;
      const readouts = sampler.readAt(this.timeMs, () => hasTime() && !isTooLong());
      if (isTooLong()) throw problem('values', 'chart.error.event-limit', { value: String(value), most: mostEvents });
      if (!readouts) break;
      const { parameter } = this.plan;
      const isSame = parameter.read(run.settings) === value;
      const factor = parameter.factorIn ? parameter.factorIn(run.timeline.state, value) : isSame ? 1 : null;
      if (this.factor !== null) this.factor = factor;
      this.#results.set(value, [
        ...this.#runsOf(value),
        readColumns(readouts, this.plan.entries, this.columns, sampler, this.plan.measures),
      ]);
      this.#running = null;
    }
    return this.finishedRuns === this.totalRuns;
  }

  /** The value with the fewest runs goes next, so the whole curve appears early and then settles. */
  #start() {
    const value = this.values.reduce((a, b) => (this.#runsOf(b).length < this.#runsOf(a).length ? b : a));
    const story = withValue(this.story, this.plan.parameter, value);
    const seed = String((parseSeed(story.recipe.seed) + this.#runsOf(value).length) >>> 0);
    const seeded = { ...story, recipe: { ...story.recipe, seed } };
    return { value, settle: this.#hasWaits ? settler(seeded) : () => seeded };
  }
}
