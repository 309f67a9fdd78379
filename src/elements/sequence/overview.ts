/**
 * Draws a miniature of the whole run's roles, with a frame around the window. It is the bottom row of a drawing. In px.
 *
 *     note     title ──━━━━━[━━───────]──╌╌╌╌──── duration
 */
import { groupBy } from '../../models/kernel/group-by.ts';
import { clamp } from '../../scene/clamp.ts';
import { centreOf } from '../../scene/layout/nearness.ts';
import type { Box } from '../../scene/layout/nearness.ts';
import { fitted, textWidth } from '../../scene/layout/widths.ts';
import { ROLES } from '../../scene/roles.ts';
import { colour, group, label, shape } from '../../story/plot/shapes.ts';
import type { Shape } from '../../story/plot/shapes.ts';
import type { Frame } from './frame.ts';
import { rectOf } from './geometry.ts';
import { bar, stroke } from './marks.ts';
import type { Interval, Lifeline, Recording, Span } from './recording.ts';
import { overviewHeight } from './room.ts';
import type { Words } from './words.ts';

export interface Overview {
  /** Omits roles after `horizonUs`. */
  draw(horizonUs: number): Shape;
  /** Spans the run from its start to its end. */
  readonly box: Box;
}

/** The box of the miniature, and the x of a time in it. */
interface Scale {
  readonly box: Box;
  xOf(timeUs: number): number;
}

/** How far the marks of partitions and violations stay inside the top and bottom of the window's frame. */
const inset = 3;

/** Times outside the recorded part of the run go to its nearer end. */
function scaleOf(box: Box, recording: Recording, endUs: number): Scale {
  const xOf = (timeUs: number): number => {
    const share = clamp(timeUs, recording.fromUs, Math.min(endUs, recording.untilUs)) / endUs;
    return Math.round(10 * (box.left + share * (box.right - box.left))) / 10;
  };
  return { box, xOf };
}

const boxDuring = ({ box, xOf }: Scale, { fromUs, untilUs }: Interval): Box => ({
  ...box,
  left: xOf(fromUs),
  right: xOf(untilUs),
});

/** Only hollow roles, such as that of a crashed node, and thick ones stand out at this size. */
function styleOf({ role, thick }: Span) {
  if (ROLES[role].hollow) return 'hollow';
  return thick ? role : 'plain';
}

function drawLifelines({ box, xOf }: Scale, lifelines: readonly Lifeline[]): Shape[] {
  const gap = Math.min(5, 24 / lifelines.length + 0.2);

  return lifelines.flatMap(({ spans }, index) => {
    const y = (centreOf(box).y + (index - (lifelines.length - 1) / 2) * gap).toFixed(1);
    return [...groupBy(spans, styleOf)].map(([style, alike]) => {
      const d = alike.map(({ fromUs, untilUs }) => `M${xOf(fromUs)},${y}H${xOf(untilUs)}`).join('');
      if (style === 'hollow') return stroke(d, 'idle', 1, { 'stroke-dasharray': '2 3' });
      if (style === 'plain') return stroke(d, 'link', 1, { opacity: 0.5 });
      return bar(d, style, Math.min(3, gap));
    });
  });
}

/** What happens in the run: its partitions, roles and violations. */
function drawRun(scale: Scale, recording: Recording, lifelines: readonly Lifeline[]): Shape[] {
  const top = scale.box.top + inset;
  const bottom = scale.box.bottom - inset;

  const partitions = recording.partitions.map((partition) =>
    shape('rect', { ...rectOf({ ...boxDuring(scale, partition), top, bottom }), fill: colour('fail'), opacity: 0.12 }),
  );
  const violations = recording.remarks
    .filter(({ kind }) => kind === 'alarm')
    .map(({ fromUs }) => stroke(`M${scale.xOf(fromUs)},${top}v${bottom - top}`, 'fail', 2, { class: 'violation' }));

  return [...partitions, ...drawLifelines(scale, lifelines), ...violations];
}

/** A long run is recorded only around the playhead. A single line represents the rest. */
function drawUnrecorded({ box, xOf }: Scale, endUs: number): Shape {
  const { y } = centreOf(box);
  return stroke(`M${box.left},${y}H${xOf(0)}M${xOf(endUs)},${y}H${box.right}`, 'link', 1, { opacity: 0.5 });
}

function drawWindow(scale: Scale, window: Interval): Shape {
  const rect = rectOf(boxDuring(scale, window));
  const width = Math.max(4, rect.width);
  return shape('rect', { ...rect, width, rx: Math.min(4, width / 2), fill: 'none', stroke: colour('muted') });
}

export function drawOverview(
  { room, excerpt }: Frame,
  recording: Recording,
  endUs: number,
  words: Words,
  note: string,
): Overview {
  // On a phone there is no room for both the note and the title.
  const title = note !== '' && room.width < 600 ? '' : words.term({ label: 'whole-run' });
  const shortNote = fitted(note, 12, 400, 0.55 * room.width);
  const duration = words.duration(endUs);

  // The miniature takes the width that the texts leave.
  const left = textWidth(shortNote, 12) + textWidth(title, 12) + (note && title ? 40 : 12);
  const width = Math.max(1, room.width - left - textWidth(duration, 12) - 10);
  const box = { left, right: left + width, top: room.height - overviewHeight + 3, bottom: room.height - 1 };
  const scale = scaleOf(box, recording, endUs);

  const baseline = centreOf(box).y + 4;
  const surround = group([
    label(0, baseline, shortNote),
    label(left - 7, baseline, title, { anchor: 'end' }),
    label(room.width, baseline, duration, { anchor: 'end' }),
    drawUnrecorded(scale, endUs),
    drawWindow(scale, excerpt),
  ]);
  const run = drawRun(scale, recording, excerpt.lifelines);
  const whole = group([group(run), surround]);

  const draw = (horizonUs: number): Shape => {
    if (horizonUs === Infinity) return whole;

    const past = rectOf({ ...box, right: Math.max(left, scale.xOf(horizonUs)) });
    const clip = shape('clipPath', { id: 'sequence-overview' }, [shape('rect', past)]);
    return group([group(run, { 'clip-path': 'url(#sequence-overview)' }), surround, clip]);
  };
  return { box, draw };
}
