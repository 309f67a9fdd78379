/** Places a few nodes in columns or rows. Graphs that need more than this go to dagre, in `scene/graph`. */
import type { Floor } from '../picture.ts';

/** Distances from a node's position. */
export interface Extent {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

export interface Footprint extends Extent {
  readonly name?: Extent;
}

interface Link {
  readonly from: number;
  readonly to: number;
}

export interface Columns {
  /** Centred on the origin. */
  readonly places: readonly Floor[];
  readonly width: number;
  readonly depth: number;
}

/** The length of the longest path to each node. The links must be acyclic. */
export function ranksOf(count: number, links: readonly Link[]): readonly number[] {
  const ranks = new Array<number>(count).fill(0);
  for (let pass = 0; pass < count; pass += 1)
    for (const { from, to } of links) ranks[to] = Math.max(ranks[to]!, ranks[from]! + 1);
  return ranks;
}

const turned = ({ left, right, top, bottom }: Extent): Extent => ({
  left: top,
  right: bottom,
  top: left,
  bottom: right,
});
const mean = (values: readonly number[]): number =>
  values.reduce((sum, value) => sum + value, 0) / (values.length || 1);

interface Spacing {
  readonly isDown: boolean;
  readonly gap: number;
  readonly rankGap: number;
  /** Further room between the nodes of a rank. */
  readonly spread: number;
  /** How far each node of a chain steps aside, to alternate sides. */
  readonly zigzag: number;
}

/** Bodies in adjacent ranks stay `rankGap` apart, to leave room for links. Names only need `gap` of clearance. */
export function placeInColumns(
  footprints: readonly Footprint[],
  links: readonly Link[],
  { isDown, gap, rankGap, spread, zigzag }: Spacing,
): Columns {
  const ranks = ranksOf(footprints.length, links);
  const nodes = footprints.map((body, at) => {
    const boxes = [body, body.name ?? body].map((box) => (isDown ? turned(box) : box));
    return {
      at,
      boxes,
      body: boxes[0]!,
      reach: (side: keyof Extent) => Math.max(...boxes.map((box) => box[side])),
      x: 0,
      z: 0,
    };
  });
  const wanted = ({ at }: { readonly at: number }): number =>
    mean(links.filter(({ to }) => to === at).map(({ from }) => nodes[from]!.z));
  for (let rank = 0; ranks.includes(rank); rank += 1) {
    const column = nodes.filter(({ at }) => ranks[at] === rank).sort((a, b) => wanted(a) - wanted(b));
    let free = -Infinity;
    for (const node of column) {
      node.z = Math.max(wanted(node), free + node.reach('top'));
      free = node.z + node.reach('bottom') + gap + spread;
    }
    const shift = mean(column.map((node) => node.z - wanted(node)));
    const isChain = column.length === 1 && ranks.filter((each) => each === rank - 1).length === 1;
    let x = 0;
    for (const node of column) {
      node.z += (isChain ? (rank % 2 ? zigzag : -zigzag) : 0) - shift;
      for (const other of nodes.filter(({ at }) => ranks[at]! < rank)) {
        x = Math.max(x, other.x + other.body.right + (isChain ? rankGap : Math.max(rankGap, 2 * gap)) + node.body.left);
        for (const own of node.boxes)
          for (const box of other.boxes)
            if (node.z - own.top < other.z + box.bottom + gap / 2 && other.z - box.top < node.z + own.bottom + gap / 2)
              x = Math.max(x, other.x + box.right + gap + own.left);
      }
    }
    for (const node of column) node.x = x;
  }
  const span = (axis: 'x' | 'z', before: keyof Extent, after: keyof Extent) => {
    const low = Math.min(0, ...nodes.map((node) => node[axis] - node.reach(before)));
    const high = Math.max(0, ...nodes.map((node) => node[axis] + node.reach(after)));
    return { size: high - low, offsets: nodes.map((node) => node[axis] - (low + high) / 2) };
  };
  const along = span('x', 'left', 'right');
  const across = span('z', 'top', 'bottom');
  const [x, z] = isDown ? [across, along] : [along, across];
  return { places: nodes.map(({ at }) => ({ x: x.offsets[at]!, z: z.offsets[at]! })), width: x.size, depth: z.size };
}
