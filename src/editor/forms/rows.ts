/** Changes the messages, captions and block labels of a sequence diagram. Its state stays as it is. */
import { isSameMessage } from '../../models/script/holdings.ts';
import { readScript } from '../../models/script/read.ts';
import { withFate } from '../../models/script/read-state.ts';
import { limits } from '../../models/script/script.ts';
import type { Message, Row, Script } from '../../models/script/script.ts';
import { readValue } from '../../models/script/values.ts';
import { applyEdits } from '../post/edits.ts';
import type { Edit, Span } from '../post/types.ts';
import { areAlike, escapeMermaid, unchangeable } from './mermaid.ts';
import type { Mermaid } from './mermaid.ts';
import { collapsed } from './passage.ts';
import { linesIn, rewritten, rowOffsets, rowPlaces, shownAt } from './row-places.ts';

function labelOf(row: Row, { participants }: Script): string | undefined {
  const name = (at: number): string => collapsed(participants[at]!.name);
  if (row.kind === 'message') return `${name(row.from)} to ${name(row.to)}${row.fate ? `, ${row.fate}` : ''}`;
  if (row.kind === 'note')
    return row.values && !row.text ? undefined : `Note on ${[...new Set([row.from, row.to])].map(name).join(' and ')}`;
  return row.kind === 'branch' && row.keyword !== 'rect' && row.text ? `Label of “${row.keyword}”` : undefined;
}

/** For each row, the row whose text it must share: a delayed message arrives by being written again. */
function sendersOf({ rows }: Script): number[] {
  const delayed = rows.filter((row): row is Message => row.kind === 'message' && row.fate === 'delayed');
  return rows.map((row, at) => {
    const first = row.kind === 'message' && delayed.find((each) => isSameMessage(each, row));
    if (!first) return at;
    let waiting = row.fate === 'delayed' ? Infinity : 0;
    for (const each of rows.slice(0, at)) {
      if (each.kind !== 'message' || !isSameMessage(each, row)) continue;
      if (each.fate === 'delayed') waiting++;
      else if (waiting > 0 && each.within.every((branch) => row.within.includes(branch))) waiting--;
    }
    return waiting > 0 ? rows.indexOf(first) : at;
  });
}

function isState(line: string, row: Row): boolean {
  const read = row.kind === 'note' ? readValue(line, row.from !== row.to) : undefined;
  return read !== undefined && 'name' in read;
}

/** The parts of a row's place that hold its `text`. Lines of state may come between them. */
function wordsIn(mermaid: Mermaid, row: Row, place: Span): Span[] {
  if (row.kind === 'message' && row.fate) {
    const length = mermaid.written.slice(place.from, place.to).search(/\s*[(（][^(（]*$/);
    return [{ from: place.from, to: place.from + length }];
  }
  if (row.kind !== 'note' || !row.values) return [place];
  return linesIn(mermaid, place).filter((line) => !isState(shownAt(mermaid, line), row));
}

/** The first keeps the line breaks and entities. The second writes the words anew, on one line. */
function proposalsFor(mermaid: Mermaid, row: Row, place: Span, changes: readonly Edit[], words: string): Edit[][] {
  const [first = place, ...rest] = wordsIn(mermaid, row, place);
  const ends = linesIn(mermaid, place).map(({ to }) => to);
  const removals = rest.map(({ to }) => ({ from: ends[ends.indexOf(to) - 1]!, to, text: '' }));
  // An empty message has no space before its tag.
  const gap = first.from === first.to && first.to < place.to ? ' ' : '';
  const anew = [{ ...first, text: escapeMermaid(words) + gap }, ...removals];
  return [gap ? anew : [rewritten(mermaid, { from: first.from, to: (rest.at(-1) ?? first).to }, changes)], anew];
}

/** Why words would not be only words in a script with state. */
function clashOf(row: Row, words: string): string | undefined {
  if (isState(words, row)) return 'This would be read as state. End it with a full stop, or add the state in Text.';
  const fate = row.kind === 'message' && !row.fate && withFate({ ...row, text: words }).fate;
  return fate ? `“(${fate})” at the end changes what happens to the message. Add it in Text.` : undefined;
}

const flat = (script: Script): Script => ({
  ...script,
  rows: script.rows.map((row) => ({ ...row, text: collapsed(row.text) })),
});

export function rowWordings(mermaid: Mermaid) {
  const script = readScript(mermaid.source);
  const senders = sendersOf(script);
  const offsets = rowOffsets(mermaid, script.rows);
  return script.rows.flatMap((row, at) => {
    const label = labelOf(row, script);
    const text = collapsed(row.text);
    function change(changes: readonly Edit[]): Edit[] | string {
      const words = applyEdits(text, changes);
      if (words === '') return 'Type at least one character.';
      if (words.length > limits.text) return `Use at most ${limits.text} characters.`;
      const rows = script.rows.map((each, index) => (senders[index] === at ? { ...each, text: words } : each));
      const wanted = flat({ ...script, rows });
      if (sendersOf(wanted).join() !== senders.join())
        return 'A delayed message is paired with its arrival by these words. Use others.';
      const ways = rowPlaces(mermaid).flatMap((place, index) =>
        place && senders[index] === at ? [proposalsFor(mermaid, script.rows[index]!, place, changes, words)] : [],
      );
      const proposals = [0, 1].map((way) => ways.flatMap((each) => each[way]!));
      return (
        mermaid.firstOf(proposals, (next) => areAlike(flat(readScript(next)), wanted, ['problems'])) ??
        (script.keepsState && clashOf(row, words)) ??
        unchangeable
      );
    }
    return label && senders[at] === at ? { key: `row-${at}`, label, text, offset: offsets[at]!, change } : [];
  });
}
