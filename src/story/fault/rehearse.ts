/**
 * Plays the author's `fault` on hidden runs, as a reader would try it. Each role becomes a node, free play adds its
 * requests, and a run without the step shows which events are the step's result.
 */
import { faultSeconds, faultStep } from '../../models/kernel/fault-story.ts';
import type { FaultStep, FaultTimes } from '../../models/kernel/fault-story.ts';
import type { ModelEvent } from '../../models/kernel/model.ts';
import { scenarioFor } from '../../models/kernel/scenario.ts';
import type { TimedAction } from '../../models/kernel/timed.ts';
import { momentOf } from '../moment.ts';
import { freePlayAfter } from '../run/free-play.ts';
import type { Recipe } from '../run/recipe.ts';
import { toMs } from '../run/time.ts';
import { startRun } from '../story.ts';
import type { Story, StoryRun } from '../story.ts';
import { strike } from './strike.ts';
import type { Strike } from './strike.ts';

type Actions = Recipe['actions'];

/** The search for a result covers this many seconds of playback, or this many times the longest written duration. */
const leastSeconds = 20;
const longestTimers = 6;

/** Neither limit depends on the device. */
const longestMs = 3_600_000;
const mostEvents = 40_000;

/** The seconds of playback that a step waits for work in progress. The first wait is not shown, so it can be longer. */
const aimSeconds = { first: 10, later: 2 };
const aimsPerSecond = 20;

/** Yields after each batch of events. A run that would take too long stops early. */
function* playTo(run: StoryRun, untilMs: number, notice?: (event: ModelEvent) => void): Generator<void> {
  const lastEvent = run.timeline.handled + (notice ? mostEvents : 10 * mostEvents);
  for (let hasArrived = false; !hasArrived && run.timeline.handled < lastEvent;) {
    yield;
    const { events, arrived } = run.advance(untilMs, () => true);
    if (notice) events.forEach(notice);
    hasArrived = arrived;
  }
}

/** When each type of milestone first occurs from now on. */
function* firstMilestones({ concept }: Story, run: StoryRun, untilMs: number): Generator<void, Map<string, number>> {
  const found = new Map<string, number>();
  yield* playTo(run, untilMs, (event) => {
    const { milestone, isResult } = concept.events.get(event.type) ?? {};
    if ((milestone || isResult?.(event)) && !found.has(event.type)) found.set(event.type, toMs(event.timeUs));
  });
  return found;
}

function horizonMs({ specs, recipe: { settings, waits } }: Story, pace: number): number {
  const timers = waits!.fault!.written.flatMap((name) => {
    const { kind, change } = specs.get(name)!;
    return kind === 'duration' && change !== 'view' && Number.isFinite(settings[name]) ? Number(settings[name]) : [];
  });
  return Math.min(longestMs, Math.max(leastSeconds * pace, longestTimers * Math.max(0, ...timers)));
}

/** Moves the run on until its state is as wanted, for at most some seconds of playback. Returns whether it is. */
function* playUntil(run: StoryRun, isWanted: (state: unknown) => boolean, pace: number, seconds: number) {
  for (let tries = 0; tries < seconds * aimsPerSecond && !isWanted(run.timeline.state); tries += 1)
    yield* playTo(run, Math.ceil(run.nowMs + pace / aimsPerSecond));
  return isWanted(run.timeline.state);
}

/** Lets a step go on for a moment if it would end between two results. */
function* endOnResult({ concept: { showsResult } }: Story, run: StoryRun, step: FaultStep, pace: number) {
  if (!showsResult || run.nowMs < step.endMs) return step;

  // The story stops just before its end.
  run.seek(step.endMs - 1);
  const hasResult = yield* playUntil(run, showsResult, pace, aimSeconds.later);
  return hasResult ? { ...step, endMs: run.nowMs + 1 } : step;
}

