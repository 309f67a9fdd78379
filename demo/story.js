// Records an author's actions on a diagram, and the captions they type, as <ds-at> and <ds-note> lines.
import { recordCaptions } from '/cdn/story-lines.js';
import { clock, make } from './dom.js';

/** @import { AddLines, Recordable } from '/cdn/story-lines.js' */

export { hasStandaloneMarkup, recordActions, unwrittenLines } from '/cdn/story-lines.js';

/**
 * @param {string} text
 * @param {readonly string[]} lines
 */
export const withLines = (text, lines) => [text.trimEnd(), ...lines].filter(Boolean).join('\n');

/**
 * A form that adds a caption at the current time of `figureOf()`, by calling `add`.
 *
 * @param {() => Recordable} figureOf
 * @param {AddLines} add
 */
export function captionForm(figureOf, add) {
  const input = make('input', {
    type: 'text',
    id: 'caption',
    maxlength: 280,
    required: true,
    autocomplete: 'off',
  });
  const status = make('p', { class: 'about', role: 'status' });
  const form = make(
    'form',
    { class: 'caption-form' },
    make('label', { for: 'caption' }, 'Caption for this moment'),
    input,
    make('button', { class: 'act' }, 'Add caption'),
    status,
  );
  recordCaptions(input, figureOf, (...recorded) => {
    status.textContent = `Caption added at ${clock(figureOf().currentTime ?? 0)}.`;
    add(...recorded);
  });
  return form;
}
