/** Finds out which messages a step delivered and sent, from the network's state alone. */
import type { NetworkState } from '../../../../src/models/kernel/network-state.ts';
import type { Step } from './oracle.ts';

export type Message = { readonly from: string; readonly to: string };

export class Deliveries {
  readonly #inFlight = new Map<string, Message>();
  /** The ids of the messages that a frozen node has buffered. They are in flight again before they arrive. */
  readonly #buffered = new Set<string>();

  /** Returns what has changed since the last call. Call it after every step. */
  since(network: NetworkState<Message> | undefined): Pick<Step<unknown, Message>, 'arrived' | 'sent'> {
    const arrived: Message[] = [];
    const sent: Message[] = [];
    if (network === undefined) return { arrived, sent };
    for (const [id, message] of this.#inFlight) {
      if (network.inFlight.has(id)) continue;
      this.#inFlight.delete(id);
      // A buffer can hold thousands of messages, but a step adds only one, at its end.
      if (network.waiting.get(message.to)?.at(-1)?.id === id) this.#buffered.add(id);
      else if (!network.lost.some((each) => each.id === id)) arrived.push(message);
    }
    if (network.inFlight.size === this.#inFlight.size) return { arrived, sent };
    for (const [id, { message }] of network.inFlight) {
      if (this.#inFlight.has(id)) continue;
      this.#inFlight.set(id, message);
      if (!this.#buffered.delete(id)) sent.push(message);
    }
    return { arrived, sent };
  }
}
