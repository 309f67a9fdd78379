/** Runs the commands that affect only the view, not the system. */
import type { Action, ActionResult } from '../../../models/kernel/model.ts';
import { viewCommands } from '../../../story/markup/commands.ts';
import { timeOf, valueOf, viewProblem } from '../../../story/markup/view-commands.ts';
import type { PlayedBy } from '../events.ts';
import type { Clock } from './clock.ts';
import type { FigureState } from './figure/figure.contract.ts';

export interface ViewControls {
  readonly clock: Clock;
  readonly figure?: Pick<FigureState, 'span'>;
  readonly looks: { ask(at: string, by: PlayedBy): void };
}

/** Runs a view command. Returns null if the action is not one. */
export function runViewCommand(
  { clock, looks, figure }: ViewControls,
  command: Action,
  by: PlayedBy,
): ActionResult | null {
  const { action } = command;
  if (!viewCommands.includes(action)) return null;
  const reason = viewProblem(command);
  if (reason !== null) return { ok: false, reason };
  if (action === 'play') clock.play(by);
  else if (action === 'pause') clock.pause(by);
  else if (action === 'reset') {
    clock.reset();
    if (figure?.span) void clock.seek(figure.span.openMs);
  } else if (action === 'seek') void clock.seek(timeOf(valueOf(command)), undefined, by === 'user');
  else if (action === 'step') clock.step(Number(valueOf(command) ?? 1), by);
  else if (action === 'look') looks.ask(command.target ?? '', by);
  return { ok: true };
}

/** Runs commands in order, each after any seek started by the previous ones. */
export function inTurn(view: ViewControls, commands: readonly Action[], obey: (command: Action) => void): void {
  for (const [at, command] of commands.entries()) {
    // A leading seek or reset supersedes the pending seek.
    if (at === 0 && (command.action === 'seek' || command.action === 'reset')) obey(command);
    else view.clock.afterSeek(() => obey(command));
  }
}
