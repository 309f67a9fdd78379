/**
 * Gives the open panel a place where it hides neither the picture, nor the sentence, nor the bar. On a wide stage that is
 * a column, which the picture makes room for. Otherwise it is below the bar, or beside the diagram in a short viewport.
 */
import { COLUMN as CARDS, HEADER, layoutAt } from '../../../../story/picture/breakpoints.ts';
import { panesOf, parentOf, scrollNow, viewOf, visibleRange } from '../../place/view.ts';
import type { ViewModel } from '../../view-model.ts';

/** Gap in px between the panel, the picture and the viewport edges. */
const EDGE = 8;
/** Size limits for a panel, in px. */
const LOW = 200;
const ROOMY = 280;
const NARROW = 240;
const WIDEST = 348;
/** The width of a panel in the stage's column, in px. */
const COLUMN = 276;
/** The least width and height that a panel leaves to the stage, in px. The smallest phones have about as much. */
const LEAST_STAGE = 288;
/** The largest fraction of its height that a stage lends to a panel. */
const MOST_LENT = 0.45;
/** Px from the centre of the selection to a panel over the picture. */
const CLEARANCE = 56;
/** Fraction of the space below the picture that the inspector may take from reading steps. */
const STEPS_SHARE = 0.4;

/** How far content can hang below the diagram before an ancestor clips it, in px. Infinity if none clips. */
function roomBelow(figure: Element, within: Element = figure.ownerDocument.body): number {
  const [pane] = panesOf(figure);
  // A pane is the viewport of what it scrolls.
  for (let at: Element | undefined = figure; at && at !== within && at !== pane; at = parentOf(at)) {
    const { overflowX, overflowY } = getComputedStyle(at);
    if (/hidden|clip/.test(overflowX + overflowY) || at.matches(':fullscreen'))
      return at.getBoundingClientRect().bottom - figure.getBoundingClientRect().bottom;
  }
  return Infinity;
}

/** Sets custom properties to lengths in px. */
function setLengths({ style }: HTMLElement, lengths: Record<string, number>): void {
  for (const [name, px] of Object.entries(lengths)) style.setProperty(`--${name}`, `${px}px`);
}

/** Gives a panel its position within the diagram, its width and its greatest height. */
function put(panel: HTMLElement, left: number, top: number, wide: number, most: number): void {
  panel.classList.add('beside');
  setLengths(panel, { left: Math.round(left), top: Math.round(top), wide, most: Math.floor(most) });
}

/**
 * How far to scroll for a panel below the bar, in px.
 *
 * @param below - The room that the panel has now.
 * @param above - The room above the picture. Negative if its top is out of sight.
 * @param isSparing - Scrolls as little as possible, because that may change the reading step.
 */
function distanceToScroll(below: number, above: number, isSparing: boolean): number {
  if (isSparing) return Math.max(0, Math.min(LOW - below, above));

  // If the two do not fit together, the reader must at least see that the panel has opened.
  return Math.max(Math.min(Math.max(0, ROOMY - below), above), LOW / 2 - below);
}

/** Where a panel is. A full column also takes its width from the header. */
type Place = 'column' | 'full-column' | 'below' | 'outside' | 'over';

export class PanelPlacement {
  /** The px at the side of the stage that the panel takes from the picture. */
  columnWidth = 0;
  readonly #view: ViewModel;
  readonly #root: ShadowRoot;
  readonly #outer: HTMLElement;
  readonly #base: HTMLElement;
  readonly #stage: HTMLElement;
  #panel: HTMLElement | null = null;
  #place: Place | undefined;
  /** The sizes for which the panel was placed. */
  #placedFor = '';

  constructor(view: ViewModel, root: () => ParentNode) {
    this.#view = view;
    this.#root = root() as ShadowRoot;
    this.#outer = this.#find('.root')!;
    this.#base = this.#find('.base')!;
    this.#stage = this.#find('.stage')!;
  }

