/** The edits that make a page's answers readable without JavaScript: each is unhidden, and begins with its position. */
import { escapeText } from '../../scene/escape.ts';
import { positionsOf } from '../../story/answers/positions.ts';
import { printedOf } from '../../story/answers/printed.ts';
import { positionAttribute } from '../../story/markup/parse-step.ts';
import type { SourceElement } from '../../document/source/elements.ts';
import type { Edit } from '../../document/source/figures.ts';
import type { Page } from '../../document/source/page.ts';
import { answersOf } from '../../document/check/answers/steps.ts';

function editsFor(html: string, answer: SourceElement, position: string): Edit[] {
  const { startTag, attrs } = answer.place.location ?? {};
  if (!startTag) return [];
  const earlier = answer.querySelector(`[${positionAttribute}]`)?.place.location;
  const edits: Edit[] = [];
  const hidden = attrs?.['hidden'];
  if (!position) {
    // Without a label, it would seem to belong to the answer above.
    const mark = attrs?.['data-ds-answer'];
    if (!hidden && mark) edits.push({ from: mark.startOffset, to: mark.startOffset, text: 'hidden ' });
    if (!earlier) return edits;
    const to = earlier.endOffset + (html[earlier.endOffset] === ' ' ? 1 : 0);
    return [...edits, { from: earlier.startOffset, to, text: '' }];
  }
  if (hidden) {
    const gap = /[ \t]*$/.exec(html.slice(startTag.startOffset, hidden.startOffset))![0];
    edits.push({ from: hidden.startOffset - gap.length, to: hidden.endOffset, text: '' });
  }
  const label = `<b ${positionAttribute}>${escapeText(position)}:</b>`;
  if (earlier) return [...edits, { from: earlier.startOffset, to: earlier.endOffset, text: label }];
  // Before the first word, so that in Markdown the label joins its paragraph.
  const at = startTag.endOffset + /^\s*/.exec(html.slice(startTag.endOffset))![0].length;
  return [...edits, { from: at, to: at, text: `${label} ` }];
}

function valueEdits({ place }: SourceElement, text: string): Edit[] {
  const { start, end } = place;
  if (!start || !end) return [];
  // A self-closing tag in MDX.
  if (start === end) return [{ from: start.to - 2, to: start.to, text: `>${escapeText(text)}</${start.name}>` }];
  return [{ from: start.to, to: end.from, text: escapeText(text) }];
}

/** Offsets are in the page's HTML. A step with a mistake, which `check` reports, stays as it is. */
export async function answerEdits({ html, diagrams }: Page): Promise<Edit[]> {
  const edits: Edit[] = [];
  for (const diagram of diagrams.values())
    for (const answers of await answersOf(diagram)) {
      const played = answers.problems.length > 0 ? null : await positionsOf(answers).catch(() => null);
      if (!played) continue;
      for (const reason of answers.reasons) {
        const { label, values } = printedOf(answers, played, reason);
        edits.push(...editsFor(html, reason.element as SourceElement, label));
        edits.push(...values.flatMap(({ element, text }) => valueEdits(element as SourceElement, text)));
      }
    }
  return edits;
}
