/** Takes a step or section out of its page: its diagrams first, then its words and controls. */
import { SourceElement } from '../../cli/source/elements.ts';
import { parseDuration } from '../../models/kernel/grammar.ts';
import { idsIn, isDiagram } from '../../story/markup/find-diagram.ts';
import { answerSelector, parseStep, positionAttribute } from '../../story/markup/parse-step.ts';
import { protocolScripts } from '../protocols.ts';
import { tidy } from './tidy.ts';
import type { Piece } from './tidy.ts';

/** What `poster` wrote, the page's own links, and its reference material. */
const furniture = `.ds-poster,[${positionAttribute}],.cue,.edit,.ref,.rules,.about`;
/** These only serve the page's layout, or lead to other places on the site. */
const wrappers = 'div,span,section,aside,figure,a:not([href^="https:"])';
const pageAttributes = ['class', 'loading', 'data-ds-still'];
/** A step overrides these attributes of its diagram. With only one step, the diagram can have them itself. */
const overrides = ['picture', 'hide'];
const sideBySide = 'display: grid; gap: 1rem; grid-template-columns: repeat(auto-fit, minmax(min(20rem, 100%), 1fr))';

/** The actions of a shared diagram that belong to the steps after this one. */
function laterActions(diagram: SourceElement, step: SourceElement): SourceElement[] {
  const steps = diagram.getRootNode().querySelectorAll(`[data-ds-for="${diagram.id}"]`);
  const next = steps[steps.indexOf(step) + 1];
  const nextMs = (next && parseStep(next).timeMs) ?? Infinity;
  return diagram
    .querySelectorAll('ds-at')
    .filter((at) => (parseDuration(at.getAttribute('time') ?? '').value ?? 0) >= nextMs);
}

/** Undefined if the passage has no diagram. */
export function textOfPassage(passage: SourceElement): string | undefined {
  const inside = [passage, ...passage.querySelectorAll('*')];
  const step = inside.find((each) => each.hasAttribute('data-ds-for'));
  const diagrams = step
    ? passage.getRootNode().elementsWithId(step.getAttribute('data-ds-for')!)
    : inside.filter((each) => isDiagram(each) || protocolScripts.has(each.localName));
  if (diagrams.length === 0) return undefined;
  const usedIds = new Set(
    [...inside, ...diagrams.flatMap((diagram) => diagram.querySelectorAll('*'))].flatMap((each) =>
      ['for', 'data-ds-for', 'commandfor', 'sync', 'target'].flatMap((name) => idsIn(each.getAttribute(name) ?? '')),
    ),
  );
  const later = step ? laterActions(diagrams[0]!, step).filter(({ id }) => !usedIds.has(id)) : [];

  function attributesOf(element: SourceElement): Map<string, string> {
    const attributes = new Map(element.attributes.map(({ name, value }) => [name, value]));
    for (const name of pageAttributes) attributes.delete(name);
    if (!usedIds.has(element.id)) attributes.delete('id');
    if (element.matches(`${answerSelector},[slot=why]`)) attributes.set('hidden', '');
    for (const name of overrides) {
      const value = step?.getAttribute(`data-ds-${name}`) ?? null;
      if (value !== null && diagrams.includes(element)) attributes.set(name, value);
      attributes.delete(`data-ds-${name}`);
    }
    return attributes;
  }

  function copy(element: SourceElement): Piece[] {
    const children = element.childNodes.flatMap((child) => {
      if (!(child instanceof SourceElement)) return child.textContent;
      return child.matches(furniture) || diagrams.includes(child) || later.includes(child) ? [] : copy(child);
    });
    if (element !== step && element.matches(wrappers)) return children;
    const tag = element === passage ? 'div' : element.matches('figcaption') ? 'p' : element.localName;
    return [{ tag, attributes: attributesOf(element), children }];
  }

  const pictures = diagrams.flatMap(copy);
  const row = { tag: 'div', attributes: new Map([['style', sideBySide]]), children: pictures };
  return `${tidy(pictures.length > 1 ? [row] : pictures)}\n\n${tidy(copy(passage))}`;
}
