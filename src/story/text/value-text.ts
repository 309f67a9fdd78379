/** Formats readouts for use in a sentence. */
import type { Plain } from '../../models/kernel/model.ts';
import type { StringId } from '../../languages/words.ts';
import { qualifier } from './measures.ts';
import type { Measures, Unit } from './measures.ts';
import { numberOf } from './number-text.ts';
import type { Translate } from './strings.ts';
import { valueName } from './node-names.ts';
import type { DisplayNames } from './names.ts';

/** Authors write a script's keywords in English, on a page in any language. A card's words are their own. */
function heldText(value: string, readout: string, text: Translate): string {
  const [, count, limit] = /^([\d,.' ]+) of ([\d,.' ]+)$/i.exec(value) ?? [];
  if (count && limit) return text('script.count', { count, limit });
  if (value === 'none') return text('script.none');
  const id = `script.word.${value}` as StringId;
  const hasKeywords = /\.\s*(?:status|role|network)\s*$/i.test(readout);
  return hasKeywords && /^[a-z]+$/.test(value) && text(id) !== id ? text(id) : value;
}

/**
 * Null if there is no value yet.
 *
 * @param readout - Its name, such as `Redis.status`, if keywords are to be translated.
 */
export function valueText(
  value: Plain | undefined,
  unit: Unit,
  text: Translate,
  name: DisplayNames,
  readout = '',
): string | null {
  if (Array.isArray(value)) {
    const items = (value as readonly Plain[]).map((item) => valueText(item, unit, text, name) ?? '');
    return items.length > 0 ? new Intl.ListFormat(text.tag).format(items) : null;
  }
  if (typeof value === 'number') return numberOf(value, unit, text.tag);
  if (typeof value === 'boolean') return text(value ? 'value.yes' : 'value.no');
  if (typeof value === 'string' && unit === 'text') return heldText(value, readout, text);
  if (typeof value === 'string') return unit === 'name' ? name(value) : valueName(name, value);
  return null;
}

/** Adds “(example)” to the text of a readout that rests on numbers which the author did not give. */
export function qualified<Shown extends string | null>(
  shown: Shown,
  readout: string,
  {
    measures,
    readouts,
    text,
  }: { readonly measures: Measures; readonly readouts: { readonly [name: string]: Plain }; readonly text: Translate },
): Shown | string {
  const id = measures[qualifier]?.(readout, readouts);
  return id && shown !== null ? `${shown} ${text(id)}` : shown;
}
