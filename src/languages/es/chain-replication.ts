/** Spanish strings for `<ds-chain-replication>`. */
import type * as english from '../en/chain-replication.ts';
import type { Translation } from '../language.ts';

export const strings: Translation<typeof english> = {
  'chain-replication.title': 'Replicación en cadena',
  'chain-replication.node.server': 'Servidor {number}',
  'chain-replication.node.master': 'Maestro',
  'chain-replication.node.client1': 'Ana',
  'chain-replication.node.client2': 'Beto',
  'chain-replication.text.idle': 'En espera',
  'chain-replication.text.client': 'Cliente',
  'chain-replication.text.write': 'Escribir',
  'chain-replication.text.read': 'Leer',
  'chain-replication.text.writing': 'Escribe {value}',
  'chain-replication.text.reading': 'Leyendo',
  'chain-replication.text.wrote': 'Escribió {value}',
  'chain-replication.text.result': 'Leyó {value}',
  'chain-replication.text.write-call': 'escribir({value})',
  'chain-replication.text.read-call': 'leer',
  'chain-replication.text.read-result': 'leer → {value}',
  'chain-replication.text.last-read': 'Última lectura',
  'chain-replication.text.linearizability': 'Linealizabilidad',
  'chain-replication.text.no-order': 'Ningún orden explica: {list}.',
  'chain-replication.text.then': '{first}, luego {rest}',
  'chain-replication.text.server': 'Servidor',
  'chain-replication.text.master': 'Maestro',
  'chain-replication.text.head': 'Cabeza',
  'chain-replication.text.middle': 'Medio',
  'chain-replication.text.tail': 'Cola',
  'chain-replication.text.alone': 'Cabeza, cola',
  'chain-replication.text.out': 'Fuera',
  'chain-replication.text.pending': 'Escritura pendiente',
  'chain-replication.text.confirmed': 'Confirmada',
  'chain-replication.text.length': 'Longitud de la cadena',
  'chain-replication.text.write-message': 'escribe {value}',
  'chain-replication.text.update': 'actualiza a {value}',
  'chain-replication.text.reply': 'respuesta',
  'chain-replication.text.reply-value': 'respuesta {value}',
  'chain-replication.text.ack': 'acuse',
  'chain-replication.text.chain': 'nueva cadena',
  'chain-replication.text.heartbeat': 'latido',
  'chain-replication.text.reads': '{node} lee {value} de {peer}.',
  'chain-replication.text.confirms': '{node} confirma la escritura a {peer}.',
  'chain-replication.text.removes': 'El maestro saca a {node} de la cadena.',
  'chain-replication.text.call-by': 'n{number}: {call}',
  'chain-replication.text.status-lost':
    'Ningún servidor de la cadena conserva su log, así que los datos se han perdido.',
  'chain-replication.text.status-broken':
    'Ninguna escritura nueva puede terminar hasta que el maestro saque a {node}, que ha perdido su log.',
  'chain-replication.text.status-unrepaired':
    'Ninguna escritura nueva puede terminar, porque el maestro no puede sacar a {node}.',
  'chain-replication.text.status-paused': 'Las escrituras nuevas deben esperar a {node}.',
  'chain-replication.text.status-severed':
    'Las escrituras nuevas deben esperar, porque {node} no puede pasarlas a {peer}.',
  'chain-replication.text.status-stranded':
    'Las solicitudes de {nodes} pueden quedar sin respuesta, porque un cliente necesita ambos extremos de la cadena.',
  'chain-replication.text.status-no-master': 'Sin el maestro, no se puede sacar de la cadena a un servidor que falle.',
  'chain-replication.text.status-mistaken': 'Aquí, el maestro se guía por latidos y sacó a {node}, que no había caído.',
  'chain-replication.text.status-single': 'Solo queda {node} en la cadena, así que es a la vez la cabeza y la cola.',
  'chain-replication.text.status-whole': 'La cadena va de su cabeza, {head}, a su cola, {tail}.',
  'chain-replication.text.status-shortened': 'El maestro ha sacado a {nodes}. La cabeza es {head} y la cola es {tail}.',
  'chain-replication.text.rule-1':
    'Los servidores forman una cadena. Los clientes escriben en la cabeza y leen de la cola.',
  'chain-replication.text.rule-2':
    'Un servidor aplica la escritura y la pasa a su sucesor. Queda pendiente hasta recibir el acuse.',
  'chain-replication.text.rule-3': 'La cola confirma la escritura al cliente y envía un acuse de vuelta por la cadena.',
  'chain-replication.text.rule-4':
    'Un maestro retira al servidor que falla y comunica la nueva cadena a servidores y clientes.',
  'chain-replication.text.rule-5':
    'Un servidor envía las escrituras pendientes a su nuevo sucesor. Si pasa a ser la cola, las confirma.',
  'chain-replication.figure.head-to-tail': 'Replicación en cadena',
  'chain-replication.figure.slow-link': 'Un enlace lento en la cadena',
  'chain-replication.figure.chain-repair': 'Reparar una cadena',
  'chain-replication.figure.head-to-tail.question': 'Leer de cualquiera',
  'chain-replication.figure.head-to-tail.mark-blocked': 'cae un servidor',
  'chain-replication.figure.head-to-tail.mark-bypassed': 'cadena reparada',
  'chain-replication.note.intact': 'Cada escritura va de la cabeza a la cola, que la confirma.',
  'chain-replication.note.blocked': 'Un servidor se cae y la siguiente escritura se atasca.',
  'chain-replication.note.tail': 'Solo la cola responde lecturas, así que ningún cliente ve la escritura pendiente.',
  'chain-replication.note.any': 'Cualquier servidor responde lecturas, aunque tenga la escritura pendiente.',
  'chain-replication.note.bypassed': 'El maestro saca de la cadena al servidor caído.',
  'chain-replication.note.finished':
    'La escritura se confirma y ninguna lectura retrocedió. A cambio, la cola debe responder todas las lecturas.',
  'chain-replication.note.went-back':
    '{n2} leyó el valor nuevo y luego el anterior. Por eso solo la cola puede responder lecturas.',
  'chain-replication.figure.slow-link.question': 'Leer de cualquiera',
  'chain-replication.figure.slow-link.mark-delayed': 'escritura retrasada',
  'chain-replication.note.delayed': 'La cabeza tiene la siguiente escritura, pero la red la retrasa camino de la cola.',
  'chain-replication.figure.chain-repair.question': 'Tumbar un servidor',
  'chain-replication.figure.chain-repair.mark-blocked': 'cae un servidor',
  'chain-replication.figure.chain-repair.mark-bypassed': 'cadena reparada',
  'chain-replication.note.repaired':
    'La cadena acortada ha confirmado la escritura. A cambio, esta tuvo que esperar al maestro.',
  'chain-replication.note.copied':
    'Todos los servidores tienen la escritura. A cambio, cada servidor de la cadena añade latencia.',
};
