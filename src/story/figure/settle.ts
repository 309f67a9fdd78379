/** Plays a story on hidden runs to find when each awaited event comes, and gives its actions ordinary times. */
import { exactMs } from '../../models/kernel/grammar.ts';
import type { TimedAction, Wait } from '../../models/kernel/timed.ts';
import { momentOf } from '../moment.ts';
import type { Recipe } from '../run/recipe.ts';
import type { Run } from '../run/run.ts';
import type { Priority } from '../run/slices.ts';
import { workInSlices } from '../run/sliced-work.ts';
import { isWritten, movedAction, onClock, unsettled } from '../run/timing.ts';
import type { Delay, Waits } from '../run/timing.ts';
import { startRun, startWithIds } from '../story.ts';
import type { Story } from '../story.ts';
import { compare, conditionsIn } from '../text/comparisons.ts';
import { conditionsOf, nextTestMs } from './conditions.ts';
import type { Conditions } from './conditions.ts';
import { setAt } from '../../models/kernel/scenario.ts';
import { attributeOf } from '../../models/kernel/settings.ts';
import { rehearseFault } from '../fault/rehearse.ts';

/** A wait gives up after this much simulated time, or this many events. Neither depends on the device. */
const longestMs = 3_600_000;
const mostEvents = 50_000;
/** The events from the start of the run, beyond which nothing is awaited. */
const mostInAll = 500_000;

const tracks = ['builtIn', 'own'] as const;
type Track = (typeof tracks)[number];

function tracksOf(actions: Recipe['actions'], waits: Waits): (Track | null)[] {
  const left = tracks.flatMap((track) => waits.actions[track].map((action) => ({ ...action, track })));
  return actions.map((each) => {
    if (!isWritten(each) || each.isFault) return null;
    if (each.when) return 'own';
    const at = left.findIndex(({ action, timeMs }) => action === each.action && timeMs === each.timeMs);
    if (at >= 0) return left.splice(at, 1)[0]!.track;
    return waits.switched.some(({ action }) => action === each.action) ? 'builtIn' : 'own';
  });
}

/** By time. The commands of one `<ds-at>` share a wait. */
const inOrder = (waits: readonly (Partial<Wait> & { readonly timeMs: number })[]): Wait[] =>
  [
    ...new Map(
      waits.flatMap(({ timeMs, when, postpones }) =>
        when ? [[`${timeMs} ${when}`, { timeMs, when, postpones }]] : [],
      ),
    ).values(),
  ].sort((a, b) => a.timeMs - b.timeMs);

/** The settings that a wait can postpone, by attribute. */
export const momentsOf = ({ settings }: Pick<Story['concept'], 'settings'>): Map<string, string> =>
  new Map(
    Object.entries(settings).flatMap(([name, spec]) =>
      spec.kind === 'duration' && spec.change === 'live' && name.endsWith('At')
        ? [[attributeOf(name, spec), name]]
        : [],
    ),
  );

/** Actions that move those settings. Unlike a changed setting, they leave the written value for the next settling. */
function postponements(moments: Map<string, string>, { settings }: Recipe, delays: readonly Delay[]): TimedAction[] {
  return [...moments].flatMap(([attribute, name]) => {
    const writtenMs = Number(settings[name]);
    const ms = onClock(
      writtenMs,
      delays.filter(({ postpones }) => postpones === attribute),
    );
    return ms > writtenMs ? setAt(0, name, ms > longestMs ? 'never' : ms) : [];
  });
}

function* waitFor<Config extends object, State>(
  wait: Wait,
  fromMs: number,
  story: Story<Config, State>,
  conditions: Conditions<State>,
): Generator<void, Delay> {
  const run: Run<Config, State> = startRun(story);
  function* reaches(ms: number): Generator<void, boolean> {
    do yield;
    while (!run.runOn(ms, () => false) && run.timeline.handled < mostInAll);
    return run.timeline.handled < mostInAll;
  }
  let hasArrived = yield* reaches(fromMs);
  const lastEvent = run.timeline.handled + mostEvents;
  for (let tests = 0; hasArrived; tests++) {
    if (conditions.hold(wait.when, momentOf(story, run))) return { ...wait, delayMs: exactMs(run.nowMs - fromMs) };
    if (run.timeline.handled >= lastEvent || run.nowMs >= exactMs(fromMs + longestMs)) break;
    hasArrived = yield* reaches(Math.min(nextTestMs(run, fromMs, tests), fromMs + longestMs));
  }
  const moment = momentOf(story, run);
  const condition = conditionsIn(wait.when).find((each) => !conditions.test(each, moment)) ?? wait.when;
  const reading = compare(condition, conditions.measure(moment));
  const actual = 'holds' in reading && { actual: `${reading.name}=${reading.actual ?? 'none'}` };
  return { ...wait, delayMs: 0, missed: { fromMs, untilMs: Math.max(fromMs, run.nowMs), condition, ...actual } };
}

