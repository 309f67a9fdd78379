/**
 * Gives the open panel a place where it hides neither the picture, nor the sentence, nor the bar. On a wide stage that is
 * a column, which the picture makes room for. Otherwise it is below the bar. Every place is inside the element's box,
 * because the page may clip or cover whatever is outside it.
 */
import { clamp } from '../../../../scene/clamp.ts';
import { COLUMN as CARDS, HEADER, layoutAt } from '../../../../story/picture/breakpoints.ts';
import { coveredBy, readingLine } from '../../place/reading-line.ts';
import { panesOf, parentOf, scrollNow, scrollOf, viewOf, visibleRange } from '../../place/view.ts';
import type { ViewModel } from '../../view-model.ts';

/** Gap in px between the panel, the picture and the viewport edges. */
const EDGE = 8;
/** Size limits for a panel, in px. */
const LOWEST = 120;
const LOW = 200;
const ROOMY = 320;
const WIDEST = 348;
/** The width of a panel in the stage's column, in px. */
const COLUMN = 276;
/** The least width and height that a panel leaves to the stage, in px. The smallest phones have about as much. */
const LEAST_STAGE = 288;
/** The least height that a panel leaves to a compact stage, in px. Reading steps never give it less. */
const LEAST_COMPACT = 180;
/** The largest fraction of its height that a stage lends to a panel. */
const MOST_LENT = 0.45;
/** Px from the centre of the selection to a panel over the picture. */
const CLEARANCE = 56;
const NEAREST: ScrollIntoViewOptions = { block: 'nearest', behavior: 'instant' };

/** Sets custom properties to lengths in px. */
function setLengths({ style }: HTMLElement, lengths: Record<string, number>): void {
  for (const [name, px] of Object.entries(lengths)) style.setProperty(`--${name}`, `${px}px`);
}

/** Gives a panel its position within the diagram, its width and its greatest height. */
function put(panel: HTMLElement, left: number, top: number, wide: number, most: number): void {
  panel.classList.add('beside');
  setLengths(panel, { left: Math.round(left), top: Math.round(top), wide, most: Math.floor(most) });
}

const reachesBelow = (element: Element, box: Element): boolean =>
  element.getBoundingClientRect().bottom > box.getBoundingClientRect().bottom + 1;

/** Whether an element reaches below a box around it that clips it, and that not even a script can scroll. */
function isClipped(element: Element, box: Element | undefined): boolean {
  if (!box || box === element.ownerDocument.body) return false;
  const { overflowY } = getComputedStyle(box);
  if (overflowY === 'clip' && reachesBelow(element, box)) return true;
  return /visible|clip/.test(overflowY) && isClipped(element, parentOf(box));
}

/** Where a panel is. A full column also takes its width from the header. */
type Place = 'column' | 'full-column' | 'below' | 'over';

export class PanelPlacement {
  /** The px at the side of the stage that the panel takes from the picture. */
  columnWidth = 0;
  readonly #view: ViewModel;
  readonly #root: ShadowRoot;
  readonly #outer: HTMLElement;
  readonly #base: HTMLElement;
  readonly #stage: HTMLElement;
  #panel: HTMLElement | null = null;
  /** Whether the open panel has only the room that the stage lends it. */
  #isInside = false;
  /** Overrides the height that the page gives a compact or a low diagram. */
  #hostRule: CSSStyleSheet | undefined;
  /** The sizes for which the panel was placed. */
  #placedFor = '';

  constructor(view: ViewModel, root: () => ParentNode) {
    this.#view = view;
    this.#root = root() as ShadowRoot;
    this.#outer = this.#find('.root')!;
    this.#base = this.#find('.base')!;
    this.#stage = this.#find('.stage')!;
  }

  /** The panel that was open at the last render. */
  get panel(): HTMLElement | null {
    return this.#panel;
  }

