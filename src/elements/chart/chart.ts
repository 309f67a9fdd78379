/** Types and helpers shared by time charts and sweep charts. */
import { FIGURE_STRIP } from '../../story/picture/breakpoints.ts';
import type { SettingValue } from '../../models/kernel/settings.ts';
import type { Scene, Size } from '../attached/time-view.ts';
import type { Table } from '../../story/concept.ts';
import { BadAttribute } from '../../story/checks/bad-attribute.ts';
import type { Enclosing } from '../../story/plot/poster.ts';
import { measuredText } from '../../story/plot/quantity.ts';
import type { Story } from '../../story/story.ts';
import type { ParameterTargets } from '../../story/parameter.ts';
import type { Measures, Unit } from '../../story/text/measures.ts';
import type { PhraseValues, Translate } from '../../story/text/strings.ts';
import type { Readouts } from './sampler.ts';
import { chartMessages } from '../../languages/en/chart.ts';
import { defineMessages } from '../../story/text/message.ts';

/** A diagram that is plotted. */
export interface Subject {
  readonly id: string;
  /** Its name in a comparison. */
  readonly label: string;
  /** The author's words for its line, which replace the whole label. */
  readonly lineName?: string | undefined;
  readonly isBaseline?: boolean;
  readonly story: Story;
  readonly endMs: number;
  readonly measures: Measures;
  readonly targets: ParameterTargets | undefined;
  readonly figure?: Enclosing | undefined;
  /** The kind of reader change that produced this story. */
  readonly cause?: 'action' | 'setting' | undefined;
}

export interface ChartPoint {
  /** Simulated ms, or in a sweep the value of the setting. */
  readonly x: SettingValue;
  /** The readout, or in a sweep its median. Null if there is no value. */
  readonly y: number | null;
  /** In a sweep, the minimum across the seeds. */
  readonly low?: number;
  /** In a sweep, the maximum across the seeds. */
  readonly high?: number;
}

/** One line of a chart. */
export interface ChartSeries {
  /** Id of the diagram, as written in `for`. */
  readonly for: string;
  /** Name of the readout, such as `waiting.postgres`. */
  readonly name: string;
  /** The readout's unit. */
  readonly unit: Unit;
  /** The plotted samples. */
  readonly points: readonly ChartPoint[];
}

export interface Playhead {
  readonly timeMs: number;
  /** Nothing beyond the playhead is drawn. */
  readonly hidesFuture?: boolean;
  /** During playback, movements of less than a pixel are not drawn. */
  readonly isMoving: boolean;
  /** A readout getter for each subject, or null if the subject is not at this time. */
  readonly readouts: readonly ((() => Readouts) | null)[];
}

/** The results so far, ready to be shown. */
export interface ChartView {
  readonly series: readonly ChartSeries[];
  readonly title: string;
  readonly summary: string;
  readonly note: string;
  table(): Table;
  /** The summary and table of a time chart, truncated at `timeMs`. */
  until?(timeMs: number): Pick<ChartView, 'summary' | 'table'>;
  draw(size: Size, playhead: Playhead): Scene;
}

/** Constructors and methods throw `BadAttribute`. */
export interface Chart {
  /** Finished and total runs of a sweep. */
  readonly progress?: readonly [done: number, total: number];
  naturalHeight(width: number, isStrip: boolean): number;
  /** Computes while `hasTime()` is true. Returns true when complete. */
  work(hasTime: () => boolean): boolean;
  view(): ChartView;
}

/** Of a chart with one panel inside a figure, which the loader reserves. */
export const figureHeight = FIGURE_STRIP.chart;

export const advice = defineMessages(chartMessages);
export const problem = (attribute: string, id: keyof typeof chartMessages, values: PhraseValues = {}): BadAttribute =>
  new BadAttribute(attribute, advice(id, values));

export const cellText = (value: number | null | undefined, unit: Unit, { tag }: Translate): string =>
  typeof value === 'number' ? measuredText(value, unit, tag) + (unit === 'per-second' ? '/s' : '') : '–';

export const isSameSize = (a: Size, b: Size): boolean =>
  a.width === b.width && a.height === b.height && a.isStrip === b.isStrip;
