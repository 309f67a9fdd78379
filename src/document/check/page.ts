/** Every check of a page, for the command line and the editor. */
import { customDiagrams, needsImport } from '../source/custom-diagrams.ts';
import { asUntried, problemOn } from '../source/diagnostics.ts';
import type { SourceProblem } from '../source/diagnostics.ts';
import { fenceLine } from '../source/format.ts';
import { isMermaidFile } from '../source/page.ts';
import type { Page } from '../source/page.ts';
import { checkAttributes } from './attributes.ts';
import { checkHeights } from './heights.ts';
import { checkStructure } from './markup.ts';
import { checkMarkup, checkStory, checkValues } from './story.ts';

/** In line order, without repeats. */
const distinct = (problems: readonly SourceProblem[]): SourceProblem[] =>
  [...new Map(problems.map((problem) => [`${problem.line} ${problem.text}`, problem])).values()].sort(
    (a, b) => a.line - b.line,
  );

/** Whether a line is in a Mermaid file or a `mermaid` fence. */
function isForMermaid({ path, source }: Page, line: number): boolean {
  const fences = source.split(/\r\n?|\n/, line).filter((each) => fenceLine.test(each));
  return isMermaidFile(path) || /[`~:]{3}\W*mermaid/i.test(fences.at(-1) ?? '');
}

/** Assumed numbers, and signs that we or Mermaid misread a text. They may be intentional, so they are only notes. */
async function suspectedProblemsOn(page: Page): Promise<SourceProblem[]> {
  const problems: SourceProblem[] = [];
  for (const [figure, diagram] of page.diagrams) {
    const { story, isRecorded } = diagram;
    if (figure.slug === 'script' && isForMermaid(page, figure.line)) {
      const { mermaidDifferences } = await import('./mermaid-differences.ts');
      const first = figure.element.querySelector('pre')?.firstTextLine ?? figure.line;
      for (const { line, text } of mermaidDifferences(String(story.recipe.settings['source'])))
        problems.push(problemOn({ ...figure, line: first + line - 1 }, text));
    }
    if (figure.slug !== 'system' || isRecorded) continue;
    const { isOwnSystem } = await import('../../elements/system/description.ts');
    if (!isOwnSystem(story.recipe.settings)) continue;
    const { checkMetrics } = await import('./metrics.ts');
    problems.push(...checkMetrics(diagram, page));
    const { suspectedProblemsOf } = await import('../../elements/system/explain/index.ts');
    for (const { text } of await suspectedProblemsOf(story)) problems.push(problemOn(figure, text));
  }
  return problems;
}

/** Returns a page's problems, and notes that do not make the check fail. */
export async function checkPage(
  page: Page,
  progress: (line: string) => void = () => {},
): Promise<{ problems: SourceProblem[]; notes: SourceProblem[] }> {
  const problems = [
    ...page.problems,
    ...(page.warnings ?? []),
    ...checkStructure(page),
    ...checkHeights(page),
    ...(await checkAttributes(page)),
  ];
  for (const prepared of page.prepared) problems.push(...(await checkMarkup(prepared)));
  for (const [{ line }, diagram] of page.diagrams) {
    progress(`Checking ${page.path}:${line}`);
    problems.push(...(await checkStory(diagram)), ...(await checkValues(diagram, page)));
  }
  const suspected = await suspectedProblemsOn(page);
  progress('');
  const custom = customDiagrams(page).map((diagram) => ({ line: diagram.line, text: needsImport(diagram, page) }));
  const skipped = [...page.remote, ...custom].map((problem) => ({
    ...asUntried(problem),
    text: `story not checked: ${problem.text}`,
  }));
  const found = distinct(problems);
  return {
    problems: found.filter(({ isNote }) => !isNote),
    notes: [...skipped, ...found.filter(({ isNote }) => isNote), ...suspected, ...(page.caveats ?? [])],
  };
}
