/** Messages and suggestions for unknown attributes. Loaded only if there are any. */
import { excerpt } from '../../models/kernel/grammar.ts';
import { attributeOf, parseSetting } from '../../models/kernel/settings.ts';
import type { SettingSpecs } from '../../models/kernel/settings.ts';
import { message } from '../text/message.ts';
import { attribute, withMeant } from './did-you-mean.ts';
import { nearest } from './nearest.ts';
import { checkMessage } from './check-message.ts';
import { lettersOf } from './unknown-attributes.ts';
import type { ProblemSink } from './finding.ts';
import type { MarkupElement } from '../markup/element.ts';

type Attributed = Pick<MarkupElement, 'localName' | 'getAttribute' | 'getAttributeNames'>;

/** Other standard HTML attributes. */
export const htmlAttributes =
  /^(?:accesskey|autofocus|contenteditable|draggable|enterkeyhint|exportparts|inputmode|popover|spellcheck|item[a-z]+)$/;
/** Boolean attributes of other tags, which are not fragments of an unquoted value. */
const switches = /^(?:controls|autoplay|muted|playsinline|allowfullscreen|async|defer|disabled)$/;

/** For an unquoted value such as `label=Our new cache`, returns the intended attribute with quotes. */
function unquoted(element: Attributed, name: string, specs: SettingSpecs): string | undefined {
  const names = element.getAttributeNames();
  const isWord = (each: string | undefined): boolean =>
    each !== undefined && element.getAttribute(each) === '' && !switches.test(each);
  let from = names.indexOf(name);
  let to = from;
  const known = new Map([...specs].map(([each, spec]) => [attributeOf(each, spec), spec.kind]));
  while (isWord(names[from]) && !known.has(names[from]!)) from -= 1;
  while (isWord(names[to + 1]) && !known.has(names[to + 1]!)) to += 1;
  const owner = names[from];
  const start = owner === undefined || from === names.indexOf(name) ? '' : element.getAttribute(owner);
  return start && /^(?:string|list|groups)$/.test(known.get(owner!) ?? '')
    ? attribute(owner!, [start, ...names.slice(from + 1, to + 1)].join(' '))
    : undefined;
}

/** A size in HTML is a number of pixels, but CSS needs the unit. */
function asLength(size: string): string {
  const written = size.trim() || '400';
  return /^[\d.]+$/.test(written) ? `${written}px` : written;
}

/** Suggests a replacement for an unknown attribute. */
function meantAttribute(element: Attributed, name: string, known: readonly string[]): string | undefined {
  const value = element.getAttribute(name) ?? '';
  if (/^(?:width|height)$/.test(name)) return `style="${name}: ${asLength(value)}"`;
  const letters = lettersOf(name);
  const other = known.find((each) => lettersOf(each) === letters) ?? nearest(name, known);
  // Controls are on by default, so suggest `no-controls` only if the value means "off".
  if (other?.startsWith('no-') && !name.startsWith('no') && !/^(?:false|off|no|none|0)$/i.test(value)) return undefined;
  return other && element.getAttributeNames().includes('data-ds') ? `data-ds-${other}` : other;
}

/** Keywords that say nothing about the setting that was meant. */
const vague = /^\s*(?:\d*|all|any|auto|default|none|off)\s*$/i;

/**
 * The attribute that has this value among its keywords, such as `choose="cp"` for `mode="CP"`.
 *
 * @param alike - The attribute with the most similar name. If it accepts the value too, it is the better guess.
 */
export function attributeWithKeyword(value: string, specs: SettingSpecs, alike?: string): string | undefined {
  if (vague.test(value)) return undefined;

  const accepting = [...specs].flatMap(([name, spec]) => {
    const parsed = parseSetting(value, spec);
    return parsed.fault ? [] : { name: attributeOf(name, spec), kind: spec.kind, word: parsed.value };
  });
  if (accepting.some(({ name }) => name === alike)) return undefined;

  // Scenarios and pictures are often named after the keyword that they show.
  const keywords = accepting.filter(({ kind }) => kind === 'enum');
  const best = keywords.find(({ name }) => !/^(?:scenario|picture)$/.test(name)) ?? keywords[0];
  return best && attribute(best.name, best.word);
}

/** Reports unknown attributes, with suggestions. */
export function reportUnknownAttributes(
  problems: Pick<ProblemSink, 'report'>,
  element: Attributed,
  names: readonly string[],
  specs: SettingSpecs,
): void {
  const known = [...specs].map(([name, spec]) => attributeOf(name, spec));
  /** The fragments of one unquoted value count as one mistake. */
  const said = new Set<string>();
  for (const name of names.slice(0, 8)) {
    const other = meantAttribute(element, name, known);
    // Frameworks may leave their binding in place: `:nodes` next to `nodes`.
    if (
      htmlAttributes.test(name) ||
      (other && lettersOf(other) === lettersOf(name) && element.getAttribute(other) !== null)
    )
      continue;
    const value = element.getAttribute(name) ?? '';
    const names = element.getAttributeNames();
    const before = names[names.indexOf(name) - 1];
    const meant = other ?? unquoted(element, name, specs);
    if (other === undefined && meant !== undefined && said.has(meant)) continue;
    said.add(meant ?? name);
    // It may belong to another library, so report only near misses and plain words.
    if (meant === undefined && !/^[a-z]{3,}$|["']/.test(name)) continue;
    const byValue = names.includes('data-ds') ? undefined : attributeWithKeyword(value, specs, other);
    const why =
      /["']/.test(name) && before !== undefined
        ? checkMessage('markup.unclosed-quote', {
            attribute: attribute(before, element.getAttribute(before)),
          })
        : message('attribute.unknown', {
            tag: element.localName,
            attribute: attribute(name, value),
          });
    problems.report(`strange ${name}`, {
      code: 'bad-attribute',
      topic: `strange ${name}`,
      attribute: name,
      value: excerpt(value),
      used: '',
      phrase: withMeant(why, /["']/.test(name) ? undefined : (byValue ?? meant)),
    });
  }
}
