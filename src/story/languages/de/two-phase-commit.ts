/** German strings for two-phase commit. */
import type { TwoPhaseCommitWords } from '../words.ts';

export const strings: TwoPhaseCommitWords = {
  'two-phase-commit.title': 'Zwei-Phasen-Commit',
  'two-phase-commit.subtitle': '{participants} Teilnehmer',
  'two-phase-commit.subtitle-three': '{participants} Teilnehmer · 3 Koordinatoren',
  'two-phase-commit.coordinator': 'Koordinator',
  'two-phase-commit.standby': 'Reserve',
  'two-phase-commit.logged-commit': 'Im Log: festschreiben',
  'two-phase-commit.logged-abort': 'Im Log: abbrechen',
  'two-phase-commit.ready': 'Bereit',
  'two-phase-commit.waiting': 'Wartet auf Sperre',
  'two-phase-commit.prepared': '{transaction} vorbereitet',
  'two-phase-commit.in-doubt': '{transaction} in der Schwebe',
  'two-phase-commit.commit': '{transaction} festgeschrieben',
  'two-phase-commit.abort': '{transaction} abgebrochen',
  'two-phase-commit.short.waiting': 'Wartet',
  'two-phase-commit.short.prepared': 'Vorbereitet',
  'two-phase-commit.short.in-doubt': 'Schwebe',
  'two-phase-commit.short.commit': 'Commit',
  'two-phase-commit.short.abort': 'Abbruch',
  'two-phase-commit.spoken-participant': 'Teilnehmer, hält {locks} {locks|Sperre|Sperren}',
  'two-phase-commit.spoken-coordinator': 'sammelt Stimmen für {count} {count|Transaktion|Transaktionen}',
  'two-phase-commit.message-spoken': '{kind} von {from} an {to}',
  'two-phase-commit.kind.prepare': '{transaction} vorbereiten',
  'two-phase-commit.kind.vote-yes': 'Ja zu {transaction}',
  'two-phase-commit.kind.vote-no': 'Nein zu {transaction}',
  'two-phase-commit.kind.commit': '{transaction} festschreiben',
  'two-phase-commit.kind.abort': '{transaction} abbrechen',
  'two-phase-commit.kind.ack': 'Bestätigung von {transaction}',
  'two-phase-commit.kind.inquiry': 'Nachfrage zu {transaction}',
  'two-phase-commit.kind.store': 'Log der Entscheidungen',
  'two-phase-commit.kind.stored': 'Log gespeichert',
  'two-phase-commit.kind.campaign': 'Bitte um die Führung',
  'two-phase-commit.kind.promise': 'Zusage zu folgen',

  'two-phase-commit.committed': 'Festgeschrieben',
  'two-phase-commit.aborted-count': '{count} abgebrochen',
  'two-phase-commit.doubtful': 'In der Schwebe',
  'two-phase-commit.of': 'von {participants}',
  'two-phase-commit.longest-lock': 'Längste Sperre',
  'two-phase-commit.ms': '{ms}\u00a0ms',
  'two-phase-commit.cost': 'Nachrichten je Transaktion',
  'two-phase-commit.cost-note': '{count} {count|erzwungener Schreibvorgang|erzwungene Schreibvorgänge}',

  'two-phase-commit.doubt-one': '{name} ist wegen {transaction} in der Schwebe.',
  'two-phase-commit.doubt': '{count} Teilnehmer sind in der Schwebe.',
  'two-phase-commit.doubt-rest':
    'Er hat mit Ja gestimmt und kennt die Entscheidung nicht, also darf er weder festschreiben noch abbrechen. Seine Sperre bleibt.',
  'two-phase-commit.doubt-rest-many':
    'Sie haben mit Ja gestimmt und kennen die Entscheidung nicht, also dürfen sie weder festschreiben noch abbrechen. Ihre Sperren bleiben.',
  'two-phase-commit.away': 'Kein Koordinator läuft.',
  'two-phase-commit.away-rest': 'Keine Transaktion kann beginnen, bis einer zurück ist.',
  'two-phase-commit.voting': 'Der Koordinator sammelt Stimmen für {transaction}.',
  'two-phase-commit.voting-rest':
    '{yes} von {participants} haben Ja gesagt. Ein Nein oder Schweigen bricht die Transaktion überall ab.',
  'two-phase-commit.writing': 'Der Koordinator schreibt seine Entscheidung über {transaction} auf die Platte.',
  'two-phase-commit.writing-rest': 'Er sagt sie keinem Teilnehmer, bevor sie sicher ist.',
  'two-phase-commit.telling-commit': '{transaction} wird festgeschrieben.',
  'two-phase-commit.telling-abort': '{transaction} wird abgebrochen.',
  'two-phase-commit.telling-rest':
    'Die Entscheidung ist endgültig. Der Koordinator wiederholt sie, bis alle Teilnehmer sie bestätigt haben.',
  'two-phase-commit.mixed': 'Die Datenbanken unterscheiden sich.',
  'two-phase-commit.mixed-rest':
    'Nach dem Eingriff eines Operators wurde eine Transaktion bei einem Teilnehmer festgeschrieben und bei einem anderen abgebrochen.',
  'two-phase-commit.overruled': 'Ein Operator hat den Koordinator übergangen.',
  'two-phase-commit.overruled-commit':
    '{transaction} wurde bei jedem Teilnehmer von Hand festgeschrieben, also stimmen die Datenbanken überein.',
  'two-phase-commit.overruled-abort':
    '{transaction} wurde bei jedem Teilnehmer von Hand abgebrochen, also stimmen die Datenbanken überein.',
  'two-phase-commit.locked': '{name} hält noch seine Sperre für {transaction}.',
  'two-phase-commit.locked-rest': 'Die Sperre wird frei, sobald {name} die Entscheidung umsetzt.',
  'two-phase-commit.none': 'Noch ist keine Transaktion entschieden.',
  'two-phase-commit.none-rest': 'Der Koordinator wird jeden Teilnehmer um seine Stimme bitten.',
  'two-phase-commit.idle': 'Keine Transaktion läuft.',
  'two-phase-commit.idle-rest':
    'Bisher festgeschrieben: {committed}, abgebrochen: {aborted}, jede bei allen Teilnehmern gleich.',

  'two-phase-commit.legend.participant': 'Teilnehmer',
  'two-phase-commit.legend.prepare': 'Vorbereiten',
  'two-phase-commit.legend.yes': 'Ja',
  'two-phase-commit.legend.commit': 'Festschreiben',
  'two-phase-commit.verdict.atomic':
    '{count} {count|Transaktion wurde|Transaktionen wurden} bei einem Teilnehmer festgeschrieben und bei einem anderen abgebrochen',
  'two-phase-commit.verdict.no-blocking': 'Teilnehmer waren {count}-mal in der Schwebe',

  'two-phase-commit.begin': 'Transaktion beginnen',
  'two-phase-commit.crash': 'Koordinator abstürzen lassen',
  'two-phase-commit.recover': 'Alle wiederherstellen',
  'two-phase-commit.vote-no': 'Nächstes Mal Nein',
  'two-phase-commit.resolve': 'Von Hand abbrechen',

  'two-phase-commit.say.begin': '{node} beginnt {transaction}.',
  'two-phase-commit.say.prepare': '{node} soll {transaction} vorbereiten.',
  'two-phase-commit.say.yes': '{node} stimmt für {transaction}. Die Stimme steht auf seiner Platte.',
  'two-phase-commit.say.no': '{node} stimmt gegen {transaction}.',
  'two-phase-commit.say.commit': 'Alle Teilnehmer haben mit Ja gestimmt: {transaction} wird festgeschrieben.',
  'two-phase-commit.say.abort-vote': 'Ein Teilnehmer hat mit Nein gestimmt: {transaction} wird abgebrochen.',
  'two-phase-commit.say.abort-timeout': 'Nicht alle Stimmen kamen rechtzeitig: {transaction} wird abgebrochen.',
  'two-phase-commit.say.abort-presumed': '{node} findet keine Entscheidung über {transaction}, also wird abgebrochen.',
  'two-phase-commit.say.done': '{transaction} ist abgeschlossen.',
  'two-phase-commit.say.in-doubt': '{node} ist wegen {transaction} in der Schwebe: Keine Entscheidung kommt an.',
  'two-phase-commit.say.operator': 'Ein Operator entscheidet für {node}: {transaction} {decision}.',
  'two-phase-commit.say.mixed':
    'Der Koordinator und der Operator bei {node} haben über {transaction} verschieden entschieden.',
  'two-phase-commit.say.leader': '{node} ist jetzt der Koordinator.',
  'two-phase-commit.word.commit': 'festschreiben',
  'two-phase-commit.word.abort': 'abbrechen',

  'two-phase-commit.note.prepare':
    'Phase eins: Der Koordinator bittet alle Teilnehmer, sich vorzubereiten. Jeder schreibt seine Stimme auf die Platte, dann antwortet er.',
  'two-phase-commit.note.committed':
    'Phase zwei: Alle haben mit Ja gestimmt, also schreibt der Koordinator seine Entscheidung auf die Platte und sagt sie allen.',
  'two-phase-commit.note.crashed': 'Der Koordinator stürzt ab, während die Stimmen unterwegs sind.',
  'two-phase-commit.note.in-doubt':
    'Jeder Teilnehmer, der mit Ja gestimmt hat, ist in der Schwebe. Er darf weder festschreiben noch abbrechen und behält seine Sperre.',
  'two-phase-commit.note.presumed-abort':
    'Der Koordinator ist zurück. Er findet keine Entscheidung auf seiner Platte, also antwortet er: abbrechen.',
  'two-phase-commit.note.free-again': 'Die Sperren sind frei, und die nächste Transaktion wird festgeschrieben.',
  'two-phase-commit.note.no': 'Ein Teilnehmer stimmt mit Nein.',
  'two-phase-commit.note.all-abort': 'Ein Nein genügt: Die Transaktion wird bei allen Teilnehmern abgebrochen.',
  'two-phase-commit.note.next-commits': 'Die nächste Transaktion bekommt alle Stimmen und wird festgeschrieben.',
  'two-phase-commit.note.decided-and-gone':
    'Der Koordinator hat seine Entscheidung zum Commit geschrieben und stürzt ab, bevor ein Teilnehmer sie hört.',
  'two-phase-commit.note.told-at-last':
    'Die Entscheidung stand auf der Platte. Der Koordinator ist zurück und lässt alle festschreiben.',
  'two-phase-commit.note.voted-and-gone': 'Ein Teilnehmer stürzt ab, nachdem er mit Ja gestimmt hat.',
  'two-phase-commit.note.others-committed':
    'Die anderen haben festgeschrieben. Der abgestürzte muss es auch tun, wenn er zurück ist.',
  'two-phase-commit.note.catches-up':
    'Er fand seine Stimme auf seiner Platte, fragte nach der Entscheidung und schrieb fest.',
  'two-phase-commit.note.three-disks':
    'Die Entscheidung wird auf die Platten von drei Koordinatoren geschrieben. Eine Mehrheit genügt.',
  'two-phase-commit.note.leader-gone': 'Der Koordinator stürzt ab. Seine Entscheidung steht auch auf anderen Platten.',
  'two-phase-commit.note.taken-over': 'Ein anderer Koordinator hat übernommen und die Teilnehmer festschreiben lassen.',
  'two-phase-commit.note.operator-aborts':
    'Ein Operator bricht bei einem Teilnehmer von Hand ab, um dessen Sperre zu lösen.',
  'two-phase-commit.note.not-atomic':
    'Der Koordinator hatte den Commit entschieden. Jetzt unterscheiden sich die Datenbanken.',

  'two-phase-commit.table': 'Teilnehmer und was sie halten',
  'two-phase-commit.column.node': 'Teilnehmer',
  'two-phase-commit.column.state': 'Zustand',
  'two-phase-commit.column.locks': 'Gesperrt',
  'two-phase-commit.column.waiting': 'Wartet auf Sperre',
  'two-phase-commit.recent': 'Letzte Transaktionen',
  'two-phase-commit.open': 'offen',
  'two-phase-commit.short.split': 'Gemischt',
  'two-phase-commit.field.votes': 'Stimmen',
  'two-phase-commit.field.voting': 'Sammelt Stimmen für',
  'two-phase-commit.field.unacknowledged': 'Nicht bestätigt',
  'two-phase-commit.field.from': 'Von',
  'two-phase-commit.field.to': 'An',
  'two-phase-commit.field.arrives': 'Kommt an in',

  'two-phase-commit.error.invalid-decision': 'eine Entscheidung ist commit oder abort',
  'two-phase-commit.error.no-coordinator': 'gerade führt kein Koordinator',
  'two-phase-commit.error.unknown-action': 'Zwei-Phasen-Commit kennt die Aktion {action} nicht',
  'two-phase-commit.error.not-in-doubt': '{id} ist nicht in der Schwebe',
  'two-phase-commit.error.not-a-voter': '{id} gibt keine Stimme ab',
  'two-phase-commit.error.already-voting-no': '{id} stimmt schon mit Nein',
  'two-phase-commit.follow.prepare': 'Bereit?',
  'two-phase-commit.follow.yes': 'Ja',
  'two-phase-commit.follow.no': 'Nein',
  'two-phase-commit.follow.commit': 'Festschreiben',
  'two-phase-commit.follow.abort': 'Abbrechen',
  'two-phase-commit.follow.inquiry': 'Was wurde entschieden?',
  'two-phase-commit.follow.decided-commit': 'Entschieden: festschreiben',
  'two-phase-commit.follow.decided-abort': 'Entschieden: abbrechen',
  'two-phase-commit.follow.locked': 'Gesperrt',
  'two-phase-commit.follow.voted-no': 'Hat abgelehnt',
};
