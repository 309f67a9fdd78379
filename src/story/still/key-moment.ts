/** A diagram's one picture at rest: in a still, a link preview and print, with reduced motion, and with `time="end"`. */
import { roleOf } from '../../models/kernel/action-table.ts';
import { faultSeconds } from '../../models/kernel/fault-story.ts';
import type { TimedAction } from '../../models/kernel/scenario.ts';
import { playedSpan, storySpan, writtenTime } from '../figure/span.ts';
import type { ReadingPlan } from '../markup/reading-plan.ts';
import type { Markup } from '../markup/script.ts';
import { momentOf } from '../moment.ts';
import { isQuick } from '../run/quick.ts';
import { paceAt } from '../run/run.ts';
import { isWritten } from '../run/timing.ts';
import { hasAutoPace, scenarioOf } from '../settings/resolved-settings.ts';
import { askedTime, opensAtEnd } from '../settings/time.ts';
import { recipeEnd, startRun, storyLength } from '../story.ts';
import type { Story } from '../story.ts';

/** A diagram with its children at the times of its run. */
export interface Resting extends Pick<Markup, 'settings' | 'children' | 'steps'> {
  readonly concept: Story['concept'];
  readonly plan: ReadingPlan;
  readonly story: Story;
  /** The key moment of the saved run that it plays, if any. */
  readonly savedMs?: number | undefined;
  /** Whether it takes turns with other diagrams in a `<ds-steps>`. */
  readonly isScene?: boolean;
  /** Where the stories of the diagrams that follow it end. */
  readonly followersMs?: readonly number[];
}

/** Seconds of playback until the effect of an action can be seen. */
const effectSeconds = 2;
const samples = 60;
/** Differences in success rate smaller than this are treated as noise. */
const successStep = 0.05;

const runEnd = ({ story }: Resting): number => recipeEnd(story.concept, story.recipe);

const paceOf = (diagram: Resting, ms: number): number =>
  paceAt(ms, diagram.concept.pace, scenarioOf(diagram), diagram.story.recipe.actions);

/** A synchronized pair rests on the later of its endings. */
const withFollowers = (diagram: Resting, endMs: number): number =>
  Math.min(Math.max(endMs, ...(diagram.followersMs ?? []).filter(Number.isFinite)), runEnd(diagram));

/** Where playback stops by itself, or Infinity. A script ends where the branches of its run do. */
const toldEnd = (diagram: Resting): number =>
  withFollowers(diagram, (diagram.concept.scripted ? null : playedSpan(diagram))?.endMs ?? Infinity);

/** Where `time="end"` opens. A story that would play forever ends once its last action or note has had its effect. */
export function endingOf(diagram: Resting): number {
  const { children, story, savedMs } = diagram;
  const endMs = toldEnd(diagram);
  // A reader's action has ended the story of a saved run, so only the saved moment is known to show its result.
  if (savedMs !== undefined) return endMs < Infinity && story.recipe.actions.every(isWritten) ? endMs : savedMs;
  if (endMs < Infinity) return endMs;

  const after = (ms: number): number => ms + faultSeconds.step * paceOf(diagram, ms);
  return Math.max(
    scenarioOf(diagram)?.stillMs ?? 0,
    ...story.recipe.actions.flatMap(({ action, timeMs }) =>
      action === 'pace' || timeMs === Infinity ? [] : after(timeMs),
    ),
    ...children.notes.map(({ fromMs, untilMs }) => Math.min(after(fromMs), untilMs - 0.001)),
  );
}

/** The moment that follows from the markup alone, without a search. It ignores reading steps. */
export function toldMoment(diagram: Resting): number {
  const { concept, settings, savedMs } = diagram;
  if (opensAtEnd(settings)) return endingOf(diagram);
  if (savedMs !== undefined) return askedTime(settings) ?? savedMs;

  const timeMs = writtenTime(diagram, 'time');
  // With `auto-pace`, `time` is where the story opens. On another tag, or with `paused`, it picks the moment to show.
  const isPicked = timeMs !== undefined && (!hasAutoPace(diagram) || settings.get('paused') === true);
  const isTold = (playedSpan(diagram)?.endMs ?? Infinity) < Infinity;
  if (!isPicked && (isTold || concept.scripted?.hasState(settings.values))) return toldEnd(diagram);
  return Math.min(timeMs ?? scenarioOf(diagram)?.stillMs ?? 0, runEnd(diagram));
}

