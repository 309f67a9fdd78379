/** German strings for `<ds-chandy-lamport>`. */
import type * as english from '../en/chandy-lamport.ts';
import type { Translation } from '../language.ts';

export const strings: Translation<typeof english> = {
  'chandy-lamport.title': 'Chandy-Lamport-Schnappschuss',
  'chandy-lamport.figure.distributed-snapshot': 'Verteilter Schnappschuss',
  'chandy-lamport.figure.distributed-snapshot.question': 'Kanäle erfassen',
  'chandy-lamport.note.moving': 'Die Filialen müssen ihr Geld zählen, während es fließt.',
  'chandy-lamport.note.starts': '{n1} erfasst den Kontostand und sendet auf jedem Kanal einen Marker.',
  'chandy-lamport.note.follows': 'Auf den Marker hin tut {n2} dasselbe und sendet einen zurück.',
  'chandy-lamport.note.in-flight': 'Geld kommt vor dem Marker von {n2} an, also erfasst {n1} es als unterwegs.',
  'chandy-lamport.note.ignored': 'Geld kommt an, aber {n1} hat den Kontostand schon erfasst.',
  'chandy-lamport.note.complete':
    'Der Schnappschuss enthält alles Geld, ohne Überweisungen anzuhalten. Dafür müssen die Kanäle die Reihenfolge wahren.',
  'chandy-lamport.note.short':
    'Die erfassten Kontostände ergeben weniger, als die Bank hat. Dem Schnappschuss fehlt das Geld, das unterwegs war.',
  'chandy-lamport.node.n1': 'Paris',
  'chandy-lamport.node.n2': 'Tokio',
  'chandy-lamport.node.n3': 'Lima',
  'chandy-lamport.node.n4': 'Accra',
  'chandy-lamport.node.n5': 'Oslo',
  'chandy-lamport.node.n6': 'Delhi',
  'chandy-lamport.text.cannot-send': '{node} kann nicht an {peer} senden. Ein anderer Knoten ist nötig.',
  'chandy-lamport.recorded': 'Erfasst',
  'chandy-lamport.missed': 'Nicht erfasst',
  'chandy-lamport.text.marker': 'Marker',
  'chandy-lamport.text.transfer': 'Überweisung',
  'chandy-lamport.text.take-snapshot': 'Schnappschuss erstellen',
  'chandy-lamport.text.balance': 'Marker, Kontostand',
  'chandy-lamport.text.channel': 'Erfasster Kanal',
  'chandy-lamport.text.in-branches': 'In den Filialen',
  'chandy-lamport.text.in-snapshot': 'Im Schnappschuss',
  'chandy-lamport.text.conservation': 'Gelderhaltung',
  'chandy-lamport.text.sends': '{node} sendet ${number} an {peer}.',
  'chandy-lamport.text.records': '{node} erfasst {amount} und sendet Marker.',
  'chandy-lamport.text.in-flight': '{node} erfasst, dass {amount} von {peer} unterwegs waren.',
  'chandy-lamport.text.wrong': 'Der Schnappschuss ergibt {amount}, aber die Bank hat {total}.',
  'chandy-lamport.text.lost':
    'Der Marker von {peer} an {node} ging verloren, also kann der letzte Schnappschuss nie fertig werden.',
  'chandy-lamport.text.down':
    'Ein neuer Schnappschuss braucht einen Marker von jeder Filiale und kann ohne {node} nicht fertig werden.',
  'chandy-lamport.text.cut':
    'Ein neuer Schnappschuss kann nicht fertig werden, weil er einen Marker von {peer} an {node} braucht.',
  'chandy-lamport.text.unfinished':
    'Der letzte Schnappschuss ist nicht fertig, weil {node} den Marker von {peer} noch nicht empfangen hat.',
  'chandy-lamport.text.finished':
    'Der letzte Schnappschuss ist fertig, weil auf jedem Kanal ein Marker angekommen ist.',
  'chandy-lamport.text.rule-1': 'Jeder Knoten kann einen Schnappschuss beginnen, indem er seinen Zustand erfasst.',
  'chandy-lamport.text.rule-2':
    'Danach sendet er auf jedem ausgehenden Kanal einen Marker, bevor er etwas anderes sendet.',
  'chandy-lamport.text.rule-3':
    'Ein Knoten, der einen Marker empfängt und seinen Zustand noch nicht erfasst hat, tut das sofort.',
  'chandy-lamport.text.rule-4':
    'Der Zustand eines Kanals ist das, was nach dem Erfassen beim Empfänger und vor dem Marker ankommt.',
  'chandy-lamport.text.rule-5':
    'Der Schnappschuss ist fertig, wenn jeder Knoten auf jedem eingehenden Kanal einen Marker empfangen hat.',
};
