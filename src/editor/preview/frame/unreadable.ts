/** Counts syntax errors in flows, flowcharts and sequence diagrams, before a diagram would draw only a part of them. */
import { tagOf } from '../../../preview/playheads.ts';
import { children as script } from '../../../elements/script/children.ts';
import { children as system } from '../../../elements/system/children.ts';
import { setFlowchartParser, systemOf } from '../../../elements/system/description.ts';
import { readScript } from '../../../models/script/read.ts';
import { isHarmless } from '../../../models/script/script.ts';
import type { Problem } from '../../../models/script/script.ts';
import { readChart } from '../../../models/system/reading/flowchart/chart.ts';
import { readFlowchart } from '../../../models/system/reading/flowchart/system.ts';

// Working out the system costs far more than the syntax, and only the corrections in comments are checked against it.
setFlowchartParser((text, children) =>
  text.includes('%%')
    ? readFlowchart(text, children)
    : {
        description: { nodes: [], links: [] },
        problems: readChart(text).problems.map((problem) => ({ ...problem, source: 'flowchart' })),
      },
);

/** A delayed message is drawn, also before its arrival has been written. */
const losesLine = (problem: Problem): boolean => !isHarmless(problem) && problem.code !== 'never-arrives';

function errorsOf(figure: Element): readonly unknown[] {
  const written = (name: string): string => figure.getAttribute(name) ?? figure.getAttribute(`data-ds-${name}`) ?? '';
  if (tagOf(figure) === 'ds-script')
    return readScript(script.read(figure) || written('source')).problems.filter(losesLine);
  if (tagOf(figure) !== 'ds-system') return [];
  const { syntaxProblems } = systemOf({ flow: written('flow'), parts: system.read(figure), scenario: 'none' });
  return syntaxProblems.filter(({ source }) => source === 'flow' || source === 'flowchart');
}

export const countUnreadable = (figures: readonly Element[]): number => figures.flatMap(errorsOf).length;
