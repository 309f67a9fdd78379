/** Lazy-loads the sheets at the first sign that a reader will need them. */
import type { ViewModel } from '../../view-model.ts';
import { loadPart } from '../../page/load-part.ts';
import { retryLater } from '../../page/retry-chance.ts';
import type { SheetRequests, Sheets } from './sheets.ts';

const intentEvents = ['pointerover', 'focusin', 'click'] as const;
/** Elements that lead to a sheet, the inspector or a cut on the stage. */
const triggerSelector = '.nodes, .more-button, .all, .table';

export class LateSheets {
  readonly #view: ViewModel;
  readonly #root: () => ParentNode;
  readonly #requests: SheetRequests;
  #sheets: Sheets | null = null;
  #loading: Promise<void> | null = null;
  #selection: ViewModel['selection'] = null;
  #disposed = false;

  constructor(view: ViewModel, root: () => ParentNode, requests: SheetRequests) {
    this.#view = view;
    this.#root = root;
    this.#requests = requests;
    for (const sign of intentEvents) root().addEventListener(sign, this.#onSign);
    // The pointer or the focus may have arrived while this code was loading.
    if (root().querySelector(`:is(${triggerSelector}):is(:hover, :focus-within)`)) void this.load();
  }

  /** Null until loaded. */
  get now(): Sheets | null {
    return this.#sheets;
  }

  /** Calls `ask` with the sheets, immediately or once they have loaded. */
  use(ask: (sheets: Sheets) => void): void {
    if (this.#sheets) ask(this.#sheets);
    else void this.load().then(() => this.#sheets && ask(this.#sheets));
  }

  /** Loads the sheets on a new selection, which needs the inspector. */
  selected(selection: ViewModel['selection']): void {
    if (selection && selection !== this.#selection) void this.load();
    this.#selection = selection;
  }

  /** Loads the sheets once. Reports a failure, and retries on the next interaction or at the next chance. */
  readonly load = (): Promise<void> =>
    (this.#loading ??= Promise.all([loadPart(() => import('./sheets.ts')), this.#view.loadInspector()]).then(
      ([{ Sheets }]) => {
        if (this.#disposed) return;
        this.#ignore();
        this.#sheets = new Sheets(this.#view, this.#root, this.#requests);
        this.#view.missing(null);
        this.#view.requestUpdate();
      },
      (error: unknown) => {
        this.#loading = null;
        if (this.#disposed) return;
        // Cancel the request, since a sheet that opened much later would get in the way.
        this.#requests.show(null);
        this.#view.missing(error);
        retryLater(() => this.#disposed || this.load());
      },
    ));

  dispose(): void {
    this.#disposed = true;
    this.#ignore();
    this.#sheets?.dispose();
  }

  #ignore(): void {
    for (const sign of intentEvents) this.#root().removeEventListener(sign, this.#onSign);
  }

  readonly #onSign = ({ target }: Event): void => {
    if (target instanceof Element && target.closest(triggerSelector)) void this.load();
  };
}
