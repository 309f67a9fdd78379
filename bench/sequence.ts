/** The cost of recording a run for a sequence diagram (compared with the model alone) and of laying out one window. */
import { startRun } from '../src/story/story.ts';
import { Replay } from '../src/elements/sequence/replay.ts';
import { readSheet } from '../src/elements/sequence/sequence.poster.ts';
import { Sheet } from '../src/elements/sequence/sheet.ts';
import { storyOf } from '../test/stories.ts';
import { median } from './result.ts';
import type { Result } from './result.ts';

async function resultsFor(slug: string, scenario: string, nowMs: number): Promise<Result[]> {
  const story = await storyOf(slug, { scenario });
  const { replay, options } = await readSheet({
    stories: [story],
    attributes: new Map(),
    width: 696,
    nowMs,
    text: story.text,
  });
  const { untilUs } = replay.recording;
  const timed = (name: string, work: () => void): Result => ({
    name: `${slug}: ${name}`,
    value: median(5, work),
    unit: 'ms',
  });
  return [
    timed('model alone', () => startRun(story).timeline.seek(untilUs)),
    timed('model with recording', () => new Replay(story, replay.notation).record(options.nowUs, untilUs)),
    { ...timed('layout of one window', () => new Sheet(replay, options).draw(options.nowUs)), goal: 16 },
  ];
}

export async function results(): Promise<Result[]> {
  return [
    ...(await resultsFor('raft-cluster', 'default', 785)),
    ...(await resultsFor('system', 'retry-storm', 14_000)),
  ];
}
