/** The story of the bare tag. */
import type { GivenSettings } from '../../../models/kernel/settings.ts';
import { storyboardOf } from '../../../models/kernel/storyboard.ts';
import { twoPhaseCommitConfig } from '../../../models/two-phase-commit/config.ts';

/**
 * The crash of `default`, with times that follow from the latency and the timeout. It has only one transaction, since
 * two in quick succession look like one that contradicts itself.
 */
export function fitIntro(values: GivenSettings) {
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
  return {
    ...storyboardOf('two-phase-commit')(
      0,
      [
        { untilMs: crashMs, seconds: 4.2, captions: ['unanimous'] },
        { untilMs: dueMs, seconds: 3.7, captions: ['down'] },
        // With `abort-share`, everyone may vote no. A split vote can delay the standby.
        isShared
          ? { untilMs: backMs, seconds: 3.5, captions: ['standby'] }
          : { untilMs: backMs, seconds: 4.6, captions: ['blocked', 'all-abort'] },
        { untilMs: freeMs, seconds: 4, captions: [isShared ? 'standby' : 'back'] },
      ],
      { coordinator: 'c1' },
      [{ fromMs: freeMs, pace: 2 * hopMs }],
    ),
    facts: ['awaitingDecision', 'longestLock'],
    stillMs: dueMs + hopMs,
    actions: [
      { timeMs: 1, action: 'begin', args: { item: 'x' } },
      { timeMs: crashMs, action: 'crash', target: 'c1' },
      { timeMs: backMs, action: 'recover', target: 'c1' },
    ],
  };
}
