/** Captions in stills and animations. No DOM. */
import type { Scenario } from '../../models/kernel/scenario.ts';
import { escapeMarkup } from '../../scene/flat/svg-text.ts';
import { wrap } from '../../scene/graph/wrap.ts';
import { colour } from '../../scene/palette.ts';
import type { Concept, Moment } from '../concept.ts';
import { captionText } from '../figure/captions.ts';
import { loadConditions } from '../figure/conditions.ts';
import type { Rehearsal } from '../figure/rehearse.ts';
import { withBand } from './still.ts';
import type { StillLook } from './still.ts';
import type { Caption } from '../markup/timed-children.ts';
import type { StringId } from '../languages/words.ts';
import { noteAt, noteText } from '../text/scenario-captions.ts';

/** The caption of a moment, or an empty string. */
export type CaptionAt<State> = (moment: Moment<State>) => string;

interface CaptionSources<State> {
  readonly scenario: Scenario<StringId> | undefined;
  /** The author's. */
  readonly notes: readonly Caption[];
  /** The text of one of them, which may depend on the moment. */
  readonly textOf: (note: Caption, moment: Moment<State>) => string;
  /** Null unless the diagram is a figure. */
  readonly rehearsal: Rehearsal<State> | null;
}

/** Picks captions as a live diagram does: a figure's, or the author's note, or the scenario's, for as long as it is true. */
export async function loadCaptions<Config extends object, State>(
  concept: Concept<Config, State>,
  { scenario, notes, textOf, rehearsal }: CaptionSources<State>,
): Promise<CaptionAt<State>> {
  const [panels, conditions] = await Promise.all([concept.panels?.(), loadConditions(concept)]);
  return (moment) => {
    const nowMs = moment.nowUs / 1000;
    const told = rehearsal?.captionAt(moment);
    if (rehearsal && (!told || told.builtIn)) return told?.text ?? '';
    const own = notes
      .filter(({ fromMs, untilMs, when }) => fromMs <= nowMs && nowMs < untilMs && conditions.hold(when, moment))
      .at(-1);
    if (own) {
      const text = textOf(own, moment);
      return rehearsal ? captionText({ ...own, text }, moment, concept.nodes(moment.state)) : text;
    }
    const note = noteAt(scenario, (panels ?? concept).captions, moment);
    return note ? noteText(note, moment) : '';
  };
}

const FONT_SIZE = 15;
/** An image that can grow does so, rather than shrink its text further. */
const SMALLEST_SIZE = 13;
const LINE_HEIGHT = 1.35;
const MARGIN = 16;
/** The text shrinks until it covers no more than this fraction of the image. */
const LARGEST_SHARE = 0.35;

/**
 * Adds a caption below the picture.
 *
 * @param others - The other captions of an animation. Space is reserved for the longest, so that the picture does not jump.
 */
export function withCaption(look: StillLook, caption: string, others: readonly string[] = []): StillLook {
  const all = [caption, ...others].filter(Boolean);
  if (all.length === 0) return look;
  const { width, height } = look.size.laid;
  const linesOf = (text: string, size: number): string[] => wrap(text, width - 2 * MARGIN, size).text.split('\n');
  const heightAt = (size: number): number =>
    Math.ceil((Math.max(...all.map((text) => linesOf(text, size).length)) + 1) * size * LINE_HEIGHT);
  let size = FONT_SIZE;
  while (size > (look.grows ? SMALLEST_SIZE : 1) && heightAt(size) > height * LARGEST_SHARE) size--;
  const lines = linesOf(caption, size).map(
    (line, row) =>
      `<text x="${width / 2}" y="${Math.round((row + 1) * size * LINE_HEIGHT)}" font-size="${size}" text-anchor="middle">${escapeMarkup(line)}</text>`,
  );
  const direction = look.rightToLeft ? ' direction="rtl"' : '';
  const markup = `<g fill="${colour(look.colours, 'text')}"${direction}>${lines.join('')}</g>`;
  return withBand(look, { height: heightAt(size), markup });
}
