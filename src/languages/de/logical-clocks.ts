/** German strings for `<ds-logical-clocks>`. */
import type * as english from '../en/logical-clocks.ts';
import type { Translation } from '../language.ts';

export const strings: Translation<typeof english> = {
  'logical-clocks.title': 'Logische Uhren',
  'logical-clocks.figure.lamport-clock': 'Lamport-Uhr',
  'logical-clocks.figure.happens-before': 'Happens-before',
  'logical-clocks.figure.round-trip': 'Lamport-Uhren bei Nachricht und Antwort',
  'logical-clocks.figure.lamport-clock.question': 'Zum Sender aufholen',
  'logical-clocks.note.counts': 'Ohne gemeinsame Uhr nummeriert jeder Knoten seine Ereignisse selbst.',
  'logical-clocks.note.carries': 'Eine Nachricht trägt die Nummer ihres Senders.',
  'logical-clocks.note.jumps': '{n2} steht bei 1, empfängt eine 3 und springt deshalb auf 4.',
  'logical-clocks.note.lags': '{n2} ignoriert die 3. Eine bei 3 gesendete Nachricht kommt bei 2 an.',
  'logical-clocks.note.ordered':
    'Eine Ursache hat immer eine kleinere Nummer als ihre Wirkung. Eine kleinere Nummer beweist aber keine Ursache.',
  'logical-clocks.note.backwards': 'Nach diesen Nummern sortiert, steht eine Wirkung vor ihrer Ursache.',
  'logical-clocks.figure.happens-before.question': 'Zweite Nachricht',
  'logical-clocks.note.apart': 'Kann ein Ereignis eines auf einem anderen Knoten beeinflussen?',
  'logical-clocks.note.tells': 'Nur durch eine Nachricht erfährt ein anderer Knoten davon.',
  'logical-clocks.note.arrived': 'Die Nachricht ist da, also geschah A vor jedem späteren Ereignis auf {n2}.',
  'logical-clocks.note.concurrent':
    'B war zeitlich früher, aber kein Pfad führt von B nach C. Keines konnte das andere beeinflussen: Sie sind nebenläufig.',
  'logical-clocks.note.partial':
    'Jetzt geschah B vor C. Aber kein Pfad führt von A nach B oder zurück, also bleiben diese beiden nebenläufig.',
  'logical-clocks.figure.round-trip.question': 'Zum Sender aufholen',
  'logical-clocks.node.n1': 'Paris',
  'logical-clocks.node.n2': 'Tokio',
  'logical-clocks.node.n3': 'Lima',
  'logical-clocks.node.n4': 'Accra',
  'logical-clocks.node.n5': 'Oslo',
  'logical-clocks.node.n6': 'Delhi',
  'logical-clocks.text.cannot-send': '{node} kann nicht an {peer} senden. Ein anderer Knoten ist nötig.',
  'logical-clocks.before': 'vor {event}',
  'logical-clocks.unrelated': 'nebenläufig zu {event}',
  'logical-clocks.note.path': 'Ein Pfad führt von A nach C, also geschah A vor C.',
  'logical-clocks.text.send': 'Senden',
  'logical-clocks.text.work': 'Arbeiten',
  'logical-clocks.text.lamport': 'Lamport {number}',
  'logical-clocks.text.own': 'Eigene Ereignisse',
  'logical-clocks.text.others': 'Ereignisse anderer',
  'logical-clocks.text.message': 'Nachricht',
  'logical-clocks.text.causal-order': 'Kausale Ordnung',
  'logical-clocks.text.sends': '{node} sendet {peer} eine Nachricht mit den Zeitstempeln {stamp}.',
  'logical-clocks.text.receives': '{node} empfängt {other} und stellt die Uhren auf {stamp}.',
  'logical-clocks.text.works': '{node} hat bei {stamp} ein lokales Ereignis.',
  'logical-clocks.text.too-low': '{node} gab einem Ereignis {stamp}, obwohl {other} davor geschah.',
  'logical-clocks.text.down': 'Die Lamport-Uhr von {node} bleibt bei {number}. Keine andere Uhr wartet darauf.',
  'logical-clocks.text.concurrent': 'Die letzten Ereignisse auf {node} und {peer} sind nebenläufig.',
  'logical-clocks.text.ordered': 'Das letzte Ereignis auf {node} geschah vor dem letzten Ereignis auf {peer}.',
  'logical-clocks.text.rule-1':
    'Jeder Knoten hat einen Lamport-Zähler und einen Vektor mit einem Zähler pro Knoten. Alle beginnen bei 0.',
  'logical-clocks.text.rule-2':
    'Bei jedem Ereignis, auch beim Senden, erhöht ein Knoten seinen Lamport-Zähler und seinen Eintrag im Vektor um 1.',
  'logical-clocks.text.rule-3': 'Eine Nachricht trägt beide Zeitstempel ihres Sendeereignisses.',
  'logical-clocks.text.rule-4':
    'Ein Empfänger hebt zuerst jeden Zähler auf den der Nachricht an, falls dieser höher ist. Dann zählt er das Ereignis.',
  'logical-clocks.text.rule-5':
    'Ein Ereignis geschah genau dann vor einem anderen, wenn sein Vektor in einem Eintrag kleiner und in keinem größer ist.',
};
