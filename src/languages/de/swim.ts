/** German strings for `<ds-swim>`. */
import type * as english from '../en/swim.ts';
import type { Translation } from '../language.ts';

export const strings: Translation<typeof english> = {
  'swim.title': 'SWIM',
  'swim.figure.indirect-probe': 'Mitgliedschaft mit SWIM',
  'swim.figure.indirect-probe.question': 'Indirekt prüfen',
  'swim.figure.indirect-probe.readout-1': 'Verdachtsfälle',
  'swim.note.pings': '{n1} prüft per Ping, ob {n3} läuft, aber ihre Verbindung ist gestört.',
  'swim.note.no-ack': '{n1} erhält kein Ack und bittet andere, {n3} anzupingen.',
  'swim.note.alone': '{n1} erhält kein Ack und kann allein nicht zwischen Netzfehler und Absturz unterscheiden.',
  'swim.note.relays': '{n3} bestätigt den Ping, und das Ack nimmt denselben Weg zurück.',
  'swim.note.reached':
    '{n1} hat {n3} indirekt erreicht und schöpft keinen Verdacht. Jeder indirekte Ping kostet vier Nachrichten.',
  'swim.note.suspected':
    '{n1} verdächtigt ein intaktes Mitglied. Widerspricht {n3} nicht rechtzeitig, wird es aus der Gruppe entfernt.',
  'swim.text.status-unnoticed': 'Die Gruppe hat es noch nicht bemerkt und hält {node} weiter für aktiv.',
  'swim.text.status-wrongly-suspected': '{node} ist aktiv, wird aber von {nodes} verdächtigt.',
  'swim.text.status-suspected': '{node} wird jetzt von {nodes} verdächtigt.',
  'swim.text.status-wrongly-removed':
    '{node} ist aktiv, wurde aber von {nodes} entfernt. Hier kann ein entferntes Mitglied nicht wieder beitreten.',
  'swim.text.status-removed': '{node} wurde von {nodes} entfernt.',
  'swim.text.status-alive': 'Jedes Mitglied hält alle anderen für aktiv.',
  'swim.text.rule-ping': 'In jeder Periode pingt ein Mitglied ein anderes an, reihum nach einer gemischten Liste.',
  'swim.text.rule-indirect':
    'Kommt nicht rechtzeitig ein Ack, bittet es einige andere, das Mitglied anzupingen und das Ack weiterzuleiten.',
  'swim.text.rule-suspect': 'Fehlt das Ack auch am Ende der Periode, markiert es das Mitglied als verdächtig.',
  'swim.text.rule-refute':
    'Erfährt das Mitglied davon, meldet es, dass es läuft. Kommt das nicht rechtzeitig an, gilt es als ausgefallen.',
  'swim.text.rule-news':
    'Solche Meldungen brauchen keine eigenen Nachrichten. Sie reisen mit Pings, Ping-Anfragen und Acks.',
  'swim.text.refutes': '{node} erfährt vom Verdacht und widerspricht.',
  'swim.text.suspects': '{node} verdächtigt {peer}.',
  'swim.text.declares': '{node} erklärt {peer} für ausgefallen.',
  'swim.text.asks': '{node} erhält keine Antwort von {peer} und bittet andere um einen Ping.',
  'swim.text.reaches': '{node} erreicht {peer} über {helper}.',
  'swim.text.mistaken': '{node} hat {peer} verdächtigt, obwohl es nie abgestürzt war.',
  'swim.text.failed': '{node} ausgefallen',
  'swim.text.running': 'Läuft',
  'swim.text.removed': 'Entfernt',
  'swim.text.has-suspects': 'Verdacht: {nodes}',
  'swim.text.has-removed': '{nodes} entfernt',
  'swim.text.has-reached': '{node} erreicht',
  'swim.text.unsure': 'Läuft {node} noch?',
  'swim.text.ping': 'Ping',
  'swim.text.ack': 'Ack',
  'swim.text.ping-req': 'Ping {node} für mich',
  'swim.text.indirect': 'Indirekter Ping',
  'swim.text.suspicions': 'Verdachtsfälle',
  'swim.text.removals': 'Ausschlüsse',
  'swim.text.accuracy': 'Genauigkeit',
};
