/** Plays a figure on a hidden run, to learn which captions appear, and so how fast each part of it must play. */
import type { Pace } from '../../models/kernel/timed.ts';
import type { Moment } from '../concept.ts';
import type { Caption } from '../markup/timed-children.ts';
import { momentOf } from '../moment.ts';
import { runInSlices } from '../run/slices.ts';
import type { ToldStretch } from '../scripted.ts';
import { startRun, storyLength } from '../story.ts';
import type { Story } from '../story.ts';
import { captionIndex, captionText, isNameable } from '../text/choose-caption.ts';
import type { Conditions } from './conditions.ts';
import { eventMs, markOf } from './marks.ts';
import type { StripMark } from './marks.ts';
import { readingSeconds } from './reading-time.ts';
import { captionsOf, namedFigure, placed, storySpan } from './span.ts';
import { hasAutoPace } from '../settings/resolved-settings.ts';
import type { FigureMarkup, Span } from './span.ts';
import { sightingAt, stillAmong, stopsOf } from './stops.ts';
import type { Sighting } from './stops.ts';
import { storedBeats } from './stored-beats.ts';
import type { Stretch } from './stored-beats.ts';
import { isWritten, onClock } from '../run/timing.ts';
import { nextTestMs } from './conditions.ts';
import { exactMs } from '../../models/kernel/grammar.ts';
import { fallbackOf } from '../../models/kernel/settings.ts';

/** A stretch of the story under one caption, or under none. */
export interface Beat extends Stretch {
  readonly text: string;
  /** The captions before this index do not come back. */
  readonly first: number;
  readonly mark?: StripMark | undefined;
}

export interface Rehearsal<State = unknown> {
  readonly beats: readonly Beat[];
  /** The last one applies after the end, and once a reader has acted. */
  readonly paces: readonly Pace[];
  /** The longest caption, including those for the other positions of the switch. */
  readonly longest: string | undefined;
  /** False if the story has too many events to be rehearsed to its end. */
  readonly isComplete: boolean;
  /** Where stepping stops under each caption in this part of the story. */
  stopsIn(span: Span): number[];
  /** The marks of the captions that have appeared by the end of this span, in order of time. */
  marksIn(span: Span): StripMark[];
  /** @param sharedEndMs - As in `CaptionTests`. */
  captionAt(moment: Moment<State>, sharedEndMs?: number): Caption | null;
  /** The texts of the captions from `openMs` up to this moment, in order. */
  captionsUntil(moment: Moment<State>, openMs: number): string[];
}

/** How often the conditions are tested in a story. */
const samples = 120;
const mostEvents = 500_000;
/** A story that would take longer at the element's usual pace is also tested at its events. */
const stretchedSeconds = 60;
const quietSeconds = 1.2;

/** Each of the written times, and evenly spaced ones between them. */
function sampleTimes(written: readonly number[]): number[] {
  const count = Math.ceil(samples / written.length);
  const between = (fromMs: number, toMs = fromMs): number[] =>
    Array.from({ length: count }, (_, at) => Math.round(1000 * (fromMs + ((toMs - fromMs) * at) / count)) / 1000);
  return [...new Set(written.flatMap((ms, at) => between(ms, written[at + 1])))];
}

/** A wait may stretch a story so far that a whole caption fits between two samples. */
function* withEvents(times: readonly number[], run: Parameters<typeof nextTestMs>[0]): Generator<number> {
  let tests = 0;
  const next = (): number => exactMs(nextTestMs(run, times[0]!, tests++));
  for (const [at, untilMs] of times.entries()) {
    if (at > 0) for (let ms = next(); ms < untilMs; ms = next()) yield ms;
    yield untilMs;
  }
}

const stretchesOf = (beats: readonly Beat[]): ToldStretch[] =>
  beats.flatMap(({ fromMs, text }, at) => (text ? { fromMs, untilMs: beats[at + 1]?.fromMs ?? Infinity, text } : []));

