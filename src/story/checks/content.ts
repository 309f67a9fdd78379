/** Checks what is inside a diagram, chart or sequence diagram. A page loads this if there is more than text and known children. */
import { textData } from '../markup/element.ts';
import type { MarkupElement } from '../markup/element.ts';
import { writtenAs } from '../markup/find-diagram.ts';
import { isOurs, meantBy } from '../markup/tags.ts';
import { message } from '../text/message.ts';
import type { Phrase } from '../text/strings.ts';
import { checkMessage } from './check-message.ts';
import { attribute, withMeant } from './did-you-mean.ts';
import type { Finding } from './finding.ts';
import { nearest } from './nearest.ts';
import { isDiagramTag } from '../markup/diagram-tag.ts';

const blocks = 'p,ul,ol,dl,pre,table,blockquote,figure,form,hr,details,div:not([data-ds])';
const articles = 'h1,h2,h3,h4,h5,h6,section,article,aside,main,header,footer,nav,script';
const systemParts = 'ds-node,ds-link,[data-ds="node"],[data-ds="link"]';
const slots = ['caption', 'description', 'strip'];

/**
 * Guesses from the tree whether the rest of the page ended up inside a diagram. No text can follow an unclosed tag, not even a
 * space. An article differs from long fallback content by its headings, by other diagrams, or by the line break after the tag.
 */
function hasSwallowed(diagram: MarkupElement): boolean {
  if (textData(writtenAs(diagram).nextSibling) !== undefined) return false;
  const byHand = /^\s*\n\s*$/.test(textData([...diagram.childNodes][0]) ?? '');
  return [...diagram.children].some(
    (child) =>
      !child.getAttribute('slot') &&
      (child.matches(articles) ||
        /^ds-(?!at$|note$|node$|link$|value$|slider$)/.test(child.localName) ||
        (byHand && child.matches(blocks))),
  );
}

/** HTML has no `<ds-hash-ring />`, so the rest of the article becomes the diagram's content. */
export function unclosedTag(diagram: MarkupElement): Finding[] {
  const element = writtenAs(diagram);
  const isClosed = element.isClosed ?? !hasSwallowed(diagram);
  return isClosed ? [] : [{ element, phrase: checkMessage('markup.unclosed-tag', { tag: element.localName }) }];
}

/** Markdown turns indented lines after a blank line into a code block. */
export function indentedMarkup(code: string): Phrase | null {
  const tag = /^\s*<(ds-[a-z-]+)/.exec(code)?.[1];
  return tag ? checkMessage('markup.indented-child', { child: `<${tag}>` }) : null;
}

function problemOf(child: MarkupElement, diagram: MarkupElement): Phrase | null {
  const { localName } = child;
  const slot = child.getAttribute('slot');
  const written = `<${localName}>`;
  if (child.parentElement === diagram && diagram.localName !== 'ds-system' && child.matches(systemParts)) {
    const kind = child.getAttribute('data-ds');
    return checkMessage('markup.outside-system', { child: kind ? `<${localName} data-ds="${kind}">` : written });
  }
  if (slot && !slots.includes(slot)) {
    const why = message('attribute.invalid', {
      attribute: 'slot',
      value: slot,
      allowed: message('allowed.keyword', { words: slots.join(', ') }),
      used: message('attribute.none'),
    });
    const other = nearest(slot, slots);
    return withMeant(why, other && attribute('slot', other));
  }
  if (child.closest('[slot]')) return null;
  if (localName === 'pre') return indentedMarkup(child.textContent ?? '');
  if ((isOurs(localName) && isDiagramTag(localName)) || child.matches('button[command],button[commandfor]'))
    return checkMessage('markup.unsupported-child', { child: written, tag: diagram.localName });
  // A tag that resembles one of ours is reported by `unknownTag`.
  return /^ds-/.test(localName) && child.hasAttribute('time') && meantBy(localName) === undefined
    ? withMeant(
        checkMessage('markup.unknown-tag', { tag: written }),
        child.hasAttribute('do') ? '<ds-at>' : '<ds-note>',
      )
    : null;
}

/** Elements that a diagram neither reads nor shows. */
export const unusedChildren = (diagram: MarkupElement): Finding[] =>
  [...diagram.querySelectorAll('*')].slice(0, 256).flatMap((element) => {
    const phrase = problemOf(element, diagram);
    return phrase ? { element, phrase } : [];
  });
