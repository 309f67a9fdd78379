/** German strings for `<ds-chain-replication>`. */
import type * as english from '../en/chain-replication.ts';
import type { Translation } from '../language.ts';

export const strings: Translation<typeof english> = {
  'chain-replication.title': 'Kettenreplikation',
  'chain-replication.node.server': 'Server {number}',
  'chain-replication.node.master': 'Master',
  'chain-replication.node.client1': 'Anna',
  'chain-replication.node.client2': 'Ben',
  'chain-replication.text.idle': 'Bereit',
  'chain-replication.text.client': 'Client',
  'chain-replication.text.write': 'Schreiben',
  'chain-replication.text.read': 'Lesen',
  'chain-replication.text.writing': 'Schreibt {value}',
  'chain-replication.text.reading': 'Liest',
  'chain-replication.text.wrote': 'Schrieb {value}',
  'chain-replication.text.result': 'Las {value}',
  'chain-replication.text.write-call': 'schreiben({value})',
  'chain-replication.text.read-call': 'lesen',
  'chain-replication.text.read-result': 'lesen → {value}',
  'chain-replication.text.last-read': 'Zuletzt gelesen',
  'chain-replication.text.linearizability': 'Linearisierbarkeit',
  'chain-replication.text.no-order': 'Keine Reihenfolge erklärt: {list}.',
  'chain-replication.text.then': '{first}, dann {rest}',
  'chain-replication.text.server': 'Server',
  'chain-replication.text.master': 'Master',
  'chain-replication.text.head': 'Kopf',
  'chain-replication.text.middle': 'Mitte',
  'chain-replication.text.tail': 'Ende',
  'chain-replication.text.alone': 'Kopf, Ende',
  'chain-replication.text.out': 'Entfernt',
  'chain-replication.text.pending': 'Unbestätigt',
  'chain-replication.text.confirmed': 'Bestätigt',
  'chain-replication.text.length': 'Kettenlänge',
  'chain-replication.text.write-message': 'schreibe {value}',
  'chain-replication.text.update': 'Update {value}',
  'chain-replication.text.reply': 'Antwort',
  'chain-replication.text.reply-value': 'Antwort {value}',
  'chain-replication.text.ack': 'Bestätigung',
  'chain-replication.text.chain': 'neue Kette',
  'chain-replication.text.heartbeat': 'Heartbeat',
  'chain-replication.text.reads': '{node} liest {value} von {peer}.',
  'chain-replication.text.confirms': '{node} bestätigt {peer} den Schreibvorgang.',
  'chain-replication.text.removes': 'Der Master entfernt {node} aus der Kette.',
  'chain-replication.text.call-by': 'n{number}: {call}',
  'chain-replication.text.status-lost': 'Kein Server der Kette hat noch sein Log, also sind die Daten verloren.',
  'chain-replication.text.status-broken':
    '{node} hat sein Log verloren. Kein neuer Schreibvorgang kann enden, bis der Master diesen Server entfernt.',
  'chain-replication.text.status-unrepaired':
    'Kein neuer Schreibvorgang kann enden, weil der Master {node} nicht entfernen kann.',
  'chain-replication.text.status-paused': 'Neue Schreibvorgänge müssen auf {node} warten.',
  'chain-replication.text.status-severed':
    'Neue Schreibvorgänge müssen warten, weil {node} sie nicht an {peer} weitergeben kann.',
  'chain-replication.text.status-stranded':
    'Anfragen von {nodes} können unbeantwortet bleiben, weil ein Client Kopf und Ende der Kette braucht.',
  'chain-replication.text.status-no-master':
    'Ohne den Master kann kein ausgefallener Server aus der Kette entfernt werden.',
  'chain-replication.text.status-mistaken':
    'Hier traut der Master nur Heartbeats und hat {node} ohne Absturz entfernt.',
  'chain-replication.text.status-single': 'Nur {node} ist noch in der Kette und damit zugleich Kopf und Ende.',
  'chain-replication.text.status-whole': 'Die Kette führt von ihrem Kopf, {head}, zu ihrem Ende, {tail}.',
  'chain-replication.text.status-shortened':
    'Der Master hat {nodes} entfernt. Der Kopf ist {head}, und das Ende ist {tail}.',
  'chain-replication.text.rule-1': 'Die Server bilden eine Kette. Clients schreiben am Kopf und lesen am Ende.',
  'chain-replication.text.rule-2':
    'Ein Server wendet einen Schreibvorgang an und gibt ihn an den Nachfolger weiter. Bis zur Bestätigung bleibt er offen.',
  'chain-replication.text.rule-3':
    'Das Ende bestätigt dem Client den Schreibvorgang und sendet eine Bestätigung durch die Kette zurück.',
  'chain-replication.text.rule-4':
    'Ein Master entfernt ausgefallene Server und teilt Servern und Clients die neue Kette mit.',
  'chain-replication.text.rule-5':
    'Ein Server sendet einem neuen Nachfolger die offenen Schreibvorgänge. Wird er selbst zum Ende, bestätigt er sie.',
  'chain-replication.figure.head-to-tail': 'Kettenreplikation',
  'chain-replication.figure.slow-link': 'Eine langsame Verbindung',
  'chain-replication.figure.chain-repair': 'Eine Kette reparieren',
  'chain-replication.figure.head-to-tail.question': 'Überall lesen',
  'chain-replication.figure.head-to-tail.mark-blocked': 'Absturz',
  'chain-replication.figure.head-to-tail.mark-bypassed': 'Kette repariert',
  'chain-replication.note.intact': 'Jeder Schreibvorgang läuft vom Kopf zum Ende, das ihn bestätigt.',
  'chain-replication.note.blocked': 'Ein Server stürzt ab, und der nächste Wert bleibt stecken.',
  'chain-replication.note.tail': 'Gelesen wird nur am Ende, also sieht kein Client den unbestätigten Wert.',
  'chain-replication.note.any': 'Jeder Server antwortet Lesern, auch einer mit dem unbestätigten Wert.',
  'chain-replication.note.bypassed': 'Der Master nimmt den abgestürzten Server aus der Kette.',
  'chain-replication.note.finished':
    'Der Wert ist bestätigt, und kein Lesen sprang in der Zeit zurück. Dafür muss das Ende alle Leser bedienen.',
  'chain-replication.note.went-back':
    '{n2} las den neuen Wert und danach den alten. Deshalb darf nur das Ende Lesern antworten.',
  'chain-replication.figure.slow-link.question': 'Überall lesen',
  'chain-replication.figure.slow-link.mark-delayed': 'Wert verzögert',
  'chain-replication.note.delayed': 'Der Kopf hat den nächsten Wert, aber das Netz verzögert ihn auf dem Weg zum Ende.',
  'chain-replication.figure.chain-repair.question': 'Server abstürzen lassen',
  'chain-replication.figure.chain-repair.mark-blocked': 'Absturz',
  'chain-replication.figure.chain-repair.mark-bypassed': 'Kette repariert',
  'chain-replication.note.repaired': 'Die kürzere Kette hat den Wert bestätigt. Dafür musste er auf den Master warten.',
  'chain-replication.note.copied': 'Jeder Server hat den Wert. Dafür erhöht jeder Server der Kette die Latenz.',
};
