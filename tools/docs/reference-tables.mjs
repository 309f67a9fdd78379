/** The Markdown tables of the reference. Each function returns an empty string if it has no rows. */
import { figureFiles } from '../figures/files.mjs';
import { importFile } from '../paths.mjs';
import { usage } from './examples.mjs';
import { anchorOf } from './render-page.mjs';
import { scenarioSummary } from './scenario-summaries.mjs';
import { emittedEvents, fieldsOf } from './source-facts.mjs';

await import('../ts-node-hook.mjs');
const { durationText } = await importFile('src/editor/manifest.ts');
const { roleOf } = await importFile('src/models/kernel/action-table.ts');
const { listedScenarios } = await importFile('src/story/settings/specs.ts');

export const code = (text) => (text === undefined || text === '' ? '' : `\`${text}\``);
export const codeList = (items) => items.map(code).join(', ');
const cell = (text = '') => String(text).replaceAll('|', '\\|').replace(/\s+/g, ' ').trim();

/** Omits columns that are empty in every row. */
export function table(heads, rows) {
  const line = (row) =>
    `| ${row
      .filter((_, column) => rows.some((each) => each[column]))
      .map(cell)
      .join(' | ')} |`;
  return rows.length === 0 ? '' : [heads, heads.map(() => '---'), ...rows].map(line).join('\n');
}

const number = (value) => value.toLocaleString('en-US');
export const duration = (ms) => (ms < 0 ? `-${durationText(-ms)}` : durationText(ms));

function bounded(noun, { min, max }, format = number) {
  if (max === undefined) return min ? `${noun}, at least ${format(min)}` : noun;
  return `${noun}, ${format(min ?? 0)} to ${format(max)}`;
}

/** The values that a setting accepts, from its `x-grammar` in the manifest. */
export function allowedValues(grammar) {
  const { kind, words, never, end, length, items, item, itemDuration } = grammar;
  switch (kind) {
    case 'enum':
      return words ? codeList(words) : 'keyword';
    case 'share':
      return bounded('fraction', { max: 1, ...grammar });
    case 'duration':
      return bounded('duration', grammar, duration) + (never ? ', or `never`' : end ? ', or `end`' : '');
    case 'pair':
      return bounded('two durations', grammar, duration);
    case 'string':
      return length ? `string, up to ${number(length)} characters` : 'string';
    case 'list': {
      const list = `list of up to ${number(items ?? 1024)}`;
      if (words) return `list of ${codeList(words)}`;
      return itemDuration
        ? bounded(`${list} durations`, itemDuration, duration)
        : bounded(`${list} ${item ? 'numbers' : 'items'}`, item ?? {});
    }
    default:
      return bounded(kind, grammar);
  }
}

export const valueText = (value, { kind }) =>
  kind === 'duration' && typeof value === 'number' ? duration(value) : String(value);

/** The values that an argument of an action accepts, and its default. */
export function argumentValues(spec) {
  const { kind, excluded, fallback } = spec;
  const allowed = { boolean: 'yes or no', list: 'list' }[kind] ?? allowedValues(spec);
  const hasDefault = kind === 'boolean' ? fallback === true : fallback !== undefined && fallback !== '';
  return [
    allowed,
    ...(excluded === undefined ? [] : [`except ${excluded}`]),
    ...(hasDefault ? [`default ${code(fallback === true ? 'yes' : valueText(fallback, spec))}`] : []),
  ].join(', ');
}

export const propertiesTable = (members) =>
  table(
    ['Property', 'Type', 'Description'],
    members
      .filter(({ kind, attribute }) => kind === 'field' && !attribute)
      .map(({ name, type, description }) => [code(name), code(type?.text.replaceAll('readonly ', '')), description]),
  );

export const methodsTable = (members) =>
  table(
    ['Method', 'Returns', 'Description'],
    members
      .filter(({ kind }) => kind === 'method')
      .map(({ name, parameters = [], description, return: result }) => [
        code(`${name}(${parameters.map((each) => each.name + (each.optional || each.default ? '?' : '')).join(', ')})`),
        code(result?.type?.text.replace(/readonly |^void$/g, '')),
        [
          description,
          ...parameters.flatMap((each) => (each.description ? `${code(each.name)}: ${each.description}` : [])),
        ].join(' '),
      ]),
  );

export const detailOf = ({ type }) => /<(\w+)/.exec(type.text)[1];

/** @param pageOf - Returns the page that documents an interface. */
export const eventsTable = (events, pageOf) =>
  table(
    ['Event', '`detail`', 'Fires when'],
    events.map((event) => {
      const detail = detailOf(event);
      return [code(event.name), `[${code(detail)}](${pageOf(detail)}#${detail.toLowerCase()})`, event.description];
    }),
  );

export const interfaceTable = (name) =>
  table(
    ['Field', 'Type', 'Description'],
    fieldsOf(name).map((field) => [
      code(field.name + (field.optional ? '?' : '')),
      codeList(field.types),
      field.description,
    ]),
  );

