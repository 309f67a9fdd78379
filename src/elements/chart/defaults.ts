/** The readouts that a chart plots when `name` is absent. */
import type { Subject } from './chart.ts';
import { numericMeasures, parseNames } from './readout-names.ts';
import type { ReadoutName } from './readout-names.ts';

export function defaultNames({ story: { concept, recipe }, measures }: Pick<Subject, 'story' | 'measures'>): string {
  return concept.usualChart?.(recipe.settings) ?? Object.keys(numericMeasures(measures)).slice(0, 2).join(' ');
}

/** A sweep plots one line: the tail latency if there is one. */
export function defaultSweepName(subject: Subject): ReadoutName {
  const names = parseNames(defaultNames(subject), subject.measures);
  return names.find(({ entry }) => entry.endsWith('99')) ?? names.find(({ ids }) => ids.length === 0) ?? names[0]!;
}
