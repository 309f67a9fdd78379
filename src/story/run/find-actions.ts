/** Finds the actions of a `<ds-at>` in a run. A saved run does not record ids, and sliders may have changed its actions. */
import type { TimedAction } from '../../models/kernel/scenario.ts';
import type { Actions } from '../parameter.ts';

type Comparison = (action: TimedAction, written: TimedAction) => boolean;

const isSameCommand: Comparison = (action, written) =>
  action.action === written.action && action.target === written.target;
const keepsTime: Comparison = (action, written) => action.timeMs === written.timeMs;
const keepsArguments: Comparison = (action, written) => JSON.stringify(action.args) === JSON.stringify(written.args);
const isUnchanged: Comparison = (action, written) => keepsTime(action, written) && keepsArguments(action, written);
const isPartlyChanged: Comparison = (action, written) => keepsTime(action, written) || keepsArguments(action, written);

/**
 * The index of each of `own` in `actions`, or -1 if the run leaves it out.
 *
 * @param others - The author's other actions, which must not be mistaken for these.
 */
export function findActions(actions: Actions, own: readonly TimedAction[], others: readonly TimedAction[]): number[] {
  const taken = new Set<number>();

  /** The first of the author's actions that has the same name and target, passes the test, and is not taken yet. */
  function take(written: TimedAction, test: Comparison): number | undefined {
    const index = actions.findIndex(
      ({ by = 'scenario', ...action }, at) =>
        by === 'scenario' && !taken.has(at) && isSameCommand(action, written) && test(action, written),
    );
    taken.add(index);
    return index < 0 ? undefined : index;
  }

  for (const other of others) take(other, isUnchanged);
  return own.map((each) => take(each, isUnchanged) ?? take(each, isPartlyChanged) ?? take(each, isSameCommand) ?? -1);
}
