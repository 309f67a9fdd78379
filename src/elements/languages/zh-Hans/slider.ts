/** Simplified Chinese for the slider. */
import type * as english from '../en/slider.ts';
import type { Translation } from '../language.ts';
import { attachedWords } from './attached.ts';
import { parameterWords } from './parameter.ts';

export const strings: Translation<typeof english, english.SliderAdvice> = {
  ...attachedWords,
  ...parameterWords,
  'slider.colon': '：',

  'min ({min}) must be less than max ({max})': 'min（{min}）必须小于 max（{max}）',
  'step must be more than 0 and at most {most}': 'step 必须大于 0 且不超过 {most}',
};
