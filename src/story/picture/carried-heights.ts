/** The heights that the markup of a script or a system carries, so that a page can reserve them before any code runs. */
import type { Growth, Moment } from '../concept.ts';
import type { MarkupElement } from '../markup/element.ts';
import type { LayOutSheet, Scripted } from '../scripted.ts';
import { FIGURE_STRIP, FOLDED_STRIP, FOOTER, HEADER, typicalColumn } from './breakpoints.ts';
import { shows } from './layers.ts';

const columns = [
  { property: '--ds-narrow-height', tall: true },
  { property: '--ds-wide-height', tall: false },
];
/** In px: a script's line and controls, the controls alone, and the padding of an open sequence. */
const heights = { belowScript: 78, controls: FOOTER.wide, drawer: 16 };

export interface Measured<State> extends Pick<Growth<Moment<State>>, 'size' | 'fittedHeight'> {
  readonly scripted?: Scripted<Moment<State>> | undefined;
  /** Lays out the sequence below a script. */
  readonly code?: LayOutSheet<Moment<State>> | undefined;
  /** The chart or sequence diagram inside the diagram. */
  readonly strip: Pick<MarkupElement, 'localName' | 'getAttribute'> | null;
}

function stripHeight<State>({ scripted, code, strip }: Measured<State>, moment: Moment<State>, width: number): number {
  if (!strip || !shows(moment, 'strip')) return 0;
  if (strip.localName === 'ds-chart') return FIGURE_STRIP.chart;
  if (!code) return FIGURE_STRIP.sequence;

  const isFolded = (moment.tall || strip.getAttribute('folded') !== null) && scripted?.showsOrder(moment.settings);
  return isFolded ? FOLDED_STRIP : code.sheet(moment, width - 2 * heights.drawer).stripHeight + heights.drawer;
}

export interface CarriedHeight {
  readonly property: string;
  readonly px: number;
  /** Whether the page would reserve this height anyway. */
  readonly isUsual: boolean;
}

/** Returns the heights in a narrow and a wide column, or none if the picture is hidden. */
export const carriedHeights = <State>(diagram: Measured<State>, opening: Moment<State>): CarriedHeight[] =>
  (shows(opening, 'picture') ? columns : []).map(({ property, tall }) => {
    const { width, stage, below } = typicalColumn(tall);
    const moment = { ...opening, tall };
    const fitted = diagram.fittedHeight?.(moment, width);
    const picture = Math.max(fitted ?? 0, (diagram.size(moment, width)?.height ?? 0) + HEADER);
    const isUsual = !diagram.scripted && !fitted && picture <= stage;
    const footer =
      (diagram.scripted ? heights.belowScript : below) - (moment.settings['noControls'] ? heights.controls : 0);
    const px = Math.ceil((isUsual ? stage : picture) + footer + stripHeight(diagram, moment, width));
    return { property, px, isUsual };
  });

/** Returns the text of a `style` attribute. A usual height is left out, because it follows the column's width. */
export const asStyle = (carried: readonly CarriedHeight[]): string =>
  carried.flatMap(({ property, px, isUsual }) => (isUsual ? [] : `${property}: ${px}px`)).join('; ');
