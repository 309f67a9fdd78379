// The guide adds its links to the editor by script: the editor needs scripts anyway, and the page's text stays as it is.
import { make } from './dom.js';

/**
 * Its words come from guide.css, because a diagram reads the text of its steps.
 *
 * @param {string} name - The example's name in the editor.
 * @param {string | null} [subject]
 */
export const editLink = (name, subject) =>
  make('a', {
    class: 'edit',
    href: `editor.html#example=${name}`,
    title: 'Edit this figure',
    'aria-label': subject ? `Edit this figure: ${subject}` : 'Edit this figure',
  });
