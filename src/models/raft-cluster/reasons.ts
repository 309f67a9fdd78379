/** Why this model rejects an action, by message id. */
import { defineRefusals } from '../kernel/refusal.ts';

export const reasons = {
  'raft-cluster.error.unknown-action': 'a Raft cluster has no action {action}',
  'raft-cluster.error.majority-wiped': 'a majority of the disks would be lost, and committed entries with them',
  'raft-cluster.error.invalid-skew': 'by must be a non-zero duration of up to one hour',
  'raft-cluster.error.already-started': 'logs can only be set before the run starts',
  'raft-cluster.error.too-many-voters': 'a cluster can have at most {most} voting servers',
  'raft-cluster.error.no-election-timer': 'no server is waiting for a leader',
  'raft-cluster.error.log-count': 'specify one log for each server, with | between them',
  'raft-cluster.error.last-server': 'the last server cannot be removed',
  'raft-cluster.error.no-such-leader': 'there is no leader now',
  'raft-cluster.error.too-few-disks': 'too few of the remaining servers still have their disk',
  'raft-cluster.error.committed-entries': 'every log must contain the committed entries',
  'raft-cluster.error.not-a-voter': '{id} is not a voting member',
  'raft-cluster.error.already-non-voter': '{id} is already a non-voting member',
  'raft-cluster.error.already-leader': '{id} is already the leader',
  'raft-cluster.error.leader-timeout': '{id} is the leader and has no election timer',
};

export const refused = defineRefusals(reasons);
