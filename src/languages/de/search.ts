/** German strings for the search for violations. */
import type { SearchWords } from '../words.ts';

export const strings: SearchWords = {
  'search.choose': 'Welche Garantie soll die Suche verletzen?',
  'search.any': 'Eine beliebige davon',
  'search.quoted': '„{name}“',
  'search.searching': 'Fehler werden ausprobiert, die {guarantee} verletzen könnten …',
  'search.progress': '{runs} von {total} Läufen',
  'search.shrinking': 'Gefunden. Unnötige Aktionen werden entfernt …',
  'search.cancel': 'Abbrechen',
  'search.none': 'Keine Verletzung von {guarantee} in {runs} Läufen gefunden. Es kann trotzdem eine geben.',
  'search.found': 'Lauf {runs} verletzt {guarantee}.',
  'search.steps': 'Dieser Lauf verletzt {guarantee}.',
  'search.failed': 'Die Suche konnte nicht beendet werden.',
  'search.play': 'Diesen Lauf abspielen',
  'search.again': 'Weitersuchen',
  'search.back': 'Zurück zur Geschichte',
  'search.violated': '„{guarantee}“ wird bei {time} verletzt: {message}.',
  'search.drop': '{count|Eine Nachricht|Nachrichten} von {from} an {to} {count|geht|gehen} verloren.',
  'search.drop-type': '{count|Eine Nachricht|Nachrichten} „{type}“ von {from} an {to} {count|geht|gehen} verloren.',
  'search.delay': '{count|Eine Nachricht|Nachrichten} von {from} an {to} {count|wird|werden} um {time} verzögert.',
  'search.delay-type':
    '{count|Eine Nachricht|Nachrichten} „{type}“ von {from} an {to} {count|wird|werden} um {time} verzögert.',
  'search.duplicate-type': 'Eine Nachricht „{type}“ von {from} an {to} wird verdoppelt.',
  'search.cut-link': 'Die Verbindung zwischen {from} und {to} wird getrennt.',
  'search.cut-one-way': 'Nachrichten von {from} erreichen {to} nicht mehr.',
  'search.isolate': '{node} wird abgeschnitten.',
  'search.replace-cut': 'Die frühere Partition endet.',
  'search.normal-speed': '{node} ist wieder normal schnell.',
  'search.operation': 'Aktion: {action}.',
  'search.operation-on': '{node}: {action}.',
  'search.timeout': 'Der nächste Timer von {node} läuft vorzeitig ab.',
  'search.named-timeout': 'Timer „{name}“ läuft auf {node} vorzeitig ab.',
  'search.reached': '{goal}: in {runs} von {total} Läufen erreicht.',
  'search.settled': '{runs} von {total} Läufen kamen zur Ruhe und wurden bewertet.',
  'search.unpromised': 'Diese Einstellungen sichern Folgendes nicht zu, ein Verstoß ist also zu erwarten.',
  'search.expected': 'Das ist zu erwarten. {why}',
  'search.why.deposed': 'Ein abgetrennter oder angehaltener Knoten kann nicht wissen, dass er ersetzt wurde.',
  'search.why.local-reads': 'Ein Knoten beantwortet Lesezugriffe aus seinen eigenen Daten, die veraltet sein können.',
  'search.why.unreachable':
    'Eine Anfrage scheitert, solange die nötigen Knoten ausgefallen, langsam oder abgetrennt sind.',
  'search.why.both-sides': 'Knoten, die einander nicht erreichen, nehmen beide Schreibzugriffe an.',
  'search.why.overlap':
    'Die Quoren müssen sich nicht überschneiden, daher kann eine Operation einen früheren Schreibzugriff übersehen.',
  'search.why.no-write-back':
    'Ohne Zurückschreiben kann ein Lesezugriff einen unfertigen Schreibzugriff sehen, den ein späterer übersieht.',
  'search.why.no-token-check': 'Ohne Token-Prüfung kann ein früherer Inhaber des Locks noch schreiben.',
  'search.why.last-write-wins':
    'Der Schreibzugriff mit dem höchsten Zeitstempel gewinnt, die anderen werden verworfen.',
  'search.why.early-ack': 'Ein Schreibzugriff kann bestätigt werden, bevor der übernehmende Knoten ihn hat.',
  'search.why.in-doubt': 'Ein Teilnehmer, der mit Ja gestimmt hat, muss warten, bis er die Entscheidung erfährt.',
  'search.why.redelivery': 'Eine Nachricht, die nicht rechtzeitig bestätigt wird, wird erneut gesendet.',
  'search.why.at-most-once': 'Bei At-most-once-Zustellung wird eine Nachricht nach einem Ausfall nicht wiederholt.',
  'search.why.not-kept':
    'Ein Datensatz bleibt nicht ewig: Er kann verfallen oder übersprungen werden, und sein Produzent kann aufgeben.',
};
