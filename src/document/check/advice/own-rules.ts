/** Collects the rules that each diagram keeps in its own folder. */
import { advice as capTheorem } from '../../../elements/cap-theorem/cap-theorem.advice.ts';
import { advice as hashRing } from '../../../elements/hash-ring/hash-ring.advice.ts';
import { advice as loadBalancer } from '../../../elements/load-balancer/load-balancer.advice.ts';
import { advice as messageQueue } from '../../../elements/message-queue/message-queue.advice.ts';
import { advice as networkPartition } from '../../../elements/network-partition/network-partition.advice.ts';
import { advice as observability } from '../../../elements/observability/observability.advice.ts';
import { advice as raftCluster } from '../../../elements/raft-cluster/raft-cluster.advice.ts';
import { advice as replication } from '../../../elements/replication/replication.advice.ts';
import { advice as serviceMesh } from '../../../elements/service-mesh/service-mesh.advice.ts';
import type { AdviceRules, AdvisedTag } from '../../../story/checks/advice-rules.ts';
import type { Diagram, Prepared } from '../../source/diagram.ts';
import { adviceOn, isWritten, markupFor } from './advice.ts';
import type { Advice } from './advice.ts';

export const rulesBySlug: ReadonlyMap<string, AdviceRules> = new Map([
  ['cap-theorem', capTheorem],
  ['hash-ring', hashRing],
  ['load-balancer', loadBalancer],
  ['message-queue', messageQueue],
  ['network-partition', networkPartition],
  ['observability', observability],
  ['raft-cluster', raftCluster],
  ['replication', replication],
  ['service-mesh', serviceMesh],
]);

export const rulesOf = ({ figure }: Prepared): AdviceRules => rulesBySlug.get(figure.slug) ?? {};

/** The notes that a diagram works out itself. */
export function ownNotes(diagram: Diagram): Advice[] {
  const tag: AdvisedTag = {
    ...diagram,
    isWritten: (name) => isWritten(diagram, name),
    markupFor: (name, value) => markupFor(diagram, name, value),
  };

  const notes = rulesOf(diagram).notes?.flatMap((noteOn) => noteOn(tag) ?? []) ?? [];
  return notes.map(({ name, text }) => adviceOn(diagram, name, text));
}
