/** Lays out flowcharts and large systems in px, so that bodies and text keep a readable size. */
import { CHART_MARGIN, FORESHORTENING } from '../../../scene/chart-view.ts';
import { ancestry, centreOf, crosses } from '../../../scene/graph/graph.ts';
import type { Placement, Size, Spot } from '../../../scene/graph/graph.ts';
import type { TextBlock } from '../../../scene/graph/wrap.ts';
import { boxAround, overlaps } from '../../../scene/layout/boxes.ts';
import type { Box } from '../../../scene/layout/boxes.ts';
import type { AreaPaint, Floor, IslandMark, LabelMark, Role } from '../../../scene/picture.ts';
import { terraceOf } from '../ground.ts';
import type { Layout } from '../layout.ts';
import { scaleOf, wrapTitle } from './cards.ts';
import { choose } from './choose.ts';
import type { Choice } from './choose.ts';
import type { Content } from './content.ts';

/** Margin around the graph, in px. */
const RIM = { x: 3, y: 18 };
/** Minimum plate size in px, so that a small system is not enlarged out of proportion. */
const SMALLEST = { width: 440, height: 190 };

/** The height of a cliff, and of the step around a terrace, in px. */
const [CLIFF, STEP] = [42, 3];

/** Slides a title along the top of its zone to where it covers the fewest lines. */
function placeTitle(title: string, zone: Box, { routes, labels }: Placement): TextBlock & Spot {
  const block = wrapTitle(title, zone.right - zone.left - 17);
  const travel = zone.right - zone.left - 16 - block.width;
  const candidates = Array.from({ length: 13 }, (_, step) => {
    const box = boxAround(
      zone.left + 8 + block.width / 2 + (travel * step) / 12,
      zone.top + 4 + block.height / 2,
      block.width + 6,
      block.height,
    );
    const covered =
      routes.filter((route) => crosses(route, box)).length +
      100 * labels.filter((label) => label && overlaps(label, box)).length;
    return { box, covered };
  });
  return { ...block, ...centreOf(candidates.reduce((best, each) => (each.covered < best.covered ? each : best)).box) };
}

