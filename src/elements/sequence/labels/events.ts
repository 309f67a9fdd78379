/**
 * Annotates what happens in the window besides messages: remarks, partitions, faults, changes of role, phases and the
 * first timeout. Distances are in px.
 *
 * A strip ties a label to its lifeline and leaves out the node's name (“crashes”). Other drawings keep the name
 * (“S2 crashes”), so their labels may stand wherever there is room.
 */
import { ROLES } from '../../../scene/roles.ts';
import type { Term } from '../../../story/notation.ts';
import type { Excerpt } from '../excerpt.ts';
import type { Frame } from '../frame.ts';
import type { PlotPosition } from '../geometry.ts';
import { contains, hasExpired, isStopped, overlaps } from '../recording.ts';
import type { Interval, Lifeline, Partition, RecordedRemark, Span } from '../recording.ts';
import { ofKind } from '../remarks.ts';
import { wallsOf } from '../routes.ts';
import { instant } from '../window.ts';
import type { Words } from '../words.ts';
import type { Annotation } from './annotation.ts';

/** How far outside the outer lifelines a label that concerns all of them is anchored. */
const outsideLanes = 9;

/** An anchor just above a lifeline, so that the label prefers that side. */
export const anchorOn = (lane: number, along: number): PlotPosition => ({ along, across: lane - 1 });

const beforeFirstLane = (frame: Frame, along: number): PlotPosition => ({
  along,
  across: frame.firstLane - outsideLanes,
});

const afterLastLane = (frame: Frame, along: number): PlotPosition => ({ along, across: frame.lastLane + outsideLanes });

/** The text of a term about one node, such as “S2 crashes”. */
export const stateText = (words: Words, id: string, { label, values }: Term): string =>
  words.term({ label, values: { ...values, node: words.name(id) } });

/** An annotation that must stand by its own lifeline. It names a bar if the term lasts, and otherwise an instant. */
export function onLifeline(frame: Frame, words: Words, id: string, term: Term & Interval, token: string): Annotation {
  const name = words.name(id);
  const full = stateText(words, id, term);
  const text = frame.isStrip && full.startsWith(`${name} `) ? full.slice(name.length + 1) : full;

  // A listener cannot see the lifeline, so the spoken form always names the node.
  const namesNode = term.label !== 'custom-mark' && full.includes(name);
  const spoken = namesNode ? full : stateText(words, id, { label: 'custom-state', values: { text } });

  const [from, to] = frame.range(term);
  const lane = frame.laneOf(id);
  const timeUs = Math.max(term.fromUs, frame.excerpt.fromUs);
  const annotation = { text, spoken, token, timeUs, lane, anchors: [{ along: (from + to) / 2, across: lane }] };
  return to > from ? { ...annotation, extent: [from, to] } : { ...annotation, isMoment: frame.excerpt.isInFigure };
}

/** The label of a remark across all lifelines stands at one end of its line. */
function acrossLifelines(frame: Frame, words: Words, remark: RecordedRemark): Omit<Annotation, 'timeUs'> {
  const along = frame.onAxis(remark.fromUs);
  return {
    text: words.term(remark),
    token: ROLES[remark.role].text,
    anchors: [beforeFirstLane(frame, along)],
    fallbacks: [afterLastLane(frame, along)],
  };
}

/** Violations come first. */
function remarkAnnotations(frame: Frame, words: Words): Annotation[] {
  const remarks = (['alarm', 'event', 'bar', 'dot'] as const).flatMap((kind) => ofKind(frame, kind));

  return remarks.flatMap((remark) => {
    // An operation that ends in the window is labelled with its result.
    const result = remark.untilUs <= frame.excerpt.untilUs ? remark.result : undefined;
    const timeUs = result ? remark.untilUs : remark.fromUs;
    if (!remark.lane) return { ...acrossLifelines(frame, words, remark), timeUs, isEssential: true };

    const { label, values } = result ?? remark;
    const annotation = onLifeline(frame, words, remark.lane, { ...remark, label, values }, ROLES[remark.role].text);
    if (annotation.text === '') return [];

    // A strip has little room, so a repeat matters less. With values, the same label may have other words.
    const isRepeat = !values && remarks.find((each) => each.label === label) !== remark;
    return { ...annotation, timeUs, isMinor: frame.isStrip && isRepeat, isEssential: true };
  });
}

