/** The plot's labels, most important first. */
import { ROLES } from '../../scene/roles.ts';
import type { Lane, Term } from '../../story/notation.ts';
import type { Excerpt } from './excerpt.ts';
import type { Frame, Range, Spot } from './frame.ts';
import { crossesOf } from './marks.ts';
import { contains, hasExpired, isStopped, overlaps } from './recording.ts';
import type { Interval, Lifeline, RecordedMessage, Span } from './recording.ts';
import { ofKind } from './remarks.ts';
import { instant } from './window.ts';
import type { Words } from './words.ts';

export interface Annotation {
  readonly text: string;
  /** Replaces the text in the summary. */
  readonly spoken?: string;
  readonly token: string;
  readonly timeUs: number;
  /** The points that it describes. It is placed near one of them. */
  readonly anchors: readonly Spot[];
  /**
   * Alternative positions if there is no room near an anchor. A label that names its node is unambiguous on any
   * lifeline.
   */
  readonly fallbacks?: readonly Spot[];
  /** The ends of the bar, band or wedge that it names. */
  readonly extent?: Range;
  /** Whether it may stand inside that bar or band. */
  readonly mayBeInside?: boolean;
  /** It names the event that begins the band, so it must stand at that end. */
  readonly namesStart?: boolean;
  /** It names a kind of symbol, so it is left out once another label has done that. */
  readonly isKey?: boolean;
  /** It names an instant on a strip's lifeline, which gets a dot. */
  readonly isMoment?: boolean;
  /** The arrows that it describes. */
  readonly messages?: readonly RecordedMessage[];
  /** Placed after the labels of messages. A custom protocol may change a node's label at every event. */
  readonly isMinor?: boolean;
  /** It interrupts an arrow if there is no other room. */
  readonly isEssential?: boolean;
  /** The position of the lifeline that it must be next to, because it does not name its node. */
  readonly lane?: number;
}

/** A figure also names a fault that began before its story. */
const isNamedIn = (excerpt: Excerpt, span: Span): boolean =>
  contains(excerpt, span.fromUs) || (excerpt.isInFigure && isStopped(span) && contains(span, excerpt.fromUs + 1));

function faultOf(span: Span, before: Span | undefined, isEarlier: boolean): Term['label'] | undefined {
  if (isStopped(span) && isEarlier) return span.role === 'crashed' ? 'is-down' : 'is-frozen';
  if (isStopped(span)) return span.label ?? (span.role === 'crashed' ? 'crashes' : 'freezes');
  if (before && isStopped(before)) return before.role === 'crashed' ? 'recovers' : 'resumes';
  return undefined;
}

/** In a strip, a label stands by its own lifeline, so it need not repeat the name. */
function onLifeline(frame: Frame, words: Words, id: string, term: Term & Interval, token: string): Annotation {
  const name = words.name(id);
  const whole = words.term({ label: term.label, values: { ...term.values, node: name } });
  const text = frame.isStrip && whole.startsWith(`${name} `) ? whole.slice(name.length + 1) : whole;
  const isNamed = term.label !== 'custom-mark' && whole.includes(name);
  const spoken = isNamed ? whole : words.term({ label: 'custom-state', values: { text, node: name } });
  const [from, to] = frame.range(term);
  const lane = frame.lanes.get(id)!;
  const timeUs = Math.max(term.fromUs, frame.excerpt.fromUs);
  const subject = to > from ? { extent: [from, to] as const } : { isMoment: frame.excerpt.isInFigure };
  return { text, spoken, token, timeUs, lane, anchors: [[(from + to) / 2, lane]], ...subject };
}

