/** English strings for the slider. */

export { attachedMessages, attachedWords } from './attached.ts';
export { parameterMessages, parameterWords } from './parameter.ts';

export const strings = {
  'slider.colon': ':',
};

export const sliderMessages = {
  'slider.error.invalid-range': 'min ({min}) must be less than max ({max})',
  'slider.error.invalid-step': 'step must be more than 0 and at most {most}',
  'slider.error.label-count':
    'labels has {count} entries, but there are {values} values. Separate the labels with semicolons',
  'slider.error.unknown-action': 'target="{value}" is not the id of a <ds-at> in this diagram. Choose from: {choices}',
  'slider.error.no-action':
    'target="{value}": no <ds-at> in this diagram has that id. Add the id, or remove target to change a setting',
  'slider.error.unknown-argument':
    'name="{value}" is not in the command of that <ds-at>. Add it there, or choose from: {choices}',
  'slider.error.refused-value': '{name} can be {value}, which the action rejects ({why}). Change min, max or values',
};
