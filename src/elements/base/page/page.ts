/** Services shared by a page's diagrams: the frame loop, the 3D renderer, a limit on distant drawings, and one listener for command buttons. */
import type { FrameClock, Renderer } from '../../../scene/painter.ts';
import { isDiagram } from '../../../story/markup/find-diagram.ts';
import { nextTask } from '../../../story/run/slices.ts';
import { diagramWithId } from './find-diagram.ts';
import { Ticker } from './frame-loop.ts';
import type { FrameSource } from './frame-loop.ts';
import { chosenView } from './view-choice.ts';

function send(target: Element | null, command: string, source: Element | undefined): void {
  target?.dispatchEvent(Object.assign(new Event('command', { cancelable: true }), { command, source }));
}

/** Delivers the commands that the browser does not. One listener per page, removed with the last diagram. */
class CommandButtons {
  readonly #document: Document;
  #users = 0;
  readonly #onClick = (event: MouseEvent) => this.#press(event);
  /** Browsers send a command to the first element with the id, which may be a heading, a wrapper or in another post. */
  readonly #onCommand = (event: Event): void => {
    const { command, source, target } = event as Event & { command?: string; source?: Element; target: Element };
    const diagram = diagramWithId(source?.getAttribute('commandfor') === target.id ? source : target, target.id);
    if (!command?.startsWith('--') || !diagram || diagram === target) return;
    if (isDiagram(target)) event.stopPropagation();
    send(diagram, command, source);
  };

  constructor(document: Document) {
    this.#document = document;
  }

  acquire(): void {
    if (this.#users++ > 0) return;
    if (CommandButtons.native) this.#document.addEventListener('command', this.#onCommand, true);
    else this.#document.addEventListener('click', this.#onClick);
  }

  release(): void {
    if (--this.#users > 0) return;
    this.#document.removeEventListener('command', this.#onCommand, true);
    this.#document.removeEventListener('click', this.#onClick);
  }

  /** Whether the browser supports invoker commands natively. */
  static get native(): boolean {
    return 'commandForElement' in HTMLButtonElement.prototype;
  }

  #press(event: MouseEvent): void {
    if (event.defaultPrevented || !(event.target instanceof Element)) return;
    const button = event.target.closest<HTMLButtonElement>('button[commandfor][command]');
    const command = button?.getAttribute('command');
    if (!button || button.disabled || !command?.startsWith('--')) return;
    send(diagramWithId(button, button.getAttribute('commandfor') ?? ''), command, button);
  }
}

/** A page with at most this many diagrams keeps all their drawings, so that a screenshot of a whole post shows them. */
const mostInPost = 12;

/**
 * Where the browser cannot tell that a diagram is near, as in a scrolling box or on a slide, one that has just left the screen
 * counts as far away. So this many keep their drawing on a longer page too.
 */
const mostDistantDrawings = 3;

export class Page {
  readonly ticker: Ticker;
  readonly buttons: CommandButtons;
  readonly #document: Document;
  readonly #load: (clock: FrameClock) => Promise<Renderer>;
  readonly #objection: () => string | null;
  /** What releases each distant diagram's drawing, from the one that left first. */
  readonly #distant = new Set<() => void>();
  #renderer: Promise<Renderer> | null = null;
  #objects: Promise<string | null> | undefined;

  /** @param objection - Returns a reason to avoid 3D on this machine, or null. */
  constructor(
    document: Document,
    load: (clock: FrameClock) => Promise<Renderer>,
    frames?: FrameSource,
    objection: () => string | null = () => null,
  ) {
    this.ticker = new Ticker(frames);
    this.buttons = new CommandButtons(document);
    this.#document = document;
    this.#load = load;
    this.#objection = objection;
  }

  /** Records whether a diagram holds a drawing while it is far away, and releases the oldest beyond the limit. */
  trackDrawing(release: () => void, isDistant: boolean): void {
    if (isDistant === this.#distant.has(release)) return;
    this.#distant[isDistant ? 'add' : 'delete'](release);
    if (this.#distant.size <= mostDistantDrawings) return;

    // The count misses diagrams in shadow roots, so a post has a limit too.
    const most = this.#diagramCount > mostInPost ? mostDistantDrawings : mostInPost;
    for (const oldest of this.#distant) {
      if (this.#distant.size <= most) return;
      this.#distant.delete(oldest);
      oldest();
    }
  }

  /** It includes the diagrams that have not started. */
  get #diagramCount(): number {
    return [...this.#document.querySelectorAll('*')].filter(isDiagram).length;
  }

  /**
   * The shared 3D renderer, loaded on first use. Calling again after a failure retries.
   *
   * @param insists - Whether the author set view="3d" explicitly, which overrides the fallback heuristics.
   */
  async renderer(insists = true): Promise<Renderer> {
    // The probe creates a WebGL context, which would make the first render a long task.
    const objection = insists ? null : await (this.#objects ??= nextTask().then(this.#objection));
    const isOverruled = objection === 'slow' && chosenView(this.#document) === '3d';
    if (objection !== null && !isOverruled) throw new Error(objection);
    this.#renderer ??= this.#load(this.ticker).catch((error: unknown) => {
      this.#renderer = null;
      throw error;
    });
    return this.#renderer;
  }
}
