/** The "Find a violation" sheet: a choice of guarantee, the search's progress, and the steps of what it found. */
import { css, html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import type { Snapshot } from '../../../../story/run/snapshot.ts';
import { whyExpected } from '../../../../story/search/captions.ts';
import { defaultRuns, guaranteesOf } from '../../../../story/search/plan.ts';
import type { SearchProgress, SearchResult } from '../../../../story/search/types.ts';
import type { Story } from '../../../../story/story.ts';
import { formatTime } from '../../../../story/text/format.ts';
import { guaranteeTitle } from '../../../../story/text/titles.ts';
import type { Session } from '../../playback/session.ts';
import { adopt } from './adopt-styles.ts';
import type { OwnSheetContent } from './custom-sheet.ts';
import { sheetHead } from './keys.ts';
import type { ViewModel } from '../../view-model.ts';
import { search } from '../../search/search.ts';

export interface Searchable extends HTMLElement {
  readonly engine: {
    readonly session: Session<object, unknown>;
    readonly context: { readonly preferences: { readonly reduced: boolean } };
  };
  restore(snapshot: Snapshot): Promise<boolean>;
}

const styles = css`
  .search p,
  .search ol {
    margin: 0 0 10px;
    overflow-wrap: anywhere;
  }
  .search progress {
    display: block;
    inline-size: 100%;
    margin-block-end: 4px;
    accent-color: var(--_accent);
  }
  .search ol {
    display: grid;
    gap: 6px;
    padding: 0;
    line-height: 1.35;
  }
  .search li {
    display: grid;
    grid-template-columns: 4.2em 1fr;
    gap: 10px;
    align-items: baseline;
  }
  .search .at {
    font-variant-numeric: tabular-nums;
    text-align: end;
    white-space: nowrap;
  }
  .search .unpromised {
    margin-block-start: 12px;
  }
  .search .hazard {
    display: grid;
    gap: 4px;
    justify-items: start;
  }
  .search .failure {
    white-space: pre-line;
  }
`;

/** The progress is drawn this often, in ms, so that rendering does not slow the search. */
const redrawMs = 100;

type Phase =
  | { readonly kind: 'choosing' | 'found' }
  | { readonly kind: 'searching'; readonly guarantees: readonly string[]; progress: SearchProgress }
  | {
      readonly kind: 'none';
      readonly guarantees: readonly string[];
      readonly runs: number;
      readonly last: SearchResult;
    }
  | { readonly kind: 'failed'; readonly reason: string };

export class SearchSheet implements OwnSheetContent {
  readonly #host: Searchable;
  readonly #view: ViewModel;
  readonly #close: () => void;
  #phase: Phase | null = null;
  #work: AbortController | null = null;

  constructor(host: Searchable, view: ViewModel, close: () => void) {
    this.#host = host;
    this.#view = view;
    this.#close = close;
    adopt(host.shadowRoot!, styles);
  }

  get #session(): Session<object, unknown> {
    return this.#host.engine.session;
  }

  closed(): void {
    this.#work?.abort();
    this.#phase = null;
  }

  #show(phase: Phase): void {
    // The focused button is about to be removed.
    const root = this.#host.shadowRoot!;
    if (root.activeElement?.closest('.search'))
      root.querySelector<HTMLElement>('.search')!.focus({ preventScroll: true });
    this.#phase = phase;
    this.#view.requestUpdate();
  }

  /** @param before - The number of runs in earlier searches. This search continues with another seed. */
  async #search(guarantees: readonly string[], before = 0): Promise<void> {
    this.#work?.abort();
    const { signal } = (this.#work = new AbortController());
    const phase: Phase = { kind: 'searching', guarantees, progress: { runs: 0, total: defaultRuns, shrinking: false } };
    this.#show(phase);
    let drawnMs = 0;
    const onProgress = (progress: SearchProgress): void => {
      phase.progress = progress;
      if (!progress.shrinking && performance.now() - drawnMs < redrawMs) return;
      drawnMs = performance.now();
      this.#view.requestUpdate();
    };
    try {
      const options = { seed: 1 + before / defaultRuns, signal, onProgress };
      const last = await search(this.#session, this.#host.localName, options, guarantees);
      const { runs, snapshot } = last;
      if (!snapshot) return this.#show({ kind: 'none', guarantees, runs: before + runs, last });
      await this.#host.restore(snapshot);
      if (signal.aborted) return;
      // Without motion, the diagram stays at the violation and the sheet lists the steps.
      if (this.#host.engine.context.preferences.reduced) return this.#show({ kind: 'found' });
      this.#play();
      const guarantee = this.#named([last.guarantee!]);
      this.#view.answer(this.#view.text('search.found', { guarantee, runs: this.#count(before + runs) }), false);
    } catch (error) {
      if (!signal.aborted)
        this.#show({ kind: 'failed', reason: error instanceof Error ? error.message : String(error) });
    }
  }

  #play(): void {
    this.#close();
    this.#view.seek(0);
    this.#view.play();
  }

  #count(runs: number): string {
    return runs.toLocaleString(this.#view.language);
  }

  #named(guarantees: readonly string[]): string {
    const { text } = this.#view;
    return guarantees.map((name) => text('search.quoted', { name: guaranteeTitle(name) })).join(text.comma);
  }

  #button(label: string, act: () => unknown): TemplateResult {
    return html`<button type="button" class="button" @click=${act}>${label}</button>`;
  }

  get #guarantees(): readonly string[] {
    return guaranteesOf(this.#session.concept, this.#session.settings.values);
  }

  #begin(): Phase {
    const { violation, touched } = this.#session;
    const [only, other] = this.#guarantees;
    if (violation && !touched) return { kind: 'found' };
    if (other !== undefined) return { kind: 'choosing' };
    void this.#search([only!]);
    return this.#phase!;
  }

  /** What the latest search's runs reached. */
  #coverage({ runs, reached, settled }: SearchResult): string[] {
    const { text } = this.#view;
    const total = this.#count(runs);
    return [
      ...(settled === null || settled === runs ? [] : [text('search.settled', { runs: this.#count(settled), total })]),
      ...Object.entries(reached).map(([goal, hits]) =>
        text('search.reached', { goal, runs: this.#count(hits), total }),
      ),
    ];
  }

  #choices(): TemplateResult {
    const why = (name: string): string | null => whyExpected(this.#session.story as Story, name);
    const button = (name: string): TemplateResult => this.#button(guaranteeTitle(name), () => this.#search([name]));
    const promised = this.#guarantees.filter((name) => !why(name));
    const unpromised = this.#guarantees.filter(why);
    return html`<div class="wrap">
        ${promised.map(button)}
        ${promised.length > 1 ? this.#button(this.#view.text('search.any'), () => this.#search(promised)) : nothing}
      </div>
      ${unpromised.length > 0 ? html`<p class="unpromised">${this.#view.text('search.unpromised')}</p>` : nothing}
      ${unpromised.map((name) => html`<p class="hazard">${button(name)} <span class="quiet">${why(name)}</span></p>`)}`;
  }

  /** The status line, and what follows it. */
  #content(phase: Phase): [string, TemplateResult] {
    const { text, language } = this.#view;
    const { violation } = this.#session;
    if (phase.kind === 'searching') {
      const { runs, total, shrinking } = phase.progress;
      const count = text('search.progress', { runs: this.#count(runs), total: this.#count(total) });
      return [
        text(shrinking ? 'search.shrinking' : 'search.searching', { guarantee: this.#named(phase.guarantees) }),
        html`<progress aria-label=${text('ui.search')} aria-valuetext=${count} max=${total} .value=${runs}></progress>
          <p class="quiet" aria-hidden="true">${count}</p>
          <div class="wrap">${this.#button(text('search.cancel'), this.#close)}</div>`,
      ];
    }
    if (phase.kind === 'none')
      return [
        text('search.none', { guarantee: this.#named(phase.guarantees), runs: this.#count(phase.runs) }),
        html`${this.#coverage(phase.last).map((line) => html`<p>${line}</p>`)}
          <div class="wrap">
            ${this.#button(text('search.again'), () => this.#search(phase.guarantees, phase.runs))}
          </div>`,
      ];
    if (phase.kind === 'failed') return [text('search.failed'), html`<p class="failure" lang="en">${phase.reason}</p>`];
    if (phase.kind === 'choosing' || !violation) return [text('search.choose'), this.#choices()];
    const back = (): void => {
      const { savedStory } = this.#session;
      // This button leaves a found run even if a link has made it the story.
      if (savedStory?.recipe.violation && !savedStory.isAuthors) this.#session.savedStory = undefined;
      this.#close();
      this.#view.reset();
    };
    return [
      text('search.steps', { guarantee: this.#named([violation.guarantee]) }),
      html`<ol>
          ${violation.notes?.map(({ fromMs, text: caption }) => html`<li><span class="at quiet">${formatTime(fromMs, language)}</span> <span>${caption}</span></li>`)}
        </ol>
        <div class="wrap">
          ${this.#button(text('search.play'), () => this.#play())}${this.#button(text('search.back'), back)}
          ${this.#guarantees.length > 1 ? this.#button(text('search.again'), () => this.#show({ kind: 'choosing' })) : nothing}
        </div>`,
    ];
  }

  render(): TemplateResult {
    const { text } = this.#view;
    const [status, content] = this.#content((this.#phase ??= this.#begin()));
    return html`<div class="sheet search" role="dialog" aria-label=${text('ui.search')} tabindex="-1">
      ${sheetHead(text('ui.search'), text, this.#close)}
      <p role="status">${status}</p>
      ${content}
    </div>`;
  }
}
