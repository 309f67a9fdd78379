/** Writes `dist/vscode.html-data.json`, which VS Code uses to complete tags, attributes and values. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../paths.mjs';

const manifest = JSON.parse(readFileSync(join(root, 'custom-elements.json'), 'utf8'));
const elements = manifest.modules.flatMap(({ declarations }) => declarations).filter(({ tagName }) => tagName);

const markdown = (value = '') => ({ kind: 'markdown', value });
const valuesOf = (names) => [...new Set(names)].map((name) => ({ name }));

/** The value set `v` marks a boolean attribute. */
function attributeOf(name, description, { kind, examples, words = examples } = {}) {
  const values = kind === 'boolean' ? { valueSet: 'v' } : words?.length > 0 && { values: valuesOf(words) };
  return { name, description: markdown(description), ...values };
}

const { children, attributes: stepAttributes } = manifest['x-markup'];
const actions = elements.flatMap((element) => (element['x-actions'] ?? []).map(({ name }) => name)).sort();

const tags = [...elements, ...children].map(({ tagName, summary, description, attributes = [] }) => ({
  name: tagName,
  description: markdown(summary ?? description),
  attributes: attributes.map((each) =>
    attributeOf(each.name, each.description, each.name === 'do' ? { words: actions } : each['x-grammar']),
  ),
}));
const globalAttributes = stepAttributes.map(({ name, description }) => attributeOf(name, description));

writeFileSync(
  join(root, 'dist/vscode.html-data.json'),
  `${JSON.stringify({ version: 1.1, tags, globalAttributes })}\n`,
);
