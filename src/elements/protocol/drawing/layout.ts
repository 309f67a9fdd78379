/**
 * Chooses the size of the nodes and how much is shown beside them, so that nothing overlaps and text stays legible.
 * Lengths are in px on screen at a zoom of 1. A larger stage shows the same layout enlarged.
 */
import type { Protocol } from '../../../models/protocol/definition.ts';
import { roleOf } from '../../../models/protocol/state.ts';
import type { Member } from '../../../models/protocol/state.ts';
import { FORESHORTENING } from '../../../scene/chart-view.ts';
import type { Size } from '../../../scene/chart-view.ts';
import type { Spot } from '../../../scene/marks/point.ts';
import type { Floor, PacketMark, Plate } from '../../../scene/picture.ts';
import { HEADER } from '../../../story/picture/breakpoints.ts';
import { includes, includesNode } from '../../../story/picture/layers.ts';
import { arrange, staggered, variants } from './arrangements.ts';
import type { ProtocolMoment } from '../appearance.ts';

/** World units per px on screen. */
export const unit = { x: 1 / 40, y: 1 / (40 * Math.sqrt(1 - FORESHORTENING ** 2)), z: 1 / (40 * FORESHORTENING) };

/** Heights of a row of cells, a line of a name, a table's padding, an item's caption, a callout, and the margins of the protocol's table. */
export const pxOf = { cells: 27, name: 17, padding: 8, caption: 19, callout: 34, band: 42 } as const;
/** At scale 1: the radius that a node keeps free, and the height of a machine with and without a sign on top. */
const bodyPx = { radius: 38, top: 64, bare: 52, clock: 78 };
/** The camera's margin around the plate, and the room that it leaves for names below the plate. */
const framePx = { margin: 8, foot: 24 };

/** The room between two nodes that an arrow needs. */
const arrowPx = 26;
/** How far a staggered node stands behind its neighbours. */
const risePx = 70;

export const hasArrows = ({ roles }: Protocol): boolean => [...roles.values()].some(({ behavior }) => behavior.links);

/** How much is drawn for each node. */
interface Detail {
  readonly scale: number;
  /** The room for a node's text and data. 0 leaves out both. */
  readonly width: number;
  readonly hasCells: boolean;
  readonly tableLines: number;
}

/** The size of the text of tables and captions, in px. Large bodies leave room for more. */
export const fontOf = ({ scale, width }: Pick<Detail, 'scale' | 'width'>): number =>
  scale > sizes[0]! && width > 140 ? 14 : 12;
export const lineOf = (detail: Pick<Detail, 'scale' | 'width'>): number => fontOf(detail) + 3;

export interface Layout extends Detail {
  readonly sizing: Sizing;
  readonly plate: Plate;
  readonly places: ReadonlyMap<string, Floor>;
  readonly ring: ((turn: number) => Floor) | undefined;
  /** The nodes whose names stand above them, which leaves the room in front to arrows and links. */
  readonly namedAbove: ReadonlySet<string>;
  /** The centre of the room for the protocol's own table, if it is shown. */
  readonly tableBand: { readonly z: number } | undefined;
  readonly zoom: number;
  /** The stage height that this layout needs, in real px. */
  readonly height: number;
}

/** What the nodes have to show. */
interface Content {
  readonly hasCallout: boolean;
  readonly hasText: boolean;
  readonly hasCells: boolean;
  readonly tableRows: number;
  /** The rows of the protocol's own table. */
  readonly bandRows: number;
  /** The width that the data needs from the start. */
  readonly least: number;
}

const sizes = [1.3, 1.15, 1, 0.85, 0.72, 0.62];
/** With more nodes, there is no room for larger bodies. */
export const few = 3;

/** How large a picture draws things. */
export interface Sizing {
  /** The scales that bodies may have, largest first. */
  readonly scales: readonly number[];
  /** The most width that a node gets, in px. */
  readonly span: number;
  readonly plate?: Partial<Plate>;
  /** The largest scale of a message, and the side of its label. */
  readonly packet: { readonly scale: number } & Pick<PacketMark, 'labelSide'>;
}

