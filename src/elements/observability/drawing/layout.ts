/** Stacks the services, a panel for each lane and the collector from back to front. Telemetry flows forward. */
import { collectorId } from '../../../models/observability/state.ts';
import type { Column } from '../../../models/observability/views.ts';
import { ELEVATION } from '../../../scene/camera.ts';
import { clamp } from '../../../scene/clamp.ts';
import type { Floor, PictureBuilder, Plate } from '../../../scene/picture.ts';
import { bodyOf } from '../../../story/picture/bodies.ts';
import { includes, includesNode } from '../../../story/picture/layers.ts';
import type { PictureSpec } from '../../../story/concept.ts';
import type { ObservingMoment, Id } from '../observability.types.ts';
import { rowsOf, treeLayout } from './tree-layout.ts';
import type { Room } from './tree-layout.ts';

export const lanesInOrder = ['logs', 'metrics', 'traces'] as const;
export type Lane = (typeof lanesInOrder)[number];

export type Part = (moment: ObservingMoment, layout: Layout, followed: Column | null, picture: PictureBuilder) => void;

export interface Waterfall {
  /** Whether a shelf without columns says whose trace it is, if the author names requests. Defaults to true. */
  readonly namesRequest?: boolean;
}

/** One way to show a signal. */
export interface LaneView {
  readonly lane: Lane;
  /** The heights on screen that it needs above the middle of its shelf, and below the shelf's front edge. */
  readonly room: (measures: Measures) => { readonly above?: number; readonly below?: number };
  /** Without services, the picture grows up to this width on a wide stage. */
  readonly widest?: number;
  /** Draws an item for each request, in that request's column. */
  readonly drawColumns?: Part;
  /** Draws what the signal reveals. */
  readonly drawFinding?: Part;
  /** Opens the followed trace into its spans. */
  readonly waterfall?: Waterfall;
  /** Names a finding in `live-findings.ts`. */
  readonly live?: 'logs' | 'metrics' | 'warning' | 'sample' | 'verdicts' | 'lowHistogram' | 'fullHistogram';
}

/** What a picture asks of the layout. */
export interface Plan {
  readonly views: readonly LaneView[];
  /** The lanes that have more than an empty shelf. Defaults to all. */
  readonly filled?: readonly Lane[];
  /** Whether the thread and the log line say which trace they belong to. Defaults to true. */
  readonly namesTrace?: boolean;
  /** Whether a wide stage makes room for a small histogram under the metrics. Defaults to true. */
  readonly hasInset?: boolean;
  /** Defaults to true. The layout crops its own plate, since the usual crop would push the last rows together. */
  readonly isCropped?: boolean;
  /** Gives every span a row, and the services the rest of the stage. */
  readonly isFitted?: boolean;
  /** Whether the root cause of the followed trace is marked among the services. Defaults to true. */
  readonly blames?: boolean;
  /** Whether a callout says what the signals make of a slow request. Defaults to false. */
  readonly namesHarm?: boolean;
}

interface Measures {
  /** The height of a line of text. */
  readonly line: number;
  /** The rows of the waterfall, or 0 without one. */
  readonly spans: number;
  /** The height that a small histogram takes under its shelf, or 0 if it is not there. */
  readonly inset: number;
  /** Whether the lanes are long enough to have their findings beside their names. Otherwise those stand in front. */
  readonly isLong: boolean;
}

/** `x` is the left edge, and `z` the centre line. */
export interface Strip extends Floor {
  readonly width: number;
  readonly depth: number;
}

/** `x` is the left edge, and `height` is the height of the tallest bar. */
export type Chart = Floor & { readonly width: number; readonly height: number };

export interface Layout extends Required<Plan>, Measures {
  readonly plate: Plate;
  readonly places: ReadonlyMap<string, Floor>;
  /** The services whose names stand above them. */
  readonly namedAbove: ReadonlySet<string>;
  readonly serviceScale: number;
  /** Null unless the author gave the client a body. */
  readonly client: Floor | null;
  /** Telemetry runs along a wire behind the lanes, and turns towards the collector at `inlet`. */
  readonly collector: (Floor & { readonly scale: number; readonly inlet: Floor }) | null;
  /** The shelves, on which the lanes' items stand. */
  readonly lanes: { readonly [lane in Lane]: Strip };
  /** The back left and the front right corner of a lane's panel. */
  readonly panelOf: (lane: Lane) => readonly [Floor, Floor];
  /** Where a lane's name starts. */
  readonly headingOf: (lane: Lane) => Floor;
  /** How far in front of a lane its finding is written. */
  readonly note: number;
  /** The small histogram. Null if there is no room. */
  readonly histogram: Chart | null;
  /** Two rows for the latest requests, if the services have the stage to themselves. */
  readonly durations: Strip | null;
  /** The board for some rows of text in front of a lane. */
  readonly boardOf: (lane: Lane, rows: number) => Strip;
  /** Telemetry lies between these distances from a lane's left edge. Its name comes first. */
  readonly word: number;
  readonly end: number;
}

