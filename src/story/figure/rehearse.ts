/** Plays a figure on a hidden run, to learn which captions appear, and so how fast each part of it must play. */
import type { Pace } from '../../models/kernel/timed.ts';
import type { Moment } from '../concept.ts';
import type { Caption } from '../markup/timed-children.ts';
import { momentOf } from '../moment.ts';
import { runInSlices } from '../run/slices.ts';
import { startRun } from '../story.ts';
import type { Story } from '../story.ts';
import { captionIndex, captionText, figureCaptions } from './captions.ts';
import type { Conditions } from './conditions.ts';
import { hasAutoPace, namedFigure, storySpan } from './span.ts';
import type { FigureMarkup } from './span.ts';

/** A stretch of the story under one caption, or under none. */
export interface Beat {
  readonly fromMs: number;
  /** The last time at which the caption was seen. */
  lastMs: number;
  /** Its index in `figureCaptions`, or -1. */
  readonly caption: number;
  readonly text: string;
  /** The captions before this index do not come back. */
  readonly first: number;
}

export interface Rehearsal<State = unknown> {
  readonly beats: readonly Beat[];
  /** The last one applies after the end, and once a reader has acted. */
  readonly paces: readonly Pace[];
  /** The longest caption, including those for the other positions of the switch. */
  readonly longest: string | undefined;
  /** False if the story has too many events to be rehearsed to its end. */
  readonly isComplete: boolean;
  captionAt(moment: Moment<State>): Caption | null;
}

/** How often the conditions are tested in a story. */
const samples = 120;
const mostEvents = 500_000;
const quietSeconds = 1.2;

/** A Chinese, Japanese or Korean character takes as long as three letters. */
export const readingSeconds = (text: string): number =>
  Math.max(2.2, text.replace(/[\u3040-\u9fff\uac00-\ud7af]/g, '...').length / 22);

/** Each of the written times, and evenly spaced ones between them. */
function sampleTimes(written: readonly number[]): number[] {
  const count = Math.ceil(samples / written.length);
  const between = (fromMs: number, toMs = fromMs): number[] =>
    Array.from({ length: count }, (_, at) => Math.round(1000 * (fromMs + ((toMs - fromMs) * at) / count)) / 1000);
  return [...new Set(written.flatMap((ms, at) => between(ms, written[at + 1])))];
}

function pacesOf(beats: readonly Beat[], written: readonly number[], markup: FigureMarkup): Pace[] {
  const endMs = beats.at(-1)?.lastMs ?? 0;
  const paces = beats.flatMap(({ fromMs, text }, at) => {
    const untilMs = beats[at + 1]?.fromMs ?? endMs;
    // Something still happens where a caption was left out.
    const stretches = 1 + written.filter((ms) => fromMs < ms && ms < untilMs).length;
    const seconds = text ? readingSeconds(text) : stretches * quietSeconds;
    return untilMs > fromMs ? { fromMs, pace: (untilMs - fromMs) / seconds } : [];
  });
  const median = paces.map(({ pace }) => pace).sort((a, b) => a - b)[Math.floor((paces.length - 1) / 2)];
  if (median === undefined) return [];
  // Without `auto-pace`, an author's `pace` command holds for the rest of the story.
  const commands = hasAutoPace(markup) ? [] : markup.children.actions.filter(({ action }) => action === 'pace');
  return [...paces, ...(namedFigure(markup)?.pacing ?? []), { fromMs: endMs + 0.001, pace: median }].filter(
    ({ fromMs }) => commands.every(({ timeMs }) => fromMs < timeMs),
  );
}

/**
 * @param markup - Of a figure. Its captions are read again for each moment, because a value in one changes its text.
 * @param story - With ids as targets, and the switch in the wanted position.
 */
export async function rehearse<Config extends object, State>(
  markup: FigureMarkup,
  story: Story<Config, State>,
  conditions: Conditions<State>,
  isWanted: () => boolean = () => true,
): Promise<Rehearsal<State>> {
  const { openMs, endMs } = storySpan(markup)!;
  const captions = figureCaptions(markup);
  const written = [...new Set([openMs, endMs, ...captions.flatMap(({ fromMs, untilMs }) => [fromMs, untilMs])])]
    .filter((ms) => openMs <= ms && ms <= endMs && ms < Infinity)
    .sort((a, b) => a - b);
  const told = (caption: Caption | undefined, moment: Moment<State>): Caption | null =>
    caption ? { ...caption, text: captionText(caption, moment, story.concept.nodes(moment.state)) } : null;
  const run = startRun(story);
  const beats: Beat[] = [];
  let isComplete = true;
  for (const ms of sampleTimes(written)) {
    isComplete = await runInSlices(run, ms, () => isWanted() && run.timeline.handled < mostEvents);
    if (!isComplete) break;
    const moment = momentOf(story, run);
    const before = beats.at(-1);
    const at = captionIndex(captions, conditions, moment, before?.first);
    const first = captions[at]?.untilMs === Infinity ? at : (before?.first ?? 0);
    if (at === before?.caption) before.lastMs = ms;
    else beats.push({ fromMs: ms, lastMs: ms, caption: at, text: told(captions[at], moment)?.text ?? '', first });
  }
  return {
    beats,
    isComplete,
    longest: captions.map((each) => told(each, momentOf(story, run))!.text).sort((a, b) => b.length - a.length)[0],
    paces: pacesOf(beats, written, markup),
    captionAt(moment) {
      const current = figureCaptions(markup);
      const beat = beats.filter(({ fromMs }) => fromMs <= moment.nowUs / 1000).at(-1);
      return told(current[captionIndex(current, conditions, moment, beat?.first)], moment);
    },
  };
}
