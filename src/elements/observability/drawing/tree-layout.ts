/** Places the services in one row if their calls allow it, and as a tree from left to right otherwise. */
import { calleesOf, deepestOf, depthOf } from '../../../models/observability/topology.ts';
import type { Callers } from '../../../models/observability/topology.ts';
import type { ObservingMoment } from '../observability.types.ts';

/** The row of each service in a tree, by its number. Callers are centred on their callees. */
export function rowsOf(callers: Callers): ReadonlyMap<number, number> {
  const rows = new Map<number, number>();
  let next = 0;
  const place = (number: number): number => {
    const below = calleesOf(number, callers).map(place);
    const row = below.length === 0 ? next++ : below.reduce((sum, each) => sum + each, 0) / below.length;
    rows.set(number, row);
    return row;
  };
  for (const first of calleesOf(0, callers)) place(first);
  return rows;
}

export interface Room {
  readonly width: number;
  /** The height on screen that a tree may take. */
  readonly height: number;
  /** The height of a line of text. */
  readonly line: number;
  /** The largest scale of a service. */
  readonly size: number;
  /** A client stands to the left of the first service. */
  readonly hasClient: boolean;
  /** Wires leave the services downwards, where their names would be. */
  readonly hasWires: boolean;
}

/** `top` and `height` are distances on screen from the back of the plate. */
interface Arrangement {
  readonly scale: number;
  readonly places: readonly {
    readonly id: string;
    readonly x: number;
    readonly top: number;
    readonly isAbove: boolean;
  }[];
  readonly client: { readonly x: number; readonly top: number } | null;
  readonly height: number;
}

const widthOf = ({ name }: ObservingMoment, number: number): number => 0.21 * Math.min(16, name(`s${number}`).length);

/** The services in an order in which each call joins two neighbours. The first service may call to both sides. */
function lineUp(callers: Callers): readonly number[] | undefined {
  const chainFrom = (number?: number): number[] =>
    number ? [number, ...chainFrom(calleesOf(number, callers)[0])] : [];
  // The last service is the one that a story makes slow, and it reads best at the end.
  const [right = [], left = []] = calleesOf(1, callers)
    .map(chainFrom)
    .sort((a, b) => b.at(-1)! - a.at(-1)!);
  const order = [...left.reverse(), 1, ...right];
  return order.length === callers.length ? order : undefined;
}

function inRow(moment: ObservingMoment, { width, line, size, hasClient, hasWires }: Room): Arrangement | undefined {
  const order = lineUp(moment.state.callers);
  if (!order) return undefined;
  const isClientBeside = hasClient && order[0] === 1;
  const count = order.length + Number(isClientBeside);
  const pitch = Math.min(3.8, (width + 0.1) / count, (width - (moment.tall ? 1.5 : 2.6)) / (count - 1));
  if (pitch < 1.4 || order.some((number) => widthOf(moment, number) > pitch + 0.3)) return undefined;

  const scale = Math.min(size, (pitch - 0.8) / 1.6);
  const behind = hasClient && !isClientBeside ? 1.25 * scale : 0;
  const top = Math.max(1.3 * line * Number(hasWires) + 1.3 * scale, behind && behind + 1.2 * line + 1.35 * scale);
  const xOf = (at: number): number => pitch * (at + Number(isClientBeside) - (count - 1) / 2);
  const client = { x: xOf(order.indexOf(1) - (isClientBeside ? 1 : 0.55)), top: top - behind };
  return {
    scale,
    places: order.map((number, at) => ({ id: `s${number}`, x: xOf(at), top, isAbove: hasWires })),
    client: hasClient ? client : null,
    height: top + 0.45 * scale + (hasWires ? 0.15 : 1.4 * line),
  };
}

function inTree(moment: ObservingMoment, { width, height, size, hasClient }: Room): Arrangement {
  const { callers } = moment.state;
  const rows = rowsOf(callers);
  const lastRow = Math.max(...rows.values());
  const deepest = deepestOf(callers);
  const widths = [...rows.keys()].map((number) => ({ depth: depthOf(number, callers), own: widthOf(moment, number) }));
  const widestLeaf = Math.max(...widths.map(({ depth, own }) => (depth === deepest ? own : 0)));

  // With more than two rows, only the right side of a leaf is free for its name.
  const isBushy = lastRow > 1 || (lastRow > 0 && deepest === 1);
  const margin = moment.tall ? 0.8 : 1.4;
  const left = Math.max(margin, widthOf(moment, 1) / 2) + (hasClient ? 1.6 : 0);
  const right = isBushy ? widestLeaf + 0.6 : Math.max(margin, widestLeaf / 2);
  const pitch = Math.min(4, (width - left - right) / deepest);
  const start = (left - right - pitch * deepest) / 2;

  const isTight = widths.some(({ own }) => own > pitch);
  const forNames = isBushy ? 0.8 : 1.1;
  const scale = Math.max(0.36, Math.min(size, pitch / 2.1, (height - forNames) / (1.4 + 1.3 * lastRow)));
  const rest = forNames + 1.4 * scale;
  const gap = Math.max(0.42, Math.min(1.6 * scale, (height - rest) / (lastRow || 1)));

  // A story makes the last service slow, and its snail would cover a service right behind it.
  const isMirrored = isBushy && rows.get(callers.length)! > lastRow / 2;
  const lean = lastRow === 1 && !isBushy ? scale : 0;

  const places = [...rows].map(([number, usualRow]) => {
    const row = isMirrored ? lastRow - usualRow : usualRow;
    const depth = depthOf(number, callers);
    // The names of a tight chain take turns above and below.
    const isAbove = lastRow ? number === 1 || row <= lastRow / 2 : isTight && (deepest - depth) % 2 === 1;
    const x = start + (pitch - (lean * (1 - row)) / deepest) * depth;
    return { id: `s${number}`, x, top: 0.45 + 0.95 * scale + row * gap, isAbove };
  });
  const client = hasClient ? { x: start - 1.6, top: places.find(({ id }) => id === 's1')!.top } : null;
  return { scale, places, client, height: rest + lastRow * gap };
}

export const treeLayout = (moment: ObservingMoment, room: Room): Arrangement =>
  inRow(moment, room) ?? inTree(moment, room);
