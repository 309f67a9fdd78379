/** The figures in `src/elements/script/figures`. Each is a Mermaid text, whose `%% card` comments describe its gallery card. */
import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { root } from '../paths.mjs';
import { termsIn } from './files.mjs';

const cardLine = /^%% card ([\w-]+): (.+)$/gm;
const fields = ['topic', 'summary', 'terms', 'source', 'source-url'];

/** `text` is what authors copy. */
export function readScriptFile(path, source) {
  const card = Object.fromEntries([...source.matchAll(cardLine)].map(([, field, value]) => [field, value]));
  const title = /^ *title (.+)$/m.exec(source)?.[1];
  const problems = [
    !title && 'a title is missing',
    ...fields.map((field) => !card[field] && `"%% card ${field}:" is missing`),
    ...Object.keys(card).map((field) => !fields.includes(field) && `"%% card ${field}:" is unknown`),
  ].filter(Boolean);
  if (problems.length > 0) throw new Error(`${path}: ${problems.join('; ')}`);
  return {
    path,
    script: basename(path, '.mmd'),
    text: source.replace(cardLine, '').trimEnd(),
    title,
    topic: card.topic,
    summary: card.summary,
    terms: termsIn(card.terms),
    citation: card.source,
    sourceUrl: card['source-url'],
  };
}

export const scriptFiles = () =>
  readdirSync(join(root, 'src/elements/script/figures'))
    .filter((file) => file.endsWith('.mmd'))
    .sort()
    .map((file) => `src/elements/script/figures/${file}`)
    .map((path) => readScriptFile(path, readFileSync(join(root, path), 'utf8')));
