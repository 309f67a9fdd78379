/** The captions of a built-in scenario. */
import type { Scenario, ScenarioNote } from '../../models/kernel/scenario.ts';
import type { Moment, Panels } from '../concept.ts';
import type { StringId } from '../languages/words.ts';

/** The last of the notes for this time whose condition holds. */
export function noteAt<State>(
  scenario: Scenario<StringId> | undefined,
  conditions: Panels<Moment<State>>['captions'],
  moment: Moment<State>,
): ScenarioNote<StringId> | undefined {
  const nowMs = moment.nowUs / 1000;
  return scenario?.notes
    ?.filter(
      ({ fromMs, untilMs, text, names }) =>
        fromMs <= nowMs && nowMs < untilMs && (conditions?.[text]?.(moment, names) ?? true),
    )
    .at(-1);
}

/** A note in the reader's language, with the author's names. */
export const noteText = (
  note: ScenarioNote<StringId>,
  { text, name }: Pick<Moment<unknown>, 'text' | 'name'>,
): string =>
  text(note.text, Object.fromEntries(Object.entries(note.names ?? {}).map(([place, id]) => [place, name(id)])));
