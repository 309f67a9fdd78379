/** German strings for the challenge. */
import type * as english from '../en/challenge.ts';
import type { Translation } from '../language.ts';
import { attachedWords } from './attached.ts';
import { parameterWords } from './parameter.ts';

export const strings: Translation<typeof english> = {
  ...attachedWords,
  ...parameterWords,
  'challenge.goal': 'Ziel: {value}',
  'challenge.under': 'unter {value}',
  'challenge.at-most': 'höchstens {value}',
  'challenge.over': 'über {value}',
  'challenge.at-least': 'mindestens {value}',
  'challenge.not': 'nicht {value}',
  'challenge.none': 'keine',
  'challenge.met': 'Erfüllt',
  'challenge.unmet': 'Nicht erfüllt',
  'challenge.your-turn': 'Das Ziel mit den Bedienelementen erreichen.',
  'challenge.running': 'Läuft …',
  'challenge.next-move': 'Das Ziel ist noch nicht erreicht.',
  'challenge.missed': 'Das Ziel ist nicht erreicht.',
  'challenge.out-of-moves': 'Dieser Versuch hat das Ziel verfehlt.',
  'challenge.dead-end': 'Dieser Versuch kann nicht mehr gelingen.',
  'challenge.solved': 'Gelöst!',
  'challenge.shown': 'Das ist eine Lösung.',
  'challenge.moves': 'Gedrückte Schaltflächen: {moves}.',
  'challenge.standing': '{label}: {actual}. Ziel: {wanted}.',
  'challenge.retry': 'Neuer Versuch',
  'challenge.hint': 'Tipp',
  'challenge.show': 'Lösung zeigen',
  'challenge.yes': 'ja',
  'challenge.no': 'nein',

  'challenge.error.invalid': '{attribute}="{value}": {why}',
  'challenge.error.missing-goal':
    '<ds-challenge> braucht ein Ziel wie goal="name>=1: Beschriftung". Messwerte: {names}',
  'challenge.error.missing-time':
    'Der Ablauf endet nie. Geben Sie <ds-challenge> mit time einen Zeitpunkt für die Wertung oder dem Diagramm ein until',
  'challenge.error.too-early': 'time muss nach dem Beginn des Diagramms bei {time} ms liegen',
  'challenge.error.time-and-turn':
    'Eine Aufgabe wird entweder zu einem Zeitpunkt oder nach jedem Zug gewertet. Entfernen Sie time oder turn',
  'challenge.error.no-controls':
    '<ds-challenge> braucht einen <ds-slider> oder einen <button commandfor command="--…"> als Kind',
  'challenge.error.not-offered': 'kein Bedienelement hier tut das. Zur Wahl stehen: {choices}',
  'challenge.error.too-many-moves': 'sie braucht {count} Züge, aber actions erlaubt {most}',
  'challenge.error.solution-loses':
    'Die Lösung verliert: „{label}“ ist {actual}, das Ziel ist aber {wanted}. Ändern Sie die Lösung oder das Ziel',
  'challenge.error.idle-wins':
    'Das Ziel ist bei {time} ms auch ohne Zutun erreicht. Ändern Sie das Ziel oder den Ablauf',
  'challenge.answer.missing-when': 'Eine Antwort braucht data-ds-when mit den Bedingungen, unter denen sie stimmt',
  'challenge.answer.missing-turn':
    'In einem Schritt mit Antworten braucht ein Button data-ds-turn, etwa "2s", damit sein Ergebnis feststeht',
  'challenge.answer.no-controls':
    'Ein Schritt mit Antworten braucht einen <ds-slider> oder einen <button commandfor command="--…"> für sein Diagramm',
  'challenge.answer.missing-until':
    'Dieser Schritt hält nie an, daher können seine Antworten nicht erscheinen. data-ds-until ergänzen',
  'challenge.error.too-long':
    'Der Lauf ist zu lang für die Prüfung: Er hat über {count} Ereignisse. Wählen Sie ein früheres time oder ein kürzeres turn',
};