/** For any number of nodes. */
export const regular: Sizing = { scales: sizes, span: Infinity, packet: { scale: 1 } };

/** For a few nodes without arrows between them. */
export const large: Sizing = {
  scales: [1.75, 1.6, 1.45, ...sizes],
  span: 210,
  plate: { crop: { x: 0, z: 0 } },
  packet: { scale: 1.15, labelSide: 'above' },
};

/** Ordered from most to least detail. Each tier is tried on every stage height before the next one. */
function tiersOf({ hasText, hasCells, tableRows, least }: Content, largest: Sizing['scales']): Detail[][] {
  const tier = (scales: readonly number[], widths: number[], cells: boolean, tableLines: number): Detail[] =>
    widths.flatMap((width) => scales.map((scale) => ({ scale, width, hasCells: cells, tableLines })));
  const widths = [170, 140, 116, 96, 78].filter((width) => width >= Math.min(140, least));
  const lineCounts = tableRows > 2 ? [4, 3, 2] : tableRows > 0 ? [2] : hasCells ? [0] : [];
  return [
    ...lineCounts.map((count) => tier(largest, widths, hasCells, count)),
    ...(hasCells ? [tier(sizes, [96, 78, 62], true, 0)] : []),
    ...(hasText ? [tier(largest, [104, 76], false, 0)] : []),
    tier(sizes, [0], false, 0),
    tier([0.54, 0.46, 0.38], [0], false, 0),
  ];
}

/** Where the parts of a node lie on screen, as distances from its foot. From the top: body, cells, items, name, table. */
export function extentOf(detail: Detail, { label }: Member) {
  const { scale, width, hasCells, tableLines } = detail;
  const radius = scale * bodyPx.radius * (width > 0 ? 1 : 0.85);
  const cells = hasCells && label.cells ? 11 * scale + pxOf.cells : 0;
  const items = hasCells && label.items ? cells + Math.max(24, 30 * scale) + pxOf.caption : 0;
  const held = Math.max(radius * FORESHORTENING, cells && cells + 6, items && items + 8);
  const name = held + 3 + (width > 0 ? 2 : 1) * pxOf.name;
  return {
    radius,
    side: Math.max(radius + 2, width / 2 + 2, 14),
    top: scale * (label.clock ? bodyPx.clock : width > 0 && scale <= sizes[0]! ? bodyPx.top : bodyPx.bare),
    cells,
    items,
    held,
    name,
    bottom: name + (tableLines > 0 && label.table ? tableLines * lineOf(detail) + pxOf.padding : 0),
  };
}

