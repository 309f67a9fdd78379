/** Finds state that is valid, but probably does not do what its author meant. */
import { excerpt } from '../kernel/grammar.ts';
import { listIn } from './lists.ts';
import { excludes } from './path.ts';
import type { Note, Problem, Row, Script } from './script.ts';
import { readValue } from './values.ts';

const valueIn = ({ values }: Note, name: string) =>
  values?.find((each) => each.name.toLowerCase() === name.toLowerCase());

/** The cuts that lie under a note, and that neither it nor the notes directly after it mention. */
function cutsUnder(note: Note, notes: readonly Note[], rows: readonly Row[]): Note[] {
  const end = rows.find(({ kind, line }) => kind !== 'note' && line > note.line)?.line ?? Infinity;
  const played = notes.filter((each) => each.line < end && valueIn(each, 'network') && !excludes(rows, each, note));
  return [...new Map(played.map((each) => [`${each.from} ${each.to}`, each])).values()]
    .filter(({ line, from, to }) => line < note.line && from >= note.from && to <= note.to)
    .filter((each) => valueIn(each, 'network')!.text === 'cut');
}

export function* nearMisses({ rows, participants }: Script): Generator<Problem> {
  const notes = rows.filter((row) => row.kind === 'note');
  const pairOf = ({ from, to }: Note): string => `${participants[from]!.key},${participants[to]!.key}`;
  for (const { line, text } of rows.filter((row) => row.kind === 'message' && !row.fate)) {
    const fate = /[(（[] ?(lost|delayed)\b/i.exec(text)?.[1];
    if (fate) yield { line, code: 'near-fate', values: { value: excerpt(text), keyword: fate.toLowerCase() } };
  }
  for (const note of notes) {
    const { line, from, to } = note;
    for (const caption of note.text.match(/^.*[.?。？]$/gm) ?? []) {
      const read = readValue(caption.replace(/[.?。？]+$/, ''), from !== to);
      const name = read && 'name' in read ? read.name : '';
      if (/^(?:status|role|network)$/.test(name) || notes.some((each) => each.from === from && valueIn(each, name)))
        yield { line, code: 'value-as-sentence', values: { value: excerpt(caption), name } };
    }
    for (const { text } of note.values ?? []) {
      const values = { value: excerpt(text) };
      if (listIn(text)?.isUnclear) yield { line, code: 'unclear-list', values };
      if (/^(?!(?:set|put|write|where) |["'“([{]).*[^:] [^ =<>!]+=/i.test(text))
        yield { line, code: 'value-in-value', values };
    }
    const [cut] = valueIn(note, 'network')?.text === 'ok' ? cutsUnder(note, notes, rows) : [];
    if (cut) yield { line, code: 'still-cut', values: { value: pairOf(note), meant: pairOf(cut) } };
  }
}
