import { css } from 'lit';
import type { ActionsOf } from '../../models/kernel/action-table.ts';
import type { actionTable } from '../../models/system/action-table.ts';
import type { SystemConfig } from '../../models/system/config.ts';
import type { SystemState } from '../../models/system/state.ts';
import type { ReadoutsOf } from '../../story/concept.ts';
import { FOOTER, WIDE } from '../../story/picture/breakpoints.ts';
import { DsDiagram } from '../base/diagram.ts';
import { prepareForLink } from '../base/sharing/saved-runs.ts';
import { define } from '../base/page/define.ts';
import { loadPart } from '../base/page/load-part.ts';
import { retryLater } from '../base/page/retry-chance.ts';
import { ownSheets } from '../base/ui/controls/custom-sheet.ts';
import { fetchWords } from '../../story/text/languages.ts';
import type { Story } from '../../story/story.ts';
import { setting } from '../../story/settings/settings.ts';
import type { SettingProperties } from '../../story/settings/settings.ts';
import { beginAfter, loadDependenciesFor, loadDependenciesIn } from './dependencies.ts';
import { settings as own } from './description.ts';
import type { ExplainOptions, Explanation } from './explain/index.ts';
import { useImporter } from './lazy-import.ts';
import { concept } from './system.concept.ts';
import type { readouts } from './system.words.ts';

const systemStyles = css`
  /* A low picture of an author's own system gets a lower stage than usual. */
  .root:not(.compact, .unboxed) .stage[style*='--_fitted'] {
    --fitted: calc(var(--_fitted) + var(--_for-cards, 0px) - var(--grown, 0px));
    flex-basis: calc(max(min(var(--usual), var(--fitted)), var(--_content, 0px), 180px) + var(--freed));
  }
  /* The cards bring the room of the readout line with them, so that the diagram is as high as in a narrower column. */
  @container (min-width: ${WIDE}px) {
    .carded .stage {
      --_for-cards: ${FOOTER.middle - FOOTER.wide}px;
    }
  }
`;

/**
 * Simulates every request through your own system of clients, services, caches, databases, queues and third-party APIs.
 *
 * Describe the call graph with `flow`, or with a Mermaid flowchart in a `<pre>` child. Add `<ds-node>` and `<ds-link>`
 * children to configure the parts and their connections.
 *
 * @summary Your own system, described in HTML.
 * @tag ds-system
 * @cssprop --ds-narrow-height - The height to [reserve](../install.md#prevent-layout-shift) while it loads, in a column of up to 460 px.
 * @cssprop --ds-wide-height - The height to reserve in a wider column.
 * @cssprop [--ds-client=#4E8CFF] - Colour of clients, services and requests.
 * @cssprop [--ds-follower=#38CDEB] - Colour of databases and responses.
 * @cssprop [--ds-replica=#9A78FF] - Colour of cache contents.
 * @cssprop [--ds-warn=#FFC95C] - Colour of full or overloaded parts.
 * @cssprop [--ds-fail=#FF5A68] - Colour of failures.
 */
export class DsSystem
  extends DsDiagram<SystemConfig, SystemState, SystemReadouts, SystemActions>
  implements SettingProperties<typeof own>
{
  static override styles = [...DsDiagram.styles, systemStyles];

  protected override readonly concept = concept;
  /**
   * The call graph. `a > b` means that a calls b, and `;` starts another chain. `b, c` calls both in sequence, `b + c`
   * calls them in parallel, and `b 90% | c 10%` picks one. `b x3` has three replicas.
   */
  @setting(own) flow!: string;
  /** The `<ds-node>`, `<ds-link>` and flowchart children, serialized as JSON for saved runs. Write the children instead. */
  @setting(own) parts!: string;
  /** Overrides attributes of parts and links, as in `clients.retries=0; api>postgres.timeout=1s`. `<ds-slider>` sets it. */
  @setting(own) overrides!: string;

  /** True while waiting for the flowchart parser. */
  #waits = false;

  constructor() {
    super();
    ownSheets.set(this, {
      label: 'system.what-if',
      load: async (view, close) => {
        const [{ WhatIf }] = await Promise.all([
          loadPart(() => import('./what-if.ts')),
          fetchWords(view.language, 'what-if', loadPart),
        ]);
        return new WhatIf(view, this, () => this.#story, close);
      },
    });
  }

  get #story(): Story {
    return this.engine.session.story as unknown as Story;
  }

  /**
   * Says what the crash of each part does, and lists the questions that a flowchart leaves open. Resolves to the
   * same data as `ds-elements explain --format json`, and rejects if the description was not fully read. Does not block
   * the page or affect playback.
   */
  async explain(options: ExplainOptions = {}): Promise<Explanation> {
    const [{ explain }] = await Promise.all([loadPart(() => import('./explain/index.ts')), this.ready]);
    await concept.loadDependencies?.(this.settings.values);
    await this.updateComplete;
    return explain(this.#story, options);
  }

  /** Pans the picture and scrolls the page until a part is in view. Resolves to false if no such part is drawn. */
  async reveal(part: string): Promise<boolean> {
    const [{ reveal }] = await Promise.all([loadPart(() => import('./reveal.ts')), this.ready]);
    return (await reveal(this.shadowRoot!, this.idOf(part))) !== null;
  }

  override connectedCallback(): void {
    if (this.#waits) return;
    // Reading a property would start a dormant diagram.
    const coming = loadDependenciesFor(this, this.settings.values);
    if (!coming) return super.connectedCallback();
    this.#waits = true;
    beginAfter(this, coming, () => {
      this.#waits = false;
      if (this.isConnected) super.connectedCallback();
    });
  }
}

export type SystemReadouts = ReadoutsOf<typeof readouts>;
/** The actions by name, with the arguments that `act()` takes for each. */
export type SystemActions = ActionsOf<typeof actionTable>;

declare global {
  interface HTMLElementTagNameMap {
    'ds-system': DsSystem;
  }
}

useImporter(loadPart, retryLater);
const coming = typeof document === 'undefined' ? null : loadDependenciesIn(document, 'ds-system');
const defineTag = (): void => define('ds-system', DsSystem);
// Defer the definition until the parser loads. The diagram's space stays reserved until then.
if (coming) Promise.all([coming, prepareForLink()]).then(defineTag, defineTag);
else defineTag();
