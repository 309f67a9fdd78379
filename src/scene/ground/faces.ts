/**
 * Turns islands, walls and links into coloured faces in paint order, which each painter only fills.
 * The view is from above and all ground is level, so deeper faces are always behind: cliffs, then lips, then tops.
 */
import { channels, colour, contrast, hex, mix, smooth } from '../palette.ts';
import type { Floor, IslandMark, Point, WallMark } from '../picture.ts';
import type { Colours } from '../view.ts';
import { carve } from './carve.ts';
import type { Shape, Shore, Strip } from './carve.ts';
import { chasmsOf } from './chasm.ts';
import { causeway } from './outlines.ts';

/** Areas in one colour. */
export interface Fill {
  readonly strips: readonly Strip<Point>[];
  readonly colour: string;
  readonly opacity: number;
}

/** An upright face that hangs from a line and fades out. Its stops run from 0 at the top to 1 at the bottom. */
export interface Curtain {
  readonly from: Point;
  readonly to: Point;
  readonly height: number;
  readonly stops: readonly { readonly at: number; readonly colour: string; readonly opacity: number }[];
  readonly opacity: number;
}

export type Face = Fill | Curtain;

/** How the ground is seen. */
export interface View {
  readonly colours: Colours;
  /** The camera's azimuth in degrees, which decides the cliffs that face it. */
  readonly azimuth: number;
  /** The z of the scene's front edge. Cliffs near it are shorter, so that they fade out within the frame. */
  readonly front: number;
}

type Land = Shape & Partial<IslandMark>;

const LIP = 0.2;
const DROP = 2;
const FADE = [1, 0.92, 0.5, 0.17, 0].map((opacity, i) => ({ at: [0, 0.08, 0.38, 0.7, 1][i]!, opacity }));

export const fill = (strips: readonly Strip[], of: string, y = 0, opacity = 1): Fill => ({
  strips: strips.map((strip) =>
    strip.map(([a, b]) => [
      { ...a, y },
      { ...b, y },
    ]),
  ),
  colour: of,
  opacity,
});

/** The colour of a road or zone. High contrast makes `grid` as strong as text, which would hide the lines on it. */
export function pavingOf(colours: Colours, token: string): string {
  const [ground, own] = [colour(colours, 'plate'), colour(colours, token)];
  return token === 'grid' && contrast(ground, own) > 3 ? mix(ground, own, 0.15) : own;
}

/** The upright band below a line. */
export const sideOf = (from: Floor, to: Floor, thickness: number, y = 0): Strip<Point> =>
  [from, to].map((at) => [
    { ...at, y },
    { ...at, y: y - thickness },
  ]);

export function bandOf(from: Floor, to: Floor, width: number): Strip {
  const [a, b, c, d] = causeway([from, to], width) as [Floor, Floor, Floor, Floor];
  return [
    [a, d],
    [b, c],
  ];
}

const lengthOf = ({ from, to }: Shore<unknown>): number => Math.hypot(to.x - from.x, to.z - from.z);

/** How directly a shore faces an azimuth, from −1 to 1. */
function facing(shore: Shore<unknown>, azimuth: number): number {
  const { from, to } = shore;
  const angle = (azimuth * Math.PI) / 180;
  return ((from.z - to.z) * Math.sin(angle) + (to.x - from.x) * Math.cos(angle)) / lengthOf(shore);
}

/** How much a shore is in shade, 0–1. It is rounded, so that cliffs share a few gradients. */
const shadeOf = (shore: Shore<unknown>): number => Math.round(8 * smooth(0.75, -0.55, facing(shore, -43))) / 8;

function curtain(from: Floor, to: Floor, y: number, height: number, of: string, opacity: number, top = of): Curtain {
  const stops = FADE.map((stop) => ({ ...stop, colour: stop.at === 0 ? top : of }));
  return { from: { ...from, y }, to: { ...to, y }, height, stops, opacity };
}

function archesOf(shore: Shore<Land>, y: number, height: number, of: string, opacity: number): Face[] {
  const { from, to } = shore;
  const length = lengthOf(shore);
  const count = Math.floor(length / 1.05);
  return Array.from({ length: count }, (_, i): Face[] => {
    const at = (aside: number, up = 0): Point => {
      const share = (i + 0.5) / count + (0.27 * aside) / length;
      return { x: from.x + (to.x - from.x) * share, y: y + 0.27 * up, z: from.z + (to.z - from.z) * share };
    };
    const vault = [0, 0.4, 0.8, 1.2, 1.57].map(
      (angle) => [at(-Math.cos(angle), Math.sin(angle)), at(Math.cos(angle), Math.sin(angle))] as const,
    );
    return [{ strips: [vault], colour: of, opacity }, curtain(at(-1), at(1), y, height, of, opacity)];
  }).flat();
}

