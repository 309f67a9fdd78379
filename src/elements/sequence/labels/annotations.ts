/** Collects everything that the plot could label, most important first. Distances are in px. */
import { ROLES } from '../../../scene/roles.ts';
import type { Lane } from '../../../story/notation.ts';
import type { Frame } from '../frame.ts';
import { overlaps } from '../recording.ts';
import { crossesOf, routeOf } from '../routes.ts';
import type { Words } from '../words.ts';
import type { Annotation } from './annotation.ts';
import { anchorOn, eventsOf, onLifeline, stateText } from './events.ts';
import { messageAnnotations } from './messages.ts';

/** The node and the time of the handler that the reader has stepped to. */
export interface HandlerMark {
  readonly lane: Lane;
  readonly timeUs: number;
}

/** A role from before the window is only named if this much of its bar is in view. */
const minStandingLength = 150;

/** The state of a node after the handler that is shown. It may last no time, and so have no span. */
function handlerState(frame: Frame, words: Words, { lane, timeUs }: HandlerMark): Annotation | undefined {
  const { id, label, values, role } = lane;
  if (!label) return undefined;

  return {
    text: stateText(words, id, { label, values }),
    token: ROLES[role].text,
    timeUs,
    anchors: [anchorOn(frame.laneOf(id), frame.along(timeUs))],
    isEssential: true,
  };
}

/** A strip has no legend, so it names the first wedge and the first cross that have room beside them. */
function symbolNames(frame: Frame, words: Words): Annotation[] {
  const wedges = frame.excerpt.timeouts.map((timeout) =>
    onLifeline(frame, words, timeout.lane, { ...timeout, label: 'election-timeout' }, 'follower-text'),
  );
  const crosses = crossesOf(frame).map((cross) => ({
    text: words.term({ label: 'lost' }),
    token: 'fail-text',
    timeUs: frame.timeAt(cross.along),
    anchors: [cross],
  }));
  return [...wedges, ...crosses].map((each) => ({ ...each, isKey: true })).sort((a, b) => a.timeUs - b.timeUs);
}

/** Marks the start of the silence that ends in a timeout. */
function lastHeartbeat(frame: Frame, words: Words): Annotation[] {
  const { timeouts, messages } = frame.excerpt;
  const timeout = timeouts.at(-1);
  const reset = timeout && messages.find(({ to, untilUs }) => to === timeout.lane && untilUs === timeout.fromUs);
  if (reset?.style.role !== 'leader') return [];

  const arrival = routeOf(frame, reset).to;
  // The anchor is just under the lifeline, so that the label prefers that side.
  const anchors = [{ ...arrival, across: arrival.across + 9 }];
  return [{ text: words.term({ label: 'last-heartbeat' }), token: 'muted', timeUs: reset.untilUs, anchors }];
}

/** The roles with a thick line that began before the window. */
function standingRoles(frame: Frame, words: Words): Annotation[] {
  const { lifelines, fromUs } = frame.excerpt;
  return lifelines.flatMap(({ id, spans, phases }) => {
    if (frame.isStrip && phases.length > 0) return [];

    const span = spans.find((each) => overlaps(each, frame.excerpt));
    if (!span?.label || !span.thick || span.fromUs > fromUs) return [];

    const [, end] = frame.range(span);
    if (end < frame.start + minStandingLength) return [];

    return {
      text: stateText(words, id, { ...span, label: span.label }),
      token: ROLES[span.role].text,
      timeUs: fromUs,
      anchors: [anchorOn(frame.laneOf(id), frame.start + 50)],
    };
  });
}

export function annotationsOf(frame: Frame, words: Words, handler?: HandlerMark): readonly Annotation[] {
  const state = handler && handlerState(frame, words, handler);
  const repeatsState = ({ text, timeUs }: Annotation): boolean => text === state?.text && timeUs === state.timeUs;
  const messages = messageAnnotations(frame, words);

  const all = [
    ...(state ? [state] : []),
    ...messages.filter(({ isEssential }) => isEssential),
    ...eventsOf(frame, words).filter((event) => !repeatsState(event)),
    ...messages.filter(({ isEssential }) => !isEssential),
    ...(frame.isStrip ? symbolNames(frame, words) : lastHeartbeat(frame, words)),
    ...standingRoles(frame, words),
  ];
  return [...all.filter(({ isMinor }) => !isMinor), ...all.filter(({ isMinor }) => isMinor)];
}
