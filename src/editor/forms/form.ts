/** The state that the Words and Settings panels share: facts about the figure, and the field being typed in. */
import { applyEdits } from '../post/edits.ts';
import { replaceSpan } from '../post/lines.ts';
import type { Edit, Post } from '../post/types.ts';
import type { Session } from '../session.ts';
import { FactsSource } from './facts-source.ts';
import type { Facts } from './facts.ts';

/** Returns edits, or the reason why the value cannot be used. */
export type Write = (typed: string) => readonly Edit[] | string;

/**
 * Each keystroke is applied to the post as it was before the first one. So a pointing word that is deleted letter by
 * letter and retyped keeps its tag, and a half-typed name leaves nothing behind.
 */
interface Typing {
  readonly key: string;
  readonly post: Post;
  readonly write: Write;
}

const source = new FactsSource();

export class Form {
  /** Just after an edit, they may be those of the text before it. */
  facts: Facts | undefined;
  /** Why there are no facts. */
  status = '';
  /** Whether the worker has answered for the present text. */
  isCurrent = false;
  /** The worker has not answered for this figure yet. */
  isLoading = true;
  readonly #session: Session;
  readonly #render: () => void;
  /** What a field shows instead of the text's value: it is being typed, or was rejected. */
  readonly #typed = new Map<string, { readonly value: string; readonly problem: string }>();
  #typing: Typing | undefined;
  #isApplying = false;
  #isComposing = false;
  #tag: string | undefined;

  /** @param onOtherChange - Called when anything but this form changes the text or selects another figure. */
  constructor(host: HTMLElement, session: Session, render: () => void, onOtherChange: () => void) {
    this.#session = session;
    this.#render = () => host.hidden || render();
    source.addEventListener('answer', this.#render);
    host.addEventListener('input', (event) => (this.#isComposing = (event as InputEvent).isComposing), true);
    // In Chromium, no `input` follows the end of a composition.
    host.addEventListener('compositionend', ({ target }) => target!.dispatchEvent(new InputEvent('input')));
    session.subscribe((change) => {
      if (change === 'cursor' || change === 'report' || this.#isApplying) return;
      // The fields stay through an edit, so that the panel keeps its focus and its scroll position.
      if (change !== 'text' || host.hidden || session.figure?.tag !== this.#tag) {
        this.facts = undefined;
        this.isLoading = true;
      }
      this.#typing = undefined;
      this.#typed.clear();
      onOtherChange();
      this.#render();
    });
  }

  /** The post to make fields from. They must not come and go during typing. */
  get post(): Post {
    return this.#typing?.post ?? this.#session.post;
  }

  /** Call this before rendering. Returns the reason why there can be no form, if any. */
  update(): string | undefined {
    const { post, selected, figure } = this.#session;
    if (this.post.isIncomplete) return 'The text cannot be read yet. Correct it first: see Problems.';
    if (!this.post.figures[selected]) return 'The text has no diagram yet.';
    const answer = source.ask({ text: post.text, index: selected });
    this.#tag = figure?.tag;
    this.isCurrent = answer !== undefined;
    if (answer) this.isLoading = false;
    if (answer?.facts || (answer && !this.#typing)) this.facts = answer.facts;
    this.status = answer?.failure
      ? `The diagram could not be loaded: ${answer.failure}`
      : answer
        ? 'The diagram does not run: see Problems.'
        : 'Loading…';
    return undefined;
  }

  shownIn(key: string, written: string): string {
    return this.#typed.get(key)?.value ?? written;
  }

  problemOf(key: string): string {
    return this.#typed.get(key)?.problem ?? '';
  }

  /** @param start - Called on the first keystroke, to make the field's `Write` for the text as it is then. */
  type(key: string, value: string, start: () => Write): void {
    // The field keeps an IME's half-typed syllables to itself.
    if (this.#isComposing) return void this.#typed.set(key, { value, problem: '' });
    if (this.#typing?.key !== key) this.settle();
    const typing = (this.#typing ??= { key, write: start(), post: this.#session.post });
    const result = typing.write(value);
    const [edits, problem] = typeof result === 'string' ? [[], result] : [result, ''];
    this.#typed.set(key, { value, problem });
    const { text } = this.#session.post;
    this.#apply(replaceSpan(text, { from: 0, to: text.length }, applyEdits(typing.post.text, edits)), true);
  }

  /** Ends the typing. */
  settle(): void {
    const key = this.#typing?.key;
    if (key === undefined) return;
    if (!this.problemOf(key)) this.#typed.delete(key);
    this.#typing = undefined;
    this.#render();
  }

  /** Makes one step in the undo history. Rejected entries go, since the edit may give their keys to other fields. */
  apply(edits: readonly Edit[]): void {
    this.settle();
    this.#typed.clear();
    this.#apply(edits, false);
  }

  #apply(edits: readonly Edit[], isTyping: boolean): void {
    this.#isApplying = true;
    try {
      this.#session.apply(edits, { isTyping });
    } finally {
      this.#isApplying = false;
    }
    if (edits.length === 0) this.#render();
  }
}