  /**
   * Call after each render.
   *
   * @param mayCover - The panel closes before it changes the picture, so it may lie over a narrow one.
   */
  place(mayCover: boolean): void {
    if (this.#view.printing) return;

    const panel = this.#find('.sheet:not(.inspector)') ?? this.#find('.table[open]') ?? this.#find('.inspector');
    const isNew = panel !== this.#panel;
    if (isNew || (panel && this.#sizes(panel) !== this.#placedFor)) {
      this.#panel = panel;
      this.#giveRoomBack();
      this.#place = panel ? this.#choose(panel, mayCover, isNew) : undefined;
      if (this.#place) this.#outer.dataset['panel'] = this.#place;
      if (panel) this.#placedFor = this.#sizes(panel);
    }

    // Each render may reset the classes.
    this.#outer.classList.toggle('spills', this.#place === 'below' || this.#place === 'outside');
  }

  #find(selector: string): HTMLElement | null {
    return this.#root.querySelector(selector);
  }

  #sizes(panel: HTMLElement): string {
    const { offsetWidth, offsetHeight } = this.#stage;
    const contents = this.#place === 'outside' && panel.scrollHeight;
    const header = this.#find('.header')!.offsetHeight;
    return [innerWidth, innerHeight, this.#view.width, offsetWidth, offsetHeight, header, contents].join();
  }

  #giveRoomBack(): void {
    this.columnWidth = 0;
    delete this.#outer.dataset['panel'];
    for (const name of ['panel', 'held', 'lent', 'strip-order']) this.#base.style.removeProperty(`--_${name}`);
  }

  /** The edges of what the reader can see, from the diagram's corner. They are in layout px, since it may be scaled. */
  get #sight() {
    const box = this.#base.getBoundingClientRect();
    const scale = box.width / this.#base.offsetWidth || 1;
    const { top, bottom } = visibleRange(this.#base);
    const [pane] = panesOf(this.#base);
    const { left, right } = pane?.getBoundingClientRect() ?? { left: 0, right: innerWidth };
    // This is how a page says that its own header covers the top of the window.
    const padding = parseFloat(getComputedStyle(pane ?? document.documentElement).scrollPaddingTop) || 0;
    return {
      top: (top + padding - box.top) / scale,
      bottom: (bottom - box.top) / scale - EDGE,
      left: (left - box.left) / scale,
      right: (right - box.left) / scale,
      scroll: (px: number) => scrollNow(px * scale, pane),
    };
  }

  /** Where the bar ends, in px from the top of the diagram. A compact diagram has its bar on the stage. */
  get #barBottom(): number {
    const last = this.#find('.controls') ?? this.#base;
    return last === this.#base
      ? last.offsetHeight - parseFloat(getComputedStyle(last).paddingBottom)
      : last.offsetTop + last.offsetHeight;
  }

  /** Puts the panel in the first place that suits it. */
  #choose(panel: HTMLElement, mayCover: boolean, isNew: boolean): Place {
    const { compact, width } = this.#view;
    const { host } = this.#root;
    const isSmall = compact || layoutAt(width) === 'phone';
    const isInspector = panel.matches('.inspector');
    const isConfined = roomBelow(host) < LOW;

    // The table and the list of readouts stand in for what they cover.
    const isForReading = panel.matches('.table, .readouts');
    if (compact ? isConfined : isSmall ? mayCover || (isForReading && isConfined) : isForReading) {
      panel.classList.remove('beside');
      return 'over';
    }

    const beside =
      !isSmall &&
      ((isInspector && this.#standOverText(panel)) ||
        (!isConfined && !mayCover && this.#standAroundChart(panel, isNew)) ||
        this.#standInColumn(panel, isNew));
    if (beside) return beside;

    // The foot of a stage that is taller than the viewport may be far from the selection.
    if (isInspector && this.#hasOwnHeight && this.#stage.offsetHeight > viewOf(host).height - LOW / 2)
      return isNew ? this.#standInWindow(panel) : 'over';

    if (isConfined) return this.#standInside(panel);
    const isShort = this.#sight.bottom - this.#barBottom < LOW;
    return (isShort && this.#standInMargin(panel)) || this.#standBelow(panel, isNew);
  }

  /** Whether the stage grows to fit its picture. */
  get #hasOwnHeight(): boolean {
    return this.#stage.style.getPropertyValue('--_content') !== '';
  }

  /** Beside reading steps, the inspector uses their column, above or below the current step's text. */
  #standOverText(panel: HTMLElement): Place | undefined {
    const { host } = this.#root;
    const steps = host.closest('ds-steps');
    const step = steps?.querySelector('[aria-current=step]');
    if (!steps || !step || !steps.firstElementChild?.contains(host) || host.matches(':fullscreen')) return undefined;

    const box = this.#base.getBoundingClientRect();
    const column = step.getBoundingClientRect();
    const isBeside = column.right <= box.left || column.left >= box.right;
    if (!isBeside || column.width < NARROW || roomBelow(host, steps) < Infinity) return undefined;

    // The panel's height depends on its width.
    panel.classList.add('beside');
    setLengths(panel, { wide: column.width });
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
    const inSight = Math.max(top, Math.min(wanted, seen.bottom - EDGE - height));
    put(panel, column.left - box.left, inSight - box.top, column.width, most);
    return 'outside';
  }

  /** The text of a flowchart or a script cannot shrink much, so the panel stays outside if the viewport has room. */
  #standAroundChart(panel: HTMLElement, isNew: boolean): Place | undefined {
    const isChart = this.#hasOwnHeight && this.#root.host.matches('ds-system,ds-script');
    if (!isChart || this.#view.unboxed) return undefined;

    const { top, bottom } = this.#sight;
    const fitsBelow = layoutAt(this.#view.width) !== 'wide' && this.#barBottom - HEADER + LOW <= bottom - top;
    return this.#standInMargin(panel) ?? (fitsBelow ? this.#standBelow(panel, isNew) : undefined);
  }

  /** Takes a column from the picture, at the end of the stage or before the cards. */
  #standInColumn(panel: HTMLElement, isNew: boolean): Place | undefined {
    const { offsetWidth: width, offsetHeight: height } = this.#stage;
    const { rightToLeft, unboxed } = this.#view;
    const end = EDGE + (this.#find('.cards')?.offsetWidth ? CARDS : 0);
    const rest = width - end - COLUMN;
    if (rest < LEAST_STAGE || height < LOW) return undefined;

    // A low stage has no height to spare for the header, which wraps instead. That would resize a stage that grows.
    const isFull = layoutAt(width) !== 'wide' && !unboxed && !this.#hasOwnHeight;
    let top = isFull ? EDGE : Math.max(EDGE, this.#find('.header')!.offsetHeight);
    let bottom = height - 2;

    // Of a stage that is taller than the viewport, only the part in sight is of use.
    const sight = this.#sight;
    if (height > sight.bottom - sight.top) {
      top = Math.max(top, Math.min(sight.top + EDGE, bottom - LOW));
      bottom = Math.min(bottom, Math.max(sight.bottom, top + LOW));
    } else if (isNew && sight.top > top && sight.top < height) sight.scroll(-sight.top);

    put(panel, rightToLeft ? end : rest, top, COLUMN, bottom - top);
    this.columnWidth = COLUMN + 2 * EDGE;
    setLengths(this.#base, { _panel: COLUMN + EDGE });
    return isFull ? 'full-column' : 'column';
  }

  /** Uses the half of the viewport that does not contain the selection. */
  #standInWindow(panel: HTMLElement): Place {
    const stage = this.#stage;
    const { kind, id } = this.#view.selection!;
    const y = (this.#view.places.find((place) => place.id === id) ?? this.#view.spotOf(kind, id))?.y ?? 0;
    const view = viewOf(stage);
    const height = Math.max(LOW, view.height / 2 - CLEARANCE - EDGE);
    const width = Math.min(WIDEST, stage.offsetWidth - 2 * EDGE);

    const isLow = stage.getBoundingClientRect().top + y > view.top + view.height / 2;
    const isAbove = y > height + CLEARANCE && (isLow || y + CLEARANCE + height > stage.offsetHeight);
    put(panel, (stage.offsetWidth - width) / 2, isAbove ? y - CLEARANCE - height : y + CLEARANCE, width, height);
    panel.scrollIntoView({ block: 'nearest' });
    return 'over';
  }

  /** Uses the wider margin of the page. */
  #standInMargin(panel: HTMLElement): Place | undefined {
    const { left, right, top, bottom } = this.#sight;
    const { offsetWidth } = this.#base;
    const after = right - offsetWidth;
    const width = Math.min(WIDEST, Math.max(-left, after) - 2 * EDGE);
    if (width < NARROW || roomBelow(this.#root.host) < Infinity) return undefined;

    const start = Math.max(0, Math.min(top + EDGE, this.#barBottom - LOW));
    put(panel, -left >= after ? -width - EDGE : offsetWidth + EDGE, start, width, Math.max(LOW, bottom - start));
    return 'outside';
  }

  /** Where nothing can hang out of the diagram, the stage lends the panel all of its room. */
  #standInside(panel: HTMLElement): Place {
    this.#raiseBar(this.#base.offsetHeight - LOW, 0);
    const top = this.#barBottom;
    put(panel, 0, top, this.#base.offsetWidth, this.#base.offsetHeight - top);
    return 'below';
  }

  /** Hangs the panel below the bar, and scrolls so that both it and the picture are in sight. */
  #standBelow(panel: HTMLElement, isNew: boolean): Place {
    const { compact } = this.#view;
    const isAboveSteps = this.#root.host.closest('ds-steps,[data-ds=steps]') !== null;
    const sight = this.#sight;
    // The heading may scroll out of sight.
    const heading = compact || isAboveSteps ? null : this.#find('.header:not(.untitled, .with-facts)');
    const pictureTop = Math.min(HEADER, heading?.offsetHeight ?? 0);
    if (!compact) this.#raiseBar(pictureTop + sight.bottom - sight.top - LOW, LEAST_STAGE);

    const top = this.#barBottom;
    const below = sight.bottom - top;
    // The inspector sits at the bottom of the viewport, and the current step stays readable above it.
    const spared = isAboveSteps && panel.matches('.inspector') && below >= LOW ? below * (1 - STEPS_SHARE) : 0;

    const distance = isNew ? distanceToScroll(below, pictureTop - sight.top, compact || isAboveSteps) : 0;
    const most = Math.min(Math.max(LOW, below + distance) - spared, roomBelow(this.#root.host));
    put(panel, 0, top + spared, this.#base.offsetWidth, most);

    // The page may only be long enough to scroll once the panel hangs out of the diagram.
    this.#outer.classList.add('spills');
    if (distance) sight.scroll(distance);
    return 'below';
  }

  /** Moves the bar up until it ends at `limit`: first above a strip, and then by shrinking the stage down to `least`. */
  #raiseBar(limit: number, least: number): void {
    const base = this.#base;
    this.#outer.dataset['panel'] = 'below';
    // The reader may have picked a message in the strip.
    if (this.#barBottom > limit && this.#view.selection?.kind !== 'message')
      base.style.setProperty('--_strip-order', '1');

    const height = this.#stage.offsetHeight;
    const lent = Math.min(this.#barBottom - limit, height - least, height * MOST_LENT);
    setLengths(base, { _held: parseFloat(getComputedStyle(base).height), _lent: Math.max(0, Math.ceil(lent)) });
  }
}
