/** Chooses the direction, card style and folding that show the most in the available room. */
import type { Size } from '../../../scene/graph/graph.ts';
import { flatLayout, nestedLayout } from '../../../scene/graph/nested.ts';
import type { Placer } from '../../../scene/graph/nested.ts';
import type { Plan } from '../../../scene/graph/place.ts';
import { layered } from '../../../scene/graph/stack.ts';
import { typeset } from './cards.ts';
import type { Style, Typeset } from './cards.ts';
import type { Content } from './content.ts';

export interface Choice extends Plan {
  readonly layout: Placer;
  readonly style: Style;
  readonly sizes: Typeset;
}

/** The cost of each compromise, in equivalent px of height. */
const costs = {
  simpleBodies: 900,
  noDetails: 1200,
  noLinkLabels: 1550,
  turned: 500,
  folded: 450,
  backwardEdges: 150,
  /** Wide cards in a densely linked graph, which force links into detours. */
  squeezed: 300,
  panning: 3000,
  /** Per additional screenful to pan across. */
  overflow: 5000,
} as const;

const cardShapes = [
  { measure: 170, isBeside: true, cost: 0 },
  { measure: 110, isBeside: true, cost: 40 },
  { measure: 140, isBeside: false, cost: 0 },
  { measure: 100, isBeside: false, cost: 60 },
  { measure: 78, isBeside: false, cost: 140 },
  { measure: 56, isBeside: false, cost: 260 },
  { measure: 78, isBeside: false, isTight: true, cost: 330 },
  { measure: 56, isBeside: false, isTight: true, cost: 400 },
] as const;

/** Ordered by cost. */
function stylesFor({ nodes, links }: Content) {
  const options = <Item>(items: readonly Item[], key: keyof Item, cost: number) => {
    const isPresent = items.some((item) => item[key]);
    return [{ on: isPresent, cost: 0 }, ...(isPresent ? [{ on: false, cost }] : [])];
  };
  const styles = [];
  for (const bodies of options(nodes, 'detailed', costs.simpleBodies))
    for (const details of options(nodes, 'detail', costs.noDetails))
      for (const labels of options(links, 'label', costs.noLinkLabels))
        for (const shape of cardShapes)
          styles.push({
            ...shape,
            isDetailed: bodies.on,
            hasDetails: details.on,
            hasLinkLabels: labels.on,
            cost: shape.cost + bodies.cost + details.cost + labels.cost,
            // Leaving words out is only worth it if the rest then fits.
            panningCost: details.cost + labels.cost > 0 ? Infinity : costs.panning,
          });
  return styles.sort((a, b) => a.cost - b.cost);
}

const overflowOf = ({ width, height }: Size, room: Size): number =>
  Math.max(1, (width - 0.5) / room.width) * Math.max(1, (height - 0.5) / room.height) - 1;

function bestFor(content: Content, layout: Placer, room: Size) {
  const isSideways = /LR|RL/.test(content.direction);
  const widths = new Set([135, 215, 330].map((card) => Math.max(1, Math.round(room.width / card))));
  const arrangements = [
    { isTurned: isSideways, perRank: Infinity, cost: 0 },
    { isTurned: !isSideways, perRank: Infinity, cost: costs.turned },
    ...[...widths].map((perRank) => ({
      isTurned: false,
      perRank,
      cost: costs.folded + (isSideways ? costs.turned : 0),
    })),
  ];
  const isDense = content.links.length > content.nodes.length;
  const styles = stylesFor(content);
  const typesets = new Map<Style, Typeset>();
  let best: { readonly choice: Choice; readonly cost: number; readonly isComplete: boolean } | undefined;
  for (const arrangement of arrangements) {
    for (const style of styles) {
      if (best && arrangement.cost + style.cost >= best.cost) break;
      const sizes = typesets.get(style) ?? typeset(content, style);
      typesets.set(style, sizes);
      const choice = { ...arrangement, layout, style, sizes };
      if (style === styles[0] && !layout.canAfford(choice)) break;
      const { width, height } = layout.measure(choice, room);
      const overflow = overflowOf({ width, height }, room);
      const isSqueezed = style.isBeside && !choice.isTurned && width >= room.width && isDense;
      const cost =
        arrangement.cost +
        style.cost +
        height +
        (isSqueezed ? costs.squeezed : 0) +
        (overflow > 0 ? style.panningCost + overflow * costs.overflow : 0);
      if (!best || cost < best.cost)
        best = { choice, cost, isComplete: overflow === 0 && style.cost < costs.simpleBodies };
    }
    // Stop once everything fits. This keeps the author's direction, and each folding would cost another dagre run.
    if (best?.isComplete) break;
  }
  return best!;
}

/** Puts back the link labels that fit, the smallest first. */
function withSomeLabels(content: Content, choice: Choice, room: Size): Choice {
  const { labels } = typeset(content, { ...choice.style, hasLinkLabels: true });
  const wanted = labels.filter(({ text }) => text !== '').sort((a, b) => a.width * a.height - b.width * b.height);
  return wanted.reduce((kept, label) => {
    const more = kept.sizes.labels.map((each, at) => (labels[at] === label ? label : each));
    const tried = { ...kept, sizes: { ...kept.sizes, labels: more } };
    return overflowOf(choice.layout.measure(tried, room), room) > 0 ? kept : tried;
  }, choice);
}

/** Narrower cards may leave room for more labels. Each try measures the graph once for every label, so there are three. */
function withMostLabels(content: Content, choice: Choice, room: Size): Choice {
  if (choice.style.hasLinkLabels || content.links.every(({ label }) => !label)) return choice;
  const count = ({ sizes }: Choice): number => sizes.labels.filter(({ text }) => text !== '').length;
  return cardShapes
    .map((shape) => ({ ...choice.style, isTight: false, ...shape }))
    .map((style) => ({ ...choice, style, sizes: typeset(content, style) }))
    .filter((each) => overflowOf(each.layout.measure(each, room), room) === 0)
    .slice(-3)
    .map((each) => withSomeLabels(content, each, room))
    .reduce((best, each) => (count(each) > count(best) ? each : best), choice);
}

/** Subgraphs keep their own directions only if everything fits that way. */
export function choose(content: Content, room: Size): Choice {
  const { graph, direction, zones } = content;
  const nested = nestedLayout(
    graph,
    direction,
    zones.map((zone) => zone.direction?.replace('TD', 'TB')),
  );
  const best = nested && bestFor(content, nested, room);
  if (best?.isComplete) return best.choice;
  const flat = bestFor(content, flatLayout(graph, direction), room);
  const layers = layered(graph);
  const other = layers && bestFor(content, flatLayout(layers, direction), room);
  return withMostLabels(content, (other && other.cost + costs.backwardEdges < flat.cost ? other : flat).choice, room);
}
