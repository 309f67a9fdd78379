/** Changes the names, values and tags of a script's state. Each has one field, for all the lines where it stands. */
import { assignmentsOf } from '../../models/script/holdings.ts';
import { readScript } from '../../models/script/read.ts';
import { withLiteralValues } from '../../models/script/read-state.ts';
import { limits } from '../../models/script/script.ts';
import type { Script, Tagged, Value } from '../../models/script/script.ts';
import { readValue } from '../../models/script/values.ts';
import { applyEdits } from '../post/edits.ts';
import type { Edit } from '../post/types.ts';
import { areAlike, literal } from './mermaid.ts';
import type { Mermaid } from './mermaid.ts';
import { linesIn, rewritten, rowOffsets, rowPlaces, shownAt } from './row-places.ts';

/** A word of a line `name = value`. The items of a list are values, and so is a count without its limit. */
interface Term {
  readonly part: 'Name' | 'Value' | 'Limit' | 'Tag';
  /** The name of its line, in lower case. */
  readonly of: string;
  readonly text: string;
  readonly isNumber: boolean;
}

/** In the order in which they are written. */
function termsOf(value: Value): Term[] {
  const isNumber = value.kind === 'count' || value.kind === 'instances';
  const term = (part: Term['part'], text = ''): Term[] =>
    text ? [{ part, of: value.name.toLowerCase(), text, isNumber: isNumber && !/Name|Tag/.test(part) }] : [];
  const itemTerms = ({ text, tag }: Tagged): Term[] => [...term('Value', text), ...term('Tag', tag)];
  const [first, limit] = value.kind === 'count' ? value.text.split(/ of /i) : [value.text];
  return [
    ...term('Name', value.name),
    ...(value.kind === 'list' ? value.items.flatMap(itemTerms) : [...term('Value', first), ...term('Limit', limit)]),
    ...term('Tag', value.tag),
  ];
}

const isSame = (one: Term, other: Term): boolean =>
  one.part === other.part && one.of === other.of && (one.part === 'Name' || one.text === other.text);

/** Without the words that are syntax. */
const ownTermsOf = (value: Value): Term[] =>
  value.kind === 'network' ? [] : termsOf(value).slice(/card|list|count/.test(value.kind) ? 0 : 1);

/** Each term once, with the row where it first stands. Those of one name are together. */
function fieldsOf({ rows }: Script): (Term & { readonly row: number })[] {
  const all = rows.flatMap((note, row) =>
    (note.kind === 'note' ? (note.values ?? []) : []).flatMap(ownTermsOf).map((term) => ({ ...term, row })),
  );
  const names = [...new Set(all.map(({ of }) => of))];
  return all
    .filter((term, at) => all.findIndex((each) => isSame(each, term)) === at)
    .sort((a, b) => names.indexOf(a.of) - names.indexOf(b.of));
}

/** Changes to a line of state that replace a term. */
function replacing(line: string, value: Value, term: Term, text: string): Edit[] {
  let to = 0;
  return termsOf(value).flatMap((each) => {
    const from = to + line.slice(to).search(new RegExp(String.raw`(?<!\p{L})${literal(each.text)}(?!\p{L})`, 'iu'));
    to = from + each.text.length;
    return isSame(each, term) ? { from, to, text } : [];
  });
}

function editsFor(mermaid: Mermaid, { rows }: Script, term: Term, text: string): Edit[] {
  return rowPlaces(mermaid).flatMap((place, at) => {
    const row = rows[at]!;
    if (!place || row.kind !== 'note') return [];
    return linesIn(mermaid, place).flatMap((span) => {
      const line = shownAt({ ...mermaid, read: (written) => withLiteralValues(mermaid.read(written)) }, span);
      const value = readValue(line, row.from !== row.to);
      const changes = value && 'name' in value ? replacing(line, value, term, text) : [];
      return changes.length > 0 ? rewritten(mermaid, span, changes, line) : [];
    });
  });
}

/** The script with each value as its kind and its words. Names and keywords ignore case. */
function outlineOf(script: Script, textOf = ({ text }: Term): string => text) {
  const values = assignmentsOf(script).map(({ value }) => [
    value.kind,
    termsOf(value).map((term) => [term.part, textOf(term).toLowerCase()]),
  ]);
  return [script, values];
}

/** What is wrong with the words whatever line they go into. */
function problemIn(term: Term, words: string, fields: readonly Term[]): string | undefined {
  const most = term.part === 'Name' ? limits.valueName : limits.value;
  if (words === '') return 'Type at least one character.';
  if ([...words].length > most) return `Use at most ${most} characters.`;
  if (term.part !== 'Name') return undefined;
  if (words.split(' ').length > limits.nameWords) return `Use at most ${limits.nameWords} words.`;
  const isTaken = fields.some(({ of }) => of !== term.of && of === words.toLowerCase());
  return isTaken ? `The name “${words}” is already in use.` : undefined;
}

/** Why a line with the words would no longer be the same kind of state. */
function clashOf({ part, isNumber }: Term, words: string): string {
  if (isNumber) return `Type a whole number${part === 'Limit' ? ' above 0' : ''}.`;
  if (part === 'Value' && /[.?。？]$/.test(words))
    return 'Remove the last sign. A line that ends like a sentence is a caption.';
  if (part === 'Name' && !/^[\p{L}\d_]/u.test(words)) return 'Start with a letter or a digit.';
  return `“${words}” would change what the line means. To write a list, a count, a tag or a keyword, use Text.`;
}

const redCount = (script: Script): number => JSON.stringify(script.rows).split('"mood":"bad"').length;

export function stateWordings(mermaid: Mermaid) {
  const script = readScript(mermaid.source);
  const fields = fieldsOf(script);
  const offsets = rowOffsets(mermaid, script.rows);
  const names = fields.filter(({ part }) => part === 'Name');
  return fields.map((term, at) => ({
    key: `state-${at}`,
    label:
      term.part === 'Name'
        ? `Name ${names.indexOf(term) + 1}`
        : `${term.part} of ${names.find(({ of }) => of === term.of)?.text ?? term.of}`,
    text: term.text,
    offset: offsets[term.row]!,
    change(changes: readonly Edit[]): Edit[] | string {
      const words = applyEdits(term.text, changes);
      const problem = problemIn(term, words, fields);
      if (problem) return problem;
      const isTag = term.part === 'Tag';
      const shown = isTag ? words.replace(/ ?!+$/, '') : words;
      const wanted = outlineOf(script, (each) => (isSame(each, term) ? shown : each.text));
      const isRight = (next: string): boolean => areAlike(outlineOf(readScript(next)), wanted, ['values', 'problems']);
      // A red tag stays red, unless the new word has a colour of its own.
      const hasColour = (readValue(`x = x (${words})`, false) as Partial<Value> | undefined)?.mood !== undefined;
      const texts = isTag && !hasColour ? [words, `${words}!`] : [words];
      const keepsRed = (next: string): boolean => texts.length === 1 || redCount(readScript(next)) === redCount(script);
      const proposals = texts.map((text) => editsFor(mermaid, script, term, text));
      return mermaid.firstOf(proposals, (next) => isRight(next) && keepsRed(next)) ?? clashOf(term, words);
    },
  }));
}
