/** Writes the run of a permalink into a tag. It simulates nothing, because a link may ask for a week of traffic. */
import { reasonOf } from '../../document/errors.ts';
import { prepare } from '../../document/source/diagram.ts';
import type { AnyConcept, Prepared } from '../../document/source/diagram.ts';
import { findFigures } from '../../document/source/figures.ts';
import { attributeOf } from '../../models/kernel/settings.ts';
import type { SettingValues } from '../../story/concept.ts';
import { commandsLine, duration, settingText } from '../../story/markup/write-markup.ts';
import type { Recipe, StagedRecipe } from '../../story/run/recipe.ts';
import { readSnapshot } from '../../story/run/read-snapshot.ts';
import { recipeInAddress } from '../../story/run/snapshot.ts';
import { markupOf } from './written-tag.ts';
import type { WrittenTag } from './written-tag.ts';

/** A story may be a draft that does not parse. */
function read(written: WrittenTag, concept: AnyConcept): Prepared {
  const [figure] = findFigures(markupOf(written)).figures;
  return figure ? prepare(figure, concept) : read({ ...written, lines: [] }, concept);
}

/** Sets the attributes that differ. Returns false if the scenario still overrides one, as it does a boolean. */
function writeSettings(written: WrittenTag, concept: AnyConcept, values: SettingValues): boolean {
  const differing = () => {
    const { settings } = read(written, concept);
    return [...settings.specs].filter(
      ([name, { change }]) =>
        (change !== 'view' || /^(?:picture|names)$/.test(name)) && String(settings.get(name)) !== String(values[name]),
    );
  };
  written.attributes.set('scenario', String(values['scenario']));
  for (const [name, spec] of differing()) {
    const value = values[name]!;
    if (name === concept.children?.setting) written.lines.unshift(...concept.children.markup(String(value)));
    else written.attributes.set(attributeOf(name, spec), value === true ? '' : settingText(value, spec));
  }
  return differing().length === 0;
}

/** The saved actions that the markup lacks, and whether the run has all that the markup has. */
function compare(saved: Recipe['actions'], { actions, waits }: StagedRecipe) {
  const left = [...actions];
  const missing = saved.filter(({ action, timeMs, by }) => {
    // A wait moves the actions after it.
    const isMovable = waits && by === 'scenario';
    const at = left.findIndex(
      (each) => each.action === action && (isMovable || Math.abs(each.timeMs - timeMs) < 0.001),
    );
    if (at >= 0) left.splice(at, 1);
    return at < 0;
  });
  return { missing, isContained: left.every(({ when }) => when) };
}

/** Adds the run's moment, and the settings and actions that the tag does not have yet. */
export async function addSavedRun(written: WrittenTag, concept: AnyConcept, code: string): Promise<void> {
  const readRun = () => {
    const { specs, values } = read(written, concept).settings;
    return readSnapshot(recipeInAddress(`ds-figure=${code}`, 'figure'), written.tag, specs, values, concept);
  };
  try {
    // A run saves neither its names nor its picture, which come from its scenario.
    written.attributes.set('scenario', readRun().recipe.scenario || 'default');
  } catch (error) {
    written.problems.push(`The saved run in the link was left out: ${reasonOf(error)}`);
    return;
  }
  const saved = readRun();
  const { actions, seed } = saved.recipe;
  const values = { ...saved.recipe.settings, seed };
  const compared = (lines = written.lines) => compare(actions, read({ ...written, lines }, concept).recipe);
  written.attributes.set('time', duration(saved.timeMs));
  // Markup cannot take an action away from a scenario.
  const isWritten =
    (writeSettings(written, concept, values) && compared([]).isContained) ||
    writeSettings(written, concept, { ...values, ...(await concept.spellOut?.(values)), scenario: 'none' });
  const { missing, isContained } = compared();
  written.lines.push(...missing.map((action) => commandsLine([action])));
  if (saved.timeMs > read(written, concept).endMs) written.attributes.set('until', duration(saved.timeMs));
  if (!isWritten || !isContained || saved.skipped.length > 0 || saved.revision !== (concept.model.revision ?? 1))
    written.problems.push('This may play differently from the run that was saved in the link.');
}
