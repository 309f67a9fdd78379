/**
 * Repairs differences that no hint covers: a wiped server has lost its hints, and a change of `resolve` reaches each replica
 * at a different point in a conflict. Simplified: comparing replicas takes no messages (Dynamo, §4.7, uses Merkle trees).
 */
import { addHint } from './coordinator.ts';
import type { PeerContext } from './state.ts';
import { copyOf } from './state.ts';
import { mergeVersions } from './versions.ts';
import type { Version } from './versions.ts';

const writesOf = (versions: readonly Version[]): string => versions.map(({ write }) => write).join();

export function reconcile(context: PeerContext, key: string): void {
  const { state, rules } = context;
  if (state.steady) return;
  const peers = [...state.peers.values()];
  for (const target of peers) {
    if (peers.some(({ owed }) => owed.get(target.id)?.has(key))) continue;
    const merged = (incoming: readonly Version[]): string =>
      writesOf(mergeVersions(copyOf(target, key), incoming, state.config.resolve, rules).versions);
    const held = merged([]);
    for (const source of peers) {
      const versions = copyOf(source, key);
      if (writesOf(versions) !== held && merged(versions) !== held) addHint(context, source, target.id, key, versions);
    }
  }
}
