/** `<ds-value>` is part of the base because every diagram's notes can contain it. */
import type { Readouts } from '../../../story/concept.ts';
import { css, html } from 'lit';
import type { TemplateResult } from 'lit';
import type { Plain } from '../../../models/kernel/model.ts';
import { LinkedDiagrams } from '../linked-diagrams.ts';
import type { Diagram } from '../linked-diagrams.ts';
import type { Changes } from '../changes.ts';
import { Companion } from '../companion.ts';
import { define } from '../page/define.ts';
import { excerpt } from '../../../models/kernel/grammar.ts';
import { entryOf, held, pathOf, rootFor } from '../../../story/text/measures.ts';
import { addDefaults } from '../../../story/text/strings.ts';
import { qualified, valueText } from '../../../story/text/value-text.ts';
import type { Measures } from '../../../story/text/measures.ts';
import type { Phrase } from '../../../story/text/strings.ts';
import { setting } from '../../../story/settings/settings.ts';
import type { SettingProperties } from '../../../story/settings/settings.ts';
import { strings } from '../../../languages/en/value.ts';
import { own } from '../../../story/settings/value.settings.ts';
import { diagramOf } from '../../../story/markup/find-diagram.ts';
import { answerSelector } from '../../../story/markup/parse-step.ts';
import { missingDiagram, staleText, unclosedValue, unknownReadout } from '../../../story/checks/value.ts';
import type { DisplayNames } from '../../../story/text/names.ts';

addDefaults('en', strings);

/** Minimum interval between updates, in ms. Faster would be unreadable. */
const everyMs = 250;

/** The diagram interface that values use. */
type ReadoutSource = Diagram & {
  readonly readouts: Readouts;
  readoutsAt(ms: number): Promise<Readouts>;
  readonly measures: Measures;
  readonly nameOf: DisplayNames;
  idOf(name: string): string;
  readonly engine?: { readonly session: { readChildren(): void }; readonly context: { readonly changes: Changes } };
};

/**
 * Shows one of a diagram's readouts inline, formatted for the page's language, such as “16%”, “159 ms” or “Server 1”. Its own
 * text is shown until the value is available. A value that rests on a system's default numbers is followed by “(example)”.
 *
 * If your editor strips unknown tags, write
 * `<span data-ds="value" data-ds-for="ring" data-ds-name="lastMove.share">16%</span>`.
 *
 * @summary A measured value in a sentence.
 * @tag ds-value
 * @slot - Fallback text, shown until the value is available.
 * @fires {CustomEvent<ErrorDetail>} ds-error - The diagram or readout does not exist.
 * @csspart value - The value.
 * @csspart error - Error messages.
 */
export class DsValue extends Companion implements SettingProperties<typeof own> {
  static override styles = css`
    :host {
      font-variant-numeric: tabular-nums;
    }
    :host([hidden]) {
      display: none;
    }
    /* Print shows every answer of a step, and the fallback of each has the number for its own position. */
    @media print {
      .answer {
        display: none;
      }
      .answer + slot {
        display: contents;
      }
    }
    .error:not([hidden]) {
      display: inline-block;
      margin-inline-start: 0.4em;
      padding: 0 0.4em;
      border: 1px solid;
      border-radius: 0.4em;
      font-size: 0.8em;
      overflow-wrap: anywhere;
    }
  `;

  /** Id of the diagram. Defaults to the enclosing diagram. */
  @setting(own) for!: string;
  /** Name of the readout, such as `lastMove.share`. */
  @setting(own) name!: string;
  /** Shows the value at this time in the story, even before playback reaches it. Defaults to the current time. */
  @setting(own) time!: number;

  protected readonly slug = 'value';
  readonly #linked = new LinkedDiagrams(
    this,
    () => this.#meant(),
    // Update synchronously after a seek, since callers that await it read the value next.
    ({ type }) => (type === 'ds-seek' ? this.#look() : this.#soon()),
  );
  #said: string | null = null;
  #timer: ReturnType<typeof setTimeout> | null = null;
  #lastLook = -Infinity;
  #held: Readouts | undefined;
  #stopListening: (() => void) | undefined;

  /** @internal In an answer, it shows the readouts that selected the answer, wherever the playhead is. */
  hold(readouts: Readouts): void {
    this.#held = readouts;
    this.#look();
  }

  /** @internal The displayed text. Null while the fallback text is shown. */
  get said(): string | null {
    return this.#said;
  }

