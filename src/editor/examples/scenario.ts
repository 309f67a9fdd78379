/** A built-in figure as editable source. It needs the models, so it is loaded on demand. */
import { builtInFigures, fullName, sourceOf } from '../../cli/figure-source.ts';

export async function textOfScenario(slug: string, scenario: string): Promise<string | undefined> {
  const figure = builtInFigures.find((each) => fullName(each) === `${slug}/${scenario}`);
  return figure && sourceOf(figure);
}
