/** Shows one of several diagrams at a time: the one that the current step names. */
import { focusedIn, focusWithoutTabStop, playButtonOf } from '../base/input/focus.ts';
import { StepTracker } from '../base/input/step-tracker.ts';
import { watchWithin, widestMargin } from '../base/page/nearness.ts';
import { isInView } from '../base/place/view.ts';
// Import only the type, because the diagram code is large and `<ds-steps>` must work before it loads.
import type { Scene, sceneAttribute, SceneState } from '../base/page/scene.ts';

export const stateAttribute: typeof sceneAttribute = 'data-steps-scene';
export const holderAttribute = 'data-steps-scenes';
/** Marks the elements between the holder and a scene. Not every supported browser has `:has()`. */
export const wrapperAttribute = 'data-steps-wrapper';

export const stepSelector = '[data-ds-for]:not([data-ds])';
/** How long the previous scene may stay beside the new text while the next one loads, in ms. */
const swapTimeoutMs = 500;

const idOf = (step: Element): string => step.getAttribute('data-ds-for') ?? '';

/** The diagrams in `parent` that the steps name, by id. */
function diagramsIn(parent: Element, steps: readonly Element[]): Map<string, HTMLElement> {
  const ids = new Set(steps.map(idOf));
  const diagrams = new Map<string, HTMLElement>();
  for (const element of parent.querySelectorAll<HTMLElement>('[id]')) {
    const diagram = element.hasAttribute('data-ds') ? element.firstElementChild : element;
    if (ids.has(element.id) && !diagrams.has(element.id) && diagram?.localName.includes('-'))
      diagrams.set(element.id, diagram as HTMLElement);
  }
  return diagrams;
}

/** Wraps the leading diagrams in a common parent, which is the element that stays in view. */
function wrapLeadingDiagrams(host: Element, steps: readonly Element[]): void {
  const diagrams = [...diagramsIn(host, steps).values()];
  const children = [...host.children];
  const end = children.findIndex(
    (child) => steps.some((step) => child.contains(step)) || !diagrams.some((diagram) => child.contains(diagram)),
  );
  if (end < 2) return;
  const holder = host.ownerDocument.createElement('div');
  holder.append(...children.slice(0, end));
  host.prepend(holder);
}

/** Whether a scene that has not rendered yet shows a first picture, a still or fallback text. */
const hasPlaceholder = (scene: HTMLElement): boolean =>
  Boolean(scene.shadowRoot?.querySelector('.first-picture, .root')) ||
  [...scene.childNodes].some((node) => node.nodeName === 'IMG' || (node.nodeType === 3 && node.nodeValue?.trim()));

/** The focus that a click has left behind is not passed on, or Space would press a button instead of scrolling. */
const hasKeyboardFocus = (scene: Element): boolean =>
  scene.matches(':focus-within') && focusedIn(scene).matches(':focus-visible');

/** Undefined until a scene has started up. */
const shotsOf = (scene: Partial<Scene> | undefined) =>
  scene?.dormant === null ? scene.engine?.stage.shots : undefined;

export class Scenes {
  readonly #host: HTMLElement;
  #holder: Element | null = null;
  #tracker: StepTracker | null = null;
  #scenes = new Map<string, HTMLElement>();
  #steps: readonly Element[] = [];
  /** The scene that the reader sees, and the one before it, which may still be fading out. */
  #shown: HTMLElement | undefined;
  #previous: HTMLElement | undefined;
  /** The step that is shown, or about to be. */
  #step: Element | undefined;
  #request = 0;
  /** Resolves when that step is drawn and its scene is shown. */
  #showing: Promise<void> | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;
  readonly #observer = new MutationObserver(() => this.#refresh());
  #stopApproach: (() => void) | undefined;
  readonly #onHashChange = () => this.#followHash();

  constructor(host: HTMLElement) {
    this.#host = host;
  }

