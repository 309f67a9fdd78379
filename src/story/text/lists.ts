/** Locale-aware list formatting. */
import type { Translate } from './strings.ts';

/** `S1, S4 and S5`. No Oxford comma, like the rest of the English text. */
export const allOf = (items: readonly string[], { tag }: Pick<Translate, 'tag'>): string =>
  tag === 'en'
    ? [items.slice(0, -1).join(', '), ...items.slice(-1)].filter(Boolean).join(' and ')
    : new Intl.ListFormat(tag).format(items);
