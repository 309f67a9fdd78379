/**
 * Named two-phase commit presets with timed actions. Times are in simulated ms: at 100 ms per second, each takes 10 ms
 * to play. The comment above a scenario describes what it shows.
 */
import { notesOf, scenarioMap } from '../kernel/scenario.ts';
import type { GivenSettings } from '../kernel/settings.ts';
import type { TimedAction } from '../kernel/scenario.ts';
import { pacesThrough } from '../kernel/paces.ts';
import { twoPhaseCommitConfig } from './config.ts';

const note = notesOf('two-phase-commit');

/** No background transactions, only scripted ones. */
const staged = { transactionRate: 0 } as const;

const begin = (timeMs: number, item: string): TimedAction => ({
  timeMs,
  action: 'begin',
  args: { item },
});

/**
 * The crash of `default`, with times that follow from the latency and the timeout. It has only one transaction, since
 * two in quick succession look like one that contradicts itself.
 */
function fitIntro(values: GivenSettings) {
  const { latencyUs, jitterUs, timeoutUs, coordinatorReplicas } = twoPhaseCommitConfig(values);
  // Each message is followed by a write to disk.
  const hopMs = (latencyUs + jitterUs) / 1000 + 5;
  const timeoutMs = timeoutUs / 1000;
  const isShared = coordinatorReplicas > 1;
  // A lone coordinator crashes during the vote, and one of three once the others have its decision.
  const crashMs = 1 + (isShared ? 4 * hopMs : hopMs + latencyUs / 2000);
  const dueMs = crashMs + (isShared ? Math.max(400, 16 * hopMs) + 9 * hopMs : timeoutMs);
  const backMs = dueMs + 0.9 * timeoutMs;
  const freeMs = dueMs + timeoutMs + 3 * hopMs;
  const named = <Name extends string>(fromMs: number, untilMs: number, name: Name) => ({
    ...note(fromMs, untilMs, name, ''),
    names: { coordinator: 'c1' },
  });
  return {
    ...pacesThrough(
      0,
      [
        [crashMs, 4.2],
        [dueMs, 3],
        [backMs, 4.5],
        [freeMs, 4],
      ],
      2 * hopMs,
    ),
    stillMs: dueMs + hopMs,
    actions: [
      begin(1, 'x'),
      { timeMs: crashMs, action: 'crash', target: 'c1' },
      { timeMs: backMs, action: 'recover', target: 'c1' },
    ],
    notes: [
      named(0, crashMs, 'unanimous'),
      named(crashMs, backMs, 'down'),
      isShared ? named(dueMs, backMs, 'standby') : named(dueMs, backMs, 'blocked'),
      ...(isShared ? [] : [named(backMs, freeMs, 'back')]),
    ],
  };
}

