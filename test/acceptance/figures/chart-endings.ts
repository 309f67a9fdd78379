/** Draws the chart of a figure at both endings. The second keeps the first as its previous run, as on a page. */
import type { Diagram } from '../../../src/document/source/diagram.ts';
import { enclosingOf } from '../../../src/document/source/figure-strip.ts';
import { own } from '../../../src/elements/chart/chart.settings.ts';
import type { ChartSettings } from '../../../src/elements/chart/chart.settings.ts';
import { figureHeight } from '../../../src/elements/chart/chart.ts';
import type { Chart } from '../../../src/elements/chart/chart.ts';
import { createChart } from '../../../src/elements/chart/create-chart.ts';
import { namedFigure } from '../../../src/story/figure/span.ts';
import { WrittenSettings } from '../../../src/story/settings/settings.ts';
import { assert } from '../../assert.ts';
import { chartDefects } from './chart-defects.ts';

/** Of a strip on screens of 360, 390 and 760 px. */
const widths = [296, 326, 696];

export async function chartEndings(positions: readonly Diagram[]) {
  const { slug, attributes } = namedFigure(positions[0]!)!.strip!;
  if (slug !== 'chart') return [];
  const settings = new WrittenSettings(new Map(Object.entries(own)));
  for (const [name, value] of Object.entries(attributes)) settings.writeText(name, value);
  const measures = positions[0]!.concept.measures!;
  let chart: Chart | null = null;
  return positions.flatMap((diagram) => {
    const { story } = diagram;
    const figure = enclosingOf(diagram)!;
    const subject = { id: '', label: '', story, figure, endMs: figure.endMs, measures, targets: undefined };
    chart = createChart([{ ...subject, cause: 'setting' }], settings.values as ChartSettings, story.text, chart);
    chart.work(() => true);
    const view = chart.view();
    const playhead = { timeMs: figure.endMs, isMoving: false, readouts: [] };
    const marks = figure.marks.map(({ text }) => text);
    return widths.map((width) => ({
      marks,
      drawing: view.draw({ width, height: figureHeight, isStrip: true }, playhead),
    }));
  });
}

export async function assertClearCharts(positions: readonly Diagram[]): Promise<void> {
  const defects = (await chartEndings(positions)).flatMap(({ drawing, marks }, at) =>
    chartDefects(drawing, marks).map(
      (defect) => `${at < widths.length ? '' : 'switched, '}at ${drawing.width} px, ${defect}`,
    ),
  );
  assert.equal(defects.join('\n'), '');
}
