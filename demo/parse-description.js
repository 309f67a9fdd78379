// Parses a system description: a call list, a Mermaid flowchart, or existing HTML.

/** @import { Child } from './dom.js' */

const tags = 'ds-node, ds-link, ds-at, ds-note, ds-chart, ds-sequence, [data-ds]';
const flowchart = /^\s*(?:---[\s\S]*?---\s*|%%.*\s*)*(?:flowchart|graph)\b/i;

/** `%% ds id="shop"` sets attributes on the diagram, as in a Markdown fence. */
const marker = /^[ \t\xa0]*%%[ \t\xa0]*ds([ \t\xa0]+[\w-]+=.*)$/im;

/** @param {string} html */
const parse = (html) => new DOMParser().parseFromString(html, 'text/html').body;

/** @param {Element} element */
const pairs = (element) =>
  [...element.attributes]
    // Diagrams do not read event handlers or styles.
    .filter(
      ({ name }) => !name.startsWith('on') && name !== 'style' && (name !== 'id' || element.localName === 'ds-system'),
    )
    .map(({ name, value }) => ({ name, value }));

/**
 * Parses text into the attributes, children and fallback text of a `<ds-system>`. It is parsed as a separate, inert
 * document, so no script runs.
 *
 * @param {string} text
 */
export function systemIn(text) {
  // Treat `<br>` in a flowchart label, and tags in a comment, as text.
  /** @param {string} markup */
  const asText = (markup) => markup.replaceAll('<', '&lt;');
  const body = parse(text.replace(/<br\s*\/?>|(?<=^[ \t]*%%.*)<\/?ds-/gim, asText));
  const whole = body.querySelector('ds-system');
  const said = whole ?? body;
  /** @type {Child[]} */
  const children = [];
  for (const each of said.querySelectorAll(`pre, ${tags}`)) {
    const hasText = each.matches('pre, ds-note, [data-ds="note"]');
    children.push({
      localName: each.localName,
      attributes: pairs(each),
      textContent: hasText ? each.textContent : '',
    });
    // `<ds-node />` does not self-close, so it contains everything after it.
    each.replaceWith(...(hasText ? [] : each.childNodes));
  }
  const rest = said.textContent.trim();
  if (whole) return { attributes: pairs(whole), children, words: rest };
  if (flowchart.test(rest)) {
    children.unshift({ localName: 'pre', attributes: [], textContent: `\n${rest}\n` });
    const marked = parse(`<ds-system${marker.exec(rest)?.[1] ?? ''}>`).firstElementChild;
    return { attributes: marked ? pairs(marked) : [], children, words: '' };
  }
  return { attributes: rest ? [{ name: 'flow', value: rest }] : [], children, words: '' };
}
