/** What the transport bar has room for: actions that would break it into a second line are put away, and the sheet has them. */

/** What stays with the time slider, so that it can still be aimed at: a share of the bar, and px at least. */
const SLIDER = { share: 0.25, least: 130 } as const;

const isOffered = (part: HTMLElement): boolean => part.classList.contains('in-bar');

/** Puts actions away from the last one on. Returns how many stay. */
export function fitBar(bar: HTMLElement): number {
  const { columnGap, paddingInlineStart, paddingInlineEnd } = getComputedStyle(bar);
  const gap = parseFloat(columnGap);
  const parts = [...bar.children].filter(
    (part): part is HTMLElement => part instanceof HTMLElement && !part.matches('.scrubber, .no-scrubber'),
  );
  const offered = parts.filter(isOffered);
  // Read first, then write: what is put away keeps its width, and nothing is laid out twice.
  const widths = offered.map((part) => part.offsetWidth + gap);
  const inner = bar.clientWidth - parseFloat(paddingInlineStart) - parseFloat(paddingInlineEnd);
  let room = inner - (bar.querySelector('.no-scrubber') ? 0 : Math.max(SLIDER.least, SLIDER.share * inner));
  for (const part of parts) if (!isOffered(part) && part.offsetWidth > 0) room -= part.offsetWidth + gap;
  const fits = widths.findIndex((width) => (room -= width) < 0);
  const kept = fits < 0 ? offered.length : fits;
  offered.forEach((part, at) => part.classList.toggle('away', at >= kept));
  return kept;
}
