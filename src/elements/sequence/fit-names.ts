/** Wraps the names of lifelines, or shortens them without making two of them look alike. */
import { fitted, textWidth } from '../../scene/layout/widths.ts';

const size = 13;
const weight = 600;

/** The end of a name, starting at the word where it differs from the most similar other name. */
function distinctEnd(name: string, others: readonly string[]): string {
  const sharedWith = (other: string): number => name.split('').findIndex((unit, at) => unit !== other[at]);
  const shared = Math.max(...others.map(sharedWith).map((length) => (length < 0 ? name.length - 1 : length)));
  const wordStart = name.slice(0, shared).search(/[^\s_./-]*$/);
  return name.slice(shared - wordStart < 4 ? wordStart : shared);
}

/** A name that is too wide is broken at the space or hyphen nearest to its middle. */
export function linesOf(name: string, width: number): readonly string[] {
  const offCentre = (at: number): number => Math.abs(2 * at - name.length);
  const [at] = [...name.matchAll(/[ -](?=.{3})/g)]
    .map(({ index }) => index + 1)
    .sort((a, b) => offCentre(a) - offCentre(b));
  return at && textWidth(name, size, weight) > width ? [name.slice(0, at).trimEnd(), name.slice(at)] : [name];
}

export function fitName(name: string, all: readonly string[], width: number): string {
  const cut = fitted(name, size, weight, width);
  const alike = all.filter((other) => other !== name && other.startsWith(cut.slice(0, -1)));
  if (cut === name || alike.length === 0) return cut;
  const end = distinctEnd(name, alike);
  const start = fitted(name, size, weight, width - textWidth(end, size, weight));
  if (start !== '') return start + end;
  return fitted(textWidth(`…${end}`, size, weight) <= width ? `…${end}` : end, size, weight, width);
}
