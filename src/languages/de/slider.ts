/** German strings for the slider. */
import type * as english from '../en/slider.ts';
import type { Translation } from '../language.ts';
import { attachedWords } from './attached.ts';
import { parameterWords } from './parameter.ts';

export const strings: Translation<typeof english> = {
  ...attachedWords,
  ...parameterWords,
  'slider.colon': ':',

  'slider.error.invalid-range': 'min ({min}) muss kleiner sein als max ({max})',
  'slider.error.invalid-step': 'step muss größer als 0 und darf höchstens {most} sein',
  'slider.error.label-count':
    'labels hat {count} Einträge, es gibt aber {values} Werte. Trennen Sie die Beschriftungen mit Semikolons',
  'slider.error.unknown-action':
    'target="{value}" ist nicht die id eines <ds-at> in diesem Diagramm. Zur Wahl stehen: {choices}',
  'slider.error.no-action':
    'target="{value}": Kein <ds-at> in diesem Diagramm hat diese id. Ergänze die id, oder entferne target, um eine Einstellung zu ändern',
  'slider.error.unknown-argument':
    'name="{value}" steht nicht im Befehl dieses <ds-at>. Ergänze es dort, oder wähle aus: {choices}',
  'slider.error.refused-value': '{name} kann {value} sein, was die Aktion ablehnt ({why}). Ändere min, max oder values',
};
