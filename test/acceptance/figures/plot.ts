/** What a figure must show in its first ten seconds, from the notes that its file marks with `data-plot`. */
import { readFile } from 'node:fs/promises';
import type { Diagram } from '../../../src/document/source/diagram.ts';
import { findFigures } from '../../../src/document/source/figures.ts';
import { conditionsOf } from '../../../src/story/figure/conditions.ts';
import { parseEach } from '../../../src/story/markup/timed-children.ts';
import { conceptOf } from '../../golden.ts';
import type { Plot, Stories } from '../ten-seconds/watch.ts';
import { sharedFigure } from './support.ts';

/**
 * The oracle checks every caption that is shown, so a caption on screen proves that its event has happened.
 *
 * @param figure - The markup that has the marks. For a built-in figure, that is its file.
 */
export async function markedPlot(diagram: Diagram, figure = diagram.figure): Promise<Plot> {
  const { concept, rehearsal } = diagram;
  const conditions = conditionsOf(concept);
  const marks = figure.children.map(({ element }) => element.getAttribute('data-plot'));
  const marked = (mark: string) => {
    const [note, another] = parseEach(figure.children).flatMap(({ notes }, at) => (marks[at] === mark ? notes : []));
    if (!note || another) throw new Error(`Exactly one <ds-note> needs data-plot="${mark}".`);
    return note;
  };
  const shows =
    ({ fromMs, when }: ReturnType<typeof marked>): Plot['event'] =>
    (moment) => {
      const shown = rehearsal!.captionAt(moment);
      return shown?.fromMs === fromMs && shown.when === when;
    };
  const event = marked('event');
  return {
    working: (moment) => !conditions.hold(event.when, moment),
    event: shows(event),
    consequence: shows(marked('consequence')),
  };
}

/** Scenarios that take their captions from another figure's file. */
const borrowed: Record<string, string> = {
  'virtual-nodes': 'virtual-nodes-crash',
  'path-routing': 'path-based-routing',
};

export async function plotOf(slug: string, name: string): Promise<Plot> {
  // A scenario may share the file of another.
  const file = borrowed[name] ?? (await conceptOf(slug)).scenarios.get(name)!.figure!.id.split('.').at(-1);
  const source = await readFile(new URL(`../../../src/elements/${slug}/figures/${file}.html`, import.meta.url), 'utf8');
  const marked = async () => markedPlot(await sharedFigure(slug, name), findFigures(source).figures[0]!);
  if (source.includes('data-plot=')) return marked();
  const { stories } = (await import(`../ten-seconds/plots/${slug}.ts`)) as { stories: Stories };
  return stories.figures?.[name] ?? marked();
}
