/** English for the slider. */
import type { AttachedAdvice } from './attached.ts';
import type { ParameterAdvice } from './parameter.ts';

export { attachedWords } from './attached.ts';
export { parameterWords } from './parameter.ts';

export const strings = {
  'slider.colon': ':',
};

/** Messages for authors. The English text is the key. */
export type SliderAdvice =
  | AttachedAdvice
  | ParameterAdvice
  | 'min ({min}) must be less than max ({max})'
  | 'step must be more than 0 and at most {most}';