export const namesTable = (head, entries) =>
  table(
    [head, 'Description'],
    entries.map(({ name, description }) => [code(name) || '(default)', description]),
  );

/** @param pictures - The concept's pictures. Those that do not omit a layer are listed beside it. */
export const layersTable = (layers, pictures) =>
  table(
    ['Name', 'Description', 'Pictures'],
    Object.entries(layers).map(([name, description]) => [
      code(name),
      description,
      codeList(Object.keys(pictures).filter((picture) => !pictures[picture].omits?.includes(name))),
    ]),
  );

export const cssPropertiesTable = (properties) =>
  table(
    ['Property', 'Default', 'Description'],
    properties.map((each) => [code(each.name), code(each.default), each.description]),
  );

const units = {
  share: 'fraction',
  ms: 'ms',
  count: 'integer',
  ratio: 'number',
  'per-second': 'per second',
  name: 'node id',
  word: 'string',
  'yes-no': 'boolean',
};

export const readoutsTable = (readouts) =>
  table(
    ['Readout', 'Unit', 'Description'],
    readouts.map(({ name, unit, description }) => [code(name), units[unit], description]),
  );

const roleMarks = { fault: '**Fault.** ', repair: '**Repair.** ' };

export const actionsTable = (actions, model) =>
  table(
    ['Action', 'Arguments', 'Description'],
    actions.map(({ name, values, note, example }) => [
      code(name),
      Object.entries(values)
        .map(([argument, allowed]) => `${code(argument)}: ${allowed}.`)
        .join(' '),
      (roleMarks[roleOf(model, { action: name })] ?? '') + (example ? `${note} Example: ${code(example)}.` : note),
    ]),
  );

export function modelEventsTable({ concept, events }) {
  const emitted = emittedEvents(concept.model.slug, 'kernel');
  const fieldText = ([name, { optional, types }]) => `${code(name + (optional ? '?' : ''))} (${types.join(', ')})`;
  return table(
    ['Type', 'Description', 'Fields in `data`'],
    [...events].map(([type, description]) => [
      code(type),
      (concept.events.get(type)?.milestone ? '**Milestone.** ' : '') + description,
      [...(emitted.get(type) ?? [])]
        .filter(([name]) => name !== 'node' && name !== 'peer')
        .sort(([a], [b]) => description.indexOf(code(a)) - description.indexOf(code(b)))
        .map(fieldText)
        .join('<br>'),
    ]),
  );
}

export const figuresTable = ({ slug, english }) =>
  table(
    ['Scenario', 'Title', 'Summary', 'Switch'],
    figureFiles(slug).map(({ scenario, title, summary }) => [
      `[${code(scenario)}](../../demo/elements.html#ds-${slug}-${scenario})`,
      title,
      summary,
      english[`${slug}.figure.${scenario}.question`],
    ]),
  );

export const conditionsTable = (conditions) =>
  table(
    ['Condition', 'What it tests'],
    conditions.map(({ name, description }) => [code(name), description]),
  );

/** The rows of an element's table of subjects, in their order. */
export function subjectsTable({ tagName, attributes }, { concept, subjects }) {
  const attributeOf = (field) => attributes.find(({ fieldName }) => fieldName === field).name;
  const { examples } = usage.get(tagName);
  const rowOf = (subject) => {
    const { about, scenario } = subject;
    if (!subjects[scenario]) throw new Error(`The subject ${scenario} of <${tagName}> has no description.`);

    const ofScenario = examples.filter((each) => each.subject?.scenario === scenario);
    const { title } = ofScenario.find((each) => each.subject === subject) ?? ofScenario[0];
    return [codeList(about.map(attributeOf)), subjects[scenario], `[${title}](#${anchorOf(title)})`];
  };
  return table(['You write', 'The ending shows', 'Example'], (concept.subjects ?? []).map(rowOf));
}

/** Those that are not in the table of figures. */
export function scenariosTable({ tagName, attributes }, diagram) {
  const figures = figureFiles(diagram.slug).map(({ scenario }) => scenario);
  const others = listedScenarios(diagram.concept)
    .filter((name) => !figures.includes(name))
    .map((name) => [name, diagram.concept.scenarios.get(name)]);
  const attributeText = ([field, value]) => {
    const { name, 'x-grammar': grammar } = attributes.find(({ fieldName }) => fieldName === field);
    const text = valueText(value, grammar);
    return value === true ? name : `${name}="${text.length > 80 ? '…' : text}"`;
  };
  return table(
    ['Scenario', 'What happens', 'Sets', 'Actions', 'Ends at'],
    others.map(([name, { settings, seed, picture, actions, untilMs }]) => [
      `[${code(name)}](../../demo/editor.html#example=${tagName.slice(3)}/${name})`,
      scenarioSummary(diagram, name),
      codeList(
        Object.entries({ ...settings, seed, picture })
          .filter(([, value]) => value !== undefined && value !== false)
          .map(attributeText),
      ),
      codeList([...new Set(actions.map(({ action }) => action))]),
      untilMs === undefined ? '' : duration(untilMs),
    ]),
  );
}
