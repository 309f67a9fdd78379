/** The keys that each table of a language has: those of the English words, and the sentences that are keys themselves. */
import type { SharedReason } from '../../models/kernel/refusal.ts';
import type { CapTheoremReason } from '../../models/cap-theorem/reasons.ts';
import type { HashRingReason } from '../../models/hash-ring/reasons.ts';
import type { LoadBalancerReason } from '../../models/load-balancer/reasons.ts';
import type { MessageQueueReason } from '../../models/message-queue/reasons.ts';
import type { NetworkPartitionReason } from '../../models/network-partition/reasons.ts';
import type { ObservabilityReason } from '../../models/observability/reasons.ts';
import type { OverviewReason } from '../../models/overview/reasons.ts';
import type { RaftClusterReason } from '../../models/raft-cluster/reasons.ts';
import type { ReplicationReason } from '../../models/replication/reasons.ts';
import type { ServiceMeshReason } from '../../models/service-mesh/reasons.ts';
import type { SystemReason } from '../../models/system/reasons.ts';
import type { TwoPhaseCommitReason } from '../../models/two-phase-commit/reasons.ts';
import type { MessageTemplate } from '../base/messages/index.ts';
import type { CapTheoremAdvice } from '../cap-theorem/cap-theorem.preview.ts';
import type { HashRingAdvice } from '../hash-ring/hash-ring.preview.ts';
import type { LoadBalancerAdvice } from '../load-balancer/load-balancer.preview.ts';
import type { MessageQueueAdvice } from '../message-queue/message-queue.preview.ts';
import type { NetworkPartitionAdvice } from '../network-partition/network-partition.preview.ts';
import type { ObservabilityAdvice } from '../observability/observability.preview.ts';
import type { OverviewAdvice } from '../overview/overview.preview.ts';
import type { RaftClusterAdvice } from '../raft-cluster/raft-cluster.preview.ts';
import type { ReplicationAdvice } from '../replication/replication.preview.ts';
import type { ServiceMeshAdvice } from '../service-mesh/service-mesh.preview.ts';
import type { SystemAdvice } from '../system/system.preview.ts';
import type { SystemDoubt } from '../system/doubts.ts';
import type * as base from './en/base.ts';
import type * as capTheorem from './en/cap-theorem.ts';
import type * as hashRing from './en/hash-ring.ts';
import type * as loadBalancer from './en/load-balancer.ts';
import type * as messageQueue from './en/message-queue.ts';
import type * as networkPartition from './en/network-partition.ts';
import type * as observability from './en/observability.ts';
import type * as overview from './en/overview.ts';
import type * as presenter from './en/presenter.ts';
import type * as raftCluster from './en/raft-cluster.ts';
import type * as replication from './en/replication.ts';
import type * as sequence from './en/sequence.ts';
import type * as serviceMesh from './en/service-mesh.ts';
import type * as system from './en/system.ts';
import type * as timeline from './en/timeline.ts';
import type * as twoPhaseCommit from './en/two-phase-commit.ts';
import type * as value from './en/value.ts';
import type { Translation } from './language.ts';

/** Base, shell and controls. */
export type BaseWords = Translation<typeof base, SharedReason | Exclude<MessageTemplate, ''>>;
export type CapTheoremWords = Translation<typeof capTheorem, CapTheoremReason | CapTheoremAdvice>;
export type HashRingWords = Translation<typeof hashRing, HashRingReason | HashRingAdvice>;
export type LoadBalancerWords = Translation<typeof loadBalancer, LoadBalancerReason | LoadBalancerAdvice>;
export type MessageQueueWords = Translation<typeof messageQueue, MessageQueueReason | MessageQueueAdvice>;
export type NetworkPartitionWords = Translation<
  typeof networkPartition,
  NetworkPartitionReason | NetworkPartitionAdvice
>;
export type ObservabilityWords = Translation<typeof observability, ObservabilityReason | ObservabilityAdvice>;
export type OverviewWords = Translation<typeof overview, OverviewReason | OverviewAdvice>;
export type RaftClusterWords = Translation<typeof raftCluster, RaftClusterReason | RaftClusterAdvice>;
export type ReplicationWords = Translation<typeof replication, ReplicationReason | ReplicationAdvice>;
export type ServiceMeshWords = Translation<typeof serviceMesh, ServiceMeshReason | ServiceMeshAdvice>;
export type SystemWords = Translation<typeof system, SystemReason | SystemAdvice | SystemDoubt>;
export type TwoPhaseCommitWords = Translation<typeof twoPhaseCommit, TwoPhaseCommitReason>;
export type PresenterWords = Translation<typeof presenter, presenter.PresenterAdvice>;
export type SequenceWords = Translation<typeof sequence, sequence.SequenceAdvice>;
export type TimelineWords = Translation<typeof timeline, timeline.TimelineAdvice>;
export type ValueWords = Translation<typeof value, value.ValueAdvice>;
