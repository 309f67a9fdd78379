/** What a live diagram shows, in a form that the code of the `image` command can draw again. */
import type { Diagram } from '../../preview/story-lines.ts';
import { readColours } from '../../elements/base/style/tokens.ts';
import type { StepView } from '../../story/moment.ts';
import { askedPicture } from '../../story/picture/choose-picture.ts';

/** Whether an action, a switch or a slider has made the run differ from the text. */
export function differsFromText({ engine }: Diagram): boolean {
  const { touched, varied, restored, run } = engine.session;
  // An action on a follower reaches its leader as a script's.
  return touched || varied || restored || run.actions.length > run.recipe.actions.length;
}

export async function shownBy(diagram: Diagram) {
  await diagram.ready;
  const { currentTime: timeMs, engine, shadowRoot } = diagram;
  const { scheme: theme, rightToLeft } = engine.view;
  const { figure, concept, moment, step } = engine.session;
  const { openMs = 0, endMs = diagram.duration } = figure.span ?? {};
  const colours = readColours(shadowRoot!.querySelector('.root')!, theme);
  // Markup of the run as it is, if the text would give another, or needs a file.
  const copy =
    differsFromText(diagram) || diagram.getAttribute('src') ? await engine.runExport.toHtml(false, false) : '';
  // A slider may have changed these, and a copy has no reading steps.
  const { hide, follow, trail } = moment.settings as StepView;
  const view: StepView = { ...step, picture: askedPicture(concept, moment) ?? 'auto', hide, follow, trail };
  const look = { theme, colours, lang: engine.context.language.tag, dir: rightToLeft ? 'rtl' : 'ltr' };
  // A script that has ended is best shown whole.
  return { timeMs, look, copy, view, isUnderway: openMs < timeMs && (timeMs < endMs || !concept.scripted) };
}

export type Shown = Awaited<ReturnType<typeof shownBy>>;
