/** The story of a bare tag: the leader crashes, and another is elected. The old one returns after the end. */
import type { Scenario } from '../kernel/scenario.ts';
import { actAt, storyboardOf } from '../kernel/storyboard.ts';
import { clusterConfig } from './config.ts';

const tell = storyboardOf('raft-cluster');

const fit: NonNullable<Scenario['fit']> = (values) => {
  const {
    nodes,
    electionTimeoutUs: [lowUs, highUs],
    heartbeatUs,
    latencyUs,
    jitterUs,
    preVote,
  } = clusterConfig(values);
  const hop = Math.max(1, (latencyUs + jitterUs) / 1000);
  const round = heartbeatUs / 1000 + 2 * hop;
  // Late enough for a leader to be elected, even after some split votes.
  const open = (3 * highUs) / 1000 + 4 * hop;
  const crash = open + round;
  const timeout = crash + hop + lowUs / 1000;
  const elected = timeout + (preVote ? 4 : 2) * hop;
  const recover = elected + 1.5 * round;
  return {
    // Once the last heartbeat has landed, spreading the timers fixes the time of the election for every seed.
    actions: [actAt(crash, 'crash', 'leader'), actAt(crash + hop, 'spread-timers'), actAt(recover, 'recover')],
    stillMs: elected,
    ...tell(
      open,
      [
        [crash, 2.6, 'leads'],
        [timeout - lowUs / 20_000, 2.4, 'crash', 'too-few'],
        [timeout, 0.5, 'crash', 'too-few'],
        [elected, 3, 'asks', 'too-few', 'takes-over'],
        [recover, 3.5, nodes > 2 ? 'takes-over' : 'too-few'],
      ],
      {},
      [{ fromMs: recover, pace: round / 2 }],
    ),
  };
};

export const intro: Scenario = {
  settings: { jitter: 0, camera: 'fit', clientRate: 0 },
  actions: [],
  seed: 2695,
  stillMs: 0,
  picture: 'failover',
  fit,
};
