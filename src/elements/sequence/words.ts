/** Names, terms and times in the reader's language. */
import type { Term } from '../../story/notation.ts';
import { formatNumber } from '../../story/text/format.ts';
import { addDefaults } from '../../story/text/strings.ts';
import type { Translate } from '../../story/text/strings.ts';
import { strings } from '../../languages/en/sequence.ts';
import type { Excerpt } from './excerpt.ts';
import type { TimeWindow } from './window.ts';
import { keyName, valueName, withNames } from '../../story/text/node-names.ts';
import type { DisplayNames } from '../../story/text/names.ts';

addDefaults('en', strings);

const usPer = { ms: 1e3, s: 1e6 };

export class Words {
  readonly text: Translate;
  readonly name: DisplayNames;
  /** One unit for the whole axis. */
  readonly unit: keyof typeof usPer;
  readonly #decimals: number;
  /** A figure about a single key has no need, and no room, to repeat it before each value. */
  readonly #hasOneKey: boolean;

  constructor(text: Translate, name: DisplayNames, excerpt: TimeWindow & Partial<Excerpt>) {
    const { untilUs, time, isInFigure, messages, remarks = [] } = excerpt;
    const terms = isInFigure ? [...messages.map(({ style }) => style), ...remarks] : [];
    this.#hasOneKey = new Set(terms.flatMap(({ values }) => values?.['key'] ?? [])).size === 1;
    this.text = text;
    this.name = name;
    // A figure's unit must not depend on its switch, which changes the messages.
    this.unit = (isInFigure ? untilUs < 1e6 : untilUs < 1e7 && time.hopUs < 1e5) ? 'ms' : 's';
    // Enough decimals to distinguish the two ends of a hop.
    this.#decimals = Math.max(0, Math.ceil(Math.log10((4 * usPer[this.unit]) / time.hopUs)));
  }

  term({ label, values }: Term): string {
    const said = (field: string) => ({
      [field]: String(values?.[field])
        .split('\n')
        .map((line) => withNames(line, this.name))
        .join(' '),
    });
    const own = label === 'violated' ? said('invariant') : label.startsWith('custom-') && said('text');
    const key = typeof values?.['key'] === 'string' && { key: keyName(this.name, values['key']) };
    const value = key && typeof values['value'] === 'string' && { value: valueName(this.name, values['value']) };
    const text = this.text(`sequence.${label}`, values && { ...values, ...own, ...key, ...value });
    return key && this.#hasOneKey ? text.replace(`${key.key}=`, '') : text;
  }

  /** Describes what was omitted, either in sentences for the legend or in short form. A figure has room for one word. */
  omissions({ request, hidesClients, hides, omitted, isInFigure }: Excerpt, form: 'key' | 'short' = 'key'): string {
    const values = { count: omitted, id: Number(request?.slice(1)) };
    const kinds = [request !== undefined && 'request', omitted > 0 && 'omitted', hidesClients && 'clients'] as const;
    const notes = kinds.flatMap((what) => (what ? this.term({ label: `${form}-${what}`, values }) : []));
    if (hides) notes.push(this.term({ label: `key-hidden-${hides}` }));

    if (form === 'key') return notes.join(' ');
    return isInFigure && notes.length > 0 ? this.term({ label: 'excerpt' }) : notes.join(' · ');
  }

  time(timeUs: number): string {
    return `${formatNumber(timeUs / usPer[this.unit], this.text.tag, this.#decimals)}\u202f${this.unit}`;
  }

  tick(timeUs: number, withUnit: boolean): string {
    return this.#exact(timeUs / usPer[this.unit]) + (withUnit ? `\u202f${this.unit}` : '');
  }

  /** Formats a duration to three significant digits. */
  duration(us: number): string {
    const unit = us < usPer.s ? 'ms' : 's';
    return `${this.#exact(Number((us / usPer[unit]).toPrecision(3)))}\u202f${unit}`;
  }

  #exact(value: number): string {
    return formatNumber(value, this.text.tag, String(Number(value.toFixed(6))).split('.')[1]?.length ?? 0);
  }
}
