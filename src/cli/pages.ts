/** What the commands that take pages share: choosing a diagram, and printing problems. */
import { checkRunnable } from '../document/check/story.ts';
import { reasonOf } from '../document/errors.ts';
import { customDiagrams, needsImport, noDiagrams } from '../document/source/custom-diagrams.ts';
import type { FoundFigure, SourceProblem } from '../document/source/figures.ts';
import { oneLine, readPage } from '../document/source/page.ts';
import type { Page } from '../document/source/page.ts';
import type { Machine } from './machine.ts';

/** Prints `file:line: message` in line order, without repeats. Returns the number of lines. */
export function printProblems(
  { path }: Page,
  problems: readonly SourceProblem[],
  machine: Machine,
  prefix = '',
): number {
  const sorted = [...problems].sort((a, b) => a.line - b.line);
  const lines = new Set(sorted.map(({ line, text }) => `${path}:${line}: ${prefix}${oneLine(text)}`));
  for (const line of lines) machine.complain(line);
  return lines.size;
}

/** Prints the problems of these figures. Returns false if they would not run as their author wrote them. */
export async function preflight(page: Page, figures: readonly FoundFigure[], machine: Machine): Promise<boolean> {
  const { problems, notes } = await checkRunnable(page, figures);
  printProblems(page, notes, machine, 'note: ');
  return printProblems(page, problems, machine) === 0;
}

/** Continues with the next page after a failure. Resolves to true if all succeed. */
export async function forEachPage(
  paths: readonly string[],
  machine: Machine,
  work: (page: Page) => Promise<boolean>,
): Promise<boolean> {
  let succeeded = true;
  for (const path of paths) {
    try {
      if (!(await work(await readPage(path, machine)))) succeeded = false;
    } catch (error) {
      machine.complain(reasonOf(error));
      succeeded = false;
    }
  }
  return succeeded;
}

/** The figure that `--id` selects, by id or position. `--id` is optional if there is only one. */
export function chooseFigure<Figure extends FoundFigure>(
  page: Page,
  figures: readonly Figure[],
  id: string | null,
): Figure {
  const { path } = page;
  if (figures.length === 0) throw new Error(noDiagrams(page));
  if (id === null && figures.length === 1) return figures[0]!;
  const figure = figures.find((each) => each.id === id?.replace(/^#/, '')) ?? figures[Number(id) - 1];
  if (figure) return figure;
  const custom = customDiagrams(page).find((each) => each.id === id?.replace(/^#/, ''));
  if (custom) throw new Error(`${path}: ${needsImport(custom, page)}`);
  const choices = figures.map(
    (each, at) => `\n  --id ${oneLine(each.id) || at + 1}  (${each.label}, line ${each.line})`,
  );
  throw new Error(
    `${path}: ${id === null ? 'there are several diagrams' : `there is no diagram "${id}"`}. Choose one:${choices.join('')}`,
  );
}
