/** German for charts, sequence diagrams and sliders. */
import type * as english from '../en/attached.ts';
import type { Translation } from '../language.ts';

export const attachedWords: Translation<typeof english, english.AttachedAdvice> = {
  'attached.time': 'Simulierte Zeit',
  'attached.time.of': '{time} von {end}',
  'attached.table': 'Datentabelle',

  'for="{value}" names too many diagrams. The limit is {most}':
    'for="{value}" nennt zu viele Diagramme. Die Grenze liegt bei {most}',
  '{tag} needs a diagram. Give the diagram an id and name it in for="…"':
    '{tag} braucht ein Diagramm. Gib dem Diagramm eine id und nenne sie in for="…"',
  '{tag} needs for="…" with the id of a diagram: {ids}': '{tag} braucht for="…" mit der id eines Diagramms: {ids}',
  'for="{value}": no diagram has the id "{id}". Choose from: {ids}':
    'for="{value}": Kein Diagramm hat die id "{id}". Zur Wahl stehen: {ids}',
};
