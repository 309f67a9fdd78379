/** Stills of charts and sequence diagrams, drawn from the runs of the diagrams they belong to. */
import { colour, group, shape } from '../../story/plot/shapes.ts';
import { translator } from '../../story/text/strings.ts';
import { fetchWords } from '../../story/text/languages.ts';
import { portable } from '../../scene/flat/portable.ts';
import { defaults } from '../../scene/palette.ts';
import type { Drawn, DrawOptions } from '../../document/still/draw.ts';
import { margin, shapeText } from '../../document/still/bands.ts';
import { keyMoment } from '../../document/still/key-moment.ts';
import type { FoundFigure, FoundView } from '../../document/source/figures.ts';
import type { Diagram } from '../../document/source/diagram.ts';
import { drawers, enclosingOf } from '../../document/source/figure-strip.ts';
import { attachedProblem, attachedIds } from '../../story/checks/attached-for.ts';
import { BadAttribute } from '../../story/checks/bad-attribute.ts';
import { diagramOf, diagramWithId, isUndefined } from '../../story/markup/find-diagram.ts';
import { withoutIsolates } from '../../story/text/without-isolates.ts';
import { askedTime } from '../../story/settings/time.ts';

/** The diagrams listed in `for`, or else the enclosing one. Throws a message for the author. */
export function diagramsOf({ element }: FoundView, figures: readonly FoundFigure[]): FoundFigure[] {
  const written = element.getAttribute('for') ?? '';
  const links = attachedIds(written, element).map((id) => {
    const named = id === '' ? diagramOf(element) : diagramWithId(element, id);
    const figure = figures.find((each) => each.element === named);
    if (!figure && named && isUndefined(named) && !named.localName.startsWith('ds-'))
      throw new Error(
        `<${named.localName}> is not a built-in element. To run its code, name the file that defines it in --import`,
      );
    return { id, figure, ...(!figure && { problem: 'missing' as const }) };
  });
  const phrase = attachedProblem(element, written, links, Infinity);
  if (phrase) throw new BadAttribute('for', phrase);
  return links.map(({ figure }) => figure!);
}

/** Rejects with a message for the author. */
export async function drawView(
  view: FoundView,
  drawn: ReadonlyMap<FoundFigure, Diagram>,
  options: DrawOptions,
): Promise<Drawn> {
  const { slug, attributes, language } = view;
  const diagrams = diagramsOf(view, [...drawn.keys()]).map((figure) => drawn.get(figure)!);
  const stories = diagrams.map(({ story }) => story);
  const { drawPoster } = await drawers[slug]();
  await fetchWords(language, slug);
  const { width } = options;
  const request = {
    stories,
    attributes,
    figure: diagrams.length === 1 && diagrams[0]!.figure === view.parent ? enclosingOf(diagrams[0]!) : undefined,
    width: width - 2 * margin,
    nowMs: options.timeMs ?? keyMoment(diagrams[0]!, drawn.values()),
    isTimeless: options.timeMs === null && askedTime(diagrams[0]!.settings) === undefined,
    text: translator(language, stories[0]!.text.wording),
  };
  const { drawing, ...poster } = await drawPoster(request);
  const summary = withoutIsolates(poster.summary);
  const theme = attributes.get('theme')?.toLowerCase() ?? stories[0]!.recipe.settings['theme'];
  const height = Math.ceil(drawing.height) + margin;
  const box = { xmlns: 'http://www.w3.org/2000/svg', width, height, viewBox: `0 0 ${width} ${height}` };
  const root = shape('svg', { ...box, lang: language, 'font-family': 'Inter, system-ui, sans-serif' }, [
    shape('desc', {}, summary),
    shape('rect', { width, height, rx: 12, fill: colour('page') }),
    group(drawing.shapes, { transform: `translate(${margin} ${margin / 2})` }),
  ]);
  const colours = defaults(theme === 'light' || theme === 'dark' ? theme : options.theme);
  return { svg: portable(shapeText(root, colours)), width, height, summary };
}