/** The author's actions. Empty if the story has only captions, and null if it comes from the scenario. */
function ownActions(diagram: Resting): readonly TimedAction[] | null {
  const { children, plan } = diagram;
  const hasScript = (scenarioOf(diagram)?.actions.length ?? 0) > 0;
  const actions = [...children.actions, ...(hasScript ? [] : plan.actions)].filter(({ action }) => action !== 'pace');
  if (actions.length === 0 && (hasScript || children.notes.length === 0)) return null;
  return actions.sort((a, b) => a.timeMs - b.timeMs);
}

/** The time with the lowest success rate. Ties go to a captioned moment, then the highest latency. */
function* worstMoment({ children, story }: Resting, fromMs: number, untilMs: number) {
  const run = startRun(story);
  const ranked = [];
  search: for (let sample = 1; sample <= samples; sample++) {
    const timeMs = Math.min(untilMs, Math.ceil(fromMs + ((untilMs - fromMs) * sample) / samples));
    do {
      if (!isQuick(run, untilMs)) break search;
      yield;
    } while (!run.runOn(timeMs, () => false));
    const { success, p99 } = story.concept.readouts(momentOf(story, run));
    if (typeof success !== 'number') continue;
    const isCaptioned = children.notes.some((note) => note.fromMs <= timeMs && timeMs < note.untilMs);
    ranked.push({ timeMs, success: Math.round(success / successStep), caption: +isCaptioned, p99: Number(p99 ?? 0) });
  }
  return ranked.sort((a, b) => a.success - b.success || b.caption - a.caption || b.p99 - a.p99)[0]?.timeMs;
}

/** Shortly into the first caption that follows the trigger, or else shortly after the trigger. */
function aftermath(diagram: Resting, actions: readonly TimedAction[], triggerMs: number): number {
  const { notes } = diagram.children;
  const note = notes.find(({ fromMs }) => fromMs >= triggerMs);
  const fromMs = note?.fromMs ?? triggerMs;
  const changes = [
    note?.untilMs ?? Infinity,
    ...actions.map(({ timeMs }) => timeMs),
    ...notes.map((each) => each.fromMs),
  ];
  const nextMs = Math.min(...changes.filter((ms) => ms > fromMs));
  return Math.min(fromMs + effectSeconds * paceOf(diagram, fromMs), (fromMs + nextMs) / 2);
}

/** The moment that best shows the effect of the author's own actions. Undefined if something else decides the moment. */
function* ownMoment(diagram: Resting): Generator<void, number | undefined> {
  const { concept, settings, story, savedMs } = diagram;
  const hasEnding = (storySpan(diagram)?.endMs ?? Infinity) < Infinity || concept.scripted?.hasState(settings.values);
  const actions = !hasEnding && savedMs === undefined && settings.textOf('time') === null && ownActions(diagram);
  if (!actions) return undefined;

  const endMs = storyLength(story);
  const trigger = actions.find((action) => roleOf(concept.model, action) === 'fault') ?? actions[0];
  if ((trigger?.timeMs ?? 0) >= endMs) return undefined;
  const worst = concept.measures?.['success'] && (yield* worstMoment(diagram, actions[0]?.timeMs ?? 0, endMs));
  return worst ?? (trigger && Math.min(endMs, aftermath(diagram, actions, trigger.timeMs)));
}

/** Finds the key moment. It yields only while it searches a run, after each short piece of that work. */
export function* findKeyMoment(diagram: Resting): Generator<void, number> {
  const { steps, plan, isScene } = diagram;
  const chosen = steps.findIndex(({ isStill }) => isStill);
  const stepMs = chosen >= 0 || isScene ? plan.steps.at(chosen)?.restMs : undefined;
  return stepMs ?? (yield* ownMoment(diagram)) ?? toldMoment(diagram);
}

/** For callers that cannot wait. Once `hasTime` is false, it gives up the search. */
export function keyMomentOf(diagram: Resting, hasTime = (): boolean => true): number {
  const search = findKeyMoment(diagram);
  do {
    const next = search.next();
    if (next.done) return next.value;
  } while (hasTime());
  return toldMoment(diagram);
}

/** The index of the reading step that tells of a moment. Its `picture`, `hide` and `follow` apply then. */
export function stepIndexAt({ steps, plan }: Pick<Resting, 'steps' | 'plan'>, timeMs: number): number {
  const planned = plan.steps.map((step, index) => ({ ...step, index }));
  const begun = planned.filter(({ atMs }) => atMs <= timeMs);
  const playing = begun.filter(({ untilMs }) => timeMs <= untilMs);
  // Of steps that start together, the one that stops first is read first.
  const current = playing.filter((step) => playing.every((other) => step.untilMs <= other.untilMs)).at(-1);
  const chosen = planned.find(({ index, restMs }) => steps[index]?.isStill && restMs === timeMs);
  return (chosen ?? current ?? begun.at(-1))?.index ?? 0;
}
