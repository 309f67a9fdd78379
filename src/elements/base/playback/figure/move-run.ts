import { isWritten } from '../../../../story/run/timing.ts';
import type { StagedRecipe } from '../../../../story/run/recipe.ts';
import { openingTime } from '../../../../story/times.ts';
import type { DiagramContext } from '../../context.ts';
import type { FigureSession } from './figure-session.ts';

/**
 * Moves the visible run to the times that a rehearsal has found. Returns true if the run has changed.
 *
 * @param written - The run's recipe before the rehearsal.
 */
export function moveRun(
  context: DiagramContext,
  session: FigureSession,
  written: StagedRecipe,
  recipe: StagedRecipe,
): boolean {
  const { run, restored, playhead, figure, leader } = session;
  figure.remember(written, recipe);
  // A reader who was quicker has ended the script.
  if (!recipe.timing || (!restored && session.yielded === 'all')) return false;

  const landmarks = () => [openingTime(session), figure.span?.openMs, figure.span?.endMs];
  const fromMs = playhead.destinationMs;
  const landmark = restored ? -1 : landmarks().indexOf(fromMs);
  const others = run.actions.filter((action) => !isWritten(action));
  const hasMore = others.length > recipe.actions.filter((action) => !isWritten(action)).length;
  run.restart(hasMore ? { ...recipe, actions: [...recipe.actions.filter(isWritten), ...others] } : recipe);
  if (leader && !restored) run.yieldWithLeader();
  context.changes.emit('restart');
  playhead.enter(leader?.playhead.destinationMs ?? landmarks()[landmark] ?? fromMs, fromMs);
  // A frame in the middle of the seek would show an earlier moment.
  if (figure.knownMs < Infinity) session.clock.deferIfFar(() => undefined);
  session.rest.update();
  return true;
}
