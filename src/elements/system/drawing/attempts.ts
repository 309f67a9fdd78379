/** Draws the attempts of the latest request on a time axis. Each wait is an arc, so a longer wait is a larger one. */
import { tracesOf } from '../../../models/system/measures/rates.ts';
import type { Trace } from '../../../models/system/measures/traces.ts';
import type { SystemState } from '../../../models/system/state.ts';
import { times } from '../../../scene/bodies/parts.ts';
import type { PictureBuilder } from '../../../scene/picture.ts';
import type { SystemMoment } from '../system.types.ts';
import { durationOf } from '../system.words.ts';
import type { Layout } from './layout.ts';
import { note } from './note.ts';

/** The traced requests, oldest first. */
export const requestsOf = (state: SystemState): readonly Trace[] => [...tracesOf(state)].sort((a, b) => a.id - b.id);

export function drawAttempts(moment: SystemMoment, { plate, places }: Layout, picture: PictureBuilder): void {
  const { state, nowUs, text } = moment;
  const half = plate.width / 2 - 0.45;
  const z = places[0]!.z + 4.7;
  const words = { role: 'text', priority: 'note', ground: 'plain' } as const;
  const axis = [
    { x: -half, z },
    { x: half + 0.3, z },
  ];
  picture.paint({ form: 'line', id: 'attempts/axis', tone: 'text', arrow: true, points: axis });
  picture.label(note('attempts/axis', { x: -0.52 * half, y: 0, z: z + 0.4 }, text('system.attempts-axis'), words));
  const request = requestsOf(state).at(-1);
  if (!request) return;
  const { askedUs, endedUs } = request;
  const { backoffUs, latencyUs } = state.config.links[0]!;
  // The axis has room for four doubling waits from the start, so that runs with and without a cap have the same scale.
  const lengthUs = Math.max(1, 15.5 * backoffUs + 10 * latencyUs, (endedUs ?? nowUs) - askedUs);
  const xOf = (us: number): number => half * ((2 * (us - askedUs)) / lengthUs - 1);
  const spans = [...request.spans.values()];
  const change = moment.last?.('system.set', ({ data }) => data['name'] === 'errors');
  const mended = change && state.config.nodes.every(({ errors }) => !errors) ? xOf(change.timeUs) : half;
  if (Math.abs(mended) < half && spans.every(({ sentUs, status }) => xOf(sentUs) < mended || (status ?? 200) === 200)) {
    const id = 'attempts/mended';
    const points = [mended, half].map((x) => ({ x, z: z + 0.35 }));
    picture.paint({ form: 'line', id, tone: 'ok', width: 0.14, points });
    picture.label(note(id, { x: (mended + half) / 2, y: 0, z: z + 0.4 }, text('system.errors-end'), words));
  }
  spans.forEach((span, at) => {
    const id = `attempts/${span.call}`;
    const x = xOf(span.sentUs);
    const next = spans[at + 1];
    const [body, role] =
      span.status === null
        ? (['ball', 'client'] as const)
        : span.status === 200
          ? (['tick', 'ok'] as const)
          : (['cross', 'fail'] as const);
    picture.prop({ id, body, role, x, z: z + 0.2, size: 0.6, shadow: false });
    if (span.endedUs === null || (next ? next.sentUs < span.endedUs : endedUs !== null)) return;
    const width = xOf(next?.sentUs ?? nowUs) - x;
    const rise = Math.min(1.5, 0.4 * width);
    const points = times(13, (step) => ({
      x: x + (width * step) / 12,
      z: z - 0.45 - (rise * step * (12 - step)) / 36,
    }));
    picture.paint({
      form: 'line',
      id,
      tone: 'client',
      points,
      moves: true,
      ...(!next && { dash: 'dots' }),
    });
    // The labels of short waits in a row would run together, so only every second one has its own.
    if (next && width > (at % 2 === 0 ? 0.07 : 0.1) * plate.width)
      picture.label({
        ...words,
        id,
        at: { ...points[6]!, y: 0.25 },
        side: 'centre',
        sure: true,
        small: true,
        text: durationOf((next.sentUs - span.endedUs) / 1000, moment),
      });
  });
}
