/** Computes golden runs and their hashes from concepts, without a DOM. */
import { importers } from '../src/loader/elements.ts';
import type { ActionArguments, ModelEvent } from '../src/models/kernel/model.ts';
import type { Concept, Moment } from '../src/story/concept.ts';
import { Run } from '../src/story/run/run.ts';
import { WrittenSettings } from '../src/story/settings/settings.ts';
import { resolveSettings } from '../src/story/settings/resolve-settings.ts';
import { specsOf } from '../src/story/settings/specs.ts';
import { diagramSlugs } from '../src/story/markup/tags.ts';
import { differenceOf, excerptOf } from './checkpoints.ts';
import type { Checkpoint } from './checkpoints.ts';
import { isDeep, only } from './options.ts';
import { vectors } from './vectors.ts';
import { scenarioFor } from '../src/models/kernel/scenario.ts';
import { onlyNodes } from '../src/story/text/names.ts';

/** Every diagram. `npm run register` derives the list from the folders in `src/elements`. */
export const slugs: readonly string[] = diagramSlugs;

/** The diagrams that are written as protocols. They share one model, which has tests of its own. */
export const protocolSlugs = slugs.filter((slug) => !importers.has(slug));
export const modelSlugs = slugs.filter((slug) => !protocolSlugs.includes(slug));

/** For slow tests of the element around a model. The protocols of the collection share theirs, so one stands for all. */
export const elementSlugs = slugs.filter(
  (slug) => isDeep || only || [...modelSlugs, 'checkout', 'gossip'].includes(slug),
);

export interface GoldenRun {
  readonly scenario: string;
  readonly seed: string;
  /** Actions in addition to the scenario's. */
  readonly acts: readonly {
    readonly timeMs: number;
    readonly action: string;
    readonly target?: string;
    readonly args?: ActionArguments;
  }[];
  /** Simulated ms. */
  readonly times: readonly number[];
  /** The state hash at each of `times`. */
  readonly hashes: readonly string[];
  /** An excerpt of the events that led up to each hash. */
  readonly events: readonly (readonly string[])[];
}

/** Imports the concept for a slug. */
export async function conceptOf(slug: string): Promise<Concept<object, unknown>> {
  const module = (await import(`../src/elements/${slug}/${slug}.concept.ts`)) as {
    readonly concept: Concept<object, unknown>;
  };
  return module.concept;
}

/** Creates a run of a scenario the way an element does. */
export function runOf(
  concept: Concept<object, unknown>,
  { scenario, seed }: Pick<GoldenRun, 'scenario' | 'seed'>,
  written: { readonly [name: string]: string } = {},
): Run<object, unknown> {
  const specs = specsOf(concept);
  const given = new WrittenSettings(specs);
  for (const [name, text] of Object.entries({ scenario, seed, ...written })) given.writeText(name, text);
  const settings = resolveSettings(given, concept);
  return new Run(concept, specs, {
    settings: settings.values,
    seed,
    scenario,
    actions: scenarioFor(concept, { settings: settings.values, scenario })?.actions ?? [],
  });
}

const sharedRuns = new Map<string, Run<object, unknown>>();

/**
 * A run shared by all tests in a process, because seeking is much cheaper than simulating again. Its current time is
 * arbitrary, so `seek()` first. Never act on it.
 */
export function sharedRunOf(
  concept: Concept<object, unknown>,
  of: Pick<GoldenRun, 'scenario' | 'seed'>,
): Run<object, unknown> {
  const key = `${concept.slug} ${of.scenario} ${of.seed}`;
  if (!sharedRuns.has(key)) sharedRuns.set(key, runOf(concept, of));
  return sharedRuns.get(key)!;
}

/** The `Moment` for a run's current time, from which texts and readouts are computed. */
export const momentOf = (concept: Concept<object, unknown>, run: Run<object, unknown>): Moment<unknown> => ({
  state: run.timeline.state,
  nowUs: run.timeline.nowUs,
  tall: false,
  usPerViewingMs: concept.pace,
  settings: run.settings,
  name: onlyNodes(),
  text: Object.assign((key: string) => key, { tag: 'en', words: 'en', comma: ', ' }),
  selected: null,
});

/** Plays a run from 0 without seeking, and returns a checkpoint for each of its times. */
export function checkpointsOf(
  concept: Concept<object, unknown>,
  { acts, times, ...from }: Omit<GoldenRun, 'hashes' | 'events'>,
): Checkpoint[] {
  const run = runOf(concept, from);
  const left = [...acts];
  return times.map((timeMs, index) => {
    const events: (readonly ModelEvent[])[] = index === 0 ? [run.events(0, Infinity)] : [];
    while (left[0] && left[0].timeMs <= timeMs) {
      const { timeMs: at, ...action } = left.shift()!;
      events.push(run.advance(at, () => false).events);
      const result = run.act(action, 'script');
      if (!result.ok) throw new Error(`${from.scenario} at ${at} ms: ${action.action}: ${result.reason}`);
      events.push(result.events);
    }
    events.push(run.advance(timeMs, () => false).events);
    return { hash: run.timeline.hash(), events: excerptOf(events.flat()) };
  });
}

/** Plays a golden run, and explains how it differs from the recording. Returns null if it does not. */
export function goldenDifference(concept: Concept<object, unknown>, run: GoldenRun): string | null {
  const actual = checkpointsOf(concept, run);
  const differences = actual.map((each, at) => differenceOf({ hash: run.hashes[at]!, events: run.events[at]! }, each));
  // The state often differs before any event does, but the events say more.
  const withEvents = actual.findIndex(({ events }, at) => events[0] !== run.events[at]![0]);
  const at = withEvents >= 0 ? withEvents : differences.findIndex(Boolean);
  if (at < 0) return null;
  return `${concept.slug}, scenario ${run.scenario}, seed ${run.seed}, at ${run.times[at]} ms: ${differences[at]}
If the change is intended, increase the model's revision if its rules changed, and record the runs again:
  node --import ./tools/ts-node-hook.mjs tools/test/golden-runs.mjs ${concept.slug}`;
}

/** Loads an element's golden runs. */
export async function goldenRuns(slug: string): Promise<readonly GoldenRun[]> {
  return (await vectors<{ readonly runs: readonly GoldenRun[] }>(`golden/${slug}.json`)).runs;
}