export type ObservingPicture = PictureSpec<ObservingMoment, Id, Layout>;

/** The depth of floor that takes one unit of height on screen. Text needs such heights, so the layout is built from them. */
export const deep = 1 / Math.sin((ELEVATION * Math.PI) / 180);

/** Heights on screen: of the things on each lane, of half a shelf, between two panels, and of the room for the wire. */
export const heights = { logs: 0.62, metrics: 0.62, traces: 0.34, shelf: 0.2, gap: 0.22, wire: 0.25 } as const;

/** The distance from a panel's left edge to its text. */
export const INDENT = 0.25;

export const hasServices = (moment: ObservingMoment): boolean =>
  [...moment.state.services.keys()].some((id) => includesNode(moment, id));

/** Stands for the senders of all requests. The model does not know it. */
export const clientId = 'c1';

const hasClient = (moment: ObservingMoment): boolean =>
  includesNode(moment, 's1') && bodyOf(moment, clientId, 'client') !== undefined;

export const hasCollector = (moment: ObservingMoment): boolean =>
  includes(moment, 'collector') && includesNode(moment, collectorId);

/** The lanes that the picture has and `focus` selects. */
export const lanesInFocus = (moment: ObservingMoment): readonly Lane[] =>
  lanesInOrder.filter(
    (lane) => includes(moment, lane) && ['all', lane].includes(`${moment.settings.signals ?? 'all'}`),
  );

const hasLongLanes = (moment: ObservingMoment, views: readonly LaneView[]): boolean =>
  !moment.tall &&
  hasCollector(moment) &&
  includes(moment, 'columns') &&
  views.filter(({ drawColumns }) => drawColumns).length > 1;

/** A simulated trace has a span for each service, but a recorded one can have any number. */
const spansOf = ({ state }: ObservingMoment): number => Math.max(state.services.size, state.recording.length);

/** On a phone, the collector takes this width at the end of the services' row. */
const besideRow = (moment: ObservingMoment): number => (moment.tall && hasCollector(moment) ? 1.1 : 0);

const placeServices = (moment: ObservingMoment, room: Omit<Room, 'hasClient' | 'hasWires'>) =>
  treeLayout(moment, {
    ...room,
    width: room.width - besideRow(moment),
    hasClient: hasClient(moment),
    hasWires: hasCollector(moment),
  });

function widthFor(moment: ObservingMoment, lanes: number, isLong: boolean): number {
  if (hasCollector(moment) && !moment.tall) return isLong ? 14 : includes(moment, 'columns') ? 12.8 : 11;
  return lanes < 3 ? 8.2 : moment.tall ? 9.1 : 10.6;
}

/** The sizes that follow from the number of services and lanes. */
function measure(moment: ObservingMoment, views: readonly LaneView[], collects: boolean, hasInset: boolean) {
  const { state, tall } = moment;
  const lanes = views.length;
  const lastRow = Math.max(...rowsOf(state.callers).values());
  // A larger tree makes the whole picture smaller, but not its text.
  const crowding = 1 + 0.06 * Math.max(0, lastRow - 1);
  const line = (tall ? 0.44 : 0.36) * crowding;
  const isLong = hasLongLanes(moment, views);
  const width = widthFor(moment, lanes, isLong) * crowding;
  const hasDurations = lanes === 0 && !collects && includes(moment, 'durations');
  const size = lanes === 0 ? (hasDurations ? 1.1 : 1.3) : tall && lanes === 3 ? 0.8 : !tall && lanes === 1 ? 0.9 : 1;
  const height = 1.1 + size * (1.4 + Math.min(1.3 * lastRow, 1.6 + 0.3 * lastRow));
  const tree = placeServices(moment, { width, height, line, size });
  const hasWaterfall = includes(moment, 'waterfall');
  const spans = hasWaterfall ? Math.min(spansOf(moment), !tall ? 5 : lastRow > 2 ? 3 : 4) : 0;
  const inset = hasInset && hasWaterfall && !collects && !tall ? 1.9 - 0.25 * lanes : 0;
  return { line, spans, inset, isLong, width, tree, hasDurations };
}

