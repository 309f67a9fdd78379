/** Validates what an author's `label`, `links`, `layout` and `messageLabel` return. */
import { fail, isRecord, print, shorten } from './data.ts';
import { warn } from './guard.ts';
import type { Arrow, Label, Member, Packet, ProtocolState, Tile } from './state.ts';
import { bodies, cargo, colors } from './types.ts';
import type { ProtocolColor } from './types.ts';
import { checkKeys, mustBe, textOf, unknownChoice } from './validation.ts';

const maxItems = 1000;
const maxLinks = 64;
const maxRows = 6;
const maxColumns = 10;

/** An invalid colour or body only warns, and does not stop the run. */
function choiceOf<Word extends string>(name: string, value: unknown, words: readonly Word[]): Word | undefined {
  if (words.includes(value as Word)) return value as Word;
  if (value !== undefined && value !== null && value !== false) warn(unknownChoice(name, value, words));
  return undefined;
}

export const colorOf = (color: unknown): ProtocolColor | undefined => choiceOf('color', color, colors);

function listOf(value: unknown, name: string, max: number): readonly unknown[] {
  mustBe(Array.isArray(value), name, 'an array', value);
  if (value.length > max) fail(`${name} has more than ${max} items`);
  return Array.from(value);
}

function tileOf(value: unknown, name: string, fields = ['text', 'color', 'hollow']): Tile {
  const tile = isRecord(value) ? value : { text: value };
  checkKeys(`field of ${name}`, tile, fields);
  const { text, color, hollow } = tile;
  const shown = typeof text === 'boolean' ? String(text) : (text ?? '');
  return { text: textOf(shown, `the text of ${name}`, 40), color: colorOf(color), hollow: Boolean(hollow) };
}

function itemOf(value: unknown): NonNullable<Label['items']>[number] {
  mustBe(isRecord(value) && 'body' in value, 'an item', 'an object with a body, such as { body: "coin" }', value);
  return {
    ...tileOf(value, 'an item', ['body', 'text', 'caption', 'color']),
    body: choiceOf('body', value['body'], cargo) ?? 'record',
    caption: textOf(value['caption'] ?? '', 'the caption of an item', 40),
  };
}

function tableOf(table: unknown): Label['table'] {
  const rows = table instanceof Map ? [...table] : isRecord(table) ? Object.entries(table) : table;
  mustBe(Array.isArray(rows) && rows.every(Array.isArray), 'table', 'an object, a Map or an array of pairs', table);
  return (listOf(rows, 'table', maxItems) as unknown[][]).map(([key, value]) => {
    // A table is often a piece of the state, whose values can be anything.
    const isData = typeof value === 'object' && value !== null && !('text' in value || 'color' in value);
    return { key: textOf(key, 'a key of the table', 40), ...tileOf(isData ? print(value) : value, 'a table row') };
  });
}

export const rowsOf = (result: unknown): Tile[][] =>
  listOf(result, 'the result', maxRows).map((row) =>
    listOf(row, 'a row', maxColumns).map((cell) => tileOf(cell, 'a cell')),
  );

function turnOf(value: unknown, name: string): number {
  mustBe(typeof value === 'number' && value >= 0 && value <= 1, name, 'a share of a turn, from 0 to 1', value);
  return value;
}

export function labelOf(result: unknown): Label {
  const label = isRecord(result) ? result : { text: result };
  checkKeys('field', label, ['text', 'badge', 'color', 'body', 'cells', 'table', 'keys', 'items', 'clock', 'callout']);
  const {
    text = label === result ? '' : undefined,
    badge,
    color,
    body,
    cells,
    table,
    keys,
    items,
    clock,
    callout,
  } = label;
  const isGiven = (value: unknown): boolean => value !== undefined && value !== null;
  return {
    text: textOf(text, 'the text', 40),
    badge: textOf(badge ?? '', 'the badge', 16),
    color: colorOf(color) ?? 'blue',
    ...(isGiven(body) && { body: choiceOf('body', body, bodies) }),
    ...(isGiven(cells) && {
      cells: listOf(cells, 'cells', maxItems).map((cell) => (isGiven(cell) ? tileOf(cell, 'a cell') : null)),
    }),
    ...(isGiven(items) && { items: listOf(items, 'items', maxItems).map(itemOf) }),
    ...(Boolean(clock) && { clock: true }),
    ...(isGiven(callout) && { callout: textOf(callout, 'the callout', 60) }),
    ...(isGiven(table) && { table: tableOf(table) }),
    ...(isGiven(keys) && {
      keys: listOf(keys, 'keys', maxItems).map((key) => ({
        ...tileOf(key, 'a key', ['at', 'text', 'color']),
        at: turnOf((key as { at?: unknown } | null)?.at, 'the field "at" of a key'),
      })),
    }),
  };
}

export function arrowsOf(result: unknown, id: string, { members }: ProtocolState): Arrow[] {
  return listOf(result, 'the result', maxLinks).flatMap((item) => {
    const link = isRecord(item) ? item : { to: item };
    const end = 'from' in link ? 'from' : 'to';
    checkKeys('field of a link', link, [end, 'text', 'color', 'dashed', 'background']);
    const other = link[end];
    if (other === undefined || other === null || other === false || other === id) return [];
    mustBe(members.has(other as string), 'a link', `a node id from "n1" to "n${members.size}"`, other);
    return {
      ...{ from: id, to: id, [end]: other },
      text: textOf(link['text'] ?? '', 'the text of a link', 24),
      color: colorOf(link['color']),
      dashed: Boolean(link['dashed']),
      background: Boolean(link['background']),
    };
  });
}

export function placeOf(result: unknown): Member['place'] {
  if (result === undefined || result === null) return undefined;
  if (typeof result === 'number') return turnOf(result, 'the result');
  const isPoint = Array.isArray(result) && result.length === 2 && result.every(Number.isFinite);
  mustBe(isPoint, 'the result', '[x, y] or a share of a turn', result);
  return [result[0], result[1]];
}

export function messageLabelOf(
  result: unknown,
  type: string,
): Pick<Packet, 'label' | 'color' | 'background' | 'cargo'> {
  if (!isRecord(result)) return { label: textOf(result, 'the result', 40) };
  checkKeys('field', result, ['text', 'color', 'background', 'body']);
  const { text = shorten(type, 40), color, background, body } = result;
  return {
    label: textOf(text, 'the text', 40),
    color: colorOf(color),
    background: background ? true : undefined,
    ...(body !== undefined && { cargo: choiceOf('body', body, cargo) }),
  };
}
