/** Takes a command of `fault` in a rehearsal, and finds out which nodes it means. */
import type { TimedAction } from '../../models/kernel/timed.ts';
import { viewCommands } from '../markup/commands.ts';
import type { Story, StoryRun } from '../story.ts';

export interface Strike {
  readonly action: TimedAction;
  /** The same action for each further node that its target names. */
  readonly further: readonly TimedAction[];
  /** The targets for a repair. */
  readonly victims: readonly (string | undefined)[];
}

function targetsOf({ concept }: Story, run: StoryRun, command: TimedAction, earlier: readonly Strike[]) {
  const { action, target, undoes } = command;
  if (undoes !== undefined) return earlier[undoes]!.victims;

  const isOnNodes = target !== undefined && /^(?:crash|freeze|slow|fail|recover|thaw)$/.test(action);
  const named = isOnNodes ? concept.nodesNamed?.(run.timeline.state, target) : undefined;
  return named?.length ? named : [target];
}

/** Pictures and sentences know nodes by id, and a role may mean another node a moment later. */
function take({ concept }: Story, run: StoryRun, command: TimedAction) {
  const { timeMs: _, undoes: __, ...action } = command;
  const events = viewCommands.includes(action.action) ? [] : run.act(action, 'scenario').events;
  const [hit, another] = events.filter(({ type }) => type === `fault.${action.action}`);
  const { target } = action;
  const node = target !== undefined && hit?.node && !hit.data['link'] && !another ? hit.node : undefined;

  // A random choice uses up a random number, and a part of a system may stand for several replicas.
  const isKept = !node || target === 'random' || concept.forSystem;
  const isChosen = target === 'random' || target === 'busiest';
  return {
    taken: isKept ? command : { ...command, target: node },
    victim: isKept && !isChosen ? target : (node ?? target),
  };
}

/** @param earlier - Those of the earlier steps. A repair goes to the nodes that its fault has hit. */
export function strike(story: Story, run: StoryRun, command: TimedAction, earlier: readonly Strike[]): Strike {
  const timed = { ...command, timeMs: run.nowMs };
  const results = targetsOf(story, run, command, earlier).map((target) =>
    take(story, run, target === undefined ? timed : { ...timed, target }),
  );

  const [action, ...further] = results.map(({ taken }) => taken);
  return { action: action!, further, victims: results.map(({ victim }) => victim) };
}
