// A system as people write it: who calls whom, a mermaid flowchart, or HTML that they have on a page already.

const tags = 'ds-node, ds-link, ds-at, ds-note, ds-chart, ds-sequence, [data-ds]';
const flowchart = /^\s*(?:---[\s\S]*?---\s*|%%.*\s*)*(?:flowchart|graph)\b/i;

const pairs = (element) =>
  [...element.attributes]
    // Handlers and styles are nothing that a diagram reads.
    .filter(({ name }) => !name.startsWith('on') && name !== 'style' && name !== 'id')
    .map(({ name, value }) => ({ name, value }));

/**
 * What a text says: attributes of `<ds-system>`, its children, and words for readers without script. The text is read as a document
 * of its own, in which nothing runs.
 */
export function systemIn(text) {
  // A break in a label of a flowchart is text.
  const { body } = new DOMParser().parseFromString(text.replace(/<(br\s*\/?)>/gi, '&lt;$1&gt;'), 'text/html');
  const whole = body.querySelector('ds-system');
  const said = whole ?? body;
  const children = [];
  for (const each of said.querySelectorAll(`pre, ${tags}`)) {
    const hasText = each.matches('pre, ds-note, [data-ds="note"]');
    children.push({
      localName: each.localName,
      attributes: pairs(each),
      textContent: hasText ? each.textContent : '',
    });
    // `<ds-node />` holds all that follows it.
    each.replaceWith(...(hasText ? [] : each.childNodes));
  }
  const rest = said.textContent.trim();
  if (whole) return { attributes: pairs(whole), children, words: rest };
  if (flowchart.test(rest)) {
    children.unshift({ localName: 'pre', attributes: [], textContent: `\n${rest}\n` });
    return { attributes: [], children, words: '' };
  }
  return { attributes: rest ? [{ name: 'flow', value: rest }] : [], children, words: '' };
}
