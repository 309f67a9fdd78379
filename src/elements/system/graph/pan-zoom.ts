/** The part of a large picture that is in view. It starts at a readable size, at the clients. */
import { chartPose, chartSize, FORESHORTENING, freeSize, zoomToFit } from '../../../scene/chart-view.ts';
import type { Spot } from '../../../scene/graph/graph.ts';
import type { Floor, Picture } from '../../../scene/picture.ts';
import type { Frame, Pose } from '../../../scene/view.ts';
import type { Viewport, ViewportHost } from '../../base/stage/index.ts';
import { listenForGestures } from './gestures.ts';
import { Toolbar } from './toolbar.ts';

const MAX_ZOOM = 3;
/** A revealed node is at least this far from the edge, px. */
const MARGIN = 70;

const clamp = (value: number, limit: number): number => Math.max(-limit, Math.min(limit, value));

export class PanZoom implements Viewport {
  readonly #host: ViewportHost;
  readonly #toolbar: Toolbar;
  readonly #listeners = new AbortController();
  #shown: { readonly picture: Picture; readonly frame: Frame } | undefined;
  #layout = '';
  #subject: string | undefined;
  /** Undefined until the reader zooms. */
  #chosenZoom: number | undefined;
  #zoom = 1;
  #fit = 1;
  #pan: Spot = { x: 0, y: 0 };
  /** How far the picture can be panned each way from the centre, px. */
  range: Spot = { x: 0, y: 0 };
  /** False while the picture fits, when gestures and keys are left to the page and the other tools. */
  isActive = false;

  constructor(host: ViewportHost) {
    this.#host = host;
    this.#toolbar = new Toolbar(host, this);
    listenForGestures(host.stage, this, this.#listeners.signal);
  }

  pose(picture: Picture, frame: Frame, unit: number, subject: string | undefined): Pose {
    const { plate, nodes } = picture;
    const [size, room] = [chartSize(plate), freeSize(frame)];
    const layout = JSON.stringify([plate, room.width]);
    const isNew = layout !== this.#layout;
    if (isNew) [this.#layout, this.#chosenZoom, this.#pan] = [layout, undefined, { x: 0, y: 0 }];
    this.#shown = { picture, frame };
    this.#fit = zoomToFit(plate, frame);
    this.#zoom = this.#chosenZoom ?? Math.max(unit, this.#fit);
    const excess = (side: 'width' | 'height'): number =>
      Math.max(0, Math.floor((size[side] * this.#zoom - room[side]) / 2));
    this.range = { x: excess('width'), y: excess('height') };
    if (isNew || subject !== this.#subject)
      this.#bringIntoView(
        nodes.find(({ id }) => id === subject) ?? (isNew ? nodes.find(({ role }) => role === 'client') : undefined),
      );
    this.#subject = subject;
    this.#pan = { x: clamp(this.#pan.x, this.range.x), y: clamp(this.#pan.y, this.range.y) };
    this.isActive = this.range.x + this.range.y > 0 || this.#chosenZoom !== undefined;
    this.#toolbar.update(frame);
    return chartPose(plate, frame, this.#zoom, this.#pan);
  }

  /** Moves the picture, in px. */
  panBy(x: number, y: number): void {
    this.#pan = { x: this.#pan.x + x, y: this.#pan.y + y };
    this.#host.repaint();
  }

  /** @param around - The point of the stage that stays in place; its centre when absent. */
  zoomBy(factor: number, around?: Spot): void {
    if (!this.#shown) return;
    const { frame } = this.#shown;
    const { width, height } = freeSize(frame);
    const x = around ? around.x - frame.inset.left - width / 2 : 0;
    const y = around ? around.y - frame.inset.top - height / 2 : 0;
    const zoom = Math.max(this.#fit, Math.min(MAX_ZOOM, this.#zoom * factor));
    const growth = zoom / this.#zoom - 1;
    this.#zoom = this.#chosenZoom = zoom;
    this.panBy((this.#pan.x - x) * growth, (this.#pan.y - y) * growth);
  }

  reveal(id: string): void {
    this.#bringIntoView(this.#shown?.picture.nodes.find((node) => node.id === id));
    this.#host.repaint();
  }

  dispose(): void {
    this.#listeners.abort();
    this.#toolbar.dispose();
  }

  #bringIntoView(node: Floor | undefined): void {
    if (!node || !this.#shown) return;
    const { width, height } = freeSize(this.#shown.frame);
    const scale = (this.#shown.picture.plate.scale ?? 1) * this.#zoom;
    const nearest = (pan: number, offset: number, room: number): number =>
      clamp(pan + offset, Math.max(0, room / 2 - MARGIN * this.#zoom)) - offset;
    this.#pan = {
      x: nearest(this.#pan.x, node.x * scale, width),
      y: nearest(this.#pan.y, node.z * scale * FORESHORTENING, height),
    };
  }
}
