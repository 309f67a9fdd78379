/** Decides which draft an edit is saved in. One that takes most of a draft away starts another, and the first stays. */
import { Transaction } from '@codemirror/state';
import type { Draft, DraftStore } from './store.ts';

const wordsOf = (text: string): string[] => text.match(/[\p{L}\p{N}]+/gu) ?? [];
const sizeOf = (text: string): number => wordsOf(text).join('').length;
/** The same for a text whose lines were only moved. */
const keyOf = (text: string): string => (text.match(/\S.*/g) ?? []).sort().join('\n');

/** In characters. A shorter edit only corrects the first words of a text. */
const shortestEdit = 10;
/** In characters. A shorter run of deletions only corrects the first words of a text. */
const shortestRun = 40;

/**
 * What an edit puts in and takes out, and how many letters and digits are lost. A panel or a command may rewrite a long
 * range to change a few words in it, so only the words that are gone count, unless `isExact`.
 */
function effectOf(edit: Transaction, isExact = false) {
  const event = edit.annotation(Transaction.userEvent) ?? '';
  let removed = '';
  let inserted = 0;
  edit.changes.iterChanges((from, to, _start, _end, text) => {
    // An IME rewrites its own syllables.
    if (event !== 'input.type.compose') removed += ` ${edit.startState.sliceDoc(from, to)}`;
    inserted += text.length;
  });
  const kept = new Set(isExact || /^(?:input(?!\.replace)|delete)/.test(event) ? [] : wordsOf(edit.newDoc.toString()));
  const lost = wordsOf(removed).reduce((sum, word) => sum + (kept.has(word) ? 0 : word.length), 0);
  return { lost, inserted, isLong: event === 'input.paste' || Math.max(removed.length - 1, inserted) >= shortestEdit };
}

export const replacesMost = (edit: Transaction): boolean =>
  2 * effectOf(edit).lost > sizeOf(edit.startState.sliceDoc());

export class Keeper {
  /** Undefined while the text is an unchanged link or starter. */
  current: Draft | undefined;
  readonly #store: DraftStore;
  /** The drafts that edits have left behind, by `keyOf()`. Undoing, or pasting what was cut, returns to them. */
  readonly #left = new Map<string, Draft>();
  /** Deletions in a row count as one edit, with the insertion that ends them. */
  #run: { draft: Draft | undefined; lost: number } | undefined;
  #kept: string | undefined;

  constructor(store: DraftStore, current?: Draft) {
    this.#store = store;
    this.current = current;
  }

  /** Leaves the present text in its draft, however little an edit changes it. */
  keep(): void {
    this.#kept = this.current?.text;
    this.#run = undefined;
  }

  /** Throws if storage is blocked or full. */
  save(edit: Transaction): void {
    const store = this.#store;
    const text = edit.newDoc.toString();
    const earlier = this.#left.size > 0 ? this.#left.get(keyOf(text)) : undefined;
    const { lost, inserted, isLong } = effectOf(edit, earlier !== undefined);
    const run = this.#run ?? { draft: this.current, lost: 0 };
    run.lost += lost;
    const isKept = run.draft && run.draft.text === this.#kept;
    this.#run = inserted > 0 || isKept ? undefined : run;
    if (run.draft && (isKept || ((isLong || run.lost >= shortestRun) && 2 * run.lost > sizeOf(run.draft.text)))) {
      const { text: whole } = run.draft;
      const previous = this.current;
      // Even if saving fails, the next edit must not overwrite it.
      this.current = run.draft = undefined;
      this.#left.set(keyOf(whole), previous?.text === whole ? previous : store.save(whole, previous));
      this.current = store.list().find((draft) => draft.text === text);
    } else if (earlier && this.current && earlier.id !== this.current.id) {
      if (store.get(this.current.id)?.text === this.current.text) store.delete(this.current.id);
      this.current = earlier;
    }
    if (earlier && earlier.id === this.current?.id) this.#left.delete(keyOf(text));
    this.current = store.save(text, this.current);
  }
}
