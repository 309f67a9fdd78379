/** Computes and draws a chart in one pass, without a DOM. */
import { BadAttribute } from '../../story/checks/bad-attribute.ts';
import { storyLength } from '../../story/story.ts';
import type { Poster, PosterRequest } from '../../story/plot/poster.ts';
import { problemWithValue } from '../../story/settings/allowed-values.ts';
import { WrittenSettings } from '../../story/settings/settings.ts';
import { own } from './chart.settings.ts';
import type { ChartSettings } from './chart.settings.ts';
import type { Chart } from './chart.ts';
import { createChart } from './create-chart.ts';
import { Sampler } from './sampler.ts';

/** Creates the chart that the attributes describe, without computing it. Rejects with `BadAttribute`. */
export async function readChart({
  stories,
  attributes,
  nowMs,
  text,
  figure,
}: Omit<PosterRequest, 'width'>): Promise<Chart> {
  const settings = new WrittenSettings(new Map(Object.entries(own)));
  for (const [name, value] of attributes) settings.writeText(name, value);
  const [bad] = settings.bad;
  if (bad)
    throw new BadAttribute(bad.attribute, problemWithValue(bad, settings.specs.get(bad.name)!, String(bad.used)));
  const ids = (attributes.get('for') ?? '').trim().split(/[\s,]+/);
  const subjects = stories.map(async (story, at) => ({
    id: ids[at] ?? '',
    label: String(story.recipe.settings['label'] || (ids[at] ?? '')),
    story,
    figure,
    endMs: Math.max(figure?.endMs ?? storyLength(story), nowMs),
    measures: story.concept.measures ?? {},
    targets: await story.concept.forSystem?.targets?.(),
  }));
  return createChart(await Promise.all(subjects), settings.values as ChartSettings, text);
}

export async function drawPoster(request: PosterRequest): Promise<Poster> {
  const { width, nowMs, stories } = request;
  const chart = await readChart(request);
  chart.work(() => true);
  const view = chart.view();
  const isStrip = request.figure !== undefined;
  const size = { width, height: chart.naturalHeight(width, isStrip), isStrip };
  const readouts = stories.map((story) => () => new Sampler(story).readAt(nowMs)!);
  return {
    drawing: view.draw(size, { timeMs: nowMs, isMoving: false, readouts }),
    summary: `${view.title}. ${view.summary} ${view.note}`.trim(),
  };
}
