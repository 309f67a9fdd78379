/** A diagram prints its key moment, unless someone has acted on it or stopped it at another. */
import { isWritten } from '../../../story/run/timing.ts';
import type { StagedRecipe } from '../../../story/run/recipe.ts';
import { keyMomentOf, stepIndexAt } from '../../../story/still/key-moment.ts';
import { openingTime } from '../../../story/times.ts';
import type { Session } from './session.ts';

/** How long the search for the key moment may hold up printing, in ms. */
const searchBudgetMs = 2000;

const countAdded = ({ actions }: Pick<StagedRecipe, 'actions'>): number =>
  actions.filter((action) => !isWritten(action)).length;

/** A saved run that the page has opened is the author's story. Any other, such as that of a link, is the reader's. */
function isActedOn<Config extends object, State>(session: Session<Config, State>): boolean {
  const { run, restored, rest, touched, varied, steps } = session;
  if (restored ? rest.savedMs === undefined : touched || (varied && steps.length > 0)) return true;
  return countAdded(run) > countAdded(run.recipe);
}

/** Whether it stands where it would not have stopped by itself, or the reader has pressed Pause. */
function isStopped<Config extends object, State>(session: Session<Config, State>): boolean {
  const { clock, playhead, stepDriver, plan, rest } = session;
  if (clock.playing || playhead.waitingAt > 0 || rest.isOn || stepDriver.awaitsStep) return false;
  if (stepDriver.isPausedByReader) return true;

  const stops = plan.steps.flatMap(({ atMs, restMs, untilMs }) => [atMs, restMs, untilMs]);
  return (
    !clock.isAtEnding && ![0, openingTime(session), playhead.durationMs, ...stops].includes(playhead.destinationMs)
  );
}

/**
 * Goes to the key moment if the diagram should print it. Returns a function that goes back.
 *
 * @param isHiddenScene - Such a scene starts over when it is shown again, so it has no moment to keep.
 */
export function goToKeyMoment<Config extends object, State>(
  session: Session<Config, State>,
  isHiddenScene: boolean,
): (() => void) | undefined {
  const { stepDriver, playhead, clock, rest } = session;
  if (session.leader) return undefined;
  session.figure.finishRehearsal();
  if (!isHiddenScene && (isActedOn(session) || isStopped(session))) return undefined;

  const deadline = performance.now() + searchBudgetMs;
  const keyMs = session.guard(() => keyMomentOf(rest.diagram, () => performance.now() < deadline));
  if (keyMs === undefined) return undefined;

  // Unlike the clock's seek, this changes nothing about how playback goes on.
  const go = (ms: number): void => {
    const leftMs = playhead.destinationMs;
    if (ms === leftMs) return;
    void playhead.go(ms);
    playhead.emitSeek(leftMs);
  };
  const { destinationMs: fromMs, waitingAt } = playhead;
  const { index, isAhead } = stepDriver;
  const hasSteps = session.steps.length > 0;
  const playsStep = hasSteps && (clock.playing || isAhead || isHiddenScene);
  if (hasSteps) stepDriver.goTo(stepIndexAt(session, keyMs), false, true);
  go(keyMs);

  return () => {
    if (playsStep) return stepDriver.goTo(index, false);
    if (hasSteps) stepDriver.goTo(index, false, true);
    go(fromMs);
    playhead.waitingAt = waitingAt;
  };
}
