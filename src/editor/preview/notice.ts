/** The line below a preview. It is outside the frame, where the post's styles cannot hide or change it. */
import { setText } from '../../preview/dom.ts';
import { excerpt } from '../../models/kernel/grammar.ts';
import type { Post } from '../post/post.ts';
import { listed } from '../share/form.ts';

const reasons = {
  markup: 'A tag or quote is not closed.',
  description: 'A line cannot be read.',
};

export class Notice {
  readonly #box = Object.assign(document.createElement('div'), { className: 'preview-notice' });
  readonly #text = document.createElement('p');
  readonly #button = Object.assign(document.createElement('button'), { textContent: 'Show anyway', hidden: true });

  constructor(host: HTMLElement, showAnyway: () => void) {
    this.#text.setAttribute('role', 'status');
    this.#button.addEventListener('click', showAnyway);
    this.#box.append(this.#text, this.#button);
    host.append(this.#box);
    this.#say('loading', 'Loading the preview…');
  }

  describe({ text, figures, problems }: Post, leftOut: readonly string[]): void {
    if (text.trim() === '')
      return this.#say(
        'empty',
        'Paste a figure’s HTML or a Mermaid chart, or type a flow such as users > api > database.',
      );
    const list = listed(leftOut.map((each) => excerpt(each)));
    const why = figures.length === 0 && problems[0] ? problems[0].text.replace(/[^.?]$/, '$&.') : '';
    this.#say('left-out', `${why} ${list && `Left out here, but kept in the text: ${list}.`}`.trim());
  }

  hold(reason: keyof typeof reasons): void {
    this.#say('held', `${reasons[reason]} This is the last good picture.`);
  }

  fail(message: string): void {
    this.#say('failed', message);
  }

  #say(kind: 'loading' | 'empty' | 'left-out' | 'held' | 'failed', text: string): void {
    this.#box.dataset['kind'] = kind;
    this.#button.hidden = kind !== 'held';
    setText(this.#text, text);
  }
}
