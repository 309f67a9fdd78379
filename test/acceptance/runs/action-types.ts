/** Only compiled: editors know each element's actions and their arguments, and any other action still compiles. */
import type { DsDiagram, DsRaftCluster, LoadBalancerActions, RaftClusterActions } from '../../../src/index.ts';

export const name: keyof RaftClusterActions = 'spread-timers';
// @ts-expect-error Raft has no such action.
export const unknown: keyof RaftClusterActions = 'drain';

export const warmUp: LoadBalancerActions['warm-up'] = { ms: '2s' };
// @ts-expect-error That is not an algorithm.
export const algorithm: LoadBalancerActions['set-algorithm'] = { algorithm: 'fastest' };

export function act(raft: DsRaftCluster, any: DsDiagram, action: string): void {
  raft.act('add', null, { joint: false });
  raft.act('set', null, { name: 'latency', value: 20 });
  raft.act(action, 'n1', { anything: [1, 2] });
  any.act('crash', 'leader');
}

export const asAnyDiagram = (raft: DsRaftCluster): Pick<DsDiagram, 'act'> => raft;
export const parameters: Parameters<DsRaftCluster['act']> = ['made-up', null, { factor: 2 }];
