/** German strings for charts, sequence diagrams and sliders. */
import type * as english from '../en/attached.ts';
import type { Translation } from '../language.ts';

export const attachedWords: Translation<typeof english> = {
  'attached.time': 'Simulierte Zeit',
  'attached.time.of': '{time} von {end}',
  'attached.unavailable': 'Nach deinen Änderungen nicht verfügbar.',
  'attached.table': 'Datentabelle',

  'attached.error.too-many-diagrams': 'for="{value}" nennt zu viele Diagramme. Die Grenze liegt bei {most}',
  'attached.error.no-diagram': '{tag} braucht ein Diagramm. Gib dem Diagramm eine id und nenne sie in for="…"',
  'attached.error.missing-for': '{tag} braucht for="…" mit der id eines Diagramms: {ids}',
  'attached.error.unknown-diagram': 'for="{value}": Kein Diagramm hat die id "{id}". Zur Wahl stehen: {ids}',
};
