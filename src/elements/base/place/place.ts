/** Describes where the reader is by an element, which stays valid when the layout changes, unlike a scroll offset. */
import { coveredBy, hysteresis, readingLine } from './reading-line.ts';
import { viewOf } from './view.ts';

export interface Place {
  /** Null while the page has no such element. */
  readonly element: Element | null;
  /** A point of the element, as a fraction of its height. */
  readonly part: number;
  /** Where that point belongs: at a fraction of the viewport's height, at the reading line, or where a link puts it. */
  readonly at: number | 'line' | 'link';
}

const stepSelector = '[data-ds-for]:not([data-ds])';

const scrollPadding = (): number => parseFloat(getComputedStyle(document.documentElement).scrollPaddingTop) || 0;

function coveredAbove(step: Element): number {
  const figure = step.closest('ds-steps')?.firstElementChild;
  return coveredBy(figure ?? document.getElementById(step.getAttribute('data-ds-for')!), step);
}

const lineOf = (step: Element): number => readingLine(coveredAbove(step), viewOf(step));

/** The diagram of `<ds-steps>` is not sticky until the element is defined. */
const movesWithPage = (element: Element, { position }: CSSStyleDeclaration): boolean =>
  position !== 'fixed' && position !== 'sticky' && !element.matches('ds-steps>:first-child');

const scrollsItself = (element: Element, { overflowY }: CSSStyleDeclaration): boolean =>
  /auto|scroll/.test(overflowY) && element.scrollHeight > element.clientHeight;

/** The innermost blocks in the viewport. It skips what is off screen, which the page may not have laid out. */
function blocksInView(parent: Element, edge: number): Element[] {
  return [...parent.children].flatMap((child) => {
    const { top, bottom, height, width } = child.getBoundingClientRect();
    // An element with `display: contents` has no box, but its children do.
    if (height + width > 0 && (bottom <= edge || top >= innerHeight)) return [];
    const style = getComputedStyle(child);
    if (style.display === 'none' || !movesWithPage(child, style)) return [];
    const isOpaque =
      /^ds-(?!steps)/.test(child.localName) || child.matches('svg,details:not([open])') || scrollsItself(child, style);
    const inner = isOpaque ? [] : blocksInView(child, edge);
    return inner.length > 0 || height === 0 || style.display === 'inline' ? inner : [child];
  });
}

/** The step that spans the reading line, if any. */
function stepAtLine(steps: readonly Element[]): Place | undefined {
  const places = steps.flatMap((element) => {
    const { top, height } = element.getBoundingClientRect();
    const past = lineOf(element) - top;
    const margin = (element.hasAttribute('aria-current') ? -hysteresis : hysteresis) / 2;
    return past >= margin && past < height + 2 * hysteresis
      ? { element, part: past / height, at: 'line' as const }
      : [];
  });
  return places.at(-1);
}

function placeOfBlock(element: Element): Place {
  const { top, height } = element.getBoundingClientRect();
  return { element, part: Math.max(0, -top) / height, at: Math.max(0, top) / innerHeight };
}

/**
 * Looks at what the reader sees. `anchor` is the first block, which must not move when something above it grows. `place`
 * is the step or paragraph to return to when everything moves.
 *
 * @param used - The element that the reader last clicked or typed in.
 */
export function lookAtPage(used: Node | null): {
  readonly anchor?: Element | undefined;
  readonly place?: Place | undefined;
} {
  if (scrollY <= 0) return {};
  const all = blocksInView(document.body, scrollPadding());
  const steps = [...new Set(all.flatMap((block) => block.closest(stepSelector) ?? []))];
  const covered = steps[0] ? coveredAbove(steps[0]) : 0;
  const blocks = all.filter((block) => !block.closest(stepSelector) || block.getBoundingClientRect().bottom > covered);
  const block =
    blocks.find((each) => {
      const { top } = each.getBoundingClientRect();
      return top > -1 && top < innerHeight / 2;
    }) ?? blocks[0];
  // A diagram that is coming into view from above may still be loading, and must grow upwards.
  const isEntering = blocks[0]?.localName.includes('-') && !blocks[0].contains(used);
  return { anchor: isEntering ? block : blocks[0], place: stepAtLine(steps) ?? (block && placeOfBlock(block)) };
}

export const isShown = (element: Element | null | undefined): element is Element => !!element?.getClientRects().length;

/** The target of the URL's fragment, if scrolling the page is what brings it into view. */
export const linkedPlace: Place = {
  part: 0,
  at: 'link',
  get element() {
    // A text fragment has a target too, but the browser centres it and hides the fragment.
    const target = location.hash ? document.querySelector(':target') : null;
    for (let at = target; at && at !== document.body; at = at.parentElement) {
      const style = getComputedStyle(at);
      if (!movesWithPage(at, style) || (at !== target && scrollsItself(at, style))) return null;
    }
    return target;
  },
};

/** Where the browser puts the target of a link, in px from the top of the viewport. */
export const linkedTop = (target: Element): number =>
  scrollPadding() + (parseFloat(getComputedStyle(target).scrollMarginTop) || 0);

/** How far the page must scroll to show a place, in px. */
export function distanceTo({ element, part, at }: Place): number {
  if (!isShown(element)) return 0;
  const { top, height } = element.getBoundingClientRect();
  if (typeof at === 'number') return top + part * height - at * innerHeight;
  // A step must clear the line by enough to be the current one, whichever was current before.
  const clear = hysteresis / 2 + 2;
  if (at === 'line') return top + Math.max(clear, Math.min(part * height, height - clear)) - lineOf(element);
  // With large text, a header's scroll padding would leave a linked step below the line.
  const step = element.closest(stepSelector);
  return top - Math.min(linkedTop(element), step ? lineOf(step) - clear : Infinity);
}
