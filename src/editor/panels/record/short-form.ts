/** Writes what a reader has done to a healthy system as a value of `fault`. */
import { mostFaultSteps } from '../../../models/kernel/fault-story.ts';
import type { TimedAction } from '../../../models/kernel/timed.ts';
import { commandText } from '../../../story/markup/write-markup.ts';

/** Faults, and changes to the set of nodes. A request or a dropped message depends on its moment, which `fault` lacks. */
const breaking =
  /^(?:crash|cut|freeze|slow|wipe|skew|fail|fail-probe|expire-cert|strip-context|flush|surge|scale|drain|(?:add|remove)(?:-member)?)$/;
const repairing = /^(?:recover|heal|thaw|repair|promote|rejoin|fence|rotate-cert)$/;

export const breaks = ({ action }: TimedAction): boolean => breaking.test(action);
const repairs = ({ action }: TimedAction): boolean => repairing.test(action);

/** A repair gets a step of its own even if no time has passed, because its fault would otherwise never show. */
const isSameStep = (before: TimedAction, next: TimedAction): boolean =>
  before.timeMs === next.timeMs && repairs(before) === repairs(next);

/** Undefined if `fault` cannot say all of the actions. */
export function shortForm(actions: readonly TimedAction[]): string | undefined {
  const [first] = actions;
  if (!first || !breaks(first) || !actions.every((each) => breaks(each) || repairs(each))) return undefined;

  const steps: TimedAction[][] = [];
  for (const action of actions) {
    const step = steps.at(-1);
    if (step && isSameStep(step[0]!, action)) step.push(action);
    else steps.push([action]);
  }

  if (steps.length > mostFaultSteps) return undefined;
  return steps.map((step) => step.map(commandText).join('; ')).join(' then ');
}
