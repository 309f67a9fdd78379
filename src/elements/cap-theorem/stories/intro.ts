/** The story of a bare tag: during a partition, a client writes on one side, and another reads on the other. */
import { setAt } from '../../../models/kernel/scenario.ts';
import type { Mode } from '../../../models/kernel/scenario.ts';
import type { Scenario } from '../../../models/kernel/scenario.ts';
import { actAt, storyboardOf } from '../../../models/kernel/storyboard.ts';
import type { Beat } from '../../../models/kernel/storyboard.ts';
import { capConfig } from '../../../models/cap-theorem/config.ts';
import type { CapConfig, CapSettings } from '../../../models/cap-theorem/config.ts';

export const tell = storyboardOf('cap-theorem');

/** What the sides of a partition can end up doing. The most specific come last. */
export const outcomes = [
  'sides-write',
  'both-go-on',
  'rejects',
  'one-quorum-left',
  'stale',
  'one-side-serves',
  'no-side-serves',
  'lacks-quorum',
  'both-sides-serve',
  'ca-fails',
] as const;

/** The longest time that a message takes, in ms. */
export const hopOf = ({ latencyUs, jitterUs }: CapConfig): number => Math.max(1, (latencyUs + jitterUs) / 1000);

/** Whether a consistent store's first side is too small for one of its quorums. */
function lacksQuorum({ choose, replicas, partition, readQuorum, writeQuorum }: ReturnType<typeof capConfig>): boolean {
  const majority = (replicas >> 1) + 1;
  return choose === 'cp' && (partition[0]?.length ?? 0) < Math.max(readQuorum || majority, writeQuorum || majority);
}

function fit(values: CapSettings, mode: Mode = 'plain') {
  const config = capConfig(values);
  const { choose, replicas, partition, partitionAtUs, healAtUs, readQuorum, writeQuorum } = config;
  const hop = hopOf(config);
  const [near = 'n1', far = 'n1'] = partition.map(([first]) => first);
  const cut = partitionAtUs === null ? 8 * hop : partitionAtUs / 1000;
  const open = Math.max(0, cut - 6.5 * hop);
  const rejects = lacksQuorum(config);
  // A read can be rejected at once, but it is stale only after the write is confirmed.
  const read = cut + (rejects ? 0.5 : choose === 'ap' && !writeQuorum ? 3 : 9.5) * hop;
  const answer = read + (rejects || readQuorum > 1 ? 4.5 : 2) * hop;
  const heal = healAtUs !== null && healAtUs / 1000 > cut ? healAtUs / 1000 : answer + 12 * hop;
  const end = Math.min(heal - hop / 2, answer + 5 * hop);

  // Reading steps can go on to the repair, but a tag that stands alone ends on what the partition does.
  const last: Beat[] =
    mode === 'plain'
      ? [
          { untilMs: heal, seconds: rejects ? 2 : 3.4, captions: [] },
          { untilMs: heal + 7 * hop, seconds: 1.3, captions: ['healed'] },
          { untilMs: heal + 15 * hop, seconds: 3.2, captions: ['lesson', 'single'] },
        ]
      : [
          { untilMs: (2 * end + Math.min(heal - hop, answer + 3 * hop)) / 3, seconds: 2, captions: [] },
          { untilMs: end, seconds: 5, captions: ['down', ...outcomes] },
        ];

  return {
    actions: [
      actAt(open + hop / 10, 'write', near),
      ...(replicas > 1 ? [actAt(cut + hop / 10, 'write', far)] : [actAt(cut, 'crash', near)]),
      actAt(read, 'read', near),
      ...(replicas > 1 ? [] : [actAt(heal, 'recover')]),
      actAt(heal + 7 * hop, 'read', near),
    ],
    facts: ['consistent', 'allAnswered'],
    stillMs: mode === 'plain' ? answer + 2 * hop : end - hop / 8,
    ...tell(
      open,
      [
        { untilMs: (open + 2 * cut) / 3, seconds: 3, captions: ['together', 'single'] },
        { untilMs: cut, seconds: 1.4, captions: ['together', 'single'] },
        { untilMs: Math.min(heal - 2 * hop, answer), seconds: 3.2, captions: ['cut-off', 'down'] },
        {
          untilMs: Math.min(heal - hop, answer + 3 * hop),
          seconds: 1.9,
          captions: ['cut-off', 'down', 'stale', 'rejects', 'lacks-quorum'],
        },
        ...last,
      ],
      { replica: near, other: far },
      mode === 'plain' ? [] : [{ fromMs: end, pace: 3 * hop }],
    ),
  };
}

/** Keeps the author's rates. */
export const customIntro: Scenario = {
  settings: {
    readRate: 0,
    writeRate: 0,
    jitter: 0,
    camera: 'fit',
    bodies: 'client=person',
  },
  actions: [],
  seed: 1167,
  stillMs: 0,
  picture: 'partition',
  fit,
};

/** Ends with a light load, so that the reader's own partition has an effect. */
export const intro: Scenario = {
  ...customIntro,
  fit(values, mode) {
    const story = fit(values, mode);
    const endMs = story.actions.at(-1)!.timeMs;
    return { ...story, actions: [...story.actions, setAt(endMs, 'readRate', 4), setAt(endMs, 'writeRate', 2)] };
  },
};
