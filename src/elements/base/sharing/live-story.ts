/** The parts of a live diagram's story that exports need. */
import type { Readouts } from '../../../story/concept.ts';
import { conditionsOf } from '../../../story/figure/conditions.ts';
import { rehearse } from '../../../story/figure/rehearse.ts';
import { withNotesForAnyRun } from '../../../story/settings/retelling.ts';
import type { TimedChildren } from '../../../story/markup/timed-children.ts';
import { loadCaptions } from '../../../story/still/captions.ts';
import type { FilmSource } from '../../../story/still/film.ts';
import { loadChosenFacts } from '../../../story/still/readouts.ts';
import { readTimedChildren } from '../children/child-elements.ts';
import type { Session } from '../playback/session.ts';
import { placedChildren } from '../../../story/markup/placed-children.ts';

/** Adds the diagram's captions, chosen readouts and paces. A figure that is far from view may not have its own yet. */
export async function withNarration<Config extends object, State>(
  source: Omit<FilmSource<Config, State>, 'captionAt'>,
  host: Element,
  session: Session<Config, State>,
): Promise<FilmSource<Config, State>> {
  const { concept, figure, story } = session;
  const { recipe } = source.story;
  const isRetold = session.markup.shown.children !== session.markup.authored.children;
  const childrenAt = (readouts?: Readouts): TimedChildren => {
    const written = readTimedChildren(host, readouts);
    return isRetold ? withNotesForAnyRun(written) : written;
  };
  const { notes } = placedChildren(childrenAt(), story.recipe.timing);
  const rehearsal = figure.isFigure ? await rehearse(session, story, conditionsOf(concept)) : null;
  const captionAt = await loadCaptions(source.story, {
    notes,
    // A `<ds-value>` in a note shows the value of each frame, not the one that is on screen.
    textOf: (note, moment) => childrenAt(concept.readouts(moment)).notes[notes.indexOf(note)]?.text ?? '',
    rehearsal,
    sharedEndMs: figure.sharedEndMs,
  });
  return {
    ...source,
    story: { ...source.story, recipe: { ...recipe, paces: rehearsal?.paces } },
    captionAt,
    factsAt: await loadChosenFacts(session, story),
  };
}

/** Playback after the last action or caption, in s. */
const AFTERMATH_SECONDS = 8;

/** The end of the story. If it has none, or the reader went past it, a moment that shows the effect of the last action. */
export function endOfStory<Config extends object, State>(session: Session<Config, State>): number {
  const { run, nowMs, children, scenario } = session;
  const storyMs = Math.min(session.storyMs, session.figure.span?.endMs ?? Infinity);
  // A choice has no aftermath, and the pace at a case that passes at once would give one of hours.
  if (session.concept.scripted) return Math.max(nowMs, storyMs);
  const after = (ms: number): number => ms + AFTERMATH_SECONDS * run.paceAt(ms);
  const hasEnd = Number.isFinite(storyMs);
  const actions = run.actions.filter(({ by }) => !hasEnd || by === 'user').map(({ timeMs }) => after(timeMs));
  const notes = [...children.notes, ...(scenario?.notes ?? [])].map(({ fromMs }) => after(fromMs));
  return Math.max(nowMs, ...actions, ...(hasEnd ? [storyMs] : [after(0), ...notes]));
}
