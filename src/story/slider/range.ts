/** Maps a numeric setting to the positions of a range input. */
import { multiples, roundStep } from '../plot/axis.ts';
import { BadAttribute } from '../checks/bad-attribute.ts';
import { isAutomatic, parseValue } from '../run/parameters.ts';
import { timeUnit } from '../plot/quantity.ts';
import type { Parameter } from '../parameter.ts';
import { sliderMessages } from '../../languages/en/slider.ts';
import { defineMessages } from '../text/message.ts';

export interface Range {
  readonly min: number;
  readonly max: number;
  readonly step: number;
  /** If present, the input's value is an index into this list. */
  readonly stops?: readonly number[];
}

export const rangeOver = (values: readonly number[]): Range => {
  const stops = [...new Set(values)].sort((a, b) => a - b);
  return { min: 0, max: stops.length - 1, step: 1, stops };
};

/** The position that is closest to a value. */
export function positionOf({ stops, min, max }: Range, value: number): number {
  if (!stops) return Math.max(min, Math.min(max, value));
  const distances = stops.map((stop) => (stop === value ? 0 : Math.abs(stop - value)));
  return distances.lastIndexOf(Math.min(...distances));
}

const typicalOf = ({ spec }: Parameter, initial: number): number =>
  initial > 0 && initial < Infinity ? initial : spec.kind === 'duration' ? 100 : 10;

const within = ({ spec }: Parameter, min: number, max: number, values: readonly number[]): number[] =>
  values.filter((value) => value >= min && value <= max && (spec.kind !== 'integer' || Number.isInteger(value)));

/** Round numbers that grow by about a third each. */
function geometricRange(parameter: Parameter, initial: number, min: number, max: number): Range {
  const stops = [min, initial, max];
  const first = roundStep(typicalOf(parameter, initial) / 20);
  for (let stop = first; stop < max; stop = roundStep(stop * 1.01, [1, 1.5, 2, 3, 4, 5, 7])) {
    const unitMs = parameter.spec.kind === 'duration' ? timeUnit(stop)[1] : 1;
    stops.push(unitMs > 1000 ? Math.round(stop / unitMs) * unitMs : stop);
  }
  return rangeOver([
    ...within(parameter, min, max, stops),
    ...(isAutomatic(parameter, initial) ? [initial] : []),
    ...(('never' in parameter.spec && parameter.spec.never) || initial === Infinity ? [Infinity] : []),
  ]);
}

function evenRange(parameter: Parameter, initial: number, min: number, max: number): Range {
  const isWhole = parameter.spec.kind === 'integer';
  const coarse = Math.max(isWhole ? 1 : 0, roundStep((max - min) / 100));
  const divides = (size: number) => (value: number) => Number.isInteger(Number(((value - min) / size).toFixed(6)));
  const step = [coarse, coarse / 2, coarse / 5].find(
    (size) => (!isWhole || Number.isInteger(size)) && within(parameter, min, max, [initial, max]).every(divides(size)),
  );
  if (step !== undefined) return { min, max, step };
  return rangeOver(within(parameter, min, max, [min, ...multiples(min, max, coarse), initial, max]));
}

const advice = defineMessages(sliderMessages);
const problem = (attribute: string, id: keyof typeof sliderMessages, values = {}): BadAttribute =>
  new BadAttribute(attribute, advice(id, values));

/**
 * @param initial - The author's value. Unless `step` is set, the reader can always return to it.
 * @throws `BadAttribute`
 */
export function rangeOf(
  parameter: Parameter,
  initial: number,
  written: { readonly [limit in 'min' | 'max' | 'step']: string },
): Range {
  const { spec } = parameter;
  const limits = spec as { readonly min?: number; readonly max?: number };
  const read = (name: keyof typeof written, more?: object): number | undefined =>
    written[name].trim() === ''
      ? undefined
      : Number(parseValue({ ...parameter, spec: { ...spec, ...more } }, name, written[name]));
  const finite = { never: false, fallback: 0 };
  const typical = typicalOf(parameter, initial);
  const min = read('min', finite) ?? limits.min ?? 0;
  const givenMax = read('max', finite);
  const max = givenMax ?? limits.max ?? (spec.kind === 'share' ? 1 : 10 * typical);
  const step = read('step', { ...finite, min: 0 });
  if (min >= max) throw problem('min', 'slider.error.invalid-range', { min, max });
  if (step === 0 || (step ?? 0) > max - min) throw problem('step', 'slider.error.invalid-step', { most: max - min });
  if (step !== undefined) return { min, max, step };
  // On a linear track from 1 ms to an hour, every useful value would be in the first pixel.
  const isVast = givenMax === undefined && ((max > 200 && max > 20 * typical) || initial === Infinity);
  return (isVast ? geometricRange : evenRange)(parameter, initial, min, max);
}