  connect(): void {
    this.#refresh();
    this.#observer.observe(this.#host, { childList: true, subtree: true, attributeFilter: ['id', 'data-ds-for'] });
    addEventListener('hashchange', this.#onHashChange);
    // By the next microtask, every `<ds-steps>` on the page has its final height.
    queueMicrotask(this.#onHashChange);
  }

  disconnect(): void {
    this.#observer.disconnect();
    removeEventListener('hashchange', this.#onHashChange);
    this.#release();
  }

  reveal(step: Element): void {
    this.#track()?.reveal(step);
  }

  #release(): void {
    this.#request += 1;
    clearTimeout(this.#timer);
    this.#stopApproach?.();
    this.#tracker?.track([]);
    this.#holder?.removeAttribute(holderAttribute);
    for (const wrapper of this.#host.querySelectorAll(`[${wrapperAttribute}]`))
      wrapper.removeAttribute(wrapperAttribute);
    for (const scene of this.#scenes.values()) {
      scene.removeAttribute(stateAttribute);
      scene.inert = false;
    }
    this.#holder = this.#tracker = null;
    this.#shown = this.#previous = this.#step = undefined;
    this.#scenes = new Map();
    this.#steps = [];
  }

  #refresh(): void {
    const inside = [...this.#host.querySelectorAll(stepSelector)];
    wrapLeadingDiagrams(this.#host, inside);
    const holder = this.#host.firstElementChild;
    const scenes = holder && diagramsIn(holder, inside);
    if (!holder || !scenes || scenes.size < 2) return this.#release();
    const all = (this.#host.getRootNode() as ParentNode).querySelectorAll(stepSelector);
    const steps = [...all].filter((step) => scenes.has(idOf(step)));
    const isSame = (a: readonly unknown[], b: readonly unknown[]): boolean =>
      a.length === b.length && a.every((each, at) => each === b[at]);
    if (holder !== this.#holder || !isSame([...scenes].flat(), [...this.#scenes].flat())) {
      this.#release();
      this.#holder = holder;
      this.#scenes = scenes;
      holder.setAttribute(holderAttribute, '');
      for (const scene of scenes.values())
        for (let at = scene.parentElement; at && at !== holder; at = at.parentElement)
          at.setAttribute(wrapperAttribute, '');
      this.#arrange();
    }
    if (isSame(steps, this.#steps)) return;
    this.#steps = steps;
    if (this.#tracker) return this.#tracker.track(steps);
    this.#shown = this.#sceneOf(steps[0]);
    this.#arrange();
    this.#stopApproach?.();
    this.#stopApproach = watchWithin(this.#host, widestMargin, (isNear) => this.#follow(isNear));
  }

  #follow(isNear: boolean): void {
    if (this.#tracker) this.#tracker.isResting = !isNear && this.#steps.every((step) => this.#host.contains(step));
    else if (isNear) this.#track();
  }

  /** Tracking measures the steps and loads the scene, so it waits until the element is near. */
  #track(): StepTracker | null {
    if (this.#tracker || !this.#holder) return this.#tracker;
    const tracker = (this.#tracker = new StepTracker(
      this.#holder,
      (step, asked) => this.#show(step, asked),
      () => this.#usableScene(),
    ));
    tracker.track(this.#steps);
    this.#shown = undefined;
    this.#show(tracker.current ?? this.#steps[0]!, false);
    return tracker;
  }

  /** The current step's scene, once it is shown with its controls. On a slow device, they come long before its picture. */
  async #usableScene(): Promise<HTMLElement | undefined> {
    if (this.#shown !== this.#sceneOf(this.#step) || !playButtonOf(this.#shown)) await this.#showing;
    return this.#shown;
  }

  /** A link or permalink to a scene leads to its first step, because the scene itself may be hidden. */
  #followHash(): void {
    const { hash } = this.#host.ownerDocument.location;
    const step = this.#steps.find(
      (each) => hash === `#${encodeURI(idOf(each))}` || hash.startsWith(`#ds-${encodeURIComponent(idOf(each))}=`),
    );
    if (step && this.#track() && this.#sceneOf(step) !== this.#sceneOf(this.#step)) this.reveal(step);
  }

  #sceneOf(step: Element | undefined): HTMLElement | undefined {
    return step && this.#scenes.get(idOf(step));
  }

  #show(step: Element, asked: boolean): void {
    if (step === this.#step && !asked) return;
    const request = ++this.#request;
    const scene = this.#sceneOf(step)!;
    const swap = (): void => {
      if (request !== this.#request || scene === this.#shown) return;
      this.#previous = this.#shown;
      this.#shown = scene;
      this.#arrange();
      shotsOf(scene)?.continueFrom(shotsOf(this.#previous)?.cast ?? null);
    };
    this.#step = step;
    if (!this.#shown || !isInView(this.#holder!)) this.#shown = scene;
    this.#arrange();
    clearTimeout(this.#timer);
    const swapToPlaceholder = (): void => {
      if (hasPlaceholder(scene)) swap();
      else this.#timer = setTimeout(swapToPlaceholder, swapTimeoutMs);
    };
    if (scene !== this.#shown) this.#timer = setTimeout(swapToPlaceholder, swapTimeoutMs);
    this.#showing = this.#drive(scene, step, asked, request).then(() => {
      swap();
      if (this.#holder?.matches(':focus')) this.#passFocus();
    });
  }

  async #drive(scene: HTMLElement, step: Element, asked: boolean, request: number): Promise<void> {
    // A running scene follows at once, because a control in the step may be about to act on it.
    if (!shotsOf(scene)) {
      await customElements.whenDefined(scene.localName);
      await (scene as Partial<Scene>).dormant;
    }
    if (request === this.#request) await (scene as Partial<Scene>).engine?.showStep(step, asked);
  }

  /** The scenes before and after the current one, in reading order. */
  #neighbours(): readonly (HTMLElement | undefined)[] {
    const order = this.#steps.map((step) => this.#sceneOf(step));
    const at = this.#steps.indexOf(this.#step!);
    const isOther = (scene: HTMLElement | undefined): boolean => scene !== order[at];
    return [order.slice(0, at).reverse().find(isOther), order.slice(at).find(isOther)];
  }

  #arrange(): void {
    const wanted = this.#sceneOf(this.#step) ?? this.#shown;
    const near = this.#step ? [...this.#neighbours(), this.#previous] : [];
    const focused = [...this.#scenes.values()].find(hasKeyboardFocus);
    for (const scene of this.#scenes.values()) {
      let state: SceneState = near.includes(scene) ? 'near' : 'far';
      if (scene === wanted) state = scene === this.#shown ? 'current' : 'entering';
      else if (scene === this.#shown) state = 'leaving';
      if (scene.getAttribute(stateAttribute) !== state) scene.setAttribute(stateAttribute, state);
      // A leaving scene keeps the focus until the next one can take it.
      scene.inert = state !== 'current' && !(state === 'leaving' && scene === focused);
    }
    if (focused?.inert) this.#passFocus();
  }

  /** The holder keeps the focus for a scene that has no controls yet. */
  #passFocus(): void {
    playButtonOf(this.#shown)?.focus({ preventScroll: true });
    if (!this.#shown?.matches(':focus-within')) focusWithoutTabStop(this.#holder as HTMLElement);
  }
}