function roleChanges(frame: Frame, { id, spans, phases }: Lifeline, words: Words): Annotation[] {
  const { fromUs } = frame.excerpt;
  const across = frame.lanes.get(id)!;
  const lanes = [...frame.lanes.values()];
  return spans.flatMap((span, index) => {
    const fault = faultOf(span, spans[index - 1], span.fromUs < fromUs);
    const label = fault ?? span.label;
    if (!label || (index === 0 && !fault) || !isNamedIn(frame.excerpt, span)) return [];
    const [from, to] = frame.range(span);
    const annotation: Annotation = {
      text: words.term({ label, values: { ...span.values, node: words.name(id) } }),
      token: fault ? 'text' : ROLES[span.role].text,
      timeUs: Math.max(span.fromUs, fromUs),
      anchors: [[fault ? from : Math.min(from + 80, (from + to) / 2), across - 1]],
      fallbacks: lanes.map((lane): Spot => [fault ? from : Math.min(from + 40, to), lane - 1]),
    };
    if (frame.isStrip && label !== 'custom-state') {
      const over = (when: Interval) => onLifeline(frame, words, id, { ...span, ...when, label }, annotation.token);
      if (!fault) return phases.length === 0 ? over(span) : [];
      if (!isStopped(span)) return over(instant(span.fromUs));
      return { ...over(span), mayBeInside: true, namesStart: span.fromUs >= fromUs, anchors: [[from, across]] };
    }
    if (label !== 'custom-state') return annotation;
    // A change of colour alone would repeat the text, as if it were new.
    if (frame.excerpt.isAnnotated || span.values?.['text'] === spans[index - 1]?.values?.['text']) return [];
    return { ...annotation, anchors: [[from, across - 1]], fallbacks: [], isMinor: true };
  });
}

/** Violations come first. */
function remarkLabels(frame: Frame, words: Words): Annotation[] {
  const { excerpt } = frame;
  const lanes = [...frame.lanes.values()];
  const ranked = (['alarm', 'event', 'bar', 'dot'] as const).flatMap((kind) => ofKind(frame, kind));
  return ranked.flatMap((remark): Annotation[] => {
    const { lane, role, result, fromUs, untilUs } = remark;
    const hasResult = result && untilUs <= excerpt.untilUs;
    const { label, values } = hasResult ? result : remark;
    const token = ROLES[role].text;
    const timeUs = hasResult ? untilUs : fromUs;
    if (!lane) {
      const [along] = frame.range(remark);
      const [top, bottom] = [lanes[0]! - 9, lanes.at(-1)! + 9].map((across): Spot[] => [[along, across]]);
      return [{ text: words.term(remark), token, timeUs, anchors: top!, fallbacks: bottom!, isEssential: true }];
    }
    const own = onLifeline(frame, words, lane, { ...remark, label, values }, token);
    const isMinor = frame.isStrip && !values && ranked.find((each) => each.label === label) !== remark;
    return own.text === '' ? [] : [{ ...own, timeUs, isMinor, isEssential: true }];
  });
}

function partitionChanges(frame: Frame, words: Words): Annotation[] {
  const { excerpt } = frame;
  const lanes = [...frame.lanes.values()];
  const edges = frame.isStrip ? [lanes[0]! - 9, lanes.at(-1)! + 9] : [lanes[0]! - 9];
  const at = (timeUs: number, label: Term['label'], token: string, shift = 0): Annotation => ({
    text: words.term({ label }),
    token,
    timeUs,
    anchors: edges.map((across) => [Math.max(frame.start, frame.along(timeUs)) + shift, across]),
  });
  return excerpt.partitions.flatMap((partition, index) => {
    const { fromUs, untilUs, sides } = partition;
    const heals = contains(excerpt, untilUs) && excerpt.partitions[index + 1]?.fromUs !== untilUs;
    const cut = { ...at(fromUs, sides.size > 0 ? 'partition' : 'link-cut', 'fail-text', 24), isKey: frame.isStrip };
    const extent = frame.range(partition);
    const [lane = lanes[0]! + frame.gap / 2] = frame.walls(partition);
    return [
      cut,
      ...(frame.isStrip ? [{ ...cut, mayBeInside: true, extent, lane }] : []),
      ...(heals ? [at(untilUs, 'heals', 'text')] : []),
    ];
  });
}

