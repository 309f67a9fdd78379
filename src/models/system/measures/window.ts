/** Counter deltas over the last few seconds. */
import type { Histogram } from './latencies.ts';
import type { Meter, Traffic } from './meters.ts';
import { meterAt } from './meters.ts';
import type { LinkCounters, PartCounters } from './monitor.ts';
import type { Outcomes, SystemState } from '../state.ts';

/** Rates cover the last 2 s. Means, and ratios in sparse traffic, cover all marks (10 s). */
const recentUs = 2_000_000;

export const share = (part: number, whole: number): number | null => (whole > 0 ? part / whole : null);

export const sumOf = <Item>(items: readonly Item[], valueOf: (item: Item) => number): number =>
  items.reduce((sum, item) => sum + valueOf(item), 0);

/** The first item with the highest positive score. */
export function highest<Item>(items: Iterable<Item>, scoreOf: (item: Item) => number): Item | undefined {
  let best: Item | undefined;
  let most = 0;
  for (const item of items) {
    const score = scoreOf(item);
    if (score > most) {
      best = item;
      most = score;
    }
  }
  return best;
}

/** The time from the oldest mark within `withinUs` until now. Valid until the state changes. */
export class TimeWindow {
  readonly state: SystemState;
  readonly nowUs: number;
  readonly lengthUs: number;
  readonly #mark: number;
  readonly #meters: Meter[] = [];
  #long: TimeWindow | undefined;

  constructor(state: SystemState, nowUs: number, withinUs = recentUs) {
    this.state = state;
    this.nowUs = nowUs;
    this.#mark = Math.max(
      0,
      state.marks.findIndex(({ atUs }) => atUs >= nowUs - withinUs),
    );
    this.lengthUs = nowUs - state.marks[this.#mark]!.atUs;
  }

  /** The last 10 s. */
  get long(): TimeWindow {
    return (this.#long ??= new TimeWindow(this.state, this.nowUs, Infinity));
  }

  perSecond(count: number): number | null {
    return share(count, this.lengthUs / 1_000_000);
  }

  meter(at: number, name: keyof Meter): number {
    const now = (this.#meters[at] ??= meterAt(this.state.nodes[at]!, this.nowUs));
    return now[name] - this.state.marks[this.#mark]!.meters[at]![name];
  }

  traffic(at: number, name: keyof Traffic): number {
    return this.state.links[at]!.traffic[name] - this.state.marks[this.#mark]!.traffics[at]![name];
  }

  outcome(name: keyof Outcomes): number {
    return this.state.outcomes[name] - this.state.marks[this.#mark]!.outcomes[name];
  }

  part(at: number, name: keyof PartCounters): number {
    const { parts, history } = this.state.monitor;
    return parts[at]![name] - history[this.#mark]!.parts[at]![name];
  }

  link(at: number, name: keyof LinkCounters): number {
    const { links, history } = this.state.monitor;
    return links[at]![name] - history[this.#mark]!.links[at]![name];
  }

  /** The response times of a part. */
  latencies(at: number): readonly Histogram[] {
    const { monitor } = this.state;
    return [...monitor.history.slice(this.#mark + 1), monitor].map(({ latencies }) => latencies[at]!);
  }

  /** The slowest successful response of a part, µs. */
  slowestUs(at: number): number {
    const { monitor } = this.state;
    return Math.max(...[...monitor.history.slice(this.#mark + 1), monitor].map(({ slowestUs }) => slowestUs[at]!));
  }
}
