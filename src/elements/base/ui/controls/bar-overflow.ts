/**
 * Fits the transport bar into one row. It measures, because the reader's font and language decide how wide the labels
 * are. Whatever it hides is in the menu.
 */

/** Width reserved to keep the time slider usable: a fraction of the bar, and a minimum in px. */
const SLIDER = { share: 0.18, least: 110 } as const;

/** The height of a row, as a multiple of the bar's font size. It holds three lines of a dense label. */
const ROW = 3.2;

/** The values of `data-fit`, from the mildest. If none of them is enough, as with very large text, the bar wraps. */
const FITS = ['dense', 'dense no-back', 'dense no-back no-forward'];

const isOffered = (part: HTMLElement): boolean => part.classList.contains('in-bar');

/** Hides actions that do not fit, starting from the last. Returns how many remain. */
function fitActions(bar: HTMLElement): number {
  const { columnGap, paddingInlineStart, paddingInlineEnd } = getComputedStyle(bar);
  const gap = parseFloat(columnGap);
  const parts = [...bar.children].filter(
    (part): part is HTMLElement => part instanceof HTMLElement && !part.matches('.scrubber, .no-scrubber'),
  );
  const offered = parts.filter(isOffered);
  // Read before writing, to avoid a second layout. Hidden actions keep their width.
  const widths = offered.map((part) => part.offsetWidth + gap);
  const inner = bar.clientWidth - parseFloat(paddingInlineStart) - parseFloat(paddingInlineEnd);
  let room = inner - (bar.querySelector('.no-scrubber') ? 0 : Math.max(SLIDER.least, SLIDER.share * inner));
  for (const part of parts) if (!isOffered(part) && part.offsetWidth > 0) room -= part.offsetWidth + gap;
  const fits = widths.findIndex((width) => (room -= width) < 0);
  const kept = fits < 0 ? offered.length : fits;
  offered.forEach((part, at) => part.classList.toggle('away', at >= kept));
  return kept;
}

/** Whether the last button is pushed into the bar's padding, or a label has too many lines for the row. */
function isCrowded(bar: HTMLElement): boolean {
  const more = bar.querySelector<HTMLElement>('.more-button');
  if (!more) return false;

  const { paddingInlineEnd, fontSize } = getComputedStyle(bar);
  const toEdge = Math.min(more.offsetLeft, bar.clientWidth - more.offsetLeft - more.offsetWidth);
  const row = Math.max(more.offsetHeight, ROW * parseFloat(fontSize));
  const offers = [...bar.querySelectorAll(':is(.main, .question, .pair):not(.away)')];
  return toEdge < parseFloat(paddingInlineEnd) - 1 || offers.some(({ scrollHeight }) => scrollHeight > row);
}

/** Gives the bar the mildest fit that is enough. Returns how many of its optional actions remain. */
export function fitBar(bar: HTMLElement): number {
  // A height that changed between the trials would make scroll anchoring move the page.
  if (bar.dataset['fit']) bar.style.blockSize = `${bar.offsetHeight}px`;
  delete bar.dataset['fit'];
  const kept = fitActions(bar);

  if (isCrowded(bar)) {
    bar.style.blockSize = `${bar.offsetHeight}px`;
    const isEnough = (fit: string): boolean => {
      bar.dataset['fit'] = fit;
      return !isCrowded(bar);
    };
    bar.dataset['fit'] = FITS.find(isEnough) ?? 'wrap';
  }
  bar.style.blockSize = '';
  return kept;
}
