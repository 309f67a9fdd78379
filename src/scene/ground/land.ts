/**
 * Turns islands and walls into faces in paint order.
 * The view is from above and all ground is level, so deeper faces are always behind: cliffs, then lips, then tops.
 */
import { byDepth } from '../depth.ts';
import { channels, colour, contrast, hex, mix, smooth } from '../palette.ts';
import type { IslandMark, Point, WallMark } from '../picture.ts';
import type { Colours } from '../view.ts';
import { carve } from './carve.ts';
import type { Shape, Shore } from './carve.ts';
import { chasmsOf } from './chasm.ts';
import { bandOf, fadeOf, fill, LIP, raised, sideOf } from './face.ts';
import type { Curtain, Face, Fade } from './face.ts';
import { causeway } from './outlines.ts';

/** How the ground is seen. */
export interface View {
  readonly colours: Colours;
  /** Whether the picture is cropped to a few bodies, and so has room for stronger cliffs. */
  readonly isCropped?: boolean;
  /** The camera's azimuth in degrees, which decides the cliffs that face it. */
  readonly azimuth: number;
  /** The z of the scene's front edge. Cliffs near it are shorter, so that they fade out within the frame. */
  readonly front: number;
}

/** An island or a chasm. `height` is that of its cliff below the lip, or 0 for a slab. */
type Land = Shape & Partial<IslandMark> & { readonly height: number };
type Edge = Shore<Land>;

/** Islands at one height, and the chasms through them. */
interface Level extends View {
  readonly lands: readonly Land[];
  readonly y: number;
  readonly opacity: number;
}

const DROP = 1.6;
const CROPPED_DROP = 2.2;
const CHASM_WALL = 1.6;
/** The azimuth that the light comes from. */
const LIGHT = -43;

/** The colour of a road, lip or zone. High contrast makes roads and lips as strong as the lines and names on them. */
export function pavingOf(colours: Colours, token: string): string {
  const ground = colour(colours, 'plate');
  const own = colour(colours, token);
  return (token === 'grid' || token === 'plate-edge') && contrast(ground, own) > 3 ? mix(ground, own, 0.15) : own;
}

/** Squaring deepens the red. Only darkening it would give brown. */
function abyssOf(colours: Colours): string {
  const [red, green, blue] = channels(colour(colours, 'fail'));
  return mix(hex(red ** 2 / 255, green ** 2 / 255, blue), colour(colours, 'shadow'), 0.62);
}

const shaded = (colours: Colours, of: string, share: number): string => mix(of, colour(colours, 'shadow'), share / 2);

/** How directly an edge faces an azimuth, from −1 to 1. */
function facing({ from, to }: Edge, azimuth: number): number {
  return Math.cos(Math.atan2(from.z - to.z, to.x - from.x) - (azimuth * Math.PI) / 180);
}

/** How much an edge is in shade, 0–1, in a few steps so that faces share their colours. */
const shadeOf = (edge: Edge, steps: number): number =>
  Math.round(steps * smooth(0.75, -0.55, facing(edge, LIGHT))) / steps;

/** The edges that face the camera, from back to front. */
const seen = (edges: readonly Edge[], { azimuth }: View): Edge[] =>
  edges.filter((edge) => facing(edge, azimuth) > 0.02).sort((a, b) => byDepth(a.from.z + a.to.z, b.from.z + b.to.z));

function grouped(edges: readonly Edge[], keyOf: (edge: Edge) => string): [string, Edge[]][] {
  const groups = new Map<string, Edge[]>();
  for (const edge of edges) if (!groups.get(keyOf(edge))?.push(edge)) groups.set(keyOf(edge), [edge]);
  return [...groups];
}

const curtainOf = ({ from, to, of }: Edge, y: number, fade: Fade, opacity: number): Curtain => ({
  from: raised(from, y - LIP),
  to: raised(to, y - LIP),
  height: of.height,
  fade,
  opacity,
});

/** The glow in a chasm, in the place of the ground that is gone. It stays pale enough for dark text. */
function glowOf({ lands, colours, azimuth, y, opacity }: Level): Face[] {
  if (!lands.some(({ cuts }) => cuts)) return [];
  const abyss = abyssOf(colours);
  const strength = opacity * (contrast(colour(colours, 'text'), abyss) < 4.5 ? 0.65 : 0.85);
  const { strips, shores } = carve(lands, (isInside, isCut) => isInside && isCut);
  const fade = fadeOf(abyss);
  const ends = shores.flatMap((edge) => {
    if (facing(edge, azimuth) > 0) return curtainOf(edge, y, fade, strength);
    // Behind the ground, it fades upwards into the sky.
    return edge.of.cuts
      ? []
      : { ...curtainOf({ ...edge, from: edge.to, to: edge.from }, y, fade, strength), height: -0.6 };
  });
  return [fill(strips, abyss, y - LIP, strength), ...ends];
}

