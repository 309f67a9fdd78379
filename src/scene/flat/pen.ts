/**
 * The primitives of a flat picture, and the pen that emits them: paths in CSS px with solid or gradient fills, in paint
 * order.
 */
import type { Camera, Projected } from '../camera.ts';
import type { Footing } from '../ground/shadow.ts';
import { isSame } from '../is-same.ts';
import type { Spot } from '../marks/point.ts';
import { colour, type Scheme } from '../palette.ts';
import type { Floor, Plate, Point } from '../picture.ts';
import type { Colours, Shot } from '../view.ts';
import { transformBetween } from './rigid.ts';

export { hull } from '../hull.ts';

export interface Stop {
  readonly at: number;
  readonly colour: string;
  readonly opacity?: number;
}

/** A gradient over the bounding box of the path it fills: radial from the centre, or linear across or down. */
export interface Gradient {
  readonly kind: 'radial' | 'across' | 'down';
  readonly stops: readonly Stop[];
  /** The focal point of a radial gradient, as fractions of the bounding box. Defaults to the centre. */
  readonly focus?: { readonly x: number; readonly y: number };
}

/** One path. Keys are unique within a picture, and stable across pictures for the same part of a mark. */
export interface Primitive {
  readonly key: string;
  readonly d: string;
  /** `#rrggbb` or `none`. Ignored if there is a gradient. */
  readonly fill: string;
  readonly gradient?: Gradient;
  readonly stroke?: string;
  readonly width?: number;
  readonly dash?: string;
  readonly dashOffset?: number;
  readonly cap?: 'round' | 'butt';
  readonly opacity?: number;
  readonly evenOdd?: boolean;
  /** Draws a copy of these paths instead of `d`. */
  readonly symbol?: FlatSymbol;
  readonly transform?: string;
}

/** Paths that are defined once, and drawn wherever they are needed. */
export interface FlatSymbol {
  /** A hash of the content, so that it means the same in every diagram on a page. */
  readonly id: string;
  readonly primitives: readonly Primitive[];
}

/** The paths of one body. While it moves, they stay the same and only the transform and opacity change. */
export interface Group {
  readonly key: string;
  readonly primitives: readonly Primitive[];
  /** Empty if the paths are where they were drawn. */
  readonly transform: string;
  readonly opacity: number;
}

export type Drawn = Primitive | Group;

type Look = Omit<Primitive, 'key' | 'd' | 'fill'> & { readonly fill?: string };

/** Rounds to 0.1 px. The error is invisible, and it keeps the SVG short. */
function px(value: number): number {
  return Math.round(value * 10) / 10;
}

const tenths = ['', '.1', '.2', '.3', '.4', '.5', '.6', '.7', '.8', '.9'];

/** `px(value)` as text. Engines format an integer many times faster than a fraction. */
function pxText(value: number): string {
  const count = Math.round(value * 10);
  return count >= 0 ? Math.floor(count / 10) + tenths[count % 10]! : String(count / 10);
}

/** A path through screen points. */
export function polygonPath(points: readonly Spot[], closed = true): string {
  let d = '';
  for (let i = 0; i < points.length; i++) d += `${i === 0 ? 'M' : 'L'}${pxText(points[i]!.x)} ${pxText(points[i]!.y)}`;
  return closed && d ? `${d}Z` : d;
}

/** A path for a circle in screen space. */
export function disc({ x, y }: Spot, radius: number): string {
  const r = px(radius);
  return `M${pxText(x - radius)} ${pxText(y)}a${r} ${r} 0 1 1 ${px(2 * r)} 0a${r} ${r} 0 1 1 ${px(-2 * r)} 0Z`;
}

interface Memo {
  readonly inputs: unknown;
  readonly camera: Camera;
  /** Where a body's probes were on screen when it was drawn. */
  readonly probes: readonly Projected[];
  readonly primitives: readonly Primitive[];
  isUsed: boolean;
}

/** The drawing context: camera, colours, output list and memo cache. */
export class Pen {
  /** The ground of the picture that it is drawing. */
  footing: Footing = [];
  camera!: Camera;
  readonly colours: Colours;
  readonly scheme: Scheme;
  plate!: Plate;
  /** See `Shot.isMoving`. */
  isMoving = false;
  drawn: Drawn[] = [];
  /** While this returns false, marks that are not cached are left out. */
  hasTime: (() => boolean) | undefined;
  /** Whether a mark was left out for lack of time, as all further new marks of this picture will be. */
  isOutOfTime = false;
  readonly #memos = new Map<string, Memo>();
  /** The symbols for these colours. */
  readonly symbols = new Map<string, FlatSymbol>();
  readonly #glows = new Map<string, Gradient>();

