/** The "What if…" sheet: the effect of each part's crash, and a button that plays it. */
import { css, html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import type { Case } from '../../models/system/verdicts/failures.ts';
import { extremeReading } from '../../models/system/verdicts/readings.ts';
import { fetchWords } from '../../story/text/languages.ts';
import type { Snapshot } from '../../story/run/snapshot.ts';
import type { Story } from '../../story/story.ts';
import { loadPart } from '../base/page/load-part.ts';
import { adopt } from '../base/ui/controls/adopt-styles.ts';
import { sheetHead } from '../base/ui/controls/keys.ts';
import type { OwnSheetContent } from '../base/ui/controls/custom-sheet.ts';
import type { ViewModel } from '../base/view-model.ts';
import { crashTable } from './explain/crash-table.ts';
import { groupsOf, stated } from './explain/statements.ts';
import type { Group, StatedCrash } from './explain/statements.ts';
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
  .what-if .group {
    margin: 12px 0 6px;
    font-weight: 620;
  }
  .what-if .readings {
    display: flex;
    flex-wrap: wrap;
    gap: 6px;
    margin-block-start: 4px;
  }
  .what-if .readings .button {
    flex: 1 1 auto;
  }
  .what-if .undecided {
    border: 1px dashed color-mix(in srgb, currentcolor 35%, transparent);
    border-radius: 10px;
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

/** One way to read a chart that leaves a crash open, as items of `overrides`. */
interface Reading {
  readonly id: Case;
  readonly overrides: readonly string[];
}

interface Row extends StatedCrash {
  readonly readings: readonly Reading[];
}

/** What the sheet needs from `<ds-system>`. */
interface Host extends HTMLElement {
  overrides: string;
  readonly currentTime: number;
  seek(ms: number): Promise<void>;
  snapshot(): Snapshot;
}

export class WhatIf implements OwnSheetContent {
  readonly coversPicture = true;
  readonly #view: ViewModel;
  readonly #host: Host;
  readonly #root: ShadowRoot;
  readonly #story: () => Story;
  readonly #close: () => void;
  /** Identifies the inputs of the current or pending table. */
  #key = '';
  #table: { readonly rows: readonly Row[]; readonly groups: readonly Group[] } | null = null;
  /** The reading that the diagram plays instead of its own, and the sentence that says so. */
  #assumed: (Reading & { readonly notice: string }) | null = null;
  #progress = 0;
  #isUnread = false;
  #work: AbortController | null = null;
  /** What the open sheet showed at the last render. */
  #shown: string | null = null;

  constructor(view: ViewModel, host: Host, story: () => Story, close: () => void) {
    this.#view = view;
    this.#host = host;
    this.#root = host.shadowRoot!;
    this.#story = story;
    this.#close = close;
    adopt(this.#root, styles);
  }

  /** A reset or a reading step returns to the author's run, which was not written for the reader's assumption. */
  readonly #onSeek = (): void => {
    const host = this.#host;
    if (!this.#assumed || host.snapshot().actions.some(({ by }) => by === 'user')) return;
    const { currentTime } = host;
    this.#assume();
    void host.seek(currentTime);
  };

  closed(): void {
    this.#work?.abort();
    this.#shown = null;
    if (!this.#table) this.#key = '';
  }

  async #measure(story: Story): Promise<void> {
    this.#work?.abort();
    const { signal } = (this.#work = new AbortController());
    const subject = subjectOf(story);
    this.#table = null;
    this.#progress = 0;
    this.#isUnread = !isFullyRead(subject);
    if (this.#isUnread) return;
    const onProgress = (share: number): void => {
      this.#progress = share;
      this.#view.requestUpdate();
    };
    try {
      await fetchWords(story.text.tag, 'what-if', loadPart);
      const { crashes } = await crashTable(subject, { signal, onProgress });
      const rows = crashes.map((measured): Row => {
        const crash = stated(measured, subject);
        const at = subject.config.nodes.findIndex(({ id }) => id === crash.part);
        const readings = (crash.group === 'unknown' ? (['worst', 'best'] as const) : []).flatMap((id) => {
          const overrides = extremeReading(subject, at, id);
          return overrides ? { id, overrides } : [];
        });
        return { ...crash, readings };
      });
      this.#table = { rows, groups: groupsOf(rows, subject) };
      this.#view.requestUpdate();
    } catch (error) {
      if (signal.aborted) return;
      this.#close();
      this.#view.missing(error);
    }
  }

  /** The story without the reader's assumption, which must not pass for the author's answer. */
  #ownStory(): Story {
    const story = this.#story();
    const { settings } = story.recipe;
    const items = String(settings['overrides'] ?? '').split(';');
    // The page may have replaced `overrides` since.
    if (this.#assumed?.overrides.some((own) => !items.some((item) => item.trim() === own))) this.#assumed = null;
    const overrides = items.filter((item) => !this.#assumed?.overrides.includes(item.trim())).join(';');
    return { ...story, recipe: { ...story.recipe, settings: { ...settings, overrides } } };
  }

  #assume(reading?: Reading, name = ''): void {
    this.#host.removeEventListener('ds-seek', this.#onSeek);
    if (!reading && !this.#assumed) return;
    const own = String(this.#ownStory().recipe.settings['overrides']);
    this.#assumed = reading ? { ...reading, notice: this.#view.text(`what-if.playing.${reading.id}`, { name }) } : null;
    this.#host.overrides = [own, ...(reading?.overrides ?? [])].filter(Boolean).join(';');
  }

  render(): TemplateResult {
    const { text, readonlyMode } = this.#view;
    const story = this.#ownStory();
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
        this.#assumed
          ? html`<p class="quiet">${this.#assumed.notice}</p>
              <button type="button" class="button restore" @click=${() => this.#restore()}>
                ${text('what-if.restore')}
              </button>`
          : nothing
      }
      ${
        table
          ? table.groups.map(
              ({ id, title: name }) =>
                html`<p class="group" id="what-if-${id}">${name}</p>
                  <ul class="column" aria-labelledby="what-if-${id}">
                    ${table.rows.filter(({ group }) => group === id).map((row) => this.#row(row))}
                  </ul>`,
            )
          : this.#isUnread
            ? nothing
            : html`<progress aria-label=${text('what-if.progress')} .value=${this.#progress}></progress>`
      }
    </div>`;
  }

  #row(crash: Row): TemplateResult {
    const { text, readonlyMode } = this.#view;
    const { name, weakness, statement, readings } = crash;
    const mark = weakness ? html` <span class="single">${text(`what-if.${weakness}`)}</span>` : nothing;
    const heading = html`<span class="part"><span>${name}</span>${mark}</span>`;
    const button = (reading: Reading) =>
      html`<button type="button" class="button" @click=${() => void this.#play(crash, reading)}>
        ${text(`what-if.reading.${reading.id}`)}
      </button>`;
    if (readings.length > 0 && !readonlyMode)
      return html`<li class="crash undecided">
        ${heading}
        <div class="readings" role="group" aria-label=${name}>${readings.map(button)}</div>
      </li>`;
    const content = html`${heading} ${statement}`;
    return readonlyMode
      ? html`<li class="crash">${content}</li>`
      : html`<li>
          <button type="button" class="button crash" @click=${() => void this.#play(crash)}>${content}</button>
        </li>`;
  }

  #restore(): void {
    this.#close();
    this.#assume();
    this.#view.reset();
  }

  async #play({ part, name, time }: Row, reading?: Reading): Promise<void> {
    const view = this.#view;
    this.#close();
    this.#assume(reading, name);
    view.reset();
    view.seek(time);
    view.act('crash', part);
    view.play();
    if (this.#assumed) view.answer(this.#assumed.notice);
    this.#host.addEventListener('ds-seek', this.#onSeek);
    // The button that had the focus may now be far out of view.
    (await reveal(this.#root, part))?.focus({ preventScroll: true });
  }
}
