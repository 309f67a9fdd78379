/** Lays out flowcharts and large systems in px, so that bodies and text keep a readable size. */
import { CHART_MARGIN, FORESHORTENING } from '../../../scene/chart-view.ts';
import { ancestry, crosses } from '../../../scene/graph/graph.ts';
import type { Placement, Size } from '../../../scene/graph/graph.ts';
import { crowdingOf } from '../../../scene/graph/tracks.ts';
import type { TextBlock } from '../../../scene/graph/wrap.ts';
import { boxAround, gapBetween, overlaps } from '../../../scene/layout/boxes.ts';
import type { Box } from '../../../scene/layout/boxes.ts';
import { centreOf } from '../../../scene/layout/nearness.ts';
import type { Spot } from '../../../scene/marks/point.ts';
import type { AreaPaint, Floor, IslandMark, LabelMark, Role } from '../../../scene/picture.ts';
import { outlineOf } from '../drawing/footprints.ts';
import type { Layout } from '../drawing/layout.ts';
import { scaleOf, wrapTitle } from './cards.ts';
import { choose } from './choose.ts';
import type { Choice } from './choose.ts';
import type { Content } from './content.ts';

/** Margin around the graph, in px. */
const RIM = { x: 3, y: 18 };
/** Minimum plate size in px, so that a small system is not enlarged out of proportion. */
const SMALLEST = { width: 440, height: 125 };

/** The thickness of a zone's card, in px. It is thin, because links run across its front edge. */
const EDGE = 4;
/** The thickness of a pad, which is thin for the same reason. */
const STEP = 1.5;
/** The space around each end of a link that is kept for its arrowhead, in px. */
const HEAD = 32;

