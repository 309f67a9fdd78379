/** An element's attributes in the reference: their order, their defaults, and the controls of its first example. */
import { importFile } from '../paths.mjs';
import { usage } from './examples.mjs';
import { allowedValues, code, codeList, table } from './reference-tables.mjs';
import { anchorOf } from './render-page.mjs';

const { automatic, defaultText } = await importFile('src/editor/manifest.ts');

/** The main attributes of the elements that are not diagrams. */
const mainOfOthers = {
  'ds-at': ['time', 'do', 'target'],
  'ds-challenge': ['goal', 'time'],
  'ds-chart': ['name', 'names', 'until', 'label'],
  'ds-link': ['timeout', 'retries', 'latency', 'loss'],
  'ds-node': ['replicas', 'workers', 'time', 'errors'],
  'ds-note': ['time', 'until', 'look'],
  'ds-presenter': ['label'],
  'ds-script': ['state'],
  'ds-sequence': ['direction', 'nodes', 'types', 'routine'],
  'ds-slider': ['name', 'min', 'max', 'values'],
  // Its only attribute fills the window, which would cover the controls.
  'ds-steps': [],
  'ds-timeline': ['milestones', 'label'],
  'ds-value': ['name', 'time'],
};

const networkOfProtocols = ['latency', 'jitter', 'loss', 'duplicates', 'fifo'];

/** A child tag's attributes have their default as Markdown in `defaults`. */
const ownAttributes = ({ attributes = [] }) =>
  attributes.filter(({ inheritedFrom, name }) => !inheritedFrom && name !== undefined);

function attributeNamed({ tagName, attributes }, name) {
  const attribute = attributes.find((each) => each.name === name);
  if (!attribute) throw new Error(`<${tagName}> has no attribute ${name}, so it cannot be a main one.`);
  return attribute;
}

function mainAttributes(declaration) {
  const { tagName } = declaration;
  const names = usage.get(tagName)?.main ?? mainOfOthers[tagName];
  if (names) return names.map((name) => attributeNamed(declaration, name));
  return ownAttributes(declaration).filter(({ name }) => !networkOfProtocols.includes(name));
}

const grammarOf = (attribute) => attribute['x-grammar'] ?? { kind: attribute.type.text };

/** The default in the table of settings, as an author would write it. */
function modelDefault(attribute) {
  const value = JSON.parse(attribute.default ?? 'null');
  return value === null ? '' : defaultText(value, grammarOf(attribute));
}

/** What a tag without attributes uses. A diagram's introduction can replace the model's default. */
function bareDefault({ tagName }, attribute) {
  const value = usage.get(tagName)?.bare.values[attribute.fieldName];
  const isReplaced = value !== undefined && JSON.stringify(value) !== attribute.default;
  return isReplaced ? defaultText(value, grammarOf(attribute)) : modelDefault(attribute);
}

const defaultInWords = new Map([
  ['true', 'on'],
  ['false', 'off'],
  ['', 'none'],
  [automatic, automatic],
]);

function defaultCell(declaration, attribute) {
  const bare = bareDefault(declaration, attribute);
  const model = modelDefault(attribute);
  const inMarkdown = (text) => defaultInWords.get(text) ?? code(text);

  if (bare !== model) return `${inMarkdown(bare)} (model: ${inMarkdown(model)})`;
  return bare === '' || bare === 'false' ? '' : inMarkdown(bare);
}

/** The manifest adds the range for editor tooltips. Here it has its own column. */
const descriptionOf = ({ description }) => description.replace(/\sRange:.*/s, '').replace(/\s+/g, ' ');

function descriptionCell({ tagName }, attribute) {
  const description = descriptionOf(attribute);
  const restarts = grammarOf(attribute).change === 'restart';
  const example = usage.get(tagName)?.examples.find(({ attributes }) => attributes.includes(attribute.name));

  return [description, restarts && 'Changing it restarts the run.', example && `[Example](#${anchorOf(example.title)})`]
    .filter(Boolean)
    .join(' ');
}

const tableOf = (declaration, attributes) =>
  table(
    ['Attribute', 'Values', 'Default', 'Description'],
    attributes.map((attribute) => [
      code(attribute.name),
      allowedValues(grammarOf(attribute)),
      attribute.defaults ?? defaultCell(declaration, attribute),
      descriptionCell(declaration, attribute),
    ]),
  );

export const commonAttributesTable = (base) => tableOf(base, ownAttributes(base));

