/** The `labels` of a slider that shows its values as radio buttons. */
import type { SettingValue } from '../../models/kernel/settings.ts';
import { BadAttribute } from '../checks/bad-attribute.ts';
import { sliderMessages } from '../../languages/en/slider.ts';
import type { Parameter } from '../parameter.ts';
import { parseValues } from '../run/parameters.ts';
import { defineMessages } from '../text/message.ts';

export const labelsIn = (written: string): readonly string[] =>
  written.split(/[;；]/).flatMap((label) => label.trim() || []);

/** @throws `BadAttribute` unless there is one label for each value. */
export function labelledValues(
  parameter: Parameter,
  written: { readonly values: string; readonly labels: string },
): readonly SettingValue[] {
  const values = parseValues(parameter, written.values);
  const count = labelsIn(written.labels).length;
  if (count === values.length) return values;
  const phrase = defineMessages(sliderMessages)('slider.error.label-count', { count, values: values.length });
  throw new BadAttribute('labels', phrase);
}
