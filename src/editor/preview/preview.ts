/** Shows a post in an isolated frame, with a line below it that says where the picture differs from the text. */
import { chooseView, chosenView } from '../../elements/base/page/view-choice.ts';
import type { Post } from '../post/post.ts';
import { Channel } from './channel.ts';
import type { FrameOptions } from './channel.ts';
import type { Commands } from './frame/commands.ts';
import type { FigureState } from './frame/playback.ts';
import { headOf } from './head.ts';
import type { Head } from './head.ts';
import { Notice } from './notice.ts';

/** Whether one text is an edit of the other, and not something else that was pasted over it. */
function isEditOf(before: string, after: string): boolean {
  const most = Math.min(before.length, after.length);
  let head = 0;
  let tail = 0;
  while (head < most && before[head] === after[head]) head++;
  while (head + tail < most && before.at(-1 - tail) === after.at(-1 - tail)) tail++;
  return head + tail > most / 2;
}

/** The longest time between two edits that still counts as continuous typing, in ms. */
const typingGapMs = 300;

export class Preview extends Channel {
  /** Takes the place of what the posts say. */
  head: Head | undefined;
  readonly #notice: Notice;
  #latest: Post | undefined;
  #shown: Post | undefined;
  #isDue = false;
  #startsOver = false;
  #mayHold = true;
  #editedAt = -Infinity;
  #updateMs = 0;
  #notBefore = 0;
  #updating: Promise<void> | undefined;

  constructor(host: HTMLElement, options: FrameOptions = {}) {
    super(host, options);
    this.frame.title = 'Preview';
    host.classList.add('preview-host');
    this.#notice = new Notice(host, () => {
      this.#mayHold = false;
      this.frame.focus();
      void this.#update();
    });
    this.#shareView();
  }

  /** Resolves to the post in the picture once that is drawn. While the text is half-typed, it is an earlier one. */
  async shown(): Promise<Post | undefined> {
    await this.#updating;
    return this.#shown;
  }

  /** Resolves once the figures in view show this post or a later one, or the notice says why they do not. */
  show(post: Post): Promise<void> {
    this.#mayHold &&= isEditOf(this.#latest?.text ?? '', post.text);
    this.#latest = post;
    // The frame may share the page's thread. If it cannot keep up with the keys, it waits for a pause.
    const now = performance.now();
    const gapMs = Math.min(typingGapMs, 3 * this.#updateMs);
    this.#notBefore = now - this.#editedAt < gapMs ? now + gapMs : 0;
    this.#editedAt = now;
    return this.#update();
  }

  /** Starts the latest post over, as a reload would. */
  reset(): Promise<void> {
    this.#startsOver = true;
    this.#mayHold = false;
    return this.#update();
  }

  /** Runs a command of `frame/commands.ts`, after the latest post has been shown. */
  override async call<Name extends keyof Commands>(
    name: Name,
    ...args: Parameters<Commands[Name]>
  ): Promise<Awaited<ReturnType<Commands[Name]>>> {
    await this.#updating;
    return super.call(name, ...args);
  }

  /** Pauses a figure at a time. */
  seek(figure: number, ms: number): Promise<void> {
    return this.call('seek', figure, ms);
  }

  /** Scrolls to a figure, unless it is in view. */
  reveal(figure: number): Promise<void> {
    return this.call('reveal', figure);
  }

  state(figure: number): Promise<FigureState> {
    return this.call('state', figure);
  }

  /** With null, the preview follows the system. */
  setTheme(theme: 'light' | 'dark' | null): Promise<void> {
    return super.call('setTheme', theme);
  }

  /** A sandboxed frame has no storage, so the page holds the reader's choice of view, and hears what the figures draw. */
  #shareView(): void {
    const passOn = (): void => {
      const view = chosenView(document);
      // The notice already tells the reader if the frame does not answer.
      if (view) super.call('setView', view).catch(() => undefined);
    };
    passOn();
    addEventListener('ds-view', passOn);
    this.on('view', (view) => chooseView(document, view));
    this.on('ready', (detail) => document.dispatchEvent(new CustomEvent('ds-ready', { detail })));
  }

  /** One update runs at a time. Of the posts that arrive meanwhile, only the last is shown. */
  #update(): Promise<void> {
    this.#isDue = true;
    return (this.#updating ??= Promise.resolve().then(async () => {
      while (this.#isDue && this.#latest) {
        const now = performance.now();
        if (now < this.#notBefore) await new Promise((resolve) => setTimeout(resolve, this.#notBefore - now));
        else {
          await this.#send(this.#latest).catch((error: Error) => this.#notice.fail(error.message));
          this.#updateMs = performance.now() - now;
        }
      }
      this.#updating = undefined;
    }));
  }

  async #send(post: Post): Promise<void> {
    const startsOver = this.#startsOver;
    const mayHold = this.#mayHold && !!this.#shown?.figures.length;
    this.#isDue = false;
    this.#startsOver = false;
    this.#mayHold = true;
    // A text that was not read at all has no HTML, and a problem says why.
    if (mayHold && post.isIncomplete && post.html !== '' && !this.#shown!.isIncomplete)
      return this.#notice.hold('markup');
    const tags = post.figures.map(({ tag }) => tag);
    const head = this.head ?? headOf(post);
    const result = await super.call('show', { html: post.html, head, tags, startsOver, mayHold });
    if (!result) return this.#notice.hold('description');
    this.#shown = post;
    this.#notice.describe(post, result.leftOut);
  }
}
