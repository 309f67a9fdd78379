/** `ds-elements check` */
import { checkPage } from '../../document/check/page.ts';
import { isMermaidFile, readPage, type Page } from '../../document/source/page.ts';
import { findPasted } from '../../document/source/pasted.ts';
import type { Arguments } from '../arguments.ts';
import { findPages } from '../find-pages.ts';
import type { Machine } from '../machine.ts';
import { forEachPage, printProblems } from '../pages.ts';

const count = (n: number, noun: string): string => `${n || 'no'} ${noun}${n === 1 ? '' : 's'}`;

/** A Mermaid file with other text in it is checked without that text, which would cause messages of its own. */
async function withAdvice(page: Page, machine: Machine) {
  const check = (each: Page) => checkPage(each, (line) => machine.progress(line));
  const { problems, notes } = await check(page);
  const isMermaid = isMermaidFile(page.path);
  const pasted = (isMermaid ? problems.length > 0 : page.figures.length === 0) && findPasted(page.source);
  if (!pasted) return { problems, notes };
  if (isMermaid && pasted.text.startsWith('`')) return { problems: [pasted.problem], notes: [] };
  if (isMermaid && !pasted.text.startsWith('<')) {
    const bytes = new TextEncoder().encode(' \n'.repeat(pasted.line - 1) + pasted.text);
    const rest = await check(await readPage(page.path, { read: async () => bytes, beside: (file) => file }));
    return { problems: [pasted.problem, ...rest.problems], notes: rest.notes };
  }
  const text = 'This looks like a diagram, but does not play. In a Markdown file, put it in one closed ds fence';
  return { problems, notes: [...notes, { line: pasted.line, text }] };
}

export async function execute(args: Arguments, machine: Machine): Promise<boolean> {
  const pages: string[] = [];
  for (const path of args.pages) {
    const found = await findPages(path, machine);
    if (found.length === 0) machine.print(`${path}: no diagrams`);
    pages.push(...found);
  }
  return forEachPage(pages, machine, async (page) => {
    const { problems, notes } = await withAdvice(page, machine);
    printProblems(page, notes, machine, 'note: ');
    const printed = printProblems(page, problems, machine);
    const verdict = notes.some(({ isUntried }) => isUntried)
      ? `${printed > 0 ? `${count(printed, 'problem')}, ` : ''}only partly checked (see the notes)`
      : count(printed, 'problem');
    machine.print(`${page.path}: ${count(page.figures.length, 'diagram')}, ${verdict}`);
    return printed === 0;
  });
}
