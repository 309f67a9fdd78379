/**
 * Keeps the reader's step or paragraph in view while the layout changes. Browsers keep a scroll offset instead.
 *
 * - When something above the viewport changes height and the browser does not make up for it, this does.
 * - When the width or the text size changes, it returns to the reader's place.
 * - A link, a reload or Back sends the browser to an offset. If the page arrives there, it goes on to the place that
 *   the offset stood for. If it comes to rest elsewhere, the reader or the page's own script has taken over.
 *
 * After the last two, the place is pinned until the reader or a script does anything, since more may be loading.
 */
import { Journey } from './journey.ts';
import { distanceTo, isShown, linkedPlace, lookAtPage } from './place.ts';
import type { Place } from './place.ts';
import { save, savedAt } from './saved-places.ts';
import { listening, Scrolling } from './scrolling.ts';
import { scrollNow } from './view.ts';

// Also needed on every page, and too large for the loader.
export { prepareToPrint } from './prepare-to-print.ts';

/** What happened when the loader reserved space. By then, the browser may already have scrolled to a link's target. */
interface Shift {
  /** How far the browser's scroll anchoring moved the page, in px. */
  readonly anchoredBy: number;
  /** Where the target was before, in px from the top of the page. NaN if there was none. */
  readonly targetAt: number;
  /** The address that was loading, if the page was at its top and nothing has scrolled it since. Otherwise empty. */
  readonly unscrolledAt: string;
}

function measure() {
  const { documentElement: root, body } = document;
  return {
    offset: scrollY,
    end: document.scrollingElement!.scrollHeight - document.scrollingElement!.clientHeight,
    height: document.scrollingElement!.scrollHeight,
    /** When this changes, text wraps anew. Pinching changes `innerWidth`, but not this width. */
    wrapping: [root.clientWidth, getComputedStyle(root).fontSize, getComputedStyle(body).fontSize].join(),
  };
}

function snapshot(pinned?: Place, used: Node | null = null) {
  const { anchor, place } = lookAtPage(used);
  const anchorTop = anchor?.getBoundingClientRect().top ?? 0;
  // A copy, because the target of the link changes with the address.
  return { ...measure(), address: location.href, anchor, anchorTop, place: pinned ? { ...pinned } : place };
}

/** The page can turn scroll anchoring off, and Safari before 27 has none. */
const browserAnchors = (): boolean =>
  [document.documentElement, document.body].every(
    (element) => getComputedStyle(element).getPropertyValue('overflow-anchor') === 'auto',
  );

class PlaceKeeper {
  readonly #scrolling = new Scrolling(() => this.#rest());
  #pinned: Place | undefined;
  #journey: Journey | undefined;
  #used: Node | null = null;
  #last = snapshot();

