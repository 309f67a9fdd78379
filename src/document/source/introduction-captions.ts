/** The captions that an introduction shows, with the times at which a `<ds-note>` rewords them. */
import { conditionsOf } from '../../story/figure/conditions.ts';
import { isFigure } from '../../story/figure/span.ts';
import type { Caption } from '../../story/markup/timed-children.ts';
import { momentOf } from '../../story/moment.ts';
import { scenarioOf } from '../../story/settings/resolved-settings.ts';
import { startRun } from '../../story/story.ts';
import { chooseCaption } from '../../story/text/choose-caption.ts';
import { conditionOf, storyCaptions } from '../../story/text/story-captions.ts';
import { withoutIsolates } from '../../story/text/without-isolates.ts';
import { advance } from './advance.ts';
import type { Diagram } from './diagram.ts';

export interface BuiltInCaption {
  /** In whole ms. A note with this `time` replaces it. */
  readonly fromMs: number;
  /** A moment at which it is shown. */
  readonly shownMs: number;
  readonly text: string;
  /** The note also needs this condition, or the sentence would come back in the next beat. */
  readonly when?: string;
}

/** A caption may have a condition, so the run is inspected this many times between two starts. */
const inspections = 24;

export const playsIntroduction = (diagram: Diagram): boolean => diagram.span !== null && !isFigure(diagram);

/**
 * What readers see at each of these times, which must be in order.
 *
 * @param notes - The author's notes, which edit the built-in captions.
 */
export async function captionsAt(diagram: Diagram, times: readonly number[], notes: readonly Caption[]) {
  const { concept, story } = diagram;
  const conditions = conditionsOf(concept);
  const run = startRun(story);
  const captions = storyCaptions(run.scenario, { notes });

  return times.flatMap((ms) => {
    advance(run, ms);
    const moment = momentOf(story, run, diagram);
    const caption = chooseCaption(captions, conditions, moment, concept.nodes(moment.state));
    return caption ? { ms, caption } : [];
  });
}

/** As `captionsAt`, throughout the part of the story that plays. */
export function captionsShown(diagram: Diagram, notes: readonly Caption[]) {
  const { openMs, endMs: untilMs } = diagram.span!;
  const starts = [...(scenarioOf(diagram)?.notes ?? []), ...notes].map(({ fromMs }) => fromMs);
  // With `until="never"`, nothing is added after the last start.
  const endMs = untilMs < Infinity ? untilMs : Math.max(openMs, ...starts) + 1;
  const bounds = [...new Set([openMs, ...starts.filter((ms) => openMs < ms && ms < endMs)])].sort((a, b) => a - b);

  const times = bounds.flatMap((fromMs, at) => {
    const stepMs = ((bounds[at + 1] ?? endMs) - fromMs) / inspections;
    return Array.from({ length: inspections }, (_, step) => fromMs + (step + 0.5) * stepMs);
  });
  return captionsAt(diagram, [...times, endMs], notes);
}

/** The earlier caption, with the condition that its note needs to replace this one too. Undefined if no note does. */
async function joined(diagram: Diagram, caption: BuiltInCaption, earlier?: BuiltInCaption) {
  if (caption.text !== earlier?.text) return undefined;

  const conditional = (scenarioOf(diagram)?.notes ?? [])
    .filter(({ fromMs, text }) => Math.round(fromMs) === earlier.fromMs && diagram.concept.captions?.[text])
    .map((note) => ({ ...earlier, when: conditionOf(note) }));
  for (const candidate of [earlier, ...conditional]) {
    const shown = await captionsAt(diagram, [earlier.shownMs, caption.shownMs], [{ ...candidate, untilMs: Infinity }]);
    if (shown.every((each) => !each.caption.builtIn)) return candidate;
  }
  return undefined;
}

/**
 * In order. One note replaces all the captions that start together, so the one that is shown longest stands for them. A
 * sentence that lasts through several beats is listed once.
 */
export async function introductionCaptions(diagram: Diagram): Promise<BuiltInCaption[]> {
  if (!playsIntroduction(diagram)) return [];

  const shown = (await captionsShown(diagram, [])).map(({ ms, caption }): BuiltInCaption => ({
    fromMs: Math.round(caption.fromMs),
    shownMs: ms,
    text: withoutIsolates(caption.text),
  }));
  const countOf = ({ fromMs, text }: BuiltInCaption): number =>
    shown.filter((each) => each.fromMs === fromMs && each.text === text).length;

  const byStart = [...new Set(shown.map(({ fromMs }) => fromMs))]
    .sort((a, b) => a - b)
    .map((fromMs) => shown.filter((each) => each.fromMs === fromMs).sort((a, b) => countOf(b) - countOf(a))[0]!);

  const listed: BuiltInCaption[] = [];
  for (const caption of byStart) {
    const both = await joined(diagram, caption, listed.at(-1));
    if (both) listed.pop();
    listed.push(both ?? caption);
  }
  return listed;
}
