/** The story of a bare tag, for any settings: the first consumer crashes, and its work goes to another. */
import { pacesThrough } from '../kernel/paces.ts';
import { notesOf } from '../kernel/scenario.ts';
import type { TimedAction } from '../kernel/scenario.ts';
import type { QueueConfig } from './cluster.ts';
import { queueConfig } from './config.ts';
import type { QueueSettings } from './config.ts';
import { settings } from './settings.ts';

export const FIRST_CONSUMER = 'g1-1';

/** A note that can name the first consumer. */
export const noteOnConsumer = <Name extends string>(fromMs: number, untilMs: number, name: Name) => ({
  ...notesOf('message-queue')(fromMs, untilMs, name, ''),
  names: { consumer: FIRST_CONSUMER },
});
const note = noteOnConsumer;

export const outage = (crashMs: number, recoverMs: number): TimedAction[] => [
  { timeMs: crashMs, action: 'crash', target: FIRST_CONSUMER },
  { timeMs: recoverMs, action: 'recover', target: FIRST_CONSUMER },
];

export const produceAt = (...times: number[]): TimedAction[] => times.map((timeMs) => ({ timeMs, action: 'produce' }));

/** The actions and paces, given how long the system needs at most to react to the crash. */
function timing(openMs: number, crashMs: number, reactionMs: number, restMs: number) {
  const dueMs = crashMs + reactionMs;
  const backMs = dueMs + restMs;
  return {
    ...pacesThrough(
      openMs,
      [
        [crashMs, 3.5],
        [dueMs, 4.5],
        [backMs, 4.5],
      ],
      500,
    ),
    actions: outage(crashMs, backMs),
    stillMs: dueMs,
    // The caption of the crash stays until then, however quick the reaction is.
    readMs: crashMs + 0.8 * reactionMs,
    backMs,
  };
}

function inStream(config: QueueConfig, hopMs: number) {
  const openMs = 3000 + 12 * hopMs;
  const crashMs = openMs + 2000;
  // The others learn of the expired session from their next heartbeat, finish their records, and join again.
  const finishMs = (config.delivery === 'exactly-once' ? 3.5 : 1) * (config.processTimeUs / 1000 + 8 * hopMs);
  const reactionMs = (1.3 * config.sessionTimeoutUs) / 1000 + 500 + finishMs;
  const { readMs, backMs, ...story } = timing(openMs, crashMs, reactionMs, 2500);
  const notes = [
    note(0, crashMs, 'reading'),
    note(crashMs, backMs, 'consumer-down'),
    note(readMs, backMs, 'taken-over'),
    note(readMs, backMs, 'no-reader'),
    note(backMs, backMs + 2000, 'restarted'),
  ];
  return { ...story, notes };
}

function inQueue(config: QueueConfig, hopMs: number) {
  const workMs = config.processTimeUs / 1000;
  // A burst fills the queue, and all consumers start on it together. The first crashes in the middle of a message.
  const burst = config.producers && config.groups.reduce((sum, { members }) => sum + members, 3);
  const sends = produceAt(...Array<number>(burst).fill(1));
  const crashMs = 2 * hopMs + 0.7 * workMs + 4;
  const noticeMs = config.receive === 'poll' ? config.visibilityTimeoutUs / 1000 + 1000 + workMs : 0;
  const reactionMs = noticeMs + (config.prefetch - 0.7) * workMs + 2.5 * hopMs + 1;
  const { readMs, backMs, ...story } = timing(2 * hopMs + 2, crashMs, reactionMs, workMs + hopMs + 1);
  const notes = [
    note(0, crashMs, 'compete'),
    note(crashMs, backMs, 'worker-down'),
    note(readMs, backMs, 'handed-on'),
    note(readMs, backMs, 'waiting'),
    note(readMs, backMs, 'dropped'),
    note(backMs, backMs + 2000, 'restarted'),
  ];
  return { ...story, actions: [...sends, ...story.actions], notes };
}

/** The calm picture of a stream has no producers or brokers, so it cannot show what an author set for them. */
function pictureFor(values: QueueSettings): string {
  if (values['mode'] === 'queue') return 'redelivery';
  const isSet = (['brokers', 'producers', 'replicationFactor'] as const).some(
    (name) => values[name] !== settings[name].fallback,
  );
  const isNamed = /(?:^|,)\s*(?!g\d|P\d|consumer)[^\s,]/.test(`${values['names']},${values['bodies']}`);
  return isSet || isNamed ? 'whole' : 'takeover';
}

export const consumerCrash = {
  actions: [],
  seed: 1,
  stillMs: 7000,
  fit(values: QueueSettings) {
    const config = queueConfig(values);
    if (!config.groups[0]?.members) return {};
    const hopMs = (config.latencyUs + config.jitterUs) / 1000;
    return { ...(config.mode === 'queue' ? inQueue : inStream)(config, hopMs), picture: pictureFor(values) };
  },
};
