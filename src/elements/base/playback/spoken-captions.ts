/**
 * Announces captions. An author's and a figure's are announced whenever the run plays into them. An introduction's are
 * announced only while the focus is in the diagram, because it plays unasked and would talk over the page's text.
 */
import type { ReactiveController } from 'lit';
import type { DiagramContext } from '../context.ts';
import type { AnySessionState } from './session.contract.ts';
import { wholeOf } from '../../../story/text/status.ts';

export class SpokenCaptions implements ReactiveController {
  readonly #context: DiagramContext;
  readonly #session: AnySessionState;
  #spoken: string | undefined;
  #news: string | undefined;
  /** Whether the run has moved since the last render. A reader who only tabs through the diagram hears no caption. */
  #hasMoved = false;

  constructor(context: DiagramContext, session: AnySessionState) {
    this.#context = context;
    this.#session = session;
    context.changes.listen((change) => {
      this.#hasMoved ||= change !== 'view' && change !== 'words';
      // Both positions of a switch may lead to the same caption, and silence would not tell the reader that.
      if (change === 'restart' && this.#hasFocus) this.#spoken = undefined;
    });
  }

  get #hasFocus(): boolean {
    return this.#context.host.matches(':focus-within');
  }

  /** Whether the reader is hearing the captions of a story that they have not changed. */
  get tellStory(): boolean {
    const { figure, touched, nowMs } = this.#session;
    if (touched) return false;
    return figure.isFigure ? figure.beats.length > 1 : nowMs <= (figure.span?.endMs ?? -1) && this.#hasFocus;
  }

  /** Called when the run has played or stepped on. */
  advanced(): void {
    const { children, narration, figure } = this.#session;
    if (children.notes.length === 0 && !figure.isFigure) return;
    const { caption } = narration;
    if (figure.isFigure || !caption?.builtIn) this.#say(caption?.text);
    else if (!this.#hasFocus) this.#spoken = undefined;
  }

  /** With the focus, a story's caption is announced as it is rendered, so also after a jump. */
  hostUpdate(): void {
    if (!this.#hasMoved) return;
    const { figure, clock, narration } = this.#session;
    if (this.#hasFocus && figure.span) {
      // The live region also shows the response to the reader's action, which a caption would take off the screen.
      if (clock.underway || figure.isPreparing || this.#context.announcer.look) return;
      this.#say(narration.caption?.text ?? this.#status);
    }
    this.#hasMoved = false;
  }

  /** A step of `fault` has no caption. Its status sentence is said once for each piece of news, and at the ending. */
  get #status(): string | undefined {
    const { scenario, touched, narration, clock } = this.#session;
    const status = scenario?.fault && !touched && narration.status;
    if (!status) return undefined;

    const isNews = status.news !== this.#news || clock.isAtEnding;
    this.#news = status.news;
    return isNews ? wholeOf(status) : this.#spoken;
  }

  #say(text: string | undefined): void {
    if (text && text !== this.#spoken) this.#context.announcer.add(text, false);
    this.#spoken = text;
  }
}
