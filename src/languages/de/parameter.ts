/** German strings for the setting that a slider or a sweep varies. */
import type * as english from '../en/parameter.ts';
import type { Translation } from '../language.ts';

export const parameterWords: Translation<typeof english> = {
  'parameter.auto': 'automatisch',
  'parameter.on': 'an',
  'parameter.off': 'aus',

  'parameter.error.unexpected-target':
    'target="{value}": Die Einstellungen dieses Diagramms haben kein Ziel. Entferne das Attribut',
  'parameter.error.unknown-target': 'target="{value}" ist weder Teil noch Verbindung. Zur Wahl stehen: {choices}',
  'parameter.error.unknown-setting': '{attribute}="{value}" ist keine Einstellung. Zur Wahl stehen: {choices}',
  'parameter.error.missing-target': '{name} braucht target="…". Zur Wahl stehen: {choices}',
  'parameter.error.invalid-value': '{attribute}: "{value}" ist nicht {allowed}',
  'parameter.error.too-many-values': 'values hat {count} Einträge. Die Grenze liegt bei {most}',
  'parameter.error.missing-values':
    '{name} braucht values="…; …" mit mindestens zwei verschiedenen Werten. Erlaubt ist jeweils {allowed}',
};
