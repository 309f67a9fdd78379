/** An attached element's view of a diagram. */
import type { ReactiveController } from 'lit';
import type { Change } from '../base/changes.ts';
import type { Diagram } from '../base/linked-diagrams.ts';
import type { PartsForCompanions } from '../base/parts.contract.ts';
import { nextTask } from '../../story/run/slices.ts';
import { storyLength } from '../../story/story.ts';
import type { Story } from '../../story/story.ts';

export class Source {
  /** As written in `for`; empty for the enclosing diagram. */
  readonly id: string;
  readonly element: Diagram;
  readonly parts: PartsForCompanions;
  /** Stops listening to the diagram. */
  readonly release: () => void;
  /** Whether the diagram has drawn its picture. */
  isPainted = false;
  #story: Story | null = null;
  #key = '';
  #stale = true;
  #lengthMs = 1;

  constructor(id: string, element: Diagram, changed: (change: Change) => void) {
    this.id = id;
    this.element = element;
    this.parts = (element as Diagram & { readonly engine: PartsForCompanions }).engine;
    const { changes, host, language } = this.parts.context;
    const tell = (change: Change): void => {
      this.#stale ||= change !== 'frame' && change !== 'events';
      changed(change);
    };
    const stop = changes.listen(tell);
    void host.firstFrame.then(async () => {
      // The first paint is a long task already.
      await nextTask();
      this.isPainted = true;
      changed('frame');
    });
    // A new language or colour scheme does not change the run; the diagram only re-renders.
    let { text } = language;
    let { scheme } = this.parts.view;
    const renders: ReactiveController = {
      hostUpdated: () => {
        if (text === language.text && scheme === this.parts.view.scheme) return;
        ({ text, scheme } = this.parts.view);
        tell('words');
      },
    };
    host.addController(renders);
    this.release = () => {
      stop();
      host.removeController(renders);
    };
  }

  /** False while the diagram is fetching something that its run needs. */
  get isReady(): boolean {
    const { session, context, savedRuns } = this.parts;
    return !savedRuns.loading && !session.concept.loadDependencies?.(context.settings.values);
  }

  /** The current branch. It is the same object until the run or the language changes. */
  get story(): Story {
    if (this.#story && !this.#stale) return this.#story;
    this.#stale = false;
    const { settings, language } = this.parts.context;
    const { concept, story, run } = this.parts.session;
    const { specs } = settings;
    const values = { ...run.recipe.settings };
    for (const name of ['names', 'until', ...Object.keys(concept.settings)])
      if (specs.get(name)?.change === 'view') values[name] = settings.get(name);
    const recipe = { ...run.recipe, settings: values, actions: run.actions };
    const key = JSON.stringify({ ...recipe, paces: undefined });
    if (this.#story && key === this.#key && this.#story.text === language.text) return this.#story;
    this.#key = key;
    this.#story = { ...story, recipe };
    this.#lengthMs = storyLength({ concept, recipe: { ...run.recipe, settings: values } });
    return this.#story;
  }

  /** Changes a setting for the reader. The diagram's checks keep judging the author's value. */
  write(name: string, value: unknown): void {
    this.parts.session.markup.writeForReader(name, value);
  }

  /** The playhead: the current time, or the target of a pending seek. */
  get nowMs(): number {
    return this.parts.session.playhead.destinationMs;
  }

  /** When a reader or a script first did something that is not part of the story, or Infinity. */
  get departureMs(): number {
    const { concept, run } = this.parts.session;
    // The branches that a reader picks in a script are part of its story.
    const first = concept.scripted ? undefined : run.timeline.commands.find(({ by }) => by !== 'scenario');
    return (first?.timeUs ?? Infinity) / 1000;
  }

  /** End of the time axis. Doubles when the run passes it, so that the axis does not move every frame. */
  get endMs(): number {
    const { playhead, run, figure } = this.parts.session;
    if (Number.isFinite(playhead.durationMs)) return Math.max(1, playhead.durationMs);
    let end = this.story && this.#lengthMs;
    const storyMs = figure.span?.endMs ?? Infinity;
    if (storyMs < Infinity) end = storyMs;
    while (end < Math.max(this.nowMs, run.endMs)) end *= 2;
    return end;
  }
}
