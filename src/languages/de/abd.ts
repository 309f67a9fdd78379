/** German strings for `<ds-abd>`. */
import type * as english from '../en/abd.ts';
import type { Translation } from '../language.ts';

export const strings: Translation<typeof english> = {
  'abd.title': 'ABD-Register',
  'abd.node.replica': 'Replikat {number}',
  'abd.node.client1': 'Eva',
  'abd.node.client2': 'Anna',
  'abd.node.client3': 'Ben',
  'abd.node.client4': 'Dana',
  'abd.node.client': 'Client {number}',
  'abd.text.idle': 'Bereit',
  'abd.text.client': 'Client',
  'abd.text.write': 'Schreiben',
  'abd.text.read': 'Lesen',
  'abd.text.writing': 'Schreibt {value}',
  'abd.text.reading': 'Liest',
  'abd.text.wrote': 'Schrieb {value}',
  'abd.text.result': 'Las {value}',
  'abd.text.write-call': 'schreiben({value})',
  'abd.text.read-call': 'lesen',
  'abd.text.read-result': 'lesen → {value}',
  'abd.text.last-read': 'Zuletzt gelesen',
  'abd.text.linearizability': 'Linearisierbarkeit',
  'abd.text.no-order': 'Keine Reihenfolge erklärt: {list}.',
  'abd.text.then': '{first}, dann {rest}',
  'abd.text.replica': 'Replikat',
  'abd.text.writing-back': 'Schreibt zurück',
  'abd.text.write-back': 'Write-back',
  'abd.in-flight': 'unterwegs',
  'abd.text.source': 'Von {node}',
  'abd.text.phase-1': 'Abfrage',
  'abd.text.phase-2': 'Speichern',
  'abd.text.query': 'Abfrage',
  'abd.text.has': 'hat {value}',
  'abd.text.store': 'speichere {value}',
  'abd.text.ok': 'OK',
  'abd.text.has-read': '{node} hat {value} gelesen.',
  'abd.text.has-written': '{node} hat {value} geschrieben.',
  'abd.text.minority': '{node} findet {value} bei einer Minderheit und schreibt den Wert zuerst zurück.',
  'abd.text.call-by': 'n{number}: {call}',
  'abd.text.blocked':
    'Kein Client erreicht eine Mehrheit der Replikate, also müssen neue Lese- und Schreibvorgänge warten.',
  'abd.text.divided':
    'Für {nodes} ist keine Mehrheit der Replikate erreichbar, aber ein anderer Client kann weiter lesen und schreiben.',
  'abd.text.tolerated':
    'Eine Mehrheit der Replikate bleibt erreichbar, und mehr brauchen Lese- und Schreibvorgänge nicht.',
  'abd.text.client-stopped': 'Für eine Mehrheit zählen nur Replikate, also ist kein anderer Client betroffen.',
  'abd.text.at-rest':
    'Kein Client liest oder schreibt. Jeder Vorgang braucht eine Mehrheit, also {count} von {countAll} {countAll|Replikat|Replikaten}.',
  'abd.text.awaits-acks': '{node} wartet darauf, dass eine Mehrheit der Replikate {value} bestätigt.',
  'abd.text.awaits-versions': '{node} wartet darauf, dass eine Mehrheit der Replikate ihre Versionen meldet.',
  'abd.note.reads-again': 'Nach diesem Lesevorgang liest derselbe Client noch einmal.',
  'abd.note.same-again':
    'Auch das zweite Lesen liefert den neuen Wert, als gäbe es nur eine Kopie. Diese Linearisierbarkeit kostet das erste einen zweiten Roundtrip.',
  'abd.note.older-again':
    'Das zweite Lesen liefert einen älteren Wert als das erste. Mehrheiten allein machen das Lesen nicht linearisierbar.',
  'abd.note.restarts': '{n1} stürzt beim Schreiben ab, startet neu und liest von einer Mehrheit.',
  'abd.note.writer-saw-both': 'Die Antworten weichen ab, also schreibt {n1} die neuere zurück.',
  'abd.note.writer-skips': 'Die Antworten weichen ab, und {n1} nimmt einfach die neuere.',
  'abd.note.one-replica': 'Ein neuer Wert geht an das einzige Replikat, das allein die Mehrheit bildet.',
  'abd.note.one-answer': 'Es gibt nur eine Antwort, also ist nichts zurückzuschreiben.',
  'abd.note.one-copy':
    'Beide Lesevorgänge liefern denselben Wert. Ein einzelnes Replikat ist ohne Zurückschreiben linearisierbar, aber sein Absturz legt das Register lahm.',
  'abd.text.rule-1':
    'Jedes Replikat speichert einen Wert mit einer Version und ersetzt ihn nur durch eine höhere Version.',
  'abd.text.rule-2':
    'Ein Schreibvorgang holt die Versionen einer Mehrheit und wählt eine höhere. Bei Gleichstand zählt die Nummer des Schreibers.',
  'abd.text.rule-3':
    'Dann sendet er den Wert an alle Replikate und ist fertig, sobald eine Mehrheit ihn bestätigt hat.',
  'abd.text.rule-4': 'Ein Lesevorgang holt die Werte einer Mehrheit und nimmt den mit der höchsten Version.',
  'abd.text.rule-5': 'War diese Mehrheit uneinig, schreibt er den Wert zuerst zurück, bis eine Mehrheit ihn hat.',
  'abd.figure.linearizability': 'Linearisierbarkeit',
  'abd.figure.linearizability.question': 'Ohne Write-back',
  'abd.figure.linearizability.readout-1': 'Linearisierbar',
  'abd.figure.linearizability.mark-first-saw-both': 'schreibt zurück',
  'abd.note.writing': 'Ein neuer Wert kann ein Replikat lange vor den anderen erreichen.',
  'abd.note.first-reads': 'Inzwischen liest {n2} von einer Mehrheit.',
  'abd.note.first-saw-both': 'Die Antworten weichen ab, also schreibt {n2} die neuere zurück.',
  'abd.note.skips': 'Die Antworten weichen ab, und {n2} nimmt einfach die neuere.',
  'abd.note.second-follows': '{n3} liest erst, nachdem {n2} fertig ist.',
  'abd.note.same-result':
    'Auch {n3} liest den neuen Wert, als gäbe es nur eine Kopie. Diese Linearisierbarkeit kostet {n2} einen zweiten Roundtrip.',
  'abd.note.older':
    '{n3} liest nach {n2}, erhält aber einen älteren Wert. Mehrheiten allein machen das Lesen nicht linearisierbar.',
};
