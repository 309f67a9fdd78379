/** The layers over the picture: text, node buttons and hit testing. Uses the same camera as the painters. */
import { SteadyCamera } from '../../../scene/camera.ts';
import type { Camera } from '../../../scene/camera.ts';
import type * as Hits from '../../../scene/hit.ts';
import type { Picture } from '../../../scene/picture.ts';
import { nodeBox, obstacles } from '../../../scene/layout/boxes.ts';
import type { Box } from '../../../scene/layout/boxes.ts';
import type { LaidText } from '../../../scene/layout/labels.ts';
import { labelledPackets } from '../../../scene/layout/label-requests.ts';
import type { Sight } from '../../../story/picture/needed-entries.ts';
import type { Shot } from '../../../scene/view.ts';
import type { SelectionKind } from '../events.ts';
import type { NodePlace } from '../view-model.ts';
import type { Translate } from '../../../story/text/strings.ts';
import { TextPlacement, type Swung } from './text-placement.ts';
import { loadPart } from '../page/load-part.ts';
import { nodeLabel } from '../../../story/text/node-label.ts';
import type { Labels, NodeButtons } from './stage-shell.ts';

interface Words {
  readonly text: Translate;
  nameOf(id: string): string;
}

interface Look {
  /** Phone layout. */
  readonly tall: boolean;
  /** Text scale factor. */
  readonly unit: number;
}

interface Motion {
  /** Whether playback alone has led to the shot. */
  readonly plays?: boolean;
  readonly swung?: Swung | undefined;
}

export class Overlay {
  readonly #type: Labels;
  readonly #nodes: NodeButtons;
  readonly #texts = new TextPlacement();
  #camera: Camera | null = null;
  readonly #steady = new SteadyCamera();
  #places: readonly NodePlace[] = [];
  #picture: Picture | null = null;
  #shown: { readonly texts: readonly LaidText[]; readonly unit: number } | undefined;
  /** Loaded after the first render. Hit tests find nothing until then. */
  #find: Pick<typeof Hits, 'hitTest' | 'spotOf'> | null = null;
  #asked = false;

  constructor(type: Labels, nodes: NodeButtons) {
    this.#type = type;
    this.#nodes = nodes;
    this.ask();
  }

  /** Loads the code that tests hits and holds labels, unless it is loaded or loading. */
  ask(): void {
    if (this.#asked) return;
    this.#asked = true;
    loadPart(() => import('./motion.ts')).then(
      (moving) => {
        this.#find = moving;
        this.#texts.hold = new moving.LabelHold();
      },
      () => {
        this.#asked = false;
      },
    );
  }

  /** Lays out a shot's labels without showing them. The first time, most of the work is compiling the code. */
  place(shot: Shot, { tall, unit }: Look, now: number, { plays = false, swung }: Motion = {}): readonly LaidText[] {
    const options = { unit, badgesOnly: tall, moving: shot.isMoving === true, plays };
    return this.#texts.place(shot.picture, this.#steady.of(shot), options, now, swung);
  }

  show(shot: Shot, words: Words, look: Look, now: number, motion: Motion): void {
    const { picture } = shot;
    const before = this.#camera;
    this.#camera = this.#steady.of(shot);
    this.#picture = picture;
    const { layouts } = this.#texts;
    this.#shown = { texts: this.place(shot, look, now, motion), unit: look.unit };
    this.#type.update(this.#shown.texts, look.unit, shot.colours);
    // The buttons depend on the same marks as the labels. In a moving picture, they may lag by one layout.
    if (layouts === this.#texts.layouts && this.#camera === before) return;
    this.#places = placesOf(picture, this.#camera, words);
    this.#nodes.update(this.#places);
  }

  get sight(): Sight | undefined {
    const picture = this.#picture;
    if (!picture || !this.#camera || !this.#shown) return undefined;
    return { picture, texts: this.#shown.texts, labelled: labelledPackets(picture, this.#camera) };
  }

  /** Whether a label will appear or disappear even if the picture stands still. */
  get isWaiting(): boolean {
    return this.#texts.hold?.isWaiting === true;
  }

  /** Returns the item under a point on the stage. */
  pick(x: number, y: number, mayAct: boolean): Hits.Picked | null {
    const options = { ...this.#shown, mayAct };
    return (this.#camera && this.#picture && this.#find?.hitTest(this.#picture, this.#camera, x, y, options)) ?? null;
  }

  /** Where the nodes and the other standing objects are drawn on the stage. */
  get bodies(): readonly Box[] {
    return this.#camera && this.#picture ? obstacles(this.#picture, this.#camera) : [];
  }

  /** Where a message, entry or link is drawn on the stage. */
  spotOf(kind: SelectionKind, id: string): { readonly x: number; readonly y: number } | null {
    return (this.#camera && this.#picture && this.#find?.spotOf(this.#picture, this.#camera, kind, id)) ?? null;
  }

  /** Where every node is drawn on the stage. */
  get places(): readonly NodePlace[] {
    return this.#places;
  }

  /** Ids of the drawn items of one kind. */
  drawn(kind: SelectionKind): readonly string[] {
    return this.#picture ? drawnOf(this.#picture, kind) : [];
  }

  /** Removes the labels until the next `show`. The buttons stay. */
  eraseLabels(): void {
    this.#type.update([]);
  }

  dispose(): void {
    this.eraseLabels();
    this.#nodes.update([]);
  }
}

/** In drawing order. Excludes nodes, which have their own buttons. */
function drawnOf({ packets, links, solids, paints }: Picture, kind: SelectionKind): string[] {
  if (kind === 'message') return packets.map(({ id }) => id);
  if (kind === 'link')
    return [...links.map(({ id }) => id), ...paints.flatMap((paint) => (paint.form === 'line' && paint.link) || [])];
  return kind === 'entry' ? [...new Set(solids.flatMap(({ entry }) => entry ?? []))] : [];
}

/** The position and button label of every node, in reading order. */
function placesOf(picture: Picture, camera: Camera, host: Words): NodePlace[] {
  return picture.nodes.map((node): NodePlace => {
    const { left, right, top, bottom } = nodeBox(camera, node);
    return {
      id: node.id,
      x: (left + right) / 2,
      y: (top + bottom) / 2,
      // A narrow body, such as a phone, is as easy to hit as a machine.
      width: Math.max(right - left, 1.1 * (node.scale ?? 1) * camera.scale),
      height: bottom - top,
      name: nodeLabel(node, host.nameOf(node.id), host.text),
    };
  });
}
