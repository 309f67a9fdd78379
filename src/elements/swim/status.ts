import type { ProtocolNodeView } from '../../models/protocol/types.ts';
import { listed } from '../protocol/reach.ts';

export type View = Readonly<Record<string, { readonly status: 'alive' | 'suspect' | 'failed' }>>;
type Member = ProtocolNodeView<{ readonly view: View }>;

/** Compares what the group believes about a member with the truth. An open question comes before a settled one. */
export function status(nodes: Member[]): string | undefined {
  // A member that has heard of its own removal takes no further part, so its view is out of date.
  const group = nodes.filter(({ id, up, state }) => up && state.view[id]!.status !== 'failed');
  if (group.length === 0) return undefined;
  const cases = nodes.map(({ id, up }) => {
    const holding = (belief: string): string =>
      listed(group.flatMap((other) => (other.state.view[id]!.status === belief ? other.id : [])));
    return { id, up, suspectedBy: holding('suspect'), removedBy: holding('failed') };
  });

  const unnoticed = cases.find(({ up, suspectedBy, removedBy }) => !up && !suspectedBy && !removedBy);
  if (unnoticed) return `The group has not noticed yet, and still considers ${unnoticed.id} alive.`;
  const suspect = cases.find(({ suspectedBy }) => suspectedBy);
  if (suspect?.up) return `${suspect.id} is alive, but is suspected by ${suspect.suspectedBy}.`;
  if (suspect) return `${suspect.id} is now suspected by ${suspect.suspectedBy}.`;
  const removed = cases.filter(({ removedBy }) => removedBy);
  const alive = removed.find(({ up }) => up);
  if (alive)
    return `${alive.id} is alive, but has been removed by ${alive.removedBy}. Here, a removed member cannot rejoin.`;
  if (removed[0]) return `${removed[0].id} has been removed by ${removed[0].removedBy}.`;
  return group.length === nodes.length ? 'Every member considers all the others alive.' : undefined;
}
