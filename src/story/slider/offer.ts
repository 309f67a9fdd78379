/** What a slider's attributes mean for a story. It needs no DOM, so the command line uses it too. */
import type { SettingValue } from '../../models/kernel/settings.ts';
import type { Parameter } from '../parameter.ts';
import { parseValues, unitOf } from '../run/parameters.ts';
import type { Story } from '../story.ts';
import { labelledValues } from './labels.ts';
import { rangeOf, rangeOver } from './range.ts';
import type { Range } from './range.ts';

export type WrittenValues = { readonly [attribute in 'min' | 'max' | 'step' | 'values' | 'labels']: string };

export interface Offer {
  /** Null unless the input is a track. */
  readonly range: Range | null;
  /** The values that the reader can choose, in the order shown. */
  readonly values: readonly SettingValue[];
}

/** The interface through which a gesture moves a slider. */
export interface SliderHandle {
  readonly values: readonly SettingValue[];
  readonly value: SettingValue;
  /** The time of the action that it varies, in simulated ms. Undefined for a setting. */
  readonly actionMs: number | undefined;
  textOf(value: SettingValue): string;
  /** The first diagram's story with this value, without the reader's actions. */
  storyFor(value: SettingValue): Story;
  /**
   * Resolves when the diagram has this value, or a later one.
   *
   * @param isDragging - In a step, shows the result at once, instead of playing the step again.
   */
  choose(value: SettingValue, isDragging?: boolean): Promise<void>;
}

/** Bounds the list for a very fine `step`. The track itself has every value. */
const mostListed = 2000;

const lastOn = ({ min, max, step }: Range): number => Math.floor(Number(((max - min) / step).toFixed(6)));

export const listsAll = ({ range, values }: Offer): boolean => !range || values.length > lastOn(range);

function valuesOn(range: Range): readonly number[] {
  const { min, step, stops } = range;
  const last = lastOn(range);
  const stride = Math.ceil((last + 1) / mostListed);
  const valueAt = (at: number): number => Number((min + Math.min(last, at * stride) * step).toPrecision(12));
  return stops ?? Array.from({ length: Math.ceil(last / stride) + 1 }, (_, at) => valueAt(at));
}

/**
 * @param initial - The author's value.
 * @throws `BadAttribute`
 */
export function offerOf(parameter: Parameter, initial: SettingValue, written: WrittenValues): Offer {
  if (written.labels.trim()) return { range: null, values: labelledValues(parameter, written) };
  if (!unitOf(parameter)) return { range: null, values: parseValues(parameter, written.values) };
  const range = written.values.trim()
    ? rangeOver(parseValues(parameter, written.values).map(Number))
    : rangeOf(parameter, Number(initial), written);
  return { range, values: valuesOn(range) };
}
