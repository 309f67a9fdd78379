/** A time axis measured in network hops, on which long silences are folded away. */
import type { Interval } from './recording.ts';

/** In hops: the shortest silence that is folded, how much of it stays on each side, and the width of the fold. */
const usual = { minSilence: 10, margin: 0.75 };
const foldWidth = 0.15;

/** Maps a value through matching lists of ascending knots. Outside them, it continues with the given slope. */
function interpolate(from: readonly number[], to: readonly number[], slope: number, value: number): number {
  let low = 0;
  let high = from.length - 1;
  while (low < high) {
    const middle = (low + high + 1) >> 1;
    if (from[middle]! <= value) low = middle;
    else high = middle - 1;
  }
  const isInside = value > from[0]! && low + 1 < from.length;
  const rate = isInside ? (to[low + 1]! - to[low]!) / (from[low + 1]! - from[low]!) : slope;
  return to[low]! + (value - from[low]!) * rate;
}

export class FoldedTime {
  readonly hopUs: number;
  readonly folds: Interval[] = [];
  readonly #times: number[];
  readonly #positions = [0];

  /** @param busy - Intervals that must not be folded. The first and last mark the ends of the axis. */
  constructor(busy: readonly Interval[], hopUs: number, { minSilence, margin } = usual) {
    this.hopUs = hopUs;
    const sorted = [...busy].sort((a, b) => a.fromUs - b.fromUs);
    let quietFromUs = sorted[0]?.fromUs ?? 0;
    this.#times = [quietFromUs];
    for (const { fromUs, untilUs } of sorted) {
      if (fromUs - quietFromUs > minSilence * hopUs) this.#fold(quietFromUs + margin * hopUs, fromUs - margin * hopUs);
      quietFromUs = Math.max(quietFromUs, untilUs);
    }
  }

  #fold(fromUs: number, untilUs: number): void {
    const position = this.positionOf(fromUs);
    this.folds.push({ fromUs, untilUs });
    this.#times.push(fromUs, untilUs);
    this.#positions.push(position, position + foldWidth);
  }

  positionOf(timeUs: number): number {
    return interpolate(this.#times, this.#positions, 1 / this.hopUs, timeUs);
  }

  timeAt(position: number): number {
    return interpolate(this.#positions, this.#times, this.hopUs, position);
  }
}
