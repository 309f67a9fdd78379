/** Sets up logs directly that would otherwise take a long run to produce, such as those in the paper's figures. */
import type { ReadArguments } from '../kernel/action-table.ts';
import type { ActionResult, World } from '../kernel/model.ts';
import type { actionTable } from './action-table.ts';
import type { ClusterState } from './cluster.ts';
import type { LogEntry } from './log.ts';
import { append, emptyLog, entriesFrom } from './log.ts';
import { loseVolatileState } from './node.ts';
import { refused } from './reasons.ts';
import { apply, digestOf, noData } from './state-machine.ts';
import { observe, recordArrangement, recordStart } from './invariants.ts';

/**
 * Only allowed at time 0. `logs` lists each server's entry terms, separated by `|`: `1 1 4|1 1`. `terms` gives each
 * server's current term, by default that of its last entry. `committed` is the length of the committed prefix, which
 * all logs must share.
 */
export function arrange(
  state: ClusterState,
  args: ReadArguments<typeof actionTable.arrange>,
  world: World,
): ActionResult {
  if (world.nowUs > 0) return refused('raft-cluster.error.already-started');
  const logs = args.logs.split('|').map(numbers);
  const terms = numbers(args.terms);
  const { committed } = args;
  if (logs.length !== state.members.size) return refused('raft-cluster.error.log-count');
  const prefixes = new Set(logs.map((log) => log.slice(0, committed).join()));
  if (prefixes.size > 1 || !logs.every((log) => log.length >= committed))
    return refused('raft-cluster.error.committed-entries');
  [...state.members.values()].forEach(({ node }, at) => {
    const { durable } = node;
    durable.log = emptyLog();
    for (const term of logs[at] ?? [])
      append(durable.log, entryOf(durable.log.lastIndex + 1, term, durable.log.lastTerm));
    durable.currentTerm = terms[at] ?? durable.log.lastTerm;
    loseVolatileState(node);
    const shared = entriesFrom(durable.log, 1, committed);
    node.volatile.commitIndex = committed;
    node.volatile.lastApplied = committed;
    node.volatile.data = apply(noData, shared);
    node.volatile.digest = shared.reduce(digestOf, 0);
    recordArrangement(state.witness, shared);
    recordStart(state.witness, node);
    observe(state.witness, node);
  });
  return { ok: true };
}

function entryOf(index: number, term: number, previousTerm: number): LogEntry {
  return { index, term, command: `x=${index}`, previousTerm };
}

function numbers(text: string): number[] {
  return text
    .split(/[\s,;|[\]]+/)
    .filter((part) => /^\d{1,6}$/.test(part))
    .map(Number);
}
