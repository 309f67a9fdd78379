/**
 * Positions an open panel when it does not fit over the picture: below it, or beside it in a short viewport. This keeps
 * the effects of the reader's actions visible.
 */
import { panesOf, parentOf, scrollNow, viewOf, visibleRange } from '../../place/view.ts';

/** Gap in px between the panel, the picture and the viewport edges. */
const EDGE = 8;
/** Size limits for a panel, in px. */
const LOW = 200;
const NARROW = 240;
const WIDEST = 348;
/** Px from the centre of the selection to a panel over the picture. */
const CLEARANCE = 56;
/** Fraction of the space below the picture that the inspector may take from reading steps. */
const STEPS_SHARE = 0.4;

/** Whether an ancestor would clip content that overflows the diagram. */
function isCut(figure: Element, within: Element = figure.ownerDocument.body): boolean {
  const [pane] = panesOf(figure);
  for (let at: Element | undefined = figure; at; at = parentOf(at)) {
    // A pane is the viewport of what it scrolls.
    if (at === within || at === pane) return false;
    const { overflowX, overflowY } = getComputedStyle(at);
    if (/hidden|clip/.test(overflowX + overflowY)) return true;
  }
  return false;
}

function hostOf(element: Element): Element | null {
  const root = element.getRootNode();
  return root instanceof ShadowRoot ? root.host : null;
}

export class PanelPlacement {
  readonly #root: () => ParentNode;
  #placed = '';
  #panel: Element | null = null;

  constructor(root: () => ParentNode) {
    this.#root = root;
  }

