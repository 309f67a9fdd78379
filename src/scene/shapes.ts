/**
 * The sizes and outlines of everything on the plate, in world units. Both painters build from these polygons, so the 2D
 * and 3D outlines match. Outlines start at the back and run clockwise seen from above.
 */
import type { Floor, LinkMark, Plate } from './picture.ts';

export type TokenShape = 'round' | 'hexagon' | 'diamond' | 'rounded-square' | 'octagon' | 'pentagon';

const TURN = 2 * Math.PI;

/** The thickness of the plate below y = 0. */
export const PLATE_THICKNESS = 0.18;

/** Node token. */
export const TOKEN = { radius: 0.55, height: 0.3, bevel: 0.07, inlay: 0.385, rim: 0.02 } as const;

/** The room that a node needs on the floor. */
export const FLOOR_RING = { outer: 0.79 } as const;

/** Soft shadow: radius relative to the body's, offset per unit of body height, and maximum opacity. */
export const SHADOW = { grow: 1.5, fall: { x: 0.42, z: -0.2 }, opacity: { dark: 0.62, light: 0.24 } } as const;

/** Light backgrounds need a stronger shadow for the same visual weight. */
export const shadowStrength = (scheme: 'dark' | 'light'): number =>
  scheme === 'dark' ? SHADOW.opacity.dark : SHADOW.opacity.light * 1.5;

/** One of the soft discs that make a shadow. */
export interface Shade extends Floor {
  readonly radius: number;
  /** A fraction of the full strength. */
  readonly share: number;
}

/** The discs of a body's shadow. It falls to the right and away from the viewer, and is as long as the body is tall. */
export function shadesOf({ x, z }: Floor, radius: number, height: number): readonly Shade[] {
  const { grow, fall } = SHADOW;
  const count = Math.max(1, Math.min(4, Math.round((0.6 * height) / radius)));
  const step = height / count;
  return Array.from({ length: count }, (_, i) => ({
    x: x + fall.x * step * (i + 0.5),
    z: z + fall.z * step * (i + 0.5),
    radius: grow * radius + 0.35 * step,
    share: 1 - (0.6 * i) / count,
  }));
}

/** Packets: body half-sizes, and the trail's fraction of the path. */
export const PACKET = {
  cube: 0.13,
  octahedron: 0.17,
  ball: 0.1,
  torus: { ring: 0.11, tube: 0.042 },
  card: { width: 0.34, depth: 0.24, height: 0.04 },
  key: 0.15,
  plus: 0.16,
  bar: 0.12,
  trail: 0.22,
  shadow: 0.24,
  glow: 0.5,
  least: 12,
  most: 20,
  impact: 0.42,
  /** The final fraction of the path, over which a packet slows down. */
  ease: 0.12,
} as const;

/** Links: a road, and a line on it. `least` is the line's minimum width in px. */
export const LINK = {
  road: 0.5,
  width: 0.04,
  least: 1.7,
  dash: [0.16, 0.13] as const,
  idle: 0.35,
  trim: 0.86,
} as const;

/** Ring: gap in turns at each end of an arc, token dot, width of rails, hollow ring of a trace. */
export const RING = {
  gap: 0.0022,
  token: 0.062,
  tokenFrom: 0.3,
  rail: 0.025,
  railDash: [0.11, 0.09] as const,
  trace: 0.055,
  ring: 0.13,
  ringWidth: 0.05,
  speck: 0.075,
  bevel: 0.03,
} as const;

/** A point on a circle, at an angle in turns clockwise from the back. */
export function onCircle(radius: number, turn: number): Floor {
  return { x: radius * Math.sin(TURN * turn), z: -radius * Math.cos(TURN * turn) };
}

/** Circle as a polygon. */
export function circle(radius: number, sides = 48): Floor[] {
  return Array.from({ length: sides }, (_, i) => onCircle(radius, i / sides));
}

/** A convex polygon with rounded corners, with `steps` points per corner. */
export function roundedPolygon(corners: readonly Floor[], radius: number, steps = 5): Floor[] {
  const outline: Floor[] = [];
  const count = corners.length;
  for (let i = 0; i < count; i++) {
    const before = corners[(i + count - 1) % count]!;
    const corner = corners[i]!;
    const after = corners[(i + 1) % count]!;
    outline.push(...roundedCorner(before, corner, after, radius, steps));
  }
  return outline;
}

