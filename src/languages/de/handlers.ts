/** German strings for stepping through a protocol's handlers. */
import type { HandlersWords } from '../words.ts';

export const strings: HandlersWords = {
  'handlers.title': 'Handler',
  'handlers.previous': 'Vorheriger Handler',
  'handlers.next': 'Nächster Handler',
  'handlers.close': 'Inspektor schließen',
  'handlers.start': 'Die Knoten starten.',
  'handlers.time-passes': 'Zeit vergeht.',
  'handlers.receives': '{node} empfängt „{type}“ von {peer}.',
  'handlers.arrived': 'Empfangen',
  'handlers.read': 'Gelesen',
  'handlers.changed': 'Geändert',
  'handlers.timers': 'Timer',
  'handlers.sent': 'Gesendet',
  'handlers.reported': 'Gemeldet',
  'handlers.nothing': 'nichts',
  'handlers.cleared': 'gelöscht',
  'handlers.sent-at': '{message}, gesendet bei {time}',
  'handlers.to': 'an {to}',
  'handlers.from-to': '{from} an {to}',
  'handlers.change': '{name} von {before} zu {value}',
  'handlers.causes': 'Schritte bis zur Verletzung',
  'handlers.share': '{count} von {total}',
  'handlers.omitted': '{count} {count|indirektere Ursache ist|indirektere Ursachen sind} ausgelassen.',
  'handlers.logs': 'Zellen nach Index',
};
