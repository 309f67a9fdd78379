/** The services as a tree. Calls run from left to right, and each leaf has a row of its own. */
import { calleesOf, depthOf } from '../../../models/observability/topology.ts';
import type { Callers } from '../../../models/observability/topology.ts';

/** The row of each service, by its number. Callers are centred on their callees. */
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

interface Room {
  readonly width: number;
  /** The height of a line of text. */
  readonly line: number;
  /** The width that the names of the outermost services need. */
  readonly margin: number;
  /** The scale of the services in a small tree. */
  readonly size: number;
  /** How many lanes share the stage with the tree. */
  readonly lanes: number;
  /** A client stands to the left of the first service. */
  readonly hasClient: boolean;
}

/** `height` and each `top` are distances on screen from the back of the plate. */
export function treeLayout(callers: Callers, { width, line, margin, size, lanes, hasClient }: Room) {
  const rows = rowsOf(callers);
  const lastRow = Math.max(...rows.values());
  const deepest = Math.max(1, ...[...rows.keys()].map((number) => depthOf(number, callers)));
  const scale = Math.min(size / Math.max(1, lastRow) ** 0.2, width / (deepest + 1) / 1.6);
  // In two rows of a deeper tree, one service stands right in front of another.
  const isStacked = lastRow === 1 && deepest > 1 && lanes < 3;
  const gap = lastRow > 1 ? Math.max(1.1 * line, scale) : (isStacked ? 1.9 : lanes ? 1.15 : 1.4) * scale;
  const back = 1.3 * line + 0.95 * scale;
  const beside = hasClient ? 1.6 * scale : 0;
  const span = Math.min(width - margin - beside, deepest * (hasClient ? 2.1 : 3.4));
  // Of two rows, the front one stands further right, so that it hides no service behind it.
  const lean = lastRow === 1 && !isStacked ? (deepest === 1 && lanes > 0 ? 1.8 : 1.1) * scale : 0;
  const shift = deepest === 1 ? 0.6 * lean + 0.3 : 0.05;
  const places = [...rows].map(([number, row]) => ({
    id: `s${number}`,
    x: span * (depthOf(number, callers) / deepest - 0.5) + lean * Math.floor(row) - shift + 0.32 * beside,
    top: back + row * gap,
  }));
  const entry = places.find(({ id }) => id === 's1')!;
  const client = hasClient ? { x: entry.x - beside, top: entry.top } : null;
  return { scale, places, client, height: back + lastRow * gap + 0.45 * scale + 0.12 };
}
