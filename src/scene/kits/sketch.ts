/** Adds marks to a picture that is laid out in px, as the reader sees it. Its plate has `scale: pxPerUnit`. */
import type { Prop } from '../bodies/prop.ts';
import { FORESHORTENING } from '../chart-view.ts';
import type { Box } from '../layout/boxes.ts';
import type { Spot } from '../marks/point.ts';
import type { AreaPaint, Floor, LabelMark, LinePaint, PictureBuilder, Point, Role } from '../picture.ts';

export const pxPerUnit = 40;
/** An upright unit looks shorter, because the camera looks down. */
export const pxPerHeight = pxPerUnit * Math.sqrt(1 - FORESHORTENING ** 2);

export type { Spot };

/** The corners of a box, rounded to this radius, clockwise from the bottom right. */
export function roundedBox({ left, top, right, bottom }: Box, radius: number): Spot[] {
  const r = Math.min(radius, (right - left) / 2, (bottom - top) / 2);
  const steps = r > 12 ? 8 : 4;
  return Array.from({ length: 4 * steps }, (_, at) => {
    const side = Math.floor(at / steps);
    const angle = ((side + (at % steps) / (steps - 0.99)) * Math.PI) / 2;
    return {
      x: (side % 3 ? left + r : right - r) + r * Math.cos(angle),
      y: (side < 2 ? bottom - r : top + r) + r * Math.sin(angle),
    };
  });
}

export class Sketch {
  readonly picture: PictureBuilder;
  readonly #middle: number;

  /** @param middle - The y of the plate's centre, whose x is 0. */
  constructor(picture: PictureBuilder, middle: number) {
    this.picture = picture;
    this.#middle = middle;
  }

  readonly floor = ({ x, y }: Spot): Floor => ({
    x: x / pxPerUnit,
    z: (y - this.#middle) / (pxPerUnit * FORESHORTENING),
  });

  /** The point that is seen at the same place, but nearer to the camera, so that no body hides it in 3D. */
  readonly #inFront = ({ x, y }: Spot): Point => ({ ...this.floor({ x, y: y + 2 * pxPerHeight }), y: 2 });

  /** Text around its centre. */
  write(id: string, text: string, spot: Spot, block: NonNullable<LabelMark['block']>, role: Role = 'text'): void {
    const place = { at: { ...this.floor(spot), y: 0 }, priority: 'fact', side: 'centre', ground: 'plain' } as const;
    if (text) this.picture.label({ id, ...place, text, role, block });
  }

  /** Text on a rounded ground, which is the text colour of a tone. */
  plaque(id: string, text: string, spot: Spot, size: number, tone: string): void {
    const ground = tone === 'text' ? tone : `${tone}-text`;
    this.write(id, text, spot, { size, weight: 600, tone: 'pill', ground, isPadded: true });
  }

  /** A body whose text is written separately. The text is there at once, so the body does not drop in. */
  stand(id: string, foot: Spot, prop: Pick<Prop, 'body' | 'tone' | 'size'>, isInFront = false): void {
    this.picture.prop({ id, role: 'idle', moves: true, ...prop, ...(isInFront ? this.#inFront : this.floor)(foot) });
  }

  /** A line as wide as every link. */
  link(id: string, spots: readonly Spot[], tone: string, look: Partial<LinePaint> = {}): void {
    const points = spots.map(look.over ? this.#inFront : this.floor);
    this.picture.paint({ id, form: 'line', points, tone, moves: true, ...look });
  }

  /** @param width - In px. */
  line(id: string, spots: readonly Spot[], tone: string, width: number, look: Partial<LinePaint> = {}): void {
    this.link(id, spots, tone, { width: width / pxPerUnit, ...look });
  }

  area(id: string, spots: readonly Spot[], tone: string, look: Partial<AreaPaint> = {}): void {
    const points = spots.map(look.over ? this.#inFront : this.floor);
    this.picture.paint({ id, form: 'area', points, tone, moves: true, ...look });
  }

  /** A dashed outline is an empty place, and a solid one marks a change. */
  outline(id: string, box: Box, radius: number, tone: string, isDashed = false): void {
    const look = isDashed ? ({ dash: 'dash' } as const) : { over: true };
    this.line(id, roundedBox(box, radius), tone, isDashed ? 1.8 : 2.6, { closed: true, ...look });
  }
}
