/** A value as the author's item, and in words. */
import type { Version } from '../../../models/cap-theorem/version.ts';
import { defineBody } from '../../../scene/bodies/body.ts';
import type { BodyName } from '../../../scene/bodies/body.ts';
import { arc, at, leaning, times, tube } from '../../../scene/bodies/parts.ts';
import type { Pair } from '../../../scene/bodies/parts.ts';
import { cardText } from '../../../scene/kits/value-card.ts';
import type { NodeMark } from '../../../scene/picture.ts';
import { cargoOf } from '../../../story/picture/bodies.ts';
import { keyName, valueName } from '../../../story/text/node-names.ts';
import type { CapMoment } from '../cap-theorem.types.ts';

const dash = (...path: Pair[]) => tube('tone', 0.013, path);
const rim = (from: number): Pair[] => arc(0.31, from, from + 22, 1).map(([x, y]) => [x, 0.62 + 0.36 * y]);
const side = (x: number, y: number): Pair => [x * (0.27 + 0.06 * y), y];

const missingMug = defineBody('missing-mug', () =>
  leaning(
    times(10, (i) => dash(...rim(36 * i - 11))),
    [-1, 1].flatMap((x) => [0.52, 0.38, 0.24].map((y) => dash(side(x, y), side(x, y - 0.085)))),
    times(5, (i) => dash(...arc(0.27, 184 + 37 * i, 208 + 37 * i, 1).map(([x, y]): Pair => [x, 0.1 + 0.36 * y]))),
    at(
      0.33,
      0.32,
      0,
      times(4, (i) => dash(...arc(0.18, 45 * i - 82, 45 * i - 53, 1))),
    ),
  ),
);

/** The item, or its outline if none is left. A mug has its own colour, which the role only outlines. */
export const stockOf = (item: BodyName, isEmpty: boolean): NonNullable<NodeMark['carries']> =>
  isEmpty
    ? { body: item === 'mug' ? missingMug : 'missing', role: 'text', size: 1.1 }
    : { body: item, size: 1.1, ...(item === 'mug' && { role: 'leader' }) };

/** `x=2`, or `2 left` where the value is drawn as a stock of items. */
export function entry(moment: CapMoment, id: unknown, value: unknown): string {
  const { text, name } = moment;
  const key = keyName(name, String(id));
  if (!value) return text('cap-theorem.follow.unset', { key });
  const isCount = cargoOf(moment, 'item') && /^\d+$/.test(String(value));
  return isCount ? text('cap-theorem.follow.left', { count: String(value) }) : `${key}=${valueName(name, value)}`;
}

export const valueOf = (versions: readonly Pick<Version, 'value'>[]): string =>
  versions.map(({ value }) => value).join(' | ');

/** How a value is written: on a card, and on a replica that has none. `words` is the value with its key. */
export type Wording = (
  value: string,
  key: string,
  words: string,
) => { card: string; body?: BodyName; bare: Partial<NodeMark> };

export const inFull: Wording = (value, key, words) => ({ card: cardText(value, key), bare: { caption: words } });

/** Uses a badge and omits a long key, to fit on phones. */
export const inBrief: Wording = (value, key, words) =>
  words.length > 8 && value
    ? { card: cardText(value), bare: { badge: value } }
    : { card: cardText(value, key), bare: { badge: words } };
