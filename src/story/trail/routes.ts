/**
 * Routes the arcs of a trail around the bodies and each other. It works in px, as the default camera sees the picture,
 * because that is where a tall body hides an arc, and where the words have their size.
 */
import { fitCamera } from '../../scene/camera.ts';
import type { Camera } from '../../scene/camera.ts';
import { boxAround, gapBetween, nodeBox, overlaps, solidBox } from '../../scene/layout/boxes.ts';
import type { Box } from '../../scene/layout/boxes.ts';
import { layoutLabels } from '../../scene/layout/labels.ts';
import { DISC } from '../../scene/layout/measure.ts';
import { nameSize } from '../../scene/layout/names.ts';
import { LINE_HEIGHT } from '../../scene/layout/text.ts';
import { textWidth } from '../../scene/layout/widths.ts';
import { discSize } from '../../scene/layout/label-requests.ts';
import type { Spot } from '../../scene/marks/point.ts';
import { bodyHeight } from '../../scene/node-body.ts';
import type { NodeMark, Picture, Point } from '../../scene/picture.ts';
import type { Frame } from '../../scene/view.ts';

export interface Placed {
  readonly text: string;
  readonly spot: Spot;
  readonly box: Box;
}

/** The height of all arcs in world units, which clears logs and other low things. */
const HEIGHT = 1;
const SAMPLES = 40;
/** How far the control point of a curve may lie beside the straight line, in units. */
const BENDS = [0, ...[1, 2, 3, 4, 5, 6.5].flatMap((bend) => [bend, -bend])];

const distance = (a: Spot, b: Spot): number => Math.sqrt((a.x - b.x) ** 2 + (a.y - b.y) ** 2);

const dotAt = ({ x, y }: Spot): Box => boxAround(x, y, 0, 0);

/** From 1 on top of one of the others, to 0 at `reach` from all. */
const nearness = (spot: Spot, others: readonly Spot[], reach: number): number =>
  1 - others.reduce((least, other) => Math.min(least, distance(spot, other)), reach) / reach;

/** Few bodies fill the corners of their boxes, so these are rounded. */
function covers({ left, right, top, bottom }: Box, { x, y }: Spot, margin: number): boolean {
  const across = Math.abs(2 * x - left - right) / (right - left + 2 * margin);
  const down = Math.abs(2 * y - top - bottom) / (bottom - top + 2 * margin);
  return across < 1 && down < 1 && across ** 3 + down ** 3 < 1;
}

export class Router {
  /** The height of the result's label, in px. */
  readonly unit: number;
  readonly #camera: Camera;
  readonly #bodies: ReadonlyMap<string, Box>;
  readonly #things: readonly Box[];
  /** The things that reach up to the arcs. */
  readonly #signs: readonly Box[];
  /** Red words cannot be read on a crack. */
  readonly #cracks: readonly Box[];
  readonly #texts: Box[];
  readonly #lines: Spot[] = [];
  readonly #crosses: Spot[] = [];

  constructor(picture: Picture, frame: Frame) {
    const { plate, nodes, solids, walls } = picture;
    const camera = (this.#camera = fitCamera(plate, frame));
    this.unit = DISC * discSize(camera);
    this.#bodies = new Map(nodes.map((node) => [node.id, nodeBox(camera, node)]));
    this.#things = solids.map((solid) => solidBox(camera, solid));
    this.#signs = this.#things.filter((_, at) => (solids[at]!.y ?? 0) + solids[at]!.height > 0.8 * HEIGHT);
    this.#cracks = walls.flatMap(({ state, points }) =>
      (state === 'open' ? points : []).map((point) => {
        const { x, y } = camera.project({ ...point, y: 0 });
        return boxAround(x, y, 0.8 * camera.scale, 0.5 * camera.scale);
      }),
    );
    this.#texts = [...layoutLabels(picture, camera).texts];
  }

