/** Looks at the picture beside each scenario caption, without a DOM. */
import { freeSize } from '../../../src/scene/chart-view.ts';
import { layoutAt } from '../../../src/story/picture/breakpoints.ts';
import { pictureOf } from '../../../src/story/picture/picture-of.ts';
import { addDefaults, translator } from '../../../src/story/text/strings.ts';
import { conceptOf, momentOf, runOf } from '../../golden.ts';
import { cropped } from './cropped.ts';
import { defectsOf } from './label-defects.ts';
import { seenAt, stageAt, widths } from './moments.ts';
import type { AnyConcept, Seen } from './moments.ts';
import { onlyNodes } from '../../../src/story/text/names.ts';

/**
 * Samples each caption of a scenario at the given widths, up to 1.5 s of playback after it appears, or once it becomes
 * true.
 */
function* captionsOf(concept: AnyConcept, scenario: string, at: readonly number[]): Generator<Seen> {
  addDefaults('en', concept.strings);
  const text = translator('en');
  const { notes = [], seed = 1 } = concept.scenarios.get(scenario) ?? {};
  const run = runOf(concept, { scenario, seed: String(seed) });
  const last = (type: string) => run.timeline.last(type);
  for (const { fromMs, untilMs, text: key } of notes) {
    const pace = run.paceAt(fromMs);
    run.advance(fromMs + Math.min(1.5 * pace, (untilMs - fromMs) * 0.6), () => false);
    const holds = (): boolean => concept.captions?.[key]?.({ ...momentOf(concept, run), last }) !== false;
    const step = (untilMs - fromMs) / 10;
    while (!holds() && run.nowMs + step < untilMs) run.advance(run.nowMs + step, () => false);
    if (!holds()) continue;
    const { state } = run.timeline;
    const nameOf = onlyNodes((id) => concept.givenName?.(state, id, text) ?? concept.defaultName(id, text));
    for (const width of at) {
      const moment = { ...momentOf(concept, run), text, name: nameOf, last, tall: layoutAt(width) === 'phone' };
      const picture = pictureOf(concept, { ...moment, room: freeSize(stageAt(width)) });
      yield seenAt(picture, width, `${concept.slug} ${scenario}, ${Math.round(run.nowMs)} ms`);
    }
  }
}

const defectsDuring = (seen: Seen): readonly string[] => [
  ...cropped(seen.picture, seen.camera).map((id) => `${seen.where}: ${id} is cut off`),
  ...defectsOf(seen).map(({ kind, what }) => `${seen.where}: ${kind}: ${what}`),
];

/**
 * Lists the defects in every scenario of a concept. Rotates through the widths, or checks all of them if `thorough`.
 */
export async function allOutOfView(slug: string, thorough = false): Promise<readonly string[]> {
  const concept = await conceptOf(slug);
  const found: string[] = [];
  for (const [at, scenario] of [...concept.scenarios.keys()].entries())
    for (const seen of captionsOf(concept, scenario, thorough ? widths : [widths[at % widths.length]!]))
      found.push(...defectsDuring(seen));
  return found;
}
