/** An element that operates on the diagrams named in `for`, or on its enclosing diagram. */
import { excerpt } from '../../models/kernel/grammar.ts';
import { attachedWords } from '../../languages/en/attached.ts';
import type { Change } from '../base/changes.ts';
import { reportMissingControls, reportModelError } from '../../story/checks/report-bad-input.ts';
import { isReadersRun } from '../base/playback/authored.ts';
import { Companion } from '../base/companion.ts';
import { LinkedDiagrams } from '../base/linked-diagrams.ts';
import { loadPart } from '../base/page/load-part.ts';
import { retryLater } from '../base/page/retry-chance.ts';
import { BadAttribute } from '../../story/checks/bad-attribute.ts';
import { addDefaults } from '../../story/text/strings.ts';
import type { Phrase, Wording } from '../../story/text/strings.ts';
import { stripSpan } from '../../story/figure/span.ts';
import { chosenReadouts } from '../../story/figure/readouts.ts';
import type { Enclosing } from '../../story/plot/poster.ts';
import { diagramOf } from '../../story/markup/find-diagram.ts';
import { Source } from './source.ts';
import { attachedProblem, attachedIds } from '../../story/checks/attached-for.ts';

addDefaults('en', attachedWords);

export abstract class Attached extends Companion {
  /** How many diagrams `for` may name. */
  protected abstract readonly mostSources: number;
  readonly #linked = new LinkedDiagrams(
    this,
    () => this.#attach(),
    () => undefined,
  );
  #sources: readonly Source[] = [];
  #pending = false;
  /** The attributes do not fit the reader's run, which may lack a node that they name. */
  #isUnfit = false;
  readonly #fetched = new Map<unknown, unknown>();

  constructor() {
    super();
    this.addController(this.#linked);
  }

  /** The diagrams in the order of `for`. Empty until all of them are ready. */
  protected get sources(): readonly Source[] {
    return this.#sources.every(({ isReady }) => isReady) ? this.#sources : [];
  }

  /** The story of the enclosing diagram, if that is a figure that ends. Known before the diagram is ready. */
  protected get figureSpan(): Enclosing | undefined {
    const [source, other] = this.#sources;
    if (!source || other || source.element !== diagramOf<Element>(this)) return undefined;
    const { session } = source.parts;
    const span = stripSpan(session, session.figure.span);
    if (!span) return undefined;
    // What the rehearsal found is only true for as long as the run follows the story.
    const marks = session.figure.rehearsal?.marksIn({ ...span, endMs: Math.min(span.endMs, source.departureMs) });
    return { ...span, readouts: chosenReadouts(session, this.text) ?? [], marks: marks ?? [] };
  }

  protected override get wording(): Wording | undefined {
    return this.#sources[0]?.parts.context.language.text.wording;
  }

  /** Called after an attribute, the list of diagrams, or one of their runs or playheads has changed. */
  protected abstract refresh(): void;

  /** Waits for a microtask: a diagram reports several changes while it restarts, and only the result matters. */
  protected requestRefresh(): void {
    if (this.#pending) return;
    this.#pending = true;
    queueMicrotask(() => {
      this.#pending = false;
      this.refresh();
    });
  }

  protected override follow(): void {
    this.#linked.follow(attachedIds(String(this.readSetting('for')), this));
    this.requestRefresh();
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#attach();
  }

  /** Reports a problem with an attribute, or clears it if `phrase` is null. */
  protected complain(attribute: string, phrase: Phrase | null, key = attribute): void {
    if (!phrase) return this.problems.clear(key);
    const value = excerpt(String(this.readSetting(attribute)));
    const topic = `${attribute} ${value}`;
    this.problems.report(key, { code: 'bad-attribute', topic, recoverable: true, attribute, value, phrase });
  }

  /** Runs code that may throw `BadAttribute` or a model's error. If it does, shows the message and returns null. */
  protected checked<Result>(work: () => Result): Result | null {
    const wasUnfit = this.#isUnfit;
    this.#isUnfit = false;
    try {
      const result = work();
      this.problems.clear('checked');
      this.problems.clear('invariant');
      return result;
    } catch (error) {
      if (!(error instanceof BadAttribute)) reportModelError(this.problems, error, null);
      else if (this.sources.some(({ parts }) => isReadersRun(parts.session))) this.#isUnfit = true;
      else this.complain(error.attribute, error.phrase, 'checked');
      return null;
    } finally {
      if (wasUnfit !== this.#isUnfit) this.requestUpdate();
    }
  }

  /** The author's mistakes, or else why the reader sees nothing. */
  protected get messages(): readonly string[] {
    const messages = this.problems.messages(this.text);
    return this.#isUnfit && messages.length === 0 ? [this.text('attached.unavailable')] : messages;
  }

  /** True while a message explains why there is nothing to show. */
  protected get isBlocked(): boolean {
    return this.#isUnfit || ['for', 'checked', 'invariant', 'controls'].some((key) => this.problems.has(key));
  }

  /** Lazy-loads part of a concept. Returns null until it has loaded, then calls `refresh`. */
  protected fetched<Part>(load: (() => Promise<Part>) | undefined): Part | null | undefined {
    if (load && !this.#fetched.has(load)) {
      this.#fetched.set(load, null);
      this.#fetch(load);
    }
    return this.#fetched.get(load) as Part | null | undefined;
  }

  #fetch(load: () => Promise<unknown>): void {
    loadPart(load).then(
      (part) => {
        this.#fetched.set(load, part);
        reportMissingControls(this.problems, 'controls', null);
        this.requestRefresh();
      },
      (error: unknown) => {
        reportMissingControls(this.problems, 'controls', error);
        retryLater(() => this.#fetch(load));
      },
    );
  }

  #attach(): void {
    const { links } = this.#linked;
    for (const source of this.#sources) source.release();
    const problem = attachedProblem(this, String(this.readSetting('for')), links, this.mostSources);
    const changed = (change: Change): void => {
      this.requestRefresh();
      if (change !== 'words') return;
      this.preferences.forget();
      this.requestUpdate();
    };
    const isComplete = !problem && links.every(({ diagram }) => diagram);
    this.#sources = isComplete ? links.map(({ id, diagram }) => new Source(id, diagram!, changed)) : [];
    this.complain('for', problem);
    changed('words');
  }
}
