/** Spanish strings for `<ds-value>`. */
import type { ValueWords } from '../words.ts';

export const strings: ValueWords = {
  'value.yes': 'sí',
  'value.no': 'no',

  'value.error.unknown-diagram': 'for="{value}": ningún diagrama de esta página tiene este id; hay {ids}',
  'value.error.no-diagram-id': 'for="{value}": ningún diagrama de esta página tiene un id; ponle uno',
  'value.error.stale-text':
    'El texto «{written}» está desactualizado: el valor es {actual}. Actualízalo para quienes leen sin JavaScript',
  'value.error.unclosed-tag': 'Falta la etiqueta de cierre: escribe <ds-value …></ds-value>',
  'value.error.missing-for': 'Un valor fuera de un diagrama necesita el id de uno, por ejemplo for="{id}"',
  'value.error.unknown-readout': 'name="{value}" no es una medida de {tag}; hay {names}',
};
