/** Spanish strings for stepping through a protocol's handlers. */
import type { HandlersWords } from '../words.ts';

export const strings: HandlersWords = {
  'handlers.title': 'Manejador',
  'handlers.previous': 'Manejador anterior',
  'handlers.next': 'Manejador siguiente',
  'handlers.close': 'Cerrar el inspector',
  'handlers.start': 'Los nodos arrancan.',
  'handlers.time-passes': 'Pasa el tiempo.',
  'handlers.receives': '{node} recibe «{type}» de {peer}.',
  'handlers.arrived': 'Recibido',
  'handlers.read': 'Leído',
  'handlers.changed': 'Cambiado',
  'handlers.timers': 'Plazos',
  'handlers.sent': 'Enviado',
  'handlers.reported': 'Anotado',
  'handlers.nothing': 'nada',
  'handlers.cleared': 'cancelado',
  'handlers.sent-at': '{message}, enviado en {time}',
  'handlers.to': 'a {to}',
  'handlers.from-to': 'de {from} a {to}',
  'handlers.change': '{name} de {before} a {value}',
  'handlers.causes': 'Pasos hasta el incumplimiento',
  'handlers.share': '{count} de {total}',
  'handlers.omitted': 'Se {count|omite|omiten} {count} {count|causa más indirecta|causas más indirectas}.',
  'handlers.logs': 'Celdas por índice',
};
