/** Commands that affect only the view, not the system: play, pause, reset, seek, step and look. */
import type { Action, Plain } from '../../models/kernel/model.ts';
import { parseDuration } from '../../models/kernel/grammar.ts';
import type { MessageId } from '../text/message.ts';

/** The time, count or pace argument of a view command. */
export const valueOf = ({ target, args }: Action): Plain | undefined =>
  target ?? args?.['time'] ?? args?.['n'] ?? args?.['value'];

export const timeOf = (value: Plain | undefined): number =>
  typeof value === 'number' ? value : (parseDuration(String(value ?? '')).value ?? NaN);

/** The error in a view command, or null if it is valid. */
export function viewProblem(command: Action): MessageId | null {
  const value = valueOf(command);
  switch (command.action) {
    case 'seek':
      return timeOf(value) >= 0 ? null : 'command.invalid-seek';
    case 'step':
      return Number.isInteger(Number(value ?? 1)) && Math.abs(Number(value ?? 1)) <= 1000
        ? null
        : 'command.invalid-step';
    case 'pace':
      return Number(value) > 0 && Number(value) <= 1e6 ? null : 'command.invalid-pace';
    default:
      return null;
  }
}