function firstTimeout(frame: Frame, words: Words): Annotation[] {
  const [first] = frame.excerpt.timeouts
    .filter((timeout) => hasExpired(timeout) && contains(frame.excerpt, timeout.untilUs))
    .sort((a, b) => a.untilUs - b.untilUs);
  if (!first) return [];
  const { timeouts, showsAll } = frame.excerpt;
  const rivals = timeouts.filter((timeout) => timeout !== first && overlaps(timeout, first));
  const isFirst =
    showsAll &&
    rivals.length > 0 &&
    first.untilUs - frame.excerpt.fromUs > frame.excerpt.time.hopUs &&
    rivals.every(({ deadlineUs }) => deadlineUs > first.deadlineUs);
  const count = 1 + rivals.filter((rival) => hasExpired(rival) && rival.untilUs === first.untilUs).length;
  const label = showsAll && count > 1 ? 'time-out-together' : isFirst ? 'times-out-first' : 'times-out';
  const term = { label: label === 'time-out-together' ? label : 'timeout', values: { count } } as const;
  if (frame.isStrip) return [onLifeline(frame, words, first.lane, { ...instant(first.untilUs), ...term }, 'text')];
  const [from, to] = frame.range(first);
  return [
    {
      text: words.term({ label, values: { node: words.name(first.lane), count } }),
      token: 'follower-text',
      timeUs: first.untilUs,
      anchors: [[Math.max(to - 110, (from + to) / 2), frame.lanes.get(first.lane)! - 1]],
    },
  ];
}

/** Faults, role changes and timeouts in the window. */
export function eventsOf(frame: Frame, words: Words): readonly Annotation[] {
  const changes = frame.excerpt.lifelines.flatMap((lifeline) => roleChanges(frame, lifeline, words));
  const phases = frame.excerpt.lifelines.flatMap((lifeline) =>
    frame.phasesOf(lifeline).map((phase) => {
      const own = onLifeline(frame, words, lifeline.id, phase, ROLES[phase.role].text);
      return { ...own, mayBeInside: true, isKey: true };
    }),
  );
  const ofNodes = [...changes, ...phases.sort((a, b) => a.timeUs - b.timeUs), ...firstTimeout(frame, words)];
  return [...remarkLabels(frame, words), ...partitionChanges(frame, words), ...ofNodes];
}

/** A strip has no legend, so it names the first wedge and the first cross that have room beside them. */
function symbolNames(frame: Frame, words: Words): Annotation[] {
  const wedges = frame.excerpt.timeouts.map((timeout) =>
    onLifeline(frame, words, timeout.lane, { ...timeout, label: 'election-timeout' }, 'follower-text'),
  );
  const lost = { text: words.term({ label: 'lost' }), token: 'fail-text' };
  const losses = crossesOf(frame).map((spot) => ({ ...lost, timeUs: frame.timeAt(spot[0]), anchors: [spot] }));
  return [...wedges, ...losses].map((each) => ({ ...each, isKey: true })).sort((a, b) => a.timeUs - b.timeUs);
}

/** One label for each burst: the arrows of one kind that an exchange sends at about the same time. */
function bursts(frame: Frame, words: Words): Annotation[] {
  const { excerpt } = frame;
  const groups: RecordedMessage[][] = [];
  for (const message of excerpt.arrows) {
    const { style, exchange, fromUs, announces } = message;
    // The new role already has a label.
    const isDecisive = excerpt.decisive.has(message);
    if (announces && style.weight !== 'story' && !isDecisive && !frame.isStrip) continue;
    const group = groups.find(
      ([first]) =>
        excerpt.decisive.has(first!) === isDecisive &&
        words.term(first!.style) === words.term(style) &&
        (first!.exchange === exchange || first!.fromUs === fromUs) &&
        (first!.from === message.from || first!.to === message.to) &&
        fromUs - first!.fromUs < excerpt.time.hopUs,
    );
    if (group) group.push(message);
    else groups.push([message]);
  }
  const rankOf = ([first]: readonly RecordedMessage[]): number =>
    (first!.style.role === 'fail' ? 0 : /^(ack|response)$/.test(first!.style.label) ? 2 : 1) +
    (excerpt.isInFigure ? 2 * ['story', 'traffic', 'routine'].indexOf(first!.style.weight) : 0);
  return groups
    .sort((a, b) => rankOf(a) - rankOf(b))
    .map((messages) => {
      const { style, fromUs } = messages[0]!;
      const count = new Set(messages.map(({ sender }) => sender)).size;
      // A count would be wrong if some of the burst might be out of view.
      const isWhole = excerpt.showsAll && fromUs >= excerpt.fromUs && fromUs + excerpt.time.hopUs <= excerpt.untilUs;
      return {
        text: words.term(
          isWhole && style.caption && !frame.isStrip ? { label: style.caption, values: { count } } : style,
        ),
        token: ROLES[style.role].text,
        timeUs: fromUs,
        messages,
        isEssential: excerpt.decisive.has(messages[0]!),
        anchors: messages.slice(-6).flatMap((message) => {
          const [from, to] = frame.route(message);
          // A late message may begin far outside the window, or cross many other arrows before it matters.
          const isLong = excerpt.decisive.has(message) && to[0] - from[0] > 3 * frame.pxPerHop && to[0] <= frame.end;
          const shares = isLong
            ? [1, 2].map((hops) => 1 - (hops * frame.pxPerHop) / (to[0] - from[0]))
            : frame.isStrip
              ? [0.2]
              : [0.3, 0.5, 0.75, 0];
          return (message.loss && messages.some(({ loss }) => !loss) ? [] : shares).map((share): Spot => [
            from[0] + (to[0] - from[0]) * share,
            from[1] + (to[1] - from[1]) * share,
          ]);
        }),
      };
    });
}

