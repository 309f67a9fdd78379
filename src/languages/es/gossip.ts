/** Spanish strings for `<ds-gossip>`. */
import type * as english from '../en/gossip.ts';
import type { Translation } from '../language.ts';

export const strings: Translation<typeof english> = {
  'gossip.title': 'Gossip',
  'gossip.figure.rumor-spreading': 'Gossip',
  'gossip.figure.rumor-spreading.question': 'Avisar a dos',
  'gossip.figure.rumor-spreading.readout-1': 'Nodos alcanzados',
  'gossip.figure.rumor-spreading.readout-2': 'Rondas',
  'gossip.note.starts': 'Un nodo conoce un rumor que debe llegar a todos.',
  'gossip.note.spreads': 'En cada ronda, cada nodo que lo conoce lo transmite al azar.',
  'gossip.note.source-down': 'El origen, {n1}, se cae. Todo nodo que conoce el rumor sigue enviándolo.',
  'gossip.note.faster':
    'El rumor ha llegado a todos los nodos. Así suele tardar menos rondas, pero cada nodo envía el doble por ronda.',
  'gossip.note.everywhere':
    'El rumor ha llegado a todos los nodos, sin coordinador. A cambio, lo reciben una y otra vez.',
  'gossip.text.the-rumor': 'el rumor',
  'gossip.text.the-certificate': 'la marca de borrado',
  'gossip.text.status-none': 'Ningún nodo tiene un rumor que difundir.',
  'gossip.text.status-stranded': 'Ningún nodo en ejecución tiene {news}, así que la difusión está detenida.',
  'gossip.text.status-spreading':
    '{count} de {number} nodos {count|tiene|tienen} {news}. Los demás solo pueden enterarse si les llega un mensaje.',
  'gossip.text.status-except': 'Todos los nodos tienen {news}, salvo {nodes}, adonde no llega ningún mensaje.',
  'gossip.text.status-safe': 'Todos los nodos tienen ya {news}, así que no se pierde.',
  'gossip.text.status-everywhere': 'Todos los nodos tienen {news}.',
  'gossip.text.rule-start': 'El nodo que inicia un rumor le pone una marca de tiempo.',
  'gossip.text.rule-push':
    'En cada ronda, cada nodo que conoce el rumor lo envía a pares elegidos al azar, uno por defecto.',
  'gossip.text.rule-keep':
    'El receptor guarda lo que recibe, salvo que ya tenga eso o algo más reciente. Luego también lo difunde.',
  'gossip.text.rule-delete': 'Para borrar el rumor, un nodo lo sustituye por una marca de borrado más reciente.',
  'gossip.text.rule-certificate': 'La marca se difunde igual y sustituye al rumor allí donde lo encuentra.',
  'gossip.text.starts': '{node} inicia un rumor.',
  'gossip.text.hears': '{node} recibe el rumor.',
  'gossip.text.deletes': '{node} borra el rumor.',
  'gossip.text.hears-deleted': '{node} se entera de que el rumor se borró.',
  'gossip.text.returned': '{node} borró el rumor, pero volvió a recibirlo.',
  'gossip.text.unaware': 'No lo sabe',
  'gossip.text.knows': 'Lo sabe',
  'gossip.text.deleted': 'Borrado',
  'gossip.text.rumor': 'Rumor',
  'gossip.repeat': 'Repetido',
  'gossip.text.certificate': 'Marca de borrado',
  'gossip.text.start-rumor': 'Iniciar rumor',
  'gossip.text.delete-rumor': 'Borrar rumor',
  'gossip.text.informed': 'Informados',
  'gossip.text.uninformed': 'Sin informar',
  'gossip.text.certificates': 'Marcas de borrado',
  'gossip.text.rounds': 'Rondas',
  'gossip.text.round': 'Ronda {number}',
  'gossip.text.permanent-deletion': 'Borrado permanente',
};
