/** The routes between participants, and the places where the texts of messages rest. In px. */
import { boxAround, gapBetween, overlaps } from '../../../../scene/layout/boxes.ts';
import type { Box } from '../../../../scene/layout/boxes.ts';
import type { Spot } from '../../script.types.ts';
import { typeset } from '../typeset.ts';
import type { Lines } from '../typeset.ts';
import { contains } from './boxes.ts';
import type { Site, Town } from './plan.ts';

export interface Route {
  /** From foot to foot. */
  readonly road: readonly Spot[];
  /** The part of it that covers nothing of either participant. Its points are a few px apart. */
  readonly way: readonly Spot[];
  /** It could not avoid a third participant. */
  readonly isBlocked: boolean;
}

const titlesOf = ({ districts }: Town): Box[] =>
  districts.map(({ title }) => boxAround(title.x, title.y, title.width, title.height));

export const solidsOf = (town: Town): Box[] => [
  ...[...town.sites.values()].flatMap(({ solids }) => solids),
  ...titlesOf(town),
];

/** A message to itself makes a loop beside the body, on the side with more room. */
function loopAt(town: Town, { foot, body }: Site): Route {
  const loops = (foot.x > 0 ? [-1, 1] : [1, -1]).map((side) =>
    Array.from({ length: 33 }, (_, at) => -2.4 + (at * 4.8) / 32).map((angle) => ({
      x: foot.x + side * (body.right + 15 + 17 * Math.cos(angle)),
      y: foot.y - 0.85 * body.right - 6 + 16 * Math.sin(angle),
    })),
  );
  const solids = solidsOf(town);
  const hits = loops.map(
    (loop) =>
      loop.filter((spot) => Math.abs(spot.x) > town.width / 2 || solids.some((box) => contains(box, spot))).length,
  );
  return { road: [], way: loops[hits[1]! < hits[0]! ? 1 : 0]!, isBlocked: false };
}

/** A curve that bulges to one side, and follows the edge of the town where it would leave it. */
function curve(a: Spot, b: Spot, bulge: number, { width, height }: Town): Spot[] {
  const length = Math.hypot(b.x - a.x, b.y - a.y);
  const steps = Math.ceil((length + Math.abs(bulge)) / 5);
  return Array.from({ length: steps + 1 }, (_, at) => {
    const share = at / steps;
    const out = (bulge * (1 - Math.abs(2 * share - 1) ** 2.6)) / length;
    return {
      x: Math.max(7 - width / 2, Math.min(width / 2 - 7, a.x + (b.x - a.x) * share + (b.y - a.y) * out)),
      y: Math.max(-1, Math.min(height + 12, a.y + (b.y - a.y) * share - (b.x - a.x) * out)),
    };
  });
}

function routeOf(town: Town, from: Site, to: Site): Route {
  const [a, b] = [from, to].map(({ foot }) => ({ x: foot.x, y: foot.y - 3 })) as [Spot, Spot];
  const others = [...town.sites.values()].filter((each) => each !== from && each !== to);
  const hitsOn = (road: readonly Spot[]): number =>
    road.filter((spot) =>
      others.some(({ extent, solids }) => contains(extent, spot, 7) && solids.some((box) => contains(box, spot, 7))),
    ).length;
  let road = [a, b];
  let hits = Infinity;
  for (const bulge of [0, 30, -30, 55, -55, 80, -80, 110, -110, 150, -150, 210, -210, 290, -290]) {
    const tried = curve(a, b, bulge, town);
    const own = hitsOn(tried);
    if (own < hits) {
      road = tried;
      hits = own;
    }
    if (hits === 0) break;
  }
  const titles = titlesOf(town);
  const covers = ({ solids, resident }: Site): boolean[] => {
    const own = [...solids, ...titles.filter((_, at) => town.districts[at]!.members.includes(resident.participant))];
    return road.map((spot) => own.some((box) => contains(box, spot, 3)));
  };
  const first = covers(from).lastIndexOf(true);
  const last = covers(to).indexOf(true);
  const middle = Math.max(2, Math.min(road.length - 3, (first + last) >> 1));
  const way = last - first >= 4 ? road.slice(first, last + 1) : road.slice(middle - 2, middle + 3);
  return { road, way, isBlocked: hits > 0 };
}

const known = new WeakMap<Town, Map<string, unknown>>();

/** Computes something about a town once, and only if a step needs it. */
export function once<Result>(town: Town, key: string, compute: () => Result): Result {
  const results = known.get(town) ?? known.set(town, new Map()).get(town)!;
  if (!results.has(key)) results.set(key, compute());
  return results.get(key) as Result;
}

export const routeBetween = (town: Town, from: number, to: number): Route =>
  once(town, `route ${from} ${to}`, () => {
    if (from === to) return loopAt(town, town.sites.get(from)!);
    if (from < to) return routeOf(town, town.sites.get(from)!, town.sites.get(to)!);
    const back = routeBetween(town, to, from);
    return { ...back, way: [...back.way].reverse() };
  });

/** The point at a share of a way. */
export function along(way: readonly Spot[], share: number): Spot {
  const place = Math.max(0, Math.min(1, share)) * (way.length - 1);
  const a = way[Math.floor(place)]!;
  const b = way[Math.ceil(place)]!;
  const rest = place % 1;
  return { x: a.x + (b.x - a.x) * rest, y: a.y + (b.y - a.y) * rest };
}

export const plaqueBox = ({ x, y }: Spot, { width, height, size }: Lines): Box =>
  boxAround(x, y, width + 1.3 * size, height + 0.6 * size);

/** The free place that is nearest to a spot, for a text on a plaque. Undefined if there is none close enough. */
export function restingPlace(text: string, size: number, near: Spot, bounds: Box, taken: readonly Box[]) {
  const reach = boxAround(near.x, near.y, 760, 340);
  const close = taken.filter((box) => overlaps(box, reach));
  const target = boxAround(near.x, near.y, 0, 0);
  let best: (Lines & Spot & { readonly cost: number }) | undefined;
  let widest = Infinity;
  for (const measure of [260, 170, 120, 88]) {
    const lines = typeset(text, measure, size, 600);
    if (lines.width >= widest || lines.isBroken || lines.lines.length > 4) continue;
    widest = lines.width;
    const { right: across, bottom: down } = plaqueBox({ x: 0, y: 0 }, lines);
    for (let dy = -72 - down; dy <= 72 + down; dy += 4)
      for (let dx = -8 * Math.ceil((48 + across) / 8); dx <= 48 + across; dx += 8) {
        const x = Math.max(bounds.left + across, Math.min(bounds.right - across, near.x + dx));
        const box = boxAround(x, near.y + dy, 2 * across, 2 * down);
        const cost =
          2 * gapBetween(box, target) +
          0.15 * Math.hypot(x - near.x, dy) +
          0.1 * dy +
          12 * lines.lines.length +
          (lines.isSplit ? 60 : 0);
        if (cost >= (best?.cost ?? Infinity) || box.top < bounds.top || box.bottom > bounds.bottom) continue;
        if (!close.some((other) => overlaps(box, other, 2))) best = { ...lines, x, y: near.y + dy, cost };
      }
  }
  return best;
}
