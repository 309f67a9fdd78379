/**
 * The parts that bodies are made of. A part is plain data, which each painter turns into paths or triangles.
 * x points right, y up and z towards the reader. Angles are in degrees.
 */

export type Vector = readonly [x: number, y: number, z: number];
export type Pair = readonly [number, number];

/** `tone` is the colour of the mark's role. The others are in `materials.ts`. */
export type Material =
  | 'tone'
  | 'paper'
  | 'dark'
  | 'grey'
  | 'lamp'
  | 'gold'
  | 'red'
  | 'green'
  | 'ice'
  | 'window'
  | 'mug'
  | 'skin'
  | 'tan'
  | 'brown';

/** Applied in this order: scale, roll about z, tip about x, turn about y. */
export interface Placing {
  readonly size?: number;
  readonly roll?: number;
  readonly tip?: number;
  readonly turn?: number;
}

type Shape =
  /** An outline of x and z, raised from y = 0. `taper` scales its top. With no height it is a decal. */
  | {
      readonly kind: 'prism';
      readonly outline: readonly Pair[];
      readonly height: number;
      readonly taper: number;
      readonly isRound: boolean;
    }
  /** Centred on the origin. A dome is the upper half. */
  | { readonly kind: 'ball'; readonly radius: number; readonly isDome: boolean }
  | { readonly kind: 'tube'; readonly radius: number; readonly path: readonly Vector[] }
  /** Where the mark's text goes. */
  | { readonly kind: 'text'; readonly width: number };

export type Part = Shape & {
  readonly material: Material;
  readonly moves?: readonly (Placing & { readonly to: Vector })[];
  /** Left out where the body is drawn small. */
  readonly isFine?: boolean;
};

/** Parts in the order back to front and bottom to top. The 2D painter keeps that order. */
export type Parts = Part | false | readonly Parts[];

export const sin = (angle: number): number => Math.sin((angle * Math.PI) / 180);
export const cos = (angle: number): number => Math.cos((angle * Math.PI) / 180);
export const times = <T>(count: number, make: (i: number) => T): T[] =>
  Array.from({ length: count }, (_, i) => make(i));

export const listOf = (parts: Parts): Part[] => (!parts ? [] : 'kind' in parts ? [parts] : parts.flatMap(listOf));

export const at = (x: number, y: number, z: number, parts: Parts, placing?: Placing): Part[] =>
  listOf(parts).map((part) => ({ ...part, moves: [...(part.moves ?? []), { to: [x, y, z], ...placing }] }));

export const posed = (placing: Placing, ...parts: Parts[]): Part[] => at(0, 0, 0, parts, placing);
/** Turned to show two sides. */
export const turned = (...parts: Parts[]): Part[] => posed({ turn: -26 }, parts);
/** Leaning back, to face the camera. */
export const leaning = (...parts: Parts[]): Part[] => posed({ tip: -16 }, parts);
/** Lays upright plates down at height `y`. */
export const lying = (y: number, parts: Parts, turn = 0): Part[] => at(0, y, 0, parts, { tip: -90, turn });
export const fine = (...parts: Parts[]): Part[] => listOf(parts).map((part) => ({ ...part, isFine: true }));

/** Points on a circle, anticlockwise from the right, including both ends. */
export const arc = (radius: number, from: number, to: number, steps = 12): Pair[] =>
  times(steps + 1, (i) => from + ((to - from) * i) / steps).map((angle) => [radius * cos(angle), radius * sin(angle)]);
export const polygon = (radius: number, sides: number, from = 0): Pair[] =>
  arc(radius, from, from + 360, sides).slice(1);

const corners = (width: number, depth: number): Pair[] => [
  [-width / 2, -depth / 2],
  [width / 2, -depth / 2],
  [width / 2, depth / 2],
  [-width / 2, depth / 2],
];

export const prism = (
  material: Material,
  outline: readonly Pair[],
  height: number,
  taper = 1,
  isRound = false,
): Part => ({
  kind: 'prism',
  material,
  outline,
  height,
  taper,
  isRound,
});
export const box = (material: Material, width: number, height: number, depth: number, taper = 1): Part =>
  prism(material, corners(width, depth), height, taper);
