/** The town: each participant on its own ground, with bridges between those that talk. It is the same for every step. */
import { assignmentsOf } from '../../../../models/script/holdings.ts';
import type { Script } from '../../../../models/script/script.ts';
import type { Box } from '../../../../scene/layout/boxes.ts';
import type { Spot } from '../../script.types.ts';
import { typeset } from '../typeset.ts';
import type { Lines } from '../typeset.ts';
import { arrange, mostSearched } from './arrange.ts';
import type { Pair, Ties } from './arrangement.ts';
import { moved, union } from './boxes.ts';
import { stemOf } from './residents.ts';
import type { Resident } from './residents.ts';
import { stationsOf } from './station.ts';
import type { Station, Style } from './station.ts';

/** A station in its place. `ground`, `extent` and `solids` have been moved there. */
export interface Site extends Station {
  readonly foot: Spot;
  /** Of the chasm: -1 or 1, and 0 without one. */
  readonly side: number;
}

export interface Town {
  readonly width: number;
  readonly height: number;
  /** By participant. */
  readonly sites: ReadonlyMap<number, Site>;
  /** Pairs of participants, the lower index first. */
  readonly roads: readonly Pair[];
  readonly districts: readonly {
    readonly ground: Box;
    readonly title: Lines & Spot;
    readonly members: readonly number[];
  }[];
}

const titleOf = (title: string, width: number): Lines => typeset(title, width - 12, 13, 700);

/**
 * One chasm through the whole picture says that nothing gets across. So it is only for a script with one cut, whose
 * sides are two boxes or have no other road between them. Otherwise each cut breaks only its own road.
 */
function sidesOf(script: Script, cast: readonly number[], roads: Ties['roads']): number[] {
  const cuts = assignmentsOf(script).filter(({ value }) => value.kind === 'network');
  const a = cast.indexOf(cuts[0]?.owner ?? -1);
  const b = cast.indexOf(cuts[0]?.peer ?? -1);
  if (a < 0 || b < 0 || cuts.some(({ owner, peer }) => owner !== cast[a] || peer !== cast[b])) return [];
  const boxOf = (at: number): number => script.participants[cast[at]!]!.box ?? -1 - at;
  const sides: number[] = cast.map((_, at) => (boxOf(at) === boxOf(a) ? -1 : boxOf(at) === boxOf(b) ? 1 : 0));
  for (const _ of cast)
    for (const [p, q] of roads) [sides[p], sides[q]] = [sides[p] || sides[q]!, sides[q] || sides[p]!];
  const isOwn = (p: number, q: number): boolean =>
    [p, q].every((at) => boxOf(at) === boxOf(a) || boxOf(at) === boxOf(b));
  const isParted = roads.every(([p, q]) => sides[p] === sides[q] || isOwn(p, q));
  const areWhole = cast.every((_, p) => cast.every((__, q) => boxOf(p) !== boxOf(q) || sides[p] === sides[q]));
  return isParted && areWhole && sides[a] !== sides[b] && !sides.includes(0) ? sides : [];
}

function tiesOf(script: Script, residents: readonly Resident[]): Ties {
  const cast = residents.map(({ participant }) => participant);
  const weights = new Map<number, number>();
  for (const row of script.rows) {
    const isLink =
      row.kind === 'message' || (row.kind === 'note' && row.values?.some(({ kind }) => kind === 'network'));
    const [a = -1, b = -1] = isLink ? [cast.indexOf(row.from), cast.indexOf(row.to)].sort((p, q) => p - q) : [];
    if (a >= 0 && a !== b) weights.set(a * cast.length + b, (weights.get(a * cast.length + b) ?? 0) + 1);
  }
  const roads = [...weights].map(
    ([key, weight]) => [Math.floor(key / cast.length), key % cast.length, weight] as const,
  );
  const isActor = (at: number): boolean => script.participants[cast[at]!]!.kind === 'actor';
  const keysOf = (at: number): string[] => residents[at]!.slots.flatMap(({ keys }) => keys);
  const stems = residents.map(({ name }) => stemOf(name));
  const arePeers = (a: number, b: number): boolean =>
    stems[a] !== undefined &&
    stems[a] === stems[b] &&
    script.participants[cast[a]!]!.box === script.participants[cast[b]!]!.box;
  const areCompared = (a: number, b: number): boolean =>
    !residents[a]!.sharesList &&
    (arePeers(a, b) || (isActor(a) === isActor(b) && keysOf(a).some((key) => keysOf(b).includes(key))));
  const last = script.rows.filter((row) => row.kind === 'note' && row.text !== '').at(-1);
  const subject = last?.kind === 'note' && last.from === last.to ? last.from : -1;
  return {
    roads,
    // Each is tied only to the one before it, so that many copies of a name do not outweigh the roads.
    compared: cast.flatMap((_, b) => {
      const a = [...cast.keys()]
        .slice(0, b)
        .reverse()
        .find((each) => areCompared(each, b));
      return a === undefined ? [] : [[a, b] as const];
    }),
    boxes: script.boxes.flatMap(({ title }, box) => {
      const members = cast.flatMap((each, at) => (script.participants[each]!.box === box ? at : []));
      return members.length > 0
        ? { members, title, titleHeight: (width: number) => titleOf(title, width).height + 3 }
        : [];
    }),
    sides: sidesOf(script, cast, roads),
    // People stand in front, and the subject of the last caption at the back, under it.
    pulls: cast.map(
      (each, at) => (isActor(at) ? -0.04 : 0) + (each === subject && !residents[at]!.sharesList ? 0.08 : 0),
    ),
  };
}

