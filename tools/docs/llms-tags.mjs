/** The part of `llms.txt` that lists each tag's settings, actions and readouts. */
import { bundleForNode } from '../serve/bundler.mjs';
import { childTags } from './child-tags.mjs';
import { diagrams } from './diagram-docs.mjs';
import { grammarOf } from './grammar.mjs';
import { duration, valueText } from './reference-tables.mjs';

const { entries } = await import(await bundleForNode('src/story/catalogue/entries.ts'));

/** Described once, instead of under each element. */
const networkSettings = ['latency', 'jitter', 'loss', 'duplicates', 'fifo'];
/** `replay` is not for authors: loading a trace file writes it. */
const unlistedActions = 'crash recover freeze thaw slow cut heal drop delay replay'.split(' ');
/** Settings that put traffic, keys or nodes in the picture without an action. */
const isUnasked = (name) => /-rate$|^(?:groups|producers|clients|keys|split)$/.test(name);

const inOneLine = (text) => text.replace(/\[([^\]]+)\]\([^)]+\)/g, '$1').replace(/\s+/g, ' ');
const sentencesOf = (text) => inOneLine(text).split(/(?<=\.) (?=[A-Z0-9`])/);

/** The first sentence, and those that explain a value or show a syntax. */
const gistOf = (text) =>
  sentencesOf(text)
    .filter(
      (each, at) => at === 0 || (/`|^0 |^Defaults|^Applies to: (?!all)/.test(each) && !/nginx|HAProxy|'s `/.test(each)),
    )
    .join(' ');

function rangeOf({ kind, words, never, end, item, itemDuration, ...own }) {
  if (kind === 'boolean') return 'flag';
  if (words) return words.join('|');
  const { min = 0, max = kind === 'share' ? 1 : undefined } = item ?? itemDuration ?? own;
  const text = ['duration', 'pair'].includes(kind) || itemDuration ? duration : String;
  if (max === undefined) return kind === 'duration' ? `duration${never ? '|never' : end ? '|end' : ''}` : '';
  return `${{ list: 'list of ', pair: 'two of ' }[kind] ?? ''}${text(min)}..${text(max)}${never ? '|never' : ''}`;
}

const settingText = (name, fallback, grammar) =>
  `${name}${fallback ? `="${fallback}"` : ''}${grammar && rangeOf(grammar) ? ` (${rangeOf(grammar)})` : ''}`;

/** @param overrides - Those of `scenario="none"`, from which an author's own story starts. */
function defaultOf({ fieldName, default: json, 'x-grammar': grammar }, overrides = {}) {
  const value = overrides[fieldName] ?? JSON.parse(json ?? 'null');
  // One below the range is derived from other settings.
  return value === null || value === false || value < grammar.min ? '' : valueText(value, grammar);
}

const attributeText = (attribute, overrides) =>
  settingText(attribute.name, attribute['x-grammar'] && defaultOf(attribute, overrides), attribute['x-grammar']);

function attributeLine(attribute, overrides) {
  const gist = gistOf(attribute.description);
  return `- ${attributeText(attribute, overrides)}${gist === `Number of ${attribute.name}.` ? '' : `: ${gist}`}`;
}

const networkOf = (attributes, overrides) =>
  attributes.filter(({ name }) => networkSettings.includes(name)).map((each) => attributeText(each, overrides));

const listOf = (title, items = []) => (items.length > 0 ? [`- ${title}: ${items.join(', ')}`] : []);

const networkExample = `\`\`\`html
<ds-raft-cluster scenario="none" nodes="3">
  <ds-at time="300ms" do="slow n2 factor=10"></ds-at>
  <ds-at time="400ms" do="drop n1>n2 type=append-entries nth=2 count=3"></ds-at>
  <ds-at time="500ms" do="delay n1>n3 by=400ms"></ds-at>
  <ds-at time="600ms" do="cut groups=leader|rest"></ds-at>
  <ds-at time="700ms" do="cut n2-n3"></ds-at>
  <ds-at time="900ms" do="heal"></ds-at>
  <ds-at time="1s" do="set loss=10%"></ds-at>
</ds-raft-cluster>
\`\`\``;

function actionLine({ name, note, arguments: all, example }) {
  if (all.length === 0) return `- do ${name}: ${gistOf(note)}`;
  return `- do ${name} (${all.join(' ')}): ${gistOf(note)} Example: do="${example}"`;
}

/** `a.x, a.y` becomes `a.{x,y}`. */
function grouped(readouts) {
  const groups = new Map();
  for (const { name } of readouts) {
    const [, prefix = name, last] = /^(.+\.)(\w+)$/.exec(name) ?? [];
    groups.set(prefix, [...(groups.get(prefix) ?? []), last ?? '']);
  }
  return [...groups].map(([prefix, ends]) => prefix + (ends.length > 1 ? `{${ends}}` : ends[0]));
}

const figureText = ({ scenario, title }) =>
  scenario === title.toLowerCase().replaceAll(' ', '-') ? scenario : `${scenario} (${title})`;

export const scriptNames = entries.flatMap(({ script }) => script ?? []);

function describeDiagram({ tagName, summary, attributes, ...element }) {
  const { concept } = diagrams.get(tagName);
  const { settings } = concept.scenarios.get('none') ?? {};
  const own = attributes.filter(({ inheritedFrom, name }) => !inheritedFrom && name !== 'parts');
  const figures = entries.filter(({ kind, tag, scenario }) => tag === tagName && scenario && kind !== 'introduction');
  const unasked = own.filter((each) => isUnasked(each.name) && !['', '0', '1'].includes(defaultOf(each, settings)));
  const pictures = attributes.find(({ name }) => name === 'picture')['x-grammar'].words;
  const isUnlisted = ({ name }) =>
    unlistedActions.includes(name) || (concept.protocol && /^(?:timeout|duplicate)$/.test(name));
  const lines = [
    ...listOf(
      'Usual faults',
      concept.usualFaults?.map((fault) => `fault="${fault}"`),
    ),
    ...listOf('Figures', figures.map(figureText)),
    ...listOf(
      'There unless you change it',
      unasked.map((each) => `${each.name}="${defaultOf(each, settings)}"`),
    ),
    ...own.filter(({ name }) => !networkSettings.includes(name)).map((each) => attributeLine(each, settings)),
    ...listOf('Network', concept.protocol ? [] : networkOf(own, settings)),
    ...listOf('Pictures', pictures.slice(1)),
    ...element['x-actions'].filter((action) => !isUnlisted(action)).map(actionLine),
    ...listOf('Targets', [...new Set(element['x-targets'])]),
    ...listOf('Readouts', grouped(element['x-readouts'])),
    ...element['x-conditions'].map(({ name, description }) => `- when ${name}: ${description}`),
  ];
  return [`**\`<${tagName}>\`** ${inOneLine(summary)}`, lines.join('\n')].join('\n\n');
}

function describeChild(tag) {
  const lines = childTags[tag].map(([name, , description, fallback = '', spec]) => {
    const isPerKind = fallback.includes(', ');
    const text = settingText(name, isPerKind ? '' : fallback, spec && grammarOf(spec));
    return `- ${text}: ${gistOf(description)}${isPerKind ? ` Default: ${fallback}.` : ''}`;
  });
  return `**\`<${tag}>\`** Inside \`<ds-system>\`.\n\n${lines.join('\n')}`;
}

const describeCompanion = ({ tagName, summary, attributes = [] }) =>
  `- \`<${tagName}>\`: ${inOneLine(summary)} ${attributes.map((each) => attributeText(each)).join(', ')}`;

export function describeTags(manifest) {
  const elements = manifest.modules.flatMap(({ declarations }) => declarations).filter(({ tagName }) => tagName);
  const all = elements.filter(({ tagName }) => diagrams.has(tagName));
  const common = all[0].attributes.filter(
    ({ inheritedFrom, name }) => inheritedFrom && !/^(?:fault|scenario|picture)$/.test(name),
  );
  const protocol = all.find(({ tagName }) => diagrams.get(tagName).concept.protocol);
  const isSystem = ({ tagName }) => tagName === 'ds-system';
  return [
    `**Every tag.** A setting is listed as \`name="default" (range or values)\`. The defaults are those of \`scenario="none"\`, and a figure has its own. A flag is off unless you write its name. Write durations with a unit, and fractions as \`0.1\` or \`10%\`. Name a figure in \`scenario\`, and a picture in \`picture\`. \`latency\` is the one-way time of a message, and \`jitter\` the most that is added at random.`,
    `Every diagram also has: ${common.map((each) => attributeText(each)).join(', ')}.`,
    `The network's actions take these arguments, and \`set\` changes a setting. A tag without a “Network” line, other than \`<ds-hash-ring>\` and \`<ds-system>\`, has ${networkOf(protocol.attributes).join(', ')}. There, \`timeout n1\` also fires a node's next timer, and \`duplicate n1>n2\` repeats a message in flight. The examples show syntax, not stories.`,
    networkExample,
    ...all.flatMap((each) => [
      describeDiagram(each),
      ...(isSystem(each) ? ['ds-node', 'ds-link'].map(describeChild) : []),
    ]),
    `**Other tags.** \`for\` is the id of a diagram.`,
    elements
      .filter((each) => !all.includes(each))
      .map(describeCompanion)
      .join('\n'),
  ];
}
