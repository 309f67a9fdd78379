/** Register versions: their ordering, and how replicas resolve concurrent ones. */
import type { VectorClock } from '../kernel/vector-clock.ts';
import { compareClocks, mergeClocks } from '../kernel/vector-clock.ts';

/** The result of a write. Immutable. */
export interface Version {
  readonly value: string;
  /** Request ids of its writes, ascending. There are several after a merge. */
  readonly writes: readonly number[];
  /** Higher than any counter its writer had seen. Together with `node`, it orders quorum reads and writes. */
  readonly counter: number;
  /** The node that created it. */
  readonly node: string;
  /** Its causal history. */
  readonly clock: VectorClock;
  /** Hybrid logical clock: the writer's time, but later than any timestamp it had seen. Orders last-write-wins. */
  readonly timestampUs: number;
}

/** How a replica resolves concurrent versions: by counter order, or by one of the `resolve` strategies. */
export type ConflictRule = 'order' | 'lww' | 'siblings' | 'merge';

/** The decisions behind the model's guarantees. Tests break one at a time to verify that an invariant catches it. */
export interface VersionRules {
  /** Whether `a` is newer, comparing counters, then node ids. */
  readonly isNewer: (a: Version, b: Version) => boolean;
  /** Whether `a` wins, comparing timestamps, then node ids. */
  readonly winsLast: (a: Version, b: Version) => boolean;
  readonly compare: typeof compareClocks;
  readonly merge: typeof mergeClocks;
}

const after = (a: string, b: string): boolean => a.length > b.length || (a.length === b.length && a > b);

export const versionRules: VersionRules = {
  isNewer: (a, b) => a.counter > b.counter || (a.counter === b.counter && after(a.node, b.node)),
  winsLast: (a, b) => a.timestampUs > b.timestampUs || (a.timestampUs === b.timestampUs && after(a.node, b.node)),
  compare: compareClocks,
  merge: mergeClocks,
};

/** The newest version by counter, or null if there are none. */
export function newestOf(versions: readonly Version[], rules: VersionRules): Version | null {
  let newest: Version | null = null;
  for (const version of versions) if (newest === null || rules.isNewer(version, newest)) newest = version;
  return newest;
}

export interface MergedVersions {
  readonly versions: readonly Version[];
  /** Pairs of concurrent versions. */
  readonly conflicts: readonly (readonly [Version, Version])[];
  /** Versions discarded in favour of a concurrent one. */
  readonly dropped: readonly Version[];
}

/** Merges incoming versions into a replica's. The result does not depend on their order. */
export function mergeVersions(
  held: readonly Version[],
  incoming: readonly Version[],
  rule: ConflictRule,
  rules: VersionRules,
): MergedVersions {
  let versions = held;
  const conflicts: (readonly [Version, Version])[] = [];
  const dropped: Version[] = [];
  for (const version of incoming) versions = add(versions, version, rule, rules, conflicts, dropped);
  return { versions, conflicts, dropped };
}

/**
 * Whether `later` knows the write that made `version`. Their clocks can still be concurrent, because a version's clock
 * also covers the rivals that it has beaten.
 */
export const hasSeen = (later: Version, { clock, node }: Version): boolean =>
  (later.clock.get(node) ?? 0) >= (clock.get(node) ?? 0);

/** `ca` retries a request on another node, so one write can have several concurrent versions. */
const isSameWrite = (a: Version, b: Version): boolean => a.writes.join() === b.writes.join();

function add(
  held: readonly Version[],
  incoming: Version,
  rule: ConflictRule,
  rules: VersionRules,
  conflicts: (readonly [Version, Version])[],
  dropped: Version[],
): readonly Version[] {
  const relations = held.map((version) => rules.compare(version.clock, incoming.clock));
  if (relations.includes('equal') || relations.includes('after')) return held;
  const kept: Version[] = [];
  let added = incoming;
  for (const [at, version] of held.entries()) {
    if (relations[at] === 'before') continue;
    const isConflict = !hasSeen(version, incoming) && !hasSeen(incoming, version) && !isSameWrite(version, incoming);
    if (isConflict) conflicts.push([version, incoming]);
    if (rule === 'siblings' || rule === 'merge') kept.push(version);
    else {
      const wins = rule === 'lww' ? rules.winsLast(version, added) : rules.isNewer(version, added);
      const [winner, loser] = wins ? [version, added] : [added, version];
      if (isConflict) dropped.push(loser);
      // The winner's clock must cover both versions.
      added = { ...winner, clock: rules.merge(winner.clock, loser.clock) };
    }
  }
  return [...kept, added].sort((a, b) => (rules.isNewer(a, b) ? 1 : -1));
}

/**
 * The versions that a client sees. With `merge`, siblings are combined into the sorted union of their items, like a
 * shopping cart. Replicas store siblings separately, or an earlier merge could resurrect an overwritten value. A later
 * write replaces all of its node's siblings.
 */
export function visibleVersions(
  versions: readonly Version[],
  rule: ConflictRule,
  rules: VersionRules,
): readonly Version[] {
  const [first, ...rest] = versions;
  return rule !== 'merge' || first === undefined || rest.length === 0
    ? versions
    : [rest.reduce((a, b) => merged(a, b, rules), first)];
}

function merged(a: Version, b: Version, rules: VersionRules): Version {
  const values = [...new Set([...a.value.split(','), ...b.value.split(',')])].sort((one, other) =>
    after(one, other) ? 1 : -1,
  );
  const writes = [...new Set([...a.writes, ...b.writes])].sort((one, other) => one - other);
  const top = rules.isNewer(a, b) ? a : b;
  const late = rules.winsLast(a, b) ? a : b;
  return {
    value: values.join(','),
    writes,
    counter: top.counter,
    node: top.node,
    clock: rules.merge(a.clock, b.clock),
    timestampUs: late.timestampUs,
  };
}
