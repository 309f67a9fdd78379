/** Spanish for charts, sequence diagrams and sliders. */
import type * as english from '../en/attached.ts';
import type { Translation } from '../language.ts';

export const attachedWords: Translation<typeof english, english.AttachedAdvice> = {
  'attached.time': 'Tiempo simulado',
  'attached.time.of': '{time} de {end}',
  'attached.table': 'Tabla de datos',

  'for="{value}" names too many diagrams. The limit is {most}':
    'for="{value}" nombra demasiados diagramas. El límite es {most}',
  '{tag} needs a diagram. Give the diagram an id and name it in for="…"':
    '{tag} necesita un diagrama. Da un id al diagrama e indícalo en for="…"',
  '{tag} needs for="…" with the id of a diagram: {ids}': '{tag} necesita for="…" con el id de un diagrama: {ids}',
  'for="{value}": no diagram has the id "{id}". Choose from: {ids}':
    'for="{value}": ningún diagrama tiene el id "{id}". Elige entre: {ids}',
};
