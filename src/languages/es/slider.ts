/** Spanish strings for the slider. */
import type * as english from '../en/slider.ts';
import type { Translation } from '../language.ts';
import { attachedWords } from './attached.ts';
import { parameterWords } from './parameter.ts';

export const strings: Translation<typeof english> = {
  ...attachedWords,
  ...parameterWords,
  'slider.colon': ':',

  'slider.error.invalid-range': 'min ({min}) debe ser menor que max ({max})',
  'slider.error.invalid-step': 'step debe ser mayor que 0 y como máximo {most}',
  'slider.error.label-count':
    'labels tiene {count} entradas, pero hay {values} valores. Separa las etiquetas con punto y coma',
  'slider.error.unknown-action': 'target="{value}" no es el id de un <ds-at> de este diagrama. Elige entre: {choices}',
  'slider.error.no-action':
    'target="{value}": ningún <ds-at> de este diagrama tiene ese id. Añade el id, o quita target para cambiar un ajuste',
  'slider.error.unknown-argument':
    'name="{value}" no está en el comando de ese <ds-at>. Añádelo allí, o elige entre: {choices}',
  'slider.error.refused-value': '{name} puede ser {value}, y la acción lo rechaza ({why}). Cambia min, max o values',
};
