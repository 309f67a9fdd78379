/**
 * Tries an author's timed actions on a hidden run, to find rejected actions, unused arguments, cuts that undo others
 * and actions after the end, which would otherwise go unnoticed. Loaded only if there are timed actions.
 */
import { excerpt } from '../../models/kernel/grammar.ts';
import type { Action, ActionResult } from '../../models/kernel/model.ts';
import type { MessageRule } from '../../models/kernel/network-state.ts';
import { refused } from '../../models/kernel/refusal.ts';
import type { Networked } from '../notation.ts';
import { storyLength } from '../story.ts';
import type { IdleAction } from '../checks/suggestions.ts';
import { viewCommands } from '../markup/commands.ts';
import type { Concept } from '../concept.ts';
import { watchingCuts } from './reconnection.ts';
import type { StagedRecipe } from './recipe.ts';
import { Run } from './run.ts';
import type { SettingSpecs } from '../../models/kernel/settings.ts';
import { runWhenIdle } from './slices.ts';
import { tableArguments, unheededArgument } from './table-arguments.ts';

interface DryRunInput<Config extends object, State> {
  readonly concept: Concept<Config, State>;
  readonly specs: SettingSpecs;
  readonly recipe: StagedRecipe;
  /** Index range of the author's actions in the recipe, end exclusive. */
  readonly own: readonly [number, number];
  /** End of the run in simulated ms. */
  readonly endMs: number;
}

export interface Progress {
  readonly nowMs: number;
  readonly timeline: { readonly handled: number };
}

/** Whether a run may continue towards a time. */
export type Limit = (run: Progress, untilMs: number) => boolean;

/** A page only warns, so it stops early to spare the reader's device. `check` passes a limit that throws. */
const pageLimit: Limit = ({ timeline }) => timeline.handled < 50_000;

/** Explains a `drop` or `delay` on a link that is still waiting for its first message at the end of the story. */
function unmatched({ action, target = '', args = {} }: Action, rules: readonly MessageRule[]): ActionResult | null {
  const rule = rules.find(
    ({ target: link, type, skip, count, byUs, hasActed }) =>
      action === (byUs === null ? 'drop' : 'delay') &&
      link === target &&
      String(type) === String(args['type']) &&
      !hasActed &&
      skip < Number(args['nth'] ?? 1) &&
      count === Number(args['count'] ?? 1),
  );
  if (!rule) return null;
  const seen = Number(args['nth'] ?? 1) - 1 - rule.skip;
  if (seen > 0) return refused('refusal.too-few-messages', { target, seen });
  return rule.otherTypes.length > 0
    ? refused('refusal.no-message-of-type', { target, type: excerpt(rule.type!), types: rule.otherTypes.join(', ') })
    : refused('refusal.no-message', { target });
}

/** Runs up to the author's last action while `goesOn` returns true, in slices so that the page stays responsive. */
export async function dryRun<Config extends object, State>(
  { concept, specs, recipe, own: [from, to], endMs }: DryRunInput<Config, State>,
  goesOn: () => boolean,
  isWithinLimit = pageLimit,
): Promise<readonly IdleAction[]> {
  const found = new Map<number, IdleAction>();
  /** Each action's index and the argument names that were read, keyed by its arguments object. */
  const watched = new Map<unknown, { readonly at: number; readonly names: Set<string | symbol> }>();
  const actions = recipe.actions.map((action, at) => {
    if (at < from || at >= to || action.when) return action;
    if (action.timeMs > endMs) found.set(at, { at });
    const names = new Set<string | symbol>();
    const args = new Proxy(action.args ?? {}, {
      get(given, name) {
        names.add(name);
        return given[String(name)];
      },
    });
    watched.set(args, { at, names });
    return { ...action, args };
  });
  const lastMs = Math.max(0, ...actions.slice(from, to).map(({ timeMs }) => Math.min(timeMs, endMs)));
  const model = watchingCuts(concept.model, ({ args }, reconnected) => {
    const at = watched.get(args)?.at;
    // `add="false"` says that this is intended.
    if (at !== undefined && recipe.actions[at]!.args?.['add'] === undefined) found.set(at, { at, reconnected });
  });
  const run = new Run({ ...concept, model }, specs, { ...recipe, actions }, ({ args }, refusal) => {
    const at = watched.get(args)?.at;
    if (at !== undefined && !refusal.ok) found.set(at, { at, refusal });
  });
  await runWhenIdle(run, lastMs, () => goesOn() && isWithinLimit(run, lastMs));
  const rules = () => (run.timeline.state as Partial<Networked>).network?.rules ?? [];
  const untilMs = Math.min(endMs, Math.max(lastMs, storyLength({ concept, recipe })));
  const isAtEnd =
    rules().length > 0 &&
    (await runWhenIdle(run, untilMs, () => goesOn() && rules().length > 0 && isWithinLimit(run, untilMs)));
  for (const { at, names } of watched.values()) {
    const refusal = isAtEnd && !found.has(at) && unmatched(recipe.actions[at]!, rules());
    if (refusal && !refusal.ok) found.set(at, { at, refusal });
    const { action, args = {}, timeMs } = actions[at]!;
    const unread = Object.keys(args).filter((name) => !names.has(name));
    // A misspelled `add` explains a reconnection, so it takes precedence.
    const hasProblem = found.has(at) && !found.get(at)!.reconnected;
    const declared = tableArguments(concept, action);
    if (unread.length > 0 && !hasProblem && timeMs <= run.nowMs && !viewCommands.includes(action))
      found.set(at, { at, unread, declared });

    const cut = found.has(at) ? undefined : unheededArgument(concept, recipe.actions[at]!);
    if (cut !== undefined && Object.hasOwn(declared!, cut)) found.set(at, { at, cut, declared });
  }

  // One `recover` in `fault` may stand for several repairs. It has an effect if any of them has.
  const repairs = [...watched.values()].filter(({ at }) => actions[at]!.undoes !== undefined).map(({ at }) => at);
  const repairedMs = repairs.flatMap((at) => (found.has(at) ? [] : actions[at]!.timeMs));
  for (const at of repairs) if (found.get(at)?.refusal && repairedMs.includes(actions[at]!.timeMs)) found.delete(at);

  return [...found.values()].sort((a, b) => a.at - b.at);
}
