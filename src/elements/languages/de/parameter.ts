/** German for the setting that a slider or a sweep varies. */
import type * as english from '../en/parameter.ts';
import type { Translation } from '../language.ts';

export const parameterWords: Translation<typeof english, english.ParameterAdvice> = {
  'parameter.auto': 'automatisch',
  'parameter.on': 'an',
  'parameter.off': 'aus',

  'target="{value}": the settings of this diagram have no target. Remove the attribute':
    'target="{value}": Die Einstellungen dieses Diagramms haben kein Ziel. Entferne das Attribut',
  'target="{value}" is not a part or link. Choose from: {choices}':
    'target="{value}" ist weder Teil noch Verbindung. Zur Wahl stehen: {choices}',
  '{attribute}="{value}" is not a setting. Choose from: {choices}':
    '{attribute}="{value}" ist keine Einstellung. Zur Wahl stehen: {choices}',
  '{name} needs target="…". Choose from: {choices}': '{name} braucht target="…". Zur Wahl stehen: {choices}',
  '{attribute}: "{value}" is not {allowed}': '{attribute}: "{value}" ist nicht {allowed}',
  'values has {count} items. The limit is {most}': 'values hat {count} Einträge. Die Grenze liegt bei {most}',
  '{name} needs values="…; …" with at least two different values. Each must be {allowed}':
    '{name} braucht values="…; …" mit mindestens zwei verschiedenen Werten. Erlaubt ist jeweils {allowed}',
};
