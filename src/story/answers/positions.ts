/** Plays every position of a step's controls on hidden runs, and finds the answer that each one gets. */
import { maxAttempts, withChoices } from '../challenge/attempt.ts';
import type { Attempt } from '../challenge/attempt.ts';
import { attemptsOf, valuesOf } from '../challenge/attempts.ts';
import type { NamedAttempt } from '../challenge/attempts.ts';
import { maxEvents, measuredOf } from '../challenge/proof.ts';
import { reasonFor } from '../challenge/reasons.ts';
import type { Reason } from '../challenge/reasons.ts';
import type { Measured } from '../checks/readout-conditions.ts';
import { viewCommands } from '../markup/commands.ts';
import { detourFor, isDetour } from '../markup/detour.ts';
import { settingText } from '../run/parameters.ts';
import { runInSlices } from '../run/slices.ts';
import { labelsIn } from '../slider/labels.ts';
import { startWithIds } from '../story.ts';
import { withIds } from '../text/node-ids.ts';
import type { Answers } from './answers.ts';

/** Enough to show that a button is right when it is used again. */
const maxMoves = 3;

interface Result {
  readonly measured: Measured;
  /** Why the system refused the last press, if it did. */
  readonly refusal: string | undefined;
}

export interface Position extends NamedAttempt, Result {
  readonly reason: Reason | undefined;
}

/** Presses as a reader does: where the step rests, and apart from the author's later actions. */
async function play({ planned, ...answers }: Answers, attempt: Attempt): Promise<Result | null> {
  const scenario = attempt.choices.find(({ parameter }) => parameter.name === 'scenario');
  const authored = scenario ? await answers.storyOfScenario?.(String(scenario.value)) : answers.story;
  if (!authored) return null;
  const story = withChoices(authored, attempt);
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
      const action = withIds(asked, concept.nodes(state), (id) => story.nameOf(id, state));
      const result = run.act(action, 'user', true);
      if (!result.ok) refusal = result.reason;
    }
    if (!(await runTo(run.nowMs + turnMs))) return null;
  }
  return { measured: await measuredOf(story, run), refusal };
}

/**
 * `isComplete` is false if it stopped at `maxAttempts`, or at a run that exceeds the event limit.
 *
 * @throws `BadAttribute` for a mistake in a slider.
 */
export async function positionsOf(answers: Answers): Promise<{ positions: Position[]; isComplete: boolean }> {
  // A pick of a branch starts the step again, so earlier presses do not count.
  const attempts = attemptsOf({ ...answers, maxMoves }).filter(({ moves }) =>
    moves.slice(1).every(({ commands }) => !isDetour(answers.story, commands)),
  );
  const positions: Position[] = [];
  for (const attempt of attempts.slice(0, maxAttempts)) {
    const result = await play(answers, attempt);
    if (!result) break;
    const reason = reasonFor(answers.reasons, answers.story, attempt, result.measured);
    positions.push({ ...attempt, ...result, reason });
  }
  return { positions, isComplete: positions.length === attempts.length };
}

/** What one slider shows at these positions, such as "Refuse" or "Retries 1–3". */
function sliderText({ story, controls }: Answers, at: number, positions: readonly Position[]): string {
  const slider = controls.sliders[at]!;
  const { parameter } = positions[0]!.choices[at]!;
  const values = valuesOf(story, slider, parameter);
  const chosen = positions.map(({ choices }) => values.indexOf(choices[at]!.value));
  const labels = labelsIn(slider.labels);
  const textAt = (index: number): string => labels[index] ?? settingText(parameter, values[index]!, story.text);
  const isInsideRun = (index: number): boolean =>
    labels.length === 0 && chosen.includes(index - 1) && chosen.includes(index + 1);
  const text = chosen
    .filter((index) => !isInsideRun(index))
    .map((index, at) => (at === 0 ? '' : isInsideRun(index - 1) ? '–' : ' / ') + textAt(index))
    .join('');
  // A label that is a word speaks for itself.
  return /^\p{L}/u.test(labels[0] ?? '') ? text : `${slider.label || slider.name} ${text}`;
}

/** For print: how a reader reaches an answer, in the words of the controls. Empty if no position has it. */
export function positionText(answers: Answers, positions: readonly Position[], reason: Reason): string {
  const own = positions.filter((position) => position.reason === reason);
  const [first] = own;
  if (!first) return '';
  // The values of several controls cannot be listed apart, since not every combination has this answer.
  const isSingle = first.choices.length + first.moves.length === 1;
  const listed = isSingle ? own.filter(({ moves }) => moves.length === first.moves.length) : [first];
  const presses = listed.map(({ moves }) => moves.map(({ label }) => label).join(' → '));
  const parts = first.choices.map((_, at) => sliderText(answers, at, listed));
  return [...parts, ...(first.moves.length > 0 ? [presses.join(' / ')] : [])].join(', ');
}
