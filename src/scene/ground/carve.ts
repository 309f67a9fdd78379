/**
 * Combines polygons by sweeping a line across them. One pass gives their union, its boundary, and strips
 * that any painter can fill without triangulating a concave shape.
 */
import type { Floor } from '../picture.ts';

export interface Shape {
  readonly outline: readonly Floor[];
}

/** A straight part of the boundary. The outside is on the viewer's side if it runs from left to right. */
export interface Shore<Of> {
  from: Floor;
  to: Floor;
  readonly of: Of;
}

/** Pairs of points, like the rungs of a ladder. The area between successive rungs is filled. */
export type Strip<At = Floor> = (readonly [At, At])[];

/** An edge in sweep coordinates: z = offset + slope × u, for u from `start` to `end`. */
interface Edge<Of> {
  readonly start: number;
  readonly end: number;
  readonly slope: number;
  readonly offset: number;
  /** 1 if the shape is in front of it, −1 if it is behind. */
  readonly enters: number;
  readonly of: Of;
  shore?: Shore<Of>;
  /** How far `shore` has been swept. */
  shoreEnd?: number;
}

/** The sweep line leans a little, because an edge parallel to it would be missing from the boundary. */
const LEAN = 0.0137;
const TINY = 1e-7;
/**
 * Shapes grow by about this much, so that two that touch leave no boundary between them. Each grows by a different
 * amount, or rounding errors would decide which one owns a shared edge.
 */
const OVERLAP = 1e-4;

const across = ({ x, z }: Floor): number => x + LEAN * z;
const depthAt = (edge: Edge<unknown>, u: number): number => edge.offset + edge.slope * u;

function pointAt(edge: Edge<unknown>, u: number): Floor {
  const z = depthAt(edge, u);
  return { x: u - LEAN * z, z };
}

/** A strip starts a little inside the one before it, or painters would leave a hairline between them. */
const sealed = ({ x, z }: Floor): Floor => ({ x: x - 0.004, z });

function edgesOf<Of extends Shape>(of: Of, index: number, all: readonly Of[]): Edge<Of>[] {
  const pairs = of.outline.map((to, i) => [of.outline.at(i - 1)!, to] as const);
  const turn = Math.sign(pairs.reduce((area, [a, b]) => area + a.x * b.z - a.z * b.x, 0));
  return pairs.flatMap(([a, b]) => {
    const from = across(a);
    const to = across(b);
    if (Math.abs(to - from) < 10 * TINY) return [];
    const slope = (b.z - a.z) / (to - from);
    const enters = turn * Math.sign(to - from);
    const offset = a.z - slope * from - enters * OVERLAP * (2 - index / all.length);
    return { start: Math.min(from, to), end: Math.max(from, to), slope, offset, enters, of };
  });
}

/** The area that the shapes cover. */
export function carve<Of extends Shape>(
  shapes: readonly Of[],
): { readonly strips: Strip[]; readonly shores: Shore<Of>[] } {
  const waiting = shapes.flatMap(edgesOf).sort((a, b) => b.start - a.start);
  const strips: Strip[] = [];
  const shores: Shore<Of>[] = [];
  let active: Edge<Of>[] = [];
  let open: { strip: Strip; back: Edge<Of>; front: Edge<Of> }[] = [];
  for (let u = -Infinity; waiting.length + active.length > 0;) {
    while (waiting.length > 0 && waiting.at(-1)!.start <= u + TINY) active.push(waiting.pop()!);
    active = active.filter(({ end }) => end > u + TINY).sort((a, b) => depthAt(a, u + TINY) - depthAt(b, u + TINY));
    // Go on to the next corner or crossing. Up to there, the edges keep their order.
    let next = waiting.at(-1)?.start ?? Infinity;
    for (const [i, edge] of active.entries()) {
      const other = active[i + 1] ?? edge;
      const crossing = (other.offset - edge.offset) / (edge.slope - other.slope);
      next = Math.min(next, edge.end, crossing > u + TINY ? crossing : Infinity);
    }
    const before = open;
    let depth = 0;
    let back: Edge<Of> | undefined;
    open = [];
    for (const edge of active) {
      depth += edge.enters;
      if (depth > 0 === (back !== undefined)) continue;
      const left = pointAt(edge, u);
      const right = pointAt(edge, next);
      if (edge.shoreEnd === u) edge.shore![back ? 'to' : 'from'] = right;
      else shores.push((edge.shore = { from: back ? left : right, to: back ? right : left, of: edge.of }));
      edge.shoreEnd = next;
      if (!back) {
        back = edge;
        continue;
      }
      const first = back;
      const meets = (a: Edge<Of>, b: Edge<Of>): boolean => Math.abs(depthAt(a, u) - depthAt(b, u)) < 10 * OVERLAP;
      const known = before.find((each) => meets(each.back, first) && meets(each.front, edge));
      const strip = known?.strip ?? [[sealed(pointAt(back, u)), sealed(left)]];
      if (known) before.splice(before.indexOf(known), 1);
      else strips.push(strip);
      if (known?.back === back && known.front === edge) strip.pop();
      strip.push([pointAt(back, next), right]);
      open.push({ strip, back, front: edge });
      back = undefined;
    }
    u = next;
  }
  return { strips, shores };
}
