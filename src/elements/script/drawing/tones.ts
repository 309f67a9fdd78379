/** Chooses the colours of values and captions. Equal values get equal colours, so that one that differs stands out. */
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

/** Values with the same key count as equal. A word is the same under any name, but two numbers under different names are equal by chance. */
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

/** The hue of each key that gets one. A name gets hues only if two participants have one of its values in common. */
function huesOf(script: Script): Map<string, string | undefined> {
  const uses = script.rows.flatMap((row) => (row.kind === 'note' ? usesIn(row) : []));
  const common = commonKeys(script, uses);

  // Words come first, because they are usually the data, and numbers the terms and counters around it.
  const wordsFirst = [...uses.filter(({ text }) => isWord(text)), ...uses];
  const names = new Set(wordsFirst.map(({ name }) => name));

  let chosen = new Set<string>();
  for (const name of names) {
    const keys = uses.filter((use) => use.name === name).map(({ key }) => key);
    const sharedKeys = keys.filter((key) => common.has(key));
    if (sharedKeys.length === 0) continue;

    // If there are too few hues for all of the name's values, there may be enough for the common ones.
    const withAll = new Set([...chosen, ...keys]);
    const withShared = new Set([...chosen, ...sharedKeys]);
    if (withAll.size <= hues.length) chosen = withAll;
    else if (withShared.size <= hues.length) chosen = withShared;
  }
  return new Map([...chosen].map((key, at) => [key, hues[at]]));
}

/** A red tag overrides a value's hue. A green or amber one colours only a value that has no hue. */
export const tonesOf = memoized((script: Script): ToneOf => {
  const hueByKey = huesOf(script);
  return ({ name, text, mood }) => {
    if (mood === 'bad') return moodTones.bad;
    return hueByKey.get(keyOf(name, text)) ?? (mood ? moodTones[mood] : plainTone);
  };
});

/** The parts of a value that can have a tag. */
function taggedIn(value: Value | undefined): readonly Tagged[] {
  if (!value) return [];
  // The list itself gets a fixed text, so that its own tag does not count as new whenever an item changes.
  return value.kind === 'list' ? [{ ...value, text: '[]' }, ...value.items] : [value];
}

/** The moods of the tags that a change adds. */
function addedMoods({ value, was }: Holding): Mood[] {
  // The spans of a new ruler have colours, but report no event.
  if (scaleOf(value) && !was) return [];

  const parts = taggedIn(value);
  const wordsOf = ({ text, tag, mood }: Tagged): string => [text, tag, mood].join('\n');
  const added = addedPositions(parts.map(wordsOf), taggedIn(was).map(wordsOf));
  return added.flatMap((at) => parts[at]?.mood ?? []);
}

/** The colour of a caption, from the tags that its step adds. */
export function captionToneOf(changes: readonly Holding[]): string {
  const moods = changes.flatMap(addedMoods);
  if (moods.includes('bad')) return moodTones.bad;
  return moods.includes('good') ? moodTones.good : 'text';
}
