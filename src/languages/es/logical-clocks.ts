/** Spanish strings for `<ds-logical-clocks>`. */
import type * as english from '../en/logical-clocks.ts';
import type { Translation } from '../language.ts';

export const strings: Translation<typeof english> = {
  'logical-clocks.title': 'Relojes lógicos',
  'logical-clocks.figure.lamport-clock': 'Reloj de Lamport',
  'logical-clocks.figure.happens-before': 'Relación «sucede antes»',
  'logical-clocks.figure.round-trip': 'Relojes de Lamport en una ida y vuelta',
  'logical-clocks.figure.lamport-clock.question': 'Alcanzar al emisor',
  'logical-clocks.note.counts': 'Sin un reloj común, cada nodo numera sus propios eventos.',
  'logical-clocks.note.carries': 'Un mensaje lleva el número de su emisor.',
  'logical-clocks.note.jumps': '{n2} va por el 1 y recibe un 3, así que salta al 4.',
  'logical-clocks.note.lags': '{n2} ignora el 3. Un mensaje enviado en el 3 llega en el 2.',
  'logical-clocks.note.ordered':
    'Una causa siempre tiene un número menor que su efecto. Pero un número menor no prueba que un evento fuera una causa.',
  'logical-clocks.note.backwards': 'Al ordenar por estos números, un efecto queda antes que su causa.',
  'logical-clocks.figure.happens-before.question': 'Añadir un mensaje',
  'logical-clocks.note.apart': '¿Puede un evento de un nodo influir en otro nodo?',
  'logical-clocks.note.tells': 'Solo un mensaje puede informar a otro nodo.',
  'logical-clocks.note.arrived': 'El mensaje ha llegado, así que A ocurrió antes que todo evento posterior en {n2}.',
  'logical-clocks.note.concurrent':
    'B fue anterior en el tiempo, pero no hay camino de B a C. Ninguno pudo influir en el otro: son concurrentes.',
  'logical-clocks.note.partial':
    'Ahora B sucedió antes que C. Pero no hay camino de A a B ni al revés, así que esos dos siguen siendo concurrentes.',
  'logical-clocks.figure.round-trip.question': 'Alcanzar al emisor',
  'logical-clocks.node.n1': 'París',
  'logical-clocks.node.n2': 'Tokio',
  'logical-clocks.node.n3': 'Lima',
  'logical-clocks.node.n4': 'Acra',
  'logical-clocks.node.n5': 'Oslo',
  'logical-clocks.node.n6': 'Delhi',
  'logical-clocks.text.cannot-send': '{node} no puede enviar a {peer}. Elige otro nodo.',
  'logical-clocks.before': 'antes de {event}',
  'logical-clocks.unrelated': 'concurrente con {event}',
  'logical-clocks.note.path': 'Hay un camino de A a C, así que A sucedió antes que C.',
  'logical-clocks.text.send': 'Enviar',
  'logical-clocks.text.work': 'Trabajar',
  'logical-clocks.text.lamport': 'Lamport {number}',
  'logical-clocks.text.own': 'Eventos propios',
  'logical-clocks.text.others': 'Eventos de otros',
  'logical-clocks.text.message': 'Mensaje',
  'logical-clocks.text.causal-order': 'Orden causal',
  'logical-clocks.text.sends': '{node} envía a {peer} un mensaje con las marcas de tiempo {stamp}.',
  'logical-clocks.text.receives': '{node} recibe {other} y avanza sus relojes a {stamp}.',
  'logical-clocks.text.works': '{node} tiene un evento local en {stamp}.',
  'logical-clocks.text.too-low': '{node} marcó un evento con {stamp}, aunque {other} sucedió antes.',
  'logical-clocks.text.down': 'El reloj de Lamport de {node} se queda en {number}. Ningún otro reloj lo espera.',
  'logical-clocks.text.concurrent': 'Los últimos eventos de {node} y {peer} son concurrentes.',
  'logical-clocks.text.ordered': 'El último evento de {node} sucedió antes que el último evento de {peer}.',
  'logical-clocks.text.rule-1':
    'Cada nodo tiene un contador de Lamport y un vector con un contador por nodo. Todos empiezan en 0.',
  'logical-clocks.text.rule-2':
    'En cada evento, incluido un envío, el nodo suma 1 a su contador de Lamport y a su entrada del vector.',
  'logical-clocks.text.rule-3': 'Un mensaje lleva las dos marcas de tiempo del evento que lo envió.',
  'logical-clocks.text.rule-4':
    'El receptor sube primero cada contador al del mensaje, si este es mayor. Después cuenta el evento.',
  'logical-clocks.text.rule-5':
    'Un evento sucedió antes que otro si y solo si su vector es menor en alguna entrada y mayor en ninguna.',
};
