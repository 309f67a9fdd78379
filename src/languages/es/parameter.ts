/** Spanish strings for the setting that a slider or a sweep varies. */
import type * as english from '../en/parameter.ts';
import type { Translation } from '../language.ts';

export const parameterWords: Translation<typeof english> = {
  'parameter.auto': 'automático',
  'parameter.on': 'activado',
  'parameter.off': 'desactivado',

  'parameter.error.unexpected-target':
    'target="{value}": los ajustes de este diagrama no tienen destino. Quita el atributo',
  'parameter.error.unknown-target': 'target="{value}" no es una parte ni un enlace. Elige entre: {choices}',
  'parameter.error.unknown-setting': '{attribute}="{value}" no es un ajuste. Elige entre: {choices}',
  'parameter.error.missing-target': '{name} necesita target="…". Elige entre: {choices}',
  'parameter.error.invalid-value': '{attribute}: "{value}" no es {allowed}',
  'parameter.error.too-many-values': 'values tiene {count} elementos. El límite es {most}',
  'parameter.error.missing-values':
    '{name} necesita values="…; …" con al menos dos valores distintos. Cada uno debe ser {allowed}',
};
