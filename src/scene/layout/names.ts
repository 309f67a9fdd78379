/** Text sizes, and short forms of names. */
import type { Camera } from '../camera.ts';
import type { LabelMark, Picture } from '../picture.ts';

/** The least size of a name or a label, in px. */
export const SMALLEST = 12;
/** The same for a text that cannot move to where there is more room, such as a value on a card. */
export const SMALLEST_FIXED = 9;

const SIZES = [34, 31, 28, 26, 24, 22, 21, 20, 19, 18, 17, 16, 15, 14, 13, SMALLEST, 11, 10, SMALLEST_FIXED];

/**
 * The px that all text gains over its size on a phone: one for every 70 px by which the stage's mean side exceeds a
 * phone's. That makes the smallest text 17 px beside the guide's steps in a window of 1440 px. A scene so large that its
 * bodies are small gains less.
 */
export function growthOf({ frame: { width, height, inset }, scale }: Camera): number {
  const free = width - inset.left - inset.right;
  const side = Math.sqrt(free * Math.min(free, height));
  return Math.max(0, Math.floor(Math.min((side - 470) / 70, (scale - 20) / 6, 12)));
}

/** The size of small labels in px. Text is smaller only where it would not fit otherwise. */
export const smallSize = (camera: Camera): number => SMALLEST + growthOf(camera);

/** The size of names and callouts: 1 to 3 px more, depending on the size of the bodies. */
export function nameSize(camera: Camera): number {
  const { frame, scale } = camera;
  // Above the reading steps in a phone's browser, a stage is this low.
  if (frame.width < 330 || (frame.width < 470 && frame.height < 250)) return SMALLEST;
  const small = smallSize(camera);
  // A phone has room for more only around a few large bodies.
  const most = frame.width < 470 && scale < 72 ? 1 : 3;
  return Math.max(small + 1, Math.min(small + most, Math.round(8 + scale / 7)));
}

export const labelSize = (camera: Camera): number =>
  Math.min(nameSize(camera), Math.max(13, smallSize(camera), nameSize(camera) - 2));

/** Every size from one down to another. */
export const sizesDown = (from: number, to: number): number[] =>
  Array.from({ length: from - to + 1 }, (_, less) => from - less);

/** The sizes to try for a value on an object, largest first. A tall object, in world units, may have larger ones. */
export function valueSizes(camera: Camera, height = 0): number[] {
  const largest = Math.max(nameSize(camera) + 3, Math.min(26 + growthOf(camera), 0.52 * height * camera.scale));
  return SIZES.filter((size) => size <= largest);
}

/**
 * Abbreviates a name to its trailing number or last segment, which distinguishes `br1` from `br2` and `replica-a` from
 * `replica-b`, or else to its initial. A prefix such as "we" could read as a different name.
 */
export function signOf(name: string): string {
  const last = /\d+$/.exec(name)?.[0] ?? /[^-_.:/ ]+(?=[-_.:/ ]*$)/.exec(name)?.[0] ?? name;
  return [...last].length <= 2 ? last : [...name].slice(0, 1).join('');
}

/** A name's sign or, if another name has the same one, the shortest prefix that no other name has. */
export function signAmong(name: string, names: readonly string[]): string {
  const others = names.filter((other) => other !== name);
  const sign = signOf(name);
  if (others.every((other) => signOf(other) !== sign)) return sign;
  let prefix = '';
  for (const letter of name) {
    prefix += letter;
    if (!others.some((other) => other.startsWith(prefix))) break;
  }
  return prefix;
}

/** A name in at most `most` characters, if that can tell it from the others: whole, or by its first or last parts. */
export function briefAmong(name: string, names: readonly string[], most: number): string {
  if (name.length <= most) return name;
  const others = names.filter((other) => other !== name);
  const cuts = [...name.matchAll(/[-_.:/ ]/g)].map(({ index }) => index);
  const starts = cuts.map((at) => name.slice(0, at)).reverse();
  const ends = cuts.map((at) => name.slice(at + 1));
  // A host name begins with what is its own, and other names end with it.
  const parts = [...(name.includes('.') ? [] : ends), ...starts];
  // A few letters say no more than a sign does.
  if (most > 7) parts.push(`${[...name].slice(0, most - 1).join('')}…`);
  const isOwn = (part: string): boolean => !others.some((other) => other.includes(part.replace(/…$/, '')));
  return parts.find((part) => part.length <= most && isOwn(part)) ?? signAmong(name, names);
}

/** Whether a label stands in for the name of its node. */
export const isName = ({ id, node }: LabelMark): boolean => id === `${node}/name`;

/** Where a line may end between words. */
const IN_PHRASE = /(?<=.[ -])(?=[^…])/gu;
/** Where a line may end inside a word. A dot before a digit is part of a number. */
const IN_WORD = /(?<=.[_-])(?=.)|(?<=.\.)(?=\p{L})/gu;

/** Breaks a text into two lines, at the space, hyphen or dot nearest its middle. Unchanged if it has none. */
export function inTwoLines(text: string): string {
  if (!/[ ._-]/.test(text)) return text;
  const away = (at: number): number => Math.abs(at - text.length / 2);
  const [at] = [...text.matchAll(text.includes(' ') ? IN_PHRASE : IN_WORD)]
    .map(({ index }) => index)
    .sort((a, b) => away(a) - away(b));
  return at ? `${text.slice(0, at).trimEnd()}\n${text.slice(at)}` : text;
}

/** Layouts leave room for a name of this many characters. */
const USUAL = 10;

export const isLong = (text: string): boolean => text.length > USUAL;

/** A short word alone on the middle of three lines takes the word before it along, if that makes no line the longest. */
function withoutOrphan(text: string): string {
  const even = text.replace(/^(.+) (\S+)\n(\S{1,3})\n/, '$1\n$2 $3\n');
  const widthOf = (lines: string): number => Math.max(...lines.split('\n').map(({ length }) => length));
  return widthOf(even) <= widthOf(text) ? even : text;
}

/** A long text in two lines and, if that makes it narrower still, in three. None for a short text. */
export function wrapped(text: string): string[] {
  const [first = '', second] = isLong(text) ? inTwoLines(text).split('\n') : [];
  if (!second) return [];
  const three = first.length > second.length ? [inTwoLines(first), second] : [first, inTwoLines(second)];
  return [...new Set([`${first}\n${second}`, withoutOrphan(three.join('\n'))])];
}

/** A ring's arcs have the whole names even where its nodes have only signs. */
export const namesIn = ({ nodes, rings }: Picture): string[] => [
  ...new Set([...nodes.map(({ inlay }) => inlay), ...rings.flatMap(({ arcs }) => arcs.map(({ letter }) => letter))]),
];

/** Narrower forms of a text that mentions a long name: wrapped, and then with the name shortened. */
export function aroundName(text: string, names: readonly string[]): string[] {
  const [name] = names.filter((each) => isLong(each) && text.includes(each)).sort((a, b) => b.length - a.length);
  if (!name) return [];
  const brief = text.replace(name, () => briefAmong(name, names, USUAL));
  return [...wrapped(text), text.replace(name, inTwoLines), brief, ...wrapped(brief)];
}
