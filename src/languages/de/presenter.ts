/** German strings for presenter mode. */
import type { PresenterWords } from '../words.ts';

export const strings: PresenterWords = {
  'presenter.present': 'Vorführen',
  'presenter.leave': 'Beenden (Esc)',
  'presenter.bar': 'Vorführung',
  'presenter.next': 'Nächste Notiz',
  'presenter.previous': 'Vorige Notiz',
  'presenter.at': '{at} von {count}',
  'presenter.begin': 'Bild ab oder Leertaste: nächste Notiz. Esc beendet.',

  'presenter.error.no-notes': 'es gibt kein Diagramm mit Notizen, das vorgeführt werden könnte',
};