/** Whether the author's calls, long names or more than `most` services need a fitted layout. */
export const hasLargeTree = ({ state: { services, config }, name }: ObservingMoment, most: number): boolean =>
  config.callers !== undefined || services.size > most || [...services.keys()].some((id) => name(id).length > 9);

const wireRoom = (moment: ObservingMoment): number => (hasCollector(moment) ? heights.wire : 0);

/** Text does not shrink with the picture, so these sizes keep the plate in the proportions of the stage. */
function measureFitted(moment: ObservingMoment, { views, isFitted }: Plan) {
  if (!isFitted || hasClient(moment)) return null;

  const { size } = moment.state.services;
  const beside = hasCollector(moment) ? 2.5 : 0;
  const [width, height] = moment.tall ? [9.1, 7.7] : [(size > 4 ? 13.6 : 11.5) + beside, 8.2];
  // A few spans leave room for rows that stay apart on the narrowest phones.
  const measures = {
    line: moment.tall && size <= 4 ? 0.42 : 0.36,
    spans: Math.min(spansOf(moment), 8),
    inset: 0,
    isLong: hasLongLanes(moment, views),
  };
  const left = height - stackLanes(views, measures, wireRoom(moment)).bottom;
  const tree = placeServices(moment, { width, height: left, line: measures.line, size: 0.95 });
  return { ...measures, width, tree, hasDurations: false };
}

/** The distances on screen from the back of the plate to each shelf's middle, each panel's edges, and the last one's end. */
function stackLanes(views: readonly LaneView[], measures: Measures, top: number) {
  const feet = { logs: 0, metrics: 0, traces: 0 };
  const spread = {} as Record<Lane, { readonly back: number; readonly front: number }>;
  let bottom = top;
  for (const lane of lanesInOrder) {
    const room = views.find((view) => view.lane === lane)?.room(measures);
    const back = bottom + heights.gap;
    feet[lane] = back + (room?.above ?? heights[lane]);
    if (room) bottom = feet[lane] + heights.shelf + (room.below ?? 1.2 * measures.line);
    spread[lane] = { back, front: bottom };
  }
  return { feet, spread, bottom };
}

/** Where the lanes end, and what stands beyond them. `zOf` converts a distance on screen to a place on the floor. */
type Ending = (at: {
  readonly width: number;
  readonly inset: number;
  readonly hasInset: boolean;
  readonly feet: { readonly [lane in Lane]: number };
  /** Where the lanes start and end. */
  readonly top: number;
  readonly bottom: number;
  readonly zOf: (height: number) => number;
}) => Pick<Layout, 'collector' | 'histogram'> & { readonly length: number };

const collectorBeside: Ending = ({ width, hasInset, feet, top, bottom, zOf }) => {
  const x = width / 2 - 1.3;
  return {
    length: width - 3.5,
    collector: {
      x,
      z: zOf(Math.min(Math.max(feet.metrics + 0.15, top + 1.7), bottom - 1)),
      scale: 1.05,
      inlet: { x, z: zOf(top - 0.05) },
    },
    histogram: hasInset ? { x: x - 1.1, z: zOf(bottom - 0.75), width: 2.2, height: 0.9 } : null,
  };
};

const collectorBehind: Ending = ({ width, top, zOf }) => {
  const x = width / 2 - 0.6;
  const collector = { x, z: zOf(top - 0.3), scale: 0.5, inlet: { x, z: zOf(top - 0.05) } };
  return { length: width - 0.95, collector, histogram: null };
};

const noCollector: Ending = ({ width, inset, feet, zOf }) => {
  const histogram = { x: width / 2 - 2.9, z: zOf(feet.metrics + inset - 0.3), width: 2.6, height: inset - 0.6 };
  return { length: width - 0.2, collector: null, histogram: inset > 0 ? histogram : null };
};

/** At this many px per unit, a row is as high as small text. */
const labelsFitAt = 32;

/**
 * On a phone's low stage, the picture shrinks more than its text, so the boards take some of the free width. A chart
 * that has a wide stage to itself does the same.
 */
