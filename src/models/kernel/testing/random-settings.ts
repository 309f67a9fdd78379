/** Draws a table's optional settings for a swarm, so that a new setting is tested without a change to the swarm. */
import type { Action, RandomStream } from '../model.ts';
import { configEntry, optionalConfig } from '../optional-config.ts';
import { pick } from '../random-faults.ts';
import { Stream } from '../random.ts';
import { coerceSetting, fallbackOf, wordsOf } from '../settings.ts';
import type { SettingSpec, SettingTable, SettingValue } from '../settings.ts';
import type { RunParameters } from '../simulation.ts';

type Reconfigure<Config> = NonNullable<RunParameters<Config, unknown>['reconfigure']>;

/** The share of runs that use a given setting. */
const usedShare = 0.4;
/** The chance that a live setting changes along with another disturbance. */
const changeShare = 0.05;
/** The limit for drawn values. A longer timer could outlast a swarm's deadline for progress. */
const largest = 10_000;

/** Each order of magnitude is about equally likely, because small limits and short times are the ones that apply. */
function drawNumber(random: RandomStream, { min = 0, max = largest }: { min?: number; max?: number }): number {
  const range = Math.max(0, Math.min(max, largest) - min);
  const halvings = random.integer(0, 35 - Math.clz32(range));
  return pick(random, [min, min + range, ...Array<number>(4).fill(min + (range * random.next()) / (1 << halvings))]);
}

function drawInput(random: RandomStream, spec: SettingSpec): unknown {
  const some = (item: () => number | string) => Array.from({ length: random.integer(1, 3) }, item);
  switch (spec.kind) {
    case 'boolean':
      return true;
    case 'enum':
      return pick(random, wordsOf(spec));
    case 'integer':
      return Math.ceil(drawNumber(random, spec));
    case 'share':
      return drawNumber(random, { max: 1, ...spec });
    case 'number':
      return drawNumber(random, spec);
    case 'duration':
      return spec.never && random.chance(0.1) ? Infinity : drawNumber(random, spec);
    case 'pair':
      return [0, 1].map(() => `${Math.ceil(drawNumber(random, spec))}ms`).join(' ');
    case 'list': {
      const { duration, number, words } = spec;
      if (duration) return some(() => `${Math.ceil(drawNumber(random, duration))}ms`);
      if (number) return some(() => Math.ceil(drawNumber(random, number)));
      return words && some(() => pick(random, wordsOf(spec)));
    }
    default:
      // The table does not say which text is meaningful, so the swarm's own `draw` has to.
      return undefined;
  }
}

const drawValue = (random: RandomStream, spec: SettingSpec): SettingValue =>
  coerceSetting(drawInput(random, spec), spec)?.value ?? fallbackOf(spec);

/** The optional settings that one run uses. Each has its own stream, so adding one shifts no other draws. */
export class RandomSettings {
  readonly #used: readonly { readonly name: string; readonly spec: SettingSpec; readonly random: RandomStream }[];

  constructor(table: SettingTable, seed: number) {
    this.#used = Object.entries(table)
      .map(([name, spec]) => ({ name, spec, random: Stream.named(seed, `swarm setting ${name}`) }))
      .filter(({ spec, random }) => spec.isOptional && random.chance(usedShare));
  }

  get #live() {
    return this.#used.filter(({ spec }) => spec.change === 'live');
  }

  /** Adds initial values to a configuration. The values that it already has stay. */
  addTo<Config>(config: Config): Config {
    const drawn = this.#used.map(({ name, spec, random }) =>
      optionalConfig({ [name]: spec }, { [name]: drawValue(random, spec) }),
    );
    return Object.assign({}, ...drawn, config) as Config;
  }

  /** Now and then, returns changes to live settings. `parts` are the possible targets, if the settings need one. */
  changes(parts?: readonly string[]): readonly Action[] {
    return this.#live.flatMap(({ name, spec, random }) => {
      if (!random.chance(changeShare * (parts?.length ?? 1))) return [];
      const value = random.chance(0.2) ? fallbackOf(spec) : drawValue(random, spec);
      return { action: 'set', ...(parts && { target: pick(random, parts) }), args: { name, value } };
    });
  }

  /** Returns actions that put the live settings back to their defaults. */
  resets(parts?: readonly string[]): readonly Action[] {
    return this.#live.flatMap(({ name, spec }) => {
      const reset = { action: 'set', args: { name, value: fallbackOf(spec) } };
      return parts?.map((target) => ({ ...reset, target })) ?? reset;
    });
  }

  /** Extends a swarm's `reconfigure` to these settings. */
  reconfigure<Config>(others?: Reconfigure<Config>): Reconfigure<Config> {
    return (config, name, value) => {
      const spec = this.#live.find((each) => each.name === name)?.spec;
      if (!spec) return others?.(config, name, value);
      const [key] = configEntry(name, spec, fallbackOf(spec));
      const { [key]: _before, ...rest } = config as Record<string, unknown>;
      return { ...rest, ...optionalConfig({ [name]: spec }, { [name]: value as SettingValue }) } as Config;
    };
  }
}
