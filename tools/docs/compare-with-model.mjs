/** Finds differences between a diagram's descriptions in `diagrams/` and its model. */
import { codeSpans } from './diagram-docs.mjs';
import { emittedEvents } from './source-facts.mjs';

const missingFrom = (list, names) => [...new Set(names)].filter((name) => !list.includes(name));
const nonexistent = (kind, documented, actual) =>
  missingFrom(actual, documented).map((name) => `${kind} ${name} is documented but does not exist`);
const differences = (kind, documented, actual) => [
  ...missingFrom(documented, actual).map((name) => `${kind} ${name} is not documented`),
  ...nonexistent(kind, documented, actual),
];

export function compareWithModel(diagram) {
  const { concept, actions, guarantees, layers, pictures, events } = diagram;
  const { slug } = concept.model;
  // docs/protocol-reference.md describes what all protocols have, so one of them may leave out what it does not use.
  const compare = concept.protocol ? nonexistent : differences;
  const emitted = emittedEvents(slug, 'kernel');
  // The kernel and the shared event table also contain faults that this model does not support.
  const applies = (type) => !type.startsWith('fault.') || actions.has(type.slice('fault.'.length));
  return [
    ...compare('event', [...events.keys()], [...emitted.keys()].filter(applies)),
    ...missingFrom([...emitted.keys()], concept.protocol ? [] : [...concept.events.keys()].filter(applies)).map(
      (type) => `event ${type} is in the concept, but no emit() call has it as a literal type`,
    ),
    ...[...events].flatMap(([type, text]) => {
      const mentioned = codeSpans(text).filter((span) => /^\w+$/.test(span));
      return differences(`${type}: field`, mentioned, [...(emitted.get(type)?.keys() ?? mentioned)]);
    }),
    ...[...actions.values()].flatMap(({ name, note }) => (note ? [] : `action ${name} has no doc comment`)),
    ...compare('layer', Object.keys(layers), concept.layers ?? []),
    ...compare('optional layer', Object.keys(diagram.optionalLayers), concept.optionalLayers ?? []),
    ...compare('picture', Object.keys(pictures), Object.keys(concept.pictures)),
    ...nonexistent('condition', Object.keys(diagram.conditions), diagram.accepted),
    ...differences('guarantee', Object.keys(guarantees), concept.expects ?? []),
  ].map((problem) => `src/elements/${diagram.slug}/docs/reference.mjs: ${problem}`);
}