  /** Whether the open panel has found no place of its own, and lies over the picture. */
  get coversPicture(): boolean {
    return this.#panel?.classList.contains('beside') === false;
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
    if (!isNew && (!panel || this.#sizes === this.#placedFor)) return;

    this.#panel = panel;
    if (isNew) this.#isInside = false;
    const keepPlace = this.#rememberPlace();
    this.#giveRoomBack();
    if (!panel) return keepPlace();

    this.#outer.dataset['panel'] = this.#choose(panel, mayCover, isNew, keepPlace);
    this.#placedFor = this.#sizes;
  }

  #find(selector: string): HTMLElement | null {
    return this.#root.querySelector(selector);
  }

  /** It leaves out the window's height, or the text below a panel would move with a phone's address bar. */
  get #sizes(): string {
    const { offsetWidth, offsetHeight } = this.#stage;
    return [innerWidth, this.#view.width, offsetWidth, offsetHeight, this.#find('.header')!.offsetHeight].join();
  }

  #giveRoomBack(): void {
    this.columnWidth = 0;
    delete this.#outer.dataset['panel'];
    for (const name of ['panel', 'held', 'lent', 'added', 'strip-order']) this.#base.style.removeProperty(`--_${name}`);
    if (!this.#hostRule) return;

    this.#root.adoptedStyleSheets = this.#root.adoptedStyleSheets.filter((each) => each !== this.#hostRule);
    this.#hostRule = undefined;
  }

  /**
   * Returns a function that undoes the scrolling which a change of height causes, such as at the end of the page. Below
   * a sticky diagram, it keeps the current step as far from the reading line as it was. Another step would close the
   * panel.
   */
  #rememberPlace(): () => void {
    const { host } = this.#root;
    const step = (host.getRootNode() as ParentNode).querySelector(
      `[aria-current=step][data-ds-for="${CSS.escape(host.id)}"]`,
    );
    const isAboveStep = step && coveredBy(host, step) > 0;
    if (!isAboveStep && !this.#panel) return () => undefined;

    const position = (): number =>
      isAboveStep
        ? step.getBoundingClientRect().top - readingLine(coveredBy(host, step), viewOf(step))
        : host.getBoundingClientRect().top;
    const before = position();
    return () => {
      const moved = Math.round(position() - before);
      if (moved) scrollNow(moved, panesOf(host)[0]);
    };
  }

  /** The edges of what the reader can see, from the diagram's top. They are in layout px, since it may be scaled. */
  get #sight() {
    const box = this.#base.getBoundingClientRect();
    const scale = box.width / this.#base.offsetWidth || 1;
    const { top, bottom } = visibleRange(this.#base);
    const [pane] = panesOf(this.#base);
    // This is how a page says that its own header covers the top of the window.
    const padding = parseFloat(getComputedStyle(pane ?? document.documentElement).scrollPaddingTop) || 0;
    return {
      top: (top + padding - box.top) / scale,
      bottom: (bottom - box.top) / scale - EDGE,
      scroll: (px: number) => scrollNow(px * scale, pane),
    };
  }

  /** Where the bar ends, in px from the top of the diagram. A compact diagram has its bar on the stage. */
  get #barBottom(): number {
    const bar = this.#find('.controls');
    return bar ? bar.offsetTop + bar.offsetHeight : this.#base.offsetHeight;
  }

  /** Puts the panel in the first place that suits it. */
  #choose(panel: HTMLElement, mayCover: boolean, isNew: boolean, keepPlace: () => void): Place {
    const { compact, width } = this.#view;
    const isSmall = compact || layoutAt(width) === 'phone';
    // The table and the list of readouts stand in for what they cover.
    const isForReading = panel.matches('.table, .readouts');
    if (!compact && (isSmall ? mayCover : isForReading)) return this.#standOver(panel);

    const below = (insists = false): Place | undefined => this.#standBelow(panel, isNew, keepPlace, insists);
    const beside = !isSmall && ((!mayCover && this.#prefersBelow && below()) || this.#standInColumn(panel, isNew));
    if (beside) return beside;

    // The foot of a stage that is taller than the viewport may be far from the selection.
    if (this.#isTall && panel.matches('.inspector')) return isNew ? this.#standInWindow(panel) : 'over';

    if (isForReading) return below() || this.#standOver(panel);

    // A diagram that is too low to share its height grows after all, because the panel would hide its whole picture.
    return below() || this.#standInside(panel, isNew) || (!compact && below(true)) || this.#standOver(panel);
  }

  /** Whether the stage grows to fit its picture. */
  get #hasOwnHeight(): boolean {
    return this.#stage.style.getPropertyValue('--_content') !== '';
  }

  /** Whether the picture is a flowchart or a script, whose text cannot shrink much. */
  get #isChart(): boolean {
    return this.#hasOwnHeight && this.#root.host.matches('ds-system,ds-script');
  }

  /** Whether the stage is too tall to share the viewport with a panel. A protocol lays itself out for a lower one. */
  get #isTall(): boolean {
    return this.#hasOwnHeight && this.#stage.offsetHeight > viewOf(this.#base).height - (this.#isChart ? LOW / 2 : 0);
  }

  /** A panel goes below a chart or a low picture if the viewport has room, because a column would squeeze it. */
  get #prefersBelow(): boolean {
    const needsWidth = this.#isChart || this.#stage.style.getPropertyValue('--_fitted') !== '';
    if (!needsWidth || this.#view.unboxed || layoutAt(this.#view.width) === 'wide') return false;

    const { top, bottom } = this.#sight;
    return this.#barBottom - HEADER + LOW <= bottom - top;
  }

  /** Leaves the panel over the picture, where its style sheet puts it. */
  #standOver(panel: HTMLElement): Place {
    panel.classList.remove('beside');
    return 'over';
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
    const top = isAbove ? y - CLEARANCE - height : Math.min(y + CLEARANCE, this.#base.offsetHeight - height);
    put(panel, (stage.offsetWidth - width) / 2, top, width, height);
    panel.scrollIntoView(NEAREST);
    return 'over';
  }

