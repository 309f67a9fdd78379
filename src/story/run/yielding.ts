/**
 * Finds the commands that a story drops when it yields to its reader, so that it never undoes or spoils their
 * experiment. `telling.ts` decides what an action ends.
 */
import type { Action, Command } from '../../models/kernel/model.ts';
import type { Addressed, NetworkState } from '../../models/kernel/network-state.ts';
import type { Scenario } from '../../models/kernel/scenario.ts';
import type { Concept, SettingValues } from '../concept.ts';
import { viewCommands } from '../markup/commands.ts';
import type { Telling, Yielding } from './telling.ts';
import { toMs, toUs } from './time.ts';
import { isWritten, onClock } from './timing.ts';
import type { Timing } from './timing.ts';
import { schedulingSettings } from '../settings/scheduling.ts';

/** What the rule reads from a run. */
interface Running {
  readonly scenario: Scenario | undefined;
  readonly settings: SettingValues;
  readonly telling: Telling;
  readonly recipe: { readonly timing?: Timing | undefined };
  readonly timeline: { readonly commands: readonly Command[]; readonly nowUs: number; readonly state: unknown };
}

type Told = Pick<Concept<object, unknown>, 'events' | 'protocol'>;

/** Whether a reader made this command, here or in a diagram that this one is synchronized with. */
export const isReaders = ({ by, isForReader }: Partial<Command>): boolean => by === 'user' || isForReader === true;

/** Whether an action only changes a setting. CAP's `choose` is one of those. */
export const isChoice = ({ action }: Action): boolean => /^(?:set|set-.+|choose)$/.test(action);

/** Whether an action ends the built-in story. */
export const endsStory = (command: Partial<Command>, scenario: Scenario | undefined): boolean =>
  isReaders(command) || scenario?.yieldsToScripts === true;

/** The commands that come from the scenario. Targets are not compared, because a run has resolved the names in them. */
function builtInCommands({ scenario, recipe, timeline }: Running): ReadonlySet<Command> {
  const found = new Set<Command>();
  for (const { timeMs, action } of scenario?.actions ?? []) {
    const timeUs = toUs(onClock(timeMs, recipe.timing?.builtIn));
    const command = timeline.commands.find(
      (each) => isWritten(each) && each.timeUs === timeUs && each.action === action && !found.has(each),
    );
    if (command) found.add(command);
  }
  return found;
}

/** Whether a run lacks events of its scenario. A captioned one can, if it was saved from a page without captions. */
export function hasLostEvents(run: Running): boolean {
  const planned = run.scenario?.actions.filter(({ action, when }) => !when && !viewCommands.includes(action)) ?? [];
  const callsOff = ({ by, isForReader, args = {} }: Command): boolean =>
    by === 'script' &&
    !isForReader &&
    (args['cancel'] === true || (args['value'] === 'never' && schedulingSettings.includes(String(args['name']))));

  return builtInCommands(run).size < planned.length || run.timeline.commands.some(callsOff);
}

const isRequest = ({ events, protocol }: Told, { action }: Action): boolean =>
  protocol?.commands.has(action) === true || [...events.values()].some(({ answers }) => answers?.includes(action));

/** Which timed commands still run after the story has ended, and whether any that are still to come do not. */
export function yieldOf(concept: Told, run: Running, { ends, keepsRequests, keepsShared }: Yielding) {
  const builtIn = builtInCommands(run);

  function survives(command: Command): boolean {
    if (builtIn.has(command)) return keepsRequests === true && isRequest(concept, command);
    if (ends !== 'all') return true;
    return keepsShared === true && (!isWritten(command) || isRequest(concept, command));
  }

  const { commands, nowUs } = run.timeline;
  return { survives, dropsAny: commands.some((each) => each.timeUs > nowUs && isWritten(each) && !survives(each)) };
}

/** The actions that call off the story's cut and heal, if they are still to come at this time. */
export function cancellations(run: Running, nowMs: number): Action[] {
  const { settings, telling, timeline } = run;
  const builtIn = builtInCommands(run);
  // A figure's waits postpone these times with commands that its scenario does not list.
  const isStorys = (command: Command): boolean =>
    builtIn.has(command) || (telling.pacedBy === 'figure' && isWritten(command));
  const isChosen = (name: string): boolean =>
    telling.ownSchedule.includes(name) ||
    timeline.commands.some((each) => each.args?.['name'] === name && !isStorys(each));

  return schedulingSettings
    .filter((name) => Number.isFinite(settings[name]) && Number(settings[name]) >= nowMs && !isChosen(name))
    .map((name) => ({ action: 'set', args: { name, value: 'never' } }));
}

/** The actions that call off the story's drops and delays that are still waiting for a message on their link. */
export function messageCancellations(run: Running): Action[] {
  const { network } = run.timeline.state as { readonly network?: NetworkState<Addressed> };
  const builtIn = builtInCommands(run);
  const links = new Set(network?.rules?.map(({ target }) => target));
  const isStorys = (link: string): boolean => {
    const armed = run.timeline.commands.filter(
      ({ action, target }) => /^(?:drop|delay)$/.test(action) && target === link,
    );
    return armed.length > 0 && armed.every((each) => builtIn.has(each));
  };

  return [...links].filter(isStorys).map((target) => ({ action: 'drop', target, args: { cancel: true } }));
}

/**
 * The commands of a follower's new run, in which the story ends where a reader acted on its leader. Undefined if no
 * reader did, or if the story goes on.
 */
export function yieldedCommands(concept: Told, run: Running): readonly Command[] | undefined {
  const { commands } = run.timeline;
  const timeUs = commands.find(isReaders)?.timeUs;
  const yielding = run.telling.onRepeatedAction;
  if (timeUs === undefined || yielding.ends === 'nothing') return undefined;

  const { survives } = yieldOf(concept, run, yielding);
  return [
    ...commands.filter((each) => each.timeUs <= timeUs || survives(each)),
    ...cancellations(run, toMs(timeUs)).map((action): Command => ({ ...action, timeUs, by: 'script' })),
  ];
}
