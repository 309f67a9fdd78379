/** Takes a step or section out of its page: its diagrams first, then its words and controls. */
import { SourceElement } from '../../document/source/elements.ts';
import { parseDuration } from '../../models/kernel/grammar.ts';
import { idsIn, isDiagram } from '../../story/markup/find-diagram.ts';
import { answerSelector, parseStep, positionAttribute } from '../../story/markup/parse-step.ts';
import { protocolScripts } from '../protocols.ts';
import { tidy } from './tidy.ts';
import type { Piece } from './tidy.ts';

/** What `poster` wrote, the page's own links, and its reference material. */
const furniture = `.ds-poster,[${positionAttribute}],.cue,.edit,.ref,.rules,.about,.markup`;
/** These only serve the page's layout, or lead to other places on the site. */
const wrappers = 'div,span,section,aside,figure,a:not([href^="https:"])';
const pageAttributes = ['class', 'style', 'loading', 'data-ds-still'];
/** A step overrides these attributes of its diagram. With only one step, the diagram can have them itself. */
const overrides = ['picture', 'hide'];
const sideBySide = 'display: grid; gap: 1rem; grid-template-columns: repeat(auto-fit, minmax(min(20rem, 100%), 1fr))';

/** The actions of a shared diagram that belong to the next step, or a later one. */
function laterActions(diagram: SourceElement, next: SourceElement | undefined): SourceElement[] {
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
  const steps = passage.getRootNode().querySelectorAll(`[data-ds-for="${diagrams[0]!.id}"]`);
  const later = laterActions(diagrams[0]!, step && steps[steps.indexOf(step) + 1]).filter(({ id }) => !usedIds.has(id));
  // The fallback text of a shared diagram also tells the other steps.
  const fallback = steps.length > 1 ? step?.querySelector('h3')?.textContent : undefined;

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
      if (!(child instanceof SourceElement))
        return fallback && diagrams.includes(element) && child.textContent.trim() ? fallback : child.textContent;
      return child.matches(furniture) || diagrams.includes(child) || later.includes(child) ? [] : copy(child);
    });
    if (element !== step && element.matches(wrappers)) return children;
    const tag = element === passage ? 'div' : element.matches('figcaption') ? 'p' : element.localName;
    return [{ tag, attributes: attributesOf(element), children }];
  }

  // A chart can compare its diagram with another scene, which then has to run unseen.
  const unseen = diagrams
    .flatMap((diagram) => diagram.querySelectorAll('ds-chart'))
    .flatMap((chart) => idsIn(chart.getAttribute('for') ?? ''))
    .flatMap((id) => passage.getRootNode().elementsWithId(id))
    .filter((each) => !diagrams.includes(each))
    .map((scene) => ({
      tag: scene.localName,
      attributes: attributesOf(scene).set('loading', 'eager').set('hidden', ''),
      children: scene.children.filter((child) => !child.matches(`${furniture},ds-chart`)).flatMap(copy),
    }));
  const pictures = diagrams.flatMap(copy);
  const row = { tag: 'div', attributes: new Map([['style', sideBySide]]), children: pictures };
  return [pictures.length > 1 ? [row] : pictures, copy(passage), unseen].map(tidy).join('\n\n');
}
