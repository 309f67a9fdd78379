/**
 * An attempt at a challenge, and the resulting run. Buttons act at fixed simulated times, so the outcome depends only
 * on what the reader chose and in which order, never on when.
 */
import type { Action } from '../../models/kernel/model.ts';
import type { SettingValue } from '../../models/kernel/settings.ts';
import { BadAttribute } from '../checks/bad-attribute.ts';
import type { Parameter } from '../parameter.ts';
import { withValue } from '../run/parameters.ts';
import { paceAt } from '../run/run.ts';
import type { Story } from '../story.ts';
import { advice } from './goal.ts';
import { scenarioFor } from '../../models/kernel/scenario.ts';
import { settleWritten } from '../figure/settle.ts';

/** One of the challenge's buttons. */
export interface Move {
  readonly label: string;
  readonly commands: readonly Action[];
  /** In a reading step, the button's own turn. */
  readonly turnMs?: number;
  /** In a reading step, it discards the earlier moves. */
  readonly isAlternative?: boolean;
}

interface Choice {
  readonly parameter: Parameter;
  readonly value: SettingValue;
  /** The author's value, which the slider does not offer. It holds only until the reader moves the slider. */
  readonly isUnoffered?: boolean;
}

export interface Attempt {
  /** Values that apply from the start of the run. A later one overrides an earlier one. */
  readonly choices: readonly Choice[];
  /** In the order in which they were made. */
  readonly moves: readonly Move[];
}

/** Combinations are played only up to this many attempts. Three buttons and four moves make 120. */
export const maxAttempts = 200;

export const untouched: Attempt = { choices: [], moves: [] };

/** Times in simulated ms. */
export interface Rules {
  /** Where the diagram opens, and where a replay begins. */
  readonly openMs: number;
  /** When the first move is made. */
  readonly startMs: number;
  /** How long the run continues after each move. 0 if the challenge is judged at a fixed time. */
  readonly turnMs: number;
  /** Where the run ends before any move. */
  readonly endMs: number;
}

/** Default length of a turn, in seconds of playback at speed 1. */
const turnSeconds = 4;

/**
 * @param written - The challenge's attributes, 0 if absent.
 * @param diagram - The diagram's `time`, and the end of its story.
 * @throws `BadAttribute` if there is no time to judge at, or the diagram opens after it.
 */
export function rulesOf(
  written: { readonly time: number; readonly turn: number },
  { openMs, endMs }: { readonly openMs: number; readonly endMs: number },
  { concept, recipe }: Story,
): Rules {
  const { time, turn } = written;
  if (time > 0 && turn > 0) throw new BadAttribute('turn', advice('challenge.error.time-and-turn'));
  if (time > 0 && time <= openMs) throw new BadAttribute('time', advice('challenge.error.too-early', { time: openMs }));
  if (time > 0) return { openMs, startMs: openMs, turnMs: 0, endMs: time };
  if (!Number.isFinite(endMs)) throw new BadAttribute('time', advice('challenge.error.missing-time'));
  const pace = paceAt(endMs, concept.pace, scenarioFor(concept, recipe), recipe.actions);
  return { openMs: Math.min(openMs, endMs), startMs: endMs, turnMs: turn || turnSeconds * pace, endMs };
}

/** The moment at which an attempt is judged. */
export const endOf = ({ moves }: Attempt, { endMs, turnMs }: Rules): number => endMs + moves.length * turnMs;

export const withChoices = (authored: Story, { choices }: Attempt): Story =>
  choices
    .filter(({ isUnoffered }) => !isUnoffered)
    .reduce((varied, { parameter, value }) => withValue(varied, parameter, value), authored);

/** A choice may move the events that the story waits for. A move does not, like any action of a reader. */
export const settledWithChoices = (authored: Story, attempt: Attempt): Promise<Story> =>
  settleWritten(withChoices(authored, attempt));

/** Targets may still be display names. */
export function withMoves(story: Story, attempt: Attempt, { startMs, turnMs }: Rules): Story {
  // Just after the previous turn ends, so that a run paused there does not include the move.
  const made = attempt.moves.flatMap(({ commands }, turn) =>
    commands.map((command) => ({ ...command, timeMs: startMs + turn * turnMs + 0.001, by: 'script' as const })),
  );
  return { ...story, recipe: { ...story.recipe, actions: [...story.recipe.actions, ...made] } };
}
