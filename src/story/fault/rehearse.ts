/**
 * Plays the author's `fault` on hidden runs, as a reader would try it. Each role becomes a node, free play adds its
 * requests, and a run without the step shows which events are the step's result.
 */
import { roleOf } from '../../models/kernel/action-table.ts';
import { faultSeconds, faultStep } from '../../models/kernel/fault-story.ts';
import type { FaultStep, FaultTimes } from '../../models/kernel/fault-story.ts';
import type { Action, ModelEvent } from '../../models/kernel/model.ts';
import { scenarioFor } from '../../models/kernel/scenario.ts';
import type { TimedAction } from '../../models/kernel/timed.ts';
import { nextTestMs } from '../figure/conditions.ts';
import { momentOf } from '../moment.ts';
import { freePlayAfter } from '../run/free-play.ts';
import type { Recipe } from '../run/recipe.ts';
import { toMs, toUs } from '../run/time.ts';
import { startRun } from '../story.ts';
import type { Story, StoryRun } from '../story.ts';
import { strikeAll } from './strike.ts';
import type { Strike } from './strike.ts';

type Actions = Recipe['actions'];

/** The search for news covers this many seconds of playback, or this many times the longest written duration. */
const leastSeconds = 20;
const longestTimers = 6;

/** Neither limit depends on the device. A wait for something that is known to come may take ten times the events. */
const longestMs = 3_600_000;
const mostEvents = 40_000;

/** The seconds of playback that a step waits for work in progress. The first wait is not shown. */
const aimSeconds = { first: 10, later: 2 };
/** Those that it waits for evidence. The wait for the result is sped through, but that for the ending is not. */
const evidenceSeconds = { result: 30, ending: 8 };

/** The share of the usual pace at which a step with a brief effect plays. */
const briefShare = 1 / 16;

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

