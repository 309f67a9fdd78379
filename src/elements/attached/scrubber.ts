/** Makes a drawn time axis work as a slider, for pointers, keys and screen readers. */
import { html } from 'lit';
import type { TemplateResult } from 'lit';
import { createRef, ref } from 'lit/directives/ref.js';
import { formatTime } from '../../story/text/format.ts';
import type { Translate } from '../../story/text/strings.ts';
import type { Source } from './source.ts';

export interface TimeAxis {
  /** The area of the drawing that can be dragged. */
  readonly box: { readonly x: number; readonly y: number; readonly width: number; readonly height: number };
  /** Time runs downwards. Keep the box narrow: a finger cannot scroll the page there. */
  readonly vertical?: boolean;
  /** Maps an x coordinate in the drawing to a time, or a y coordinate if the axis is vertical. */
  readonly timeAt: (position: number) => number;
  /** The earliest time to seek to, if it is not 0. */
  readonly startMs?: number;
  /** How far an arrow key seeks. */
  readonly stepMs: number;
}

/** Screen readers speak each new value, so report at most one per second during playback. */
const reportEveryMs = 1000;

/** How many steps a key moves forward. In a list, or where time runs downwards, the keys that point up move back. */
export function stepsOf(key: string, runsDown = false): number | undefined {
  const up = runsDown ? -1 : 1;
  const vertical = { ArrowUp: up, ArrowDown: -up, PageUp: 10 * up, PageDown: -10 * up };
  return { ...vertical, ArrowRight: 1, ArrowLeft: -1, Home: -Infinity, End: Infinity }[key];
}

export class Scrubber {
  readonly #area = createRef<HTMLElement>();
  readonly #input = createRef<HTMLInputElement>();
  readonly #released: () => void;
  #sources: readonly Source[] = [];
  #axis: TimeAxis | undefined;
  #placed = '';
  #reportedAt = -Infinity;
  /** Diagrams that were playing when the drag began. Null when there is no drag. */
  #held: readonly Source[] | null = null;

  constructor(released: () => void) {
    this.#released = released;
  }

  get dragging(): boolean {
    return this.#held !== null;
  }

  render(text: Translate): TemplateResult {
    return html`<div
      class="scrubber"
      part="scrubber"
      hidden
      ${ref(this.#area)}
      @pointerdown=${this.#onDown}
      @pointermove=${this.#drag}
      @pointerup=${this.#drag}
      @lostpointercapture=${this.#onRelease}
    >
      <input
        type="range"
        step="any"
        aria-label=${text('attached.time')}
        ${ref(this.#input)}
        @input=${this.#onInput}
        @keydown=${this.#onKey}
      />
    </div>`;
  }

  /** @param zoom - CSS px per unit of the drawing. */
  update(sources: readonly Source[], axis: TimeAxis | undefined, zoom: number, text: Translate): void {
    this.#sources = sources;
    this.#axis = axis;
    const area = this.#area.value!;
    const [first] = sources;
    area.toggleAttribute('hidden', !axis || !first);
    if (!axis || !first) return;
    const { x, y, width, height } = axis.box;
    const [left, top, wide, high] = [x, y, width, height].map((length) => `${length * zoom}px`);
    const placed = [left, top, wide, high].join();
    if (placed !== this.#placed)
      Object.assign(area.style, { left, top, width: wide, height: high, touchAction: axis.vertical ? 'none' : '' });
    this.#placed = placed;
    if (first.parts.view.playing && performance.now() - this.#reportedAt < reportEveryMs) return;
    this.#reportedAt = performance.now();
    const input = this.#input.value!;
    const endMs = this.#endMs;
    input.min = String(axis.startMs ?? 0);
    input.max = String(endMs);
    input.value = String(first.nowMs);
    const [time = '', end = ''] = [first.nowMs, endMs].map((ms) => formatTime(ms, text.tag, endMs));
    input.setAttribute('aria-valuetext', text('attached.time.of', { time, end }));
  }

  get #endMs(): number {
    return Math.max(...this.#sources.map(({ endMs }) => endMs));
  }

  #seek(ms: number): void {
    const time = Math.max(this.#axis?.startMs ?? 0, Math.min(this.#endMs, ms));
    this.#reportedAt = -Infinity;
    for (const { parts, nowMs } of this.#sources) if (time !== nowMs) parts.view.seek(time);
  }

  readonly #onDown = (event: PointerEvent): void => {
    if (event.button !== 0) return;
    event.preventDefault();
    event.stopPropagation();
    this.#area.value!.setPointerCapture(event.pointerId);
    // A finger may be about to scroll the page, so wait until it moves along the axis or lifts.
    if (event.pointerType !== 'touch') this.#drag(event);
  };

  readonly #drag = (event: PointerEvent): void => {
    const area = this.#area.value!;
    if (!this.#axis || !area.hasPointerCapture(event.pointerId)) return;
    const { box, vertical, timeAt } = this.#axis;
    if (!this.#held) {
      if (event.type === 'pointermove' && !vertical && Math.abs(event.movementY) >= Math.abs(event.movementX)) return;
      this.#held = this.#sources.filter(({ parts }) => parts.view.playing);
      for (const { parts } of this.#held) parts.view.pause();
      area.classList.add('pointed');
      this.#input.value!.focus({ preventScroll: true });
    }
    const { left, top, width, height } = area.getBoundingClientRect();
    const position = vertical
      ? box.y + ((event.clientY - top) / height) * box.height
      : box.x + ((event.clientX - left) / width) * box.width;
    this.#seek(timeAt(position));
  };

  readonly #onRelease = (): void => {
    for (const { parts, nowMs } of this.#held ?? []) if (nowMs < parts.session.playhead.durationMs) parts.view.play();
    this.#held = null;
    this.#released();
  };

  readonly #onInput = (): void => this.#seek(Number(this.#input.value!.value));

  readonly #onKey = (event: KeyboardEvent): void => {
    this.#area.value!.classList.remove('pointed');
    const [first] = this.#sources;
    if (!first || !this.#axis || event.altKey || event.ctrlKey || event.metaKey) return;
    const steps = stepsOf(event.key, this.#axis.vertical);
    if (steps !== undefined) this.#seek(first.nowMs + steps * this.#axis.stepMs);
    else if (event.key === 'k' || event.key === ' ') {
      const command = first.parts.view.playing ? 'pause' : 'play';
      for (const { parts } of this.#sources) parts.view[command]();
    } else return;
    event.preventDefault();
    event.stopPropagation();
  };
}