  constructor(colours: Colours, scheme: Scheme) {
    this.colours = colours;
    this.scheme = scheme;
  }

  /**
   * Starts a picture, evicting memo entries that the previous one did not use.
   * @param drawn - The list to append to, when two pens draw one picture.
   */
  begin(camera: Camera, { picture, isMoving = false }: Shot, drawn: Drawn[]): void {
    this.#memos.forEach((memo, key) => {
      if (!memo.isUsed) this.#memos.delete(key);
      memo.isUsed = false;
    });
    this.camera = camera;
    this.plate = picture.plate;
    this.isMoving = isMoving;
    this.drawn = drawn;
    this.isOutOfTime = false;
  }

  colour(token: string): string {
    return colour(this.colours, token);
  }

  at(point: Point): Projected {
    return this.camera.project(point);
  }

  /** Projects an outline at height `y`, translated to `place`. */
  outline(points: readonly Floor[], y: number, place: Floor = { x: 0, z: 0 }): Projected[] {
    return points.map((p) => this.camera.project({ x: p.x + place.x, y, z: p.z + place.z }));
  }

  add(key: string, d: string, look: Look): void {
    if (d === '' || look.opacity === 0) return;
    this.drawn.push({ key, d, fill: 'none', ...look });
  }

  /** A soft radial gradient that fades a colour to transparent at the rim. It is cached, and with it its id. */
  glow(of: string, strength: number): Gradient {
    const key = of + strength;
    let gradient = this.#glows.get(key);
    if (gradient) return gradient;
    const stops = [1, 0.82, 0.5, 0.22, 0.06, 0].map((share, i) => ({
      at: i / 5,
      colour: of,
      opacity: Math.round(share * strength * 1000) / 1000,
    }));
    // A fade passes through any number of strengths.
    if (this.#glows.size > 200) this.#glows.clear();
    this.#glows.set(key, (gradient = { kind: 'radial', stops }));
    return gradient;
  }

  /** Draws a glow as a disc on the floor. */
  floorGlow(key: string, place: Floor, radius: number, of: string, strength: number, y = 0.002): void {
    if (strength <= 0.002) return;
    const middle = this.at({ ...place, y });
    const front = this.at({ x: place.x, z: place.z + radius, y });
    const back = this.at({ x: place.x, z: place.z - radius, y });
    const rx = px(radius * middle.scale);
    const ry = px((front.y - back.y) / 2);
    const cy = (front.y + back.y) / 2;
    this.add(
      key,
      `M${pxText(middle.x - rx)} ${pxText(cy)}a${rx} ${ry} 0 1 1 ${px(2 * rx)} 0a${rx} ${ry} 0 1 1 ${px(-2 * rx)} 0Z`,
      { gradient: this.glow(of, strength) },
    );
  }

  /**
   * Reuses the paths that `write` emitted for this key in the last picture, if the inputs are equal.
   *
   * @param inputs - Plain data. It need not cover the camera or colours.
   */
  memo(key: string, inputs: unknown, write: () => void): void {
    const known = this.#memos.get(key);
    const memo =
      known?.camera === this.camera && isSame(known.inputs, inputs) ? known : this.#record(key, inputs, write);
    if (!memo) return;
    memo.isUsed = true;
    for (const primitive of memo.primitives) this.drawn.push(primitive);
  }

  /**
   * Like `memo`, but for a rigid body. In a moving picture, its paths are moved on screen for as long as they still fit.
   *
   * @param inputs - Everything but its position.
   * @param probes - Its position, followed by points on its outside.
   * @param opacity - Applies to the body as a whole.
   */
  body(key: string, inputs: unknown, probes: readonly Point[], write: () => void, opacity = 1): void {
    const seen = probes.map(this.camera.project);
    const known = this.#memos.get(key);
    const transform = known && isSame(known.inputs, inputs) ? transformBetween(known.probes, seen) : null;
    const fits = this.isMoving ? transform !== null : transform === '' && known?.camera === this.camera;
    const memo = fits ? known : this.#record(key, inputs, write, seen);
    if (!memo) return;
    memo.isUsed = true;
    const { primitives } = memo;
    if (primitives.length > 0) this.drawn.push({ key, primitives, transform: fits ? transform! : '', opacity });
  }

  #record(key: string, inputs: unknown, write: () => void, probes: readonly Projected[] = []): Memo | undefined {
    if ((this.isOutOfTime ||= this.hasTime?.() === false)) return undefined;
    const from = this.drawn.length;
    write();
    const primitives = this.drawn.splice(from) as Primitive[];
    const memo = { inputs, camera: this.camera, probes, primitives, isUsed: true };
    this.#memos.set(key, memo);
    return memo;
  }
}
