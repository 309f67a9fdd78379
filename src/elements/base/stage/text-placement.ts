/** Positions the labels over a picture from frame to frame. */
import type { Camera, Projected } from '../../../scene/camera.ts';
import { isSame, steadyPartOf } from '../../../scene/is-same.ts';
import { boxAround, nodeBox, overlaps, solidBox } from '../../../scene/layout/boxes.ts';
import { layoutLabels } from '../../../scene/layout/labels.ts';
import type { LabelMemory, LaidText } from '../../../scene/layout/labels.ts';
import { labelledPackets } from '../../../scene/layout/wishes.ts';
import { solidTexts } from '../../../scene/layout/solid-text.ts';
import { packetSolids } from '../../../scene/packet-styles.ts';
import { packetPoint } from '../../../scene/packet-path.ts';
import type { LabelMark, Picture } from '../../../scene/picture.ts';
import type { PlacedText } from './stage-shell.ts';

/** Layout interval in ms while no text moves. A count may have changed, or a label may be waiting to switch sides. */
const relayoutMs = 150;

const withoutCount = (label: LabelMark): LabelMark => ({ ...label, text: label.text.replace(/\d/g, '') });

/** The parts of a picture that have text on them or beside them. */
function writtenOn({ nodes, rings, labels, packets, solids }: Picture): unknown[] {
  return [
    nodes.map(steadyPartOf),
    rings,
    labels.map(withoutCount),
    packets.map(({ id, label, brief, role, lost }) => [id, label, brief, role, lost]),
    solids.filter(({ text }) => text),
  ];
}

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
const isWhole = ({ kind, left, top, right, bottom }: LaidText, { frame }: Camera): boolean =>
  kind === 'block' || (left >= 0 && top >= 0 && right <= frame.width && bottom <= frame.height);

interface Layout {
  readonly of: unknown;
  readonly atMs: number;
  readonly texts: readonly LaidText[];
  /** Where each labelled packet was, by the key of its label. */
  readonly anchors: ReadonlyMap<string, Projected>;
}

/** Moves the labels of packets along with them. Returns null if one would run into another text or off the stage. */
function carriedAlong(layout: Layout, anchors: Layout['anchors'], view: Camera): readonly LaidText[] | null {
  if (!layout.texts.some(({ key }) => anchors.has(key))) return layout.texts;
  const texts = layout.texts.map((text) => {
    const [from, to] = [layout.anchors.get(text.key), anchors.get(text.key)];
    if (!from || !to) return text;
    const [x, y] = [text.x + to.x - from.x, text.y + to.y - from.y];
    return { ...text, ...boxAround(x, y, text.right - text.left, text.bottom - text.top), x, y };
  });
  const isFree = (text: LaidText): boolean =>
    isWhole(text, view) && texts.every((other) => other === text || !overlaps(text, other));
  return texts.every((text) => !anchors.has(text.key) || isFree(text)) ? texts : null;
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

interface Look {
  /** Text scale factor, above 1 for readers who use larger text. */
  readonly unit: number;
  /** On phones, captions get only the room that is left over. */
  readonly badgesOnly: boolean;
  /** Whether the picture is animating. */
  readonly moving: boolean;
}

/**
 * Places the labels over the picture. They keep their positions while it moves. A still picture looks the same however
 * the reader got there.
 */
export class TextPlacement {
  #memory: LabelMemory | undefined;
  #moved = false;
  #last: Layout | null = null;

  /** The number of complete layouts so far. Frames in between only move the labels of packets. */
  layouts = 0;

  place(picture: Picture, camera: Camera, look: Look, nowMs: number): readonly PlacedText[] {
    const view = inUnits(camera, look.unit);
    return withPacketValues(this.#placed(picture, view, look, nowMs, camera), picture, camera, view);
  }

  #placed(picture: Picture, view: Camera, look: Look, nowMs: number, camera: Camera): readonly LaidText[] {
    const packets = labelledPackets(picture, view);
    const worded = { ...picture, packets };
    const of = [camera, look, writtenOn(worded)];
    const anchors = new Map(packets.map((packet) => [`packet/${packet.id}`, view.project(packetPoint(packet))]));
    const last = this.#last;
    const isRecent = last && look.moving && nowMs - last.atMs < relayoutMs && isSame(last.of, of);
    const carried = isRecent && carriedAlong(last, anchors, view);
    if (carried) return carried;
    this.layouts += 1;
    this.#last = { of, anchors, atMs: nowMs, texts: this.#layOut(worded, view, look, nowMs) };
    return this.#last.texts;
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