function widened(moment: ObservingMoment, { views }: Plan, width: number, height: number): number {
  const { room, tall } = moment;
  if (!tall && !hasServices(moment)) {
    const widest = Math.max(width, ...views.map((view) => view.widest ?? 0));
    // A still has no height yet, and is as wide as a text column.
    return room && room.height < Infinity ? clamp((height * room.width) / room.height, width, widest) : widest;
  }
  // A longer shelf would show other requests.
  if (!tall || !room || views.length === 0 || includes(moment, 'columns')) return width;
  return clamp((height * room.width) / room.height, width, 1.4 * width);
}

/** The distance on screen from the back of the plate to the front of the collector, which must clear a histogram's axis. */
const roomForCollector = (views: readonly LaneView[], feet: { readonly [lane in Lane]: number }): number =>
  views.length === 1 ? feet[views[0]!.lane] + (views[0]!.lane === 'metrics' ? 2.5 : 2.1) : feet.traces + 1.7;

export function layoutOf(moment: ObservingMoment, plan: Plan): Layout {
  const { views, isCropped = true, hasInset = true } = plan;
  const collects = hasCollector(moment);
  const fitted = measureFitted(moment, plan);
  const { width: least, tree, hasDurations, ...measures } = fitted ?? measure(moment, views, collects, hasInset);
  const { line, inset } = measures;
  const top = (hasServices(moment) ? tree.height : 1.4 * besideRow(moment)) + wireRoom(moment);
  const { feet, spread, bottom: end } = stackLanes(views, measures, hasDurations ? top + 0.5 + 3 * line : top);
  const collectorEnd = collects && !moment.tall ? roomForCollector(views, feet) : 0;
  const bottom = Math.max(end, collectorEnd);
  // Beside a lone, low lane, the collector is what reaches furthest to the front.
  const alone = views.length === 1 && collectorEnd > end;
  const width = widened(moment, plan, least, bottom);
  const level = views.length > 0 || hasDurations;
  // The camera adds room in front of the plate, which the last rows can use.
  const depth = (bottom - (level && !alone ? 0.5 : 0)) * deep;
  const zOf = (height: number): number => height * deep - depth / 2;
  const ending = !collects ? noCollector : moment.tall ? collectorBehind : collectorBeside;
  const { length, ...beyond } = ending({ width, inset, hasInset, feet, top, bottom, zOf });
  const strip = (middle: number, height: number, across: number): Strip => ({
    x: 0.1 - width / 2,
    z: zOf(middle),
    width: across,
    depth: height * deep,
  });
  const shelf = (lane: Lane): Strip => strip(feet[lane], 2 * heights.shelf, length);
  const panelOf: Layout['panelOf'] = (lane) => [
    { x: 0.1 - width / 2, z: zOf(spread[lane].back) },
    { x: 0.1 - width / 2 + length, z: zOf(spread[lane].front) },
  ];
  const placeOf = ({ x, top: height }: { x: number; top: number }): Floor => ({
    x: ((x - besideRow(moment) / 2) * width) / least,
    z: zOf(height),
  });
  const crop = isCropped && { crop: { x: 0, z: 0 } };
  return {
    filled: lanesInOrder,
    namesTrace: true,
    isCropped,
    hasInset,
    blames: true,
    namesHarm: false,
    ...plan,
    isFitted: fitted !== null,
    namedAbove: new Set(tree.places.flatMap(({ id, isAbove }) => (isAbove ? id : []))),
    ...measures,
    ...beyond,
    plate: {
      shape: 'rectangle',
      width,
      depth,
      radius: 0.1,
      headroom: 0,
      level,
      elevation: ELEVATION,
      ...crop,
      labelsFitAt,
    },
    places: new Map(tree.places.map((place) => [place.id, placeOf(place)])),
    serviceScale: tree.scale,
    client: tree.client && placeOf(tree.client),
    lanes: { logs: shelf('logs'), metrics: shelf('metrics'), traces: shelf('traces') },
    panelOf,
    headingOf: (lane) => ({
      x: 0.1 - width / 2 + INDENT,
      z: zOf(Math.min(feet[lane], spread[lane].back + 0.85 * line)),
    }),
    note: (heights.shelf + 0.05 + line / 2) * deep,
    durations: hasDurations ? strip(top + 0.5 + 1.5 * line, 3 * line, width - 0.2) : null,
    boardOf: (lane, rows) => strip(feet[lane] + heights.shelf + (rows / 2 + 0.15) * line, rows * line, length),
    word: 0.2 + (measures.isLong ? 11 : 3.6) * line,
    end: length - 0.2,
  };
}
