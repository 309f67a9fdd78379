/** Spanish strings for `<ds-swim>`. */
import type * as english from '../en/swim.ts';
import type { Translation } from '../language.ts';

export const strings: Translation<typeof english> = {
  'swim.title': 'SWIM',
  'swim.figure.indirect-probe': 'Membresía con SWIM',
  'swim.figure.indirect-probe.question': 'Sondeo indirecto',
  'swim.figure.indirect-probe.readout-1': 'Sospechas',
  'swim.note.pings': '{n1} hace ping a {n3} para ver si sigue vivo, pero su enlace está roto.',
  'swim.note.no-ack': '{n1} no recibe el ack y pide a otros que hagan ping a {n3}.',
  'swim.note.alone': '{n1} no recibe el ack. Por sí solo, no distingue un enlace roto de una caída.',
  'swim.note.relays': '{n3} confirma el ping, y su ack vuelve por la misma ruta.',
  'swim.note.reached':
    '{n1} ha llegado a {n3} evitando el enlace roto y no sospecha de él. Cada sondeo indirecto cuesta cuatro mensajes.',
  'swim.note.suspected': '{n1} sospecha de un miembro sano. Si {n3} no lo desmiente a tiempo, se le expulsa del grupo.',
  'swim.text.status-unnoticed': 'El grupo aún no lo ha notado y sigue considerando vivo a {node}.',
  'swim.text.status-wrongly-suspected': '{node} está vivo, pero es sospechoso para {nodes}.',
  'swim.text.status-suspected': '{node} es ahora sospechoso para {nodes}.',
  'swim.text.status-wrongly-removed':
    '{node} está vivo, pero ha sido expulsado por {nodes}. Aquí, un miembro expulsado no puede volver.',
  'swim.text.status-removed': '{node} ha sido expulsado por {nodes}.',
  'swim.text.status-alive': 'Cada miembro considera vivos a todos los demás.',
  'swim.text.rule-ping': 'En cada periodo, un miembro hace ping a otro. Los toma por turno de una lista barajada.',
  'swim.text.rule-indirect':
    'Si el ack no llega a tiempo, pide a otros que hagan ping a ese miembro y le reenvíen el ack.',
  'swim.text.rule-suspect': 'Si al final del periodo sigue sin ack, marca a ese miembro como sospechoso.',
  'swim.text.rule-refute':
    'Si el sospechoso se entera, anuncia que sigue vivo. Si el aviso no llega a tiempo, se le declara caído.',
  'swim.text.rule-news':
    'Estos avisos no necesitan mensajes propios. Viajan en los pings, las peticiones de ping y los acks.',
  'swim.text.refutes': '{node} se entera de la sospecha y la desmiente.',
  'swim.text.suspects': '{node} sospecha de {peer}.',
  'swim.text.declares': '{node} declara caído a {peer}.',
  'swim.text.asks': '{node} no recibe respuesta de {peer} y pide a otros que le hagan ping.',
  'swim.text.reaches': '{node} contacta con {peer} a través de {helper}.',
  'swim.text.mistaken': '{node} sospechó de {peer}, que nunca se había caído.',
  'swim.text.failed': '{node} caído',
  'swim.text.running': 'Activo',
  'swim.text.removed': 'Expulsado',
  'swim.text.has-suspects': 'Duda de {nodes}',
  'swim.text.has-removed': 'Expulsó a {nodes}',
  'swim.text.has-reached': '{node} responde',
  'swim.text.unsure': '¿Se cayó {node}?',
  'swim.text.ping': 'ping',
  'swim.text.ack': 'ack',
  'swim.text.ping-req': 'haz ping a {node}',
  'swim.text.indirect': 'Sondeo indirecto',
  'swim.text.suspicions': 'Sospechas',
  'swim.text.removals': 'Expulsiones',
  'swim.text.accuracy': 'Precisión',
};