function pacesOf(beats: readonly Beat[], written: readonly number[], markup: FigureMarkup, usual: number): Pace[] {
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
  // Captions that wait may be a millisecond apart, which is no pace to play on at.
  const afterwards = markup.children.timing ? Math.max(median, usual) : median;
  // Without `auto-pace`, an author's `pace` command holds for the rest of the story.
  const commands = hasAutoPace(markup) ? [] : markup.children.actions.filter(({ action }) => action === 'pace');
  const pacing = (namedFigure(markup)?.pacing ?? []).map(({ fromMs, pace }) => ({
    fromMs: onClock(fromMs, markup.children.timing?.builtIn),
    pace,
  }));
  // A `pace` command was not chosen for the time that a wait adds.
  const { builtIn = [], own = [] } = markup.children.timing ?? {};
  const resumed = [builtIn, own].flatMap((delays) =>
    delays.flatMap(({ timeMs, delayMs }) => {
      const fromMs = onClock(timeMs, delays) - delayMs;
      const current = paces.filter((each) => each.fromMs <= fromMs).at(-1);
      return current && delayMs > 0 && fromMs < endMs ? { ...current, fromMs } : [];
    }),
  );
  return [...paces, ...resumed, ...pacing, { fromMs: endMs + 0.001, pace: afterwards }].filter(({ fromMs }) =>
    commands.every(({ timeMs }) => fromMs < timeMs),
  );
}

/** A saved run has the actions that were added after its rehearsal, and must get the same captions and paces again. */
function asWritten<Config extends object, State>(story: Story<Config, State>): Story<Config, State> {
  const { concept, recipe } = story;
  // The branches that were picked in a script are part of its story.
  if (concept.scripted || recipe.actions.every(isWritten)) return story;
  return { ...story, recipe: { ...recipe, actions: recipe.actions.filter(isWritten) } };
}

/**
 * @param given - Of a figure. Its captions are read again for each moment, because a value in one changes its text.
 * @param whole - Settled, with ids as targets, and the switch in the wanted position.
 * @param store - What built-in figures are known to find. One that is among them needs no run.
 */
