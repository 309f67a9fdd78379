/** Looks up an action in its model's table. */
import { readArgument } from '../../models/kernel/action-table.ts';
import type { Action, Arguments } from '../../models/kernel/model.ts';
import type { Concept } from '../concept.ts';

export type Acting = Pick<Concept<object, unknown>, 'model' | 'protocol' | 'uncommented'>;

/** Undefined for an unknown action, for `set`, and for a protocol's own action, which checks its arguments itself. */
export function tableArguments(
  { model: { actionTable = {} }, protocol }: Acting,
  action: string,
): Arguments | undefined {
  const isInTable = action !== 'set' && !protocol?.commands.has(action) && Object.hasOwn(actionTable, action);
  return isInTable ? actionTable[action] : undefined;
}

/** The first argument that an accepted action does not obey as it is written, because it has none such, or cuts the value. */
export function unheededArgument(concept: Acting, { action, args = {} }: Action): string | undefined {
  const specs = tableArguments(concept, action);
  const isUnheeded = (name: string): boolean | undefined =>
    !Object.hasOwn(specs!, name) || readArgument(name, specs![name]!, args[name]).isCut;
  return specs && Object.keys(args).find((name) => args[name] !== undefined && isUnheeded(name));
}
