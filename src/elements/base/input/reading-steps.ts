/** Connects a diagram to its reading steps: the elements of the page with `data-ds-for="id"`. Without script they are plain prose. */
import type { ReactiveController } from 'lit';
import type { Action } from '../../../models/kernel/model.ts';
import { answerSelector, mostSteps, parseStep, wordsIn } from '../../../story/markup/parse-step.ts';
import type { Session } from '../playback/session.ts';
import type { StepDriver } from '../playback/step-driver.ts';
import { idOfDiagram, meansAnother } from '../page/find-diagram.ts';
import { loadPart } from '../page/load-part.ts';
import { sceneAttribute } from '../page/scene.ts';
import { isAhead, onArrival } from './step-arrival.ts';
import type { StepTracker } from './step-tracker.ts';

/** The part of the session that the steps drive. */
type StepTarget = Pick<Session<object, unknown>, 'useSteps'> & {
  readonly stepDriver: Pick<StepDriver, 'goTo' | 'isAhead' | 'arrive'>;
};

/** The pointing words of the steps, once their code has loaded. */
interface Words {
  release(): void;
  dispose(): void;
}

/** A slider's change. */
export interface Variation {
  /** Called before the slider's first change in a step. Returns a function that undoes them all. */
  remember(): () => void;
  /** Restarts the run with the new value, at a given time. */
  apply(timeMs: number): void;
  /** `view` leaves the run alone, `result` jumps to where the step rests, and `story` plays the step. */
  readonly shows: 'view' | 'result' | 'story';
}

/** The sliders and buttons in the steps, once their code has loaded. */
export interface Controls {
  /** Called before a step is shown. Returns false to leave the run as it is. */
  moveTo(step: Element, asked: boolean): boolean;
  /** Undoes what the reader did in the current step, and removes its notice. */
  undo(): void;
  /** Called when the steps have changed. */
  readAnswers(): void;
  vary(step: Element, slider: HTMLElement, variation: Variation): void;
  /** @param isImmediate - Acts at the current time, even if the step or the previous turn is still playing. */
  press(button: HTMLElement, commands: readonly Action[], isImmediate: boolean, onRefused: () => void): void;
}

/** What the steps need from the rest of the diagram. */
interface Requests {
  /** Closes the inspector and any sheet, which belong to the moment that the reader is leaving. */
  closePanels(): void;
  /** Announces what the picture shows once this step has played. */
  report(step: Element): void;
  loadWords(): Promise<(steps: readonly Element[]) => Words>;
  loadControls(): Promise<() => Controls>;
  loadTempo(): Promise<() => object>;
}

const controlSelector = `ds-slider,[data-ds=slider],button[command],${answerSelector}`;

export class ReadingSteps implements ReactiveController {
  controls: Controls | null = null;
  readonly #diagram: HTMLElement;
  readonly #session: StepTarget;
  readonly #requests: Requests;
  #words: Words | null = null;
  #hasWords = false;
  #tempo: object | null = null;
  #id = '';
  #steps: readonly Element[] = [];
  #tracker: StepTracker | null = null;
  #current: Element | null = null;
  readonly #onLoaded = () => this.refresh();

  constructor(diagram: HTMLElement, session: StepTarget, requests: Requests) {
    this.#requests = requests;
    this.#diagram = diagram;
    this.#session = session;
  }

  get all(): readonly Element[] {
    return this.#steps;
  }

  /** The step that the diagram shows. */
  get current(): Element | null {
    return this.#current;
  }

  /** The step that contains a control. A challenge handles its own. */
  stepOf(control: Element): Element | undefined {
    return control.closest('ds-challenge') ? undefined : this.#steps.find((step) => step.contains(control));
  }

  async loadControls(): Promise<Controls> {
    const create = await this.#requests.loadControls();
    return (this.controls ??= create());
  }

  hostConnected(): void {
    this.start();
  }

  hostDisconnected(): void {
    this.#diagram.ownerDocument.removeEventListener('DOMContentLoaded', this.#onLoaded);
    this.controls?.undo();
    this.#tracker?.track([]);
    this.#tracker = null;
    this.#words?.dispose();
    this.#words = null;
    this.#hasWords = false;
    this.#steps = [];
    this.#current = null;
    this.#id = '';
  }

  /** Finds the diagram's steps once the page has been parsed. */
  start(): void {
    this.hostDisconnected();
    this.#id = idOfDiagram(this.#diagram);
    const page = this.#diagram.ownerDocument;
    if (page.readyState === 'loading') page.addEventListener('DOMContentLoaded', this.#onLoaded);
    else this.refresh();
  }

  /** Rescans the page, since steps may have been added. */
  refresh(): void {
    if (!this.#id) return;
    const selector = `[data-ds-for="${CSS.escape(this.#id)}"]:not([data-ds])`;
    const roots = new Set([this.#diagram.getRootNode() as ParentNode, this.#diagram.ownerDocument]);
    const found = [...roots]
      .flatMap((root) => [...root.querySelectorAll(selector)])
      .filter((step) => !meansAnother(step, this.#diagram))
      .slice(0, mostSteps);
    if (found.length !== this.#steps.length || found.some((step, index) => step !== this.#steps[index])) {
      this.#steps = found;
      this.#words?.dispose();
      this.#words = null;
      const steps = found.map((step) =>
        parseStep({ localName: step.localName, attributes: step.attributes, ...wordsIn(step) }),
      );
      this.#hasWords = steps.some(({ points }) => points);
      this.#session.useSteps(steps);
      this.#tracker?.track(found);
      this.controls?.readAnswers();
      // After a failure, the first use retries.
      if (found.some((step) => [...step.querySelectorAll(controlSelector)].some((each) => this.stepOf(each))))
        this.loadControls().catch(() => undefined);
    }
    // After a failure, the next refresh retries.
    if (this.#needsTracker) this.#loadTracker().catch(() => undefined);
    if (this.#hasWords && !this.#words) this.#loadWords().catch(() => undefined);
    if (this.#steps.length > 0 && !this.#tempo) this.#loadTempo().catch(() => undefined);
  }

  async #loadTempo(): Promise<void> {
    const create = await this.#requests.loadTempo();
    this.#tempo ??= create();
  }

  async #loadWords(): Promise<void> {
    const create = await this.#requests.loadWords();
    if (this.#hasWords) this.#words ??= create(this.#steps);
  }

  /** For a scene, `<ds-steps>` tracks the steps of all its scenes. */
  get #needsTracker(): boolean {
    return !this.#tracker && this.#steps.length > 0 && !this.#diagram.hasAttribute(sceneAttribute);
  }

  async #loadTracker(): Promise<void> {
    const { StepTracker } = await loadPart(() => import('./step-tracker.ts'));
    if (!this.#needsTracker) return;
    this.#tracker = new StepTracker(this.#diagram, (step, asked) => this.goTo(step, asked));
    this.#tracker.track(this.#steps);
  }

  /** @param asked - Whether the reader clicked the step's link. */
  goTo(step: Element, asked: boolean): void {
    if (!this.#steps.includes(step)) this.refresh();
    if (this.controls?.moveTo(step, asked) === false) return;
    if (this.#current) this.#requests.closePanels();
    this.#current = step;
    const { stepDriver } = this.#session;
    stepDriver.isAhead = isAhead(step);
    onArrival(step, () => step === this.#current && stepDriver.arrive());
    stepDriver.goTo(this.#steps.indexOf(step), asked);
    this.#words?.release();
    if (asked) this.report(step);
  }

  /** Announces the result of a step that the reader replayed or varied. */
  report(step: Element): void {
    this.#requests.report(step);
  }
}