/** The cliffs and the tops of islands that are level with each other. */
function landOf(islands: readonly Land[], cuts: readonly Land[], view: View, presence = 1): [Face[], Face[]] {
  const tone = (token: string): string => colour(view.colours, token);
  const y = presence - 1;
  const shaded = (of: string, share: number): string => mix(of, tone('shadow'), 0.5 * share);
  const seen = (shores: readonly Shore<Land>[]): Shore<Land>[] =>
    shores.filter((shore) => facing(shore, view.azimuth) > 0.02).sort((a, b) => a.from.z + a.to.z - b.from.z - b.to.z);
  const heightOf = ({ outline, drop = DROP, cuts: isFault }: Land): number =>
    isFault
      ? 1.6
      : Math.min(drop, 1.35 + 0.62 * Math.max(0, view.front - Math.max(...outline.map(({ z }) => z)))) - LIP;
  const cliffs: Face[] = [];
  // Squaring deepens the red. Only darkening it would give brown.
  const [red, green, blue] = channels(tone('fail'));
  const abyss = mix(hex(red ** 2 / 255, green ** 2 / 255, blue), tone('shadow'), 0.62);
  if (cuts.length > 0) {
    // The glow in the depth fills the place of the ground that is gone. It stays pale enough for dark text.
    const glow = presence * (contrast(tone('text'), abyss) < 4.5 ? 0.58 : 0.85);
    const gone = carve([...islands, ...cuts], (isInside, isCut) => isInside && isCut);
    cliffs.push(fill(gone.strips, abyss, y - LIP, glow));
    for (const shore of gone.shores) {
      const { from, to, of } = shore;
      // Behind the ground, it fades upwards into the sky.
      if (facing(shore, view.azimuth) > 0)
        cliffs.push(curtain(from, to, y - LIP, heightOf(of), abyss, glow));
      else if (!of.cuts) cliffs.push(curtain(to, from, y - LIP, -0.6, abyss, glow));
    }
  }
  const { strips, shores } = carve([...islands, ...cuts]);
  const [lips, rims] = [new Map<string, Strip<Point>[]>(), new Map<string, Strip<Point>[]>()];
  const add = (to: typeof lips, of: string, ...more: Strip<Point>[]): unknown =>
    to.get(of)?.push(...more) ?? to.set(of, more);
  for (const shore of seen(shores)) {
    const { from, to, of } = shore;
    const { drop = DROP, cuts: isFault } = of;
    const shade = shadeOf(shore);
    const lip = shaded(tone(isFault ? 'fail' : 'plate-edge'), (isFault ? 0.3 : 0) + Math.round(shade * 3) / 5);
    add(lips, lip, sideOf(from, to, drop < 0.5 ? drop : LIP, y));
  }
  // A cliff goes on under a bridge.
  const high = islands.filter(({ drop = DROP }) => drop >= 0.5);
  for (const shore of seen(high.length < islands.length ? carve([...high, ...cuts]).shores : shores)) {
    const { from, to, of } = shore;
    const [isFault, shade] = [of.cuts, shadeOf(shore)];
    const wall = shaded(isFault ? mix(tone('fail-body'), abyss, 0.3) : tone('plate-side'), shade);
    cliffs.push(curtain(from, to, y - LIP, heightOf(of), wall, presence, shaded(wall, 0.7)));
    if (of.arches) cliffs.push(...archesOf(shore, y - 0.7, heightOf(of) - 0.5, shaded(wall, 1.4), 0.55 * presence));
  }
  for (const shore of shores) {
    const { from, to, of } = shore;
    const rim = of.cuts ? 'fail' : (of.edge ?? 'plate-edge');
    const width = of.cuts ? 0.1 : of.edge ? 0.07 : 0.03;
    // Running past its ends fills the corner with the next one.
    const share = (0.3 * width) / lengthOf(shore);
    const past = (end: Floor, start: Floor): Floor => ({
      x: end.x + (end.x - start.x) * share,
      z: end.z + (end.z - start.z) * share,
    });
    add(rims, tone(rim), ...fill([bandOf(past(from, to), past(to, from), width)], '', y).strips);
  }
  const filled = (all: typeof lips): Fill[] =>
    [...all].map(([of, each]) => ({ strips: each, colour: of, opacity: presence }));
  const toned = islands.flatMap((island) =>
    island.tone ? fill(carve([island, ...cuts]).strips, pavingOf(view.colours, island.tone), y, presence) : [],
  );
  return [
    [...cliffs, ...filled(lips)],
    [fill(strips, tone('plate'), y, presence), ...toned, ...filled(rims)],
  ];
}

/** The faces below the level of the ground, and those on it. */
export function facesOf(islands: readonly IslandMark[], walls: readonly WallMark[], view: View): [Face[], Face[]] {
  const cuts = chasmsOf(walls).map((outline) => ({ outline, cuts: true }));
  const isRising = ({ presence = 1 }: IslandMark): boolean => presence < 1;
  const rising = islands.filter(isRising).flatMap((island) => landOf([island], cuts, view, island.presence).flat());
  const [below, level] = landOf(
    islands.filter((island) => !isRising(island)),
    cuts,
    view,
  );
  // Where a wall crosses no ground, a red line shows it.
  const land = islands.map(({ outline }) => ({ outline, cuts: true }));
  const faults = walls.flatMap(({ points, state, open = 1 }) =>
    state === 'open'
      ? [0.5, 0.28, 0.1].map((width) =>
          fill(
            carve([{ outline: causeway(points, width) }, ...land]).strips,
            colour(view.colours, 'fail'),
            0,
            open * (width > 0.1 ? 0.12 : 1),
          ),
        )
      : [],
  );
  return [[...rising, ...below, ...faults], level];
}
