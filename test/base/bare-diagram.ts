/** A diagram's session without its stage and controls, so that Node can run it. A parsed tree stands in for the page. */
import type { ReactiveController } from 'lit';
import { parseTree } from '../../src/document/source/elements.ts';
import type { SourceElement } from '../../src/document/source/elements.ts';
import { Changes } from '../../src/elements/base/changes.ts';
import type { DiagramContext } from '../../src/elements/base/context.ts';
import { ChildrenReader } from '../../src/elements/base/input/children-reader.ts';
import { liveWording } from '../../src/elements/base/live-wording.ts';
import { Ticker } from '../../src/elements/base/page/frame-loop.ts';
import { Session } from '../../src/elements/base/playback/session.ts';
import { attributeOf } from '../../src/models/kernel/settings.ts';
import type { Concept } from '../../src/story/concept.ts';
import { commonWords } from '../../src/languages/en/base.ts';
import { nextTask } from '../../src/story/run/slices.ts';
import type { WrittenSettings } from '../../src/story/settings/settings.ts';
import { readSettings, specsOf } from '../../src/story/settings/specs.ts';
import { addDefaults, translator } from '../../src/story/text/strings.ts';
import type { Translate } from '../../src/story/text/strings.ts';
import { loadWording } from '../../src/story/wording/load.ts';
import { HandFrames } from './frames.ts';

const ignore = (): void => undefined;

class IdleObserver {
  observe = ignore;
  disconnect = ignore;
}

/** Call in a suite that makes bare diagrams. Node has no observers, and other files in the process must not find any. */
export function useIdleObservers(): void {
  const missing = ['IntersectionObserver', 'MutationObserver'].filter((name) => !(name in globalThis));
  before(() => missing.forEach((name) => Reflect.set(globalThis, name, IdleObserver)));
  after(() => missing.forEach((name) => Reflect.deleteProperty(globalThis, name)));
}

export class BareDiagram<Config extends object, State> {
  readonly session: Session<Config, State>;
  readonly context: DiagramContext;
  /** Its clock, which only a test advances. */
  readonly frames = new HandFrames();
  /** The types of the events that it has fired. */
  readonly fired: string[] = [];
  readonly #element: SourceElement;
  readonly #written: WrittenSettings;
  readonly #children: ChildrenReader<Config, State>;
  readonly #controllers: ReactiveController[] = [];
  readonly #problems = new Set<string>();

  /** @param html - Contains the element of this concept. */
  constructor(concept: Concept<Config, State>, html: string, preferences = { reduced: false }) {
    addDefaults('en', { ...commonWords, ...concept.strings });
    this.#element = parseTree(html, []).querySelector(`ds-${concept.slug}`)!;
    this.#written = readSettings(specsOf(concept), (name) => this.#element.getAttribute(name));
    const context = (this.context = this.#contextFor(concept, preferences));
    this.session = new Session(concept, context, this.#written);
    this.#children = new ChildrenReader(context, this.session, this.#written);
    this.#controllers.push(this.#children, this.session.markup, this.session.figure);
    for (const controller of this.#controllers) controller.hostConnected?.();
  }

  /** Has only what a session uses. */
  #contextFor(concept: Concept<Config, State>, preferences: object): DiagramContext {
    const settings = () => this.session.settings;
    const wording = liveWording(concept, () => settings().values, ignore);
    let text: Translate = translator('en');
    const matches = this.#element.matches.bind(this.#element);
    const context = {
      host: Object.assign(this.#element, {
        isConnected: true,
        ownerDocument: { readyState: 'complete' },
        addController: (controller: ReactiveController) => this.#controllers.push(controller),
        dispatchEvent: ({ type }: Event) => this.fired.push(type) > 0,
        matches: (selector: string) => selector !== ':focus-within' && matches(selector),
        requestUpdate: ignore,
        setAttribute: ignore,
        toggleAttribute: ignore,
      }),
      get settings() {
        return settings();
      },
      ticker: new Ticker(this.frames),
      preferences,
      language: {
        get text() {
          if (text.wording !== wording()) text = translator('en', wording());
          return text;
        },
      },
      problems: {
        report: (key: string) => this.#problems.add(key),
        clear: (key: string) => this.#problems.delete(key),
      },
      announcer: { add: ignore, refuse: ignore, milestone: ignore },
      changes: new Changes(),
    };
    return context as unknown as DiagramContext;
  }

  /** Writes other markup into the running diagram, as the editor does. */
  edit(html: string): void {
    const element = this.#element;
    const wanted = parseTree(html, []).querySelector(element.localName)!;
    this.session.edit(() => {
      for (const [name, spec] of this.#written.specs) {
        const attributes = [attributeOf(name, spec)].concat(spec.alias ?? []);
        if (attributes.every((each) => wanted.getAttribute(each) === element.getAttribute(each))) continue;
        this.#written.readAttribute(name, (each) => wanted.getAttribute(each));
        this.session.markup.noteWrite(name, true);
      }
      element.attributes.splice(0, Infinity, ...wanted.attributes);
      element.childNodes.length = 0;
      while (wanted.childNodes[0]) element.append(wanted.childNodes[0]);
      this.#children.read();
    });
  }

  /** Resolves once the run has its code, its final times, its captions and its switch. */
  async settled(): Promise<void> {
    const { concept, settings, figure, playhead, rest } = this.session;
    await concept.loadDependencies?.(settings.values);
    await loadWording(settings.values, (load) => load());
    do {
      await nextTask();
      for (const controller of this.#controllers) controller.hostUpdate?.();
    } while (figure.isPreparing || rest.search || playhead.seeking.underway);
  }

  /** Moves the switch to its next position, if there is one. */
  async moveSwitch(): Promise<void> {
    const control = this.session.figure.switch;
    await control?.choose((control.position + 1) % (control.labels?.length ?? 2));
  }

  /** What the stage, the controls and the page can learn from the session, once it has settled. */
  async observe() {
    await this.settled();
    const { session } = this;
    const { run, settings, clock, playhead, figure, narration } = session;
    return {
      settings: settings.values,
      mode: settings.mode,
      recipe: run.recipe,
      actions: run.actions,
      timeMs: run.nowMs,
      durationMs: playhead.durationMs,
      pace: run.pace,
      playing: clock.playing,
      halted: session.halted,
      restored: session.restored,
      varied: session.varied,
      selection: session.selection.current,
      readouts: session.readouts,
      notes: narration.notes,
      caption: narration.caption?.text,
      switch: figure.switch && [figure.switch.label, figure.switch.labels, figure.switch.position],
      problems: [...this.#problems].sort(),
    };
  }
}
