/** English for charts, sequence diagrams and sliders. */

export const attachedWords = {
  'attached.time': 'Simulated time',
  'attached.time.of': '{time} of {end}',
  'attached.table': 'Data table',
};

/** Messages for authors. The English text is the key. */
export type AttachedAdvice =
  | 'for="{value}" names too many diagrams. The limit is {most}'
  | '{tag} needs a diagram. Give the diagram an id and name it in for="…"'
  | '{tag} needs for="…" with the id of a diagram: {ids}'
  | 'for="{value}": no diagram has the id "{id}". Choose from: {ids}';
