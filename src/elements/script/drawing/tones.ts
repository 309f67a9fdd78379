/** Gives equal values equal colours, so that a copy that differs stands out. */
import { memoized } from '../../../models/kernel/memoized.ts';
import type { Holding } from '../../../models/script/holdings.ts';
import { excludes } from '../../../models/script/path.ts';
import { scaleOf } from '../../../models/script/scale.ts';
import type { Mood, Note, Script, Tagged, Value } from '../../../models/script/script.ts';
import { addedPositions } from './list-changes.ts';

export const moodTones = { bad: 'fail', good: 'ok', pending: 'warn' } as const satisfies Record<Mood, string>;

/** Red, green and amber are left to the tags. */
const hues = ['term-2', 'term-4', 'term-5', 'term-6'];
export const plainTone = 'slate';

/** The colour token of a value, or of a list's item with the list's name. */
export type ToneOf = (value: Tagged & { readonly name: string }) => string;

/** A letter comes before any digit, as in `v7` or `X`. Most values start with a digit, which is quicker to test. */
const isWord = (text: string): boolean => !/^\d/.test(text) && /^\D*\p{L}/u.test(text);

/** A word is the same under any name. Two numbers under different names are equal by chance. */
const keyOf = (name: string, text: string): string => (isWord(text) ? text : `${name}\n${text}`);

/** One occurrence of a text, as a value or as an item of a list. */
interface Use {
  readonly note: Note;
  readonly name: string;
  readonly text: string;
  readonly key: string;
}

function usesIn(note: Note): Use[] {
  const values = (note.values ?? []).filter(
    (value) => value.kind === 'card' || (value.kind === 'list' && !scaleOf(value)),
  );
  return values.flatMap((value) => {
    const { name } = value;
    const parts: readonly Tagged[] = value.kind === 'list' ? value.items : [value];
    return parts.filter(({ text }) => text !== '').map(({ text }) => ({ note, name, text, key: keyOf(name, text) }));
  });
}

/** The keys that two participants hold in the same run. Holders on rival branches are never seen together. */
function commonKeys({ rows }: Script, uses: readonly Use[]): Set<string> {
  const common = new Set<string>();
  const notesByKey = new Map<string, Set<Note>>();
  for (const { key, note } of uses) {
    if (common.has(key)) continue;
    const earlier = notesByKey.get(key) ?? new Set();
    if ([...earlier].some((other) => other.from !== note.from && !excludes(rows, note, other))) common.add(key);
    notesByKey.set(key, earlier.add(note));
  }
  return common;
}

/** A name gets colours if two participants have one of its values in common: for all its values if there are enough. */
function huesOf(script: Script): Map<string, string> {
  const uses = script.rows.flatMap((row) => (row.kind === 'note' ? usesIn(row) : []));
  const shared = commonKeys(script, uses);
  const chosen = new Set<string>();
  // Words come first, because they are usually the data, and numbers the terms and counters around it.
  for (const name of new Set([...uses.filter(({ text }) => isWord(text)), ...uses].map((each) => each.name))) {
    const keys = uses.flatMap((each) => (each.name === name ? each.key : []));
    const common = keys.filter((key) => shared.has(key));
    const fitting = [keys, common].find(
      (some) => common.length > 0 && new Set([...chosen, ...some]).size <= hues.length,
    );
    for (const key of fitting ?? []) chosen.add(key);
  }
  return new Map([...chosen].map((key, at) => [key, hues[at]!]));
}

export const tonesOf = memoized((script: Script): ToneOf => {
  const all = huesOf(script);
  return ({ name, text, mood }) =>
    (mood === 'bad' ? undefined : all.get(keyOf(name, text))) ?? (mood ? moodTones[mood] : plainTone);
});

/** A list's own tag has no text here, so that it does not count as new whenever an item changes. */
const taggedIn = (value: Value | undefined): readonly Tagged[] =>
  value?.kind === 'list' ? [{ ...value, text: '[]' }, ...value.items] : value ? [value] : [];

/** The colour of a caption, from the tags that these changes add. The spans of a new ruler are not news. */
export function captionToneOf(changes: readonly Holding[]): string {
  const moods = changes.flatMap(({ value, was }) => {
    if (scaleOf(value) && !was) return [];
    const parts = taggedIn(value);
    const wordsOf = ({ text, tag, mood }: Tagged): string => [text, tag, mood].join('\n');
    const added = addedPositions(parts.map(wordsOf), taggedIn(was).map(wordsOf));
    return added.map((at) => parts[at]?.mood);
  });
  return moods.includes('bad') ? moodTones.bad : moods.includes('good') ? moodTones.good : 'text';
}
