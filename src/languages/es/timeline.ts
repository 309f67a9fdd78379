/** Spanish strings for the timeline. */
import type { TimelineWords } from '../words.ts';

export const strings: TimelineWords = {
  'timeline.title': 'Eventos',
  'timeline.show': 'Mostrar',
  'timeline.milestones': 'Solo hitos',
  'timeline.milestone': 'Hito',
  'timeline.time': 'Tiempo',
  'timeline.diagram': 'Diagrama',
  'timeline.what': 'Qué ocurrió',
  'timeline.caption':
    'Eventos de {names}, primero los más antiguos. Elegir un tiempo lleva allí a todos los diagramas.',
  'timeline.nothing': 'Todavía no ha ocurrido nada.',
  'timeline.nothing-of-it': 'De lo que se debe mostrar, todavía no ha ocurrido nada.',
  'timeline.waiting': 'Los diagramas aún se están cargando.',
  'timeline.now': 'ahora',
  'timeline.more': 'Los eventos anteriores no figuran en la lista.',

  'timeline.error.no-diagram': 'no se ha indicado ningún diagrama',
};
