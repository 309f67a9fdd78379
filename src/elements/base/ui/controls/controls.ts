/** The transport bar and the cards. A separate chunk, loaded after the first render. Sheets are loaded later still. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { controlWords } from '../../../../languages/en/base.ts';
import type { Covered } from '../../stage/stage-shell.ts';
import type { ViewModel } from '../../view-model.ts';
import { addDefaults } from '../../../../story/text/strings.ts';
import { SteadyHeight } from '../steady-height.ts';
import { adopt } from './adopt-styles.ts';
import { fitBar } from './bar-overflow.ts';
import { cardColumn, fitCards } from './cards.ts';
import { cornerHint, placeHint } from './corner-hint.ts';
import { FullScreen } from './full-screen.ts';
import { Hover } from './hover.ts';
import type { ItemKind } from './item-navigator.ts';
import { LateSheets } from './lazy-sheets.ts';
import { NoticeRoom } from './notice-room.ts';
import { LookAround } from './orbit-input.ts';
import { SeekProgress } from './seek-progress.ts';
import type { Open, SheetRequests } from './sheets.ts';
import { controlStyles } from './styles.ts';
import { Transport } from './transport.ts';

addDefaults('en', controlWords);

/** What the controls need from the shell. */
export type ShellRequests = Pick<SheetRequests, 'openTable' | 'returnFocus'>;

/** Keys that cycle through items of a kind. Upper case cycles backwards. */
const KINDS: { readonly [key: string]: ItemKind } = { m: 'message', e: 'entry', l: 'link' };

/** How often a playing diagram fits a bar whose text is unchanged, in ms. Its font or its text size may have changed. */
const REFIT_INTERVAL = 1_000;

export class Controls {
  covered: Covered = { side: 0, foot: 0 };
  readonly #view: ViewModel;
  readonly #root: () => ParentNode;
  readonly #shell: ShellRequests;
  readonly #transport: Transport;
  readonly #late: LateSheets;
  // Not lazy-loaded: full screen needs a user gesture, so it cannot wait for a chunk.
  readonly #full: FullScreen;
  readonly #way: SeekProgress;
  readonly #hover: Hover;
  // Not lazy-loaded: a quick first drag would be over before its code arrived.
  readonly #around: LookAround;
  #open: Open = null;
  #focusOpened = false;
  #rendered = false;
  #inBar = 0;
  /** The bar's width and text when it was last fitted, and the time of that. */
  #fitted = { contents: '', at: 0 };
  /** The element that had focus before the last render. */
  #focused: Element | null = null;
  readonly #words = new SteadyHeight();
  readonly #notices = new NoticeRoom();

