/** What a diagram needs for conditional captions, their pace and a switch. Only diagrams that have them load it. */
import { conditionsOf } from '../../../../story/figure/conditions.ts';
import { rehearse } from '../../../../story/figure/rehearse.ts';
import { rehearsals } from '../../../../story/figure/rehearsals.ts';
import { isFigure } from '../../../../story/figure/span.ts';
import type { DiagramContext } from '../../context.ts';
import { toldRecipe } from './figure-session.ts';
import type { FigureSession } from './figure-session.ts';
import { prepareSwitch } from './live-switch.ts';

export async function prepareFigure(context: DiagramContext, session: FigureSession, isWanted: () => boolean) {
  const story = { ...session.story, recipe: toldRecipe(session) };
  const conditions = conditionsOf(story.concept);
  const switchView = await prepareSwitch(context, session);
  const rehearsal = isFigure(session) ? await rehearse(session, story, conditions, isWanted, rehearsals) : null;
  return { conditions, switchView, rehearsal };
}

export type PreparedFigure = Awaited<ReturnType<typeof prepareFigure>>;