/** The main attributes come first, then those that choose a subject, and then all others. */
export function attributesTable(declaration, subjects = []) {
  const own = ownAttributes(declaration);
  const choosing = own.filter(({ fieldName }) => subjects.some(({ about }) => about.includes(fieldName)));
  // A reader looks for the attribute that names the diagram, or the two ends of a link, before any setting.
  const naming = own.filter(
    ({ name }) => !usage.has(declaration.tagName) && ['for', 'name', 'from', 'to'].includes(name),
  );
  return tableOf(declaration, [...new Set([...naming, ...mainAttributes(declaration), ...choosing, ...own])]);
}

const differsInBareTag = (declaration, attribute) => bareDefault(declaration, attribute) !== modelDefault(attribute);

export function aboutDefaults(declaration) {
  const hasTwoDefaults = ownAttributes(declaration).some((attribute) => differsInBareTag(declaration, attribute));
  return [
    'The main attributes come first. The Default column gives what this tag starts with if you write no attributes.',
    'It then plays its short [built-in story](../stories.md#choose-a-story). Your attributes can choose another story with other values, so write each value that matters to you.',
    hasTwoDefaults &&
      'A value marked “model” is the simulation’s own default, which a [scenario](#scenarios) uses unless it sets another.',
  ]
    .filter(Boolean)
    .join(' ');
}

/** Every diagram inherits `fault`, but only one with usual faults takes it. */
export const aboutFault = ({ usualFaults }) =>
  usualFaults &&
  `To [choose what breaks](../faults.md), write \`fault\`. The usual values are ${codeList(usualFaults)} and \`none\`. It takes any of this element’s [actions and targets](#actions).`;

const mostListedNodes = 10;

/** Says which node gets which of the `names`. */
function aboutNames({ tagName }) {
  const { nodes, kinds = [] } = usage.get(tagName).bare;
  const main = kinds.find(({ isMain }) => isMain)?.noun;
  const ofKind = main
    ? ` A list that is as long as the ${main}s [names those](../appearance.md#name-the-backends-or-the-brokers).`
    : '';
  const listed = nodes
    .slice(0, mostListedNodes)
    .map(({ id, name }) => (name === id ? code(id) : `${name} (${code(id)})`));
  const more = nodes.length > mostListedNodes ? ' and so on' : '';
  return `A list of \`names\` goes to the nodes in order. Without other attributes, those are ${listed.join(', ')}${more}.${ofKind} To rename only some, give their ids, as in \`${nodes.at(-1).id}=Oslo\`.`;
}

/** Names the common attributes that a diagram's bare tag sets. */
export function aboutCommonAttributes(declaration) {
  const implied = declaration.attributes
    .filter((attribute) => attribute.inheritedFrom && differsInBareTag(declaration, attribute))
    // The name of a built-in story is internal.
    .filter(({ name }) => name !== 'scenario')
    .map((attribute) => `${attribute.name}="${bareDefault(declaration, attribute)}"`);
  const uses = implied.length > 0 ? ` Without attributes, it uses ${codeList(implied)}.` : '';

  return [
    `This element also has the [common attributes](elements.md#attributes), such as \`names\`, \`label\` and \`theme\`, and the rest of the [common API](elements.md).${uses}`,
    aboutNames(declaration),
  ].join('\n\n');
}

/** The common attributes that get a control beside the element's main ones. */
function commonControls({ tagName }) {
  if (tagName === 'ds-script') return ['auto-pace', 'label'];
  return usage.has(tagName) ? ['names'] : [];
}

function controlDescription(declaration, attribute) {
  if (usage.has(declaration.tagName) && attribute.name === 'names') return aboutNames(declaration);

  // The common description of `fault` has an example that only some elements accept.
  const { examples } = grammarOf(attribute);
  if (!examples) return descriptionOf(attribute);
  return `What breaks, in place of the story’s own faults: ${codeList(examples)}. \`;\` joins actions, and \`then\` starts the next step.`;
}

/** What the site needs to draw the controls of an element's first example. */
export function controlsOf(declaration) {
  const isDiagram = usage.has(declaration.tagName);
  const common = commonControls(declaration).map((name) => attributeNamed(declaration, name));
  const fault = declaration.attributes?.filter(({ name, inheritedFrom }) => name === 'fault' && inheritedFrom) ?? [];

  return [...fault, ...mainAttributes(declaration), ...common].map((attribute) => {
    const { kind, min, max, never, end, words, examples } = grammarOf(attribute);
    return {
      name: attribute.name,
      property: isDiagram ? attribute.fieldName : undefined,
      description: controlDescription(declaration, attribute),
      grammar: { kind, min, max, never, end, words, examples },
      fallback: attribute.defaults?.replaceAll('`', '') ?? bareDefault(declaration, attribute),
    };
  });
}
