/** Lazy-loads the code for drawing cuts, when a mouse moves over the stage or the sheet's button is pressed. */
import { nothing } from 'lit';
import type { TemplateResult } from 'lit';
import type { ViewModel } from '../../view-model.ts';
import { loadPart } from '../../page/load-part.ts';
import { canDrawCut } from './can-cut.ts';
import type { CutLine } from './cut-line.ts';

export class CutTool {
  readonly #view: ViewModel;
  readonly #root: () => ParentNode;
  readonly #layer: HTMLElement | null;
  #line: CutLine | null = null;
  #loading: Promise<void> | null = null;
  #disposed = false;

  constructor(view: ViewModel, root: () => ParentNode) {
    this.#view = view;
    this.#root = root;
    this.#layer = root().querySelector<HTMLElement>('.nodes');
    this.#layer?.addEventListener('pointermove', this.#come);
  }

  /** Whether a cut can be drawn here. */
  get offered(): boolean {
    return canDrawCut(this.#view);
  }

  /** Treats the next drag as a cut, including with touch. */
  arm(): void {
    void this.#load().then(() => this.#line?.arm());
  }

  /** Renders the line over the stage, which shares its top-left corner with the diagram. */
  render(): TemplateResult | typeof nothing {
    return this.offered && this.#line ? this.#line.render() : nothing;
  }

  /** Returns false if no cut was in progress. */
  cancel(): boolean {
    return this.#line?.cancel() ?? false;
  }

  dispose(): void {
    this.#disposed = true;
    this.#layer?.removeEventListener('pointermove', this.#come);
    this.#line?.dispose();
  }

  readonly #come = ({ pointerType }: PointerEvent): void => {
    if (pointerType !== 'touch' && this.offered) void this.#load();
  };

  /** If loading fails, the next pointer move retries. The sheet offers other ways to cut meanwhile. */
  #load(): Promise<void> {
    return (this.#loading ??= loadPart(() => import('./cut-line.ts'))
      .then(({ CutLine }) => {
        if (this.#disposed) return;
        this.#layer?.removeEventListener('pointermove', this.#come);
        this.#line = new CutLine(this.#view, this.#root, () => this.offered);
        this.#view.requestUpdate();
      })
      .catch(() => {
        this.#loading = null;
      }));
  }
}
