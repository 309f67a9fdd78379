/** German strings for `<ds-value>`. */
import type { ValueWords } from '../words.ts';

export const strings: ValueWords = {
  'value.yes': 'ja',
  'value.no': 'nein',

  'value.error.unknown-diagram': 'for="{value}": kein Diagramm dieser Seite hat diese id; es gibt {ids}',
  'value.error.no-diagram-id': 'for="{value}": kein Diagramm dieser Seite hat eine id; gib ihm eine',
  'value.error.stale-text':
    'Der Text „{written}“ ist veraltet: Der Wert ist {actual}. Bitte für Leser ohne JavaScript aktualisieren',
  'value.error.unclosed-tag': 'Das schließende Tag fehlt: <ds-value …></ds-value> schreiben',
  'value.error.missing-for': 'Ein Wert außerhalb eines Diagramms braucht dessen id, etwa for="{id}"',
  'value.error.unknown-readout': 'name="{value}" ist kein Messwert von {tag}; es gibt {names}',
};
