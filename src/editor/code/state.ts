/** The words of a script's state that can be written at an offset, each with its explanation. */
import { assignmentsOf } from '../../models/script/holdings.ts';
import { readScript } from '../../models/script/read.ts';
import { keepsState, stateLine } from '../../models/script/read-state.ts';
import type { Mood, Script, Tagged, Value } from '../../models/script/script.ts';
import { leadingRoles, moodWords, type statuses } from '../../models/script/values.ts';
import { sequenceOf } from '../forms/mermaid.ts';
import { lineBreak } from '../forms/row-places.ts';
import { lineBefore } from '../post/lines.ts';
import { readPost } from '../post/post.ts';
import { followedBy, plain } from './words.ts';
import type { Offer, Word } from './words.ts';

const explained = (infos: Readonly<Record<string, string>>): Word[] =>
  Object.entries(infos).map(([label, info]) => ({ label, info }));

const optIn: Word = {
  label: stateLine.slice('%% '.length),
  info: 'In a note, a line `name = value` then stands on that participant until a later note changes it.',
};

const keywordNames = explained({
  status: 'How the participant is doing, such as `crashed` or `slow`. Any other value is a word after its name.',
  role: 'A word after the participant’s name. A `leader` or `primary` wears a crown.',
  network: 'In a note over two participants, `cut` opens a crack between them, and `ok` closes it.',
  instances: 'A whole number, such as `50`. The participant is drawn as a few bodies with that number.',
} satisfies Record<Exclude<Value['kind'], 'card' | 'list' | 'count'>, string>);

const statusInfos: Record<(typeof statuses)[number] | 'none', string> = {
  up: 'It works, and has no sign. This ends any other status.',
  crashed: 'It is drawn as crashed. Its values stay until you change them.',
  down: 'It is drawn as crashed. Its values stay until you change them.',
  slow: 'It is drawn as slow. Its messages take as long as before.',
  frozen: 'It is drawn as frozen, as in a long pause.',
  starting: 'It is drawn as starting, and not ready yet.',
  overloaded: 'It is drawn as overloaded.',
  none: 'An empty place, for a participant that is yet to come or has gone.',
};
const otherRoles = { replica: 'A word after its name, like any other role.', none: 'It has no role.' };

const keywordValues = new Map<string, Word[]>([
  ['status', explained(statusInfos)],
  ['role', [...plain(leadingRoles, 'It wears a crown.'), ...explained(otherRoles)]],
  ['network', explained({ cut: 'A crack opens between the two participants.', ok: 'The crack closes.' })],
  ['instances', []],
]);

const none = explained({ none: 'An empty place, drawn as a dashed outline.' });

const fates = explained({
  lost: 'The message falls on the way.',
  delayed: 'The message waits on the way. It arrives when you write it again without this tag.',
});

const colours: Record<Mood, string> = { bad: 'red', good: 'green', pending: 'amber' };
const aboutTags = 'It stays until the value is written again. Any tag that ends in `!` is red.';

const valuesOf = (script: Script): Value[] => assignmentsOf(script).map(({ value }) => value);
const itemsOf = (value: Value): readonly Tagged[] => (value.kind === 'list' ? value.items : []);

function namesIn(script: Script): Word[] {
  const all = assignmentsOf(script).filter(({ value }) => !keywordValues.has(value.name.toLowerCase()));
  return [...new Set(all.map(({ value }) => value.name))].map((label) => {
    const owners = all.flatMap(({ owner, value }) => (value.name === label ? script.participants[owner]!.name : []));
    const forms = 'It can be a text such as `10 (stale)`, a list such as `[a, b]`, or a count such as `3 of 4`.';
    return { label, detail: 'name', info: `A value on ${[...new Set(owners)].join(', ')}. ${forms}` };
  });
}

function tagsIn(script: Script): Word[] {
  const used = valuesOf(script).flatMap((value) => [value, ...itemsOf(value)]);
  const own = used.filter(({ tag }) => tag && !Object.values<readonly string[]>(moodWords).flat().includes(tag));
  const coloured = Object.entries(colours).flatMap(([mood, detail]) =>
    moodWords[mood as Mood].map((label) => ({ label, detail, info: `A tag in ${detail}. ${aboutTags}` })),
  );
  return [...coloured, ...own.map(({ tag }) => ({ label: tag, info: `A tag of your own. ${aboutTags}` }))];
}

/** @param line - A line of a note, up to the cursor. */
function inNote(line: string, script: Script): Offer {
  const [, name, value = ''] = /^([^=]*?) ?= ?(.*)/.exec(line) ?? [];
  if (name === undefined) return { typed: line, words: followedBy(' = |', [...namesIn(script), ...keywordNames]) };
  const [, tag] = /\(([^()]*)$/.exec(value) ?? [];
  if (tag !== undefined) return { typed: tag, words: followedBy(')|', tagsIn(script)) };
  // A value needs the space before it.
  if (line.endsWith('=')) return { typed: '', words: [] };
  const item = /^\[(?:.*,)? *(.*)/.exec(value)?.[1];
  return { typed: item ?? value, words: (item === undefined && keywordValues.get(name.toLowerCase())) || none };
}

function scriptAt(text: string, offset: number): string | undefined {
  const post = readPost(text);
  // The text of a figure leaves out the spaces at its end.
  const at = text.slice(0, offset).trimEnd().length;
  return post.figures
    .flatMap((figure) => sequenceOf(post, figure) ?? [])
    .find(({ from, written }) => from <= at && at <= from + written.length)?.source;
}

function offerIn(line: string, source: () => string | undefined): Offer | undefined {
  const [, comment] = /^[\s>]*%% ?(d?s?)$/.exec(line) ?? [];
  const [, note] = /(?:^|[\s>;])note +(?:over|left of|right of) [^:]+:(.*)/i.exec(line) ?? [];
  const [, fate] = /-.*:.*\((\w*)$/.exec(line) ?? [];
  const text = (comment ?? note ?? fate) === undefined ? undefined : source();
  if (text === undefined || keepsState(text) === (comment !== undefined)) return undefined;
  if (comment !== undefined) return { typed: comment, words: [optIn] };
  if (note === undefined) return { typed: fate!, words: followedBy(')|', fates) };
  return inNote(note.split(lineBreak).at(-1)!.trimStart(), readScript(text));
}

/** Undefined outside the notes and messages of a script with state, and the comments of one without. */
export function stateOfferAt(text: string, offset: number): Offer | undefined {
  const offer = offerIn(lineBefore(text, offset), () => scriptAt(text, offset));
  // Captions are written in the same places, and a list of words that only resemble theirs would be in the way.
  const fits = ({ label }: Word): boolean => label.toLowerCase().startsWith(offer!.typed.toLowerCase());
  return offer && { ...offer, words: offer.words.filter(fits) };
}
