/** The chart that `image --chart` puts below a diagram's picture. */
import { readChart } from '../../elements/chart/chart.poster.ts';
import { Sampler } from '../../elements/chart/sampler.ts';
import type { Moment } from '../../story/concept.ts';
import { fetchWords } from '../../story/text/languages.ts';
import { group } from '../../story/plot/shapes.ts';
import type { Band, StillLook } from '../../story/still/still.ts';
import type { Diagram } from '../../document/source/diagram.ts';
import type { Page } from '../../document/source/page.ts';
import { diagramsOf } from './views.ts';
import { margin, shapeText } from '../../document/still/bands.ts';

/**
 * Uses the page's first `<ds-chart>` that plots the diagram, or else the default chart. Returns the band for
 * any moment of the diagram up to `untilMs`.
 */
export async function chartBand(
  diagram: Diagram,
  page: Page,
  { size, colours }: StillLook,
  untilMs: number,
): Promise<(moment: Moment<unknown>) => Band> {
  const { figure, story } = diagram;
  const view = page.views.find((each) => each.slug === 'chart' && diagramsOf(each, page.figures).includes(figure));
  const figures = view ? diagramsOf(view, page.figures) : [figure];
  const stories = figures.flatMap((each) => page.diagrams.get(each)?.story ?? []);
  await fetchWords(figure.language, 'chart');
  const attributes = view?.attributes ?? new Map<string, string>();
  const chart = await readChart({ stories, attributes, nowMs: untilMs, text: story.text });
  chart.work(() => true);
  const plot = chart.view();
  const width = size.laid.width - 2 * margin;
  const plotSize = { width, height: chart.naturalHeight(width, false), isStrip: false };

  /** Only the chart's other diagrams need a run of their own. */
  let samplers: (Sampler | null)[] = [];
  let lastMs = Infinity;
  return (moment) => {
    const timeMs = moment.nowUs / 1000;
    // A sampler cannot seek backwards.
    if (timeMs < lastMs) samplers = stories.map((each) => (each === story ? null : new Sampler(each)));
    lastMs = timeMs;
    const readouts = samplers.map((sampler) => () => sampler?.readAt(timeMs) ?? story.concept.readouts(moment));
    const { shapes, height } = plot.draw(plotSize, { timeMs, isMoving: false, readouts });
    const markup = shapeText(group(shapes, { transform: `translate(${margin} 0)` }), colours);
    return { height: Math.ceil(height) + margin / 2, markup };
  };
}
