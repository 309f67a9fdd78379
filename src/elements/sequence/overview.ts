/** A miniature of the whole run's roles, with a frame around the window. */
import { clamp } from '../../scene/clamp.ts';
import { groupBy } from '../../models/kernel/group-by.ts';
import { fitted, textWidth } from '../../scene/layout/widths.ts';
import { ROLES } from '../../scene/roles.ts';
import { colour, group, label, shape } from '../../story/plot/shapes.ts';
import type { Shape } from '../../story/plot/shapes.ts';
import { overviewHeight } from './frame.ts';
import type { Box, Frame } from './frame.ts';
import { bar, stroke } from './marks.ts';
import type { Interval, Recording } from './recording.ts';
import type { Words } from './words.ts';

export interface Overview {
  /** Omits roles after `horizonUs`. */
  draw(horizonUs: number): Shape;
  /** Spans the run from its start to its end. */
  readonly box: Box;
}

export function drawOverview(
  { room, excerpt }: Frame,
  recording: Recording,
  endUs: number,
  words: Words,
  note: string,
): Overview {
  const total = words.duration(endUs);
  // On a phone there is no room for both the note and the title.
  const title = note !== '' && room.width < 600 ? '' : words.term({ label: 'whole-run' });
  const shortNote = fitted(note, 12, 400, 0.55 * room.width);
  const x = textWidth(shortNote, 12) + textWidth(title, 12) + (note && title ? 40 : 12);
  const box = {
    x,
    y: room.height - overviewHeight + 3,
    width: Math.max(1, room.width - x - textWidth(total, 12) - 10),
    height: overviewHeight - 4,
  };
  const xOf = (timeUs: number): number =>
    Math.round(10 * (x + (clamp(timeUs, recording.fromUs, Math.min(endUs, recording.untilUs)) / endUs) * box.width)) /
    10;
  const widthOf = ({ fromUs, untilUs }: Interval): number => xOf(untilUs) - xOf(fromUs);
  const middle = box.y + box.height / 2;
  const gap = Math.min(5, 24 / excerpt.lifelines.length + 0.2);

  const lines = excerpt.lifelines.flatMap(({ spans }, index) => {
    const y = (middle + (index - (excerpt.lifelines.length - 1) / 2) * gap).toFixed(1);
    const styles = groupBy(spans, ({ role, thick }) => (ROLES[role].hollow ? 'stopped' : thick ? role : 'rest'));
    return [...styles].map(([style, alike]) => {
      const d = alike.map(({ fromUs, untilUs }) => `M${xOf(fromUs)},${y}H${xOf(untilUs)}`).join('');
      if (style === 'stopped') return stroke(d, 'idle', 1, { 'stroke-dasharray': '2 3' });
      return style === 'rest' ? stroke(d, 'link', 1, { opacity: 0.5 }) : bar(d, style, Math.min(3, gap));
    });
  });
  const partitions = recording.partitions.map((partition) =>
    shape('rect', {
      x: xOf(partition.fromUs),
      y: box.y + 3,
      width: widthOf(partition),
      height: box.height - 6,
      fill: colour('fail'),
      opacity: 0.12,
    }),
  );
  const window = { ...box, x: xOf(excerpt.fromUs), width: Math.max(4, widthOf(excerpt)) };
  const frame = group([
    label(0, middle + 4, shortNote),
    label(x - 7, middle + 4, title, { anchor: 'end' }),
    label(room.width, middle + 4, total, { anchor: 'end' }),
    // A long run is recorded only around the playhead. A single line represents the rest.
    stroke(`M${x},${middle}H${xOf(0)}M${xOf(endUs)},${middle}H${x + box.width}`, 'link', 1, { opacity: 0.5 }),
    shape('rect', { ...window, rx: Math.min(4, window.width / 2), fill: 'none', stroke: colour('muted') }),
  ]);
  const alarms = recording.remarks
    .filter(({ kind }) => kind === 'alarm')
    .map(({ fromUs }) => stroke(`M${xOf(fromUs)},${box.y + 3}v${box.height - 6}`, 'fail', 2, { class: 'violation' }));
  const roles = [...partitions, ...lines, ...alarms];
  const whole = group([group(roles), frame]);
  const until = (horizonUs: number): Shape => {
    const past = shape('rect', { ...box, width: Math.max(0, xOf(horizonUs) - x) });
    const clip = shape('clipPath', { id: 'sequence-overview' }, [past]);
    return group([group(roles, { 'clip-path': 'url(#sequence-overview)' }), frame, clip]);
  };
  return { box, draw: (horizonUs) => (horizonUs === Infinity ? whole : until(horizonUs)) };
}