export const drum = (material: Material, radius: number, height: number, top = radius): Part =>
  prism(material, polygon(radius, Math.max(radius, top) > 0.2 ? 24 : 12), height, top / radius, true);
export const ball = (material: Material, radius: number, isDome = false): Part => ({
  kind: 'ball',
  material,
  radius,
  isDome,
});
export const tube = (material: Material, radius: number, path: readonly (Pair | Vector)[]): Part => ({
  kind: 'tube',
  material,
  radius,
  path: path.map(([x, y, z = 0]) => [x, y, z]),
});
export const text = (width: number): Part => ({ kind: 'text', material: 'dark', width });

/** An upright outline of x and y that faces the reader. It must be star-shaped about its centre or its first point. */
export const plate = (material: Material, outline: readonly Pair[], depth = 0, isRound = false): Part[] =>
  at(
    0,
    0,
    -depth / 2,
    prism(
      material,
      outline.map(([x, y]) => [x, -y]),
      depth,
      1,
      isRound,
    ),
    { tip: 90 },
  );
export const rect = (material: Material, width: number, height: number, depth = 0): Part[] =>
  plate(material, corners(width, height), depth);
export const disc = (material: Material, radius: number, depth = 0): Part[] =>
  plate(material, polygon(radius, radius > 0.15 ? 24 : 8), depth, true);

/** Stacks decals towards the reader, far enough apart for the depth buffer. */
export const layers = (...parts: Parts[]): Part[] => parts.flatMap((each, i) => at(0, 0, 0.012 * (i + 1), each));

/** Takes a point of a part to the space of its body. A direction is only rotated. */
export function place({ moves = [] }: Part, [x, y, z]: Vector, isDirection = false): Vector {
  for (const { to, size = 1, roll, tip, turn } of moves) {
    if (roll) [x, y] = [x * cos(roll) - y * sin(roll), x * sin(roll) + y * cos(roll)];
    if (tip) [y, z] = [y * cos(tip) - z * sin(tip), y * sin(tip) + z * cos(tip)];
    if (turn) [x, z] = [x * cos(turn) + z * sin(turn), z * cos(turn) - x * sin(turn)];
    if (!isDirection) {
      x = to[0] + x * size;
      y = to[1] + y * size;
      z = to[2] + z * size;
    }
  }
  return [x, y, z];
}

export const sizeOf = ({ moves = [] }: Part): number => moves.reduce((all, { size = 1 }) => all * size, 1);

export type Prism = Extract<Part, { kind: 'prism' }>;

/** The corners of a prism's base (`level` 0) or top (1), in the space of its body. */
export function ringOf(part: Prism, level: number): Vector[] {
  const grow = 1 + (part.taper - 1) * level;
  return part.outline.map(([x, z]) => place(part, [x * grow, part.height * level, z * grow]));
}

/** The outward normal of each side of a prism, in its own space. Side `i` ends at corner `i`. */
export function sideNormals({ outline, height, taper }: Prism): Vector[] {
  const area = outline.reduce((sum, [x, z], i) => sum + outline.at(i - 1)![0] * z - outline.at(i - 1)![1] * x, 0);
  return outline.map(([x, z], i) => {
    const [u, v] = outline.at(i - 1)!;
    const [across, , deep] = unit([(z - v) * area, 0, (u - x) * area]);
    return unit([across, ((x * across + z * deep) * (1 - taper)) / (height || 1), deep]);
  });
}

export function unit([x, y, z]: Vector): Vector {
  const length = Math.hypot(x, y, z) || 1;
  return [x / length, y / length, z / length];
}

/** Points on the outside of a part, which are enough for its bounds and its shadow. */
export function pointsOf(part: Part): Vector[] {
  if (part.kind === 'prism') return [...ringOf(part, 0), ...ringOf(part, 1)];
  if (part.kind === 'text') return [];
  if (part.kind === 'tube') return part.path.map((point) => place(part, point));
  const radius = part.radius * sizeOf(part);
  const [x, y, z] = place(part, [0, 0, 0]);
  return [...polygon(radius, 24).map(([u, v]): Vector => [x + u, y, z + v]), [x, y + radius, z]];
}
