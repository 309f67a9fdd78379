/** A diagram's switch. An unedited figure knows its position, so the code that varies a run loads only for a press. */
import type { BadAttribute } from '../../../../story/checks/bad-attribute.ts';
import { reportBadChildren, reportMissingControls } from '../../../../story/checks/report-bad-input.ts';
import { namedFigure } from '../../../../story/figure/span.ts';
import type { Switch } from '../../../../story/figure/switch.ts';
import type { StringId } from '../../../../languages/words.ts';
import { isReadersRun } from '../authored.ts';
import type { DiagramContext } from '../../context.ts';
import { fire } from '../../events.ts';
import { loadPart } from '../../page/load-part.ts';
import { toldRecipe } from './figure-session.ts';
import type { FigureSession } from './figure-session.ts';
import type { SwitchView } from '../../view-model.ts';

/** Null if it has a mistake, or fails to load. */
async function load({ problems }: DiagramContext, session: FigureSession): Promise<Switch | null> {
  const targets = session.concept.forSystem?.targets;
  try {
    const [{ loadSwitch }] = await Promise.all([
      loadPart(() => import('../../../../story/figure/switch.ts')),
      targets && loadPart(targets),
    ]);
    reportMissingControls(problems, 'figure', null);
    return await loadSwitch(session, { ...session.story, recipe: session.recipe }, loadPart);
  } catch (error) {
    const { phrase } = error as Partial<BadAttribute>;
    if (!phrase) reportMissingControls(problems, 'figure', error);
    // A built-in switch that does not fit the author's settings is just left out.
    else if (session.children.question && !isReadersRun(session)) reportBadChildren(problems, [phrase], 'switch');
    return null;
  }
}

/** Returns a function that gives the switch as it is now, or null if there is none. */
export async function prepareSwitch(context: DiagramContext, session: FigureSession): Promise<() => SwitchView | null> {
  const { concept, settings, children } = session;
  const figure = namedFigure(session);
  const isEdited =
    'ownFaultMs' in settings.values || Object.keys(concept.settings).some((name) => settings.textOf(name) !== null);
  const isAsBuilt = figure && !children.question && !isEdited && !session.restored && !session.varied;
  context.problems.clear('switch');
  let control = isAsBuilt || !(figure ?? children.question ?? concept.scripted) ? null : await load(context, session);
  const prepare = async () => (control ??= await load(context, session));

  async function choose(position: number): Promise<void> {
    const loaded = control ?? (await prepare());
    if (!loaded) return;
    const [name, value] = loaded.parameter.write(session.recipe.settings, loaded.values[position]!);
    // A picture takes such a setting from the markup, and not from the run.
    if (session.settings.specs.get(name)?.change === 'view') session.markup.writeForReader(name, value);
    session.reader.choice = { name, vary: (story) => loaded.vary(story, position) };
    session.restartFor((saved) => loaded.positionIn(saved) === position);
    session.clock.replay('outcome');
    fire(context.host, 'ds-change', { name, value });
  }

  return () => {
    const position = control?.positionIn(toldRecipe(session)) ?? (isAsBuilt ? figure.question.position : -1);
    if (position < 0) return null;
    const label = control?.label ?? context.language.text(`${figure!.id}.question` as StringId);
    return { label, labels: control?.labels ?? null, position, choose, prepare };
  };
}
