/** The parts of a live diagram's story that exports need. */
import { loadCaptions } from '../../../story/still/captions.ts';
import type { CaptionAt } from '../../../story/still/captions.ts';
import { readTimedChildren } from '../children/child-elements.ts';
import type { Session } from '../playback/session.ts';

/** A `<ds-value>` in a note shows the value of each frame, not the one that is on screen. */
export function captionsOf<Config extends object, State>(
  host: Element,
  { concept, scenario }: Session<Config, State>,
): Promise<CaptionAt<State>> {
  const { notes } = readTimedChildren(host);
  return loadCaptions(
    concept,
    scenario,
    notes,
    (note, moment) => readTimedChildren(host, concept.readouts(moment)).notes[notes.indexOf(note)]?.text ?? '',
  );
}

/** Playback after the last action or caption, in s. */
const AFTERMATH_SECONDS = 8;

/** The end of the story. If it has none, or the reader went past it, a moment that shows the effect of the last action. */
export function endOfStory<Config extends object, State>(session: Session<Config, State>): number {
  const { run, storyMs, nowMs, children, scenario } = session;
  const after = (ms: number): number => ms + AFTERMATH_SECONDS * run.paceAt(ms);
  const hasEnd = Number.isFinite(storyMs);
  const actions = run.actions.filter(({ by }) => !hasEnd || by === 'user').map(({ timeMs }) => after(timeMs));
  const notes = [...children.notes, ...(scenario?.notes ?? [])].map(({ fromMs }) => after(fromMs));
  return Math.max(nowMs, ...actions, ...(hasEnd ? [storyMs] : [after(0), ...notes]));
}
