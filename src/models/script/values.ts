/** Reads a note's line `name = value`. A value is always text: nothing in it is computed. */
import { excerpt } from '../kernel/grammar.ts';
import { isPlainAscii } from './arrows.ts';
import { listIn } from './lists.ts';
import { limits } from './script.ts';
import type { Mood, Problem, Tagged, Value } from './script.ts';

/** The values of `status` that have a sign on the body. */
export const statuses = ['up', 'crashed', 'down', 'slow', 'frozen', 'starting', 'overloaded'] as const;
/** The values of `role` that wear a crown. */
export const leadingRoles = ['leader', 'primary'] as const;

/** The words that give a tag its colour, if it starts with one. */
export const moodWords = {
  bad: ['stale', 'lost', 'wrong', 'crashed', 'down', 'overloaded', 'cut'],
  good: ['committed', 'ok'],
  pending: ['pending', 'starting', 'slow', 'frozen'],
} as const satisfies Record<Mood, readonly string[]>;

/** Every word with a meaning, which authors write in English on a page in any language. */
export const keywords = [
  ...(['status', 'role', 'network', 'instances', 'replica', 'delayed'] as const),
  ...statuses,
  ...leadingRoles,
  ...Object.values(moodWords).flat(),
];

/** The other kinds have a keyword for a name. */
export const isAuthorsName = (kind: Value['kind']): boolean => kind === 'card' || kind === 'list' || kind === 'count';

export function moodOf(text: string): Mood | undefined {
  // `down from 12` and `cut by half` are about an amount, and not about a failure.
  if (text === '' || /^(?:down|cut) (?:(?:from|to|by) (?:half|\D?\d)|[\d.,]+ ?%?$)/i.test(text)) return undefined;
  const word = /^\p{L}*/u.exec(text)![0].toLowerCase();
  return (Object.keys(moodWords) as Mood[]).find((mood) => moodWords[mood].some((each) => each === word));
}

function tagged(written: string): Tagged {
  const [, head = '', tag = ''] = /^(.*?)(?:(?:^| )\(([^()]+)\))?$/.exec(written.trim())!;
  // Brackets with nothing before them, as in `(1, 2)`, are a value unless they have a colour.
  const mood = tag.endsWith('!') ? 'bad' : moodOf(tag);
  if (head === '' && tag !== '' && !mood) return { text: written.trim(), tag: '', mood };
  return { text: /^none$/i.test(head) ? '' : head, tag: tag.replace(/ ?!+$/, ''), mood };
}

const wholeNumber = String.raw`[1-9]\d{0,2}(?:[,. ']\d{3}){1,3}|\d{1,12}`;
const countPattern = new RegExp(`^(${wholeNumber})(?: of (${wholeNumber}))?$`, 'i');
const numberIn = (digits: string | undefined): number => (digits ? Number(digits.replace(/\D/g, '')) : NaN);

type ValueProblem = Omit<Problem, 'line'>;

function valueOf(name: string, written: string): Value {
  const base = { name, ...tagged(written) };
  const word = name.toLowerCase();
  const lower = base.text.toLowerCase();
  if (word === 'status' || word === 'role' || word === 'network') {
    const isKnown = [...statuses, ...leadingRoles, 'cut', 'ok'].includes(lower);
    const mood = base.mood ?? (word === 'role' ? undefined : moodOf(lower));
    return { ...base, kind: word, name: word, text: isKnown ? lower : base.text, mood };
  }
  const list = listIn(base.text);
  if (list) return { ...base, kind: 'list', items: list.items.map(tagged) };
  const [, first, second] = countPattern.exec(base.text) ?? [];
  const count = numberIn(first);
  const limit = numberIn(second);
  if (limit > 0)
    return { ...base, kind: 'count', count, limit, mood: base.mood ?? (count > limit ? 'bad' : undefined) };
  if (word === 'instances' && first && !second) return { ...base, kind: 'instances', name: word, count };
  return { ...base, kind: 'card' };
}

function problemIn(value: Value, line: string, isPair: boolean): ValueProblem | undefined {
  const values = { value: excerpt(line) };
  const texts = [
    value.tag,
    ...(value.kind === 'list' ? value.items.flatMap(({ text, tag }) => [text, tag]) : [value.text]),
  ];
  if (value.kind !== 'list' && value.text.includes('=') && / = |(?:[,;] ?|^[\d.]+ )[\p{L}\d_]+=/u.test(value.text))
    return { code: 'several-values', values };
  if (/^\[[^\]]*$/.test(value.text)) return { code: 'unclosed-list', values };
  if (value.kind === 'network' && (!isPair || !/^(?:cut|ok)$/.test(value.text))) return { code: 'bad-network', values };
  if (value.kind !== 'network' && isPair) return { code: 'shared-value', values };
  if ([...value.name].length > limits.valueName)
    return { code: 'long-name', values: { ...values, most: limits.valueName } };
  const long = texts.find((text) => [...text].length > limits.value);
  return long ? { code: 'long-value', values: { ...values, text: excerpt(long), most: limits.value } } : undefined;
}

/** Chinese and Japanese keyboards type these signs, with no spaces around them. */
const withPlainSigns = (line: string): string =>
  line
    .replace(/ ?＝ ?/, ' = ')
    .replace(/ ?（([^（）]*)）/g, ' ($1)')
    .replace(/！(?=\))/g, '!')
    .replace(/[［【](.*)[］】]/, '[$1]')
    .replace(/\[.*\]/, (list) => list.replace(/， ?/g, ', '))
    .trim();

/**
 * Undefined for a caption. A mistake is a line that looks like state, and stays a caption.
 *
 * @param isPair - The note is over two participants.
 */
export function readValue(written: string, isPair: boolean): Value | ValueProblem | undefined {
  // Compiling a pattern costs more than reading a whole line, so cheap tests come before the Unicode ones.
  const line = isPlainAscii(written) ? written.trim() : withPlainSigns(written.normalize());
  // A sentence may mention a value, and `>=` or `==` compares two.
  const parts = /^([^=]*[^=<>! ])( ?)=(?![=>])( ?)(.*)$/.exec(line);
  if (!parts || /[^.][.?。？]$/.test(line)) return undefined;
  const [, head = '', before, after, rest = ''] = parts;
  const name = before ? head : head.replace(/ ?[-+*/:|&^~?]{1,2}$| %$/, '');
  const values = { value: excerpt(written) };
  const startsAsName = /^\w/.test(name) || /^\p{L}/u.test(name);
  if (name.split(' ').length > limits.nameWords || name.includes(': ') || !startsAsName)
    return before && after ? { code: 'not-a-name', values: { ...values, most: limits.nameWords } } : undefined;
  if (name !== head)
    return { code: 'operator', values: { ...values, meant: excerpt(`${name} = ${head.endsWith(':') ? rest : '…'}`) } };
  if (!before || (!after && rest !== ''))
    return { code: 'unspaced-value', values: { ...values, meant: excerpt(`${name} = ${rest}`) } };
  const value = valueOf(name, rest);
  return problemIn(value, written, isPair) ?? value;
}

/** A value as a line of text, without its name: `[4, 5 (wrong)]` or `10 (stale)`. An empty one is `none`. */
export function valueText(value: Value | Tagged, none = 'none'): string {
  const text =
    'items' in value ? `[${value.items.map((item) => valueText(item, none)).join(', ')}]` : value.text || none;
  return value.tag ? `${text} (${value.tag})` : text;
}
