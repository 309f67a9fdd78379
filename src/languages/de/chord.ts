/** German strings for `<ds-chord>`. */
import type * as english from '../en/chord.ts';
import type { Translation } from '../language.ts';

export const strings: Translation<typeof english> = {
  'chord.title': 'Chord',
  'chord.figure.finger-lookup': 'Suche in Chord',
  'chord.figure.finger-lookup.question': 'Finger nutzen',
  'chord.figure.finger-lookup.readout-1': 'Hops',
  'chord.note.looks-up': '{n1} sucht einen Schlüssel und kennt ein paar Abkürzungen: seine Finger.',
  'chord.note.no-shortcuts': '{n1} sucht einen Schlüssel, kann aber nur den nächsten Knoten im Ring fragen.',
  'chord.note.jumps': 'Jeder Knoten fragt seinen fernsten Finger, der noch vor dem Schlüssel liegt.',
  'chord.note.walks': 'Ohne Abkürzungen wandert die Anfrage Knoten für Knoten um den Ring.',
  'chord.note.answers': 'Ein Schlüssel gehört dem nächsten Knoten im Ring. Also kann der Knoten davor antworten.',
  'chord.note.few-hops':
    'Die Suche hat den Besitzer gefunden. Finger halten sie auch in großen Ringen kurz, müssen aber aktuell gehalten werden.',
  'chord.note.many-hops':
    'Die Suche lief über jeden Knoten vor dem Schlüssel. Ohne Finger bedeuten doppelt so viele Knoten etwa doppelt so viele Hops.',
  'chord.node.node': 'Knoten {number}',
  'chord.text.status-gap':
    'Der Ring ist nach {node} unterbrochen, also können Suchen scheitern. Nachfolgerlisten, die ihn reparieren, fehlen in diesem Modell.',
  'chord.text.status-no-detour': 'Suchen können scheitern, weil dieses Modell keine Störung umgeht.',
  'chord.text.status-incomplete': 'Der Ring ist unvollständig: {node} hat {peer} nicht als Nachfolger.',
  'chord.text.status-waiting':
    '{node} wartet auf die Antwort, wem Schlüssel {number} gehört. Hier wird eine verlorene Suche nicht wiederholt.',
  'chord.text.status-whole': 'Jeder Knoten kennt seinen Nachfolger, also bilden die Knoten einen Ring.',
  'chord.text.rule-ring':
    'Knoten und Schlüssel haben IDs auf einem Ring, hier von 0 bis 31. Ein Schlüssel gehört dem ersten Knoten ab seiner Position.',
  'chord.text.rule-fingers':
    'Die Finger eines Knotens zeigen auf die Besitzer seiner ID plus 1, 2, 4, 8 und 16. Der erste ist sein Nachfolger.',
  'chord.text.rule-lookup':
    'Ein Knoten beantwortet eine Suche, wenn der Schlüssel seinem Nachfolger gehört. Sonst fragt er seinen letzten Finger vor dem Schlüssel.',
  'chord.text.rule-join':
    'Ein neuer Knoten lässt ein beliebiges Mitglied seinen Nachfolger suchen. Jeder Knoten erneuert regelmäßig einen seiner Finger.',
  'chord.text.rule-stabilize':
    'Ein Knoten erfragt regelmäßig den Vorgänger seines Nachfolgers, übernimmt ihn, wenn er näher liegt, und benachrichtigt seinen Nachfolger.',
  'chord.text.looks-up': '{node} sucht Schlüssel {number}.',
  'chord.text.learns': '{node} erfährt nach {count} {count|Hop|Hops}, dass Schlüssel {number} zu {owner} gehört.',
  'chord.text.takes-successor': '{node} übernimmt {peer} als Nachfolger.',
  'chord.text.changes-successor': '{node} macht {peer} zum neuen Nachfolger.',
  'chord.text.takes-predecessor': '{node} übernimmt {peer} als Vorgänger.',
  'chord.text.joins': '{node} tritt mit der ID {number} bei.',
  'chord.text.skips': '{node} hat {peer} als Nachfolger übernommen und überspringt damit {skipped}.',
  'chord.text.question': 'Wer hat {number}?',
  'chord.text.answer': '{node} hat ihn',
  'chord.text.key': 'Schlüssel {number}',
  'chord.text.find': 'Suche',
  'chord.text.found': 'gefunden',
  'chord.text.stabilize': 'stabilisieren',
  'chord.text.predecessor': 'Vorgänger',
  'chord.text.notify': 'benachrichtigen',
  'chord.text.joining': 'Tritt bei',
  'chord.text.fingers': 'Finger',
  'chord.text.lookup': 'Suche',
  'chord.text.members': 'Mitglieder',
  'chord.text.correct-successors': 'Richtige Nachfolger',
  'chord.text.owner': 'Besitzer',
  'chord.text.hops': 'Hops',
  'chord.text.ring-order': 'Ringordnung',
  'chord.text.id': 'ID {number}',
};