export const twoPhaseCommitScenarios = scenarioMap([
  // One transaction commits. The coordinator crashes during the next vote, so all participants hold their locks in
  // doubt until it recovers.
  [
    'default',
    {
      settings: staged,
      actions: [
        begin(100, 'a'),
        begin(500, 'b'),
        { timeMs: 535, action: 'crash', target: 'coordinator' },
        { timeMs: 1500, action: 'recover', target: 'coordinator' },
        begin(2100, 'b'),
        // From here on, background transactions run as in `none`.
        { timeMs: 2700, action: 'set', args: { name: 'transactionRate', value: 2 } },
      ],
      seed: 1,
      stillMs: 1000,
      notes: [
        note(100, 220, 'prepare', ''),
        note(220, 480, 'committed', ''),
        note(535, 900, 'crashed'),
        note(930, 1480, 'in-doubt', ''),
        note(1760, 2080, 'presumed-abort', ''),
        note(2220, 2700, 'free-again', ''),
      ],
    },
  ],
  // One participant votes no, so the transaction aborts and the others roll back.
  [
    'one-votes-no',
    {
      settings: staged,
      actions: [{ timeMs: 50, action: 'vote-no', target: 'p2' }, begin(100, 'a'), begin(500, 'a')],
      seed: 1,
      stillMs: 135,
      notes: [note(100, 200, 'no', 'p2'), note(200, 480, 'all-abort', ''), note(600, 1000, 'next-commits', '')],
      standalone: {
        ...pacesThrough(
          100,
          [
            [125, 3],
            [175, 3.5],
            [500, 4.5],
            [600, 4],
          ],
          100,
        ),
        picture: 'votes',
        stillMs: 300,
        notes: [
          note(100, 125, 'unanimous', ''),
          note(125, 175, 'no', ''),
          note(175, 500, 'all-abort', ''),
          note(600, 1000, 'next-commits', ''),
        ],
      },
    },
  ],
  // The coordinator logs a commit and crashes before announcing it. Transactions on the same item wait for the lock and
  // time out.
  [
    'coordinator-crash',
    {
      settings: staged,
      actions: [
        begin(100, 'a'),
        { timeMs: 152, action: 'crash', target: 'coordinator' },
        { timeMs: 1300, action: 'recover', target: 'coordinator' },
        begin(1700, 'a'),
      ],
      seed: 1,
      stillMs: 800,
      notes: [
        note(152, 500, 'decided-and-gone'),
        note(560, 1280, 'in-doubt', ''),
        note(1320, 1680, 'told-at-last', ''),
      ],
      standalone: {
        ...pacesThrough(
          100,
          [
            [152, 3.3],
            [530, 4.2],
            [1300, 4],
            [1360, 3],
          ],
          100,
        ),
        picture: 'votes',
        notes: [
          note(100, 152, 'unanimous', ''),
          note(152, 530, 'decided-and-gone', ''),
          note(530, 1300, 'blocked', ''),
          note(1300, 1680, 'told-at-last', ''),
        ],
      },
    },
  ],
  // A participant crashes after voting yes, and the others commit. On recovery it finds its vote on disk, asks, and
  // commits too.
  [
    'participant-crash',
    {
      settings: staged,
      actions: [
        begin(100, 'a'),
        { timeMs: 155, action: 'crash', target: 'p2' },
        { timeMs: 900, action: 'recover', target: 'p2' },
      ],
      seed: 1,
      stillMs: 600,
      notes: [
        note(155, 400, 'voted-and-gone', 'p2'),
        note(400, 880, 'others-committed', ''),
        note(920, 1400, 'catches-up', 'p2'),
      ],
    },
  ],
  // The same crash with a replicated log: another coordinator takes over and announces the decision.
  [
    'replicated-coordinator',
    {
      settings: { ...staged, coordinatorReplicas: '3', timeout: 1000 },
      actions: [begin(100, 'a'), { timeMs: 200, action: 'crash', target: 'coordinator' }, begin(1200, 'a')],
      seed: 14,
      stillMs: 330,
      notes: [
        note(100, 200, 'three-disks', 'c1,c2,c3'),
        note(200, 440, 'leader-gone'),
        note(450, 1150, 'taken-over', ''),
      ],
      standalone: {
        ...pacesThrough(
          100,
          [
            [200, 4],
            [450, 3],
            [600, 3],
          ],
          100,
        ),
        picture: 'votes',
        stillMs: 593,
        notes: [
          note(100, 200, 'three-disks', ''),
          note(200, 600, 'leader-gone', ''),
          note(450, 1150, 'taken-over', ''),
        ],
      },
    },
  ],
  // An operator aborts to free a lock, but the coordinator had decided to commit, so the databases diverge.
  [
    'heuristic-decision',
    {
      settings: staged,
      actions: [
        begin(100, 'a'),
        { timeMs: 152, action: 'crash', target: 'coordinator' },
        { timeMs: 800, action: 'resolve', target: 'p2', args: { decision: 'abort' } },
        { timeMs: 1300, action: 'recover', target: 'coordinator' },
      ],
      seed: 1,
      stillMs: 1000,
      notes: [
        note(560, 780, 'in-doubt', ''),
        note(800, 1280, 'operator-aborts', 'p2'),
        note(1330, 1900, 'not-atomic', ''),
      ],
    },
  ],
  // One transaction commits, and the coordinator crashes during the next. The times fit the settings.
  ['intro', { actions: [], seed: 1, stillMs: 0, picture: 'votes', fit: fitIntro }],
  // Two databases lock what they will change, vote yes, and commit together.
  [
    'atomic-commit',
    {
      settings: { ...staged, participants: 2, bodies: 'coordinator=shop', cargo: 'coin, mug' },
      actions: [begin(100, 'mug')],
      stillMs: 215,
      picture: 'locks',
      standalone: {
        ...pacesThrough(
          100,
          [
            [150, 5],
            [200, 4],
          ],
          25,
        ),
        notes: [note(100, 150, 'prepare', ''), note(150, 350, 'committed', '')],
      },
    },
  ],
  // Only background transactions.
  ['none', { actions: [], stillMs: 300 }],
]);