export async function rehearse<Config extends object, State>(
  given: FigureMarkup,
  whole: Story<Config, State>,
  conditions: Conditions<State>,
  isWanted: () => boolean = () => true,
  store: readonly string[] = [],
): Promise<Rehearsal<State>> {
  const story = asWritten(whole);
  const { timing } = story.recipe;
  const markup = placed(given, timing);
  const { scripted } = story.concept;
  // A script ends where the branches of this run do.
  const { openMs, endMs } = { ...storySpan(markup)!, ...(scripted && { endMs: storyLength(story) }) };
  const captions = captionsOf(markup);
  const written = [...new Set([openMs, endMs, ...captions.flatMap(({ fromMs, untilMs }) => [fromMs, untilMs])])]
    .filter((ms) => openMs <= ms && ms <= endMs && ms < Infinity)
    .sort((a, b) => a - b);
  const told = (caption: Caption | undefined, moment: Moment<State>): Caption | null =>
    caption ? { look: '', ...caption, text: captionText(caption, moment, story.concept.nodes(moment.state)) } : null;
  const run = startRun(story);
  const starting = story.concept.nodes(run.timeline.state).slice();
  const beats: Beat[] = [];
  const add = (stretch: Stretch, moment: Moment<State>): void => {
    const caption = captions[stretch.caption];
    const first = caption?.untilMs === Infinity ? stretch.caption : (beats.at(-1)?.first ?? 0);
    const { markMs } = stretch;
    const mark = markMs === undefined ? markMs : markOf(caption!, markMs, moment, story.concept.nodes(moment.state));
    // Neither a stored rehearsal nor a copied source knows the id of a node that joins later.
    const node = mark?.node && isNameable(mark.node, starting) ? mark.node : undefined;
    beats.push({
      ...stretch,
      text: told(caption, moment)?.text ?? '',
      first,
      ...(mark && { mark: { ...mark, node } }),
    });
  };
  const stored = namedFigure(markup) && storedBeats(store, given, story);
  for (const stretch of stored ?? []) add(stretch, momentOf(story, run));
  let isComplete = true;
  const named = captions.flatMap(({ stillMs = -1 }) => (openMs <= stillMs && stillMs <= endMs ? stillMs : []));
  const times = [...new Set([...sampleTimes(written), ...named])].sort((a, b) => a - b);
  const seen: Sighting[][] = [];
  const isStretched = timing || (times.at(-1) ?? 0) - openMs > stretchedSeconds * story.concept.pace;
  const latency = story.specs.get('latency');
  // In a network much faster than usual, a whole round trip fits between two samples.
  const isFast = latency && Number(story.recipe.settings['latency']) < Number(fallbackOf(latency)) / 4;
  // An event may come before the opening.
  const tested = [0];
  let probe: typeof run | undefined;
  async function holdsAt(condition: string, ms: number) {
    (probe ??= startRun(story)).enter(ms);
    return (await runInSlices(probe, ms, isWanted)) && conditions.test(condition, momentOf(story, probe));
  }
  for (const ms of stored ? [] : isStretched || isFast || scripted ? withEvents(times, run) : times) {
    isComplete = await runInSlices(run, ms, () => isWanted() && run.timeline.handled < mostEvents);
    if (!isComplete) break;
    const moment = momentOf(story, run);
    const before = beats.at(-1);
    const at = captionIndex(captions, conditions, moment, before?.first);
    tested.push(ms);
    const isMarked = captions[at]?.mark && beats.every(({ caption }) => caption !== at);
    const event = isMarked && { markMs: await eventMs(captions[at]!, tested, holdsAt) };
    if (at === before?.caption) beats[beats.length - 1] = { ...before, lastMs: ms };
    else add({ fromMs: ms, lastMs: ms, caption: at, stillMs: ms, ...event }, moment);
    (seen[beats.length - 1] ??= []).push(sightingAt(moment));
  }
  for (const [at, sightings] of seen.entries()) {
    const { fromMs, lastMs, caption } = beats[at]!;
    const { stillMs: ownMs = -1 } = captions[caption] ?? {};
    // In another position of the switch, or after an edit, the caption may not hold at the moment that it names.
    const stillMs =
      fromMs <= ownMs && ownMs <= lastMs ? ownMs : at === seen.length - 1 ? lastMs : stillAmong(sightings);
    beats[at] = { ...beats[at]!, stillMs };
  }
  function captionAt(moment: Moment<State>, sharedEndMs?: number): Caption | null {
    const current = captionsOf(placed(given, timing));
    const beat = beats.filter(({ fromMs }) => fromMs <= moment.nowUs / 1000).at(-1);
    return told(current[captionIndex(current, { ...conditions, sharedEndMs }, moment, beat?.first)], moment);
  }
  return {
    beats,
    isComplete,
    longest: captions.map((each) => told(each, momentOf(story, run))!.text).sort((a, b) => b.length - a.length)[0],
    paces:
      scripted?.pacesOf(story.recipe.settings, story.recipe.actions, stretchesOf(beats)) ??
      pacesOf(beats, written, markup, story.concept.pace),
    stopsIn: (span) => stopsOf(beats, span),
    marksIn: (span) =>
      beats
        .flatMap(({ fromMs, mark }) => (mark && span.openMs <= mark.timeMs && fromMs <= span.endMs ? mark : []))
        .sort((a, b) => a.timeMs - b.timeMs),
    captionAt,
    captionsUntil(moment, fromMs) {
      const past = beats.filter((beat) => fromMs <= beat.lastMs && beat.fromMs <= moment.nowUs / 1000);
      // A caption may appear a little before the first test that finds it.
      const texts = [...past, captionAt(moment)].flatMap((each) => each?.text || []);
      return texts.filter((text, at) => text !== texts[at - 1]);
    },
  };
}
