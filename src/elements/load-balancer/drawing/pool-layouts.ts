/** The layouts of a pool of any size. */
import { includes } from '../../../story/picture/layers.ts';
import type { BalancingMoment } from '../load-balancer.types.ts';
import { arrange, benchOf, columnsOf, hasAffinity, pitchOf, reachOf, rowsOf, uncropped } from './layout.ts';
import type { Beside, Layout, Row } from './layout.ts';
import { CROWDED, watchedRate } from './pace.ts';

/** A large backend between its queue and its slots. They share `room`. */
export function largeRow(moment: BalancingMoment, backendScale: number, benchX: number, room: number): Row {
  const { tall } = moment;
  const longest = tall ? 2.1 : 3.36;
  const bench = benchOf(moment, longest);
  const line = includes(moment, 'queues') ? Math.max(longest, room - bench) : 0.4;
  return {
    backendScale,
    pitch: pitchOf(moment),
    lineX: -0.85 * backendScale,
    waitsOnLink: true,
    line,
    ticket: !tall || bench < 1.5 ? 1.3 : 0.95,
    benchX,
    benchZ: 0.5,
    bench,
    probes: { x: benchX, z: bench > 0 ? -0.72 * backendScale : 0, size: 0.85 * backendScale, room: 3 },
    hasNumbers: true,
  };
}

/** For up to three backends and four clients. */
export function smallPool(moment: BalancingMoment): Layout {
  const hasNumbers = watchedRate(moment) < CROWDED;
  const row = { ...largeRow(moment, 1.05, 0.92, moment.tall ? 3.9 : 5.5), hasNumbers };
  const busy: Beside = { at: { x: row.benchX + 0.6 * row.bench, y: 0, z: 1 }, side: 'below', priority: 'hint' };
  const room = { before: row.line - row.lineX, after: reachOf(moment, row) + 0.2, headroom: 1.2 };
  return arrange(moment, moment.tall ? row : { ...row, busy }, room);
}

/** Rows that are too close together for text between them. The name stands between a backend and its details. */
function denseRow(moment: BalancingMoment) {
  const pitch = pitchOf(moment);
  return { pitch, backendScale: pitch / 3.2, ticket: pitch / 3.2, benchZ: 0 } as const;
}

function twoColumns(moment: BalancingMoment): Layout {
  const stretch = (moment.tall ? 1 : 1.6) / 1.9;
  const dense = denseRow(moment);
  const lineX = -0.7 * dense.backendScale;
  const line = includes(moment, 'queues') ? 1.7 * stretch : 0.4;
  const row = { ...dense, lineX, line, benchX: 0.8 * dense.backendScale + 1, bench: benchOf(moment, 1.5 * stretch) };
  return arrange(moment, row, { before: line - lineX, after: reachOf(moment, row) + 0.2, headroom: 0.9 });
}

export interface PoolLayout extends Layout {
  /** The details of the backends form columns to their right. */
  readonly table?: {
    /** The x of each layer's heading, and their z, relative to the first backend. */
    readonly heads: readonly (readonly ['probes' | 'queues' | 'slots' | 'shares', number])[];
    readonly headZ: number;
  };
}

/** The columns of the queue and the slots, from `start` on. A wide table has one for the load too. */
function columnsFrom(moment: BalancingMoment, start: number, phoneBench: number) {
  const { tall } = moment;
  const line = includes(moment, 'queues') ? (tall ? 1.3 : 2.1) : 0;
  const benchX = start + line + 0.25;
  const bench = benchOf(moment, tall ? phoneBench : 3);
  const busy: Beside = { at: { x: benchX + bench + 0.6, y: 0, z: 0 }, side: 'centre', priority: 'hint' };
  return { lineX: start + line, line, benchX, benchZ: 0, bench, ...(!tall && { busy }) };
}

function denseTableRow(moment: BalancingMoment): Row {
  const dense = denseRow(moment);
  return { ...dense, ...columnsFrom(moment, 0.8 * dense.backendScale + (moment.tall ? 1.2 : 1.6), 1.5) };
}

