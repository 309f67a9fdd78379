/** Spanish strings for charts, sequence diagrams and sliders. */
import type * as english from '../en/attached.ts';
import type { Translation } from '../language.ts';

export const attachedWords: Translation<typeof english> = {
  'attached.time': 'Tiempo simulado',
  'attached.time.of': '{time} de {end}',
  'attached.unavailable': 'No está disponible tras tus cambios.',
  'attached.table': 'Tabla de datos',

  'attached.error.too-many-diagrams': 'for="{value}" nombra demasiados diagramas. El límite es {most}',
  'attached.error.no-diagram': '{tag} necesita un diagrama. Da un id al diagrama e indícalo en for="…"',
  'attached.error.missing-for': '{tag} necesita for="…" con el id de un diagrama: {ids}',
  'attached.error.unknown-diagram': 'for="{value}": ningún diagrama tiene el id "{id}". Elige entre: {ids}',
};
