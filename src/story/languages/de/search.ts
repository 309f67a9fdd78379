/** German strings for the search for violations. */
import type { SearchWords } from '../words.ts';

export const strings: SearchWords = {
  'search.choose': 'Welche Garantie soll die Suche verletzen?',
  'search.searching': 'Fehler werden ausprobiert, die {guarantee} verletzen könnten …',
  'search.progress': '{runs} von {total} Läufen',
  'search.shrinking': 'Gefunden. Unnötige Aktionen werden entfernt …',
  'search.cancel': 'Abbrechen',
  'search.none': 'Keine Verletzung von {guarantee} in {runs} Läufen gefunden. Es kann trotzdem eine geben.',
  'search.found': 'Lauf {runs} verletzt {guarantee}.',
  'search.steps': 'Dieser Lauf verletzt {guarantee}.',
  'search.failed': 'Die Suche konnte nicht beendet werden.',
  'search.play': 'Abspielen',
  'search.again': 'Weitersuchen',
  'search.back': 'Zurück zur Geschichte',
  'search.violated': 'Verletzung von {guarantee} bei {time}: {message}.',
  'search.drop': '{count|Eine Nachricht|Nachrichten} von {from} an {to} {count|geht|gehen} verloren.',
  'search.drop-type': '{count|Eine Nachricht|Nachrichten} „{type}“ von {from} an {to} {count|geht|gehen} verloren.',
  'search.delay': '{count|Eine Nachricht|Nachrichten} von {from} an {to} {count|wird|werden} um {time} verzögert.',
  'search.delay-type':
    '{count|Eine Nachricht|Nachrichten} „{type}“ von {from} an {to} {count|wird|werden} um {time} verzögert.',
  'search.duplicate-type': 'Eine Nachricht „{type}“ von {from} an {to} wird verdoppelt.',
  'search.cut-link': 'Die Verbindung zwischen {from} und {to} wird getrennt.',
  'search.cut-one-way': 'Nachrichten von {from} erreichen {to} nicht mehr.',
  'search.isolate': '{node} wird abgeschnitten.',
  'search.replace-cut': 'Die frühere Trennung endet.',
  'search.normal-speed': '{node} ist wieder normal schnell.',
  'search.operation': 'Aktion: {action}.',
  'search.operation-on': '{node}: {action}.',
};
