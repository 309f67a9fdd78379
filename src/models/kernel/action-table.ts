/**
 * A model declares its actions once, in a table of their arguments. The model reads arguments through that table, and
 * the checks, sliders, types, completions and reference derive from it. An action's doc comment is its description, and
 * has an `@example` if it takes arguments.
 */
import { excerpt, parseKeyword, parseText } from './grammar.ts';
import type { ActionArguments, ActionResult, ActionTable, Argument, Arguments, Plain, Quantity } from './model.ts';
import { refused } from './refusal.ts';
import { coerceSetting, parseYesOrNo } from './settings.ts';

type ValueOf<Spec extends Argument> = Spec extends { readonly words: readonly (infer Word)[] }
  ? Word
  : Spec extends Quantity
    ? number
    : { string: string; boolean: boolean; list: Plain }[Spec['kind'] & ('string' | 'boolean' | 'list')];

/** The arguments as a model gets them. */
export type ReadArguments<Specs extends Arguments> = {
  readonly [Name in keyof Specs]:
    | ValueOf<Specs[Name]>
    | (Specs[Name] extends { fallback: unknown } ? never : undefined);
};

/** The arguments of each action, as a script can write them. A number can also be text with a unit, such as `'2s'`. */
export type ActionsOf<Table extends ActionTable> = {
  readonly [Name in keyof Table]: {
    readonly [Each in keyof Table[Name]]?:
      | ValueOf<Table[Name][Each]>
      | (Table[Name][Each] extends Quantity ? string : never);
  };
};

/** A name, or other text without a limit of its own. */
export const text = { kind: 'string' } as const;
export const flag = { kind: 'boolean', fallback: false } as const;

/** A symbol, so that nothing takes it for an argument. It is shared, because the editor is another bundle. */
const role = Symbol.for('ds-elements.role');
type Role = 'fault' | 'repair';
type NoArguments = Record<never, never>;

/** Marks an action that breaks the system or changes its members, as in `slow: { ...fault, factor }`. */
export const fault: NoArguments = { [role]: 'fault' };
/** Marks an action that undoes a fault, or recovers from one. */
export const repair: NoArguments = { [role]: 'repair' };

/** Whether a model's table calls an action a fault or a repair. Undefined for any other action, such as a request. */
export const roleOf = (
  { actionTable }: { readonly actionTable?: ActionTable | undefined },
  { action }: { readonly action: string },
): Role | undefined => (actionTable?.[action] as { readonly [role]?: Role } | undefined)?.[role];

export interface Reading {
  readonly value?: Plain | undefined;
  readonly refusal?: ActionResult;
  /** The value was beyond a limit. */
  readonly isCut?: boolean;
}

function readQuantity(spec: Quantity, written: Plain): Reading {
  const { kind, min = -Infinity, max = Number.MAX_SAFE_INTEGER, fallback = 0, prefix } = spec;
  const bare = prefix && typeof written === 'string' ? written.replace(new RegExp(`^${prefix}-?`), '') : written;
  // A script may have turned a number into text, such as `1e-7`.
  const isNumeral = typeof bare === 'string' && /\d/.test(bare) && Number.isFinite(Number(bare));
  const { value, fault } = coerceSetting(isNumeral ? Number(bare) : bare, {
    kind,
    min,
    max,
    fallback,
    change: 'live',
  })!;
  const isValid = value !== spec.excluded && !(fault && spec.refusal);
  return isValid ? { value, isCut: fault !== undefined } : {};
}

function readValue(spec: Argument, written: Plain): Reading {
  switch (spec.kind) {
    case 'list':
      return { value: written };
    case 'boolean':
      return { value: parseYesOrNo(String(written)) };
    case 'enum':
      return { value: parseKeyword(String(written), spec.words).value };
    case 'string': {
      const whole = String(written);
      const { value = whole } = parseText(whole, spec.length ?? Infinity);
      return { value, isCut: value !== whole };
    }
    default:
      return readQuantity(spec, written);
  }
}

/** Reads an argument with the units and spellings that attributes take. */
export function readArgument(name: string, spec: Argument, written: Plain | undefined): Reading {
  if (written === undefined || written === null) return { value: spec.fallback };
  const reading = readValue(spec, written);
  if (reading.value !== undefined) return reading;

  const values = { name, value: excerpt(String(written)) };
  if (spec.refusal) return { refusal: spec.refusal };
  if (spec.kind === 'enum')
    return { refusal: refused('refusal.invalid-word', { ...values, words: spec.words.join(', ') }) };
  return { refusal: refused(spec.kind === 'boolean' ? 'refusal.invalid-flag' : 'refusal.invalid-count', values) };
}

type Written = { readonly target?: string | undefined; readonly args?: ActionArguments };

/** The check of a story watches which arguments a model uses, and this does not count as a use. */
export const writtenValue = ({ target, args = {} }: Written, name: string, spec: Argument): Plain | undefined =>
  (Object.getOwnPropertyDescriptor(args, name)?.value as Plain | undefined) ?? (spec.isTarget && target);

/**
 * Gives a verb its arguments, or rejects the action if one is invalid. The function that this returns passes its own
 * parameters on, of which the last must be the action's call.
 */
export function taking<Specs extends Arguments, Rest extends unknown[]>(
  specs: Specs,
  verb: (args: ReadArguments<Specs>, ...rest: Rest) => ActionResult,
): (...rest: Rest) => ActionResult {
  return (...rest) => {
    const call = rest.at(-1) as Written;
    const args = {} as ReadArguments<Specs>;
    for (const [name, spec] of Object.entries(specs)) {
      const { value, refusal } = readArgument(name, spec, writtenValue(call, name, spec));
      if (refusal) return refusal;
      // An argument counts as used once the verb asks for it.
      Object.defineProperty(args, name, { get: () => (void call.args?.[name], value) });
    }
    return verb(args, ...rest);
  };
}

/** When the first of these actions breaks something. Undefined if none does. */
export function firstFaultMs(
  model: object,
  actions: readonly { readonly action: string; readonly timeMs: number }[],
): number | undefined {
  const faults = actions.filter((action) => roleOf(model, action) === 'fault');
  return faults.length > 0 ? faults.reduce((ms, { timeMs }) => Math.min(ms, timeMs), Infinity) : undefined;
}
