/** The text being edited, and what is derived from it. */
import { isolateHistory } from '@codemirror/commands';
import { EditorState } from '@codemirror/state';
import type { Extension, Transaction } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import type { ViewUpdate } from '@codemirror/view';
import type { Edit } from '../document/source/figures.ts';
import { Checker } from './check/checker.ts';
import type { Report } from './check/report.ts';
import { readDraft } from './post/pasted.ts';
import { figureAt } from './post/post.ts';
import type { Figure, Post } from './post/post.ts';
import type { Preview } from './preview/preview.ts';

/** Sets up a panel. The returned function renders it, and is called after each change while the panel is shown. */
export type Panel = (host: HTMLElement, session: Session) => () => void;

/** `open` replaces the whole text with another, and `text` is an edit. `figure` is a change of the selected figure. */
export type Change = 'open' | 'text' | 'cursor' | 'figure' | 'report';

interface Parts {
  readonly parent: HTMLElement;
  readonly extensions: Extension;
  readonly preview: Preview;
  /** Makes `parent` visible. */
  showText(): void;
  announce(text: string): void;
}

/** How long the check leaves the preview for painting an edit. */
const paintingMs = 50;
/** The longest that the check waits for the preview to paint. */
const patienceMs = 1000;

const pause = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

export class Session {
  readonly view: EditorView;
  readonly preview: Preview;
  post: Post = readDraft('');
  /** The latest report, which may be about an older text. */
  report: Report | undefined;
  lastEdit: Transaction | undefined;
  readonly #parts: Parts;
  readonly #listeners = new Set<(change: Change) => void>();
  readonly #checker = new Checker((report) => {
    if (report.text !== this.post.text) return;
    this.report = report;
    this.#notify('report');
  });
  #selected = 0;

  constructor(parts: Parts) {
    this.#parts = parts;
    this.preview = parts.preview;
    this.view = new EditorView({ parent: parts.parent, extensions: EditorView.editable.of(false) });
  }

  /** The index of the figure that the panels edit. */
  get selected(): number {
    return Math.max(0, Math.min(this.#selected, this.post.figures.length - 1));
  }

  set selected(index: number) {
    if (index === this.#selected) return;
    this.#selected = index;
    this.#notify('figure');
  }

  get figure(): Figure | undefined {
    return this.post.figures[this.selected];
  }

  /** Starts on another text, with an empty undo history. */
  open(doc: string): void {
    const listener = EditorView.updateListener.of((update) => this.#update(update));
    this.report = undefined;
    this.#selected = 0;
    this.view.setState(EditorState.create({ doc, extensions: [this.#parts.extensions, listener] }));
    this.post = readDraft(this.view.state.doc.toString());
    this.#checker.check(this.post.text);
    this.#notify('open');
  }

  /** Makes one step in the undo history. With `isTyping`, it joins the keystrokes just before it. */
  apply(edits: readonly Edit[], { isTyping = false } = {}): void {
    const [first] = edits;
    if (!first) return;
    const changes = this.view.state.changes(edits.map(({ from, to, text }) => ({ from, to, insert: text })));
    this.view.dispatch({
      changes,
      annotations: isTyping ? [] : isolateHistory.of('full'),
      effects: EditorView.scrollIntoView(changes.mapPos(first.from, 1)),
    });
  }

  /** Shows the text, with the cursor at an offset. */
  reveal(offset: number): void {
    this.#parts.showText();
    const anchor = Math.min(offset, this.view.state.doc.length);
    this.view.dispatch({ selection: { anchor }, scrollIntoView: true, userEvent: 'select' });
    this.view.focus();
  }

  /** Tells screen readers the result of a command. */
  announce(text: string): void {
    this.#parts.announce(text);
  }

  /** Returns a function that unsubscribes. */
  subscribe(listener: (change: Change) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** The check can take more processor time than the picture, which the author is waiting for. */
  async #checkAfterPicture(post: Post): Promise<void> {
    await Promise.race([this.preview.shown().then(() => pause(paintingMs)), pause(patienceMs)]);
    if (post === this.post) this.#checker.check(post.text);
  }

  #update({ docChanged, selectionSet, state, transactions, view }: ViewUpdate): void {
    if (docChanged) {
      this.lastEdit = transactions.find((each) => each.docChanged)!;
      this.post = readDraft(state.doc.toString());
      this.#notify('text');
      void this.#checkAfterPicture(this.post);
    }
    // Undoing a panel's edit also restores the cursor, which may be in another figure.
    if (!selectionSet || (docChanged && !view.hasFocus)) return;
    const index = figureAt(this.post, state.selection.main.head);
    if (index >= 0) this.selected = index;
    this.#notify('cursor');
  }

  #notify(change: Change): void {
    for (const listener of this.#listeners) listener(change);
  }
}
