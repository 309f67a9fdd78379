/** Runs the checks that need no story on every element. In a browser, the same checks run on demand. */
import { unusedChildren } from '../../story/checks/content.ts';
import type { Finding } from '../../story/checks/finding.ts';
import { duplicateId, lostButton } from '../../story/checks/references.ts';
import { lostSteps } from '../../story/checks/steps.ts';
import { unknownTag } from '../../story/checks/unknown-tag.ts';
import { ownTags } from '../source/custom-diagrams.ts';
import { importedConcepts } from '../source/imported-concepts.ts';
import type { SourceElement } from '../source/elements.ts';
import type { Page } from '../source/page.ts';
import { problemOf } from '../source/diagnostics.ts';
import type { SourceProblem } from '../source/diagnostics.ts';

export function checkStructure({ root, figures, views, prepared, strays }: Page): SourceProblem[] {
  const verbs = prepared.flatMap(({ concept }) => concept.actions.map(({ action }) => action));
  const defined = [...ownTags(root), ...importedConcepts.keys()];
  const diagrams = figures.map(({ element }) => element);
  const rules: readonly (readonly [readonly SourceElement[], (element: SourceElement) => Finding[]])[] = [
    [root.querySelectorAll('*').filter(({ localName }) => !defined.includes(localName)), unknownTag],
    [[...diagrams, ...views.map(({ element }) => element)], unusedChildren],
    [diagrams, duplicateId],
    [root.querySelectorAll('[command]'), (button) => lostButton(button, verbs)],
    [[root], lostSteps],
  ];
  return [...strays, ...rules.flatMap(([elements, rule]) => elements.flatMap(rule))].map(problemOf);
}
