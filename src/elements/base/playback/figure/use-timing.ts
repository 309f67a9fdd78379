/** Finds the times of the visible run in slices. Only a diagram whose times may move loads this. */
import { settle } from '../../../../story/figure/settle.ts';
import { settleSaved } from '../../../../story/figure/settle-saved.ts';
import type { DiagramContext } from '../../context.ts';
import type { FigureSession } from './figure-session.ts';
import { moveRun } from './move-run.ts';
import { openEarly } from './open-early.ts';

/**
 * Returns true if the run has changed.
 *
 * @param playUntil - Called if the run may play up to a time meanwhile.
 */
export async function useTiming(
  context: DiagramContext,
  session: FigureSession,
  isWanted: () => boolean,
  playUntil: (ms: number) => void,
) {
  const { story, restored } = session;
  const knownMs = context.preferences.reduced ? undefined : await openEarly(session, isWanted);
  const isPlaying = knownMs !== undefined && isWanted();
  if (isPlaying) playUntil(knownMs);
  const { recipe } = await (restored
    ? settleSaved(session, story, isWanted)
    : settle(story, isWanted, isPlaying ? 'background' : undefined));
  return isWanted() && moveRun(context, session, story.recipe, recipe);
}
