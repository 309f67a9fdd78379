/** Settings for replication without a single leader. Converts durations from ms to µs. */
import { microseconds } from '../../kernel/grammar.ts';
import { optionalConfig } from '../../kernel/optional-config.ts';
import type { OptionalConfig } from '../../kernel/optional-config.ts';
import { settingsBy } from '../../kernel/settings.ts';
import type { ReplicationSettings } from '../config.ts';
import { durationsOf } from '../config.ts';
import { settings as table } from '../settings.ts';
import { wholeWithin } from '../../kernel/ranges.ts';

/** In `multi-leader`, each server accepts writes and forwards them. In `leaderless`, requests need a quorum. */
export type PeerMode = 'multi-leader' | 'leaderless';
/** How concurrent versions are resolved. */
export type Resolve = 'lww' | 'siblings';

/** Times in µs. */
export interface PeerConfig extends OptionalConfig<typeof table> {
  readonly mode: PeerMode;
  /** Total number of servers, 1–8. */
  readonly servers: number;
  /** Replicas that a read needs, 1–`servers`. */
  readonly readQuorum: number;
  /** Replicas that a write needs, 1–`servers`. */
  readonly writeQuorum: number;
  readonly resolve: Resolve;
  /** Writes per second. */
  readonly writeRate: number;
  /** One-way latency to each server. The last value repeats. A link uses the larger of its two ends. */
  readonly latencyUs: readonly number[];
  readonly jitterUs: number;
  readonly loss: number;
}

const modes: readonly string[] = ['multi-leader', 'leaderless'] satisfies readonly PeerMode[];

export const isPeerMode = (mode: unknown): mode is PeerMode => modes.includes(String(mode));

export function peerConfig(settings: ReplicationSettings): PeerConfig {
  const values = settingsBy(table, settings);
  const servers = Math.max(1, wholeWithin(values.replicas, table.replicas));
  const mode: PeerMode = values.mode === 'multi-leader' ? 'multi-leader' : 'leaderless';
  // A leader replies without waiting for other servers.
  const quorum = (wanted: number): number =>
    mode === 'multi-leader' ? 1 : wanted > 0 ? Math.min(servers, Math.trunc(wanted)) : Math.floor(servers / 2) + 1;
  return {
    mode,
    servers,
    readQuorum: quorum(values.readQuorum),
    writeQuorum: quorum(values.writeQuorum),
    resolve: values.resolve === 'siblings' ? 'siblings' : 'lww',
    writeRate: values.writeRate,
    latencyUs: durationsOf(values.latency, table.latency.fallback),
    jitterUs: microseconds(values.jitter),
    loss: values.loss,
    // Peers have no primary to fence.
    ...optionalConfig(table, { ...values, fencing: false }),
  };
}
