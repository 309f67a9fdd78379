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

function descriptionCell({ tagName }, attribute) {
  // The manifest adds the range for editor tooltips. Here it has its own column.
  const description = attribute.description.replace(/\sRange:.*/s, '');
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

/** Explains the Default column of a diagram, and names the common attributes that its bare tag sets. */
export function aboutDefaults(declaration) {
  const differs = (attribute) => bareDefault(declaration, attribute) !== modelDefault(attribute);
  const common = declaration.attributes
    .filter((attribute) => attribute.inheritedFrom && differs(attribute))
    .map((attribute) => `${attribute.name}="${bareDefault(declaration, attribute)}"`);

  return [
    `The Default column gives what a tag without attributes starts with. That tag plays an [introduction](../story-reference.md#when-the-introduction-plays), with ${codeList(common)}.`,
    ownAttributes(declaration).some(differs) &&
      'Where the model has another default, it follows in brackets, and applies if you name a [scenario](#scenarios) that does not set the attribute.',
    'Your attributes can choose an introduction with other values, so write each value that your text depends on.',
  ]
    .filter(Boolean)
    .join(' ');
}

/** The common attributes that get a control beside the element's main ones. */
function commonControls({ tagName }) {
  if (tagName === 'ds-script') return ['auto-pace', 'label'];
  return usage.has(tagName) ? ['names'] : [];
}

/** What the site needs to draw the controls of an element's first example. */
export function controlsOf(declaration) {
  const isDiagram = usage.has(declaration.tagName);
  const common = commonControls(declaration).map((name) => attributeNamed(declaration, name));

  return [...mainAttributes(declaration), ...common].map((attribute) => {
    const { kind, min, max, never, words } = grammarOf(attribute);
    return {
      name: attribute.name,
      property: isDiagram ? attribute.fieldName : undefined,
      description: attribute.description.replace(/\sRange:.*/s, '').replace(/\s+/g, ' '),
      grammar: { kind, min, max, never, words },
      fallback: attribute.defaults?.replaceAll('`', '') ?? bareDefault(declaration, attribute),
    };
  });
}
