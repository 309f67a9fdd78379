/** Pure functions that derive the diagram's data and readouts from the state. */
import { hasCuts } from '../kernel/network-state.ts';
import type { Operation } from '../kernel/operation.ts';
import type { World } from '../kernel/model.ts';
import { clockText, compareClocks } from '../kernel/vector-clock.ts';
import type { Call } from './messages.ts';
import type { CapState } from './state.ts';
import type { Corner } from './config.ts';
import { overlapOf } from './journal.ts';
import { keyShown } from './service.ts';
import { conflictRuleOf, keepsSiblings } from './state.ts';
import type { Tally, Unanswered } from './stats.ts';
import { latencyQuantile } from './stats.ts';
import { newestOf, visibleVersions, versionRules } from './version.ts';
import { consistencyOf } from '../kernel/history-state.ts';

/** Times are in ms, or null if not known yet. */
export interface CapReadouts extends Readonly<CapState['counters']> {
  /** The selected corner. */
  readonly corner: Corner;
  readonly readQuorum: number;
  readonly writeQuorum: number;
  /** Whether every key's history is linearizable since the corner or quorums last changed. Null if undecided. */
  readonly consistent: boolean | null;
  /** Operations that cannot be linearized. Empty while consistent. */
  readonly witness: readonly Operation[];
  /** Fraction of requests to live nodes that succeeded. */
  readonly available: number | null;
  readonly asked: number;
  readonly answered: number;
  /** Requests that were rejected or timed out, at any node. */
  readonly failed: number;
  /** The latest requests to live nodes that failed. */
  readonly unanswered: readonly Unanswered[];
  /** Per-node counts since the last partition. Empty before the first. */
  readonly sinceCut: readonly ({ readonly node: string } & Tally)[];
  readonly partitionActive: boolean;
  readonly latencyP50: number | null;
  readonly latencyP99: number | null;
  readonly staleReads: number;
  readonly overlap: number | null;
  readonly versionsRead: number | null;
  readonly conflicts: number;
  readonly lostWrites: number;
  /** Number of hints that have not been acknowledged yet. */
  readonly hints: number;
}

const inMs = (us: number | null): number | null => (us === null ? null : us / 1000);

export function readoutsOf(state: CapState): CapReadouts {
  const { stats, history } = state;
  const { live } = stats;
  const sets = state.journal.sets.get(keyShown(state));
  let hints = 0;
  for (const replica of state.replicas.values()) for (const owed of replica.hints.values()) hints += owed.size;
  return {
    corner: state.corner,
    readQuorum: state.readQuorum,
    writeQuorum: state.writeQuorum,
    consistent: consistencyOf(history),
    witness: history.first?.witness ?? [],
    available: live.asked === 0 ? null : live.answered / live.asked,
    asked: live.asked,
    answered: live.answered,
    failed: stats.refused + stats.timedOut,
    unanswered: stats.unanswered,
    sinceCut: [...stats.sinceCut].map(([node, tally]) => ({ node, ...tally })),
    partitionActive: hasCuts(state),
    latencyP50: inMs(latencyQuantile(stats, 0.5)),
    latencyP99: inMs(latencyQuantile(stats, 0.99)),
    staleReads: history.staleReads,
    overlap: overlapOf(sets)?.length ?? null,
    versionsRead: sets?.read?.end?.versions?.length ?? null,
    conflicts: stats.conflicts,
    lostWrites: stats.lostWrites,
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
          : here === null || versionRules.isNewer(other, here),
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

/** A request in progress on a node. */
export interface ProgressView extends Omit<Call, 'only'> {
  readonly node: string;
  readonly phase: 'read' | 'write' | 'forward';
  /** Nodes that answered in this phase, the coordinator included. */
  readonly answered: readonly string[];
  readonly needed: number;
}

/** All requests in progress, oldest first. */
export function progressOf(state: CapState): readonly ProgressView[] {
  const views = [...state.replicas.values()].flatMap(({ id, tasks }) =>
    [...tasks.values()].map(({ call, phase, answers, needed }): ProgressView => ({
      request: call.request,
      client: call.client,
      node: id,
      op: call.op,
      key: call.key,
      value: call.value,
      phase,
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