  /** @internal Its text for other readouts of the enclosing diagram, for the frames of a clip. */
  textFor(readouts?: Readouts): string | null {
    const follows = !Number.isFinite(this.time) && (this.#diagram as Element | undefined) === diagramOf(this);
    return readouts && follows ? this.#format(readouts) : this.said;
  }

  /** @internal Its problems, which the diagram reports if the value is inside a hidden note. */
  get problemPhrases(): readonly Phrase[] {
    return this.problems.phrases;
  }

  constructor() {
    super();
    this.addController(this.#linked);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#stopListening?.();
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#timer = null;
  }

  protected override follow(): void {
    this.#linked.follow([this.for.trim()]);
    this.#soon();
  }

  get #diagram(): ReadoutSource | undefined {
    return this.#linked.diagrams[0] as ReadoutSource | undefined;
  }

  /** Called when the linked diagram changes or is removed. */
  #meant(): void {
    const diagram = this.#diagram;
    this.#stopListening?.();
    // An edit fires no event unless it moves the playhead.
    this.#stopListening = diagram?.engine?.context.changes.listen((change) => {
      if (change === 'restart' || change === 'jump') this.#soon();
    });
    this.#complain('for', this.#linked.links[0]?.problem ? missingDiagram(this, this.for) : null);
    if (!diagram) {
      this.#complain('name', null);
      this.#say(null);
      return;
    }
    // The diagram may be in the middle of connecting.
    queueMicrotask(() => this.#look());
  }

  #complain(about: 'for' | 'name' | 'end', phrase: Phrase | null): void {
    const value = about === 'end' ? '' : excerpt(this[about]);
    if (phrase)
      this.problems.report(about, {
        code: about === 'end' ? 'bad-child' : 'bad-attribute',
        topic: `${about} ${value}`,
        ...(about !== 'end' && { attribute: about, value }),
        phrase,
      });
    else if (this.problems.has(about)) this.problems.clear(about);
    else return;
    this.#tellNote();
  }

  #soon(): void {
    if (this.#timer !== null || !this.isConnected) return;
    this.#timer = setTimeout(
      () => {
        this.#timer = null;
        this.#look();
      },
      Math.max(0, everyMs - (performance.now() - this.#lastLook)),
    );
  }

  #look(): void {
    const diagram = this.#diagram;
    if (!diagram || !this.isConnected) return;
    const { measures } = diagram;
    const look = (this.#lastLook = performance.now());
    this.#complain('end', unclosedValue(this));
    const name = this.name.trim();
    const entry = entryOf(name, measures);
    const measured = {
      measures,
      nameOf: diagram.nameOf,
      idOf: (other: string) => diagram.idOf(other),
      get readouts() {
        return diagram.readouts;
      },
    };
    this.#complain('name', unknownReadout(name, measured, diagram.localName));
    const sayOf = (readouts: Readouts): void => this.#say(this.#format(readouts));
    const { time } = this;
    if (entry === undefined || !Number.isFinite(time)) return sayOf(this.#held ?? diagram.readouts);
    diagram.readoutsAt(time).then(
      (readouts) => {
        if (look !== this.#lastLook || diagram !== this.#diagram || time !== this.time || name !== this.name.trim())
          return;
        // Check only the first value, since later ones may reflect the reader's actions.
        const phrase = this.#said === null && staleText(this, this.#format(readouts));
        if (phrase)
          this.problems.report('text', {
            code: 'bad-child',
            topic: `text ${name}`,
            quiet: true,
            phrase,
          });
        sayOf(readouts);
      },
      // Keep the fallback text.
      () => undefined,
    );
  }

  #format(readouts: Readouts): string | null {
    const diagram = this.#diagram;
    const measures: Measures = diagram?.measures ?? {};
    const name = this.name.trim();
    const entry = entryOf(name, measures);
    const unit = entry && measures[entry];
    if (!diagram || !entry || !unit) return null;
    const value =
      unit === 'text'
        ? measures[held]!.read(name, readouts, (who) => diagram.idOf(who))
        : valueOf(diagram, readouts, pathOf(name, entry));
    const { text } = this;
    return qualified(valueText(value, unit, text, diagram.nameOf, name), name, { measures, readouts, text });
  }

  #say(said: string | null): void {
    if (said === this.#said) return;
    this.#said = said;
    this.requestUpdate();
    this.#tellNote();
  }

  /** Makes the diagram re-read the enclosing note, which it renders elsewhere. */
  #tellNote(): void {
    if (this.closest('ds-note,[data-ds="note"]'))
      (diagramOf(this) as ReadoutSource | null)?.engine?.session.readChildren();
  }

  protected override render(): TemplateResult {
    const messages = this.problems.messages(this.text);
    // No whitespace between the tags, since it would show up in the sentence.
    return html`<span part="value" class=${this.closest(answerSelector) ? 'answer' : ''} ?hidden=${this.#said === null}
        >${this.#said}</span
      ><slot ?hidden=${this.#said !== null && !unclosedValue(this)}></slot
      ><span class="error" part="error" role="status" lang=${this.text.words} ?hidden=${messages.length === 0}
        >${messages.join(' ')}</span
      >`;
  }

  /** A language change affects the formatting. */
  protected override updated(): void {
    this.#look();
  }
}

/** Resolves a dotted path in the readouts. Display names may be used for ids. */
function valueOf(diagram: ReadoutSource, readouts: Readouts, name: string): Plain | undefined {
  let value: Plain | undefined = rootFor(name, readouts);
  for (const part of name.split('.')) {
    if (typeof value !== 'object' || value === null) return undefined;
    const at: { readonly [key: string]: Plain } = value as { readonly [key: string]: Plain };
    const key = Object.hasOwn(at, part) ? part : diagram.idOf(part);
    value = Object.hasOwn(at, key) ? at[key] : undefined;
  }
  return value;
}

declare global {
  interface HTMLElementTagNameMap {
    'ds-value': DsValue;
  }
}

define('ds-value', DsValue);