  pointAt({ x, y }: Spot): Point {
    return { x: 0, z: 0, ...this.#camera.unproject(x, y, HEIGHT), y: HEIGHT };
  }

  /** A length in world units. */
  lengthOf(px: number): number {
    return px / this.#camera.scale;
  }

  /**
   * The clearest curve between two nodes. Later curves avoid it.
   *
   * @param reach - The share of the curve that its message travels. A cross stands where it stops short.
   */
  route(from: NodeMark, to: NodeMark, reach: number): readonly Spot[] {
    const others = [...this.#bodies].flatMap(([id, box]) => (id === from.id || id === to.id ? [] : box));
    const [best] = BENDS.map((bend) => {
      const spots = this.#curve(from, to, bend * this.unit);
      return { spots, cost: 0.2 * Math.abs(bend) + this.#costOf(spots, others) };
    }).sort((a, b) => a.cost - b.cost);
    const { spots } = best!;
    this.#lines.push(...spots);
    if (reach < 1) this.#crosses.push(spots[Math.round((spots.length - 1) * reach)]!);
    return spots;
  }

  /** The clearest place next to a node for one of these forms of a text, with `lead` px free before it. */
  beside(id: string, forms: readonly string[], isFilled: boolean, lead = 0): Placed {
    const own = this.#bodies.get(id)!;
    const rivals = [...this.#bodies.values(), ...this.#lines.map(dotAt)].filter((box) => box !== own);
    return this.#place(own, rivals, forms, isFilled, lead);
  }

  /** The clearest place for a numbered disc on the part of a curve that its message travels. */
  on(spots: readonly Spot[], reach: number, text: string): Placed {
    const { unit } = this;
    const others = [...this.#lines.filter((spot) => !spots.includes(spot)), ...this.#crosses];
    const taken = [...this.#bodies.values(), ...this.#things, ...this.#texts];
    const places = [0.5, 0.4, 0.6, 0.3, 0.7, 0.2].map((share, rank) => {
      const spot = spots[Math.round((spots.length - 1) * share * reach)]!;
      const box = boxAround(spot.x, spot.y, unit, unit);
      const covered = taken.filter((other) => overlaps(box, other, 2)).length;
      return { text, spot, box, cost: 20 * covered + 8 * nearness(spot, others, unit) + rank / 4 };
    });
    return this.#take(places);
  }

  /** The clearest place for the words of a disc, if possible nearer to it than to the other discs. */
  near({ box }: Placed, discs: readonly Placed[], forms: readonly string[]): Placed {
    const rivals = discs.map((disc) => disc.box).filter((other) => other !== box);
    return this.#place(box, rivals, forms, false);
  }

  /** Chooses the cheapest place, which later texts avoid. */
  #take(places: readonly (Placed & { readonly cost: number })[]): Placed {
    const best = places.reduce((least, place) => (place.cost < least.cost ? place : least));
    this.#texts.push(best.box);
    return best;
  }

  /** @param rivals - What the text would seem to belong to if it were nearer to them. */
  #place(own: Box, rivals: readonly Box[], forms: readonly string[], isFilled: boolean, lead = 0): Placed {
    const { unit } = this;
    const size = isFilled ? unit / DISC : nameSize(this.#camera);
    const bodies = [...this.#bodies.values()];
    const crosses = this.#crosses.map(({ x, y }) => boxAround(x, y, 0.7 * unit, 0.7 * unit));
    const lines = this.#lines.map(dotAt);
    const costOf = (box: Box): number => {
      const count = (boxes: readonly Box[], gap: number) => boxes.filter((other) => overlaps(box, other, gap)).length;
      const away = gapBetween(box, own);
      const corners = [
        { x: box.left, y: box.top },
        { x: box.right, y: box.bottom },
      ];
      return (
        30 * corners.filter((corner) => this.#isOffStage(corner, 4)).length +
        20 * count(bodies, 0) +
        count(bodies, 4) +
        2 *
          count(
            this.#texts.filter((text) => text !== own),
            0.7 * unit,
          ) +
        10 * (count([...this.#texts, ...crosses], 4) + count(this.#things, 2)) +
        2 * count(lines, 4) +
        8 * Math.min(1, count(this.#cracks, 0)) +
        9 * Number(rivals.some((other) => gapBetween(box, other) < away + 4)) +
        (2 * away) / unit
      );
    };
    const places = forms.flatMap((text, form) => {
      const rows = text.split('\n');
      const width = Math.max(...rows.map((row) => textWidth(row, size, 650))) + (isFilled ? size : lead);
      const height = (rows.length * LINE_HEIGHT + (isFilled ? DISC - LINE_HEIGHT : 0)) * size;
      return [9, 14, 20, 34, 2 * unit, 2.8 * unit].flatMap((gap) =>
        Array.from({ length: 32 }, (_, at) => {
          // Around the box that just clears the anchor.
          const cosine = Math.cos((at * Math.PI) / 16);
          const sine = Math.sin((at * Math.PI) / 16);
          const scale = 1 / Math.max(Math.abs(cosine), Math.abs(sine));
          const x = (own.left + own.right) / 2 + cosine * scale * ((own.right - own.left + width) / 2 + gap);
          const y = (own.top + own.bottom) / 2 + sine * scale * ((own.bottom - own.top + height) / 2 + gap);
          const box = boxAround(x, y, width, height);
          // A corner of a body's box is empty, and so is further from the body than it seems.
          return { text, spot: { x: x + lead / 2, y }, box, cost: costOf(box) + 3 * (scale - 1) + 1.5 * form ** 2 };
        }),
      );
    });
    return this.#take(places);
  }

  /** The part of a quadratic curve that lies between the two bodies. */
  #curve(from: NodeMark, to: NodeMark, bend: number): Spot[] {
    const middleOf = (node: NodeMark): Spot => this.#camera.project({ ...node, y: bodyHeight(node) / 2 });
    const a = middleOf(from);
    const b = middleOf(to);
    const aside = bend / (distance(a, b) || 1);
    const pull = { x: (a.x + b.x) / 2 + (a.y - b.y) * aside, y: (a.y + b.y) / 2 + (b.x - a.x) * aside };
    const whole = Array.from({ length: SAMPLES + 1 }, (_, at): Spot => {
      const t = at / SAMPLES;
      const on = (axis: 'x' | 'y'): number => (1 - t) ** 2 * a[axis] + 2 * t * (1 - t) * pull[axis] + t * t * b[axis];
      return { x: on('x'), y: on('y') };
    });
    const free = whole.filter((spot) => ![from, to].some((node) => covers(this.#bodies.get(node.id)!, spot, 3)));
    // An arrowhead must not end behind a sign or a name.
    const isHidden = (spot: Spot): boolean => [...this.#signs, ...this.#texts].some((box) => covers(box, spot, 3));
    while (free.length > SAMPLES / 3 && isHidden(free.at(-1)!)) free.pop();
    return free.length > 4 ? free : whole.slice(SAMPLES / 2 - 2, SAMPLES / 2 + 3);
  }

  #isOffStage({ x, y }: Spot, margin: number): boolean {
    const { width, height, inset } = this.#camera.frame;
    return Math.min(x - inset.left, width - inset.right - x, y - inset.top, height - inset.bottom - y) < margin;
  }

  #costOf(spots: readonly Spot[], bodies: readonly Box[]): number {
    const { unit } = this;
    const length = spots.slice(1).reduce((sum, spot, at) => sum + distance(spot, spots[at]!), 0) / unit;
    const costAt = (spot: Spot): number =>
      3 * Number(bodies.some((body) => covers(body, spot, 3)) || this.#isOffStage(spot, 4)) +
      Number(this.#things.some((thing) => covers(thing, spot, 0))) +
      Number(this.#texts.some((text) => covers(text, spot, 0))) +
      1.5 * nearness(spot, this.#lines, 1.2 * unit) +
      3 * nearness(spot, this.#crosses, 0.8 * unit);
    const mean = spots.reduce((sum, spot) => sum + costAt(spot), 0) / spots.length;
    // A short arc shows no direction.
    return mean * length + 2 * Math.max(0, 2.5 - length);
  }
}
