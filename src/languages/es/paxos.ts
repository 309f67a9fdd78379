/** Spanish strings for `<ds-paxos>`. */
import type * as english from '../en/paxos.ts';
import type { Translation } from '../language.ts';

export const strings: Translation<typeof english> = {
  'paxos.title': 'Paxos',
  'paxos.node.acceptor': 'Aceptador {number}',
  'paxos.node.proposer1': 'Ana',
  'paxos.node.proposer2': 'Beto',
  'paxos.node.proposer3': 'Eva',
  'paxos.node.proposer4': 'Dani',
  'paxos.node.proposer': 'Proponente {number}',
  'paxos.text.idle': 'En espera',
  'paxos.text.agreement': 'Acuerdo',
  'paxos.text.proposer': 'Proponente',
  'paxos.text.acceptor': 'Aceptador',
  'paxos.text.propose': 'Proponer',
  'paxos.text.chosen': 'Elegido',
  'paxos.text.learned': 'Aprendido',
  'paxos.text.wanted': 'Deseado',
  'paxos.text.and': '{first} y {second}',
  'paxos.text.wants': 'Quiere {value}',
  'paxos.text.had-wanted': 'quería {value}',
  'paxos.text.proposes': 'Propone {value}',
  'paxos.text.knows': 'Conoce {value}',
  'paxos.text.promised': 'Prometió {number}',
  'paxos.text.proposal': 'Propuesta {number}',
  'paxos.text.proposal-chosen': 'N.º {number}, elegida',
  'paxos.text.prepare': 'preparar {number}',
  'paxos.text.promise': 'promesa {number}',
  'paxos.text.accept': 'acepta {value}',
  'paxos.text.accepted': '{value} aceptado',
  'paxos.text.report': 'acepté {value}',
  'paxos.text.reported': 'informó de {value}',
  'paxos.text.phase-1': 'Preparar, prometer',
  'paxos.text.phase-2': 'Aceptar',
  'paxos.text.learn': 'Aprender',
  'paxos.text.asks': '{node} quiere {value} y pide promesas.',
  'paxos.text.majority': '{node} tiene promesas de una mayoría y propone {value}.',
  'paxos.text.learns': '{node} se entera de que se eligió {value}.',
  'paxos.text.both': 'Se eligieron {values}.',
  'paxos.text.oslo': 'Oslo',
  'paxos.text.lima': 'Lima',
  'paxos.text.list': '{first}, {rest}',
  'paxos.text.blocked-chosen': 'Ningún proponente llega a una mayoría de los aceptadores, pero {value} sigue elegido.',
  'paxos.text.blocked':
    'Ningún proponente llega a una mayoría de los aceptadores, así que una nueva propuesta debe esperar.',
  'paxos.text.divided': 'No hay una mayoría de aceptadores al alcance de {nodes}, pero sí de otro proponente.',
  'paxos.text.tolerated-chosen':
    'Sigue al alcance una mayoría, y al menos uno de sus miembros ha aceptado el valor elegido, {value}.',
  'paxos.text.tolerated': 'Sigue al alcance una mayoría de los aceptadores, que es todo lo que necesita una propuesta.',
  'paxos.text.proposer-stopped':
    'Los aceptadores conservan lo que prometieron y aceptaron, aunque un proponente se detenga.',
  'paxos.text.awaits-promises': '{node} espera las promesas de una mayoría de los aceptadores.',
  'paxos.text.awaits-votes': '{node} espera la noticia de que una mayoría ha aceptado {value}.',
  'paxos.text.is-chosen': 'El valor {value} está elegido, porque una mayoría de los aceptadores lo ha aceptado.',
  'paxos.text.none-chosen':
    'Aún no hay ningún valor elegido. Hace falta una mayoría, es decir, {count} de {countAll} {countAll|aceptador|aceptadores}.',
  'paxos.note.alone-unaware': '{n1} no se entera y prueba otro valor con un número mayor.',
  'paxos.note.alone-adopted':
    '{n1} tiene ahora un número mayor, pero debe proponer el valor informado. Una vez elegido, un valor nunca cambia.',
  'paxos.text.rule-1':
    'Preparar: un proponente envía a los aceptadores un número de propuesta nuevo, que ningún otro usa.',
  'paxos.text.rule-2':
    'Prometer: si es el mayor hasta ahora, el aceptador promete rechazar los menores e informa de lo último que aceptó.',
  'paxos.text.rule-3':
    'Con promesas de una mayoría, el proponente propone el valor informado de mayor número o, si no hay, el suyo.',
  'paxos.text.rule-4':
    'Aceptar: el aceptador acepta la propuesta, salvo que haya prometido un número mayor, y avisa a los proponentes.',
  'paxos.text.rule-5':
    'Un valor queda elegido cuando una mayoría acepta la misma propuesta. El proponente lo sabe cuando una mayoría se lo dice.',
  'paxos.figure.rival-proposer': 'Paxos',
  'paxos.figure.rival-proposer.question': 'Ignorar el informe',
  'paxos.figure.rival-proposer.readout-1': 'Elegido',
  'paxos.note.first': '{n1} numera una propuesta y reúne promesas.',
  'paxos.note.chosen': 'Una mayoría acepta, así que queda elegido.',
  'paxos.note.rival-unaware': '{n2} no se entera y prueba un número mayor.',
  'paxos.note.rival-told': 'Las mayorías se solapan: un aceptador informa del primer valor.',
  'paxos.note.rival-adopted':
    '{n2} tiene el número mayor, pero debe proponer el valor informado. Una vez elegido, un valor nunca cambia.',
  'paxos.note.both': 'Al ignorar el informe, se eligen ambos valores. Las mayorías por sí solas no bastan.',
};
