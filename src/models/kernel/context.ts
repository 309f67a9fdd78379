/** What a model passes to its handlers and actions. */
import type { Action, ActionArguments, ActionResult } from './model.ts';

/** Everything a handler needs. */
export interface ModelContext<State, World, Rules> {
  readonly state: State;
  readonly world: World;
  readonly rules: Rules;
}

/** A context with the target and arguments of one action. */
export type ActionCall<Context> = Context & {
  readonly target: string | undefined;
  readonly args: ActionArguments;
};

/** Returns a function that passes an action to the verb with its name, or else to `unknown`. */
export function byAction<Context>(
  actions: readonly (readonly [string, (call: ActionCall<Context>) => ActionResult])[],
  unknown: (action: string) => ActionResult,
): (context: Context, action: Action) => ActionResult {
  const verbs = new Map(actions);
  return (context, { action, target, args }) =>
    verbs.get(action)?.({ ...context, target, args: args ?? {} }) ?? unknown(action);
}
