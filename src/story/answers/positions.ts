/** Plays every position of a step's controls on hidden runs, and finds the answer that each one gets. */
import { maxAttempts, settledWithChoices } from '../challenge/attempt.ts';
import type { Attempt, Move } from '../challenge/attempt.ts';
import { attemptsOf, openingOf } from '../challenge/attempts.ts';
import type { NamedAttempt, Shortfall } from '../challenge/attempts.ts';
import { maxEvents, measuredOf } from '../challenge/proof.ts';
import { reasonFor } from '../challenge/reasons.ts';
import type { Reason } from '../challenge/reasons.ts';
import type { MeasuredMoment } from '../checks/readout-conditions.ts';
import { viewCommands } from '../markup/commands.ts';
import { detourFor, isDetour } from '../markup/detour.ts';
import { runInSlices } from '../run/slices.ts';
import { withSteps } from '../run/telling.ts';
import { startWithIds } from '../story.ts';
import { withIds } from '../text/node-ids.ts';
import type { Answers } from './answers.ts';

/** Enough to show that a button is right when it is used again. */
export const maxMoves = 3;

interface Result {
  readonly measured: MeasuredMoment;
  /** Why the system refused the last press, if it did. */
  readonly refusal: string | undefined;
}

export interface Position extends NamedAttempt, Result {
  readonly reason: Reason | undefined;
}

/** Presses as a reader does: where the step rests, and apart from the author's later actions. */
export async function play({ planned, ...answers }: Answers, attempt: Attempt): Promise<Result | null> {
  const scenario = attempt.choices.find(({ parameter, isUnoffered }) => parameter.name === 'scenario' && !isUnoffered);
  const authored = scenario ? await answers.storyOfScenario?.(String(scenario.value)) : answers.story;
  if (!authored) return null;
  const story = await settledWithChoices(authored, attempt);
  const { concept } = story;
  const detour = detourFor(story, attempt.moves[0]?.commands ?? [], planned);
  const actions = [...story.recipe.actions, ...(detour?.actions ?? [])];
  const run = startWithIds({ ...story, recipe: { ...story.recipe, actions } });
  const runTo = (ms: number) => runInSlices(run, ms, () => run.timeline.handled < maxEvents);
  if (!(await runTo((detour ?? planned).restMs))) return null;
  let refusal: string | undefined;
  for (const { commands, turnMs = 0 } of attempt.moves.slice(detour ? 1 : 0)) {
    refusal = undefined;
    for (const command of commands.filter(({ action }) => !viewCommands.includes(action))) {
      const { state } = run.timeline;
      const defaults = concept.actions.find(({ action }) => action === command.action)?.defaults?.(state);
      const asked = defaults ? { ...command, args: { ...defaults, ...command.args } } : command;
      const action = withIds(asked, concept.nodes(state), story.nameOf.at(state));
      const result = run.act(action, 'user', withSteps(run.telling));
      if (!result.ok) refusal = result.reason;
    }
    if (!(await runTo(run.nowMs + turnMs))) return null;
  }
  return { measured: await measuredOf(story, run), refusal };
}

export interface Played {
  readonly positions: readonly Position[];
  readonly shortfall: Shortfall;
}

/** Whether a reader's device may play these positions to label the answers for print. */
export const fitsPage = (positions: readonly Attempt[]): boolean => positions.length <= maxAttempts;

/**
 * @param isOnPage - If there are too many positions for a page, plays only the opening one. Labels made from some of a
 * slider's values would end their ranges in the wrong place.
 * @throws `BadAttribute` for a mistake in a slider.
 */
export async function positionsOf(answers: Answers, isOnPage = false): Promise<Played> {
  const startsOver = ({ isAlternative, commands }: Move): boolean => isAlternative || isDetour(answers.story, commands);
  const offered = { ...answers, maxMoves, startsOver };
  const all = attemptsOf(offered);
  const { attempts, shortfall } =
    isOnPage && !fitsPage(all.attempts) ? { attempts: [openingOf(offered)], shortfall: null } : all;
  const positions: Position[] = [];
  for (const attempt of attempts) {
    const result = await play(answers, attempt);
    if (!result) return { positions, shortfall: 'too-long' };
    const reason = reasonFor(answers.reasons, answers.story, attempt, result.measured);
    positions.push({ ...attempt, ...result, reason });
  }
  return { positions, shortfall };
}
