/** Annotates the arrows. Those of one kind that leave at about the same time are a burst, and share one label. */
import { ROLES } from '../../../scene/roles.ts';
import type { Frame } from '../frame.ts';
import type { PlotPosition } from '../geometry.ts';
import type { RecordedMessage } from '../recording.ts';
import { routeOf } from '../routes.ts';
import type { Route } from '../routes.ts';
import type { Words } from '../words.ts';
import type { Annotation } from './annotation.ts';

type Burst = [first: RecordedMessage, ...others: RecordedMessage[]];

/** Only this many arrows of a burst are tried for its label, which bounds the work. */
const maxAnchoredArrows = 6;

/** Outside a strip, a message that only announces a new role goes without, because that role has a label. */
function needsLabel({ excerpt, isStrip }: Frame, message: RecordedMessage): boolean {
  return isStrip || !message.announces || message.style.weight === 'story' || excerpt.decisive.has(message);
}

function belongsTo({ excerpt }: Frame, words: Words, message: RecordedMessage, [first]: Burst): boolean {
  const isAsDecisive = excerpt.decisive.has(first) === excerpt.decisive.has(message);
  const sharesCause = first.exchange === message.exchange || first.fromUs === message.fromUs;
  const sharesEnd = first.from === message.from || first.to === message.to;
  const isSoonAfter = message.fromUs - first.fromUs < excerpt.time.hopUs;
  return (
    isAsDecisive && sharesCause && sharesEnd && isSoonAfter && words.term(first.style) === words.term(message.style)
  );
}

function burstsOf(frame: Frame, words: Words): Burst[] {
  const bursts: Burst[] = [];
  for (const message of frame.excerpt.arrows) {
    if (!needsLabel(frame, message)) continue;

    const burst = bursts.find((each) => belongsTo(frame, words, message, each));
    if (burst) burst.push(message);
    else bursts.push([message]);
  }
  return bursts;
}

/** Lower ranks are labelled first: failures come first, and plain replies last. A figure also favours its story. */
function rankOf({ excerpt }: Frame, [{ style }]: Burst): number {
  const base = excerpt.isInFigure ? 2 * ['story', 'traffic', 'routine'].indexOf(style.weight) : 0;
  if (style.role === 'fail') return base;
  return style.label === 'ack' || style.label === 'response' ? base + 2 : base + 1;
}

/** The kind of message, or a caption that counts the senders, such as “3 votes”. */
function textOf({ excerpt, isStrip }: Frame, words: Words, burst: Burst): string {
  const [{ style, fromUs }] = burst;
  // A count would be wrong if some of the burst might be out of view.
  const isAllInView = excerpt.showsAll && fromUs >= excerpt.fromUs && fromUs + excerpt.time.hopUs <= excerpt.untilUs;
  if (isStrip || !isAllInView || !style.caption) return words.term(style);

  const count = new Set(burst.map(({ sender }) => sender)).size;
  return words.term({ label: style.caption, values: { count } });
}

/** Where on its arrow a message may be labelled, from 0 at the sender to 1 at the receiver. */
function sharesOf(frame: Frame, message: RecordedMessage, { from, to }: Route): number[] {
  // A late message may begin far outside the window, or cross many other arrows before it matters. Its label therefore
  // stands one or two hops before it arrives.
  const length = to.along - from.along;
  const isLate = frame.excerpt.decisive.has(message) && length > 3 * frame.pxPerHop && to.along <= frame.end;
  if (isLate) return [1, 2].map((hops) => 1 - (hops * frame.pxPerHop) / length);

  return frame.isStrip ? [0.2] : [0.3, 0.5, 0.75, 0];
}

/** Points on the arrows of a burst. Lost messages are only used if none arrives. */
function anchorsOf(frame: Frame, burst: Burst): PlotPosition[] {
  const isAllLost = burst.every(({ loss }) => loss);
  const anchored = burst.slice(-maxAnchoredArrows).filter(({ loss }) => isAllLost || !loss);

  return anchored.flatMap((message) => {
    const route = routeOf(frame, message);
    const { from, to } = route;
    return sharesOf(frame, message, route).map((share) => ({
      along: from.along + (to.along - from.along) * share,
      across: from.across + (to.across - from.across) * share,
    }));
  });
}

/** One annotation for each burst, most important first. */
export function messageAnnotations(frame: Frame, words: Words): Annotation[] {
  const bursts = burstsOf(frame, words).sort((a, b) => rankOf(frame, a) - rankOf(frame, b));
  return bursts.map((burst) => {
    const [first] = burst;
    return {
      text: textOf(frame, words, burst),
      token: ROLES[first.style.role].text,
      timeUs: first.fromUs,
      messages: burst,
      isEssential: frame.excerpt.decisive.has(first),
      anchors: anchorsOf(frame, burst),
    };
  });
}
