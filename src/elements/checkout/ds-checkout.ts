import type { ProtocolConfig, ProtocolState } from '../../models/protocol/state.ts';
import { setting } from '../../story/settings/settings.ts';
import { DsDiagram } from '../base/diagram.ts';
import { define } from '../base/page/define.ts';
import { concept } from './checkout.concept.ts';
import { own } from './checkout.settings.ts';

/**
 * A shop charges a card at a bank and holds a mug in stock, without a shared transaction. Its scenarios show what can go
 * wrong (`dual-write`, `two-generals`, `double-charge`) and the usual cures (`idempotency-key`, `outbox`, `saga`). It also
 * has the [pictures and layers of every protocol](../your-own-protocol.md#pictures-hiding-and-following).
 *
 * @summary Idempotency keys, the outbox and sagas, in one order.
 * @tag ds-checkout
 */
export class DsCheckout extends DsDiagram<ProtocolConfig, ProtocolState> {
  protected override readonly concept = concept;
  /** How often the shop repeats a request that has had no reply for 500 ms. The default scenario sets it to 5. */
  @setting(own) retries!: number;
  /** What the idempotency key of a charge identifies. The bank charges each key only once. The default scenario uses `order`. */
  @setting(own) key!: string;
  /** Where the shop notes what is left to do for an order. Only the `outbox` survives a crash. */
  @setting(own) keepNote!: string;
  /** Whether the shop releases a held mug when the card is declined. */
  @setting(own) onFailure!: string;
  /** One-way latency of each message. */
  @setting(own) latency!: number;
  /** Maximum random delay added to the latency, uniformly distributed. */
  @setting(own) jitter!: number;
  /** Fraction of messages that are lost. */
  @setting(own) loss!: number;
  /** Fraction of messages that arrive twice. */
  @setting(own) duplicates!: number;
  /** Delivers the messages of each link in the order in which they were sent. */
  @setting(own) fifo!: boolean;
}

declare global {
  interface HTMLElementTagNameMap {
    'ds-checkout': DsCheckout;
  }
}

define('ds-checkout', DsCheckout);
