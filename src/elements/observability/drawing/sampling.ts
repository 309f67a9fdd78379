/** Draws which of the latest traces sampling has kept. */
import { slowTraceUs } from '../../../models/observability/durations.ts';
import { outcomes, verdictsOn } from '../../../models/observability/verdicts.ts';
import { causeLook } from '../../../scene/marks/label.ts';
import type { PictureBuilder } from '../../../scene/picture.ts';
import type { ObservingMoment } from '../observability.types.ts';
import { presentVerdicts } from '../present-verdicts.ts';
import { flatBar, inColumn, written } from './columns.ts';
import { INDENT } from './layout.ts';
import type { Layout, Part } from './layout.ts';

/** The number of requests that the model remembers. */
const columns = 14;
/** The height of the tallest bar. */
const TALLEST = 2.9;

/** A request's bar. One whose trace was not kept is only a pale shape. */
const barOf = (isKept: boolean) =>
  ({ ...flatBar, ...(isKept ? ({ role: 'span' } as const) : ({ role: 'link', opacity: 0.3 } as const)) }) as const;

/** Says beside the lane's name what a kind of bar is. */
function drawKey({ text, tall }: ObservingMoment, layout: Layout, isKept: boolean, picture: PictureBuilder): void {
  const key = isKept ? 'kept' : 'dropped';
  const { z } = layout.headingOf('traces');
  const x = layout.lanes.traces.x + layout.end - (isKept ? 2 : 1) * (tall ? 2.7 : 1.9);
  picture.solid({ ...barOf(isKept), id: `traces/${key}`, x, z: z + 0.2, width: 0.22, height: 0.25 });
  const words = { at: { x: x + 0.22, y: 0, z }, text: text(`observability.trace-${key}`) };
  picture.label({ ...inColumn, id: `traces/${key}`, ...words, small: true });
}

/** A bar for each of the latest requests, oldest first, as high as the request was long. Slow ones have a snail. */
export const drawSample: Part = (moment, layout, _, picture) => {
  const { state, text } = moment;
  const { finished, stores, collector } = state;
  const {
    lanes: { traces },
    word,
    end,
    note,
  } = layout;
  if (finished.length === 0) return;

  // The store forgets old traces, which must not look as if sampling had dropped them.
  const isKept = (traceId: string): boolean => stores.traces.has(traceId) || collector.decided.get(traceId) === 'kept';
  const pitch = (end - word - 0.2) / columns;
  const longestUs = Math.max(...finished.map(({ durationUs }) => durationUs));
  const heightOf = (us: number): number => Math.max(0.1, (TALLEST * us) / Math.max(longestUs, 1.5 * slowTraceUs));
  const { z } = traces;
  const left = traces.x + word;
  const right = traces.x + end;

  if (finished.some(({ traceId }) => isKept(traceId))) drawKey(moment, layout, true, picture);
  // Only the head's decision is final at once.
  if (finished.some(({ sampled }) => !sampled)) drawKey(moment, layout, false, picture);
  const order = {
    at: { x: (left + right) / 2, y: 0, z: z + 0.65 * note },
    text: text('observability.latest-requests'),
  };
  picture.label({ ...written, id: 'traces/order', ...order, priority: 'fact', sure: true, small: true });
  for (const us of [0, slowTraceUs]) {
    const y = us && heightOf(us);
    const points = [left, right].map((x) => ({ x, y, z: z + (us ? -0.03 : 0.03) }));
    picture.paint({
      form: 'line',
      id: `traces/level-${us}`,
      tone: 'link',
      width: 0.015,
      ...(us > 0 && { dash: 'dash' }),
      points,
    });
    const words = { at: { x: left, y, z }, text: text('observability.ms', { ms: us / 1000 }) };
    picture.label({
      ...written,
      id: `traces/level-${us}`,
      ...words,
      side: 'left',
      role: 'muted',
      priority: 'fact',
      small: true,
    });
  }

  finished.forEach(({ request, traceId, durationUs, sampled }, at) => {
    const id = `traces/sample-${at}`;
    const x = left + (at + 0.5) * pitch;
    const height = heightOf(durationUs);
    const entry = stores.traces.has(traceId) && { entry: `trace:${traceId}` };
    picture.solid({ ...barOf(isKept(traceId)), id, x, z, width: 0.72 * pitch, height, ...entry });
    if (durationUs <= slowTraceUs) return;

    const size = Math.max(0.4, 0.9 * pitch);
    picture.prop({ id: `${id}/slow`, body: 'snail', role: 'ok', x, y: height, z, size, shadow: false });
    if (durationUs < longestUs || (sampled && !isKept(traceId))) return;
    // A service that gets no context samples for itself, and may have recorded a fragment.
    if (!sampled && [...stores.traces.values()].some(({ spans }) => spans[0]?.request === request)) return;
    const words = {
      at: { x, y: height + 0.6 * size, z },
      text: text(`observability.slow-${sampled ? 'kept' : 'dropped'}`),
    };
    picture.label({ id: 'traces/slowest', ...words, ...causeLook, role: sampled ? 'ok' : 'fail' });
  });
};

const roleOfOutcome = { normal: 'span', slow: 'warn', failed: 'fail' } as const;

/** The same records in a row for each outcome, which shows what the sampling favours. */
export const drawVerdicts: Part = (moment, { boardOf, lanes }, _, picture) => {
  const { state, text, tall } = moment;
  if (verdictsOn(state, ...outcomes).length === 0) return;

  const rows = outcomes.map((outcome) => presentVerdicts(moment, outcome));
  const count = rows.flat().length;
  const board = boardOf('traces', 10);
  const look = { ...written, priority: 'fact', small: tall } as const;
  const key = { at: { x: 0.8, y: 0, z: lanes.traces.z }, text: text('observability.verdicts.key', { count }) };
  if (count > 0) picture.label({ ...look, id: 'traces/key', ...key, small: true, sure: true });

  const pitch = (board.width - 0.5) / Math.max(18, ...rows.map(({ length }) => length));
  outcomes.forEach((outcome, row) => {
    const requests = rows[row]!;
    const zAt = (share: number): number => board.z + board.depth * ((row + share) / outcomes.length - 0.5);
    const counts = { kept: requests.filter(({ isKept }) => isKept).length, all: requests.length };
    const words = {
      at: { x: board.x + INDENT, y: 0, z: zAt(0.25) },
      text: text(`observability.verdicts.${outcome}`, counts),
    };
    picture.label({ ...look, id: `traces/${outcome}`, ...words, side: 'right', sure: true });

    requests.forEach(({ request, isKept }, column) => {
      const place = {
        x: board.x + 0.25 + (column + 0.5) * pitch,
        z: zAt(0.8),
        size: Math.min(0.85, pitch / 0.68),
        shadow: false,
      };
      const body = isKept ? 'record' : 'missing';
      picture.prop({
        id: `traces/verdict-${request}`,
        body,
        role: isKept ? roleOfOutcome[outcome] : 'muted',
        ...place,
      });
    });
  });
};
