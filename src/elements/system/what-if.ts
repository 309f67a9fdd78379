/** The "What if…" sheet: the effect of each part's crash, and a button that plays it. */
import { css, html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { fetchWords } from '../../story/languages/index.ts';
import type { Story } from '../../story/story.ts';
import { loadPart } from '../base/page/load-part.ts';
import { adopt } from '../base/ui/controls/adopt-styles.ts';
import { sheetHead } from '../base/ui/controls/keys.ts';
import type { OwnSheetContent } from '../base/ui/controls/custom-sheet.ts';
import type { ViewModel } from '../base/view-model.ts';
import { crashTable } from './explain/crash-table.ts';
import type { Crash, CrashTable } from './explain/crash-table.ts';
import { subjectOf } from './explain/subject.ts';
import { isFullyRead } from './explain/unread.ts';
import { reveal } from './reveal.ts';

const styles = css`
  /* In a diagram that is taller than the window, all of the sheet must still fit on the screen. */
  .what-if.sheet {
    max-block-size: min(100% - 70px, 75vh);
    overscroll-behavior: contain;
    scroll-margin-block: 64px;
  }
  .what-if progress {
    inline-size: 100%;
    accent-color: var(--_accent);
  }
  .what-if .quiet {
    margin: 0 0 8px;
  }
  .what-if ul {
    margin: 0 0 10px;
    padding: 0;
    list-style: none;
  }
  .what-if .crash {
    display: block;
    box-sizing: border-box;
    inline-size: 100%;
    padding: 7px 11px;
    font-weight: 400;
    line-height: 1.35;
    text-align: start;
    white-space: normal;
    overflow-wrap: anywhere;
  }
  .what-if .part {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
    gap: 0 10px;
    font-weight: 620;
  }
  .what-if .single {
    padding-inline-start: 6px;
    border-inline-start: 3px solid var(--_fail);
    font-weight: 550;
  }
`;

export class WhatIf implements OwnSheetContent {
  readonly coversPicture = true;
  readonly #view: ViewModel;
  readonly #root: ShadowRoot;
  readonly #story: () => Story;
  readonly #close: () => void;
  /** Identifies the inputs of the current or pending table. */
  #key = '';
  #table: CrashTable | null = null;
  #progress = 0;
  #isUnread = false;
  #work: AbortController | null = null;
  /** What the open sheet showed at the last render. */
  #shown: string | null = null;

  constructor(view: ViewModel, root: ShadowRoot, story: () => Story, close: () => void) {
    this.#view = view;
    this.#root = root;
    this.#story = story;
    this.#close = close;
    adopt(root, styles);
  }

  closed(): void {
    this.#work?.abort();
    this.#shown = null;
    if (!this.#table) this.#key = '';
  }

  async #measure(story: Story): Promise<void> {
    this.#work?.abort();
    const { signal } = (this.#work = new AbortController());
    const subject = subjectOf(story);
    [this.#table, this.#progress, this.#isUnread] = [null, 0, !isFullyRead(subject)];
    if (this.#isUnread) return;
    const onProgress = (share: number): void => {
      this.#progress = share;
      this.#view.requestUpdate();
    };
    try {
      await fetchWords(story.text.tag, 'what-if', loadPart);
      this.#table = await crashTable(subject, { signal, onProgress });
      this.#view.requestUpdate();
    } catch (error) {
      if (signal.aborted) return;
      this.#close();
      this.#view.missing(error);
    }
  }

  render(): TemplateResult {
    const { text, readonlyMode } = this.#view;
    const story = this.#story();
    const { flow, parts, overrides, scenario, names } = story.recipe.settings;
    const key = JSON.stringify([flow, parts, overrides, scenario, names, story.recipe.seed, text.tag]);
    if (key !== this.#key) void this.#measure(story);
    this.#key = key;
    const table = this.#table;
    const status = table ? 'what-if.play' : this.#isUnread ? 'what-if.unread' : 'what-if.progress';
    // The sheet grows upwards from the controls, possibly out of the window.
    if (status !== this.#shown)
      requestAnimationFrame(() =>
        this.#root.querySelector('.what-if')?.scrollIntoView({ block: 'nearest', behavior: 'instant' }),
      );
    this.#shown = status;
    const title = text('what-if.heading');
    return html`<div class="sheet what-if" role="dialog" aria-label=${title} tabindex="-1">
      ${sheetHead(title, text, this.#close)}
      <p class="quiet" role="status">${table && readonlyMode ? nothing : text(status)}</p>
      ${
        table
          ? html`<ul class="column">
                ${table.crashes.map((crash) => this.#row(crash))}
              </ul>
              <p class="quiet">${table.method}</p>`
          : this.#isUnread
            ? nothing
            : html`<progress aria-label=${text('what-if.progress')} .value=${this.#progress}></progress>`
      }
    </div>`;
  }

  #row(crash: Crash): TemplateResult {
    const { text, readonlyMode } = this.#view;
    const verdict = crash.isSinglePoint ? 'what-if.single-point' : crash.isHiddenByCache && 'what-if.hidden-point';
    const mark = verdict ? html` <span class="single">${text(verdict)}</span>` : nothing;
    const content = html`<span class="part"><span>${crash.name}</span>${mark}</span> ${crash.sentences.join(' ')}`;
    return readonlyMode
      ? html`<li class="crash">${content}</li>`
      : html`<li>
          <button type="button" class="button crash" @click=${() => void this.#play(crash)}>${content}</button>
        </li>`;
  }

  async #play({ part, time }: Crash): Promise<void> {
    const view = this.#view;
    this.#close();
    view.reset();
    view.seek(time);
    view.act('crash', part);
    view.play();
    // The button that had the focus may now be far out of view.
    (await reveal(this.#root, part))?.focus({ preventScroll: true });
  }
}
