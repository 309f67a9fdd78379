/** Routes edges as curves that avoid nodes and labels. */
import { overlaps } from '../layout/boxes.ts';
import type { Box } from '../layout/boxes.ts';
import { centreOf } from '../layout/nearness.ts';
import type { Spot } from '../marks/point.ts';
import { ancestry, crosses } from './graph.ts';
import type { Placement } from './graph.ts';
import type { Skeleton } from './skeleton.ts';
import type { Spacing } from './spacing.ts';
import { Tracks } from './tracks.ts';

/** The length of the straight segment at each end, for the arrowhead, in px. */
const STUB = 10;
const CLEARANCE = 4;

/** A cubic Bézier curve that leaves and arrives vertically. */
function curve(from: Spot, to: Spot): readonly Spot[] {
  const steps = Math.min(12, Math.ceil(1.3 * Math.sqrt(Math.abs(to.x - from.x))) || 1);
  return Array.from({ length: steps + 1 }, (_, step) => {
    const t = step / steps;
    const eased = t * t * (3 - 2 * t);
    return { x: from.x + (to.x - from.x) * eased, y: from.y + (to.y - from.y) * (1.2 * t - 0.2 * eased) };
  });
}

/** Joins the stops with as few curves as the obstacles allow. Neighbouring stops can always be joined. */
function smooth(
  stops: readonly Spot[],
  obstacles: readonly Box[],
  isFree: (line: readonly Spot[]) => boolean,
): readonly Spot[] {
  const isClear = (from: Spot, to: Spot): boolean => {
    const bounds = { left: Math.min(from.x, to.x), right: Math.max(from.x, to.x), top: from.y, bottom: to.y };
    const line = curve(from, to);
    return !obstacles.some((box) => overlaps(bounds, box) && crosses(line, box)) && isFree(line);
  };
  const points: Spot[] = [];
  for (let at = 0; at < stops.length - 1;) {
    let next = stops.length - 1;
    while (next > at + 1 && !isClear(stops[at]!, stops[next]!)) next -= 1;
    if (stops[next]!.y > stops[at]!.y) points.push(...curve(stops[at]!, stops[next]!).slice(1));
    at = next;
  }
  return points;
}

const grown = ({ left, right, top, bottom }: Box): Box => ({
  left: left - CLEARANCE,
  right: right + CLEARANCE,
  top: top - CLEARANCE,
  bottom: bottom + CLEARANCE,
});

/** Three quarters of a circle around a corner. */
const loopAt = ({ right, bottom }: Box): readonly Spot[] =>
  Array.from({ length: 10 }, (_, step) => {
    const angle = Math.PI * (1 - step / 6);
    return { x: right + 8 * Math.cos(angle), y: bottom + 8 * Math.sin(angle) };
  });

interface End {
  readonly box: Box;
  readonly row: number;
  /** The x of the nearest bend. */
  readonly towards: number;
  readonly isGroup?: boolean;
}

/** Edges that share a side of a box get ports in the order of where they lead, each as near to there as it can be. */
function portOf(end: End, all: readonly (End | undefined)[], gap: number): number {
  if (end.isGroup && end.towards > end.box.left + gap && end.towards < end.box.right - gap) return end.towards;
  const peers = all.filter((other): other is End => other?.box === end.box).sort((a, b) => a.towards - b.towards);
  const { left, right } = end.box;
  const pitch = Math.min(gap, (right - left - 8) / peers.length);
  // How far the ports may spread beyond a tight row in the middle. They keep away from the corners.
  const slack = Math.max(0, 0.3 * (right - left) - ((peers.length - 1) * pitch) / 2);
  const tight = (at: number): number => centreOf(end.box).x + (at - (peers.length - 1) / 2) * pitch;
  const shifts = peers.map(({ towards }, at) => Math.max(-slack, Math.min(slack, towards - tight(at))));
  const at = peers.indexOf(end);
  // Both terms grow from port to port, so neighbours stay a pitch apart.
  return tight(at) + (Math.max(...shifts.slice(0, at + 1)) + Math.min(...shifts.slice(at))) / 2;
}

export function routesOf(
  skeleton: Skeleton,
  { xs, rows }: Spacing,
  boxes: Pick<Placement, 'nodes' | 'groups' | 'labels'>,
  portGap: number,
): Placement['routes'] {
  const { graph, nodes, bends, sides } = skeleton;
  const endsAt = (side: 'from' | 'to') =>
    graph.edges.map((edge, at): End | undefined => {
      const bend = bends[at]!.at(side === 'from' ? 0 : -1);
      if (!bend) return undefined;
      const towards = xs.get(bend)!;
      const group = edge[`${side}Group`] ?? -1;
      const [border] = sides[group] ?? [];
      // If the groups are side by side, the edge goes to the node itself.
      return border && (side === 'from' ? border.last < bend.first : border.first > bend.first)
        ? { box: boxes.groups[group]!, row: side === 'from' ? border.last : border.first, towards, isGroup: true }
        : { box: boxes.nodes[edge[side]]!, row: nodes[edge[side]]!.first, towards };
    });
  const starts = endsAt('from');
  const ends = endsAt('to');
  const tracks = new Tracks();
  const routers = graph.edges.map(({ from, to }, at) => {
    const start = starts[at];
    const end = ends[at];
    const label = boxes.labels[at];
    if (!start || !end) return () => (from === to ? loopAt(boxes.nodes[from]!) : []);
    const first = { x: portOf(start, starts, portGap), y: start.box.bottom };
    const last = { x: portOf(end, ends, portGap), y: end.box.top };
    // Go straight through each row, and move sideways only in the empty space between rows.
    const stops = [
      { x: first.x, y: first.y + STUB },
      { x: first.x, y: Math.max(first.y + STUB, rows[start.row]!.bottom) },
      ...bends[at]!.flatMap((bend) =>
        [rows[bend.first]!.top, rows[bend.first]!.bottom].map((y) => ({ x: xs.get(bend)!, y })),
      ),
      { x: last.x, y: Math.min(last.y - STUB, rows[end.row]!.top) },
      { x: last.x, y: last.y - STUB },
    ];
    const entered = [from, to].flatMap((node) => ancestry(graph, graph.nodes[node]));
    const obstacles = [
      ...boxes.nodes,
      ...boxes.labels.filter((box) => box !== undefined).filter((box) => box !== label),
      ...boxes.groups.filter((_, group) => !entered.includes(group)),
    ].map(grown);
    const via = label && centreOf(label);
    const legs = via
      ? [
          [...stops.filter(({ y }) => y < via.y), via],
          [via, ...stops.filter(({ y }) => y > via.y)],
        ]
      : [stops];
    return () => {
      const curves = legs.flatMap((leg) => smooth(leg, obstacles, (line) => !tracks.merges(at, line)));
      const route = [first, stops[0]!, ...curves, last];
      tracks.set(at, route);
      return route;
    };
  });
  // The second pass lets each route avoid the later ones too.
  for (const route of routers) route();
  return routers.map((route) => route());
}
