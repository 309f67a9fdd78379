/** Finds and replaces elements in HTML, and leaves the text around them exactly as it was written. */
import { parse } from 'parse5';

/** @typedef {import('parse5').DefaultTreeAdapterMap['element']} Element */
/** @typedef {{ element: Element, outer: string, inner: string, start: number, end: number }} Found */

/** @type {(element: Element, name: string) => string | undefined} */
export const attribute = (element, name) => element.attrs.find((each) => each.name === name)?.value;
/** @type {(node: Pick<Element, 'childNodes'>) => Element[]} */
export const childrenOf = (node) => node.childNodes.filter((child) => 'tagName' in child);

/**
 * @param {Element} element
 * @param {string} selector - A list of tags, classes and attributes, such as `h2, ds-*, .ref, [hidden]`.
 */
export const matches = (element, selector) =>
  selector.split(', ').some((name) => {
    if (name.startsWith('.')) return attribute(element, 'class')?.split(' ').includes(name.slice(1));
    if (name.startsWith('[')) return attribute(element, name.slice(1, -1)) !== undefined;
    return name.endsWith('*') ? element.tagName.startsWith(name.slice(0, -1)) : element.tagName === name;
  });

/**
 * The elements that match, without those that are inside another match.
 *
 * @param {string} html
 * @param {string} selector
 * @returns {Found[]}
 */
export function all(html, selector) {
  /** @type {(element: Element) => Found | Found[]} */
  function search(element) {
    const place = element.sourceCodeLocation;
    if (!place?.startTag || !matches(element, selector)) return childrenOf(element).flatMap(search);

    const { startOffset: start, endOffset: end, startTag, endTag } = place;
    const inner = html.slice(startTag.endOffset, endTag?.startOffset ?? end);
    return { element, outer: html.slice(start, end), inner, start, end };
  }

  return childrenOf(parse(html, { sourceCodeLocationInfo: true })).flatMap(search);
}

/** @type {(html: string, selector: string) => Found} */
export function first(html, selector) {
  const [found] = all(html, selector);
  if (!found) throw new Error(`The guide needs ${selector} in ${html.trim().split('\n')[0]}`);
  return found;
}

/** @type {(html: string, selector: string, replacement: (found: Found) => string) => string} */
export function replaced(html, selector, replacement) {
  let result = '';
  let copiedUpTo = 0;

  for (const found of all(html, selector)) {
    result += html.slice(copiedUpTo, found.start) + replacement(found);
    copiedUpTo = found.end;
  }

  // A removed element does not leave its line behind.
  return (result + html.slice(copiedUpTo)).replace(/\n +(?=\n)/g, '');
}

/** @type {(html: string, selector: string) => string} */
export const without = (html, selector) => replaced(html, selector, () => '');

/** @type {(html: string) => string} */
export const withoutTags = (html) =>
  html
    .replace(/<(?:"[^"]*"|[^">])*>/g, '')
    .replace(/\s+/g, ' ')
    .trim();
