/** Shortens the names and titles that do not fit into the header of a sequence diagram. */
import { textWidth } from '../../../scene/layout/widths.ts';
import { smallestSize, typeset } from './typeset.ts';
import type { Lines } from './typeset.ts';

const size = smallestSize;

/** The last letter of each word, also inside camelCase. */
const wordEnds = /[\p{L}\d](?![\p{L}\d\p{M}])|\p{Ll}(?=\p{Lu})/gu;
/** Each letter or digit, with its accents. */
const letterEnds = /[\p{L}\d]\p{M}*/gu;
/** Each word, such as `HTTP`, `Server` and `2` in `HTTPServer2`. */
const words = /\p{Lu}?\p{Ll}+|\p{Lu}+(?!\p{Ll})|\p{Lo}+|\d+/gu;

export const typesetName = (name: string, width: number): Lines => typeset(name, width, size, 500);

/** Whether a text has few enough lines, and no word that is broken at an arbitrary letter. */
export const readsWell = ({ isBroken, lines }: Lines, mostLines = 2): boolean => !isBroken && lines.length <= mostLines;

const anyStartsWith = (texts: readonly string[], start: string): boolean =>
  texts.some((text) => text.startsWith(start));

/**
 * The starts of a text, longest first, each with an ellipsis.
 *
 * @param ends - Matches where a start may end.
 * @param others - A start that one of these shares is left out, because it would not tell them apart.
 */
function startsOf(text: string, ends: RegExp, others: readonly string[] = []): string[] {
  return [...text.matchAll(ends)]
    .map((match) => text.slice(0, match.index + match[0].length))
    .filter((start) => start.length > 1 && start !== text && !anyStartsWith(others, start))
    .map((start) => `${start}…`)
    .reverse();
}

/** Where the first word starts that sets a name apart from the others, or else where its last word starts. */
function firstDifference(name: string, others: readonly string[]): number {
  const all = [...name.matchAll(words)];
  const differing = all.find((word) => !anyStartsWith(others, name.slice(0, word.index) + word[0]));
  return (differing ?? all.at(-1))?.index ?? 0;
}

/** Forms such as `Noti…Queue`, which skip from the first letters of a name to the part that differs. */
function skippingForms(name: string, others: readonly string[]): string[] {
  const cut = firstDifference(name, others);
  if (cut === 0) return [];

  const shared = name.slice(0, cut);
  const rest = name.slice(cut);
  const otherRests = others.filter((other) => other.startsWith(shared)).map((other) => other.slice(cut));

  const heads = [4, 1].map((letters) => [...shared].slice(0, letters).join('').trimEnd());
  const tails = [rest, ...startsOf(rest, wordEnds, otherRests), ...startsOf(rest, letterEnds, otherRests)];
  return heads.flatMap((head) => tails.map((tail) => `${head}…\n${tail}`));
}

/** The short forms of a name, from best to worst. */
function shortForms(name: string, key: string, others: readonly string[]): string[] {
  const lastWord = name.slice(name.lastIndexOf(' ') + 1);
  const isLastWordShared = others.some((other) => other.endsWith(lastWord));
  return [
    // Forms of one or two letters say little, so they come later.
    ...startsOf(name, wordEnds, others).filter(({ length }) => length > 3),
    ...(key.length > 2 ? [key] : []),
    ...startsOf(name, letterEnds, others),
    ...(isLastWordShared ? [] : [`…${lastWord}`]),
    key,
    ...skippingForms(name, others),
    // Other names may share these. The order of the lifelines and the rows' full names then tell them apart.
    ...startsOf(name, wordEnds),
    ...startsOf(name, letterEnds),
  ];
}

/**
 * The best form of a name that fits into two lines, or undefined if none does.
 *
 * @param key - What the author calls the participant in the statements.
 * @param others - The names of the other participants.
 */
export function shortName(name: string, key: string, others: readonly string[], width: number): string | undefined {
  if (readsWell(typesetName(name, width))) return name;

  // Most forms are wider than two lines and a space, which is much quicker to find out than to wrap them.
  const mayFit = (form: string): boolean => textWidth(form, size) <= 2 * width + 4;
  return shortForms(name, key, others).find((form) => mayFit(form) && readsWell(typesetName(form, width)));
}

/** As much of a box's title as fits into two lines, which may be nothing. */
export function shortTitle(title: string, width: number): Lines {
  const forms = [title, ...startsOf(title, wordEnds), ...startsOf(title, letterEnds)];
  const fitting = forms.find((form) => readsWell(typeset(form, width, size)));
  return typeset(fitting ?? '', width, size);
}
