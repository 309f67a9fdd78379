/** German strings for `<ds-gossip>`. */
import type * as english from '../en/gossip.ts';
import type { Translation } from '../language.ts';

export const strings: Translation<typeof english> = {
  'gossip.title': 'Gossip',
  'gossip.figure.rumor-spreading': 'Gossip',
  'gossip.figure.rumor-spreading.question': 'An zwei senden',
  'gossip.figure.rumor-spreading.readout-1': 'Erreichte Knoten',
  'gossip.figure.rumor-spreading.readout-2': 'Runden',
  'gossip.note.starts': 'Ein Knoten kennt ein Gerücht, das alle erfahren sollen.',
  'gossip.note.spreads': 'In jeder Runde gibt es jeder Knoten, der es kennt, zufällig weiter.',
  'gossip.note.source-down': 'Die Quelle, {n1}, stürzt ab. Wer das Gerücht kennt, sendet es weiter.',
  'gossip.note.faster':
    'Das Gerücht hat alle Knoten erreicht. So braucht es meist weniger Runden, aber jeder sendet pro Runde doppelt so viel.',
  'gossip.note.everywhere': 'Das Gerücht hat alle Knoten erreicht, ohne Koordinator. Dafür hören sie es immer wieder.',
  'gossip.text.the-rumor': 'das Gerücht',
  'gossip.text.the-certificate': 'den Löschvermerk',
  'gossip.text.status-none': 'Kein Knoten hat ein Gerücht, das er verbreiten könnte.',
  'gossip.text.status-stranded': 'Kein laufender Knoten hat {news}, also stockt die Verbreitung.',
  'gossip.text.status-spreading':
    '{count} von {number} Knoten {count|hat|haben} {news}. Die übrigen erfahren nur davon, wenn eine Nachricht ankommt.',
  'gossip.text.status-except': 'Alle Knoten außer {nodes} haben {news}. Dorthin kommt keine Nachricht durch.',
  'gossip.text.status-safe': 'Alle Knoten haben {news} bereits, also geht nichts verloren.',
  'gossip.text.status-everywhere': 'Alle Knoten haben {news}.',
  'gossip.text.rule-start': 'Der Knoten, der ein Gerücht startet, gibt ihm einen Zeitstempel.',
  'gossip.text.rule-push':
    'In jeder Runde sendet jeder Knoten, der das Gerücht kennt, es an zufällige Peers, standardmäßig an einen.',
  'gossip.text.rule-keep':
    'Ein Empfänger übernimmt, was er erhält, sofern er nicht schon dasselbe oder Neueres hat. Dann verbreitet er es auch.',
  'gossip.text.rule-delete':
    'Zum Löschen ersetzt ein Knoten das Gerücht durch einen Löschvermerk mit späterem Zeitstempel.',
  'gossip.text.rule-certificate': 'Der Vermerk verbreitet sich genauso und ersetzt das Gerücht, wo er darauf trifft.',
  'gossip.text.starts': '{node} startet ein Gerücht.',
  'gossip.text.hears': '{node} hört das Gerücht.',
  'gossip.text.deletes': '{node} löscht das Gerücht.',
  'gossip.text.hears-deleted': '{node} erfährt, dass das Gerücht gelöscht wurde.',
  'gossip.text.returned': '{node} hat das Gerücht gelöscht, aber erneut erhalten.',
  'gossip.text.unaware': 'Ahnungslos',
  'gossip.text.knows': 'Weiß es',
  'gossip.text.deleted': 'Gelöscht',
  'gossip.text.rumor': 'Gerücht',
  'gossip.repeat': 'Duplikat',
  'gossip.text.certificate': 'Löschvermerk',
  'gossip.text.start-rumor': 'Gerücht starten',
  'gossip.text.delete-rumor': 'Gerücht löschen',
  'gossip.text.informed': 'Informiert',
  'gossip.text.uninformed': 'Nicht informiert',
  'gossip.text.certificates': 'Löschvermerke',
  'gossip.text.rounds': 'Runden',
  'gossip.text.round': 'Runde {number}',
  'gossip.text.permanent-deletion': 'Dauerhaftes Löschen',
};
