/** The labels and formats of the readouts that stories name. */
import { overlapOf } from '../../models/cap-theorem/journal.ts';
import { capScenarios } from './stories/scenarios.ts';
import { keyShown } from '../../models/cap-theorem/service.ts';
import type { Fact } from '../../story/concept.ts';
import { asDelay, storyFacts, withDamage } from '../../story/story-facts.ts';
import type { CapMoment } from './cap-theorem.types.ts';
import {
  availableFact,
  conflictsFact,
  consistentFact,
  facts,
  latencyFact,
  lostFact,
  staleFact,
} from './cap-theorem.words.ts';

export const readoutFacts: { readonly [name: string]: (moment: CapMoment) => Fact } = {
  consistent: consistentFact,
  allAnswered: availableFact,
  overlap: ({ state, text }) => ({
    label: text('cap-theorem.in-both-sets'),
    value: String(overlapOf(state.journal.sets.get(keyShown(state)))?.length ?? '–'),
  }),
  staleReads: staleFact,
  conflicts: conflictsFact,
  lostWrites: lostFact,
};

export function shownFacts(moment: CapMoment): readonly Fact[] {
  const told = storyFacts(capScenarios, moment, readoutFacts);
  const lost = moment.state.stats.lostWrites > 0 ? [lostFact(moment)] : [];
  return told ? withDamage(moment, told, () => [asDelay(moment, latencyFact(moment)), ...lost]) : facts(moment);
}
