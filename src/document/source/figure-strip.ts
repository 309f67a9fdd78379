/** Draws the chart or sequence diagram of a built-in figure. */
import { BadAttribute } from '../../story/checks/bad-attribute.ts';
import { chosenReadouts } from '../../story/figure/readouts.ts';
import { namedFigure, stripSpan } from '../../story/figure/span.ts';
import { fetchWords } from '../../story/text/languages.ts';
import { shows } from '../../story/picture/layers.ts';
import type { Enclosing } from '../../story/plot/poster.ts';
import { translator } from '../../story/text/strings.ts';
import type { Diagram } from './diagram.ts';
import type { FoundView } from './figures.ts';

export const drawers = {
  chart: () => import('../../elements/chart/chart.poster.ts'),
  sequence: () => import('../../elements/sequence/sequence.poster.ts'),
};

/** What a chart or sequence diagram inside the diagram needs to know, if that is a figure that ends. */
export function enclosingOf(diagram: Diagram): Enclosing | undefined {
  const span = stripSpan(diagram, diagram.span);
  const readouts = chosenReadouts(diagram, diagram.story.text) ?? [];
  return span && { ...span, readouts, marks: diagram.rehearsal?.marksIn(span) ?? [] };
}

/** Draws `own`, or else the built-in strip. Null if it is hidden or replaced. The error if an edit has defeated it. */
export async function drawStrip(diagram: Diagram, width: number, nowMs: number, own?: FoundView) {
  const { story, figure, settings } = diagram;
  const strip = own ?? namedFigure(diagram)?.strip;
  const isReplaced = !own && figure.element.querySelector('ds-chart,ds-sequence,[slot=strip]') !== null;
  if (!strip || isReplaced || !shows({ settings: settings.values }, 'strip')) return null;
  const [{ drawPoster }] = await Promise.all([drawers[strip.slug](), fetchWords(figure.language, strip.slug)]);
  const attributes = own?.attributes ?? new Map(Object.entries(namedFigure(diagram)!.strip!.attributes));
  const text = translator(figure.language, story.text.wording);
  const request = { stories: [story], attributes, width, nowMs, text, figure: enclosingOf(diagram) };
  return drawPoster(request).catch((error: unknown) => {
    if (error instanceof BadAttribute) return error;
    throw error;
  });
}