/**
 * Yields after each short piece of work. The result has no `timing` if the written times already are those on the clock.
 *
 * @param story - With ids as targets. It may have been settled before, for other settings.
 */
function* settling<Config extends object, State>(story: Story<Config, State>): Generator<void, Story<Config, State>> {
  const recipe = unsettled(story.recipe);
  const { waits } = recipe;
  if (!waits) return story;
  const conditions = conditionsOf(story.concept);
  const fault = waits.fault && (yield* rehearseFault({ ...story, recipe } as Story));
  const written = fault?.actions ?? recipe.actions;
  const trackAt = tracksOf(recipe.actions, waits);
  const pending = { builtIn: inOrder(waits.builtIn), own: inOrder([...waits.own, ...written]) };
  const delays = { builtIn: [] as Delay[], own: [] as Delay[] };
  const known = (...underway: Delay[]): Recipe['actions'] => [
    ...written.flatMap((action, at) => {
      const track = trackAt[at];
      if (!track) return action;
      return action.timeMs < (pending[track][0]?.timeMs ?? Infinity) ? movedAction(action, delays[track]) : [];
    }),
    ...postponements(momentsOf(story.concept), recipe, [...delays.builtIn, ...delays.own, ...underway]),
  ];

  while (pending.builtIn.length + pending.own.length > 0) {
    const next = [];
    for (const track of tracks)
      for (const wait of pending[track].slice(0, 1)) {
        const soFar = { ...story, recipe: { ...recipe, actions: known({ ...wait, delayMs: longestMs + 1 }) } };
        const fromMs = onClock(wait.timeMs, delays[track]);
        const delay = yield* waitFor(wait, fromMs, soFar, conditions);
        next.push({ track, delay, endMs: delay.missed ? Infinity : fromMs + delay.delayMs });
      }
    // The actions that the earlier wait releases may change the other's event.
    const { track, delay } = next.reduce((a, b) => (b.endMs < a.endMs ? b : a));
    delays[track].push(delay);
    pending[track].shift();
  }
  const isOnTime = [...delays.builtIn, ...delays.own].every(({ delayMs, missed }) => !delayMs && !missed);
  if (isOnTime && !fault && !written.some(({ when }) => when)) return { ...story, recipe };

  const timing = { ...delays, written: recipe.actions, ...(fault && { fault: fault.times }) };
  return { ...story, recipe: { ...recipe, actions: known(), timing } };
}

/** `settling`, in slices. Returns the story as it is once the result is no longer wanted. */
export async function settle<Config extends object, State>(
  story: Story<Config, State>,
  isWanted?: () => boolean,
  priority?: Priority,
): Promise<Story<Config, State>> {
  if (!story.recipe.waits) return story;
  return (await workInSlices(settling(story), { isWanted, priority })) ?? story;
}

/** As `settle`, for a story whose targets may still be display names. */
export const settleWritten = async (story: Story): Promise<Story> =>
  story.recipe.waits ? settle({ ...story, recipe: startWithIds(story).recipe }) : story;

/** For callers that slice their own work. Each call of the result continues it, and returns undefined until it is done. */
export function settler(story: Story): (hasTime: () => boolean) => Story | undefined {
  const work = settling(story);
  return (hasTime) => {
    for (;;) {
      const next = work.next();
      if (next.done) return next.value;
      if (!hasTime()) return undefined;
    }
  };
}

/** For callers that cannot wait, however long it takes. */
export const settleAtOnce = (story: Story): Story => settler(story)(() => true)!;