/** On a phone, the probe results stand behind the queue, and the load in front of the slots. */
function tableRow(moment: BalancingMoment): Row {
  const { tall } = moment;
  const backendScale = rowsOf(moment) === 4 ? 0.72 : 0.92;
  const probes = { x: 0.8 * backendScale + (tall ? 0 : 0.2), z: tall ? -1.2 : 0.3, size: 0.8 * backendScale, room: 3 };
  const columns = columnsFrom(moment, probes.x + (!tall && includes(moment, 'probes') ? 1.65 : 0), 2.1);
  const { lineX, line, benchX, bench } = columns;
  return {
    busy: { at: { x: benchX + bench / 2, y: 0, z: 1 }, side: 'centre', priority: 'hint', small: true },
    ...columns,
    backendScale,
    pitch: pitchOf(moment),
    ticket: 0.7,
    probes,
    count: { at: { x: lineX - line / 2, y: 0, z: 0.3 }, side: 'below', priority: 'detail', small: tall },
  };
}

function table(moment: BalancingMoment, row: Row, headZ: number): PoolLayout {
  const { tall } = moment;
  const { probes, lineX, line, benchX, bench, busy } = row;
  const before = 0.68 * row.backendScale + (tall ? 0.45 : 0.6);
  const after = reachOf(moment, row) + (tall ? 0.3 : 1.4);
  const heads = [
    ...(probes && !tall ? [['probes', probes.x + 0.7] as const] : []),
    ['queues', lineX - line / 2],
    ['slots', benchX + bench / 2],
    ...(busy && !tall ? [['shares', busy.at.x] as const] : []),
  ] as const;
  const room = { before, after, headroom: 0.4, phoneLead: 2.6, fan: tall ? 2.4 : 3.4, isTable: true, crowdWidth: 2.4 };
  return { ...arrange(moment, row, room), table: { heads, headZ }, ...(!tall && { balancerCaption: 'needed' }) };
}

/** A table, or two columns of backends if there are more than eight. */
export function largePool(moment: BalancingMoment): PoolLayout {
  if (columnsOf(moment) > 1) return twoColumns(moment);
  if (rowsOf(moment) > 4) return table(moment, denseTableRow(moment), -1.2);
  return table(moment, tableRow(moment), -1.5);
}

/** The details of so many backends have no room under their names, and stand beside them. */
const isDense = ({ state }: BalancingMoment): boolean => state.backends.size > 7;

/** One column of backends. Each has its name beside it, and a line of details that starts at the bench. */
function namedPool(moment: BalancingMoment, details: number): Layout {
  const pitch = Math.min(moment.tall ? 6 : 4.8, (moment.tall ? 21 : 19) / moment.state.backends.size);
  const backendScale = Math.min(1.1, pitch / 3.8);
  const lineX = -0.7 * backendScale;
  const bench = isDense(moment)
    ? { benchX: backendScale + 5, benchZ: -0.07 * pitch }
    : { benchX: backendScale + 0.2, benchZ: 0.16 * pitch };
  const row = { ...denseRow(moment), ...bench, backendScale, pitch, lineX, line: 0.4, bench: 0 };

  // A name under one of several clients would lie on the next one's link.
  const hasNamesLeft = moment.state.clients.size > 2;
  const clients = { clientWidth: hasNamesLeft ? 3 : 1.9, crowdWidth: 3, phoneLead: 2.4 };
  const room = { before: row.line - lineX, after: row.benchX + details, headroom: 1, fan: 1.2, columns: 1 };
  const layout = arrange(moment, row, { ...clients, ...room });
  const clientScale = hasNamesLeft ? Math.min(0.85, layout.clientScale) : layout.clientScale;
  return { ...layout, clientScale, plate: uncropped(layout), badges: ['slow'] };
}

export function probedPool(moment: BalancingMoment): Layout {
  const { slowStartUs, unhealthyAfter } = moment.state.config;
  // Slow start adds a caption and a badge to a name.
  const layout = namedPool(moment, isDense(moment) ? 2.4 : slowStartUs > 0 ? 6 : 4.2);
  const { benchX: x, benchZ, backendScale } = layout;
  const probes = { x, z: benchZ + 0.4, size: Math.max(0.7, 1.1 * backendScale), room: Math.min(5, unhealthyAfter) };
  return { ...layout, probes };
}

export function talliedPool(moment: BalancingMoment): Layout {
  const { tall } = moment;
  const length = tall || hasAffinity(moment) ? 1.4 : 3;
  const isBrief = tall && isDense(moment);
  const words = isBrief ? 2.4 : tall ? 4.8 : 4.4;
  const layout = namedPool(moment, length + words);
  const { benchX: x, benchZ: z } = layout;
  const label = { at: { x: x + length + words / 2, y: 0, z }, side: 'centre', priority: 'fact', small: tall } as const;
  return { ...layout, tally: { x, z, length, label, isBrief }, badges: [] };
}
