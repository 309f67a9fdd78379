/** What a diagram needs for conditional captions, their pace and a switch. Only diagrams that have them load it. */
import { BadAttribute } from '../../../story/checks/bad-attribute.ts';
import { loadConditions } from '../../../story/figure/conditions.ts';
import { rehearse } from '../../../story/figure/rehearse.ts';
import { isFigure } from '../../../story/figure/span.ts';
import type { FigureMarkup } from '../../../story/figure/span.ts';
import { loadSwitch } from '../../../story/figure/switch.ts';
import type { Recipe } from '../../../story/run/run.ts';
import type { Story } from '../../../story/story.ts';

/**
 * @param story - Of the current run.
 * @param written - The recipe that the markup describes.
 */
export async function prepareFigure(markup: FigureMarkup, story: Story, written: Recipe, isWanted: () => boolean) {
  const [conditions, control] = await Promise.all([
    loadConditions(story.concept),
    loadSwitch(markup, { ...story, recipe: written }).catch((error: unknown) => {
      if (error instanceof BadAttribute) return error;
      throw error;
    }),
  ]);
  const isBad = control instanceof BadAttribute;
  return {
    conditions,
    control: isBad ? null : control,
    // A built-in switch that does not fit the author's settings is just left out.
    faults: isBad && markup.children.question ? [control.phrase] : [],
    rehearsal: isFigure(markup) ? await rehearse(markup, story, conditions, isWanted) : null,
  };
}

export type PreparedFigure = Awaited<ReturnType<typeof prepareFigure>>;
