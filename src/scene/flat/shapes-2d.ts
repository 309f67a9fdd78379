/** Turns a picture into a flat list of paths in paint order: the floor first, then upright objects back to front. */
import { SteadyCamera } from '../camera.ts';
import { footingOf } from '../ground/shadow.ts';
import type { Picture } from '../picture.ts';
import { byDepth } from '../depth.ts';
import type { Shot } from '../view.ts';
import { drawFloor, drawWalls } from './ground.ts';
import { floorLayer, type FlatMarks } from './marks.ts';
import { Pen, type Drawn, type Primitive } from './pen.ts';

/** Converts shots to paths, caching unchanged parts between shots. */
export class FlatScene {
  readonly #marks: readonly FlatMarks[];
  #pen: Pen | null = null;
  /** The pen for dimmed marks. */
  #faint: Pen | null = null;
  readonly #camera = new SteadyCamera();

  /** @param marks - Draw functions for the kinds of marks to show. Other kinds are skipped. */
  constructor(marks: readonly FlatMarks[]) {
    this.#marks = marks;
  }

  /** The paths and groups of a shot, in paint order. */
  draw(shot: Shot): readonly Drawn[] {
    return this.#draw(shot);
  }

  /**
   * Draws marks until there is no time for a new one. That is at least one, or a slow machine would never finish.
   *
   * @param most - The most new marks.
   */
  drawSome(shot: Shot, hasTime: () => boolean, most = Infinity): { drawn: readonly Drawn[]; isComplete: boolean } {
    let marks = 0;
    const drawn = this.#draw(shot, () => marks++ === 0 || (marks <= most && hasTime()));
    return { drawn, isComplete: !this.#pen!.isOutOfTime };
  }

  #draw(shot: Shot, hasTime?: () => boolean): readonly Drawn[] {
    const { picture, aside, scheme } = shot;
    const camera = this.#camera.of(shot);
    const pen = (this.#pen = penFor(shot.colours, scheme, this.#pen));
    this.#faint = aside ? penFor(aside.colours, scheme, this.#faint) : null;
    const parts = [...(aside ? [{ pen: this.#faint!, picture: aside.picture }] : []), { pen, picture }];
    const drawn: Drawn[] = [];
    for (const part of parts) part.pen.begin(camera, shot, drawn);
    pen.hasTime = hasTime;
    drawFloor(pen, shot);
    drawParts(parts, this.#marks);
    return drawn;
  }

  /** The paths of a shot that is not moving, in paint order. */
  primitives(shot: Shot): readonly Primitive[] {
    return this.draw(shot).flatMap((each) => ('primitives' in each ? each.primitives : each));
  }
}

/** Keeps the previous pen, and with it its cache, unless the colours have changed. */
const penFor = (colours: Shot['colours'], scheme: Shot['scheme'], previous: Pen | null): Pen =>
  previous?.scheme === scheme && sameColours(previous.colours, colours) ? previous : new Pen(colours, scheme);

function sameColours(one: Shot['colours'], other: Shot['colours']): boolean {
  if (one === other) return true;
  const names = Object.keys(one);
  return names.length === Object.keys(other).length && names.every((name) => one[name] === other[name]);
}

/** Draws the floor layer by layer, then upright objects back to front. */
function drawParts(
  parts: readonly { readonly pen: Pen; readonly picture: Picture }[],
  marks: readonly FlatMarks[],
): void {
  // The last part has the islands and the cracks, which the others share.
  const main = parts.at(-1)!;
  for (const { pen } of parts) pen.footing = footingOf(main.picture, pen.footing);
  const walls = { layer: floorLayer.walls, draw: (pen: Pen) => pen === main.pen && drawWalls(pen, main.picture) };

  const floor = [walls, ...marks.flatMap((kind) => kind.floor ?? [])].sort((a, b) => a.layer - b.layer);
  for (const { draw } of floor) for (const { pen, picture } of parts) if (!pen.isOutOfTime) draw(pen, picture);
  if (parts.some(({ pen }) => pen.isOutOfTime)) return;
  const standing = parts
    .flatMap(({ pen, picture }) => marks.flatMap((kind) => kind.standing?.(pen, picture) ?? []))
    .sort((a, b) => byDepth(a.z, b.z));
  for (const { draw } of standing) draw();
}