function roundedCorner(before: Floor, corner: Floor, after: Floor, radius: number, steps: number): Floor[] {
  const ax = before.x - corner.x,
    az = before.z - corner.z;
  const bx = after.x - corner.x,
    bz = after.z - corner.z;
  const a = Math.hypot(ax, az),
    b = Math.hypot(bx, bz);
  const cosine = (ax * bx + az * bz) / (a * b);
  const half = Math.acos(Math.max(-1, Math.min(1, cosine))) / 2;
  const reach = Math.min(radius / Math.tan(half), a / 2, b / 2);
  const round = reach * Math.tan(half);
  const toCentre = round / Math.sin(half);
  const mx = ax / a + bx / b,
    mz = az / a + bz / b;
  const m = Math.hypot(mx, mz);
  const centre = { x: corner.x + (mx / m) * toCentre, z: corner.z + (mz / m) * toCentre };
  const start = Math.atan2(corner.z + (az / a) * reach - centre.z, corner.x + (ax / a) * reach - centre.x);
  let sweep = Math.atan2(corner.z + (bz / b) * reach - centre.z, corner.x + (bx / b) * reach - centre.x) - start;
  if (sweep > Math.PI) sweep -= TURN;
  if (sweep < -Math.PI) sweep += TURN;
  return Array.from({ length: steps }, (_, i) => {
    const angle = start + (sweep * i) / (steps - 1);
    return { x: centre.x + round * Math.cos(angle), z: centre.z + round * Math.sin(angle) };
  });
}

/** A regular polygon whose first corner is `first` turns clockwise from the back. */
export function regular(sides: number, circumradius: number, first = 0): Floor[] {
  return Array.from({ length: sides }, (_, i) => onCircle(circumradius, first + i / sides));
}

/** A rectangle centred on the origin, clockwise from its back left corner. */
export function rectangle(width: number, depth: number): Floor[] {
  const x = width / 2,
    z = depth / 2;
  return [
    { x: -x, z: -z },
    { x, z: -z },
    { x, z },
    { x: -x, z },
  ];
}

export function roundedRectangle(width: number, depth: number, radius: number, steps = 5): Floor[] {
  return roundedPolygon(rectangle(width, depth), Math.min(radius, width / 2, depth / 2), steps);
}

export function plateOutline(plate: Plate): Floor[] {
  if (plate.shape === 'round') return circle(plate.width / 2, 96);
  return roundedRectangle(plate.width, plate.depth, plate.radius, 13);
}

/** Whether a point is on the plate, at least `margin` from its edge. */
export function onPlate(plate: Plate, { x, z }: Floor, margin = 0): boolean {
  if (plate.shape === 'round') return Math.hypot(x, z) <= plate.width / 2 - margin;
  const dx = Math.abs(x) - (plate.width / 2 - plate.radius);
  const dz = Math.abs(z) - (plate.depth / 2 - plate.radius);
  if (dx <= 0 || dz <= 0) return dx <= plate.radius - margin && dz <= plate.radius - margin;
  return Math.hypot(dx, dz) <= plate.radius - margin;
}

/** Points along an arc between two angles in turns, including both ends. Longer arcs get more points. */
export function arcPoints(radius: number, from: number, to: number, sidesPerTurn = 192): Floor[] {
  const steps = Math.max(1, Math.ceil(Math.abs(to - from) * sidesPerTurn));
  return Array.from({ length: steps + 1 }, (_, i) => onCircle(radius, from + ((to - from) * i) / steps));
}

/** The outline of an annular sector: out along the outer edge and back along the inner one. */
export function arcOutline(inner: number, outer: number, from: number, to: number, sidesPerTurn = 192): Floor[] {
  return [...arcPoints(outer, from, to, sidesPerTurn), ...arcPoints(inner, to, from, sidesPerTurn)];
}

/** Trims the gaps off an arc, or returns null if it is empty. A short arc loses 12% at each end. */
export function trimmedArc(start: number, end: number): { readonly from: number; readonly to: number } | null {
  const span = end - start;
  if (span <= 0) return null;
  if (span >= 1) return { from: start, to: start + 1 };
  const gap = Math.min(RING.gap, span * 0.12);
  return { from: start + gap, to: end - gap };
}

/**
 * The angle in turns that the token dot takes up at the end of an arc: its width plus padding, at most half the arc.
 */
export function tokenSpan(ring: { readonly inner: number; readonly outer: number }, span: number): number {
  return Math.min(span * 0.5, (RING.token * 2) / 0.72 / (Math.PI * (ring.inner + ring.outer)));
}

/** Trims both ends of a line. Null if nothing is left. */
export function trimmedLine(from: Floor, to: Floor, trim: number): { readonly from: Floor; readonly to: Floor } | null {
  const length = Math.hypot(to.x - from.x, to.z - from.z);
  if (length <= trim * 2 + 0.02) return null;
  const dx = ((to.x - from.x) / length) * trim;
  const dz = ((to.z - from.z) / length) * trim;
  return { from: { x: from.x + dx, z: from.z + dz }, to: { x: to.x - dx, z: to.z - dz } };
}

/** The two lines of a double link, one on each side of its centre line. */
export function doubled(link: LinkMark): LinkMark[] {
  const { from, to, double: gap = 0, ...rest } = link;
  const length = Math.hypot(to.x - from.x, to.z - from.z) || 1;
  const dx = (-(to.z - from.z) / length) * (gap / 2),
    dz = ((to.x - from.x) / length) * (gap / 2);
  return [1, -1].map((side) => ({
    ...rest,
    id: `${link.id}/${side > 0 ? 'a' : 'b'}`,
    from: { x: from.x + dx * side, z: from.z + dz * side },
    to: { x: to.x + dx * side, z: to.z + dz * side },
  }));
}
