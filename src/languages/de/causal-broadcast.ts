/** German strings for `<ds-causal-broadcast>`. */
import type * as english from '../en/causal-broadcast.ts';
import type { Translation } from '../language.ts';

export const strings: Translation<typeof english> = {
  'causal-broadcast.title': 'Kausaler Broadcast',
  'causal-broadcast.figure.causal-broadcast': 'Kausaler Broadcast',
  'causal-broadcast.figure.fifo-order': 'FIFO-Reihenfolge',
  'causal-broadcast.figure.causal-broadcast.question': 'Kausal ordnen',
  'causal-broadcast.note.asks': '{n1} schickt eine Frage an die ganze Gruppe.',
  'causal-broadcast.note.replies': '{n2} antwortet. Die Antwort nennt, was {n2} gesehen hat.',
  'causal-broadcast.note.overtakes': 'Die Antwort erreicht {n3} vor der Frage und wird deshalb zurückgehalten.',
  'causal-broadcast.note.at-once': 'Die Antwort erreicht {n3} zuerst und wird sofort angezeigt.',
  'causal-broadcast.note.in-order':
    '{n3} sieht erst die Frage, dann die Antwort. Die Reihenfolge stimmt, aber die Antwort musste warten.',
  'causal-broadcast.note.reversed': 'Keine Nachricht wurde zurückgehalten, aber {n3} sah eine Antwort vor ihrer Frage.',
  'causal-broadcast.figure.fifo-order.question': 'Kausal ordnen',
  'causal-broadcast.note.follows-up': '{n1} schickt einen Nachtrag, der von ihr abhängt.',
  'causal-broadcast.note.passes': 'Der Nachtrag erreicht {n2} vor der Frage und wird deshalb zurückgehalten.',
  'causal-broadcast.note.shown-first': 'Der Nachtrag erreicht {n2} zuerst und wird sofort angezeigt.',
  'causal-broadcast.note.as-sent':
    '{n2} sieht beide Nachrichten in der Reihenfolge des Sendens, aber der Nachtrag musste warten.',
  'causal-broadcast.note.swapped': 'Keine Nachricht wurde zurückgehalten, aber {n2} sah den Nachtrag vor der Frage.',
  'causal-broadcast.node.n1': 'Alex',
  'causal-broadcast.node.n2': 'Bea',
  'causal-broadcast.node.n3': 'Cleo',
  'causal-broadcast.node.n4': 'Dan',
  'causal-broadcast.node.n5': 'Eva',
  'causal-broadcast.node.n6': 'Finn',
  'causal-broadcast.question': 'Frage',
  'causal-broadcast.reply': 'Antwort',
  'causal-broadcast.follow-up': 'Nachtrag',
  'causal-broadcast.too-early': 'Zu früh',
  'causal-broadcast.text.broadcast': 'Broadcast',
  'causal-broadcast.text.held-back': 'Wartet',
  'causal-broadcast.text.held': 'Zurückgehalten',
  'causal-broadcast.text.delivered': 'Zugestellt',
  'causal-broadcast.text.nothing': 'nichts',
  'causal-broadcast.text.ack': 'Bestätigung',
  'causal-broadcast.text.causal-delivery': 'Kausale Zustellung',
  'causal-broadcast.text.waits': '{post} wartet',
  'causal-broadcast.text.broadcasts': '{node} sendet {post} an alle.',
  'causal-broadcast.text.delivers': '{node} stellt {post} zu.',
  'causal-broadcast.text.then': '{post}, dann {other}',
  'causal-broadcast.text.holds': '{node} hält {post} zurück: Eine Nachricht fehlt.',
  'causal-broadcast.text.early': '{node} hat {post} vor der Ursache {other} zugestellt.',
  'causal-broadcast.text.stranded':
    '{peer} fehlt Nachricht {post}. Nur {node} kann sie erneut senden, weil dieses Modell das Weiterleiten auslässt.',
  'causal-broadcast.text.down':
    'Keinem Knoten fehlt eine Nachricht von {node}, also wartet keine Zustellung auf diesen Knoten.',
  'causal-broadcast.text.holding': '{node} hält Nachricht {post} zurück, bis ihre Ursachen angekommen sind.',
  'causal-broadcast.text.pending':
    '{peer} hat Nachricht {post} noch nicht erhalten, also bewahrt {node} sie zum erneuten Senden auf.',
  'causal-broadcast.text.all-delivered': 'Jeder Knoten hat jede Nachricht zugestellt.',
  'causal-broadcast.text.rule-1':
    'Jeder Knoten zählt in einem Vektor, wie viele Nachrichten er von jedem Sender zugestellt hat.',
  'causal-broadcast.text.rule-2':
    'Für einen Broadcast sendet ein Knoten die Nachricht mit einer Kopie seines Vektors und stellt sie dann sich selbst zu.',
  'causal-broadcast.text.rule-3':
    'Ein Empfänger bestätigt die Nachricht und puffert sie, sofern sie kein Duplikat ist.',
  'causal-broadcast.text.rule-4':
    'Eine gepufferte Nachricht wird zugestellt, sobald kein Eintrag ihres Vektors größer ist als der des Empfängers.',
  'causal-broadcast.text.rule-5': 'Der Sender wiederholt die Nachricht an jeden Knoten, bis dieser sie bestätigt hat.',
};
