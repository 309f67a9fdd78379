/** A parsed flowchart as boxes and arrows between boxes: subgraphs are resolved, and parallel arrows merged. */
import type { ArrowStyle, Line, Zone } from '../../configuration/description.ts';
import { keyOf } from '../names.ts';
import { isTwoWay } from './arrow.ts';
import type { Chart, ChartLink } from './chart.ts';

export interface Box {
  readonly id: string;
  /** Unique case-insensitively, unlike Mermaid's ids. */
  readonly name: string;
  readonly label: string;
  /** The first lines of the label, which name the node. */
  readonly heading: string;
  /** The other lines. */
  readonly detail: string;
  readonly shape: string | undefined;
  readonly zone: string | undefined;
  /** Its subgraph only points at it, so the subgraph's title does not describe it. */
  readonly isGuest: boolean;
}

export interface Arrow extends ArrowStyle {
  readonly from: Box;
  readonly to: Box;
  /** Its position among the arrows as they are written. */
  readonly place: number;
  /** The text from which its meaning is inferred. */
  readonly label: string;
  /** The displayed text, which also includes the labels of dotted arrows parallel to a solid one. */
  readonly caption: string;
  readonly isDotted: boolean;
  /** Written `--x`. */
  readonly isCrossed: boolean;
  /** A `<ds-link>` says that calls follow it as drawn, so it is neither a push nor a fetch of jobs. */
  readonly isStatedCall?: boolean;
}

export interface Graph {
  readonly boxes: readonly Box[];
  readonly arrows: readonly Arrow[];
  readonly zones: readonly Zone[];
}

/** Breaks a tie without regard to the order of the lines. */
export const byId = (a: Box, b: Box): number => (a.id < b.id ? -1 : Number(a.id > b.id));

/** Above the model's limits, so that it can report them. */
const maxBoxes = 128;
const maxArrows = 256;
/** More parallel lines than this would cover their neighbours. */
export const maxLines = 4;

/** Nodes inside a subgraph, at any depth. */
export function insideOf(chart: Chart, id: string, seen = new Set<string>()): readonly string[] {
  if (seen.has(id)) return [];
  seen.add(id);
  const members = chart.zones.filter((zone) => zone.id === id).flatMap((zone) => zone.members);
  return members.flatMap((each) => (chart.zones.some((zone) => zone.id === each) ? insideOf(chart, each, seen) : each));
}

/**
 * An arrow to a subgraph connects to its first nodes. An arrow from it starts at its last nodes, except data stores.
 */
function endsOf(chart: Chart, id: string, side: 'from' | 'to', stores: ReadonlySet<string>): readonly string[] {
  const all = insideOf(chart, id);
  const inside = new Set(side === 'from' ? all.filter((each) => !stores.has(each)) : all);
  // In `Node 1 <--> Node 2`, neither comes first.
  const stem = (node: string) => (chart.nodes.find((each) => each.id === node)?.label || node).replace(/\d+/g, '');
  const within = chart.links.filter(
    (link) =>
      link.stroke !== 'invisible' &&
      inside.has(link.from) &&
      inside.has(link.to) &&
      !(isTwoWay(link) && stem(link.from) === stem(link.to)),
  );
  const ends = [...inside].filter((each) => !within.some((link) => link[side] === each));
  return ends.length > 0 ? ends : all;
}

/** Zones by subgraph id. Two with the same title are disambiguated by their parent subgraph. */
function zonesOf({ zones }: Chart): ReadonlyMap<string, Zone> {
  const titles = zones.map(({ title, id }) => (title || id).replace(/\s+/g, ' '));
  const parents = zones.map(({ id }) => zones.findIndex((zone) => zone.id !== id && zone.members.includes(id)));
  const names = new Map<string, string>();
  zones.forEach(({ id }, at) => {
    const title = titles[at]!;
    const isShared = zones.some((other, n) => other.id !== id && titles[n] === title);
    const name = isShared ? `${title} (${titles[parents[at]!] ?? id})` : title;
    if (!names.has(id)) names.set(id, [...names.values()].includes(name) ? `${title} (${id})` : name);
  });
  return new Map(
    zones.map(({ id, title, direction }, at) => [
      id,
      { name: names.get(id)!, title, direction, parent: names.get(zones[parents[at]!]?.id ?? '') },
    ]),
  );
}

/** The heading needs words, not just an icon, and enough lines to differ from other labels. */
function splitLabel(label: string, all: readonly string[]): Pick<Box, 'heading' | 'detail'> {
  const lines = label.split('\n');
  // A name that was only wrapped to fit its box, such as `Load<br>Balancer`.
  let count = /^\p{Lu}\p{L}*\n\p{Lu}\p{Ll}+$/u.test(label) ? 2 : 1;
  const isEnough = (text: string): boolean =>
    /[\p{L}\d]/u.test(text) && !all.some((other) => other !== label && `${other}\n`.startsWith(`${text}\n`));
  while (count < lines.length && !isEnough(lines.slice(0, count).join('\n'))) count += 1;
  return {
    heading: lines
      .slice(0, count)
      .join('\n')
      .replace(/^([^\p{L}\d\n]+)\n/u, '$1 '),
    detail: lines.slice(count).join('\n'),
  };
}

