/** Spanish strings for `<ds-abd>`. */
import type * as english from '../en/abd.ts';
import type { Translation } from '../language.ts';

export const strings: Translation<typeof english> = {
  'abd.title': 'Registro ABD',
  'abd.node.replica': 'Réplica {number}',
  'abd.node.client1': 'Eva',
  'abd.node.client2': 'Ana',
  'abd.node.client3': 'Beto',
  'abd.node.client4': 'Dani',
  'abd.node.client': 'Cliente {number}',
  'abd.text.idle': 'En espera',
  'abd.text.client': 'Cliente',
  'abd.text.write': 'Escribir',
  'abd.text.read': 'Leer',
  'abd.text.writing': 'Escribe {value}',
  'abd.text.reading': 'Leyendo',
  'abd.text.wrote': 'Escribió {value}',
  'abd.text.result': 'Leyó {value}',
  'abd.text.write-call': 'escribir({value})',
  'abd.text.read-call': 'leer',
  'abd.text.read-result': 'leer → {value}',
  'abd.text.last-read': 'Última lectura',
  'abd.text.linearizability': 'Linealizabilidad',
  'abd.text.no-order': 'Ningún orden explica: {list}.',
  'abd.text.then': '{first}, luego {rest}',
  'abd.text.replica': 'Réplica',
  'abd.text.writing-back': 'Reescribe',
  'abd.text.write-back': 'reescritura',
  'abd.in-flight': 'en vuelo',
  'abd.text.source': 'De {node}',
  'abd.text.phase-1': 'Consulta',
  'abd.text.phase-2': 'Guardar',
  'abd.text.query': 'consulta',
  'abd.text.has': 'tiene {value}',
  'abd.text.store': 'guarda {value}',
  'abd.text.ok': 'hecho',
  'abd.text.has-read': '{node} ha leído {value}.',
  'abd.text.has-written': '{node} ha escrito {value}.',
  'abd.text.minority': '{node} encuentra {value} en una minoría y lo reescribe antes de devolverlo.',
  'abd.text.call-by': 'n{number}: {call}',
  'abd.text.blocked':
    'Ningún cliente llega a una mayoría de las réplicas, así que una nueva lectura o escritura debe esperar.',
  'abd.text.divided':
    'No hay una mayoría de réplicas al alcance de {nodes}, pero otro cliente aún puede leer y escribir.',
  'abd.text.tolerated':
    'Sigue al alcance una mayoría de las réplicas, que es todo lo que necesitan las lecturas y escrituras.',
  'abd.text.client-stopped': 'Solo las réplicas cuentan para la mayoría, así que ningún otro cliente se ve afectado.',
  'abd.text.at-rest':
    'Ningún cliente está leyendo ni escribiendo. Cada operación necesita una mayoría, es decir, {count} de {countAll} {countAll|réplica|réplicas}.',
  'abd.text.awaits-acks': '{node} espera a que una mayoría de las réplicas confirme {value}.',
  'abd.text.awaits-versions': '{node} espera a que una mayoría de las réplicas informe de sus versiones.',
  'abd.note.reads-again': 'Cuando esa lectura termina, el mismo cliente vuelve a leer.',
  'abd.note.same-again':
    'La segunda lectura también da el valor nuevo, como si hubiera una sola copia. Esa linealizabilidad le costó a la primera otra ida y vuelta.',
  'abd.note.older-again':
    'La segunda lectura da un valor anterior al de la primera. Las mayorías solas no dan lecturas linealizables.',
  'abd.note.restarts': '{n1} se cae durante la escritura, se reinicia y lee de una mayoría.',
  'abd.note.writer-saw-both': 'Las respuestas difieren, así que {n1} reescribe la más nueva.',
  'abd.note.writer-skips': 'Las respuestas difieren y {n1} solo devuelve la más nueva.',
  'abd.note.one-replica': 'Una escritura va a la única réplica, que es mayoría por sí sola.',
  'abd.note.one-answer': 'La lectura recibe una sola respuesta, así que no hay nada que reescribir.',
  'abd.note.one-copy':
    'Ambas lecturas dan el mismo valor. Una sola réplica es linealizable sin reescritura, pero su caída detendría el registro.',
  'abd.text.rule-1': 'Cada réplica guarda un valor con una versión y solo lo sustituye por una versión mayor.',
  'abd.text.rule-2':
    'Una escritura obtiene las versiones de una mayoría y elige una mayor. El número del escritor desempata.',
  'abd.text.rule-3': 'Luego envía el valor a todas las réplicas y termina cuando una mayoría lo confirma.',
  'abd.text.rule-4': 'Una lectura obtiene los valores de una mayoría y toma el de mayor versión.',
  'abd.text.rule-5':
    'Si esa mayoría no coincide, la lectura primero reescribe el valor hasta que una mayoría lo tenga.',
  'abd.figure.linearizability': 'Linealizabilidad',
  'abd.figure.linearizability.question': 'No reescribir',
  'abd.figure.linearizability.readout-1': 'Linealizable',
  'abd.figure.linearizability.mark-first-saw-both': 'reescribe',
  'abd.note.writing': 'Una escritura puede llegar mucho antes a una réplica que al resto.',
  'abd.note.first-reads': 'Mientras tanto, {n2} lee de una mayoría.',
  'abd.note.first-saw-both': 'Las respuestas difieren, así que {n2} reescribe la más nueva.',
  'abd.note.skips': 'Las respuestas difieren y {n2} solo devuelve la más nueva.',
  'abd.note.second-follows': '{n3} empieza a leer cuando {n2} ya terminó.',
  'abd.note.same-result':
    '{n3} también lee el valor nuevo, como si hubiera una sola copia. Esa linealizabilidad le costó a {n2} otra ida y vuelta.',
  'abd.note.older':
    '{n3} lee después de {n2}, pero obtiene un valor anterior. Las mayorías solas no dan lecturas linealizables.',
};
