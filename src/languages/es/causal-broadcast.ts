/** Spanish strings for `<ds-causal-broadcast>`. */
import type * as english from '../en/causal-broadcast.ts';
import type { Translation } from '../language.ts';

export const strings: Translation<typeof english> = {
  'causal-broadcast.title': 'Difusión causal',
  'causal-broadcast.figure.causal-broadcast': 'Difusión causal',
  'causal-broadcast.figure.fifo-order': 'Orden FIFO',
  'causal-broadcast.figure.causal-broadcast.question': 'Orden causal',
  'causal-broadcast.note.asks': '{n1} envía una pregunta a todo el grupo.',
  'causal-broadcast.note.replies': '{n2} responde. La respuesta indica lo que {n2} ha visto.',
  'causal-broadcast.note.overtakes': 'La respuesta llega a {n3} antes que la pregunta, así que se retiene.',
  'causal-broadcast.note.at-once': 'La respuesta llega primero a {n3} y se muestra de inmediato.',
  'causal-broadcast.note.in-order':
    '{n3} ve la pregunta y luego la respuesta. El orden es correcto, pero la respuesta tuvo que esperar.',
  'causal-broadcast.note.reversed': 'No se retuvo ningún mensaje, pero {n3} vio una respuesta antes que su pregunta.',
  'causal-broadcast.figure.fifo-order.question': 'Orden causal',
  'causal-broadcast.note.follows-up': '{n1} envía una aclaración, que depende de ella.',
  'causal-broadcast.note.passes': 'La aclaración llega a {n2} antes que la pregunta, así que se retiene.',
  'causal-broadcast.note.shown-first': 'La aclaración llega primero a {n2} y se muestra de inmediato.',
  'causal-broadcast.note.as-sent':
    '{n2} ve ambos mensajes en el orden en que se enviaron, pero la aclaración tuvo que esperar.',
  'causal-broadcast.note.swapped': 'No se retuvo ningún mensaje, pero {n2} vio la aclaración antes que la pregunta.',
  'causal-broadcast.node.n1': 'Álex',
  'causal-broadcast.node.n2': 'Bea',
  'causal-broadcast.node.n3': 'Cleo',
  'causal-broadcast.node.n4': 'Dani',
  'causal-broadcast.node.n5': 'Eva',
  'causal-broadcast.node.n6': 'Fran',
  'causal-broadcast.question': 'Pregunta',
  'causal-broadcast.reply': 'Respuesta',
  'causal-broadcast.follow-up': 'Aclaración',
  'causal-broadcast.too-early': 'Adelantada',
  'causal-broadcast.text.broadcast': 'Difusión',
  'causal-broadcast.text.held-back': 'En espera',
  'causal-broadcast.text.held': 'Retenidos',
  'causal-broadcast.text.delivered': 'Entregado',
  'causal-broadcast.text.nothing': 'nada',
  'causal-broadcast.text.ack': 'acuse',
  'causal-broadcast.text.causal-delivery': 'Entrega causal',
  'causal-broadcast.text.waits': '{post} espera',
  'causal-broadcast.text.broadcasts': '{node} difunde {post}.',
  'causal-broadcast.text.delivers': '{node} entrega {post}.',
  'causal-broadcast.text.then': '{post} y luego {other}',
  'causal-broadcast.text.holds': '{node} retiene {post}: falta un mensaje.',
  'causal-broadcast.text.early': '{node} entregó {post} antes que {other}, del que depende.',
  'causal-broadcast.text.stranded':
    'A {peer} le falta el mensaje {post}. Solo {node} puede reenviarlo, porque en este modelo ningún otro nodo lo hace.',
  'causal-broadcast.text.down':
    'A ningún nodo le falta un mensaje de {node}, así que ninguna entrega espera a ese nodo.',
  'causal-broadcast.text.holding': '{node} retiene el mensaje {post} hasta que lleguen sus causas.',
  'causal-broadcast.text.pending':
    '{peer} aún no ha recibido el mensaje {post}, así que {node} lo guarda para reenviarlo.',
  'causal-broadcast.text.all-delivered': 'Todos los nodos han entregado todos los mensajes.',
  'causal-broadcast.text.rule-1': 'Cada nodo tiene un vector que cuenta los mensajes que ha entregado de cada emisor.',
  'causal-broadcast.text.rule-2':
    'Para difundir, un nodo envía el mensaje con una copia de su vector y luego se lo entrega a sí mismo.',
  'causal-broadcast.text.rule-3':
    'El receptor acusa recibo del mensaje y lo guarda en un búfer, salvo que sea un duplicado.',
  'causal-broadcast.text.rule-4':
    'Un mensaje del búfer se entrega en cuanto ninguna entrada de su vector supera la del receptor.',
  'causal-broadcast.text.rule-5': 'El emisor repite el mensaje a cada nodo hasta que este acusa recibo.',
};
