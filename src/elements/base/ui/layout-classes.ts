/** The classes that tell the style sheets which layout a diagram has, and which parts of its frame are hidden. */
import type { ViewModel } from '../view-model.ts';

/** Whether `hide` gives the bar's row to the picture. Reading steps keep it for their own scrubber. */
const hasNoBar = ({ lesson, compact, noControls }: ViewModel): boolean =>
  !noControls && !compact && !lesson.shows('controls') && !lesson.hasSteps;

/** Whether the play button stands alone in a corner. */
export const hasFloatingPlay = (view: ViewModel): boolean => view.noControls || hasNoBar(view);

export function layoutClasses(view: ViewModel): string {
  const { lesson } = view;
  const classes = {
    rtl: view.rightToLeft,
    compact: view.compact,
    unboxed: view.unboxed,
    carded: view.allowsCards,
    figure: view.story.isFigure,
    storied: lesson.hasStory,
    'with-strip': lesson.hasStrip,
    'strip-only': !lesson.shows('picture'),
    'no-readouts': !lesson.shows('readouts'),
    'no-captions': !lesson.shows('captions'),
    'no-bar': hasNoBar(view),
  };
  return Object.entries(classes)
    .flatMap(([name, isOn]) => (isOn ? name : []))
    .join(' ');
}
