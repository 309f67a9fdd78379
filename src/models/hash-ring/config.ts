/** Converts element settings to the model's config. */
import { pieces } from '../kernel/grammar.ts';
import { optionalConfig } from '../kernel/optional-config.ts';
import type { OptionalConfig } from '../kernel/optional-config.ts';
import { settingsBy } from '../kernel/settings.ts';
import type { GivenSettings } from '../kernel/settings.ts';
import type { Algorithm } from './algorithms/index.ts';
import type { HashName } from './hashes.ts';
import { settings as table } from './settings.ts';

export interface HashRingConfig extends OptionalConfig<typeof table> {
  readonly servers: number;
  /** Tokens per server of weight 1. Reduced if the total would exceed 16,384. */
  readonly vnodes: number;
  readonly keys: number;
  readonly algorithm: Algorithm;
  /** A second algorithm to show side by side, with the same keys and servers. */
  readonly compare: Algorithm | 'none';
  /** Hashes keys and tokens. Rendezvous, jump and slots use their own key hash, and Maglev its own server hash. */
  readonly hash: HashName;
  /** Distinct servers that hold each key. */
  readonly replicas: number;
  /** Server weights in order, > 0. Unlisted servers have weight 1. */
  readonly weights: readonly number[];
  /** Bounded loads: maximum load as a multiple of the fair share, in (1, 4]. */
  readonly loadFactor: number;
  /** Exponent of Zipf's law. */
  readonly keySkew: number;
}

/** Narrows a string to an algorithm name. */
const algorithmOf = (value: string): Algorithm | undefined => table.algorithm.words.find((name) => name === value);

export function hashRingConfig(settings: GivenSettings): HashRingConfig {
  const values = settingsBy(table, settings);
  return {
    servers: values.servers,
    vnodes: values.vnodes,
    keys: values.keys,
    algorithm: algorithmOf(values.algorithm) ?? 'ring',
    compare: algorithmOf(values.compare) ?? 'none',
    hash: table.hash.words.find((name) => name === values.hash) ?? 'murmur3',
    replicas: values.replicas,
    weights: pieces(values.weights)
      .map(Number)
      .filter((weight) => weight > 0),
    loadFactor: values.loadFactor,
    keySkew: values.keySkew,
    ...optionalConfig(table, values),
  };
}
