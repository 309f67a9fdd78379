/**
 * Takes the keyboard's focus from a reading step to its diagram, and back. Tab cannot do that, because the diagram comes
 * before all its steps, and each step on the way would become the current one.
 */
import { parentOf } from '../place/view.ts';
import { focusWithoutTabStop, followFocus, playButtonOf } from './focus.ts';

/** What the keys need from the tracker. */
export interface Reading {
  readonly current: Element | null;
  /** Resolves to the current step's diagram, once that shows the step. */
  showCurrent(): Promise<(Element & { readonly playing?: boolean }) | undefined>;
  /** Scrolls to a control of the diagram if it is out of sight, and keeps the current step. */
  showControl(control: Element): void;
}

/** Fields that take letters. */
const typed = 'textarea,select,[contenteditable],input:not([type=range],[type=radio],[type=checkbox])';

/** Matches a step's link to its diagram. */
export const linkSelector = (step: Element): string => `a[href="#${CSS.escape(step.getAttribute('data-ds-for')!)}"]`;

const isPress = (event: KeyboardEvent, key: string): boolean =>
  event.key === key && !(event.defaultPrevented || event.altKey || event.ctrlKey || event.metaKey);

/** Keeps a key from the page's own shortcuts, and from a dialog around the steps. */
function consume(event: Event): void {
  event.preventDefault();
  event.stopPropagation();
}

const isInside = (element: Element | undefined, step: Element): boolean =>
  element !== undefined && (element === step || isInside(parentOf(element), step));

/** Calls back when Tab leaves the diagram at either end. Only the browser knows its order, so each end gets a tab stop. */
function catchTab(figure: HTMLElement, signal: AbortSignal, onLeave: () => void): void {
  function createStop(): HTMLElement {
    const stop = figure.ownerDocument.createElement('span');
    stop.tabIndex = 0;
    // It takes no room, and the browser does not scroll to it.
    stop.style.cssText = 'position:fixed;top:0';
    stop.addEventListener('focus', onLeave);
    signal.addEventListener('abort', () => stop.remove());
    return stop;
  }
  const first = createStop();
  const last = createStop();

  // The scene may have changed since the last key.
  function placeStops(event: Event): void {
    const root = (event.composedPath() as Element[]).find(playButtonOf)?.shadowRoot;
    if (!root || root === first.parentNode) return;
    root.prepend(first);
    root.append(last);
  }
  figure.addEventListener('keydown', placeStops, { signal, capture: true });
}

export class StepKeys {
  readonly #figure: HTMLElement;
  readonly #reading: Reading;
  /** Lasts while the focus that came from a step is in the diagram. */
  #visit: AbortController | undefined;

  /** @param figure - The diagram, or the element that holds the scenes. */
  constructor(figure: Element, reading: Reading) {
    this.#figure = figure as HTMLElement;
    this.#reading = reading;
  }

  listen(steps: readonly Element[], signal: AbortSignal): void {
    for (const step of steps)
      step.addEventListener('keydown', (event) => this.#onStepKey(event as KeyboardEvent), { signal });
    signal.addEventListener('abort', () => this.#visit?.abort());
  }

  /** The key that pauses a diagram from inside does so from its steps too. */
  #onStepKey(event: KeyboardEvent): void {
    const focused = event.composedPath()[0] as HTMLElement;
    if (!isPress(event, 'k') || focused.matches(typed)) return;
    consume(event);
    void this.enter(focused, true);
  }

  /** Moves the focus from a step's control to the play button. */
  async enter(origin: HTMLElement, pauses = false): Promise<void> {
    const diagram = await this.#reading.showCurrent();
    const button = playButtonOf(diagram);
    // The reader may have moved on while the scene was loading.
    if (!button || !origin.matches(':focus')) return;

    this.#startVisit(origin);
    if (pauses && diagram!.playing) button.click();
    button.focus({ preventScroll: true });
  }

  #startVisit(origin: HTMLElement): void {
    this.#visit?.abort();
    const visit = (this.#visit = new AbortController());
    const { signal } = visit;
    const figure = this.#figure;
    const page = figure.ownerDocument;
    const goBack = (): boolean => this.#goBack(origin);

    followFocus(figure, signal, (control) => this.#reading.showControl(control));
    catchTab(figure, signal, goBack);
    // This is reached only if the diagram had no panel to close.
    figure.addEventListener('keydown', (event) => isPress(event, 'Escape') && goBack() && consume(event), { signal });
    page.addEventListener('focusin', () => figure.matches(':focus-within') || visit.abort(), { signal });
    page.addEventListener('pointerdown', () => visit.abort(), { signal, capture: true });
  }

  /** The reader may have scrolled to another step since. Returns false if the text is out of reach, in full screen. */
  #goBack(origin: HTMLElement): boolean {
    const step = this.#reading.current as HTMLElement;
    if (step.ownerDocument.fullscreenElement?.contains(step) === false) return false;

    const control = isInside(origin, step) ? origin : step.querySelector<HTMLElement>(linkSelector(step));
    control?.focus();
    if (!control?.matches(':focus')) focusWithoutTabStop(step);
    return true;
  }
}
