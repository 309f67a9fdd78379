/** Which code blocks of the docs the editor can open. */
import { protocolFiles, slugs } from '../build/entries.mjs';

const names = [...slugs(), 'script'].join('|');
const protocols = protocolFiles.map((file) => /([\w-]+)\.js$/.exec(file)[1]).join('|');
const diagram = new RegExp(
  `^\\s*<(ds-(${names})|${protocols})[\\s>]|data-ds="(${names})"|^\`\`\`(ds|mermaid)|^flowchart `,
  'm',
);
/** The editor runs no script of an author's, and has no files. */
const needsMore = /<!doctype|<iframe|<script(?![^>]* src="\/cdn\/)|<ds-[^>]* src=/i;

export const isWholeFigure = (lang, text) =>
  ['html', 'md', 'text'].includes(lang) && diagram.test(text) && !needsMore.test(text);
