import type { Scheduled } from './model.ts';

/** A binary min-heap of events, ordered by time and then sequence number, so that ties are FIFO. */
export class EventQueue {
  readonly #items: Scheduled[];
  /** `pop` leaves a gap at the top. Most events schedule another, which can fill it. */
  #hasGap = false;

  constructor(items: readonly Scheduled[] = []) {
    this.#items = items.slice();
  }

  get size(): number {
    return this.#closed().length;
  }
  peek(): Scheduled | undefined {
    return this.#closed()[0];
  }

  pop(): Scheduled | undefined {
    const top = this.peek();
    this.#hasGap = top !== undefined;
    return top;
  }

  push(item: Scheduled): void {
    if (this.#hasGap) this.#fill(item);
    else this.#rise(item, this.#items.push(item) - 1);
  }

  /** Returns the items, after filling the gap with the last one. */
  #closed(): Scheduled[] {
    const items = this.#items;
    if (!this.#hasGap) return items;
    const last = items.pop()!;
    if (items.length > 0) this.#fill(last);
    this.#hasGap = false;
    return items;
  }

  /** Most items belong near the bottom, so the gap sinks all the way and the item rises from there. */
  #fill(item: Scheduled): void {
    const items = this.#items;
    const end = items.length;
    let at = 0;
    for (let child = 1; child < end; child = 2 * at + 1) {
      // Both children are equally likely to come first, so a branch is mispredicted and makes the kernel 16% slower.
      if (child + 1 < end) child += Number(order(items[child + 1]!, items[child]!) < 0);
      items[at] = items[child]!;
      at = child;
    }
    this.#hasGap = false;
    this.#rise(item, at);
  }

  /** Moves an item up from a free position to where it belongs. */
  #rise(item: Scheduled, from: number): void {
    const items = this.#items;
    let at = from;
    while (at > 0) {
      const parent = (at - 1) >> 1;
      const above = items[parent]!;
      if (order(item, above) > 0) break;
      items[at] = above;
      at = parent;
    }
    items[at] = item;
  }

  /** Entries are immutable, so a shallow copy is a full snapshot. */
  copy(): EventQueue {
    return new EventQueue(this.#closed());
  }
  /** Returns the events ordered by time and sequence number, for hashing and inspection. */
  sorted(): Scheduled[] {
    return this.#closed().slice().sort(order);
  }
}

function order(a: Scheduled, b: Scheduled): number {
  return a.timeUs - b.timeUs || a.seq - b.seq;
}
