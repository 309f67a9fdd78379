/** Gives times to the reading steps that name a message of a script, with `data-ds-message`. */
import type { TimedAction } from '../../models/kernel/scenario.ts';
import type { SettingValues } from '../concept.ts';
import type { Scripted } from '../scripted.ts';
import type { StepRequest } from './reading-plan.ts';

/**
 * Such a step plays from the end of the previous one until its message has arrived. If the message does not play, the
 * step keeps the times that it has, and a check reports it.
 *
 * @param actionsOf - All actions of the story, if it had only these steps.
 */
export function withMessageTimes(
  steps: readonly StepRequest[],
  scripted: Pick<Scripted<never>, 'stretchTo'>,
  settings: SettingValues,
  actionsOf: (steps: readonly StepRequest[]) => readonly TimedAction[],
): StepRequest[] {
  const placed: StepRequest[] = [];
  let afterMs = 0;
  for (const step of steps) {
    let { timeMs, untilMs } = step;
    if (step.message !== undefined) {
      const fromMs = timeMs === null ? afterMs : timeMs - 1000;
      // The step's own `choose` decides which messages follow.
      const actions = actionsOf([...placed, { ...step, timeMs: timeMs ?? Math.floor(afterMs / 1000 + 1) * 1000 }]);
      const found = scripted.stretchTo(settings, actions, step.message, fromMs);
      if ('texts' in found) {
        placed.push({ ...step, missing: found });
        continue;
      }
      timeMs = Math.min(timeMs ?? found.atMs, found.restMs);
      untilMs = found.restMs;
    }
    placed.push({ ...step, timeMs, untilMs });
    afterMs = untilMs ?? timeMs ?? afterMs;
  }
  return placed;
}
