/** German strings for `<ds-paxos>`. */
import type * as english from '../en/paxos.ts';
import type { Translation } from '../language.ts';

export const strings: Translation<typeof english> = {
  'paxos.title': 'Paxos',
  'paxos.node.acceptor': 'Akzeptor {number}',
  'paxos.node.proposer1': 'Anna',
  'paxos.node.proposer2': 'Ben',
  'paxos.node.proposer3': 'Eva',
  'paxos.node.proposer4': 'Dana',
  'paxos.node.proposer': 'Proposer {number}',
  'paxos.text.idle': 'Bereit',
  'paxos.text.agreement': 'Einigkeit',
  'paxos.text.proposer': 'Proposer',
  'paxos.text.acceptor': 'Akzeptor',
  'paxos.text.propose': 'Vorschlagen',
  'paxos.text.chosen': 'Gewählt',
  'paxos.text.learned': 'Gelernt',
  'paxos.text.wanted': 'Gewünscht',
  'paxos.text.and': '{first} und {second}',
  'paxos.text.wants': 'Will {value}',
  'paxos.text.had-wanted': 'wollte {value}',
  'paxos.text.proposes': 'Schlägt {value} vor',
  'paxos.text.knows': 'Kennt {value}',
  'paxos.text.promised': 'Zusage für {number}',
  'paxos.text.proposal': 'Vorschlag {number}',
  'paxos.text.proposal-chosen': 'Nr. {number}, gewählt',
  'paxos.text.prepare': 'Anfrage {number}',
  'paxos.text.promise': 'Zusage {number}',
  'paxos.text.accept': 'akzeptiere {value}',
  'paxos.text.accepted': '{value} akzeptiert',
  'paxos.text.report': 'habe {value} akzeptiert',
  'paxos.text.reported': 'meldete {value}',
  'paxos.text.phase-1': 'Anfrage, Zusage',
  'paxos.text.phase-2': 'Akzeptieren',
  'paxos.text.learn': 'Lernen',
  'paxos.text.asks': '{node} will {value} und bittet um Zusagen.',
  'paxos.text.majority': '{node} hat Zusagen einer Mehrheit und schlägt {value} vor.',
  'paxos.text.learns': '{node} erfährt, dass {value} gewählt ist.',
  'paxos.text.both': '{values} wurden gewählt.',
  'paxos.text.oslo': 'Oslo',
  'paxos.text.lima': 'Lima',
  'paxos.text.list': '{first}, {rest}',
  'paxos.text.blocked-chosen': 'Kein Proposer erreicht eine Mehrheit der Akzeptoren, aber {value} bleibt gewählt.',
  'paxos.text.blocked': 'Kein Proposer erreicht eine Mehrheit der Akzeptoren, also muss ein neuer Vorschlag warten.',
  'paxos.text.divided':
    'Für {nodes} ist keine Mehrheit der Akzeptoren erreichbar, für einen anderen Proposer aber schon.',
  'paxos.text.tolerated-chosen':
    'Eine Mehrheit bleibt erreichbar, in der mindestens einer den gewählten Wert {value} akzeptiert hat.',
  'paxos.text.tolerated': 'Eine Mehrheit der Akzeptoren bleibt erreichbar, und mehr braucht ein Vorschlag nicht.',
  'paxos.text.proposer-stopped':
    'Die Akzeptoren behalten, was sie zugesagt und akzeptiert haben, auch wenn ein Proposer anhält.',
  'paxos.text.awaits-promises': '{node} wartet auf Zusagen von einer Mehrheit der Akzeptoren.',
  'paxos.text.awaits-votes': '{node} wartet auf die Nachricht, dass eine Mehrheit {value} akzeptiert hat.',
  'paxos.text.is-chosen': '{value} ist gewählt, weil eine Mehrheit der Akzeptoren den Wert akzeptiert hat.',
  'paxos.text.none-chosen':
    'Noch ist kein Wert gewählt. Dazu braucht es eine Mehrheit, also {count} von {countAll} {countAll|Akzeptor|Akzeptoren}.',
  'paxos.note.alone-unaware': '{n1} erfährt das nicht, versucht einen anderen Wert mit höherer Nummer.',
  'paxos.note.alone-adopted':
    '{n1} hat nun eine höhere Nummer, muss aber den gemeldeten Wert vorschlagen. Ein gewählter Wert ändert sich nie mehr.',
  'paxos.text.rule-1':
    'Prepare: Ein Proposer sendet den Akzeptoren eine neue Vorschlagsnummer, die kein anderer Proposer verwendet.',
  'paxos.text.rule-2':
    'Promise: Ist sie die bisher höchste, sagt ein Akzeptor zu, niedrigere abzulehnen, und meldet, was er zuletzt akzeptiert hat.',
  'paxos.text.rule-3':
    'Mit Zusagen einer Mehrheit schlägt der Proposer den gemeldeten Wert mit der höchsten Nummer vor, sonst seinen eigenen.',
  'paxos.text.rule-4':
    'Accept: Ein Akzeptor akzeptiert den Vorschlag, sofern er keiner höheren Nummer zugesagt hat, und meldet es den Proposern.',
  'paxos.text.rule-5':
    'Ein Wert ist gewählt, sobald eine Mehrheit denselben Vorschlag akzeptiert hat. Ein Proposer erfährt es, wenn eine Mehrheit es meldet.',
  'paxos.figure.rival-proposer': 'Paxos',
  'paxos.figure.rival-proposer.question': 'Meldung ignorieren',
  'paxos.figure.rival-proposer.readout-1': 'Gewählt',
  'paxos.note.first': '{n1} nummeriert einen Vorschlag, sammelt Zusagen.',
  'paxos.note.chosen': 'Eine Mehrheit akzeptiert: Der Wert ist gewählt.',
  'paxos.note.rival-unaware': '{n2} erfährt das nicht, nimmt eine höhere Nummer.',
  'paxos.note.rival-told': 'Mehrheiten überlappen, also meldet ein Akzeptor den ersten Wert.',
  'paxos.note.rival-adopted':
    '{n2} hat die höhere Nummer, muss aber den gemeldeten Wert vorschlagen. Ein gewählter Wert ändert sich nie mehr.',
  'paxos.note.both': 'Wird die Meldung ignoriert, sind beide Werte gewählt. Mehrheiten allein genügen nicht.',
};