/** Arranges the nodes on a stage, whose top centre is the origin. */
function place(protocol: Protocol, members: readonly Member[], stage: Size, detail: Detail, variant: number) {
  let extents = members.map((member) => extentOf(detail, member));
  const areaFor = (need: (edge: 'side' | 'top' | 'bottom', at: number) => number) => {
    const most = (edge: 'side' | 'top' | 'bottom'): number => Math.max(0, ...extents.map((_, at) => need(edge, at)));
    // A table must be on the plate, whereas a name can hang below it.
    const foot = detail.tableLines > 0 ? framePx.foot : detail.width > 0 ? 0 : 6;
    const side = most('side');
    const top = most('top');
    const height = stage.height - top - most('bottom') - foot;
    return { x: side - stage.width / 2, y: top, width: stage.width - 2 * side, height };
  };
  // Only nodes near the front need room for their data. A trial arrangement identifies them.
  const trial = arrange(
    protocol,
    members,
    areaFor((edge, at) => extents[at]![edge]),
    variant,
  );
  const ys = members.map(({ id }) => trial.spots.get(id)!.y);
  const back = Math.min(...ys);
  const front = Math.max(...ys);
  const isRoomy = hasArrows(protocol) && members.length <= 8;
  const isRing = trial.ring !== undefined || protocol.definition.layout === 'ring';
  const servers = ys.filter((_, at) => roleOf(protocol, members[at]!).shape !== 'client');
  const isSmallGrid = protocol.definition.layout === 'grid' && members.length <= 8 && new Set(servers).size === 2;
  const isAbove = ys.map((y, at) => {
    // Messages to the front row would run straight through the names of the back row.
    if (isSmallGrid && y === Math.min(...servers) && !members[at]!.label.table) return true;
    if (isRing)
      return (
        hasArrows(protocol) && members.length <= 12 && !detail.hasCells && !detail.tableLines && y < (back + front) / 2
      );
    // The links of a back row lead forward, through the place of its names.
    const { cells, items, table } = members[at]!.label;
    const hasData = cells ?? table ?? (members.length > few ? undefined : items);
    return (protocol.roles.size > 1 || isRoomy) && y === back && front > back && !hasData;
  });
  extents = extents.map((each, at) =>
    isAbove[at] ? { ...each, top: each.top + each.name - each.held, bottom: each.held } : each,
  );
  const area = areaFor(
    (edge, at) =>
      extents[at]![edge] -
      (edge === 'bottom' ? front - ys[at]! : edge === 'top' && (isRoomy || isAbove[at]) ? ys[at]! - back : 0),
  );
  const gap = isRoomy ? arrowPx : 0;
  const { spots, ring } = arrange(protocol, members, area, variant);
  const isApart = (a: number, b: number): boolean => {
    const one = spots.get(members[a]!.id)!;
    const other = spots.get(members[b]!.id)!;
    const [first, second] = one.y < other.y ? [extents[a]!, extents[b]!] : [extents[b]!, extents[a]!];
    const across = Math.abs(one.x - other.x) / Math.max(first.side + second.side, first.radius + second.radius + gap);
    const down = Math.abs(one.y - other.y) / (first.bottom + second.top + gap);
    // The corners are empty, because a body is narrower than its data and its text.
    return across ** 3 + down ** 3 >= 1;
  };
  const fits = area.height >= 0 && members.every((_, a) => members.every((__, b) => b <= a || isApart(a, b)));
  const namedAbove = new Set(members.filter((_, at) => isAbove[at]).map(({ id }) => id));
  return { spots, ring, fits, namedAbove, spare: Math.max(0, area.height) };
}

/** The plate that the camera fits to a stage. The bodies at the back rise above it. */
function plateFor(
  { width, height }: Size,
  { scale }: Detail,
  above: number,
): { readonly plate: Plate; readonly middle: number } {
  const sky = scale * (bodyPx.bare - bodyPx.radius * FORESHORTENING);
  const depth = Math.max(20, height - sky - framePx.foot);
  return {
    plate: {
      shape: 'rectangle',
      width: width * unit.x,
      depth: depth * unit.z,
      radius: 0.1,
      headroom: (sky + above) * unit.y,
    },
    middle: sky + depth / 2,
  };
}

const usualHeight = (width: number, tall: boolean): number =>
  Math.max(120, Math.min(420, width * (tall ? 1 : 0.6) - HEADER));
const zoomIn = (width: number, height: number, least = 340): number =>
  Math.max(1, Math.min(width / 480, height / least));
const reservedPx = 430;

/** The height of a built-in protocol's picture, which `loader/space-rules.ts` keeps free before the code arrives. */
export const reservedHeight = (width: number): number =>
  Math.ceil(reservedPx * zoomIn(width, usualHeight(width, false)));

