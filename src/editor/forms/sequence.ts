/** Changes the participants' names, the messages and the notes in the text of a sequence diagram. */
import { readScript } from '../../models/script/read.ts';
import { indexOf, limits } from '../../models/script/script.ts';
import type { Row, Script } from '../../models/script/script.ts';
import { displayText } from '../../models/script/statements.ts';
import { applyEdits } from '../post/edits.ts';
import { breakLike } from '../post/lines.ts';
import type { Edit, Post, Span } from '../post/types.ts';
import type { NamedNode } from './facts.ts';
import { areAlike, escapeMermaid, literal } from './mermaid.ts';
import type { Mermaid } from './mermaid.ts';
import { collapsed } from './passage.ts';

const readsAs = (wanted: Script) => (source: string) => areAlike(readScript(source), wanted, ['line', 'problems']);

const linesOf = (text: string) => [...text.matchAll(/(?<=^|\n).*/g)];

export function relabelParticipant(post: Post, mermaid: Mermaid, node: NamedNode, name: string): Edit[] | undefined {
  const { written, source } = mermaid;
  const script = readScript(source);
  const own = script.participants[indexOf(node.id)];
  if (!own || collapsed(own.name) !== collapsed(node.name)) return undefined;
  const words = escapeMermaid(name);
  const declarationsOf = (key: string) => [
    ...written.matchAll(
      new RegExp(
        String.raw`(\b(?:participant|actor)[ \t]+${literal(key)}(?:@\{[^}]*\})?)(?:([ \t]+as[ \t]+)(?:[#&]\w+;|[^;\r\n])*|(?=[ \t]*(?:;|$)))`,
        'gim',
      ),
    ),
  ];
  const aliases = declarationsOf(own.key).map(({ 0: all, 1: head = '', 2: as = ' as ', index }) => [
    { from: index + head.length, to: index + all.length, text: as + words },
  ]);
  // Participants appear in the order of their first mention, so those before it are declared too.
  const earlier = script.participants.slice(0, indexOf(node.id)).filter(({ key }) => declarationsOf(key).length === 0);
  const added = [...earlier.map(({ key }) => key), `${own.key} as ${words}`];
  const additions = linesOf(written).flatMap(({ 0: line, index }) => {
    if (line.trim() === '' || aliases.length > 0) return [];
    const from = index + line.search(/\S/);
    const gap = breakLike(post.text, mermaid.from + from);
    return [[{ from, to: from, text: added.map((each) => `participant ${each}${gap}`).join('') }]];
  });
  const participants = script.participants.map((each) => (each === own ? { ...each, name } : each));
  return mermaid.firstOf([...aliases, ...additions], readsAs({ ...script, participants }));
}

/** Where a row's text may be. Semicolons can put several rows on a line. */
function placesOf(written: string, row: Row): Span[] {
  const { 0: line = '', index = 0 } = linesOf(written)[row.line - 1] ?? {};
  const opener = row.kind === 'branch' ? new RegExp(`${row.keyword}\\s*`, 'gi') : /:\s*(?:(?:no)?wrap:\s*)?/g;
  const ends = [...line.matchAll(/\s*(?:;|$)/g)].map((end) => end.index);
  return [...line.matchAll(opener)]
    .map((start) => start.index + start[0].length)
    .flatMap((from) => ends.filter((to) => to >= from).map((to) => ({ from: index + from, to: index + to })))
    .filter(({ from, to }) => displayText(written.slice(from, to)) === row.text);
}

/** Applies changes of the displayed text to the written one, whose other line breaks and entities stay. */
function rewritten(written: string, changes: readonly Edit[]): string {
  const offsets = [...written.matchAll(/(?:\s|<\/?br\s*\/?>)+|(?:#|&#?)\w+;|[^]/gi)].flatMap(({ 0: piece, index }) =>
    Array.from({ length: displayText(piece).length || 1 }, (_, at) => index + at),
  );
  const at = (offset: number): number => offsets[offset] ?? written.length;
  return applyEdits(
    written,
    changes.map(({ from, to, text }) => ({ from: at(from), to: at(to), text: escapeMermaid(text) })),
  );
}

function labelOf(row: Row, { participants }: Script): string | undefined {
  const name = (at: number): string => collapsed(participants[at]!.name);
  if (row.kind === 'message') return `${name(row.from)} to ${name(row.to)}`;
  if (row.kind === 'note') return `Note on ${[...new Set([row.from, row.to])].map(name).join(' and ')}`;
  return row.kind === 'branch' && row.keyword !== 'rect' && row.text ? `Label of “${row.keyword}”` : undefined;
}

export function rowWordings(mermaid: Mermaid) {
  const { written, source } = mermaid;
  const script = readScript(source);
  const flat = (each: Script): Script => ({
    ...each,
    rows: each.rows.map((row) => ({ ...row, text: collapsed(row.text) })),
  });
  return script.rows.flatMap((row, at) => {
    const [label, text] = [labelOf(row, script), collapsed(row.text)];
    function change(changes: readonly Edit[]): Edit[] | string {
      const words = applyEdits(text, changes);
      if (words === '') return 'Type at least one character.';
      if (words.length > limits.text) return `Use at most ${limits.text} characters.`;
      const wanted = flat({
        ...script,
        rows: script.rows.map((each) => (each === row ? { ...row, text: words } : each)),
      });
      const proposals = placesOf(written, row).flatMap((place) => [
        [{ ...place, text: rewritten(written.slice(place.from, place.to), changes) }],
        [{ ...place, text: escapeMermaid(words) }],
      ]);
      return (
        mermaid.firstOf(proposals, (next) => areAlike(flat(readScript(next)), wanted, ['problems'])) ??
        'These words cannot be changed here. Change them in Text.'
      );
    }
    return label ? { key: `row-${at}`, label, text, change } : [];
  });
}
