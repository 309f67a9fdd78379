/**
 * Positions the labels over a picture from frame to frame. They are laid out when their words change, and a few times
 * a second. In the frames between, each is carried along by its mark.
 */
import type { Camera, Projected } from '../../../scene/camera.ts';
import { isSame } from '../../../scene/is-same.ts';
import { boxAround, nodeBox, overlaps, solidBox } from '../../../scene/layout/boxes.ts';
import { isThere } from '../../../scene/layout/text.ts';
import { layoutLabels } from '../../../scene/layout/labels.ts';
import type { LabelMemory, LaidText } from '../../../scene/layout/labels.ts';
import { labelledPackets } from '../../../scene/layout/label-requests.ts';
import { solidTexts } from '../../../scene/layout/solid-text.ts';
import type { Spot } from '../../../scene/marks/point.ts';
import { packetSolids } from '../../../scene/packet-styles.ts';
import { packetPoint } from '../../../scene/packet-path.ts';
import type { LabelMark, NodeMark, Picture, Point, SolidMark } from '../../../scene/picture.ts';
import { solidTextAt } from '../../../scene/solid-shapes.ts';
import { whileStanding } from '../../../scene/standing.ts';

/** The longest time between two layouts, in ms. A count may have changed, or marks may have moved under a label. */
const relayoutMs = 150;

/** The place in the scene that a text belongs to. */
interface Anchor {
  readonly key: string;
  readonly at: Point;
  /** A change in these needs a new layout. */
  readonly words: unknown;
}

const nodeAnchor = whileStanding((node: NodeMark): Anchor => {
  const { id, x, z, role, inlay, caption, badge, selected, carries } = node;
  return { key: `node/${id}`, at: { x, y: 0, z }, words: [role, inlay, caption, badge, selected, carries?.text] };
});

const labelAnchor = whileStanding(({ id, at, text, role, badge }: LabelMark): Anchor => ({
  key: `label/${id}`,
  at,
  words: [text.replace(/\d/g, ''), role, badge],
}));

const solidAnchor = whileStanding((solid: SolidMark): Anchor => ({
  key: `solid/${solid.id}`,
  at: solidTextAt(solid) ?? { y: 0, ...solid },
  words: solid.text,
}));

export const anchorsOf = ({ nodes, labels, solids, packets }: Picture): Anchor[] => [
  ...nodes.filter(isThere).map(nodeAnchor),
  ...labels.map(labelAnchor),
  ...solids.filter((solid) => solid.text && isThere(solid)).map(solidAnchor),
  ...packets.map((packet) => ({
    key: `packet/${packet.id}`,
    at: packetPoint(packet),
    words: [packet.label, packet.role, packet.lost === undefined],
  })),
];

/** The same camera, measured in multiples of `unit` px. */
function inUnits(camera: Camera, unit: number): Camera {
  if (unit === 1) return camera;
  const { width, height, inset } = camera.frame;
  return {
    ...camera,
    scale: camera.scale / unit,
    frame: {
      width: width / unit,
      height: height / unit,
      inset: { top: inset.top / unit, right: inset.right / unit, bottom: inset.bottom / unit, left: inset.left / unit },
    },
    project(point) {
      const { x, y, depth, scale } = camera.project(point);
      return { x: x / unit, y: y / unit, depth, scale: scale / unit };
    },
  };
}

/** In a close-up, nodes extend past the stage, and half of “12” would read as a different number. */
export const isWhole = ({ kind, left, top, right, bottom }: LaidText, { frame }: Camera): boolean =>
  kind === 'block' || (left >= 0 && top >= 0 && right <= frame.width && bottom <= frame.height);

interface Layout {
  /** What it depends on besides the anchors. */
  readonly of: unknown;
  readonly atMs: number;
  readonly camera: Camera;
  readonly anchors: readonly Anchor[];
  readonly texts: readonly LaidText[];
  /** The index of each text's anchor. */
  readonly holders: readonly number[];
}

/** Moves a text with its anchor, at a distance that scales with the picture. */
export function carried(text: LaidText, from: Projected, to: Projected): LaidText {
  const zoom = to.scale / from.scale;
  if (zoom === 1 && from.x === to.x && from.y === to.y) return text;
  const move = ({ x, y }: Spot): Spot => ({ x: to.x + (x - from.x) * zoom, y: to.y + (y - from.y) * zoom });
  const { x, y } = move(text);
  const { kind, size, leader } = text;
  return {
    ...text,
    ...boxAround(x, y, text.right - text.left, text.bottom - text.top),
    x,
    y,
    size: kind === 'block' ? Math.round(size * zoom * 10) / 10 : size,
    leader: leader && { from: move(leader.from), to: move(leader.to) },
  };
}