/** An annotation of the whole network. It stands above the lifelines or, in a strip, also below them. */
function ofNetwork(frame: Frame, timeUs: number, shift: number): Pick<Annotation, 'timeUs' | 'anchors'> {
  const along = Math.max(frame.start, frame.along(timeUs)) + shift;
  const above = beforeFirstLane(frame, along);
  return { timeUs, anchors: frame.isStrip ? [above, afterLastLane(frame, along)] : [above] };
}

function partitionStart(frame: Frame, words: Words, partition: Partition): Annotation[] {
  const outside: Annotation = {
    text: words.term({ label: partition.sides.size > 0 ? 'partition' : 'link-cut' }),
    token: 'fail-text',
    isKey: frame.isStrip,
    // The shift puts the label over the partition's band.
    ...ofNetwork(frame, partition.fromUs, 24),
  };
  if (!frame.isStrip) return [outside];

  // A strip also offers a place on the wall. Both are keys, so only one of them is placed.
  const [wall = frame.firstLane + frame.gap / 2] = wallsOf(frame, partition);
  return [outside, { ...outside, mayBeInside: true, extent: frame.range(partition), lane: wall }];
}

function partitionChanges(frame: Frame, words: Words): Annotation[] {
  const { partitions } = frame.excerpt;
  return partitions.flatMap((partition, index) => {
    const start = partitionStart(frame, words, partition);
    const { untilUs } = partition;
    const heals = contains(frame.excerpt, untilUs) && partitions[index + 1]?.fromUs !== untilUs;
    if (!heals) return start;

    return [...start, { text: words.term({ label: 'heals' }), token: 'text', ...ofNetwork(frame, untilUs, 0) }];
  });
}

/** Whether a span begins in the window. A figure also names a fault that began before its story. */
const isNamedIn = (excerpt: Excerpt, span: Span): boolean =>
  contains(excerpt, span.fromUs) || (excerpt.isInFigure && isStopped(span) && contains(span, excerpt.fromUs + 1));

/** The label of a span that begins or ends a fault. */
function faultLabelOf(excerpt: Excerpt, span: Span, before: Span | undefined): Term['label'] | undefined {
  if (isStopped(span)) {
    const isCrash = span.role === 'crashed';
    if (span.fromUs < excerpt.fromUs) return isCrash ? 'is-down' : 'is-frozen';
    return span.label ?? (isCrash ? 'crashes' : 'freezes');
  }
  if (before && isStopped(before)) return before.role === 'crashed' ? 'recovers' : 'resumes';
  return undefined;
}

/** A span that has a label: a new role, or the beginning or the end of a fault. */
interface Change extends Span {
  readonly label: Term['label'];
  readonly isFault: boolean;
  readonly token: string;
}

/** A change with its node's name, which may stand on any lifeline. */
function namedChange(frame: Frame, words: Words, id: string, change: Change): Annotation {
  // A fault is labelled where it happens, and a role a little way into its span.
  const [from, to] = frame.range(change);
  const best = change.isFault ? from : Math.min(from + 80, (from + to) / 2);
  const fallback = change.isFault ? from : Math.min(from + 40, to);

  return {
    text: stateText(words, id, change),
    token: change.token,
    timeUs: Math.max(change.fromUs, frame.excerpt.fromUs),
    anchors: [anchorOn(frame.laneOf(id), best)],
    fallbacks: frame.lanes.map((lane) => anchorOn(lane, fallback)),
  };
}

/** A change in a strip, which stands by its own lifeline. */
function changeInStrip(frame: Frame, words: Words, { id, phases }: Lifeline, change: Change): Annotation[] {
  const during = (interval: Interval) => onLifeline(frame, words, id, { ...change, ...interval }, change.token);

  // On a lifeline with phases, their names take the place of the roles.
  if (!change.isFault) return phases.length === 0 ? [during(change)] : [];

  // The end of a fault is a dot, and the fault itself is a band.
  if (!isStopped(change)) return [during(instant(change.fromUs))];
  const along = frame.onAxis(change.fromUs);
  const namesStart = change.fromUs >= frame.excerpt.fromUs;
  return [{ ...during(change), mayBeInside: true, namesStart, anchors: [{ along, across: frame.laneOf(id) }] }];
}

