/** English strings for the setting that a slider or a sweep varies. */

export const parameterWords = {
  'parameter.auto': 'auto',
  'parameter.on': 'on',
  'parameter.off': 'off',
};

export const parameterMessages = {
  'parameter.error.unexpected-target':
    'target="{value}": the settings of this diagram have no target. Remove the attribute',
  'parameter.error.unknown-target': 'target="{value}" is not a part or link. Choose from: {choices}',
  'parameter.error.unknown-setting': '{attribute}="{value}" is not a setting. Choose from: {choices}',
  'parameter.error.missing-target': '{name} needs target="…". Choose from: {choices}',
  'parameter.error.invalid-value': '{attribute}: "{value}" is not {allowed}',
  'parameter.error.too-many-values': 'values has {count} items. The limit is {most}',
  'parameter.error.missing-values':
    '{name} needs values="…; …" with at least two different values. Each must be {allowed}',
};