/** The zoom, and the stage heights to try. */
function stagesFor({ hasReservedHeight }: Protocol, { width, height }: Size, tall: boolean, band: number) {
  if (height < Infinity)
    return {
      // On a small phone, smaller data is better than none.
      zoom: height < 200 ? 0.84 : zoomIn(width, height, hasReservedHeight ? reservedPx : undefined),
      heights: [{ height, heightCost: 1.2 }],
    };
  const start = usualHeight(width, tall);
  const zoom = zoomIn(width, start);
  const heights = [1, 1.2, 1.45, 1.75].slice(0, tall && !hasReservedHeight ? 4 : 3).map((factor) =>
    // Leaving the reserved height moves the page, which only data that would be left out can justify.
    hasReservedHeight
      ? { height: Math.ceil(reservedHeight(width) * factor), heightCost: 100 * factor }
      : { height: Math.ceil(start * factor + band * zoom), heightCost: 1.2 * factor },
  );
  return { zoom, heights };
}

function search(
  protocol: Protocol,
  members: readonly Member[],
  room: Size,
  tall: boolean,
  content: Content,
  sizing: Sizing,
): Layout {
  const sky = content.hasCallout ? pxOf.callout : 0;
  const band = content.bandRows > 0 ? content.bandRows * lineOf({ scale: Infinity, width: Infinity }) + pxOf.band : 0;
  const { zoom, heights } = stagesFor(protocol, room, tall, band);
  const scales = protocol.hasReservedHeight ? [...sizing.scales, 0.54] : sizing.scales;
  // Arrows say more than large bodies do.
  const largest = hasArrows(protocol) && members.length > 3 ? (tall || members.length > 6 ? 0.85 : 1) : Infinity;
  const candidates = tiersOf(content, scales).flatMap((tier) =>
    heights
      .flatMap(({ height, heightCost }) => {
        const stage = {
          width: Math.min((room.width - 2 * framePx.margin) / zoom, sizing.span * Math.max(2, members.length)),
          height: (height - 2 * framePx.margin) / zoom - sky - band,
        };
        return tier
          .filter(({ scale }) => scale <= largest)
          .flatMap((detail) =>
            Array.from({ length: variants }, (_, variant) => {
              // Small bodies, narrow data, a tall stage and a wrapped row all make a picture harder to read.
              const cost =
                -1.6 * Math.log(detail.scale) - 0.6 * Math.log(detail.width || 1) + heightCost + 0.3 * variant;
              return { height, stage, detail, variant, cost };
            }),
          );
      })
      .sort((a, b) => a.cost - b.cost),
  );
  const attempt = ({ stage, detail, variant }: (typeof candidates)[number]) =>
    place(protocol, members, stage, detail, variant);
  // With many nodes, most candidates fail this cheap test.
  const hasRoom = ({ stage, detail }: (typeof candidates)[number]): boolean => {
    const extents = members.map((member) => extentOf(detail, member));
    return (
      extents.reduce((sum, { side, top, bottom }) => sum + 2 * side * (top + bottom), 0) < stage.width * stage.height
    );
  };
  const chosen = candidates.find((candidate) => hasRoom(candidate) && attempt(candidate).fits) ?? candidates.at(-1)!;
  const { spots: level, ring, namedAbove, spare } = attempt(chosen);
  // A short row would leave half of a large stage empty, and so would three large bodies that share a phone's width.
  const isLow = zoom > 1.5 || (tall && sizing === large && members.length === few);
  const spots = isLow && members.length <= few && !ring ? staggered(level, Math.min(spare, risePx)) : level;
  const { plate, middle } = plateFor({ ...chosen.stage, height: chosen.stage.height + band }, chosen.detail, sky);
  const floor = ({ x, y }: Spot): Floor => ({ x: x * unit.x, z: (y - middle) * unit.z });
  return {
    ...chosen.detail,
    plate: { ...plate, ...sizing.plate },
    sizing,
    namedAbove,
    // The table must be on the plate, which ends above the room for names.
    tableBand: band > 0 ? floor({ x: 0, y: chosen.stage.height + (band - framePx.foot) / 2 + 8 }) : undefined,
    zoom,
    height: chosen.height,
    places: new Map(members.map(({ id }) => [id, floor(spots.get(id)!)])),
    ring: ring && ((turn) => floor(ring(turn))),
  };
}