  constructor(view: ViewModel, root: () => ParentNode, shell: ShellRequests) {
    this.#view = view;
    this.#root = root;
    this.#shell = shell;
    this.#transport = new Transport(view, { toggleMore: () => this.#toggle('more') });
    this.#full = new FullScreen(view, root());
    this.#way = new SeekProgress(view);
    this.#hover = new Hover(view, root());
    this.#around = new LookAround(view, root);
    this.#late = new LateSheets(view, root, {
      ...shell,
      full: this.#full,
      time: () => this.#transport.time(),
      inBar: () => this.#inBar,
      show: (open) => this.#set(open),
      close: () => void this.close(),
    });
    adopt(root(), controlStyles);
  }

  /** Everything in the transport bar after the play button. */
  bar(): TemplateResult {
    return this.#transport.render(this.#open === 'more');
  }

  cards(): TemplateResult {
    return cardColumn(this.#view, () => this.#toggle('readouts'));
  }

  hint(): TemplateResult | typeof nothing {
    return cornerHint(this.#view);
  }

  /** The open sheet and the inspector. */
  sheets(): TemplateResult {
    const root = this.#root();
    if (root instanceof ShadowRoot) this.#focused = root.activeElement;
    this.#rendered = true;
    this.#late.selected(this.#view.selection);
    return html`${this.#hover.render()}${this.#late.now?.render(this.#open) ?? nothing}${this.#way.render()}`;
  }

  /** Updates the time, scrubber and inspector. Called after every render, and in every frame during playback. */
  tick(): void {
    this.#transport.tick(this.#rendered);
    this.#late.now?.tick(this.#rendered);
    this.#way.tick();
    const rendered = this.#rendered;
    this.#rendered = false;
    // A paused picture may still glide, without a render.
    const mayHaveChanged = rendered || !this.#view.playing;
    this.#hover.tick(mayHaveChanged);
    const hintHeight = mayHaveChanged ? placeHint(this.#root(), this.#view) : 0;
    if (rendered) this.#fitCards();
    // A font that arrives late changes the labels without a render.
    if (mayHaveChanged) this.#fitBar();
    if (rendered) this.#keepFocus();
    if (rendered || hintHeight > this.covered.foot) this.#measureCovered(hintHeight);
  }

  /** Has the picture drawn again if a panel, a notice or a hint needs a different part of the stage. */
  #measureCovered(hintHeight: number): void {
    const side = this.#late.now?.columnWidth ?? 0;
    this.#notices.measure(this.#root(), this.#view, side, hintHeight);
    const foot = this.#notices.height;
    if (side === this.covered.side && foot === this.covered.foot) return;

    this.covered = { side, foot };
    this.#view.requestUpdate();
  }

  #fitCards(): void {
    const column = this.#root().querySelector<HTMLElement>('.cards');
    if (!column) return;
    this.#words.settle(column.querySelector('.words'), this.#view);
    fitCards(column);
  }

  #fitBar(): void {
    const bar = this.#root().querySelector<HTMLElement>('.controls');
    const { width, compact, playing } = this.#view;
    // Measuring forces a layout, and playback renders several times a second without changing more than digits.
    const contents = `${width} ${compact} ${bar?.querySelectorAll('.away').length} ${bar?.textContent?.replace(/\d/g, '')}`;
    const now = performance.now();
    if (playing && contents === this.#fitted.contents && now - this.#fitted.at < REFIT_INTERVAL) return;
    this.#fitted = { contents, at: now };
    const inBar = bar && !compact ? fitBar(bar) : 0;
    this.#transport.measure();
    if (inBar === this.#inBar) return;
    this.#inBar = inBar;
    if (this.#open === 'more') this.#view.requestUpdate();
  }

  /**
   * Focuses a newly opened sheet. If a render removed the focused element, focuses the open sheet or the More button.
   */
  #keepFocus(): void {
    const root = this.#root();
    const was = this.#focused;
    this.#focused = null;
    const lost = was !== null && (!was.isConnected || was.classList.contains('away'));
    if (!this.#focusOpened && !(lost && root instanceof ShadowRoot && !root.activeElement)) return;
    const sheet =
      root.querySelector<HTMLElement>('.sheet:not(.inspector)') ?? root.querySelector<HTMLElement>('.sheet');
    if (this.#focusOpened && !sheet) return;
    this.#focusOpened = false;
    (sheet ?? root.querySelector<HTMLElement>('.more-button'))?.focus({ preventScroll: true });
  }

  /** Handles the shortcuts that the shell does not. Returns false for any other key. */
  key(key: string): boolean {
    const letter = key.toLowerCase();
    const kind = KINDS[letter];
    if (kind) this.#late.use((sheets) => sheets.lookAt(kind, key === letter ? 1 : -1));
    else if (key === '?') this.#toggle('keys');
    else if (key === 'f') this.#full.toggle();
    else return false;
    return true;
  }

  /** Closes the open sheet and returns focus to its opener. Returns false if nothing was open. */
  close(): boolean {
    if (this.#late.now?.cancel() || this.#way.end()) return true;
    if (this.#open === null) return false;
    const opener = { more: '.more-button', own: '.more-button', readouts: '.all, .more-button', keys: null }[
      this.#open
    ];
    this.#set(null);
    if (opener) this.#root().querySelector<HTMLElement>(opener)?.focus({ preventScroll: true });
    else this.#shell.returnFocus();
    return true;
  }

  dismiss(): void {
    if (this.#open !== null) this.#set(null);
  }

  dispose(): void {
    this.#open = null;
    this.#hover.dispose();
    this.#around.dispose();
    this.#late.dispose();
  }

  #toggle(which: NonNullable<Open>): void {
    if (this.#open === which) this.close();
    else this.#set(which);
  }

  /** Opens a sheet once its code has loaded. */
  #set(open: Open): void {
    if (open) void this.#late.load();
    this.#open = open;
    this.#focusOpened = open !== null;
    this.#view.requestUpdate();
  }
}