/** A new state in the words of a protocol's author. */
function customChange(frame: Frame, words: Words, id: string, change: Change, before: Span | undefined): Annotation[] {
  // A change of colour alone would repeat the text, as if it were new.
  if (frame.excerpt.isAnnotated || change.values?.['text'] === before?.values?.['text']) return [];

  // It reads like any named change, but only stands where it begins on its own lifeline.
  const anchors = [anchorOn(frame.laneOf(id), frame.onAxis(change.fromUs))];
  return [{ ...namedChange(frame, words, id, change), anchors, fallbacks: [], isMinor: true }];
}

function roleChanges(frame: Frame, words: Words, lifeline: Lifeline): Annotation[] {
  const { id, spans } = lifeline;
  return spans.flatMap((span, index) => {
    const before = spans[index - 1];
    const faultLabel = faultLabelOf(frame.excerpt, span, before);
    // The role that a node starts with is not a change.
    const label = faultLabel ?? (before && span.label);
    if (!label || !isNamedIn(frame.excerpt, span)) return [];

    const isFault = faultLabel !== undefined;
    const change = { ...span, label, isFault, token: isFault ? 'text' : ROLES[span.role].text };
    if (label === 'custom-state') return customChange(frame, words, id, change, before);
    return frame.isStrip ? changeInStrip(frame, words, lifeline, change) : namedChange(frame, words, id, change);
  });
}

function phaseNames(frame: Frame, words: Words): Annotation[] {
  const names = frame.excerpt.lifelines.flatMap((lifeline) =>
    frame.phasesOf(lifeline).map((phase) => onLifeline(frame, words, lifeline.id, phase, ROLES[phase.role].text)),
  );
  return names.map((name) => ({ ...name, mayBeInside: true, isKey: true })).sort((a, b) => a.timeUs - b.timeUs);
}

/** How a timeout that expires compares with the others that ran with it. `count` is how many expire at that time. */
function raceOf(excerpt: Excerpt, first: Excerpt['timeouts'][number]): { label: Term['label']; count: number } {
  const rivals = excerpt.timeouts.filter((timeout) => timeout !== first && overlaps(timeout, first));
  const count = 1 + rivals.filter((rival) => hasExpired(rival) && rival.untilUs === first.untilUs).length;

  // A node that is left out might have been earlier.
  if (!excerpt.showsAll) return { label: 'times-out', count };
  if (count > 1) return { label: 'time-out-together', count };

  // It is only called the first if the reader can see at least a hop of the race.
  const isRaceInView = rivals.length > 0 && first.untilUs - excerpt.fromUs > excerpt.time.hopUs;
  const wins = isRaceInView && rivals.every(({ deadlineUs }) => deadlineUs > first.deadlineUs);
  return { label: wins ? 'times-out-first' : 'times-out', count };
}

function firstTimeout(frame: Frame, words: Words): Annotation[] {
  const { excerpt } = frame;
  const [first] = excerpt.timeouts
    .filter((timeout) => hasExpired(timeout) && contains(excerpt, timeout.untilUs))
    .sort((a, b) => a.untilUs - b.untilUs);
  if (!first) return [];

  const { label, count } = raceOf(excerpt, first);
  if (frame.isStrip) {
    const term: Term = { label: label === 'time-out-together' ? label : 'timeout', values: { count } };
    return [onLifeline(frame, words, first.lane, { ...instant(first.untilUs), ...term }, 'text')];
  }

  // The label stands over the thin end of the wedge.
  const [from, to] = frame.range(first);
  const anchors = [anchorOn(frame.laneOf(first.lane), Math.max(to - 110, (from + to) / 2))];
  const text = stateText(words, first.lane, { label, values: { count } });
  return [{ text, token: 'follower-text', timeUs: first.untilUs, anchors }];
}

/** The most important come first. */
export const eventsOf = (frame: Frame, words: Words): readonly Annotation[] => [
  ...remarkAnnotations(frame, words),
  ...partitionChanges(frame, words),
  ...frame.excerpt.lifelines.flatMap((lifeline) => roleChanges(frame, words, lifeline)),
  ...phaseNames(frame, words),
  ...firstTimeout(frame, words),
];
