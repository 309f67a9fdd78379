import type { ProtocolNodeView, ProtocolStatusRun } from '../../models/protocol/types.ts';
import { firstGap } from '../protocol/reach.ts';
import type { Branch } from './recording.ts';

/** Says what the latest snapshot still needs. No marker is sent twice, so a lost one blocks it for good. */
export function status(nodes: ProtocolNodeView<Branch>[], run: ProtocolStatusRun): string | undefined {
  const number = Math.max(...nodes.map(({ state }) => state.parts.length));
  const recorded = nodes.filter(({ state }) => state.parts[number - 1]).map(({ id }) => id);
  const awaited = nodes.flatMap(({ id, state }) =>
    recorded.filter((from) => state.parts[number - 1]?.open.includes(from) ?? true).map((from) => ({ from, to: id })),
  );
  const markers = run.messages.filter(({ message }) => message['number'] === number);
  const lost = awaited.find(({ from, to }) => !markers.some((each) => each.from === from && each.to === to));
  if (lost) return `The marker from ${lost.from} to ${lost.to} was lost, so the latest snapshot can never finish.`;

  const stopped = nodes.find(({ id }) => !run.isRunning(id));
  if (stopped) return `A new snapshot needs a marker from every branch, so it cannot finish without ${stopped.id}.`;
  const gap = firstGap(run, nodes[0]!.all);
  if (gap) return `A new snapshot cannot finish, because it needs a marker from ${gap.from} to ${gap.to}.`;

  const [next] = awaited;
  if (next)
    return `The latest snapshot is not finished, because ${next.to} has yet to receive the marker from ${next.from}.`;
  return number > 0 ? 'The latest snapshot is finished, because a marker has arrived on every channel.' : undefined;
}
