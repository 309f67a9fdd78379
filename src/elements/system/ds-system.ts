import type { SystemConfig } from '../../models/system/config.ts';
import type { SystemState } from '../../models/system/state.ts';
import { DsDiagram } from '../base/diagram.ts';
import { define } from '../base/page/index.ts';
import { setting } from '../base/settings/index.ts';
import { beginAfter, fetchesFor, fetchesIn } from './beginning.ts';
import { settings as own } from './description.ts';
import { concept } from './system.concept.ts';

/**
 * Any system, described in HTML: clients, services, caches, databases, queues and services of others. Every request is simulated.
 *
 * `flow` says who calls whom. `<ds-node>` and `<ds-link>` children say the rest, and a mermaid flowchart in a `<pre>` is read as it is.
 *
 * Actions: `flush` (a cache), `surge` (factor), `scale` (replicas), `set` (name, value: an attribute of a part or of a link),
 * `request` (count), `crash`, `recover`, `freeze`, `thaw`, `slow` (factor), `cut` (a part, a link, a zone or groups), `heal`.
 * Targets: names of parts, replicas such as `api-1`, links such as `api > postgres`, zones, `busiest`, `random`.
 *
 * Verdicts for `expect`: `available` (no request fails), `no-overload`, `p99<500ms`.
 *
 * @summary Your own system, described in HTML.
 * @tag ds-system
 * @slot - Readable text for pages without JavaScript.
 * @slot caption - Text under the diagram.
 * @slot description - Replaces the generated summary.
 * @fires {CustomEvent<ModelEventDetail>} ds-event - Something happened, e.g. `system.flush`; not fired for what a seek passes over.
 * @fires {CustomEvent<ModelEventDetail>} ds-milestone - A part was overloaded or recovered, a cache was flushed, a circuit opened.
 * @csspart base - The whole figure.
 * @csspart canvas - The drawing surface.
 * @csspart controls - Toolbars.
 * @csspart nodes - The layer of node buttons.
 * @csspart node - A node button.
 * @csspart status - The sentence that says what happens now.
 * @csspart table - The data table.
 * @csspart error - Messages about bad input.
 * @cssprop [--ds-client=#4E8CFF] - Colour of clients, services and requests.
 * @cssprop [--ds-follower=#38CDEB] - Colour of databases and responses.
 * @cssprop [--ds-replica=#9A78FF] - Colour of what is in caches.
 * @cssprop [--ds-warn=#FFC95C] - Colour of what is full or overloaded.
 * @cssprop [--ds-fail=#FF5A68] - Colour of failures.
 * @cssstate playing - While the virtual clock advances.
 * @cssstate reduced - While the reader wants less motion.
 * @cssstate fallback - While the flat picture is shown for want of WebGL.
 * @cssstate error - While a message is shown.
 */
export class DsSystem extends DsDiagram<SystemConfig, SystemState> {
  protected override readonly concept = concept;
  /** Who calls whom: `a > b` calls, `;` begins another line, `b, c` one after the other, `b + c` at the same time, `b 90% | c 10%` one of them. */
  @setting(own.flow) flow!: string;
  /** What `<ds-node>`, `<ds-link>` and a flowchart in the element say, as JSON. Write those children instead. */
  @setting(own.parts) parts!: string;
  /** Changes single attributes of parts and links: `clients.retries=0; api>postgres.timeout=1s`. `<ds-slider>` sets it. */
  @setting(own.overrides) overrides!: string;

  /** Its flowchart cannot be read yet. */
  #waits = false;

  override connectedCallback(): void {
    if (this.#waits) return;
    const coming = fetchesFor(this);
    if (!coming) return super.connectedCallback();
    this.#waits = true;
    beginAfter(this, coming, () => {
      this.#waits = false;
      if (this.isConnected) super.connectedCallback();
    });
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ds-system': DsSystem;
  }
}

const coming = typeof document === 'undefined' ? null : fetchesIn(document, 'ds-system');
const defineTag = (): void => define('ds-system', DsSystem);
// The place of a diagram is kept until its tag is defined.
if (coming) coming.then(defineTag, defineTag);
else defineTag();
