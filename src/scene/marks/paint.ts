/** Flat marks, also called decals: on the floor, on a tray, or as a line in the air. */

/** A point of a paint. It is on the floor if `y` is omitted. */
export interface PaintPoint {
  readonly x: number;
  readonly z: number;
  readonly y?: number;
}

interface PaintBase {
  readonly id: string;
  /** Colour token, e.g. `leader`, `fail`, `lane`, `text`. */
  readonly tone: string;
  /** 0–1. Defaults to 1. */
  readonly opacity?: number;
  /** For marks in the air: painted over upright objects, and in 3D hidden only by bodies in front. */
  readonly over?: boolean;
  /** The model animates it, so it is not tweened. */
  readonly moves?: boolean;
  /** Set only by the tweener: how far it has faded in, 0–1. */
  readonly presence?: number;
}

/** A filled polygon, which must be star-shaped about its centre. `edge` is the colour token of an optional hairline. */
export interface AreaPaint extends PaintBase {
  readonly form: 'area';
  readonly points: readonly PaintPoint[];
  readonly edge?: string;
}

/** A polyline, or a curve through the points if `smooth` is set. */
export interface LinePaint extends PaintBase {
  readonly form: 'line';
  readonly points: readonly PaintPoint[];
  /** In world units, for a line whose width shows something. Without it, the line is as wide as a link. */
  readonly width?: number;
  readonly smooth?: boolean;
  /** Joins the last point to the first. */
  readonly closed?: boolean;
  /** `dash`: the same dashes as links. `dots`: round dots as wide as the line. Solid by default. */
  readonly dash?: 'dash' | 'dots';
  /** Adds an arrowhead at the end. */
  readonly arrow?: boolean;
  /** The link that clicking this line selects. */
  readonly link?: string;
}

/** A ring or an arc. `from` and `to` are in turns clockwise from the back; 0 to 1 is a full ring. */
export interface RingPaint extends PaintBase {
  readonly form: 'ring';
  readonly at: PaintPoint;
  /** The radius of its centre line. */
  readonly radius: number;
  readonly width: number;
  readonly from?: number;
  readonly to?: number;
  readonly dash?: 'dash';
}

/** A soft disc of light. */
export interface GlowPaint extends PaintBase {
  readonly form: 'glow';
  readonly at: PaintPoint;
  readonly radius: number;
}

export type PaintMark = AreaPaint | LinePaint | RingPaint | GlowPaint;
