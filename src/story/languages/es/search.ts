/** Spanish strings for the search for violations. */
import type { SearchWords } from '../words.ts';

export const strings: SearchWords = {
  'search.choose': '¿Qué garantía debe intentar romper la búsqueda?',
  'search.searching': 'Probando fallos que podrían romper {guarantee}…',
  'search.progress': '{runs} de {total} ejecuciones',
  'search.shrinking': 'Se encontró una. Eliminando las acciones innecesarias…',
  'search.cancel': 'Cancelar',
  'search.none':
    'No se encontró ninguna violación de {guarantee} en {runs} ejecuciones. Aun así, podría existir alguna.',
  'search.found': 'La ejecución {runs} viola {guarantee}.',
  'search.steps': 'Esta ejecución viola {guarantee}.',
  'search.failed': 'La búsqueda no pudo terminar.',
  'search.play': 'Reproducir',
  'search.again': 'Seguir buscando',
  'search.back': 'Volver a la historia',
  'search.violated': 'Violación de {guarantee} en {time}: {message}.',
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
};
