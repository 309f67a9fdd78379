/** The story of a bare tag: the failure that its mode is known for. */
import { setAt } from '../../../models/kernel/scenario.ts';
import type { Scenario } from '../../../models/kernel/scenario.ts';
import { actAt, storyboardOf } from '../../../models/kernel/storyboard.ts';
import { replicationConfig } from '../../../models/replication/config.ts';
import type { ReplicationConfig, ReplicationSettings } from '../../../models/replication/config.ts';

export const tell = storyboardOf('replication');

/** The primary crashes with a write that it could not send. `hop` is the time until the farthest replica has a write. */
function failover({ replicas, mode, fencing, failover: how, failoverAfterUs }: ReplicationConfig, hop: number) {
  const cut = (mode === 'async' ? 1.8 : 2.6) * hop;
  const crash = cut + 1.2 * hop;
  const promote = how === 'auto' ? Math.max(crash, cut + (1.25 * failoverAfterUs) / 1000) + hop : crash + hop;
  const recover = promote + 3 * hop;
  const isManual = how === 'manual' && replicas > 0;
  return {
    actions: [
      actAt(hop / 50, 'write'),
      actAt(0.6 * hop, 'write'),
      ...(replicas > 0 ? [actAt(cut, 'cut', 'p1')] : []),
      actAt(cut + hop / 10, 'write'),
      actAt(crash, 'crash', 'p1'),
      ...(isManual ? [actAt(promote, 'promote')] : []),
      ...(replicas > 0 ? [actAt(recover, 'heal')] : []),
      actAt(recover, 'recover'),
      // A fenced primary restarts as a replica by itself.
      ...(isManual && !fencing ? [actAt(recover, 'rejoin', 'p1')] : []),
    ],
    facts: ['lastWriteLatency', 'lostInAll'],
    show: 'receipt-label',
    stillMs: promote + hop,
    picture: replicas > 5 ? 'logs' : 'confirmation',
    ...tell(
      0,
      [
        { untilMs: cut, seconds: 4, captions: ['confirms-first', 'copies-first', 'only-server'] },
        { untilMs: crash, seconds: 3.2, captions: ['cut-off'] },
        {
          untilMs: promote,
          seconds: how === 'auto' ? 4.5 : 3.2,
          captions: ['primary-down', 'lost-write', 'nothing-lost'],
        },
        {
          untilMs: recover,
          seconds: 4.5,
          captions: [...(replicas > 0 ? ['lost-write', 'nothing-lost'] : ['primary-down'])],
        },
      ],
      {},
      [{ fromMs: recover, pace: (3 * hop + (how === 'auto' ? failoverAfterUs / 2000 : 0)) / 4 }],
    ),
  };
}

/** Two leaders write the same key at once. */
const conflict = (servers: number, hop: number) => ({
  actions: [actAt(hop / 50, 'write', 'l1'), actAt(2 * hop, 'write', 'l1'), actAt(2 * hop, 'write', `l${servers}`)],
  facts: ['conflicts', 'lostInAll'],
  stillMs: 4 * hop,
  ...tell(0, [
    { untilMs: 2 * hop, seconds: 4.7, captions: ['each-leads'] },
    { untilMs: 3 * hop, seconds: 3.5, captions: ['concurrent'] },
    { untilMs: 6 * hop, seconds: 5, captions: ['both-stay', 'last-wins'] },
  ]),
});

/** A replica misses a write, and gets it when it is back. */
const outage = (servers: number, hop: number) => ({
  actions: [
    actAt(hop / 50, 'write', 'r1'),
    actAt(2 * hop, 'crash', `r${servers}`),
    ...(servers > 1 ? [actAt(2.1 * hop, 'write', 'r1')] : []),
    actAt(5 * hop, 'recover'),
  ],
  facts: ['lastWriteLatency'],
  stillMs: 4.5 * hop,
  ...tell(0, [
    { untilMs: 2 * hop, seconds: 4, captions: ['no-leader'] },
    { untilMs: 5 * hop, seconds: 4.5, captions: ['quorum-left', 'no-quorum'] },
    { untilMs: 8 * hop + 500, seconds: 5, captions: ['replica-back'] },
  ]),
});

function fit(values: ReplicationSettings) {
  const config = replicationConfig(values);
  const servers = Math.max(1, config.replicas);
  const longest = (times: readonly number[]): number => Math.max(...times.slice(0, servers)) / 1000;
  const hop = Math.max(1, longest(config.latencyUs) + config.jitterUs / 1000);
  if (values['mode'] === 'multi-leader') return conflict(servers, hop);
  if (values['mode'] === 'leaderless') return outage(servers, hop);
  return failover(config, hop + 2 * longest(config.flushTimeUs) + longest(config.applyTimeUs));
}

const settings = { writeRate: 0, latency: '150ms', readFrom: 'primary', camera: 'fit' };

/** With the default number of replicas, which the author's settings may rely on, and with the author's write rate. */
export const customIntro: Scenario = { settings, actions: [], seed: 27, stillMs: 0, picture: 'confirmation', fit };

/** Ends with a light load, so that the reader's own crash has an effect. */
export const intro: Scenario = {
  ...customIntro,
  settings: { ...settings, replicas: 1 },
  fit(values) {
    const story = fit(values);
    return { ...story, actions: [...story.actions, setAt(story.actions.at(-1)!.timeMs, 'writeRate', 3)] };
  },
};
