/** What the elements of the built-in protocols share. */
import type { ActionsOf } from '../../models/kernel/action-table.ts';
import type { actionTable } from '../../models/protocol/action-table.ts';
import { network } from '../../models/protocol/settings.ts';
import type { ProtocolConfig, ProtocolState } from '../../models/protocol/state.ts';
import type { Readouts } from '../../story/concept.ts';
import { setting } from '../../story/settings/settings.ts';
import { DsDiagram } from '../base/diagram.ts';
import { stepByHandler } from './handlers/stepping.ts';

export { defineBuiltIn } from './own-tags.ts';

export abstract class BuiltInProtocol extends DsDiagram<
  ProtocolConfig,
  ProtocolState,
  Readouts,
  ActionsOf<typeof actionTable>
> {
  /** One-way latency of each message. */
  @setting(network) latency!: number;
  /** Maximum random delay added to the latency, uniformly distributed. */
  @setting(network) jitter!: number;
  /** Fraction of messages that are lost. */
  @setting(network) loss!: number;
  /** Fraction of messages that arrive twice. */
  @setting(network) duplicates!: number;
  /** Delivers the messages of each link in the order in which they were sent. */
  @setting(network) fifo!: boolean;
  #hasConnected = false;

  override connectedCallback(): void {
    // The handlers are worth stepping through if the menu has the rules that they follow.
    if (!this.#hasConnected && this.concept.forProtocol?.rules) stepByHandler(this.engine);
    this.#hasConnected = true;
    super.connectedCallback();
  }
}
