/** Proves that a `<ds-challenge>` is lost by doing nothing and won by its solution, and compares its reasons with its losses. */
import type { NamedAttempt, Shortfall } from '../../../story/challenge/attempts.ts';
import { maxEvents, prove } from '../../../story/challenge/proof.ts';
import type { Reason } from '../../../story/challenge/reasons.ts';
import { BadAttribute } from '../../../story/checks/bad-attribute.ts';
import { asUntried, problemOf, problemOn } from '../../source/diagnostics.ts';
import type { SourceProblem } from '../../source/diagnostics.ts';
import type { Diagram } from '../../source/diagram.ts';
import type { SourceElement } from '../../source/elements.ts';
import { readChallenge } from './challenge.ts';
import type { Challenge } from './challenge.ts';
import { outcomesOf } from './outcomes.ts';
import type { Outcome } from './outcomes.ts';

const maxExamples = 3;

const quoted = ({ words }: NamedAttempt): string => `"${words.join(', ')}"`;

export const examplesOf = (attempts: readonly NamedAttempt[]): string =>
  attempts.slice(0, maxExamples).map(quoted).join(', ') + (attempts.length > maxExamples ? ' and others' : '');

/** Says what was tried, what was left out, and how to have it all tried. */
export function shortfallNote(why: NonNullable<Shortfall>, count: number, noun: 'attempts' | 'positions'): string {
  const cure = noun === 'attempts' ? 'Lower actions, or offer fewer values' : 'Offer fewer values or buttons';
  return {
    'too-long': `has a run of more than ${maxEvents / 1e6} million events, so checking stopped after ${count} ${noun}. Use an earlier time, or smaller values`,
    'too-many': `has too many ${noun} to check. ${count} were tried, including every value and button on its own. The other combinations were left out. ${cure}`,
    'too-fine': `has a slider with too many values to check. ${count} ${noun} were tried, across its whole range. The values between them, and combinations of controls, were left out. Give the slider a larger step`,
  }[why];
}

/** What is wrong with a reason, given all outcomes. The absence of something counts only if `isComplete`. */
function problemWith(
  reason: Reason,
  outcomes: readonly Outcome[],
  isComplete: boolean,
  maxMoves: number,
): string | null {
  const shown = outcomes.filter((outcome) => outcome.reason === reason);
  // A reader cannot take a move back, but can still move every slider.
  const winAfter = (lost: Outcome): Outcome | undefined =>
    outcomes.find(({ isWon, moves }) => isWon && lost.moves.every((move, at) => move === moves[at]));
  if (reason.isFinal) {
    const open = shown.find(winAfter);
    if (open)
      return `has data-ds-final, but is shown after ${quoted(open)}, and the reader can go on to win with ${quoted(winAfter(open)!)}. Remove data-ds-final, or narrow the reason`;
  }
  if (!isComplete) return null;
  if (shown.length === 0)
    return 'is a reason that is never shown. It fits no loss, or an earlier reason always fits too';
  const stuck = reason.isFinal ? undefined : shown.find((lost) => lost.moves.length < maxMoves && !winAfter(lost));
  return stuck
    ? `is shown after ${quoted(stuck)}, which can no longer be won. Give that attempt a reason with data-ds-final`
    : null;
}

async function notesOn(element: SourceElement, challenge: Challenge): Promise<SourceProblem[]> {
  if (challenge.reasons.length === 0)
    return [problemOn(element, 'has no reasons. Add <p slot="why" data-ds-when="…"> to tell readers why they lost')];
  const { outcomes, shortfall } = await outcomesOf(challenge);
  const notes = shortfall ? [asUntried(problemOn(element, shortfallNote(shortfall, outcomes.length, 'attempts')))] : [];
  const lost = outcomes.filter(({ isWon }) => !isWon);
  const bare = lost.filter(({ reason }) => !reason);
  if (bare.length > 0)
    notes.push(
      problemOn(
        element,
        `has no reason for ${bare.length} of ${lost.length} lost attempts: ${examplesOf(bare)}. List them with ds-elements attempts`,
      ),
    );
  for (const reason of challenge.reasons) {
    const problem = problemWith(reason, outcomes, !shortfall, challenge.maxMoves);
    if (problem) notes.push(problemOn(reason.element as SourceElement, problem));
  }
  return notes;
}

/** Rejects with the first error in the challenge's own attributes. */
export async function checkChallenge(element: SourceElement, diagram: Diagram): Promise<SourceProblem[]> {
  const challenge = await readChallenge(element, diagram);
  const { story, goal, rules, solution, problems } = challenge;
  if (problems.length > 0) return problems.map(problemOf);
  const [phrase] = await prove(story, goal, rules, solution);
  if (phrase) throw new BadAttribute('goal', phrase);
  try {
    return (await notesOn(element, challenge)).map((problem) => ({ ...problem, isNote: true }));
  } catch (error) {
    // A slider reports its own errors.
    if (error instanceof BadAttribute && error.attribute !== 'goal') return [];
    throw error;
  }
}
