import MagicString from 'magic-string';
import { withMaps } from './source-maps.mjs';

/** Applies `edit` to a MagicString of the code, and returns the result of a Rollup hook, with its source map. */
export function edited(code, edit) {
  const text = new MagicString(code);
  edit(text);
  if (!text.hasChanged()) return null;
  return { code: text.toString(), map: withMaps ? text.generateDecodedMap({ hires: 'boundary' }) : null };
}
