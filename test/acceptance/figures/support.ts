/** Opens figures as the command line does, in each position of their switch. */
import type { Diagram } from '../../../src/document/source/diagram.ts';
import { withWaits } from '../../../src/document/source/diagram.ts';
import { readPage } from '../../../src/document/source/page.ts';
import { FakeMachine } from '../../../src/cli/testing.ts';
import { conditionsOf } from '../../../src/story/figure/conditions.ts';
import { rehearse } from '../../../src/story/figure/rehearse.ts';
import { loadSwitch } from '../../../src/story/figure/switch.ts';
import { conceptOf } from '../../golden.ts';

export const figureNames = async (slug: string): Promise<string[]> =>
  [...(await conceptOf(slug)).scenarios].flatMap(([name, { figure }]) => (figure ? name : []));

export const tagOf = (slug: string, name: string, attributes = '', children = ''): string =>
  `<ds-${slug} scenario="${name}" ${attributes}>${children}</ds-${slug}>`;

/** The first diagram in some markup. */
export async function open(markup: string): Promise<Diagram> {
  const page = await readPage('page.html', new FakeMachine({ 'page.html': markup }));
  const [diagram] = page.diagrams.values();
  if (!diagram) throw new Error(page.problems.map(({ text }) => text).join('\n'));
  return diagram;
}

const sharedFigures = new Map<string, Promise<Diagram>>();

/** A built-in figure without any edit. Many tests look at each, so a process settles and rehearses it only once. */
export function sharedFigure(slug: string, name: string): Promise<Diagram> {
  const markup = tagOf(slug, name);
  if (!sharedFigures.has(markup)) sharedFigures.set(markup, open(markup));
  return sharedFigures.get(markup)!;
}

const switched = new WeakMap<Diagram, Promise<Diagram>>();

/** The diagram in each position, starting with the one that it opens on. */
export async function positionsOf(diagram: Diagram): Promise<[Diagram, Diagram]> {
  if (!switched.has(diagram)) switched.set(diagram, otherPositionOf(diagram));
  return [diagram, await switched.get(diagram)!];
}

async function otherPositionOf(diagram: Diagram): Promise<Diagram> {
  const { story, recipe } = diagram;
  const control = (await loadSwitch(diagram, {
    ...story,
    recipe: { ...story.recipe, actions: recipe.actions, timing: undefined },
  }))!;
  const opening = control.positionIn(story.recipe);
  if (opening < 0 || control.labels) throw new Error('The switch must be off or on.');
  const varied = await withWaits(diagram, control.vary(story, 1 - opening));
  const other = varied.story;
  if (control.positionIn(other.recipe) !== 1 - opening) throw new Error('The switch does not stay in position.');
  const rehearsal = await rehearse(diagram, other, conditionsOf(diagram.concept));
  return { ...varied, rehearsal, story: { ...other, recipe: { ...other.recipe, paces: rehearsal.paces } } };
}
