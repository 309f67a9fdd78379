/** Makes the short version from the full guide's own parts, so that no sentence is written twice. */
import { stepLinks } from './contents.mjs';
import { all, attribute, first, replaced, without, withoutTags } from './markup.mjs';

/** @typedef {import('./markup.mjs').Found} Found */

/**
 * A chapter's file is the source of the full chapter.
 *
 * @param {string} head
 */
const withoutSourceLink = (head) => replaced(head, 'a', ({ outer }) => (outer.includes('source.html') ? '' : outer));

/** @param {Found} chapter */
function shortChapter({ element, outer }) {
  const id = attribute(element, 'id');
  const [head, whole, compare, folds] = ['.head', '.whole', '.compare', '.folds'].map((part) => first(outer, part));
  const steps = stepLinks(outer);
  const paragraphs = all(without(whole.inner, '.markup, ds-*'), 'p');

  return [
    `<section class="chapter short" id="${id}" aria-labelledby="${attribute(element, 'aria-labelledby')}">`,
    withoutSourceLink(head.outer),
    `<div class="whole" id="${attribute(whole.element, 'id')}">`,
    ...paragraphs.map((paragraph) => paragraph.outer),
    first(whole.inner, 'ds-*').outer,
    '</div>',
    // A chapter whose cards are only in the full guide has none.
    all(folds.inner, '.cards')[0]?.outer ?? '',
    compare.outer,
    first(whole.inner, '.markup').outer,
    '<details class="onward">',
    '<summary>Steps in the full guide</summary>',
    steps,
    '</details>',
    '</section>',
  ].join('\n');
}

/**
 * The short version has no sources and plays no further examples. A button that is part of a sentence leaves its words.
 *
 * @param {string} page
 */
const withoutExtras = (page) =>
  replaced(without(page, '.ref, .buttons'), '[data-example]', ({ inner }) =>
    withoutTags(inner) === 'Show me' ? '' : inner,
  );

/**
 * A link to something that was left out leads to the full guide.
 *
 * @param {string} page
 */
const withLinksToFullGuide = (page) =>
  page.replace(/href="#([^"]+)"/g, (link, id) => (page.includes(` id="${id}"`) ? link : `href="index.html#${id}"`));

/** @param {string} page */
export const shortened = (page) => withLinksToFullGuide(withoutExtras(replaced(page, '.chapter', shortChapter)));