function boxesOf(chart: Chart, zones: ReadonlyMap<string, Zone>): ReadonlyMap<string, Box> {
  const nodes = chart.nodes.filter(({ id }) => !zones.has(id)).slice(0, maxBoxes);
  const labels = nodes.map(({ id, label }) => label.replace(/\n+/g, '\n') || id);
  const taken = new Set<string>();
  return new Map(
    nodes.map(({ id, shape }, at) => {
      let name = id;
      for (let n = 2; taken.has(keyOf(name)); n += 1) name = `${id} ${n}`;
      taken.add(keyOf(name));
      const label = labels[at]!;
      const around = chart.zones.find(({ members }) => members.includes(id));
      const zone = zones.get(around?.id ?? '')?.name;
      const isGuest = around?.guests.includes(id) === true;
      return [id, { id, name, label, ...splitLabel(label, labels), shape, zone, isGuest }];
    }),
  );
}

/** Mermaid draws an empty subgraph as a node. */
function withoutEmptyZones(chart: Chart): Chart {
  const zones = chart.zones.filter(({ members }) => members.length > 0).slice(0, maxBoxes);
  const empty = chart.zones.filter(({ id, members }) => members.length === 0 && !zones.some((zone) => zone.id === id));
  const added = empty.map(({ id, title }) => ({ id, label: title }));
  return { ...chart, zones, nodes: [...new Map([...chart.nodes, ...added].map((node) => [node.id, node])).values()] };
}

/** Two arrows between the same nodes are one link with both labels. */
export function mergeLabels(one: string, other: string): string {
  const added = other.split('\n').filter((line) => !one.split(/;?\n/).includes(line));
  return [one, added.join('\n')].filter(Boolean).join(';\n');
}

/** An arrow to a subgraph skips the nodes that have a direct arrow, so that both are drawn. */
function pairsOf(link: ChartLink, sources: readonly Box[], targets: readonly Box[], own: ReadonlySet<string>) {
  const pairs = sources
    .flatMap((from) => targets.map((to) => ({ from, to, key: JSON.stringify([from.name, to.name]) })))
    .filter(({ from, to }) => from !== to || link.from === link.to);
  const free = pairs.filter(({ key }) => !own.has(key));
  return free.length > 0 ? free : pairs;
}

/** @param isDirected - Whether two-way arrows lead from their callers, and so tell which nodes of a subgraph are first. */
export function graphOf(parsed: Chart, holdsData: (box: Box) => boolean, isDirected = true): Graph {
  const chart = withoutEmptyZones(parsed);
  const zones = zonesOf(chart);
  const boxes = boxesOf(chart, zones);
  const stores = new Set([...boxes].flatMap(([id, box]) => (holdsData(box) ? id : [])));
  const directed = { ...chart, links: chart.links.filter((link) => isDirected || !isTwoWay(link)) };
  const resolver = (side: 'from' | 'to') => {
    const ends = new Map([...zones.keys()].map((id) => [id, endsOf(directed, id, side, stores)]));
    return (id: string) => (ends.get(id) ?? [id]).flatMap((each) => boxes.get(each) ?? []);
  };
  const sources = resolver('from');
  const targets = resolver('to');
  const arrows = new Map<string, Arrow>();
  const visible = chart.links.filter(({ stroke }) => stroke !== 'invisible');
  const own = new Set(visible.map(({ from, to }) => JSON.stringify([boxes.get(from)?.name, boxes.get(to)?.name])));
  for (const link of visible) {
    if (arrows.size >= maxArrows) break;
    const heads = link.type === 'open' ? 'none' : isTwoWay(link) ? 'both' : 'end';
    const line = { stroke: link.stroke, heads } as Line;
    const isDotted = link.stroke === 'dotted';
    for (const { from, to, key } of pairsOf(link, sources(link.from), targets(link.to), own)) {
      const earlier = arrows.get(key);
      const merged = [...new Set([...(earlier?.label.split(';\n') ?? []), link.label])]
        .filter(Boolean)
        .sort()
        .join(';\n');
      arrows.set(key, {
        from,
        to,
        place: arrows.size,
        fromZone: zones.get(link.from)?.name,
        toZone: zones.get(link.to)?.name,
        ...earlier,
        heads: (['both', 'end'] as const).find((each) => each === heads || each === earlier?.heads) ?? 'none',
        isCrossed: link.type.endsWith('cross') && (earlier?.isCrossed ?? true),
        lines: [...(earlier?.lines ?? []), line].slice(0, maxLines),
        label: !earlier || earlier.isDotted === isDotted ? merged : isDotted ? earlier.label : link.label,
        caption: mergeLabels(earlier?.caption ?? '', link.label),
        isDotted: isDotted && (earlier?.isDotted ?? true),
      });
    }
  }
  return { boxes: [...boxes.values()], arrows: [...arrows.values()].slice(0, maxArrows), zones: [...zones.values()] };
}

/** An arrow from a node to itself is drawn, but says nothing about the node's place in the system. */
export const withoutLoops = <Item extends Arrow>(arrows: readonly Item[]): readonly Item[] =>
  arrows.filter(({ from, to }) => from !== to);

/** The number of arrows on the shortest path to each box that can be reached. */
export function distancesFrom(starts: readonly Box[], arrows: readonly Arrow[]): ReadonlyMap<Box, number> {
  const distances = new Map(starts.map((box) => [box, 0]));
  for (const [box, distance] of distances)
    for (const { from, to } of arrows) if (from === box && !distances.has(to)) distances.set(to, distance + 1);
  return distances;
}