function archesOf({ from, to, height, opacity }: Curtain, of: string): Face[] {
  const length = Math.hypot(to.x - from.x, to.z - from.z);
  const count = Math.floor(length / 1.05);
  return Array.from({ length: count }, (_, i): Face[] => {
    const at = (aside: number, up = 0): Point => {
      const share = (i + 0.5) / count + (0.27 * aside) / length;
      return { x: from.x + (to.x - from.x) * share, y: from.y - 0.5 + 0.27 * up, z: from.z + (to.z - from.z) * share };
    };
    const vault = [0, 0.4, 0.8, 1.2, 1.57].map(
      (angle) => [at(-Math.cos(angle), Math.sin(angle)), at(Math.cos(angle), Math.sin(angle))] as const,
    );
    return [
      { strips: [vault], colour: of, opacity: 0.4 * opacity },
      { from: at(-1), to: at(1), height: height - 0.5, fade: fadeOf(of), opacity: 0.4 * opacity },
    ];
  }).flat();
}

function cliffsOf(level: Level, edges: readonly Edge[]): Face[] {
  const { lands, colours, y, opacity } = level;
  const rock = colour(colours, 'plate-side');
  const fault = mix(colour(colours, 'fail-body'), abyssOf(colours), 0.3);
  const fades = new Map<number, Fade>();
  // A cliff goes on under a bridge.
  const high = lands.filter(({ height }) => height > 0);
  return seen(high.length < lands.length ? carve(high).shores : edges, level).flatMap((edge) => {
    const { cuts, arches } = edge.of;
    const shade = shadeOf(edge, level.isCropped ? 24 : 8);
    const key = cuts ? shade + 2 : shade;
    if (!fades.has(key)) {
      const wall = shaded(colours, cuts ? fault : rock, shade);
      fades.set(key, fadeOf(wall, shaded(colours, wall, 0.7)));
    }
    // Cliffs are scenery, and names often stand on them.
    const cliff = curtainOf(edge, y, fades.get(key)!, opacity * (cuts || level.isCropped ? 1 : 0.7));
    return arches ? [cliff, ...archesOf(cliff, shaded(colours, rock, 1.4 + 0.3 * shade))] : cliff;
  });
}

function lipsOf(level: Level, edges: readonly Edge[]): Face[] {
  const { colours, y, opacity } = level;
  return grouped(seen(edges, level), (edge) => `${edge.of.cuts} ${shadeOf(edge, 3)}`).map(([, alike]) => {
    const { cuts } = alike[0]!.of;
    const shade = (cuts ? 0.3 : 0) + 0.6 * shadeOf(alike[0]!, 3);
    return {
      strips: alike.map(({ from, to, of }) => sideOf(from, to, of.height > 0 ? LIP : of.drop!, y)),
      colour: shaded(colours, pavingOf(colours, cuts ? 'fail' : 'plate-edge'), shade),
      opacity,
    };
  });
}

const rimsOf = ({ colours, y, opacity }: Level, edges: readonly Edge[]): Face[] =>
  grouped(edges, ({ of }) => (of.cuts ? 'fail' : (of.edge ?? 'plate-edge'))).map(([token, alike]) => {
    const bands = alike.map(({ from, to, of }) => bandOf(from, to, of.cuts ? 0.1 : of.edge ? 0.07 : 0.03, 0.3));
    return fill(bands, colour(colours, token), y, opacity);
  });

function levelFaces(level: Level): [below: Face[], on: Face[]] {
  const { lands, colours, y, opacity } = level;
  const { strips, shores } = carve(lands);
  const chasms = lands.filter(({ cuts }) => cuts);
  const toned = lands.flatMap((land) =>
    land.tone ? fill(carve([land, ...chasms]).strips, pavingOf(colours, land.tone), y, opacity) : [],
  );
  return [
    [...glowOf(level), ...cliffsOf(level, shores), ...lipsOf(level, shores)],
    [fill(strips, colour(colours, 'plate'), y, opacity), ...toned, ...rimsOf(level, shores)],
  ];
}

/** Where a wall crosses no ground, a red line shows it. */
function faultOf({ points, open = 1 }: WallMark, islands: readonly IslandMark[], { colours }: View): Face {
  const { strips } = carve([
    { outline: causeway(points, 0.12) },
    ...islands.map(({ outline }) => ({ outline, cuts: true })),
  ]);
  return fill(strips, colour(colours, 'fail'), 0, open);
}

/** The faces below the level of the ground, and those on it. An island that is still rising is below. */
export function facesOf(islands: readonly IslandMark[], walls: readonly WallMark[], view: View): [Face[], Face[]] {
  const chasms = chasmsOf(walls).map((outline) => ({ outline, cuts: true, height: CHASM_WALL }));
  const landOf = (island: IslandMark): Land => {
    const { outline, drop = view.isCropped ? CROPPED_DROP : DROP } = island;
    const room = 1.35 + 0.62 * Math.max(0, view.front - Math.max(...outline.map(({ z }) => z)));
    return { ...island, height: drop < 0.5 ? 0 : Math.min(drop, room) - LIP };
  };
  const facesAt = (presence: number): [Face[], Face[]] => {
    const lands = islands.filter((island) => (island.presence ?? 1) === presence).map(landOf);
    return levelFaces({ ...view, lands: [...lands, ...chasms], y: presence - 1, opacity: presence });
  };
  const rising = [...new Set(islands.map(({ presence = 1 }) => presence))].filter((presence) => presence < 1);
  const faults = walls.filter(({ state }) => state === 'open').map((wall) => faultOf(wall, islands, view));
  const [below, on] = facesAt(1);
  return [[...rising.flatMap(facesAt).flat(), ...below, ...faults], on];
}
