import type { ActionsOf } from '../../models/kernel/action-table.ts';
import type { actionTable } from '../../models/hash-ring/action-table.ts';
import type { HashRingState } from '../../models/hash-ring/state.ts';
import type { HashRingConfig } from '../../models/hash-ring/config.ts';
import type { ReadoutsOf } from '../../story/concept.ts';
import { define } from '../base/page/define.ts';
import { DsDiagram } from '../base/diagram.ts';
import { setting } from '../../story/settings/settings.ts';
import type { SettingProperties } from '../../story/settings/settings.ts';
import { concept } from './hash-ring.concept.ts';
import { settings as own } from '../../models/hash-ring/settings.ts';
import type { readouts } from './hash-ring.words.ts';

/**
 * A consistent hash ring with virtual nodes. It shows which server owns each key and which keys move when servers join or
 * leave, and can compare the ring with six other algorithms.
 *
 * Token i of server `s1` is the hash of `s1#i`. A key belongs to the first token at or after its position, clockwise. Its
 * replicas are on the next distinct servers, ordered by position, score, table entry or (for `modulo`, `jump` and
 * `slots`) server number.
 *
 * Sources: Karger et al., Consistent Hashing and Random Trees (1997), with virtual nodes and replicas from Dynamo (2007),
 * §4.2–4.3. `rendezvous` picks the highest murmur3 hash of `key#s1` (Thaler and Ravishankar, 1998), weighted as in
 * Schindelhauer and Schomaker (2005). `jump` follows Lamping and Veach (2014), with servers in numerical order. `maglev`
 * follows Eisenbud et al. (2016), with 65,537 entries and Envoy's xxh64 permutation. `slots` uses Redis Cluster's 16,384
 * slots and moves as few as possible. `bounded` follows Mirrokni, Thorup and Zadimoghaddam (2016) and places keys one at
 * a time.
 *
 * @summary Consistent hashing with virtual nodes.
 * @tag ds-hash-ring
 * @cssprop [--ds-owner-1=#38CDEB] - Colour of the first server.
 * @cssprop [--ds-owner-2=#F6B93B] - Colour of the second server.
 * @cssprop [--ds-owner-3=#9A78FF] - Colour of the third server.
 * @cssprop [--ds-owner-4=#E66096] - Colour of the fourth server.
 * @cssprop [--ds-owner-5=#4E8CFF] - Colour of the fifth server. Until you set it, it follows `--ds-client`.
 * @cssprop [--ds-owner-6=#38CDEB] - Colour of the sixth server. Until you set it, it follows `--ds-owner-1`.
 * @cssprop [--ds-owner-7=#F6B93B] - Colour of the seventh server. Until you set it, it follows `--ds-owner-2`.
 * @cssprop [--ds-owner-8=#9A78FF] - Colour of the eighth server. Until you set it, it follows `--ds-owner-3`. Further
 * servers repeat the first five colours, and patterns tell them apart.
 */
export class DsHashRing
  extends DsDiagram<HashRingConfig, HashRingState, HashRingReadouts, HashRingActions>
  implements SettingProperties<typeof own>
{
  protected override readonly concept = concept;
  /** Number of servers. Changing it adds servers, or removes those with the highest ids. */
  @setting(own) servers!: number;
  /** Tokens per server of weight 1. Reduced if the total would exceed 16,384. */
  @setting(own) vnodes!: number;
  /** Number of unnamed keys. Add named ones with `add-key`, and set this to 0 to show only those. */
  @setting(own) keys!: number;
  /** How keys are assigned to servers. `modulo` is hash mod N, and `bounded` is the ring with bounded loads. */
  @setting(own) algorithm!: string;
  /** A second algorithm to run on the same keys, to compare how many keys each one moves. */
  @setting(own) compare!: string;
  /**
   * Hash function for tokens and keys: `murmur3` (x86, 32-bit), `fnv1a` or `md5` (first four bytes, little-endian).
   * Ignored by `rendezvous` (always murmur3), `jump` (murmur3 x64 128) and `slots` (CRC16).
   */
  @setting(own) hash!: string;
  /** Distinct servers that store each key, capped at the number of servers. */
  @setting(own) replicas!: number;
  /** Server weights, in order, which scale their token counts. Missing weights are 1. Ignored by `modulo`, `jump` and `slots`. */
  @setting(own) weights!: string;
  /** For `bounded`, the maximum load as a multiple of a server's fair share. */
  @setting(own) loadFactor!: number;
  /** Zipf exponent for key popularity. At 0, all keys are equally popular. */
  @setting(own) keySkew!: number;
  /** Approximate number of random lookups per simulated second. With 0, only the `lookup` action triggers one. */
  @setting(own) lookupRate!: number;
}

export type HashRingReadouts = ReadoutsOf<typeof readouts>;
/** The actions by name, with the arguments that `act()` takes for each. */
export type HashRingActions = ActionsOf<typeof actionTable>;

declare global {
  interface HTMLElementTagNameMap {
    'ds-hash-ring': DsHashRing;
  }
}

define('ds-hash-ring', DsHashRing);
