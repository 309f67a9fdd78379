/** The source of a built-in figure, by name. */
import { diagramSlugs } from '../story/markup/tags.ts';
import { writeSource } from '../story/source/write-source.ts';
import { openTag } from './source/diagram.ts';
import { builtInConcept } from './source/page.ts';

export interface BuiltInFigure {
  readonly slug: string;
  /** Absent for the element's introduction. */
  readonly scenario?: string;
}

export const fullName = ({ slug, scenario = 'intro' }: BuiltInFigure): string => `${slug}/${scenario}`;

export async function builtInFigures(): Promise<BuiltInFigure[]> {
  const concepts = await Promise.all(diagramSlugs.map(builtInConcept));
  return diagramSlugs.flatMap((slug, at) =>
    [...concepts[at]!.scenarios].flatMap(([scenario, { figure }]) =>
      figure ? { slug, scenario } : scenario === 'intro' ? { slug } : [],
    ),
  );
}

export async function sourceOf({ slug, scenario }: BuiltInFigure): Promise<string> {
  const diagram = await openTag(await builtInConcept(slug), `ds-${slug}`, scenario);
  return writeSource(diagram, diagram.story, { tag: `ds-${slug}` });
}