/** @param shrink - Below 1, bodies are that much smaller and have their things beside them, to save height. */
function stylesFor(count: number, width: number, shrink: number): Style[] {
  const isWide = width > 420;
  const usual = count <= 2 ? 1.45 : count <= (isWide ? 6 : 4) ? 1.15 : count <= 8 ? 1 : 0.8;
  const scale = shrink < 1 ? Math.min(usual, shrink) : usual;
  // A road to a third participant may have to pass a station that has its row to itself.
  const row = count > 2 ? width - 22 : width;
  const across = isWide ? [Math.min(count, 3), Math.min(count, Math.floor(width / 118))] : [2, Math.min(count, 3)];
  const [few, many] = across as [number, number];
  const styles: (readonly [columns: number, Style['holdings']])[] =
    count > mostSearched
      ? [[isWide ? Math.max(3, many - 1) : 3, 'wrapped']]
      : shrink < 1
        ? [
            [few, 'beside'],
            [few, 'spread'],
            [many, 'wrapped'],
          ]
        : [
            [few, 'spread'],
            [few, 'wrapped'],
            [many, 'wrapped'],
          ];
  return styles.map(([columns, holdings]) => ({
    scale: !isWide && columns > 2 ? Math.min(scale, 1) : scale,
    cell: Math.min(260, (width + 10) / Math.max(2, columns) - 10),
    row,
    holdings,
  }));
}

/** A town that is taller does not fit on a phone's screen with its caption and controls. */
const tallest = 420;

function bestOf(residents: readonly Resident[], ties: Ties, width: number, height: number, shrink: number) {
  const limits = { width, height, rowGap: height < Infinity ? 26 : shrink < 1 ? 38 : 46 };
  const casts = stylesFor(residents.length, width, shrink).map((style) => stationsOf(residents, style));
  const distinct = new Map(
    casts.map((stations) => [
      stations.map(({ extent: { left, right, bottom } }) => [left, right, bottom]).join(),
      stations,
    ]),
  );
  return { ...arrange([...distinct.values()], ties, limits), ties };
}

/** @param height - Infinity for the height that suits it best. */
export function planTown(script: Script, residents: readonly Resident[], width: number, height: number): Town {
  if (residents.length === 0) return { width, height: 0, sites: new Map(), roads: [], districts: [] };
  const bestFor = (ties: Ties) => {
    if (height < Infinity) return bestOf(residents, ties, width, height, 0.66);
    if (residents.length > mostSearched) return bestOf(residents, ties, width, height, 1);
    // So many values are sure to be too tall at their usual size.
    const isCrowded = residents.length > 5 && residents.filter(({ slots }) => slots.length > 0).length > width / 100;
    const usual = bestOf(residents, ties, width, height, isCrowded ? 0.85 : 1);
    const lower =
      !isCrowded && (usual.height > tallest || usual.isFaulty) ? bestOf(residents, ties, width, height, 0.85) : usual;
    return lower.cost < usual.cost ? lower : usual;
  };
  const wanted = tiesOf(script, residents);
  let best = bestFor(wanted);
  if (best.isFaulty && wanted.sides.length > 0) best = bestFor({ ...wanted, sides: [] });
  const { stations, feet, ties } = best;
  const sites = stations.map((station, at): Site => {
    const foot = feet[at]!;
    const { ground, extent, solids } = station;
    const placed = {
      ground: moved(ground, foot),
      extent: moved(extent, foot),
      solids: solids.map((each) => moved(each, foot)),
    };
    return { ...station, ...placed, foot, side: ties.sides[at] ?? 0 };
  });
  const participantAt = (at: number): number => residents[at]!.participant;
  const districts = (best.isFaulty ? [] : ties.boxes).map(({ members, title: words }) => {
    const hull = union(members.map((at) => sites[at]!.ground));
    const title = titleOf(words, hull.right - hull.left);
    // Roads leave the middle of a wide district.
    const x =
      hull.right - hull.left > 2 * title.width + 90 && !ties.sides.length
        ? hull.left + 16 + title.width / 2
        : (hull.left + hull.right) / 2;
    const ground = { ...hull, bottom: hull.bottom + title.height + 3 };
    return {
      ground,
      title: { ...title, x, y: hull.bottom - 3 + title.height / 2 },
      members: members.map(participantAt),
    };
  });
  const reach = Math.max(...sites.map(({ extent }) => Math.max(-extent.left, extent.right)));
  return {
    width: Math.max(width, 2 * reach),
    height: best.height,
    sites: new Map(sites.map((site) => [site.resident.participant, site])),
    roads: ties.roads.map(([a, b]) => [participantAt(a), participantAt(b)]),
    districts,
  };
}
