import { setting } from '../../story/settings/settings.ts';
import { define } from '../base/page/define.ts';
import { BuiltInProtocol } from '../protocol/built-in-element.ts';
import { concept } from './checkout.concept.ts';

/**
 * A shop charges a card at a bank and reserves a mug in stock, without a shared transaction. Its scenarios show what can go
 * wrong (`dual-write`, `two-generals`, `double-charge`) and the usual remedies (`idempotency-key`, `outbox`, `saga`). It also
 * has the [pictures and layers of every protocol](../protocol-reference.md#pictures-hiding-and-following).
 *
 * The shop (`n1`) charges the card at the bank (`n2`), and may reserve the mug in stock (`n3`). Unlike the other
 * [built-in protocols](../protocols.md), it has no file that you can copy.
 *
 * The built-in story shows a lost reply and an idempotency key. With `keep-note="outbox"`, it shows a crash of the shop
 * instead, and its switch turns the outbox off.
 *
 * `picture="tries"` shows which requests the bank charged for. It has a row for each of the last two idempotency keys,
 * and requests without a key share one row. Tries are numbered as they reach the bank.
 *
 * ```html
 * <ds-checkout scenario="none" picture="tries" key="order" retries="1" time="1s" paused>
 *   Both orders are sent twice. Only the one without a key is charged twice.
 *   <ds-at time="0s" do="order number=7 key=none; order number=8; drop Bank&gt;Shop count=2"></ds-at>
 * </ds-checkout>
 * ```
 *
 * @summary Idempotency keys, the outbox and sagas, in one order.
 * @tag ds-checkout
 */
export class DsCheckout extends BuiltInProtocol {
  protected override readonly concept = concept;
  /** How often the shop retries a request that has had no reply for 500 ms. The default scenario sets it to 5. */
  @setting(concept.settings) retries!: number;
  /** What the idempotency key of a charge identifies. The bank charges each key only once. The default scenario uses `order`. */
  @setting(concept.settings) key!: string;
  /** Where the shop keeps the messages that it still has to send. Only the `outbox` survives a crash. Without a `scenario`, that value plays the `outbox` figure. */
  @setting(concept.settings) keepNote!: string;
  /** Whether the shop compensates for a declined card by releasing the reserved mug. */
  @setting(concept.settings) onFailure!: string;
}

declare global {
  interface HTMLElementTagNameMap {
    'ds-checkout': DsCheckout;
  }
}

define('ds-checkout', DsCheckout);