function addRequests(story: Story, run: StoryRun): TimedAction[] {
  const { written } = story.recipe.waits!.fault!;
  return freePlayAfter(story.concept, momentOf(story, run), (name) => written.includes(name))
    .filter((action) => run.act(action, 'scenario').ok)
    .map((action) => ({ ...action, timeMs: run.nowMs }));
}

/** @param known - The actions so far, without those of this step or a later one. */
function* rehearseStep(story: Story, known: Actions, commands: Actions, { fromMs, pace, mayWait, earlier }: Start) {
  const withKnown = { ...story, recipe: { ...story.recipe, actions: known } };
  const faulty = startRun(withKnown);
  yield* playTo(faulty, fromMs);
  const isExposed = (state: unknown) => commands.every((each) => story.concept.isExposed?.(state, each) ?? true);
  yield* playUntil(faulty, isExposed, pace, mayWait);

  const atMs = faulty.nowMs;
  const struck = commands.map((command) => strike(story, faulty, command, earlier));
  const added = addRequests(story, faulty);

  const healthy = startRun(withKnown);
  yield* playTo(healthy, atMs);
  const usual = yield* firstMilestones(story, healthy, atMs + horizonMs(story, pace));
  // Beyond the healthy run, every milestone would seem to be news.
  const seen = yield* firstMilestones(story, faulty, healthy.nowMs);
  const news = [...seen].flatMap(([type, ms]) => (usual.has(type) ? [] : ms));

  const step = yield* endOnResult(story, faulty, faultStep(atMs, pace, Math.max(atMs, ...news)), pace);
  return { struck, added: [...struck.flatMap(({ further }) => further), ...added], step };
}

interface Start {
  readonly fromMs: number;
  readonly pace: number;
  /** In seconds of playback. */
  readonly mayWait: number;
  readonly earlier: readonly Strike[];
}

/** A follower's step may be cut short by the next one, which comes when its leader's does. */
const beforeNext = (step: FaultStep, nextMs = Infinity): FaultStep =>
  step.endMs <= nextMs ? step : { ...step, resultMs: Math.min(step.resultMs, nextMs - 1), endMs: nextMs };

/**
 * The recipe's actions keep their order, so that a check can tell whose each is. The requests of free play follow them.
 *
 * @param story - With the planned times, and with names resolved to ids.
 */
export function* rehearseFault(story: Story): Generator<void, { actions: Actions; times: FaultTimes }> {
  const { actions, waits } = story.recipe;
  const { leaders } = waits!.fault!;
  const planned = scenarioFor(story.concept, story.recipe)!.fault!;
  const { pace, openMs } = leaders ?? planned;

  const others = actions.filter(({ isFault }) => !isFault);
  const struck: Strike[] = [];
  const taken = (): TimedAction[] => [...struck.map(({ action }) => action), ...others, ...added];
  const added = addRequests(story, startRun({ ...story, recipe: { ...story.recipe, actions: [] } }));
  const steps: FaultStep[] = [];

  for (const [at, { atMs }] of planned.steps.entries()) {
    const leadersMs = leaders?.steps[at]?.atMs;
    const fromMs = leadersMs ?? steps.at(-1)?.endMs ?? Math.round(openMs + faultSeconds.healthy * pace);
    const commands = actions.filter(({ isFault, timeMs }) => isFault && timeMs === atMs);
    const mayWait = leadersMs === undefined ? aimSeconds[at === 0 ? 'first' : 'later'] : 0;
    const start = { fromMs, pace, mayWait, earlier: struck };
    const result = yield* rehearseStep(story, taken(), commands, start);

    struck.push(...result.struck);
    added.push(...result.added);
    steps.push(beforeNext(result.step, at + 1 < planned.steps.length ? leaders?.steps[at + 1]?.atMs : undefined));
  }

  const shownFromMs = steps[0] ? Math.max(openMs, Math.round(steps[0].atMs - faultSeconds.healthy * pace)) : openMs;
  return { actions: taken(), times: { pace, openMs: shownFromMs, steps } };
}