  /**
   * Makes the element taller for a panel below the bar, and scrolls so that both it and the picture are in sight. This
   * fails if the page has fixed the element's height, or cannot scroll, as on a slide.
   *
   * @param insists - Overrides a height that the page has set on the element itself.
   */
  #standBelow(panel: HTMLElement, isNew: boolean, keepPlace: () => void, insists: boolean): Place | undefined {
    if (this.#isInside) return undefined;

    const { compact } = this.#view;
    const { top, bottom } = this.#sight;
    // The heading may scroll out of sight.
    const heading = compact ? null : this.#find('.header:not(.untitled, .with-facts)');
    const pictureTop = Math.min(HEADER, heading?.offsetHeight ?? 0);
    const free = this.#raiseBar(pictureTop + bottom - top - LOW, compact ? LEAST_COMPACT : LEAST_STAGE);

    // A compact diagram shares the screen with its text, and an inspector has only a few rows.
    const most = compact || panel.matches('.inspector') ? LOW : ROOMY;
    const left = bottom - top - this.#barBottom;
    // On a short screen, an inspector scrolls rather than pushing the selected node out of sight.
    const least = !compact && panel.matches('.inspector') ? clamp(Math.ceil(pictureTop + left), LOWEST, LOW) : LOW;
    const room = Math.floor(Math.max(least, Math.min(most, left)));
    put(panel, 0, this.#barBottom, this.#base.offsetWidth, room < LOW ? room : Math.max(room, free));
    const hasGrown = this.#grow(Math.max(0, room - free), insists);
    keepPlace();
    if (hasGrown && (!isNew || this.#scrollTo(panel, pictureTop))) return 'below';

    this.#giveRoomBack();
    keepPlace();
    return undefined;
  }

  /** Where the element cannot grow, the stage lends the panel all of its room, provided that it has enough. */
  #standInside(panel: HTMLElement, isNew: boolean): Place | undefined {
    const free = this.#raiseBar(this.#base.offsetHeight - LOW, 0);
    this.#isInside = free >= LOWEST;
    if (!this.#isInside) return void this.#giveRoomBack();

    put(panel, 0, this.#barBottom, this.#base.offsetWidth, free);
    if (isNew) panel.scrollIntoView(NEAREST);
    return 'below';
  }

  /** Asks for more height, and returns whether the page has given it. */
  #grow(added: number, insists: boolean): boolean {
    const host = this.#root.host as HTMLElement;
    const wanted = host.offsetHeight + added;
    const parent = parentOf(host)!;
    if (this.#view.compact || insists) {
      // The page's height is that of the picture alone. A parent's fixed height still limits the element.
      const height = parseFloat(getComputedStyle(host).height) + added;
      const rule = (this.#hostRule = new host.ownerDocument.defaultView!.CSSStyleSheet());
      const limit = `max-block-size:100%${insists ? '!important' : ''}`;
      // The added height is the panel's, so a strip that had no room does not return.
      const strip = this.#outer.hasAttribute('data-squeezed') ? '.base>slot[name=strip]>*{display:none}' : '';
      rule.replaceSync(`@media screen{:host{block-size:${height}px!important;${limit}}${strip}}`);
      this.#root.adoptedStyleSheets = [...this.#root.adoptedStyleSheets, rule];
    }
    setLengths(this.#base, { _added: added });
    return host.offsetHeight >= wanted - 1 && !isClipped(host, parent) && !(insists && reachesBelow(host, parent));
  }

  /** Scrolls to the whole panel and as much of the picture as fits. Returns whether the panel is in sight. */
  #scrollTo(panel: HTMLElement, pictureTop: number): boolean {
    const hidden = (): number => panel.offsetTop + panel.offsetHeight - this.#sight.bottom;
    if (hidden() > EDGE) {
      const [pane] = panesOf(this.#base);
      const start = scrollOf(pane);
      this.#sight.scroll(hidden());
      // The page may end too soon or snap to its next slide, and a sticky diagram does not move at all.
      if (Math.abs(hidden()) > EDGE + 1) {
        scrollNow(start - scrollOf(pane), pane);
        return false;
      }
    } else if (!this.#view.compact && this.#sight.top > pictureTop)
      this.#sight.scroll(Math.max(hidden(), pictureTop - this.#sight.top));

    // This also scrolls a box that hides its overflow, which the reader cannot do.
    panel.scrollIntoView(NEAREST);
    return true;
  }

  /**
   * Moves the bar up until it ends at `limit`: first above a strip, and then by shrinking the stage down to `least`.
   * Returns the room that this frees below the bar, in px.
   */
  #raiseBar(limit: number, least: number): number {
    const base = this.#base;
    const held = parseFloat(getComputedStyle(base).height);
    this.#outer.dataset['panel'] = 'below';
    // The reader may have picked a message in the strip.
    if (this.#barBottom > limit && this.#view.selection?.kind !== 'message')
      base.style.setProperty('--_strip-order', '1');

    const height = this.#stage.offsetHeight;
    const lent = Math.min(this.#barBottom - limit, height - least, height * MOST_LENT);
    setLengths(base, { _held: held, _lent: Math.max(0, Math.ceil(lent)) });
    return Math.max(0, Math.floor(held - this.#barBottom));
  }
}
