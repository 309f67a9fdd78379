/** The files that the docs search loads when it first opens. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { transformSync } from 'esbuild';
import { parseFragment } from 'parse5';
import { root } from '../paths.mjs';
import { searchWords } from './search-words.mjs';

const attribute = (node, name) => node.attrs?.find((each) => each.name === name)?.value;
const separator = ({ nodeName }) => (nodeName === 'td' ? ' · ' : /^(th|br)$/.test(nodeName) ? ' ' : '');
const textOf = (node) => node.value ?? separator(node) + (node.childNodes ?? []).map(textOf).join('');
/** Keeps the backticks around code, because descriptions use field names as nouns. */
const cellText = (cell) =>
  separator(cell) +
  cell.childNodes.map((node) => (node.nodeName === 'code' ? `\`${textOf(node)}\`` : textOf(node))).join('');
const tidy = (text) =>
  text
    .replace(/\s+/g, ' ')
    .replace(/( ·)+/g, ' ·')
    .replace(/^[ ·]+|[ ·]+$/g, '');

/** One record for each section of a page, and one for each table row that starts with a name. */
function recordsOf([file, html]) {
  const records = [];
  let section;
  const visit = (node) => {
    const id = attribute(node, 'id');
    // A live example repeats the source below it, and each has the same link.
    if (/\b(live|edit)\b/.test(attribute(node, 'class')) || node.nodeName === 'thead') return;
    if (/^h\d$/.test(node.nodeName)) {
      section = { id: section ? `${file}#${id}` : file, title: textOf(node), path: records[0]?.title ?? '', text: '' };
      records.push(section);
    } else if (node.nodeName === 'tr' && id) {
      const [title, ...cells] = node.childNodes;
      const path = [section.path, section.title].filter(Boolean).join(' › ');
      records.push({ id: `${file}#${id}`, title: tidy(textOf(title)), path, text: cells.map(cellText).join('') });
    } else {
      if (section) section.text += node.value ?? separator(node);
      node.childNodes?.forEach(visit);
    }
  };
  visit(parseFragment(html.slice(html.indexOf('<main'))));
  return records.map((record) => ({ ...record, text: tidy(record.text), words: searchWords[record.id] }));
}

function library() {
  const read = (file) => readFileSync(join(root, 'node_modules/minisearch', file), 'utf8');
  return transformSync(read('dist/es/index.js'), { minify: true, banner: `/*! MiniSearch\n${read('LICENSE.txt')}*/` })
    .code;
}

/** By file name, a function that generates the file from the rendered pages. */
export const searchFiles = new Map([
  ['search.json', (pages) => JSON.stringify([...pages].flatMap(recordsOf))],
  ['minisearch.js', library],
]);
