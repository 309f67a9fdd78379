import MagicString from 'magic-string';

/** Applies `edit` to a MagicString of the code, and returns the result of a Rollup hook, with its source map. */
export function edited(code, edit) {
  const text = new MagicString(code);
  edit(text);
  return text.hasChanged() ? { code: text.toString(), map: text.generateDecodedMap({ hires: 'boundary' }) } : null;
}
