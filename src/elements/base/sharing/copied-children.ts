/** Writes a diagram's children as its author wrote them, without what the library or the page has added since. */
import { escapeCode, escapeText, quoted } from '../../../scene/escape.ts';
import type { OwnChildren } from '../../../story/concept.ts';
import { asChild, timedChildrenOf } from '../../../story/markup/children.ts';
import { isElement, textData } from '../../../story/markup/element.ts';
import type { MarkupElement, MarkupNode } from '../../../story/markup/element.ts';
import { diagramOf, diagramWithId, writtenAs } from '../../../story/markup/find-diagram.ts';
import { parseTimedChildren } from '../../../story/markup/timed-children.ts';
import type { Session } from '../playback/session.ts';

type Skips = (element: MarkupElement) => boolean;

const empty = 'area,br,col,embed,hr,img,input,link,meta,source,track,wbr';
const values = 'ds-value,[data-ds=value i]';
/** These are no part of the fallback text, and each gets a line. */
const parts = 'ds-at,ds-note,ds-slider,ds-chart,ds-sequence,[slot],[data-ds]:not([data-ds=value i])';

const isAdded = (element: MarkupElement, name: string): boolean =>
  /^data-ds-(?:strayed|distant)$/.test(name) ||
  (name === 'hidden' && element.matches('ds-at,ds-note')) ||
  (name === 'slot' && element.matches('ds-chart[slot=strip],ds-sequence[slot=strip]'));

const said = (value: MarkupElement & { textFor?(): string | null }) => value.textFor?.();

function isValueOfAnother(element: MarkupElement): boolean {
  const id = element.localName === 'ds-value' && element.getAttribute('for');
  return Boolean(id && diagramWithId(element, id) !== diagramOf(element));
}

const innerMarkup = (parent: MarkupElement, skips: Skips): string =>
  [...parent.childNodes].map((node) => nodeMarkup(node, skips)).join('');

function nodeMarkup(node: MarkupNode, skips: Skips): string {
  if (!isElement(node)) {
    const text = textData(node) ?? '';
    if (node.parentElement?.matches('script,style')) return text;
    return node.parentElement?.closest('pre') ? escapeCode(text) : escapeText(text.replace(/[ \t\n\r\f]+/g, ' '));
  }
  // A poster shows another moment, from a file that the next page lacks.
  if (skips(node) || node.matches('.ds-poster')) return '';

  const content = innerMarkup(node, skips);
  // The copy lacks the other diagram, so its value becomes text.
  if (isValueOfAnother(node)) return escapeText(said(node) ?? node.textContent ?? '');

  // Markdown wraps children in paragraphs.
  if (writtenAs(node) !== node || (node.localName === 'p' && content.trim() === '')) return content;

  const attributes = [...node.attributes]
    .filter(({ name }) => !isAdded(node, name))
    .map(({ name, value }) => (value === '' ? ` ${name}` : ` ${name}=${quoted(value)}`));
  const start = `<${node.localName}${attributes.join('')}>`;
  return node.matches(empty) ? start : `${start}${content}</${node.localName}>`;
}

/** The fallback text as HTML, and a line for each other child. */
function copiedChildren(host: MarkupElement, skips: Skips): { text: string; lines: string[] } {
  const isPart = (node: MarkupNode): boolean =>
    isElement(node) && (node.matches(parts) || node.querySelector(parts) !== null);
  const markupOf = (nodes: MarkupNode[]): string[] => nodes.map((node) => nodeMarkup(node, skips));
  const nodes = [...host.childNodes];

  return {
    text: markupOf(nodes.filter((node) => !isPart(node)))
      .reduce((text, each) => text + (text.endsWith(' ') ? each.trimStart() : each), '')
      .trim(),
    lines: markupOf(nodes.filter(isPart)).filter((line) => line.trim() !== ''),
  };
}

/** The HTML of each note that has live values, by the text that it has now. */
function liveNotes(host: MarkupElement): ReadonlyMap<string, string> {
  return new Map(
    timedChildrenOf(host)
      .filter((child) => child.querySelector(values))
      .flatMap((child) => {
        const words = { localName: 'ds-note', attributes: [], textContent: asChild(child, said).textContent };
        const html = innerMarkup(child, () => false).trim();
        return parseTimedChildren([words]).notes.map(({ text }) => [text, html] as const);
      }),
  );
}

/** The children that a copy takes over unchanged. Those that describe the system are written from their setting. */
export function childrenOf(host: Element, own: OwnChildren | undefined, left: MarkupElement[]) {
  const isOwn = (child: MarkupElement): boolean =>
    own !== undefined &&
    child.matches(own.selector) &&
    !(child.localName === 'pre' && child.closest('[slot]')?.parentElement === host);
  const { text, lines } = copiedChildren(host, (child) => left.includes(child) || isOwn(child));
  // Without a child that describes the system, the text itself may be a flowchart, with the author's comments.
  const isDescription = own?.read(host) && ![...host.querySelectorAll(own.selector)].some(isOwn);
  return { tag: host.localName, text: isDescription ? '' : text, lines };
}

/** What a copy takes from the element if its timed children are written anew, apart from those that wait for a slider. */
export function contentOf<Config extends object, State>(host: Element, session: Session<Config, State>) {
  const idIn = (target: string | null | undefined) => target?.replace(/^#/, '').toLowerCase();
  const switched = idIn(session.children.question?.target);
  const anew = timedChildrenOf(host).filter(
    (child) => !parseTimedChildren([asChild(child)]).spare || idIn(child.id) === switched,
  );
  // An action that is written anew has no id for a slider to find.
  const orphans = [...host.querySelectorAll('ds-slider[target]')].filter((slider) =>
    anew.some(({ id }) => id && idIn(id) === idIn(slider.getAttribute('target'))),
  );
  const hasStrip = Boolean(host.shadowRoot?.querySelector('ds-chart,ds-sequence'));
  return {
    ...childrenOf(host, session.concept.children, [...anew, ...orphans]),
    liveNotes: liveNotes(host),
    hasStrip,
  };
}