function toLayout(content: Content, { style, sizes }: Choice, placed: Placement, room: Size): Layout {
  const scale = scaleOf(content, style);
  const deep = scale * FORESHORTENING;
  const floor = ({ x, y }: Spot): Floor => ({ x: (x - placed.width / 2) / scale, z: (y - placed.height / 2) / deep });
  const onCard = (at: number, { x, y }: Spot): Floor => {
    const centre = centreOf(placed.nodes[at]!);
    return floor({ x: centre.x + x, y: centre.y + y });
  };
  const islands: IslandMark[] = [];
  const terraces: AreaPaint[] = [];
  /** An island if it stands in no zone, or else a step above the ground around it. */
  const addGround = (id: string, box: Box, parent: number | undefined, tone: string, corner: number): Floor[] => {
    const [back, front] = [floor({ x: box.left, y: box.top }), floor({ x: box.right, y: box.bottom })];
    const points = terraceOf(back.x, front.x, back.z, front.z, corner / scale);
    const step = points.map(({ x, z }) => ({ x, z: z + STEP / deep }));
    if (parent === undefined) islands.push({ id, outline: points, drop: CLIFF / scale });
    else terraces.push({ form: 'area', id: `${id}/step`, tone: 'plate-edge', points: step });
    if (parent !== undefined || tone !== 'plate') terraces.push({ form: 'area', id, tone, edge: 'plate-edge', points });
    return points;
  };
  const label = (id: string, { text, size, weight }: TextBlock, at: Floor, role: Role, ground?: string): LabelMark => ({
    id,
    at: { ...at, y: 0 },
    text,
    role,
    priority: 44,
    side: 'centre',
    ground: 'plain',
    block: { size, weight, ground },
  });
  // Nested zones alternate in tone.
  const { graph } = content;
  const toneOf = (group: number): string => (ancestry(graph, group).length % 2 ? 'plate' : 'lane');
  const zones = content.zones.map(({ name }, at) => {
    const id = `zone/${name}`;
    return {
      id,
      outline: addGround(id, placed.groups[at]!, graph.groups[at], toneOf(at), 10),
      links: new Array<number>(),
    };
  });
  graph.edges.forEach(({ from, to }, link) => {
    const around = [from, to].flatMap((node) => ancestry(graph, graph.nodes[node]));
    for (const zone of around) if (around.indexOf(zone) === around.lastIndexOf(zone)) zones[zone]!.links.push(link);
  });
  content.nodes.forEach(({ id }, at) => {
    const [box, group] = [placed.nodes[at]!, graph.nodes[at]];
    const tone = group === undefined || toneOf(group) === 'lane' ? 'plate' : 'lane';
    addGround(`${id}/card`, { ...box, top: box.top + sizes.nodes[at]!.lift }, group, tone, 7);
  });
  /** A road that ends at the top of a card, but not at its body, goes on to the terrace. */
  const landed = (end: Spot, at: number): Spot => {
    const [box, { body, form, lift }] = [placed.nodes[at]!, sizes.nodes[at]!];
    const isBeside = Math.abs(end.x - centreOf(box).x - body.x) > 0.42 * form.width * scale;
    return isBeside && Math.abs(end.y - box.top) < 0.5 ? { x: end.x, y: end.y + lift } : end;
  };
  const labels = [
    ...content.nodes.flatMap(({ id }, at) => {
      const { heading, detail } = sizes.nodes[at]!;
      return [
        { ...label(`${id}/name`, heading, onCard(at, heading), 'text'), node: id },
        { ...label(`${id}/detail`, detail, onCard(at, detail), 'muted'), node: id },
      ];
    }),
    ...content.zones.map(({ name, title }, at) => {
      const block = placeTitle(title, placed.groups[at]!, placed);
      return label(`zone/${name}`, block, floor(block), 'text', toneOf(at));
    }),
    ...content.links.flatMap(({ id }, at) => {
      const box = placed.labels[at];
      return box ? label(`road/${id}/label`, sizes.labels[at]!, floor(centreOf(box)), 'text', 'pill') : [];
    }),
  ];
  const roads = placed.routes.map((route, at) => {
    const { from, to } = graph.edges[at]!;
    return route.map((spot, n) =>
      floor(n === 0 ? landed(spot, from) : n === route.length - 1 ? landed(spot, to) : spot),
    );
  });
  const width = Math.max(placed.width, Math.min(room.width, SMALLEST.width)) + 2 * RIM.x;
  const height = Math.max(placed.height, Math.min(room.height, SMALLEST.height)) + 2 * RIM.y;
  return {
    plate: { shape: 'rectangle', width: width / scale, depth: height / deep, radius: 0.4, scale },
    islands,
    isDown: false,
    isCrowded: !style.isDetailed,
    places: sizes.nodes.map(({ form, body }, at) => {
      const { x, z } = onCard(at, body);
      return { x, z, form, heap: { x: x - form.width / 2 - 0.2, z: z + 0.3, width: 0.95, side: -1 } };
    }),
    roads: content.links.map(({ drawnAs }) => roads[drawnAs]!),
    cards: {
      terraces,
      zones,
      labels: labels.filter(({ text }) => text !== ''),
      badges: sizes.nodes.map(
        ({ badge }, at) =>
          badge && label(`${content.nodes[at]!.id}/badge`, wrapTitle('', 0), onCard(at, badge), 'muted'),
      ),
    },
  };
}

/** @param stage - The available part of the stage. Its height is Infinity if the stage can grow. */
export function graphLayout(content: Content, stage: Size): Layout {
  const room = {
    width: Math.max(60, stage.width - 2 * (RIM.x + CHART_MARGIN.side)),
    height: Math.max(60, stage.height - 2 * RIM.y - CHART_MARGIN.top - CHART_MARGIN.bottom),
  };
  const choice = choose(content, room);
  return toLayout(content, choice, choice.layout.place(choice, room), room);
}
