/** The settings that are written on an element. The last write wins, by attribute or property, and is never rewritten. */
import type { Plain } from '../../models/kernel/model.ts';
import { excerpt } from '../../models/kernel/grammar.ts';
import type { ProblemCode, Parsed } from '../../models/kernel/grammar.ts';
import { attributeOf, coerceSetting, fallbackOf, parseSetting } from '../../models/kernel/settings.ts';
import type {
  SettingSpec,
  SettingSpecs,
  SettingTable,
  SettingValue,
  SettingsOf,
} from '../../models/kernel/settings.ts';
import type { SettingValues } from '../concept.ts';

/** An invalid value, and why it is invalid. */
export interface BadValue {
  /** Attribute name. */
  readonly attribute: string;
  /** As written, truncated to 40 characters. */
  readonly value: string;
  readonly code: ProblemCode;
}

const registry = new WeakMap<object, Map<string, SettingSpec>>();

/** What can be assigned to a setting that reads as `Value`. Text is parsed like the attribute, and `null` unsets it. */
export type SettingInput<Value> =
  | Value
  | string
  | (Value extends string ? number | readonly (string | number)[] : never)
  | null
  | undefined;

/** What `@setting` properties read from and write to. */
export interface HasSettings {
  readSetting(name: string): SettingValue;
  writeSetting(name: string, value: unknown): void;
}

/** An element class implements this, so that a setting without its property does not compile. */
export type SettingProperties<Table extends SettingTable> = SettingsOf<Table>;

/**
 * Makes a property the setting of the same name in `table`. The setter parses text like the attribute, and never
 * throws. Declare it without a value: `@setting(own) servers!: number;`. In the published declarations, its setter
 * accepts a `SettingInput`, and its comment ends with the range from the table.
 */
export function setting<Table extends SettingTable>(
  table: Table,
): (prototype: HasSettings, name: keyof Table & string) => void {
  return (prototype, name) => {
    const own = registry.get(prototype.constructor) ?? new Map<string, SettingSpec>();
    own.set(name, table[name]!);
    registry.set(prototype.constructor, own);
    Object.defineProperty(prototype, name, {
      configurable: true,
      enumerable: true,
      get(this: HasSettings) {
        return this.readSetting(name);
      },
      set(this: HasSettings, value: unknown) {
        this.writeSetting(name, value);
      },
    });
  };
}

/** All settings of a class, inherited ones first. */
export function settingsOf(constructor: object): SettingSpecs {
  const chain: object[] = [];
  for (
    let at: object | null = constructor;
    at && at !== Function.prototype;
    at = Object.getPrototypeOf(at) as object | null
  )
    chain.unshift(at);
  return new Map(chain.flatMap((at) => [...(registry.get(at) ?? [])]));
}

interface Written {
  /** Undefined if the author's value was unusable. */
  readonly value: SettingValue | undefined;
  readonly bad: BadValue | null;
  /** As written, truncated. */
  readonly text: string;
}

/** The settings of one element. */
export interface Settings {
  readonly specs: SettingSpecs;
  /** All effective values by property name; the same object until one changes. */
  readonly values: SettingValues;
  /** The invalid settings, each with the value used instead. */
  readonly bad: readonly (BadValue & { readonly name: string; readonly used: SettingValue })[];
  /** The effective value. */
  get(name: string): SettingValue;
  /** The author's text, truncated. Null if it is absent or unusable, or turns a boolean setting off. */
  textOf(name: string): string | null;
}

/** Collects what is written. A setting that is not written has its default. */
export class WrittenSettings implements Settings {
  readonly specs: SettingSpecs;
  readonly #written: Map<string, Written>;
  #values: SettingValues | null = null;

  constructor(specs: SettingSpecs, written: ReadonlyMap<string, Written> = new Map()) {
    this.specs = specs;
    this.#written = new Map(written);
  }

  copy(): WrittenSettings {
    return new WrittenSettings(this.specs, this.#written);
  }

  /**
   * Sets a value from attribute text, or null for a removed attribute. Returns true if the effective value or its error
   * may have changed.
   */
  writeText(name: string, text: string | null): boolean {
    const spec = this.specs.get(name);
    if (!spec) return false;
    return this.#write(name, spec, text === null ? null : parseSetting(text, spec), text ?? '');
  }

  /** Sets a value from its attribute, or from its alias if the attribute is absent. */
  readAttribute(name: string, read: (attribute: string) => string | null | undefined): void {
    const spec = this.specs.get(name)!;
    const { alias, aliasPrefix = '' } = spec;
    const text = read(attributeOf(name, spec)) ?? null;
    const aliased = alias && text === null ? read(alias)?.replace(/^\s*(\d+)\s*$/, `${aliasPrefix}$1`) : undefined;

    if (aliased === undefined) this.writeText(name, text);
    // A message about the value names the attribute that the author wrote.
    else this.#write(name, { ...spec, attribute: alias! }, parseSetting(aliased, spec), aliased);
  }

  /** Sets a value from a property. Returns true if the effective value or its error may have changed. */
  writeValue(name: string, value: unknown): boolean {
    const spec = this.specs.get(name);
    if (!spec) return false;
    return this.#write(
      name,
      spec,
      coerceSetting(value, spec),
      typeof value === 'string'
        ? value
        : typeof value === 'object' || typeof value === 'function' || typeof value === 'symbol'
          ? typeof value
          : String(value),
    );
  }

  #write(name: string, spec: SettingSpec, parsed: Parsed<SettingValue> | null, text: string): boolean {
    const before = this.get(name);
    const wasBad = this.#written.get(name)?.bad ?? null;
    if (parsed === null) this.#written.delete(name);
    else {
      const value = excerpt(text);
      const bad = parsed.fault ? { attribute: attributeOf(name, spec), value, code: parsed.fault } : null;
      this.#written.set(name, { value: parsed.value, bad, text: value });
    }
    this.#values = null;
    // An invalid value affects the error message even if the effective value is unchanged.
    return before !== this.get(name) || wasBad !== null || parsed?.fault !== undefined;
  }

  get(name: string): SettingValue {
    const spec = this.specs.get(name);
    return spec ? (this.#written.get(name)?.value ?? fallbackOf(spec)) : '';
  }

  /** The usable values that are written. Unlike `textOf`, this includes a boolean setting that is turned off. */
  get ownValues(): SettingValues {
    return Object.fromEntries(
      [...this.specs.keys()].flatMap((name) => {
        const value = this.#written.get(name)?.value;
        return value === undefined ? [] : [[name, value]];
      }),
    );
  }

  textOf(name: string): string | null {
    const written = this.#written.get(name);
    return written?.value === undefined || written.value === false ? null : written.text;
  }

  get values(): SettingValues {
    return (this.#values ??= Object.freeze(this.valuesOver({})));
  }

  /** The values, with other defaults, such as a scenario's. Those are parsed like properties. */
  valuesOver(defaults: { readonly [name: string]: Plain }): { [name: string]: SettingValue } {
    const values: { [name: string]: SettingValue } = {};
    for (const [name, spec] of this.specs) {
      const fallback = fallbackOf(spec);
      // A fallback that means “automatic” lies outside the range, and must not be moved into it.
      const isOther = Object.hasOwn(defaults, name) && defaults[name] !== fallback;
      values[name] =
        this.#written.get(name)?.value ??
        (isOther ? coerceSetting(defaults[name], spec)?.value : undefined) ??
        fallback;
    }
    return values;
  }

  get bad(): Settings['bad'] {
    return [...this.#written].flatMap(([name, { bad }]) => (bad ? [{ ...bad, name, used: this.get(name) }] : []));
  }
}