/** The texts of a layout at the anchors' new places. Null if words have changed, or a packet's label runs into something. */
function carriedAlong(
  layout: Layout,
  anchors: readonly Anchor[],
  camera: Camera,
  unit: number,
): readonly LaidText[] | null {
  const before = layout.anchors;
  const isAlike = ({ key, words }: Anchor, at: number): boolean =>
    key === before[at]!.key && isSame(words, before[at]!.words);
  if (anchors.length !== before.length || !anchors.every(isAlike)) return null;
  const then = inUnits(layout.camera, unit);
  const view = inUnits(camera, unit);
  const texts = layout.texts.map((text, at) => {
    const from = before[layout.holders[at]!];
    const to = anchors[layout.holders[at]!];
    const stands = !from || !to || (from === to && camera === layout.camera);
    return stands ? text : carried(text, then.project(from.at), view.project(to.at));
  });
  if (texts.every((text, at) => text === layout.texts[at])) return layout.texts;
  const isFree = (text: LaidText): boolean =>
    isWhole(text, view) && texts.every((other) => other === text || !overlaps(text, other));
  return texts.every((text) => !text.key.startsWith('packet/') || isFree(text))
    ? texts.filter((text) => isWhole(text, view))
    : null;
}

/** Adds the values on packets. They move every frame, so only the values that a packet flies over make way for them. */
function withPacketValues(placed: readonly LaidText[], picture: Picture, camera: Camera, view: Camera) {
  let texts = placed;
  for (const packet of picture.packets) {
    if (!packet.text || packet.lost !== undefined) continue;
    const solid = packetSolids(packet, camera)[0]!;
    const box = solidBox(view, solid);
    if (picture.nodes.some((node) => node.z + 0.6 > solid.z && overlaps(box, nodeBox(view, node), -8))) continue;
    texts = texts.filter((text) => text.kind !== 'digit' || !overlaps(text, box, -5));
    texts = [...texts, ...solidTexts(view, [solid], texts).filter((text) => isWhole(text, view))];
  }
  return texts;
}

export interface Scene {
  readonly picture: Picture;
  readonly camera: Camera;
}

/** Decides which of the laid-out texts the reader sees during playback. */
export interface Hold {
  /** Whether the texts will change with time alone. */
  readonly isWaiting: boolean;
  /** The texts to show in place of those that were laid out. Without `plays`, they are the same. */
  next(laid: readonly LaidText[], scene: Scene, nowMs: number, plays: boolean): readonly LaidText[];
}

/** During a swing, labels are laid out for the camera without it, and then carried to their places. */
export interface Swung {
  readonly camera: Camera;
  carry(texts: readonly LaidText[], picture: Picture, from: Camera, to: Camera): readonly LaidText[];
}

interface Look {
  /** Text scale factor, above 1 for readers who use larger text. */
  readonly unit: number;
  /** On phones, captions get only the room that is left over. */
  readonly badgesOnly: boolean;
  /** Whether the picture is animating. */
  readonly moving: boolean;
  /** Whether playback alone has led to this frame, and not a seek, a new step or an action. */
  readonly plays?: boolean;
}

/**
 * Places the labels over the picture. They keep their positions while it moves. A still picture looks the same however
 * the reader got there.
 */
export class TextPlacement {
  #memory: LabelMemory | undefined;
  #moved = false;
  #last: Layout | null = null;

  /** The number of complete layouts so far. Frames in between only move labels. */
  layouts = 0;
  /** Its code loads after the first paint. */
  hold: Hold | undefined;

  place(picture: Picture, camera: Camera, look: Look, nowMs: number, swung?: Swung): readonly LaidText[] {
    const usual = swung?.camera ?? camera;
    const view = inUnits(usual, look.unit);
    const seen = inUnits(camera, look.unit);
    const { plays = false, ...rest } = look;
    const laid = this.#placed(picture, view, rest, nowMs, usual);
    const texts = this.hold?.next(laid, { picture, camera: view }, nowMs, plays) ?? laid;
    return withPacketValues(swung?.carry(texts, picture, view, seen) ?? texts, picture, camera, seen);
  }

  #placed(picture: Picture, view: Camera, look: Look, nowMs: number, camera: Camera): readonly LaidText[] {
    const worded = { ...picture, packets: labelledPackets(picture, view) };
    const anchors = anchorsOf(worded);
    // The names on a ring have no anchors, since it may have thousands of arcs.
    const of = [look, picture.rings, picture.rings.length > 0 && camera];
    const last = this.#last;
    const isRecent = last && look.moving && nowMs - last.atMs < relayoutMs && isSame(last.of, of);
    const kept = isRecent && carriedAlong(last, anchors, camera, look.unit);
    if (kept) return kept;
    this.layouts += 1;
    const texts = this.#layOut(look.moving ? worded : picture, view, look, nowMs);
    const indices = new Map(anchors.map(({ key }, at) => [key, at]));
    // A value on top of a node is not among the picture's solids.
    const holders = texts.map(({ key, id }) => indices.get(key) ?? indices.get(`node/${id}`) ?? -1);
    this.#last = { of, atMs: nowMs, camera, anchors, texts, holders };
    return texts;
  }

  #layOut(picture: Picture, view: Camera, { badgesOnly, moving }: Look, nowMs: number): readonly LaidText[] {
    const previous = moving || this.#moved ? this.#memory : undefined;
    const { texts, memory } = layoutLabels(picture, view, {
      badgesOnly,
      nowMs,
      // In a still picture, no later frame would place a waiting label.
      waits: moving,
      ...(previous && { previous }),
    });
    this.#memory = memory;
    this.#moved = moving;
    return texts.filter((text) => isWhole(text, view));
  }
}