/** Slides a title along the top of its zone to where it covers the fewest lines, and wraps it if that helps. */
function placeTitle(title: string, zone: Box, { routes, labels, nodes, groups }: Placement): TextBlock & Spot {
  const whole = wrapTitle(title, zone.right - zone.left - 17);
  const inner = groups.filter(({ top }) => top > zone.top);
  const boxes = [...labels, ...nodes, ...inner].filter((box) => box !== undefined).filter((box) => overlaps(box, zone));
  const longestWord = Math.max(...title.split(' ').map((word) => wrapTitle(word, Infinity).width));
  let best = { covered: Infinity, title: { ...whole, x: 0, y: 0 } };
  for (const block of [whole, wrapTitle(title, Math.max(longestWord + 1, 0.7 * whole.width))]) {
    const y = zone.top + (block === whole ? 4 : 1) + block.height / 2;
    const first = zone.left + 7 + block.width / 2;
    const travel = zone.right - zone.left - 14 - block.width;
    const track = boxAround(first + travel / 2, y, Math.abs(travel) + block.width + 10, block.height);
    const near = routes.filter((route) => crosses(route, track));
    for (let step = 0; step <= 24 && best.covered > 0; step += 1) {
      const x = first + (travel * step) / 24;
      const box = boxAround(x, y, block.width + 8, block.height);
      const covered =
        near.filter((route) => crosses(route, box)).length + 100 * boxes.filter((other) => overlaps(other, box)).length;
      if (covered < best.covered) best = { covered, title: { ...block, x, y } };
    }
  }
  return best.title;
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
  const areas: AreaPaint[] = [];
  const rimOf = (box: Box, corner: number): Floor[] => {
    const back = floor({ x: box.left, y: box.top });
    const front = floor({ x: box.right, y: box.bottom });
    return outlineOf(back.x, front.x, back.z, front.z, (1.5 * corner) / scale);
  };
  const label = (id: string, { text, size, weight }: TextBlock, at: Floor, role: Role, ground?: string): LabelMark => ({
    id,
    at: { ...at, y: 0 },
    text,
    role,
    priority: 'fact',
    side: 'centre',
    ground: 'plain',
    block: { size, weight, ground },
  });
  // Nested zones alternate in tone.
  const { graph } = content;
  const toneOf = (group: number): string => (ancestry(graph, group).length % 2 ? 'plate' : 'lane');
  const zones = content.zones.map(({ name }, at) => {
    const id = `zone/${name}`;
    const outline = rimOf(placed.groups[at]!, 8);
    if (graph.groups[at] === undefined) islands.push({ id, outline, drop: EDGE / scale, edge: 'plate-edge' });
    else areas.push({ form: 'area', id, tone: toneOf(at), edge: 'plate-edge', points: outline });
    return { id, outline, links: new Array<number>() };
  });
  graph.edges.forEach(({ from, to }, link) => {
    const around = [from, to].flatMap((node) => ancestry(graph, graph.nodes[node]));
    for (const zone of around) if (around.indexOf(zone) === around.lastIndexOf(zone)) zones[zone]!.links.push(link);
  });
  content.nodes.forEach(({ id, isEntrance }, at) => {
    if (isEntrance) return;
    const box = placed.nodes[at]!;
    const top = rimOf({ ...box, bottom: box.bottom - STEP }, 4);
    areas.push(
      { form: 'area', id: `${id}/card/step`, tone: 'link', edge: 'link', points: rimOf(box, 4) },
      { form: 'area', id: `${id}/card`, tone: 'pill', edge: 'link', points: top },
    );
  });
  const titles = content.zones.map(({ title }, at) => placeTitle(title, placed.groups[at]!, placed));
  const labels = [
    ...content.nodes.flatMap(({ id }, at) => {
      const { heading, detail } = sizes.nodes[at]!;
      return [
        { ...label(`${id}/name`, heading, onCard(at, heading), 'text'), node: id },
        { ...label(`${id}/detail`, detail, onCard(at, detail), 'text'), node: id },
      ];
    }),
    ...content.zones.map(({ name }, at) => label(`zone/${name}`, titles[at]!, floor(titles[at]!), 'text', toneOf(at))),
    ...content.links.flatMap(({ id }, at) => {
      const box = placed.labels[at];
      return box ? label(`route/${id}/label`, sizes.labels[at]!, floor(centreOf(box)), 'text', 'pill') : [];
    }),
  ];
  const routes = placed.routes.map((route) => route.map(floor));
  const kept = [
    ...placed.nodes,
    ...placed.labels.filter((box) => box !== undefined),
    ...titles.map(({ x, y, width, height }) => boxAround(x, y, width, height)),
    ...placed.routes
      .flatMap((route) => [route[0], route.at(-1)])
      .flatMap((end) => (end ? boxAround(end.x, end.y, HEAD, HEAD) : [])),
  ];
  const spotOf = ({ x, z }: Floor): Spot => ({ x: x * scale + placed.width / 2, y: z * deep + placed.height / 2 });
  const isShared = crowdingOf(placed.routes);
  const roomAt = (point: Floor): number => {
    const { x, y } = spotOf(point);
    const spot = boxAround(x, y, 0, 0);
    return kept.reduce((least, box) => Math.min(least, gapBetween(spot, box)), Infinity);
  };
  const width = Math.max(placed.width, Math.min(room.width, SMALLEST.width)) + 2 * RIM.x;
  const height = Math.max(placed.height, Math.min(room.height, SMALLEST.height)) + 2 * RIM.y;
  return {
    plate: { shape: 'rectangle', width: width / scale, depth: height / deep, radius: 0.4, scale },
    isDown: false,
    isCrowded: !style.isDetailed,
    places: sizes.nodes.map(({ form, body }, at) => {
      const { x, z } = onCard(at, body);
      return { x, z, form, queue: { x: x - form.width / 2 - 0.2, z: z + 0.3, width: 0.95, side: -1 } };
    }),
    routes: content.links.map(({ drawnAs }) => routes[drawnAs]!),
    cards: {
      islands,
      areas,
      entrances: new Set(content.nodes.flatMap(({ id, isEntrance }) => (isEntrance ? id : []))),
      zones,
      roomAt,
      isShared: (point) => isShared(spotOf(point)),
      labels: labels.filter(({ text }) => text !== ''),
      labelled: new Set(content.links.filter(({ drawnAs }) => placed.labels[drawnAs]).map(({ id }) => id)),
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
