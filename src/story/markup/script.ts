/** Turns what an author wrote in and around a diagram into the recipe of a run. */
import type { TimedAction } from '../../models/kernel/scenario.ts';
import type { Concept } from '../concept.ts';
import type { StagedRecipe } from '../run/recipe.ts';
import { paceAt } from '../run/run.ts';
import type { Scripted } from '../scripted.ts';
import { scenarioOf } from '../settings/resolved-settings.ts';
import type { ResolvedSettings } from '../settings/resolved-settings.ts';
import { storyEnd } from '../times.ts';
import { withMessageTimes } from './named-steps.ts';
import { planReading } from './reading-plan.ts';
import type { ReadingPlan, StepRequest } from './reading-plan.ts';
import type { TimedChildren } from './timed-children.ts';
import { hasWaits, placedChildren } from './placed-children.ts';
import { tellingOf } from '../run/telling.ts';
import type { Staging } from '../run/telling.ts';
import type { Waits } from '../run/timing.ts';
import { isReaders } from '../run/yielding.ts';
import { schedulingSettings } from '../settings/scheduling.ts';
import { camelCase } from './commands.ts';
import { faultCommands } from '../fault/commands.ts';
import type { FaultTimes } from '../../models/kernel/fault-story.ts';
import { askedTime } from '../settings/time.ts';

/** The parsed markup of one diagram. */
export interface Markup {
  readonly concept: Pick<Concept<object, unknown>, 'scenarios' | 'pace' | 'actions' | 'usualFaults'> & {
    readonly scripted?: Pick<Scripted<never>, 'stretchTo' | 'endMs' | 'hasState'> | undefined;
    readonly freePlay?: unknown;
    readonly forSystem?: unknown;
  };
  readonly settings: ResolvedSettings;
  readonly children: TimedChildren;
  /** The reading steps that name this diagram. */
  readonly steps: readonly StepRequest[];
  /** Those of the `fault` of the diagram that this one follows. */
  readonly leadersTimes?: FaultTimes | undefined;
}

/** The actions of `fault`, at the times that are planned before its rehearsal. */
export function faultActions({ concept, settings }: Pick<Markup, 'concept' | 'settings'>): TimedAction[] {
  const times = scenarioOf({ concept, settings })?.fault;
  return times ? faultCommands(String(settings.get('fault')), times) : [];
}

const timedActions = (markup: Markup): readonly TimedAction[] => [
  ...(scenarioOf(markup)?.actions ?? []),
  ...faultActions(markup),
  ...placedChildren(markup.children).actions,
];

function planFor(markup: Markup, steps: readonly StepRequest[]): ReadingPlan {
  const { concept, settings } = markup;
  const scenario = scenarioOf(markup);
  const timed = timedActions(markup);
  const pace = (ms: number): number => paceAt(ms, concept.pace, scenario, timed);
  return planReading(steps, pace, askedTime(settings) ?? 0, storyEnd(settings.values, scenario));
}

/** The steps, with times for those that name a message. */
export function placedSteps(markup: Markup): readonly StepRequest[] {
  const { concept, settings, steps } = markup;
  if (!concept.scripted || steps.every(({ message }) => message === undefined)) return steps;
  const actionsOf = (some: readonly StepRequest[]) => [...timedActions(markup), ...planFor(markup, some).actions];
  return withMessageTimes(steps, concept.scripted, settings.values, actionsOf);
}

/** When each reading step begins and rests, and what it does to the system. */
export const planOf = (markup: Markup): ReadingPlan => planFor(markup, placedSteps(markup));

export function waitsOf(markup: Markup): Waits | undefined {
  const { actions = [], figure, fault: times } = scenarioOf(markup) ?? {};
  // A system with traffic of its own, in which nothing breaks, has nothing to rehearse.
  const fault = times && (times.steps.length > 0 || !markup.concept.forSystem);
  const children = placedChildren(markup.children);
  if (!figure?.waits && !hasWaits(children) && !fault) return undefined;

  const written = [...markup.settings.specs.keys()].filter((name) => markup.settings.textOf(name) !== null);
  return {
    ...(fault && { fault: { written, leaders: markup.leadersTimes } }),
    // A moment that the author wrote on the tag stays where it is.
    builtIn: (figure?.waits ?? []).map(({ postpones, ...wait }) =>
      postpones && markup.settings.textOf(camelCase(postpones)) === null ? { ...wait, postpones } : wait,
    ),
    own: children.waits ?? [],
    actions: { builtIn: actions, own: children.actions },
    switched: (!children.question && figure?.question.actions) || [],
  };
}

/** The recipe with more actions, such as those of the diagram that this one follows. */
export const withScripted = (recipe: StagedRecipe, more: readonly TimedAction[]): StagedRecipe => ({
  ...recipe,
  actions: [
    ...recipe.actions,
    ...more.map((action) => ({ ...action, by: 'script' as const, ...(isReaders(action) && { isForReader: true }) })),
  ],
});

/** Whether the author has captioned a story that does not explain itself. */
export const isCaptioned = ({ settings, children }: Pick<Markup, 'settings' | 'children'>): boolean =>
  settings.mode === 'plain' && children.notes.length > 0;

/** What a diagram's own markup says about how its story is told. */
export function stagingOf(markup: Markup): Staging {
  const { settings, steps } = markup;
  return {
    scenario: String(settings.values['scenario']),
    mode: settings.mode,
    hasSteps: steps.length > 0,
    isCaptioned: isCaptioned(markup),
    ownSchedule: schedulingSettings.filter((name) => settings.textOf(name) !== null),
  };
}

/** The scenario's actions come first, then those of `fault`, the children's and the steps'. Targets and times are as the author wrote them. */
export function recipeOf(markup: Markup, plan = planOf(markup)): StagedRecipe {
  const { values, mode, fixed } = markup.settings;
  const waits = waitsOf(markup);
  const seed = String(values['seed']);
  const scenario = String(values['scenario']);
  const recipe = {
    settings: values,
    mode,
    fixed,
    seed,
    scenario,
    actions: timedActions(markup),
    ...(waits && { waits }),
  };
  return withScripted({ ...recipe, telling: tellingOf(markup.concept, stagingOf(markup)) }, plan.actions);
}

/** Filters a leader's actions to those that the follower supports. */
export const repeatable = <Done extends TimedAction>(
  done: readonly Done[],
  { actions }: Pick<Markup['concept'], 'actions'>,
): Done[] => done.filter(({ action }) => actions.some((own) => own.action === action));
