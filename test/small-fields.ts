/** iOS zooms in when a field with text below 16 px gets the focus, and does not zoom out again. */

export const phone = { width: 390, height: 844 };
export const fieldSelector = 'select, textarea, input:not([type=range], [type=radio], [type=checkbox], [type=color])';

const rootsOf = (root: Document | ShadowRoot): (Document | ShadowRoot)[] => [
  root,
  ...[...root.querySelectorAll('*')].flatMap(({ shadowRoot }) => (shadowRoot ? rootsOf(shadowRoot) : [])),
];
const fieldsOf = (page: Document): Element[] =>
  rootsOf(page).flatMap((root) => [...root.querySelectorAll(fieldSelector)]);

/** No driver emulates a coarse pointer, so this turns on the rules for one. */
export function smallFields(page: Document): string[] {
  for (const root of rootsOf(page))
    for (const { cssRules } of [...root.styleSheets, ...root.adoptedStyleSheets])
      for (const { media } of [...cssRules] as Partial<CSSMediaRule>[])
        if (media?.mediaText === '(pointer: coarse)') media.mediaText = 'all';
  return fieldsOf(page)
    .filter((field) => parseFloat(getComputedStyle(field).fontSize) < 16)
    .map(({ outerHTML }) => outerHTML.slice(0, 80));
}
