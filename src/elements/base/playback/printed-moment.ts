/** Chooses the moment that a diagram prints if the reader is not looking at it. It is the moment of its still. */
import { ownKeyMoment } from '../../../story/still/key-moment.ts';
import type { Story } from '../../../story/story.ts';
import { openingTime } from '../../../story/times.ts';
import type { Session } from './session.ts';

/** How long the search for the key moment may hold up printing, in ms. */
const searchBudgetMs = 2000;

/** A figure, or a script with state, prints its ending even while it is in view, unless someone has paused it on another moment. */
export const printsEnding = <Config extends object, State>({
  figure,
  concept,
  settings,
  steps,
}: Session<Config, State>): boolean =>
  figure.isFigure || (steps.length === 0 && concept.scripted?.hasState(settings.values) === true);

function keyMoment<Config extends object, State>(session: Session<Config, State>): number {
  if (session.figure.isFigure) return openingTime(session, true);
  const deadline = performance.now() + searchBudgetMs;
  const own = session.guard(() => ownKeyMoment(session, session.story as Story, () => performance.now() < deadline));
  return own ?? openingTime(session, true);
}

/** The step with `data-ds-still`, or else a scene's last step, or else the step that tells of the key moment. */
function keyStep<Config extends object, State>(session: Session<Config, State>, isScene: boolean): number {
  const chosen = session.steps.findIndex(({ isStill }) => isStill);
  if (chosen >= 0) return chosen;
  const timeMs = isScene ? Infinity : keyMoment(session);
  return Math.max(0, session.plan.steps.filter(({ atMs }) => atMs <= timeMs).length - 1);
}

/**
 * Goes to the key moment, unless the reader, a script or a saved run has chosen a moment. Returns a function that goes
 * back.
 *
 * @param scene - A hidden scene starts over when it is shown again, so it has no moment to keep.
 */
export function goToKeyMoment<Config extends object, State>(
  session: Session<Config, State>,
  scene: 'hidden' | 'shown' | null,
): (() => void) | undefined {
  const { stepDriver, playhead, clock } = session;
  if (session.leader || session.restored) return undefined;
  session.figure.finishRehearsal();
  if (session.steps.length > 0) {
    const { index } = stepDriver;
    if (scene !== 'hidden' && (index > 0 || session.touched || session.varied)) return undefined;
    stepDriver.goTo(keyStep(session, scene !== null), false, true);
    return () => stepDriver.goTo(index, false);
  }
  const { destinationMs: fromMs, waitingAt } = playhead;
  const isUnderWay = clock.playing || waitingAt > 0;
  const isChosen = fromMs > (session.figure.span?.openMs ?? 0) && !(printsEnding(session) && isUnderWay);
  if (isChosen || session.touched) return undefined;
  void clock.seek(keyMoment(session));
  return () => {
    void clock.seek(fromMs);
    playhead.waitingAt = waitingAt;
  };
}
