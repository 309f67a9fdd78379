/** Spanish strings for `<ds-chandy-lamport>`. */
import type * as english from '../en/chandy-lamport.ts';
import type { Translation } from '../language.ts';

export const strings: Translation<typeof english> = {
  'chandy-lamport.title': 'Instantánea de Chandy-Lamport',
  'chandy-lamport.figure.distributed-snapshot': 'Instantánea distribuida',
  'chandy-lamport.figure.distributed-snapshot.question': 'Registrar los canales',
  'chandy-lamport.note.moving': 'Las sucursales deben contar su dinero mientras se mueve.',
  'chandy-lamport.note.starts': '{n1} registra su saldo y envía un marcador por cada canal.',
  'chandy-lamport.note.follows': 'El marcador hace que {n2} registre el suyo y devuelva otro.',
  'chandy-lamport.note.in-flight':
    'Llega dinero antes que el marcador de {n2}, así que {n1} lo registra como en tránsito.',
  'chandy-lamport.note.ignored': 'Llega dinero, pero {n1} ya registró su saldo.',
  'chandy-lamport.note.complete':
    'La instantánea tiene todo el dinero, sin detener ninguna transferencia. Para ello, los canales deben conservar el orden.',
  'chandy-lamport.note.short':
    'Los saldos registrados suman menos de lo que tiene el banco. A la instantánea le falta el dinero que estaba en tránsito.',
  'chandy-lamport.node.n1': 'París',
  'chandy-lamport.node.n2': 'Tokio',
  'chandy-lamport.node.n3': 'Lima',
  'chandy-lamport.node.n4': 'Acra',
  'chandy-lamport.node.n5': 'Oslo',
  'chandy-lamport.node.n6': 'Delhi',
  'chandy-lamport.text.cannot-send': '{node} no puede enviar a {peer}. Elige otro nodo.',
  'chandy-lamport.recorded': 'Registrado',
  'chandy-lamport.missed': 'Sin registrar',
  'chandy-lamport.text.marker': 'marcador',
  'chandy-lamport.text.transfer': 'Transferencia',
  'chandy-lamport.text.take-snapshot': 'Tomar instantánea',
  'chandy-lamport.text.balance': 'Marcador, saldo',
  'chandy-lamport.text.channel': 'Canal registrado',
  'chandy-lamport.text.in-branches': 'En las sucursales',
  'chandy-lamport.text.in-snapshot': 'En la instantánea',
  'chandy-lamport.text.conservation': 'Conservación',
  'chandy-lamport.text.sends': '{node} envía ${number} a {peer}.',
  'chandy-lamport.text.records': '{node} registra {amount} y envía marcadores.',
  'chandy-lamport.text.in-flight': '{node} registra que había {amount} en tránsito desde {peer}.',
  'chandy-lamport.text.wrong': 'La instantánea suma {amount}, pero el banco tiene {total}.',
  'chandy-lamport.text.lost':
    'El marcador de {peer} a {node} se perdió, así que la última instantánea nunca podrá terminar.',
  'chandy-lamport.text.down':
    'Una nueva instantánea necesita un marcador de cada sucursal, así que no puede terminar sin {node}.',
  'chandy-lamport.text.cut': 'Una nueva instantánea no puede terminar, porque necesita un marcador de {peer} a {node}.',
  'chandy-lamport.text.unfinished':
    'La última instantánea no ha terminado, porque {node} aún no ha recibido el marcador de {peer}.',
  'chandy-lamport.text.finished': 'La última instantánea ha terminado, porque ha llegado un marcador por cada canal.',
  'chandy-lamport.text.rule-1': 'Cualquier nodo puede iniciar una instantánea registrando su propio estado.',
  'chandy-lamport.text.rule-2':
    'Tras registrarlo, envía un marcador por cada canal de salida, antes de enviar nada más.',
  'chandy-lamport.text.rule-3': 'Un nodo que recibe un marcador y aún no ha registrado su estado lo hace de inmediato.',
  'chandy-lamport.text.rule-4':
    'El estado de un canal es lo que llega por él después del registro del receptor y antes del marcador.',
  'chandy-lamport.text.rule-5':
    'La instantánea termina cuando cada nodo ha recibido un marcador por cada canal de entrada.',
};
