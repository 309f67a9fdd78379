/**
 * Fits actions into the transport bar. Those that would wrap to a second line are hidden, and remain available in the
 * sheet. All start hidden: a bar that wrapped while it was measured would make scroll anchoring move the page.
 */

/** Width reserved to keep the time slider usable: a fraction of the bar, and a minimum in px. */
const SLIDER = { share: 0.18, least: 110 } as const;

const isOffered = (part: HTMLElement): boolean => part.classList.contains('in-bar');

/** Hides actions that do not fit, starting from the last. Returns how many remain. */
export function fitBar(bar: HTMLElement): number {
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
