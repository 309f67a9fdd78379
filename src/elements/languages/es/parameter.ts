/** Spanish for the setting that a slider or a sweep varies. */
import type * as english from '../en/parameter.ts';
import type { Translation } from '../language.ts';

export const parameterWords: Translation<typeof english, english.ParameterAdvice> = {
  'parameter.auto': 'automático',
  'parameter.on': 'activado',
  'parameter.off': 'desactivado',

  'target="{value}": the settings of this diagram have no target. Remove the attribute':
    'target="{value}": los ajustes de este diagrama no tienen destino. Quita el atributo',
  'target="{value}" is not a part or link. Choose from: {choices}':
    'target="{value}" no es una parte ni un enlace. Elige entre: {choices}',
  '{attribute}="{value}" is not a setting. Choose from: {choices}':
    '{attribute}="{value}" no es un ajuste. Elige entre: {choices}',
  '{name} needs target="…". Choose from: {choices}': '{name} necesita target="…". Elige entre: {choices}',
  '{attribute}: "{value}" is not {allowed}': '{attribute}: "{value}" no es {allowed}',
  'values has {count} items. The limit is {most}': 'values tiene {count} elementos. El límite es {most}',
  '{name} needs values="…; …" with at least two different values. Each must be {allowed}':
    '{name} necesita values="…; …" con al menos dos valores distintos. Cada uno debe ser {allowed}',
};