  constructor() {
    this.#arrive();
    const check = (): void => this.check();
    addEventListener('scroll', check);
    addEventListener('resize', check);
    // With `height: 100%`, the root and the body do not grow with their content.
    const sizes = new ResizeObserver(check);
    for (const element of [document.documentElement, document.body, ...document.body.children]) sizes.observe(element);
    for (const type of ['wheel', 'pointerdown', 'keydown', 'click'])
      addEventListener(type, () => (this.#pinned = this.#journey = undefined), listening);
    const use = ({ target }: Event): void => {
      this.#used = target instanceof Node ? target : null;
      this.check();
    };
    for (const type of ['keydown', 'click']) addEventListener(type, use, listening);
    // The browser's last attempt to restore the position comes with this event.
    addEventListener('load', () => requestAnimationFrame(check));
    // Fires for links within the page too, except for one that leads to the current address.
    addEventListener('popstate', () => {
      if (this.#last.address !== location.href) this.#save();
      this.#expect(true);
    });
    addEventListener('click', ({ target, defaultPrevented }) => {
      const link = (target as Partial<Element>).closest?.<HTMLAnchorElement>('a');
      if (link?.href === location.href && !defaultPrevented) this.#expect(false);
    });
    // A phone may discard a hidden tab without a `pagehide`.
    for (const type of ['pagehide', 'visibilitychange']) addEventListener(type, () => this.#save());
  }

  /** @param isOwn - Whether the library has just changed the layout, so that only the browser can have scrolled. */
  check(isOwn = false): void {
    if (matchMedia('print').matches || innerWidth === 0) return;
    // Full screen takes a diagram out of the page, and a presenter may scroll the text behind it.
    if (document.fullscreenElement?.contains(document.body) === false) {
      this.#pinned = undefined;
      this.#last = { ...this.#last, anchor: undefined, place: undefined };
      return;
    }
    const [last, now] = [this.#last, measure()];
    const scrolled = now.offset - last.offset;
    const moved = isShown(last.anchor) ? last.anchor.getBoundingClientRect().top - last.anchorTop : -scrolled;
    const isRewrapped = now.wrapping !== last.wrapping;
    const isResized = isRewrapped || now.height !== last.height;
    // A transform also moves the anchor, but does not resize the page.
    const grown = isResized ? moved + scrolled : 0;
    const isCutShort = isResized && scrolled < 0 && now.offset >= now.end - 1;
    const isScrolledAway = !isCutShort && !(isOwn && isResized) && scrolled !== 0 && Math.abs(moved) >= 1;

    // Offsets from before mean nothing now.
    if (isRewrapped && this.#pinned) this.#journey = undefined;
    this.#journey?.carry(grown);
    const reached = this.#journey?.reached(now);
    if (reached) this.#pinned = reached;
    else if (isRewrapped) this.#pinned ??= last.place;
    else if (isScrolledAway) this.#pinned = undefined;

    if (this.#pinned) {
      const distance = reached || isResized ? distanceTo(this.#pinned) : 0;
      if (Math.abs(distance) >= 1) scrollNow(distance);
    } else {
      // A script that scrolls in the same frame already aims at the new layout.
      const isUnanchored = this.#scrolling.isByReader && !browserAnchors();
      const distance = isScrolledAway ? (isUnanchored ? grown : 0) : grown && moved;
      if (Math.abs(distance) >= 1) this.#scrolling.correctBy(distance);
    }
    this.#last = snapshot(this.#pinned, this.#used);
  }

  /** Accounts for what the loader changed before this module loaded. */
  catchUp({ anchoredBy, targetAt, unscrolledAt }: Shift): void {
    this.#journey?.carry(anchoredBy);
    this.#journey?.sawTargetAt(targetAt);
    // WebKit sometimes finishes a reload without restoring any offset.
    if (unscrolledAt === location.href && scrollY === 0) this.#goTo(this.#pinned ?? this.#journey?.saved?.place);
  }

  /** While the page loads, the browser may not have scrolled yet, or may have aimed at an earlier layout. */
  #arrive(): void {
    const [{ type } = { type: 'navigate' }] = performance.getEntriesByType(
      'navigation',
    ) as PerformanceNavigationTiming[];
    const isReturn = type === 'reload' || type === 'back_forward';
    this.#expect(isReturn, true);
    if (document.readyState === 'complete') return;
    const top = linkedPlace.element?.getBoundingClientRect().top ?? -Infinity;
    if (isReturn) this.#goTo(scrollY === 0 ? this.#journey?.saved?.place : undefined);
    else if (top > -Infinity && (scrollY === 0 || (top > -1 && top < innerHeight))) this.#goTo(linkedPlace);
  }

  #goTo(place: Place | undefined): void {
    this.#pinned = place;
    if (place) scrollNow(distanceTo(place));
    this.#last = snapshot(this.#pinned, this.#used);
  }

  #expect(mayRestore: boolean, isLoading = false): void {
    const saved = mayRestore && history.scrollRestoration === 'auto' ? savedAt(location.href) : undefined;
    this.#pinned = undefined;
    this.#journey = new Journey(saved, isLoading);
  }

  #rest(): void {
    this.check();
    if (!this.#pinned && this.#journey?.from !== scrollY) this.#journey = undefined;
    this.#scrolling.settle();
    this.#last = snapshot(this.#pinned, this.#used);
  }

  #save(): void {
    const { address, offset, height, place } = this.#last;
    save(address, place && { offset, height, place });
  }
}

let keeper: PlaceKeeper | undefined;
let isChanging = false;

/** Keeps the reader's place from now on. */
export function keepPlace(shift?: Shift): void {
  if (!document.body || !document.scrollingElement) return;
  keeper ??= new PlaceKeeper();
  if (shift) keeper.catchUp(shift);
  keeper.check();
}

/** Call this before a change that may be several viewports tall, after which the browser could anchor to anything. */
export function beforeLayoutChange(): void {
  if (isChanging) return;
  isChanging = true;
  keepPlace();
  queueMicrotask(() => {
    isChanging = false;
    keeper?.check(true);
  });
}
