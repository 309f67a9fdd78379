/** Pure functions that derive the diagram's data and readouts from the state. */
import { hasCuts } from '../kernel/network-state.ts';
import type { World } from '../kernel/model.ts';
import { clockText, compareClocks } from '../kernel/vector-clock.ts';
import type { CapState } from './state.ts';
import { overlapOf } from './journal.ts';
import { keyShown } from './service.ts';
import { conflictRuleOf, keepsSiblings } from './state.ts';
import { latencyQuantile } from './stats.ts';
import { newestOf, visibleVersions, versionRules } from './version.ts';
import { consistencyOf } from '../kernel/history-state.ts';

const inMs = (us: number | null): number | null => (us === null ? null : us / 1000);

/** Times are in ms, or null if not known yet. */
export function readoutsOf(state: CapState) {
  const { stats, history } = state;
  const { live } = stats;
  const sets = state.journal.sets.get(keyShown(state));
  let hints = 0;
  for (const replica of state.replicas.values()) for (const owed of replica.hints.values()) hints += owed.size;
  return {
    /** The selected corner. */
    corner: state.corner,
    readQuorum: state.readQuorum,
    writeQuorum: state.writeQuorum,
    /** Whether every key's history is linearizable since the corner or quorums last changed. Null if undecided. */
    consistent: consistencyOf(history),
    /** Operations that cannot be linearized. Empty while consistent. */
    witness: history.first?.witness ?? [],
    /** Fraction of requests to live nodes that succeeded. */
    available: live.asked === 0 ? null : live.answered / live.asked,
    asked: live.asked,
    answered: live.answered,
    /** Requests that were rejected or timed out, at any node. */
    failed: stats.refused + stats.timedOut,
    /** The latest requests to live nodes that failed. */
    unanswered: stats.unanswered,
    /** Per-node counts since the last partition. Empty before the first. */
    sinceCut: [...stats.sinceCut].map(([node, tally]) => ({ node, ...tally })),
    partitionActive: hasCuts(state),
    latencyP50: inMs(latencyQuantile(stats, 0.5)),
    latencyP99: inMs(latencyQuantile(stats, 0.99)),
    staleReads: history.staleReads,
    overlap: overlapOf(sets)?.length ?? null,
    versionsRead: sets?.read?.end?.versions?.length ?? null,
    conflicts: stats.conflicts,
    lostWrites: stats.lostWrites,
    /** Number of hints that have not been acknowledged yet. */
    hints,
    ...state.counters,
  };
}

/** One node's copy of one key. */
export interface CopyView {
  readonly node: string;
  readonly key: string;
  /** Zero or more versions. Merged siblings count as one. Clocks are formatted like `n1:2 n3:1`. */
  readonly versions: readonly {
    readonly value: string;
    readonly counter: number;
    readonly writer: string;
    readonly clock: string;
    readonly writes: readonly number[];
  }[];
  /** Whether another replica has a newer version. */
  readonly old: boolean;
}

/** Every copy, by node, then by key. */
export function copiesOf(state: CapState): readonly CopyView[] {
  const all = [...state.replicas.values()];
  const known = [...new Set(all.flatMap(({ copies }) => [...copies.keys()]))].sort();
  return all.flatMap((replica) =>
    known.map((key): CopyView => {
      const versions = visibleVersions(replica.copies.get(key) ?? [], conflictRuleOf(state), versionRules);
      const stored = all.flatMap(({ copies }) => copies.get(key) ?? []);
      const here = newestOf(versions, versionRules);
      // Of two siblings, neither is newer.
      const isBehind = stored.some((other) =>
        here && keepsSiblings(state)
          ? replica.copies.get(key)!.some(({ clock }) => compareClocks(clock, other.clock) === 'before')
          : here === null || versionRules[conflictRuleOf(state) === 'lww' ? 'winsLast' : 'isNewer'](other, here),
      );
      return {
        node: replica.id,
        key,
        versions: versions.map(({ value, counter, node, clock, writes }) => ({
          value,
          counter,
          writer: node,
          clock: clockText(clock),
          writes,
        })),
        old: isBehind,
      };
    }),
  );
}

/** All requests in progress, oldest first. */
export function progressOf(state: CapState) {
  const views = [...state.replicas.values()].flatMap(({ id, tasks }) =>
    [...tasks.values()].map(({ call, phase, answers, needed }) => ({
      request: call.request,
      client: call.client,
      node: id,
      op: call.op,
      key: call.key,
      value: call.value,
      phase,
      /** Nodes that answered in this phase, the coordinator included. */
      answered: answers.map(({ node }) => node),
      needed,
    })),
  );
  return views.sort((a, b) => a.request - b.request);
}

/** The operations that are not linearizable, with times in ms. */
export const witnessOf = ({ history }: CapState) =>
  (history.first?.witness ?? []).map(({ id, client, key, kind, value, invokedUs, answeredUs }) => ({
    id,
    client,
    key,
    kind,
    value,
    invoked: invokedUs / 1000,
    answered: inMs(answeredUs),
  }));

/** Emits `cap.verdict` when consistency or availability changes. Both stay false until reset, so this is rare. */
export function emitVerdict(state: CapState, world: World): void {
  const { stats, history } = state;
  const consistent = history.first === null;
  const available = stats.live.answered === stats.live.asked;
  if (stats.verdict.consistent === consistent && stats.verdict.available === available) return;
  stats.verdict = { consistent, available };
  const witness = history.first ? witnessOf(state) : undefined;
  world.emit('cap.verdict', { consistent, available, ...(witness === undefined ? {} : { witness }) });
}
