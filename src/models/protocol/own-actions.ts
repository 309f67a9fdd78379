/** Runs the actions that an author defines. */
import type { ActionArguments, ActionResult } from '../kernel/model.ts';
import { nearest } from '../kernel/nearest.ts';
import { done } from '../kernel/refusal.ts';
import { coerceSetting, fallbackOf, parseYesOrNo, wordsOf } from '../kernel/settings.ts';
import type { SettingSpec, SettingTable } from '../kernel/settings.ts';
import { print } from './data.ts';
import type { Protocol } from './definition.ts';
import { guard, warn } from './guard.ts';
import { View } from './identity.ts';
import { runHandler } from './node.ts';
import { refused } from './reasons.ts';
import type { OwnAction } from './roles.ts';
import { isRunning, presentIn, roleOf } from './state.ts';
import type { Context, Member, ProtocolState } from './state.ts';
import { kebabCase } from './validation.ts';

export const canRun = (protocol: Protocol, member: Member, command: string): boolean =>
  isRunning(member) && roleOf(protocol, member).actions.has(command) && !member.unavailable?.includes(command);

/** Unlike `canRun`, this re-evaluates `when`, because time has passed since the node's last event. */
export function canRunNow(context: Context, member: Member, command: string): boolean {
  const action = roleOf(context.protocol, member).actions.get(command);
  let isAvailable = isRunning(member) && action !== undefined;
  if (isAvailable && action!.when)
    guard(context, `actions.${action!.name}.when() on ${member.id}`, 'observer', () => {
      isAvailable = Boolean(action!.when!(new View(context, member)));
    });
  return isAvailable;
}

/** Each action that some node can run now, with those nodes and its declared arguments. */
export const availableActions = (protocol: Protocol, state: ProtocolState) =>
  [...protocol.commands].flatMap((action) => {
    const members = presentIn(state).filter((member) => canRun(protocol, member, action));
    const args = members[0] && roleOf(protocol, members[0]).actions.get(action)!.args;
    return members[0] ? [{ action, nodes: members.map(({ id }) => id), args }] : [];
  });

/** Valid values, in a form that needs no translation. */
function examplesOf(spec: SettingSpec): string {
  if (spec.kind === 'enum') return wordsOf(spec).join(', ');
  if (spec.kind === 'boolean') return 'true, false';
  const unit = spec.kind === 'duration' ? 'ms' : '';
  const { min, max } = spec as { readonly min?: number; readonly max?: number };
  return [...new Set([min, spec.fallback, max])]
    .flatMap((value) => (value === undefined ? [] : value + unit))
    .join(', ');
}

function typedArguments(action: string, specs: SettingTable, given: ActionArguments) {
  const names = Object.keys(specs);
  const unknown = Object.keys(given).find((name) => !names.includes(name));
  if (unknown !== undefined)
    return refused('protocol.error.unknown-argument', {
      name: kebabCase(unknown),
      command: action,
      names: names.map(kebabCase).join(', ') || '–',
    });
  const values: Record<string, unknown> = {};
  for (const [name, spec] of Object.entries(specs)) {
    const value = given[name];
    const meant = spec.kind === 'boolean' && value !== undefined ? parseYesOrNo(String(value)) : value;
    const parsed = coerceSetting(meant, spec);
    if (parsed ? parsed.fault : value !== undefined && value !== null)
      return refused('protocol.error.invalid-argument', {
        name: kebabCase(name),
        value: print(value),
        examples: examplesOf(spec),
      });
    values[name] = parsed?.value ?? fallbackOf(spec);
  }
  return { values };
}

/**
 * The story check reports arguments that an action did not read. A function that takes them as one object may read some
 * only conditionally, so all count as read, except likely typos of a property in its source.
 */
function markAsRead({ run }: OwnAction, args: ActionArguments): void {
  for (const name of Object.keys(args)) {
    const source = Function.prototype.toString.call(run);
    if (!/^[^(]*\((?:\{[^}]*\}|[^,)]*),\s*[\w$]/.test(source)) return;
    const fields: string[] = (source.match(/\.\w+/g) ?? []).map((field) => field.slice(1));
    if (fields.includes(name) || nearest(name, fields) === undefined) void args[name];
  }
}

/** Warns if `count += value` concatenated strings, because `value` is a string unless it is declared. */
function checkSums(before: Member['data'], after: Member['data'], args: ActionArguments): void {
  for (const name of ['value', 'key', 'name'].filter((each) => each in args)) {
    const text: unknown = Object.getOwnPropertyDescriptor(args, name)?.value;
    if (typeof text !== 'string' || !Number.isFinite(Number(text))) continue;
    for (const [field, old] of Object.entries(before))
      if (typeof old === 'number' && after[field] === `${old}${text}`)
        warn(
          `state.${field} became ${print(after[field])}, because ${name} is a string. Declare it as a number: { args: { ${name}: 0 }, run(node, args) { … } }`,
          `sum ${field}`,
        );
  }
}

export function runAction(context: Context, member: Member, command: string, args: ActionArguments): ActionResult {
  const { id, up, data } = member;
  const action = roleOf(context.protocol, member).actions.get(command);
  if (!action) return refused('protocol.error.not-on-node', { id, command });
  if (!isRunning(member)) return up ? refused('refusal.frozen', { id }) : refused('refusal.down', { id });
  if (!canRunNow(context, member, command)) return refused('protocol.error.not-now', { id, command });
  const typed = action.args ? typedArguments(command, action.args, args) : { values: args };
  if (!('values' in typed) || 'ok' in typed) return typed as ActionResult;
  if (!action.args) markAsRead(action, args);
  context.world.emit('protocol.action', { node: id, action: command });
  runHandler(context, member, `actions.${action.name}()`, (node) => {
    // Every replay passes the same arguments object.
    const result = action.run.call(action.owner, node, Object.freeze(typed.values));
    if (!action.args) checkSums(data, node.state ?? {}, args);
    return result;
  });
  return done;
}
