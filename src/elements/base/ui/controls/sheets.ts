/** Sheets and the cut tool over the diagram. A separate chunk, loaded at the first sign of interaction. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { sheetWords } from '../../../../languages/en/base.ts';
import type { ViewModel } from '../../view-model.ts';
import { addDefaults } from '../../../../story/text/strings.ts';
import { adopt } from './adopt-styles.ts';
import { cardSheet } from './card-sheet.ts';
import { CopyButtons } from './copy-buttons.ts';
import { CoveredFocus } from './covered-focus.ts';
import { CutTool } from './cut-tool.ts';
import type { FullScreen } from './full-screen.ts';
import { Inspector } from './inspector.ts';
import { ItemNavigator } from './item-navigator.ts';
import type { ItemKind } from './item-navigator.ts';
import { keysSheet } from './keys.ts';
import { MoreSheet } from './more-menu.ts';
import { searchSheet } from './search-item.ts';
import { ownSheets } from './custom-sheet.ts';
import type { OwnSheet, OwnSheetContent } from './custom-sheet.ts';
import { PanelPlacement } from './panel-placement.ts';
import { placementStyles } from './styles/placement.ts';
import { sheetStyles } from './styles/sheets.ts';

addDefaults('en', sheetWords);

/** Which sheet is open, not counting the inspector. */
export type Open = 'more' | 'keys' | 'readouts' | 'own' | null;

/** What the sheets need from the controls. */
export interface SheetRequests {
  readonly full: FullScreen;
  /** Step buttons, scrubber and time. */
  time(): TemplateResult;
  /** How many of the bar's actions fit in it. */
  inBar(): number;
  /** Switches to another sheet, or to none. */
  show(open: Open): void;
  /** Closes the open sheet and returns focus to its opener. */
  close(): void;
  openTable(): void;
  /** Returns focus to the node that had it. */
  returnFocus(): void;
}

export class Sheets {
  readonly #view: ViewModel;
  readonly #requests: SheetRequests;
  readonly #more: MoreSheet;
  readonly #inspector: Inspector;
  readonly #look: ItemNavigator;
  readonly #cut: CutTool;
  readonly #copy: CopyButtons;
  readonly #beside: PanelPlacement;
  readonly #covered: CoveredFocus;
  readonly #own: readonly OwnSheet[];
  readonly #loaded = new Map<OwnSheet, OwnSheetContent>();
  #ownContent: OwnSheetContent | null = null;
  #open: Open = null;
  #selection: ViewModel['selection'];

  constructor(view: ViewModel, root: () => ParentNode, requests: SheetRequests) {
    this.#view = view;
    this.#requests = requests;
    this.#selection = view.selection;
    this.#cut = new CutTool(view, root);
    this.#copy = new CopyButtons(view);
    this.#beside = new PanelPlacement(view, root);
    this.#covered = new CoveredFocus(root() as ShadowRoot, (panel) => {
      if (panel instanceof HTMLDetailsElement) panel.open = false;
      requests.show(null);
      view.deselect();
    });
    this.#look = new ItemNavigator(view, () => this.#inspector.takeFocus());
    const { host } = root() as ShadowRoot;
    this.#own = [ownSheets.get(host) ?? [], searchSheet(host)].flat();
    this.#more = this.#moreSheet();
    this.#inspector = new Inspector(view, root, {
      close: () => {
        view.deselect();
        requests.returnFocus();
      },
      go: (kind, by) => this.lookAt(kind, by),
      coversPicture: () => this.#beside.coversPicture,
    });
    adopt(root(), sheetStyles);
    adopt(root(), placementStyles);
  }

  #moreSheet(): MoreSheet {
    const { full, inBar, openTable, show, time } = this.#requests;
    const cut = this.#cut;
    const draw = (): void => {
      show(null);
      cut.arm();
    };
    return new MoreSheet(this.#view, {
      copy: this.#copy,
      time,
      look: () => this.#look.buttons((kind) => this.lookAt(kind, 1)),
      get inBar() {
        return inBar();
      },
      get drawCut() {
        return cut.offered ? draw : null;
      },
      get fullScreen() {
        return full.possible ? full : null;
      },
      close: this.#requests.close,
      openTable: () => {
        show(null);
        openTable();
      },
      openReadouts: () => show('readouts'),
      openKeys: () => show('keys'),
      own: () =>
        this.#own
          .filter(({ isOffered }) => isOffered?.() ?? true)
          .map((sheet) => ({ label: sheet.label, open: () => void this.#openOwn(sheet) })),
    });
  }

  async #openOwn(sheet: OwnSheet): Promise<void> {
    try {
      const content = this.#loaded.get(sheet) ?? (await sheet.load(this.#view, this.#requests.close));
      this.#loaded.set(sheet, content);
      this.#view.missing(null);
      if (this.#open !== 'more') return;
      this.#ownContent = content;
      this.#requests.show('own');
    } catch (error) {
      this.#view.missing(error);
    }
  }

  /** The open sheet and the inspector. */
  render(open: Open): TemplateResult {
    // Clear the copy fallback, so that the sheet reopens without it.
    if (open !== this.#open) this.#copy.forget();
    if (open !== 'own') this.#ownContent?.closed();
    this.#open = open;
    return html`${this.#sheet(open)}${this.#inspector.render()}${this.#cut.render()}`;
  }

  #sheet(open: Open): TemplateResult | typeof nothing {
    const { close } = this.#requests;
    switch (open) {
      case 'more':
        return this.#more.render();
      case 'keys':
        return keysSheet(this.#view.text, close, this.#cut.offered);
      case 'readouts':
        return cardSheet(this.#view, close);
      case 'own':
        return this.#ownContent!.render();
      case null:
        return nothing;
    }
  }

  /** The px at the side of the stage that the open panel takes from the picture. */
  get columnWidth(): number {
    return this.#beside.columnWidth;
  }

  /** Positions the panels. Called after every render, and in every frame during playback. */
  tick(rendered: boolean): void {
    const { selection } = this.#view;
    // The inspector of a new selection takes the place of the open sheet.
    if (this.#open && selection && selection !== this.#selection) this.#requests.show(null);
    this.#selection = selection;

    if (rendered) this.#beside.place(this.#open === 'own' && this.#ownContent?.coversPicture === true);
    this.#covered.watch(this.#beside.panel);
    if (!this.#open || !selection) this.#inspector.tick();
  }

  /** Moves to the next or previous message, entry or link. */
  lookAt(kind: ItemKind, by: 1 | -1): void {
    this.#requests.show(null);
    this.#look.go(kind, by);
  }

  /** Cancels a cut in progress. Returns false if there is none. */
  cancel(): boolean {
    return this.#cut.cancel();
  }

  dispose(): void {
    this.#ownContent?.closed();
    this.#covered.watch(null);
    this.#cut.dispose();
  }
}
