/** English for the setting that a slider or a sweep varies. */

export const parameterWords = {
  'parameter.auto': 'auto',
  'parameter.on': 'on',
  'parameter.off': 'off',
};

/** Messages for authors. The English text is the key. */
export type ParameterAdvice =
  | 'target="{value}": the settings of this diagram have no target. Remove the attribute'
  | 'target="{value}" is not a part or link. Choose from: {choices}'
  | '{attribute}="{value}" is not a setting. Choose from: {choices}'
  | '{name} needs target="…". Choose from: {choices}'
  | '{attribute}: "{value}" is not {allowed}'
  | 'values has {count} items. The limit is {most}'
  | '{name} needs values="…; …" with at least two different values. Each must be {allowed}';
