/** Spanish strings for the search for violations. */
import type { SearchWords } from '../words.ts';

export const strings: SearchWords = {
  'search.choose': '¿Qué garantía debe intentar romper la búsqueda?',
  'search.any': 'Cualquiera de estas',
  'search.quoted': '«{name}»',
  'search.searching': 'Probando fallos que podrían romper {guarantee}…',
  'search.progress': '{runs} de {total} ejecuciones',
  'search.shrinking': 'Se encontró una. Eliminando las acciones innecesarias…',
  'search.cancel': 'Cancelar',
  'search.none':
    'No se encontró ninguna violación de {guarantee} en {runs} ejecuciones. Aun así, podría existir alguna.',
  'search.found': 'La ejecución {runs} viola {guarantee}.',
  'search.steps': 'Esta ejecución viola {guarantee}.',
  'search.failed': 'La búsqueda no pudo terminar.',
  'search.play': 'Reproducir esta ejecución',
  'search.again': 'Seguir buscando',
  'search.back': 'Volver a la historia',
  'search.violated': 'Se incumple «{guarantee}» en {time}: {message}.',
  'search.drop': 'Se {count|pierde un mensaje|pierden mensajes} de {from} a {to}.',
  'search.drop-type': 'Se {count|pierde un mensaje|pierden mensajes} «{type}» de {from} a {to}.',
  'search.delay': '{count|Un mensaje|Varios mensajes} de {from} a {to} se {count|retrasa|retrasan} {time}.',
  'search.delay-type':
    '{count|Un mensaje|Varios mensajes} «{type}» de {from} a {to} se {count|retrasa|retrasan} {time}.',
  'search.duplicate-type': 'Se duplica un mensaje «{type}» de {from} a {to}.',
  'search.cut-link': 'Se corta el enlace entre {from} y {to}.',
  'search.cut-one-way': 'Los mensajes de {from} ya no llegan a {to}.',
  'search.isolate': '{node} queda aislado.',
  'search.replace-cut': 'La partición anterior termina.',
  'search.normal-speed': '{node} recupera su velocidad normal.',
  'search.operation': 'Acción: {action}.',
  'search.operation-on': '{node}: {action}.',
  'search.timeout': 'El próximo temporizador de {node} se dispara antes de tiempo.',
  'search.named-timeout': 'El temporizador «{name}» vence antes de tiempo en {node}.',
  'search.reached': '{goal}: alcanzado en {runs} de {total} ejecuciones.',
  'search.settled': '{runs} de {total} ejecuciones se estabilizaron y se evaluaron.',
  'search.unpromised': 'Estos ajustes no prometen lo siguiente, así que cabe esperar una violación.',
  'search.expected': 'Es lo esperado. {why}',
  'search.why.deposed': 'Un nodo aislado o en pausa no puede saber que lo han sustituido.',
  'search.why.local-reads': 'Un nodo responde a las lecturas con sus propios datos, que pueden estar obsoletos.',
  'search.why.unreachable':
    'No se puede atender una petición mientras los nodos que necesita están caídos, lentos o aislados.',
  'search.why.both-sides': 'Los nodos que no se alcanzan entre sí aceptan escrituras por separado.',
  'search.why.overlap':
    'Los cuórums pueden no solaparse, así que una operación puede pasar por alto una escritura anterior.',
  'search.why.no-write-back':
    'Sin reescritura, una lectura puede ver una escritura inacabada que otra posterior no ve.',
  'search.why.no-token-check': 'Sin comprobar los tokens, un titular anterior del bloqueo aún puede escribir.',
  'search.why.last-write-wins': 'Gana la escritura con la marca de tiempo más alta, y las demás se descartan.',
  'search.why.early-ack': 'Una escritura puede confirmarse antes de que la tenga el nodo que toma el relevo.',
  'search.why.in-doubt': 'Un participante que ha votado sí debe esperar hasta conocer la decisión.',
  'search.why.redelivery': 'Un mensaje que no se confirma a tiempo se envía de nuevo.',
  'search.why.at-most-once': 'La entrega como máximo una vez no reintenta un mensaje tras un fallo.',
  'search.why.not-kept':
    'Un registro no se guarda para siempre: puede caducar u omitirse, y su productor puede desistir.',
};