const cache = new WeakMap<Protocol, Map<string, Layout>>();
const maxCached = 24;

function contentOf(protocol: Protocol, moment: ProtocolMoment, members: readonly Member[]): Content {
  const { initialCells = 0 } = moment.state;
  const labels = members.map(({ label }) => label);
  const tables = includes(moment, 'tables') ? labels.flatMap(({ table }) => (table ? [table] : [])) : [];
  return {
    hasCallout: includes(moment, 'callouts') && labels.some(({ callout }) => callout !== undefined),
    hasText: includes(moment, 'labels') && [...protocol.roles.values()].some(({ behavior }) => behavior.label),
    hasCells: includes(moment, 'cells') && labels.some(({ cells, items, clock }) => cells ?? items ?? clock),
    tableRows: tables.some(({ length }) => length > 2) ? 3 : tables.length > 0 ? 2 : 0,
    bandRows: includes(moment, 'tables') ? (moment.state.table?.length ?? 0) : 0,
    least: Math.max(
      tables.length > 0 ? 96 : 0,
      labels.some(({ items, clock }) => items ?? clock) ? 140 : 0,
      18 + 17 * initialCells,
    ),
  };
}

/** The nodes that take room. On a ring, one that the picture omits keeps its place, so that the keys around it do too. */
export const placedIn = (moment: ProtocolMoment): Member[] =>
  [...moment.state.members.values()].filter(
    ({ id, place: spot }) => typeof spot === 'number' || includesNode(moment, id),
  );

/**
 * The layout depends on the kinds of data that nodes have, not on the values, so nodes stay in place as values change.
 */
function layoutIn(protocol: Protocol, moment: ProtocolMoment, sizing: Sizing, width: number, height: number): Layout {
  const room = { width: Math.floor(width / 4) * 4, height: Math.floor(height / 8) * 8 };
  const all = [...moment.state.members.values()];
  const members = placedIn(moment);
  const content = contentOf(protocol, moment, members);
  const isTree = protocol.definition.layout === 'tree';
  const signatureOf = ({ id, role, place: spot, label, arrows }: Member): string =>
    [
      id,
      role,
      spot,
      !label.cells,
      !label.items,
      !label.table,
      label.clock,
      isTree && arrows?.map(({ from, to }) => from + to),
    ].join();
  const key = [
    room.width,
    room.height,
    moment.tall,
    Object.values(content),
    sizing.scales,
    all.length,
    ...members.map(signatureOf),
  ].join('|');
  const layouts = cache.get(protocol) ?? cache.set(protocol, new Map()).get(protocol)!;
  if (!layouts.has(key)) {
    if (layouts.size >= maxCached) layouts.delete(layouts.keys().next().value!);
    const layout = search(protocol, members, room, moment.tall, content, sizing);
    // Omitted nodes take no room. They are drawn in the middle, and then removed with all that they own.
    const places = new Map(all.map(({ id }) => [id, layout.places.get(id) ?? { x: 0, z: 0 }]));
    layouts.set(key, { ...layout, places });
  }
  return layouts.get(key)!;
}

/** The stage gets the layout's preferred height, unless the page sets another. */
export function layoutOf(protocol: Protocol, moment: ProtocolMoment, sizing: Sizing): Layout {
  const { width, height } = moment.room ?? { width: moment.tall ? 358 : 728, height: Infinity };
  const natural = layoutIn(protocol, moment, sizing, width, Infinity);
  const isNear = height === Infinity || (height > 0.97 * natural.height && height < 1.1 * natural.height);
  return isNear ? natural : layoutIn(protocol, moment, sizing, width, height);
}

export const sizeOf = (protocol: Protocol, moment: ProtocolMoment, sizing: Sizing, width: number): Size => ({
  width,
  height: layoutIn(protocol, moment, sizing, width, Infinity).height,
});
