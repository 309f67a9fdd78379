/** Cards for stored values. */
import { bodyOf, defineBody } from '../bodies/body.ts';
import type { BodyName } from '../bodies/body.ts';
import { card } from '../bodies/cargo.ts';
import { at, leaning, posed, rect } from '../bodies/parts.ts';
import { fitValue } from './fit-value.ts';

const long = defineBody('long-card', () => card(1.6));
const longest = defineBody('longest-card', () => card(2.3));

/** The most characters that fit on a card on a phone. */
const MOST = 13;

/** The text for a card: `key=value`, or as much of the value alone as fits. */
export function cardText(value: string, key?: string): string {
  return fitValue(value, { letters: MOST }, key === undefined ? undefined : `${key}=${value}`);
}

/** The body for cards that are wide enough for these texts. */
export function cardFor(texts: readonly string[]): BodyName {
  const most = Math.max(...texts.map(({ length }) => length));
  return most > 8 ? longest : most > 4 ? long : 'card';
}

/** The same card with a red line across it, for a value that was discarded. */
export function struckCard(texts: readonly string[]): BodyName {
  const name = cardFor(texts);
  const { parts, width } = bodyOf(name);
  const line = posed({ roll: 22 / width }, rect('red', 0.96 * width, 0.05));
  return defineBody(`struck-${name}`, () => [parts, leaning(at(0, 0.3, 0.1, line))]);
}
