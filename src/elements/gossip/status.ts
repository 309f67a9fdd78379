import type { ProtocolNodeView } from '../../models/protocol/types.ts';
import { firstGap, listed } from '../protocol/reach.ts';
import type { Reach } from '../protocol/reach.ts';

type Node = ProtocolNodeView<{ version: { time: number; author: number; deleted: boolean } | null }>;

/** Says how far the latest news has spread, and which nodes can still learn it. */
export function status(nodes: Node[], run: Reach): string {
  const versions = nodes.flatMap(({ state }) => state.version ?? []);
  const [latest] = versions.sort((a, b) => b.time - a.time || b.author - a.author);
  if (!latest) return 'No node has a rumor to spread.';

  const news = latest.deleted ? 'the death certificate' : 'the rumor';
  const { all } = nodes[0]!;
  const holders = nodes.filter(({ state }) => state.version?.deleted === latest.deleted).map(({ id }) => id);
  const others = all.filter((id) => !holders.includes(id));

  if (!holders.some(run.isRunning)) return `No running node has ${news}, so no node is passing it on.`;
  if (others.some((to) => holders.some((from) => run.reaches(from, to)))) {
    const have = holders.length === 1 ? 'has' : 'have';
    return `${holders.length} of ${nodes.length} nodes ${have} ${news}. The rest can learn it only if a message gets through.`;
  }
  if (others.length > 0) return `Every node has ${news} except ${listed(others)}, which cannot be reached.`;
  if (firstGap(run, all)) return `Every node already has ${news}, so it is not lost.`;
  return `Every node has ${news}.`;
}
