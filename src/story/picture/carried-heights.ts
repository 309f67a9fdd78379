/** The heights that the markup of a script or a system carries, so that a page can reserve them before any code runs. */
import type { Growth, Moment } from '../concept.ts';
import type { LayOutSheet, Scripted } from '../scripted.ts';
import { HEADER } from './breakpoints.ts';
import { shows } from './layers.ts';

/** A typical column of each kind: its width, a system's usual stage, and what lies below that stage, in px. */
const columns = [
  { property: '--ds-narrow-height', width: 358, stage: 358, below: 116, tall: true },
  { property: '--ds-wide-height', width: 720, stage: 450, below: 93, tall: false },
];
/** In px: a script's line and controls, the controls alone, a folded sequence, and the padding of an open one. */
const heights = { belowScript: 78, controls: 50, folded: 44, drawer: 16 };

export interface Measured<State> {
  readonly size: Growth<Moment<State>>['size'];
  readonly scripted?: Scripted<Moment<State>> | undefined;
  /** Lays out the sequence below a script. */
  readonly code?: LayOutSheet<Moment<State>> | undefined;
  /** The tag of the chart or sequence diagram inside the diagram. */
  readonly strip: string | undefined;
}

function stripHeight<State>({ scripted, code, strip }: Measured<State>, moment: Moment<State>, width: number): number {
  if (!strip || !shows(moment, 'strip')) return 0;
  if (!code || strip === 'ds-chart') return strip === 'ds-chart' ? 148 : 176;
  const isFolded = moment.tall && scripted?.showsOrder(moment.settings);
  return isFolded ? heights.folded : code.sheet(moment, width - 2 * heights.drawer).stripHeight + heights.drawer;
}

/** Returns the text of a `style` attribute. It leaves out a column in which a system has the usual height. */
export const carriedHeights = <State>(diagram: Measured<State>, opening: Moment<State>): string =>
  columns
    .flatMap(({ property, width, stage, below, tall }) => {
      const moment = { ...opening, tall };
      const picture = (diagram.size(moment, width)?.height ?? 0) + HEADER;
      if (!shows(moment, 'picture') || (!diagram.scripted && picture <= stage)) return [];
      const footer =
        (diagram.scripted ? heights.belowScript : below) - (moment.settings['noControls'] ? heights.controls : 0);
      return `${property}: ${Math.ceil(picture + footer + stripHeight(diagram, moment, width))}px`;
    })
    .join('; ');