  /**
   * Call after each render.
   *
   * @param small - The picture is too small for a panel over it.
   * @param selectedY - The selection's y position on the stage, in px.
   */
  place(small: boolean, selectedY = 0): void {
    const root = this.#root();
    const outer = root.querySelector<HTMLElement>('.root');
    const panels = root.querySelectorAll<HTMLElement>('.sheet, .table[open]');
    const panel = panels[panels.length - 1];
    const stage = root.querySelector<HTMLElement>('.stage');
    const base = stage?.parentElement;
    // A stage taller than the viewport has no visible edge to dock the inspector to.
    const isTall =
      panel?.matches('.inspector') &&
      stage?.style.getPropertyValue('--_content') &&
      stage.offsetHeight > viewOf(stage).height - LOW;
    if (stage && panel && isTall && (small || root.querySelector('.spot'))) {
      if (panel !== this.#panel) this.#standInWindow((this.#panel = panel), stage, selectedY);
      return;
    }
    if (!small && outer && base && panel?.matches('.inspector') && this.#standOverText(panel, base))
      return outer.classList.add('spills');
    if (!outer || !base || !panel || !small || !(root instanceof ShadowRoot) || isCut(root.host)) {
      this.#panel = null;
      outer?.classList.remove('spills');
      panel?.classList.remove('beside');
      return;
    }
    // Each render may reset the classes.
    outer.classList.add('spills');
    panel.classList.add('beside');
    const key = `${innerWidth} ${innerHeight} ${base.offsetWidth} ${base.offsetHeight}`;
    if (panel === this.#panel && key === this.#placed) return;
    this.#panel = panel;
    this.#placed = key;
    const sparesText = panel.matches('.inspector') && root.host.closest('ds-steps,[data-ds=steps]') !== null;
    this.#stand(panel, stage, base, sparesText);
  }

  /**
   * Beside reading steps, the inspector uses their column, above or below the current step's text, so that the whole picture
   * stays visible. Returns false if there is no such column.
   */
  #standOverText(panel: HTMLElement, base: HTMLElement): boolean {
    const host = hostOf(base);
    const steps = host?.closest('ds-steps');
    const step = steps?.querySelector('[aria-current=step]');
    if (!host || !steps || !step || !steps.firstElementChild?.contains(host) || host.matches(':fullscreen'))
      return false;
    const key = `${innerWidth} ${innerHeight} ${panel.scrollHeight}`;
    if (panel === this.#panel && key === this.#placed) return true;
    const box = base.getBoundingClientRect();
    const column = step.getBoundingClientRect();
    const isBefore = column.right <= box.left;
    if (!(isBefore || column.left >= box.right) || column.width < NARROW || isCut(host, steps)) return false;
    const set = (name: string, px: number): void => panel.style.setProperty(name, `${Math.round(px)}px`);
    panel.classList.add('beside');
    set('--left', column.left - box.left);
    set('--wide', column.width);
    const range = step.ownerDocument.createRange();
    range.selectNodeContents(step);
    const text = range.getBoundingClientRect();
    const seen = visibleRange(host);
    const top = Math.max(seen.top, box.top) + EDGE;
    const above = text.top - top - EDGE;
    const below = seen.bottom - text.bottom - 2 * EDGE;
    const isBelow = below >= Math.min(above, panel.scrollHeight);
    const most = Math.max(LOW, isBelow ? below : above);
    const height = Math.min(most, panel.scrollHeight);
    const wanted = isBelow ? text.bottom + EDGE : text.top - EDGE - height;
    set('--most', most);
    set('--top', Math.max(top, Math.min(wanted, seen.bottom - EDGE - height)) - box.top);
    this.#panel = panel;
    this.#placed = `${innerWidth} ${innerHeight} ${panel.scrollHeight}`;
    return true;
  }

  /** Uses the half of the viewport that does not contain the selection. */
  #standInWindow(panel: HTMLElement, stage: HTMLElement, selectedY: number): void {
    const view = viewOf(stage);
    const height = Math.max(LOW, view.height / 2 - CLEARANCE - EDGE);
    const isLow = stage.getBoundingClientRect().top + selectedY > view.top + view.height / 2;
    const isAbove = selectedY > height + CLEARANCE && (isLow || selectedY + CLEARANCE + height > stage.offsetHeight);
    const top = isAbove ? selectedY - CLEARANCE - height : selectedY + CLEARANCE;
    const width = Math.min(WIDEST, stage.offsetWidth - 2 * EDGE);
    panel.classList.add('beside');
    for (const [name, px] of Object.entries({ left: (stage.offsetWidth - width) / 2, top, wide: width, most: height }))
      panel.style.setProperty(`--${name}`, `${Math.round(px)}px`);
    panel.scrollIntoView({ block: 'nearest' });
  }

  #stand(panel: HTMLElement, stage: HTMLElement, base: HTMLElement, sparesText: boolean): void {
    const box = base.getBoundingClientRect();
    const seen = stage.getBoundingClientRect();
    // Convert to layout px, since the diagram may be scaled on screen.
    const scale = box.width / base.offsetWidth || 1;
    const { top, bottom } = visibleRange(base);
    const [pane] = panesOf(base);
    const { left, right } = pane?.getBoundingClientRect() ?? { left: 0, right: innerWidth };
    const below = (bottom - seen.bottom) / scale - EDGE;
    const before = (box.left - left) / scale - 2 * EDGE;
    const after = (right - box.right) / scale - 2 * EDGE;
    const side = Math.min(WIDEST, Math.max(before, after));
    const set = (name: string, px: number): void => panel.style.setProperty(name, `${Math.round(px)}px`);
    if (below < LOW && side >= NARROW) {
      set('--left', before >= after ? -side - EDGE : base.offsetWidth + EDGE);
      set('--top', 0);
      set('--wide', side);
      set('--most', (bottom - box.top) / scale - EDGE);
      return;
    }
    set('--left', 0);
    // The inspector sits at the bottom of the viewport, and the current step stays readable above it.
    const spared = sparesText && below >= LOW ? below * (1 - STEPS_SHARE) : 0;
    set('--top', (seen.bottom - box.top) / scale + spared);
    set('--wide', base.offsetWidth);
    set('--most', Math.max(LOW, below) - spared);
    // Scroll to make room, as long as the whole picture stays visible.
    const short = Math.min((LOW - below) * scale, seen.top - top);
    if (short > 0) scrollNow(short, pane);
  }
}
