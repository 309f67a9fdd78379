/** English strings for charts, sequence diagrams and sliders. */

export const attachedWords = {
  'attached.time': 'Simulated time',
  'attached.time.of': '{time} of {end}',
  'attached.unavailable': 'Not available after your changes.',
  'attached.table': 'Data table',
};

export const attachedMessages = {
  'attached.error.too-many-diagrams': 'for="{value}" names too many diagrams. The limit is {most}',
  'attached.error.no-diagram': '{tag} needs a diagram. Give the diagram an id and name it in for="…"',
  'attached.error.missing-for': '{tag} needs for="…" with the id of a diagram: {ids}',
  'attached.error.unknown-diagram': 'for="{value}": no diagram has the id "{id}". Choose from: {ids}',
};
