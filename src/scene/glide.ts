/**
 * Moves nodes from their old places to their new ones. Every other mark is pulled along by the nodes around it, so
 * links, messages and whatever stands on a node stay attached, without having to say whose they are.
 */
import type { Camera } from './camera.ts';
import { moved } from './crop.ts';
import { isSame } from './is-same.ts';
import { formOf } from './node-body.ts';
import { smooth } from './palette.ts';
import type { Floor, NodeMark, Picture } from './picture.ts';

/** How long nodes and the camera take to reach a new layout, in ms of viewing time. */
export const GLIDE_MS = 700;

/** A node that moves less between two frames is animated by its element, in world units. */
const LEAST_JUMP = 0.1;

/** Less than half a pixel, in world units. */
const LEAST_OFFSET = 0.005;

interface Place extends Floor {
  readonly scale?: number;
}

/** Where a mark starts, relative to its new place and size. */
type Offset = Required<Place>;

const NONE: Offset = { x: 0, z: 0, scale: 1 };

const offsetOf = (from: Place, to: Place): Offset => ({
  x: from.x - to.x,
  z: from.z - to.z,
  scale: (from.scale ?? 1) / (to.scale ?? 1),
});

/** The marks that pull the others along. A node's key is its id. */
const anchorsOf = ({ nodes, labels }: Picture): ReadonlyMap<string, Place> =>
  new Map<string, Place>([
    ...nodes.map((node) => [node.id, node] as const),
    ...labels.flatMap(({ id, at, node }) => (node ? [] : [[`label ${id}`, at] as const])),
  ]);

/** The picture with the share `left` of each offset applied. */
function displaced(picture: Picture, offsets: ReadonlyMap<string, Offset>, left: number): Picture {
  // A new node stays where it is, but a new label goes with its surroundings.
  const anchors = [...anchorsOf(picture)].flatMap(([key, at]) =>
    offsets.has(key) || 'inlay' in at ? [[at, offsets.get(key) ?? NONE] as const] : [],
  );
  return {
    ...moved(picture, (at) => {
      let x = 0;
      let z = 0;
      let total = 1e-12;
      for (const [anchor, offset] of anchors) {
        // Falls steeply with distance, so that a mark beside a node moves as one with it.
        const weight = 1 / (1e-4 + (anchor.x - at.x) ** 2 + (anchor.z - at.z) ** 2) ** 3;
        x += offset.x * weight;
        z += offset.z * weight;
        total += weight;
      }
      return { ...at, x: at.x + (left * x) / total, z: at.z + (left * z) / total };
    }),
    nodes: picture.nodes.map((node) => {
      const { x, z, scale } = offsets.get(node.id) ?? NONE;
      return { ...node, x: node.x + left * x, z: node.z + left * z, scale: (node.scale ?? 1) * scale ** left };
    }),
  };
}

/** The nodes of a picture, and the camera that shows them. */
export interface Cast {
  readonly nodes: readonly NodeMark[];
  readonly camera: Camera;
}

/** The offsets that put nodes where another scene shows them on screen. They match by name, or else by id and body. */
export function offsetsBetween(before: Cast, after: Cast): ReadonlyMap<string, Offset> {
  const isNamesake = (one: NodeMark, other: NodeMark): boolean => one.inlay !== '' && one.inlay === other.inlay;
  const unnamed = before.nodes.filter((old) => !after.nodes.some((node) => isNamesake(old, node)));
  return new Map(
    after.nodes.flatMap((node) => {
      const old =
        before.nodes.find((each) => isNamesake(each, node)) ??
        unnamed.find((each) => each.id === node.id && formOf(each) === formOf(node));
      if (!old) return [];
      const { x, y, scale } = before.camera.project({ ...old, y: 0 });
      const place = after.camera.unproject(x, y) ?? node;
      return [[node.id, offsetOf({ ...place, scale: ((old.scale ?? 1) * scale) / after.camera.scale }, node)]];
    }),
  );
}

export class Glide {
  /** When the latest move began. */
  sinceMs = -Infinity;
  #offsets: ReadonlyMap<string, Offset> = new Map();
  /** The nodes come from another scene, where no other mark has a previous place to start from. */
  #isArrival = false;
  #target: Picture | null = null;
  #shown: Picture | null = null;

  clear(): void {
    this.sinceMs = -Infinity;
    this.#target = this.#shown = null;
  }

  /** The eased progress of the latest move, 0–1. */
  share(nowMs: number): number {
    return smooth(0, GLIDE_MS, nowMs - this.sinceMs);
  }

  /** Starts the nodes at the given offsets. A move that nobody could see would still redraw every mark in each frame. */
  arrive(offsets: ReadonlyMap<string, Offset>, sinceMs: number): void {
    if ([...offsets.values()].every(({ x, z, scale }) => Math.hypot(x, z, scale - 1) < LEAST_OFFSET)) return;
    this.sinceMs = sinceMs;
    this.#offsets = offsets;
    this.#isArrival = true;
  }

  /** Starts a move if the layout differs from the previous one. */
  aim(target: Picture, nowMs: number): void {
    const before = this.#target;
    const shown = this.#shown;
    this.#target = target;
    if (!before || !shown) return;
    const hasJumped = (node: NodeMark, at: number): boolean => {
      const old = before.nodes[at]?.id === node.id ? before.nodes[at] : before.nodes.find(({ id }) => id === node.id);
      return old !== undefined && Math.hypot(old.x - node.x, old.z - node.z) > LEAST_JUMP;
    };
    if (isSame(before.plate, target.plate) && !target.nodes.some(hasJumped)) return;
    const from = anchorsOf(shown);
    this.#offsets = new Map(
      [...anchorsOf(target)].flatMap(([key, to]) => (from.has(key) ? [[key, offsetOf(from.get(key)!, to)]] : [])),
    );
    this.sinceMs = nowMs;
    this.#isArrival = false;
  }

  /** Moves the marks of a picture whose islands, solids and paints have been tweened by their ids. */
  apply(picture: Picture, nowMs: number): Picture {
    const left = 1 - this.share(nowMs);
    const { islands, solids, paints } = picture;
    return (this.#shown =
      left > 0
        ? { ...displaced(picture, this.#offsets, left), ...(!this.#isArrival && { islands, solids, paints }) }
        : picture);
  }
}
