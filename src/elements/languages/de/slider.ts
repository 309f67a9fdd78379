/** German for the slider. */
import type * as english from '../en/slider.ts';
import type { Translation } from '../language.ts';
import { attachedWords } from './attached.ts';
import { parameterWords } from './parameter.ts';

export const strings: Translation<typeof english, english.SliderAdvice> = {
  ...attachedWords,
  ...parameterWords,
  'slider.colon': ':',

  'min ({min}) must be less than max ({max})': 'min ({min}) muss kleiner sein als max ({max})',
  'step must be more than 0 and at most {most}': 'step muss größer als 0 und darf höchstens {most} sein',
};
