/** Links to the steps of the full guide, made from their headings. */
import { all, attribute, first, withoutTags } from './markup.mjs';

/** @param {string} chapter */
export function stepLinks(chapter) {
  const links = all(first(chapter, '.steps').inner, 'li').map(
    ({ element, inner }) =>
      `<li><a href="#${attribute(element, 'id')}">${withoutTags(first(inner, 'h3').inner)}</a></li>`,
  );
  return `<ol class="step-links">\n${links.join('\n')}\n</ol>`;
}

/**
 * Every chapter's title, with its steps.
 *
 * @param {string} page
 */
export const contentsOf = (page) =>
  all(page, '.chapter')
    .map(({ element, inner }, at) => {
      const title = `<span class="number">${at + 1}</span> ${withoutTags(first(inner, 'h2').inner)}`;
      return `<li>\n<h3><a href="#${attribute(element, 'id')}">${title}</a></h3>\n${stepLinks(inner)}\n</li>`;
    })
    .join('\n');