/** Labels roles that began before the window, if the label limit allows. */
function standingRoles(frame: Frame, words: Words): Annotation[] {
  const { lifelines, fromUs } = frame.excerpt;
  return lifelines.flatMap(({ id, spans, phases }) => {
    if (frame.isStrip && phases.length > 0) return [];
    const span = spans.find((each) => overlaps(each, frame.excerpt));
    if (!span?.label || !span.thick || span.fromUs > fromUs || frame.range(span)[1] < frame.start + 150) return [];
    return {
      text: words.term({ label: span.label, values: { ...span.values, node: words.name(id) } }),
      token: ROLES[span.role].text,
      timeUs: fromUs,
      anchors: [[frame.start + 50, frame.lanes.get(id)! - 1]],
    };
  });
}

/** Marks the start of the silence that ends in a timeout. */
function silence(frame: Frame, words: Words): Annotation[] {
  const { timeouts, messages } = frame.excerpt;
  const last = timeouts.at(-1);
  const reset = last && messages.find(({ to, untilUs }) => to === last.lane && untilUs === last.fromUs);
  if (!reset || reset.style.role !== 'leader') return [];
  const [, [along, across]] = frame.route(reset);
  return [
    {
      text: words.term({ label: 'last-heartbeat' }),
      token: 'muted',
      timeUs: reset.untilUs,
      anchors: [[along, across + 9]],
    },
  ];
}

/** The state of a node after the handler that is shown. It may last no time, and so have no span. */
function handlerState(frame: Frame, words: Words, { lane, timeUs }: HandlerMark): Annotation[] {
  const { id, label, values, role } = lane;
  if (!label) return [];
  const across = frame.lanes.get(id)!;
  const text = words.term({ label, values: { ...values, node: words.name(id) } });
  const along = frame.along(timeUs);
  return [{ text, token: ROLES[role].text, timeUs, anchors: [[along, across - 1]], isEssential: true }];
}

export interface HandlerMark {
  readonly lane: Lane;
  readonly timeUs: number;
}

export function annotationsOf(frame: Frame, words: Words, handler?: HandlerMark): readonly Annotation[] {
  const arrows = bursts(frame, words);
  const own = handler ? handlerState(frame, words, handler) : [];
  const isRepeated = ({ text, timeUs }: Annotation): boolean => text === own[0]?.text && timeUs === own[0].timeUs;
  const all = [
    ...own,
    ...arrows.filter(({ isEssential }) => isEssential),
    ...eventsOf(frame, words).filter((event) => !isRepeated(event)),
    ...arrows.filter(({ isEssential }) => !isEssential),
    ...(frame.isStrip ? symbolNames(frame, words) : silence(frame, words)),
    ...standingRoles(frame, words),
  ];
  return [...all.filter(({ isMinor }) => !isMinor), ...all.filter(({ isMinor }) => isMinor)];
}
