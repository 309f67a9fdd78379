/** The three signals as things on their shelves: log lines are pages, measurements pins on a chart, and traces bars. */
import { defineBody } from '../../scene/bodies/body.ts';
import { at, fine, layers, leaning, rect, times } from '../../scene/bodies/parts.ts';
import { block } from '../../scene/ground/outlines.ts';
import type { PictureBuilder, Role } from '../../scene/picture.ts';
import { ROLES } from '../../scene/roles.ts';
import type { Lane, LaneForm } from './layout.ts';

/** A sheet of text, with a heading in the colour of its severity. */
export const page = defineBody('page', () =>
  leaning(
    at(0, 0.33, 0, [
      rect('tone', 0.5, 0.66, 0.05),
      at(
        0,
        -0.07,
        0.025,
        layers(rect('paper', 0.42, 0.44), [
          times(2, (i) => at(0, 0.13 - 0.26 * i, 0, rect('dark', 0.3, 0.045))),
          fine(at(-0.04, 0, 0, rect('dark', 0.22, 0.045))),
        ]),
      ),
    ]),
  ),
);

const roleOfLane = { logs: 'log', metrics: 'metric', traces: 'span' } as const;

/** An item on a lane. A `traced` item belongs to the followed trace, and is larger and outlined. */
interface Signal {
  readonly id: string;
  readonly x: number;
  readonly traced?: boolean;
  /** The entry that clicking it selects. */
  readonly entry?: string;
}

const markOf = (lane: Lane, { z }: LaneForm, { id, x, traced, entry }: Signal) => ({
  id: `${lane}/${id}`,
  x,
  z,
  role: roleOfLane[lane],
  shadow: false,
  ...(entry && { entry }),
  ...(traced && { edge: 'text', contour: 1.5 }),
});

/** A lane's ground, with its name at the left end. */
export function drawShelf(picture: PictureBuilder, lane: Lane, form: LaneForm, word: string): void {
  const { x, z, width, depth } = form;
  const outline = block({ x: x + width / 2, z }, width, depth);
  const role = roleOfLane[lane];
  picture.island({ id: `${lane}/shelf`, outline, drop: 0.12 });
  picture.paint({ form: 'area', id: `${lane}/tray`, points: outline, tone: 'lane' });
  picture.label({
    id: `${lane}/word`,
    at: { x: x + 0.8, y: 0.1, z },
    text: word,
    role,
    priority: 34,
    side: 'centre',
    ground: 'pill',
    strong: true,
  });
}

export function drawLog(picture: PictureBuilder, form: LaneForm, log: Signal & { readonly role: Role }): void {
  picture.prop({ ...markOf('logs', form, log), role: log.role, body: page, size: log.traced ? 0.92 : 0.7 });
}

/** Each measurement stands at `share` (0–1) of the chart's height. */
export function drawMetrics(
  picture: PictureBuilder,
  form: LaneForm,
  metrics: readonly (Signal & { readonly share: number })[],
): void {
  const heads = metrics.map(({ x, share }) => ({ x, y: 0.1 + 0.48 * share, z: form.z }));
  const line = { form: 'line', tone: ROLES.metric.line } as const;
  if (heads.length > 1) picture.paint({ ...line, id: 'metrics/chart', width: 0.05, points: heads });
  metrics.forEach((metric, n) => {
    const head = heads[n]!;
    const size = metric.traced ? 0.52 : 0.36;
    picture.paint({ ...line, id: `metrics/${metric.id}/pin`, width: 0.025, points: [{ ...head, y: 0 }, head] });
    picture.prop({ ...markOf('metrics', form, metric), body: 'ball', y: head.y - 0.3 * size, size });
  });
}

/** A trace is as long as its duration. One that was not `kept` is only an outline. */
export function drawTrace(picture: PictureBuilder, form: LaneForm, trace: Signal, width: number, kept: boolean): void {
  const bar = { ...markOf('traces', form, trace), shape: 'block', width, depth: 0.3 } as const;
  picture.solid(
    kept
      ? // An outline goes around the top face only, so the followed trace is flat.
        { ...bar, ...(trace.traced ? { y: 0.08, depth: 0.56, height: 0.01 } : { height: 0.16 }) }
      : { ...bar, id: `out/${trace.id}`, height: 0, role: 'link', finish: 'outline' },
  );
}