/** Moves the run on until it is as wanted, for at most `mostMs`. Returns whether it is. */
function* playUntil(run: StoryRun, isWanted: () => boolean, mostMs: number): Generator<void, boolean> {
  const fromMs = run.nowMs;
  const lastEvent = run.timeline.handled + 10 * mostEvents;
  for (let tests = 0; !isWanted(); tests += 1) {
    if (run.nowMs >= fromMs + mostMs || run.timeline.handled >= lastEvent) return false;
    yield* playTo(run, Math.max(run.nowMs + 1, Math.ceil(nextTestMs(run, fromMs, tests))));
  }
  return true;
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

function horizonMs({ specs, recipe: { settings, waits, fixed = [] } }: Story, pace: number): number {
  const timers = (waits?.fault?.written ?? fixed).flatMap((name) => {
    const { kind, change } = specs.get(name)!;
    return kind === 'duration' && change !== 'view' && Number.isFinite(settings[name]) ? Number(settings[name]) : [];
  });
  return Math.min(longestMs, Math.max(leastSeconds * pace, longestTimers * Math.max(0, ...timers)));
}

/** When the last kind of thing happens that would not have happened without the step. */
function* lastNewsMs(story: Story, healthy: StoryRun, faulty: StoryRun, pace: number): Generator<void, number> {
  const atMs = faulty.nowMs;
  yield* playTo(healthy, atMs);
  const usual = yield* firstMilestones(story, healthy, atMs + horizonMs(story, pace));
  // Beyond the healthy run, every milestone would seem to be news.
  const seen = yield* firstMilestones(story, faulty, healthy.nowMs);
  return Math.ceil(Math.max(atMs, ...[...seen].flatMap(([type, ms]) => (usual.has(type) ? [] : ms))));
}

const take = (run: StoryRun, actions: readonly Action[]): TimedAction[] =>
  actions.filter((action) => run.act(action, 'scenario').ok).map((action) => ({ ...action, timeMs: run.nowMs }));

const addRequests = (story: Story, run: StoryRun): TimedAction[] =>
  take(
    run,
    freePlayAfter(story.concept, momentOf(story, run), (name) => story.recipe.waits!.fault!.written.includes(name)),
  );

/** Goes on from the news until the system has reacted, and then until the picture shows the result. */
function* findResult(story: Story, run: StoryRun, { atMs, newsMs, pace }: Found, nextMs: number) {
  const { isReacting, proof, showsResult } = story.concept.faults ?? {};
  const hasEvidence = () => showsResult?.(momentOf(story, run), toUs(atMs)) ?? true;
  function* evidenceFrom(ms: number, seconds: number): Generator<void, number> {
    run.seek(ms);
    return (yield* playUntil(run, hasEvidence, seconds * pace)) ? run.nowMs : ms;
  }

  run.seek(newsMs);
  const hasReacted = yield* playUntil(run, () => !isReacting?.(run.timeline.state), longestMs);
  const searchedMs = run.nowMs;
  if (!hasReacted) run.seek(newsMs);

  const proving = run.nowMs < nextMs ? take(run, proof?.(momentOf(story, run)) ?? []) : [];
  const step = faultStep(atMs, pace, yield* evidenceFrom(run.nowMs, evidenceSeconds.result));
  // The story stops just before its end.
  const endMs = (yield* evidenceFrom(step.endMs - 1, evidenceSeconds.ending)) + 1;
  return { proof: proving, step: { ...step, endMs, ...(!hasReacted && { gaveUpMs: searchedMs }) } };
}

interface Found {
  readonly atMs: number;
  readonly newsMs: number;
  readonly pace: number;
}

interface Start {
  readonly fromMs: number;
  readonly pace: number;
  /** In seconds of playback. */
  readonly mayWait: number;
  readonly earlier: readonly Strike[];
  /** Whether the step before has brought evidence into view, which the requests of free play would push out again. */
  readonly hasProof: boolean;
  /** A follower's step is cut short by the next one, which comes when its leader's does. */
  readonly nextMs: number;
}

const runWith = (story: Story, actions: Actions): StoryRun =>
  startRun({ ...story, recipe: { ...story.recipe, actions } });

const commandsAt = ({ recipe }: Story, atMs: number): Actions =>
  recipe.actions.filter(({ isFault, timeMs }) => isFault && timeMs === atMs);

/** Moves the run on to the moment at which these commands strike. */
function* aim(story: Story, run: StoryRun, commands: Actions, fromMs: number, mostMs: number): Generator<void> {
  const { isExposed = () => true } = story.concept.faults!;
  yield* playTo(run, fromMs);
  yield* playUntil(run, () => commands.every((each) => isExposed(momentOf(story, run), each)), mostMs);
}

/** @param known - The actions so far, without those of this step or a later one. */
function* rehearseStep(story: Story, known: Actions, commands: Actions, start: Start) {
  const { fromMs, pace, mayWait, earlier, hasProof, nextMs } = start;
  const { model, faults } = story.concept;
  const faulty = runWith(story, known);
  yield* aim(story, faulty, commands, fromMs, mayWait * pace);

  const atMs = faulty.nowMs;
  const along = take(
    faulty,
    commands.flatMap((each) => faults!.alongWith?.(momentOf(story, faulty), each) ?? []),
  );
  const struck = strikeAll(story, faulty, commands, earlier);
  const isRepair = commands.every((each) => each.undoes !== undefined || roleOf(model, each) === 'repair');
  const requests = hasProof && isRepair ? [] : addRequests(story, faulty);

  const { proof, step } =
    commands.length > 0 && commands.every((each) => faults!.isBrief?.(each))
      ? { proof: [], step: { ...faultStep(atMs, briefShare * pace), pace: briefShare * pace } }
      : yield* findResult(
          story,
          faulty,
          { atMs, pace, newsMs: yield* lastNewsMs(story, runWith(story, known), faulty, pace) },
          nextMs,
        );
  return {
    struck,
    added: [...along, ...struck.flatMap(({ further }) => further), ...requests, ...proof],
    hasProof: proof.length > 0 || (hasProof && isRepair),
    step: step.endMs <= nextMs ? step : { ...step, resultMs: Math.min(step.resultMs, nextMs - 1), endMs: nextMs },
  };
}

/**
 * When the result of a reader's action has been on screen as long as that of a step. Infinity if the system is still
 * reacting at the end of the search.
 *
 * @param story - With all the actions of the run, of which the reader's latest are at `atMs`.
 */
export function* findRest(story: Story, atMs: number, pace: number): Generator<void, number> {
  const { actions } = story.recipe;
  const earlier = actions.filter(({ timeMs }) => timeMs < atMs);
  const run = runWith(story, actions);
  yield* playTo(run, atMs);
  if (run.nowMs < atMs) return Infinity;

  const newsMs = yield* lastNewsMs(story, runWith(story, earlier), run, pace);
  // The run on screen gets no requests that only prove a result, so this one must not either.
  const { step } = yield* findResult(story, run, { atMs, newsMs, pace }, 0);
  return step.gaveUpMs === undefined ? step.endMs : Infinity;
}

const openingBefore = (atMs: number, { pace, openMs }: Omit<FaultTimes, 'steps'>): number =>
  Math.max(openMs, Math.round(atMs - faultSeconds.healthy * pace));

/** What the healthy opening needs, which is known long before the results: its requests, and when it is shown from. */
export function* findOpening(story: Story): Generator<void, { requests: Actions; openMs: number }> {
  const planned = scenarioFor(story.concept, story.recipe)!.fault!;
  const requests = addRequests(story, runWith(story, []));
  const [first] = planned.steps;
  if (!first || !story.concept.faults!.isExposed) return { requests, openMs: planned.openMs };

  const run = runWith(story, [...story.recipe.actions.filter(({ isFault }) => !isFault), ...requests]);
  yield* aim(story, run, commandsAt(story, first.atMs), first.atMs, aimSeconds.first * planned.pace);
  return { requests, openMs: openingBefore(run.nowMs, planned) };
}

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
  const added = addRequests(story, runWith(story, []));
  const steps: FaultStep[] = [];
  let hasProof = false;

  for (const [at, { atMs }] of planned.steps.entries()) {
    const leadersMs = leaders?.steps[at]?.atMs;
    const fromMs = leadersMs ?? steps.at(-1)?.endMs ?? Math.round(openMs + faultSeconds.healthy * pace);
    const mayWait = leadersMs === undefined ? aimSeconds[at === 0 ? 'first' : 'later'] : 0;
    const nextMs = (planned.steps[at + 1] && leaders?.steps[at + 1]?.atMs) ?? Infinity;
    const start: Start = { fromMs, pace, mayWait, earlier: struck, hasProof, nextMs };
    const result = yield* rehearseStep(story, taken(), commandsAt(story, atMs), start);

    struck.push(...result.struck);
    added.push(...result.added);
    steps.push(result.step);
    hasProof = result.hasProof;
  }

  const shownFromMs = steps[0] ? openingBefore(steps[0].atMs, { pace, openMs }) : openMs;
  return { actions: taken(), times: { pace, openMs: shownFromMs, steps } };
}
