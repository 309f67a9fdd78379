/** Places the steps of a text in a script: at a message that they name, or on a branch that the reader picks. */
import type { TimedAction } from '../kernel/scenario.ts';
import { assignmentsAt } from './holdings.ts';
import { stateAfter, stepMs } from './model.ts';
import { choicesIn, loosely, optionNamed, optionsOf, takenIn } from './path.ts';
import { readScript } from './read.ts';
import { opening } from './script.ts';
import type { Branch, Script } from './script.ts';
import { valueText } from './values.ts';

/** A message has arrived this long after its step begins. */
export const arrivalMs = 0.6 * stepMs;

/** In ms of the run. */
export interface Stretch {
  readonly atMs: number;
  readonly restMs: number;
}

/** What can name the step of a row, or the opening: the text of a message or note, and each line of state. */
function textsOf(script: Script, at: number): string[] {
  const row = script.rows[at];
  const text = row?.kind === 'message' && row.fate ? `${row.text} (${row.fate})` : row?.text;
  const own = text && (row?.kind === 'message' || row?.kind === 'note') ? [text.replaceAll('\n', ' ')] : [];
  const values = script.keepsState ? assignmentsAt(script, at) : [];
  return [...own, ...values.map(({ value }) => `${value.name} = ${valueText(value)}`)];
}

/**
 * From the step after `afterMs` to the next message or note with this text, or with a text that contains it. An earlier
 * one plays on its own. Otherwise, the result says what the script does have.
 */
export function stretchTo(
  source: string,
  actions: readonly TimedAction[],
  name: string,
  afterMs: number,
): Stretch | { readonly isOnOtherBranch: boolean; readonly texts: readonly string[] } {
  const { script, path } = stateAfter(source, actions);
  const keyOf = (text: string): string => (script.keepsState ? loosely(text).replace(/ ?= ?/g, '=') : loosely(text));
  const rows = [opening, ...script.rows.keys()];
  const wanted = keyOf(name);
  const texts = rows.flatMap((row) => textsOf(script, row));
  const isExact = texts.some((text) => keyOf(text) === wanted);
  const fits = (row: number): boolean =>
    wanted !== '' &&
    textsOf(script, row).some((text) => (isExact ? keyOf(text) === wanted : keyOf(text).includes(wanted)));
  const steps = [opening, ...path].flatMap((row, step) => (fits(row) ? step : []));
  const next = Math.floor(afterMs / stepMs) + 1;
  const step = steps.find((each) => each >= next) ?? steps.at(-1);
  if (step === undefined) return { isOnOtherBranch: rows.some(fits), texts };
  return { atMs: Math.min(next, step) * stepMs, restMs: step * stepMs + arrivalMs };
}

/** Whether any choice of the script has this option. */
export function hasOption(source: string, target: string): boolean {
  const script = readScript(source);
  return choicesIn(script).some((row) => optionNamed(script, row, target) !== undefined);
}

export interface Detour extends Stretch {
  /** They follow the author's, and pick the branches. */
  readonly actions: readonly TimedAction[];
  /** Other messages play than without these actions. */
  readonly differs: boolean;
}

/**
 * A stretch of the script with other branches picked. It grows to include their blocks. Null if there is no such branch.
 *
 * @param targets - As for `choose`. Each means the first choice from the stretch on that has it, else the nearest one
 *   before, else one inside a branch that does not play.
 */
export function detourOf(
  source: string,
  authored: readonly TimedAction[],
  targets: readonly string[],
  { atMs, restMs }: Stretch,
): Detour | null {
  const before = stateAfter(source, authored);
  const { script } = before;
  const rowAt = (ms: number): number => before.path[Math.min(before.path.length, Math.floor(ms / stepMs)) - 1] ?? -1;
  const blockAt = (row: number) => (script.rows[row] as Branch).block;
  const actions: TimedAction[] = [];
  const picked: number[] = [];
  let state = before;
  for (const target of targets) {
    const offering = choicesIn(script).filter((row) => optionNamed(script, row, target) !== undefined);
    const played = offering.filter((row) => state.path.includes(row));
    const choice = played.find((row) => row >= rowAt(atMs)) ?? played.at(-1) ?? offering[0];
    if (choice === undefined) return null;
    const around = script.rows[choice]!.within.map((branch) => [blockAt(branch).branches[0]!, branch] as const);
    for (const [row, option] of [...around, [choice, optionNamed(script, choice, target)!] as const]) {
      const position = optionsOf(blockAt(row)).indexOf(option) + 1;
      const step = state.path.indexOf(row) + 1;
      if (position === 0 || (row !== choice && takenIn(blockAt(row), state.picks) === option)) continue;
      if (step === 0) return null;
      // After the choice has begun, and after the author's own picks in it.
      const times = authored.map(({ timeMs }) => timeMs).filter((ms) => Math.floor(ms / stepMs) === step);
      actions.push({ timeMs: Math.max(step * stepMs + 1, ...times), action: 'choose', target: String(position) });
      picked.push(row);
      state = stateAfter(source, [...authored, ...actions]);
    }
  }
  const { path } = state;
  const stepsUpTo = (last: number): number => path.filter((row) => row <= last).length;
  const first = Math.min(...picked);
  const rest = rowAt(restMs);
  const staysAtRest = path.includes(rest) && picked.every((row) => row < rest);
  const last = staysAtRest ? rest : Math.max(rest, ...picked.map((row) => blockAt(row).end));
  return {
    actions,
    atMs: rowAt(atMs) < first ? atMs : stepsUpTo(first) * stepMs,
    restMs: stepsUpTo(last) * stepMs + (staysAtRest ? restMs % stepMs : arrivalMs),
    differs: path.join() !== before.path.join(),
  };
}
