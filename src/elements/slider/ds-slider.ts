import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import type { SettingValue } from '../../models/kernel/settings.ts';
import { Attached } from '../attached/attached.ts';
import { remember, replay } from '../attached/replay.ts';
import { authoredOf } from '../base/playback/authored.ts';
import { whenIdle } from '../base/checks/when-idle.ts';
import { loadPart } from '../base/page/load-part.ts';
import { define } from '../base/page/define.ts';
import { isSwitch } from '../../story/markup/children.ts';
import { diagramOf } from '../../story/markup/find-diagram.ts';
import { isOurs } from '../../story/markup/tags.ts';
import { hasAnswers } from '../../story/markup/parse-step.ts';
import { sliderParameter } from '../../story/run/slider-parameter.ts';
import { settingText, withValue } from '../../story/run/parameters.ts';
import { nextTask } from '../../story/run/slices.ts';
import type { Story } from '../../story/story.ts';
import { setting } from '../../story/settings/settings.ts';
import type { SettingProperties } from '../../story/settings/settings.ts';
import type { Parameter, ParameterTargets } from '../../story/parameter.ts';
import { vars } from '../base/style/vars.ts';
import { addDefaults } from '../../story/text/strings.ts';
import { parameterWords, strings } from '../../languages/en/slider.ts';
import { labelsIn } from '../../story/slider/labels.ts';
import { offerOf } from '../../story/slider/offer.ts';
import type { Offer, SliderHandle } from '../../story/slider/offer.ts';
import { positionOf } from '../../story/slider/range.ts';
import { own } from './slider.settings.ts';
import { sliderStyles } from './slider.styles.ts';
import { unsettled } from '../../story/run/timing.ts';

addDefaults('en', { ...parameterWords, ...strings });

let groups = 0;

interface Control extends Offer {
  /** One for each diagram. */
  readonly parameters: readonly Parameter[];
}

interface Choice {
  readonly value: SettingValue;
  readonly isDragging: boolean;
}

/**
 * An inline control for one of a diagram's settings: a range input for a number, a checkbox for a boolean, or otherwise a
 * select. With `labels`, it is a group of radio buttons. Changing it replays the story with the new value and keeps the playhead. The diagram fires `ds-change`.
 *
 * It can also change the time or an argument of a `<ds-at>`. Inside a reading step, it plays that step again, and the
 * author's value returns when the reader moves on.
 *
 * As a child of a diagram, it becomes the switch in the toolbar, which replays the story from its opening. It then takes
 * only `name`, `target`, `values` and `labels`.
 *
 * If your editor strips unknown tags, write
 * `<span data-ds="slider" data-ds-for="ring" data-ds-name="servers">servers</span>`.
 *
 * @summary An inline control for one of a diagram's settings.
 * @tag ds-slider
 * @slot - The label. Defaults to the name of the setting.
 * @fires {CustomEvent<ErrorDetail>} ds-error - An attribute is invalid.
 * @csspart base - The label, value and input.
 * @csspart value - The current value.
 * @csspart input - The range input, checkbox, select or group of radio buttons.
 * @csspart error - Error messages.
 */
export class DsSlider extends Attached implements SettingProperties<typeof own> {
  static override styles = sliderStyles;

  /**
   * Ids of up to 4 diagrams, separated by spaces. Defaults to the enclosing diagram or the enclosing challenge's
   * diagram.
   */
  @setting(own) for!: string;
  /** The setting, by its attribute name, such as `retries`. For a `<ds-at>`, `time` or one of its arguments. */
  @setting(own) name!: string;
  /** The part or link of a `<ds-system>` that has the setting, such as `clients` or `api > postgres`, or the id of a `<ds-at>`. */
  @setting(own) target!: string;
  /** Lowest value, such as `0` or `50ms`. Defaults to the setting's lower limit. */
  @setting(own) min!: string;
  /** Highest value. Defaults to the setting's upper limit; a very wide range then gets a logarithmic track. */
  @setting(own) max!: string;
  /** The increment between values. */
  @setting(own) step!: string;
  /** The only values to offer, at most 24. Separate them with semicolons if they contain spaces. */
  @setting(own) values!: string;
  /** One label for each value, separated by semicolons. The values are then shown as radio buttons. */
  @setting(own) labels!: string;
  /** `auto` follows the page. */
  @setting(own) theme!: string;

  protected readonly slug = 'slider';
  protected readonly mostSources = 4;
  /** In Safari, Tab skips radio buttons that have the same name as the focused one, even in another shadow root. */
  readonly #group = `value-${groups++}`;
  #stories: readonly Story[] = [];
  #control: Control | null = null;
  /** The value that the track is built around. It must not follow the thumb. */
  #initial: SettingValue | undefined;
  #value: SettingValue = '';
  /** The reader's latest choice, held while the diagram is still replaying the previous one. */
  #wanted: Choice | undefined;
  #applied = Promise.resolve();
  /** The values that were last tried on the slider's action. */
  #tried: Offer | undefined;

  protected override follow(): void {
    this.#stories = [];
    this.#initial = undefined;
    if (!this.#isSwitch) super.follow();
  }

  /** The diagram shows and checks its switch itself. Another library's tag around a slider is no diagram. */
  get #isSwitch(): boolean {
    const parent = isSwitch(this) && diagramOf(this);
    return !!parent && (isOurs(parent.localName) || 'dsProtocol' in parent.constructor);
  }

  protected override refresh(): void {
    const stories = this.sources.map(({ story }) => story);
    const targets = stories.map(({ concept }) => this.fetched(concept.forSystem?.targets));
    if (stories.length === 0 || targets.includes(null)) {
      if (this.#control) this.requestUpdate();
      this.#control = null;
      this.#stories = [];
    } else if (stories.some((story, at) => story !== this.#stories[at])) {
      this.#stories = stories;
      this.#control = this.checked(() => this.#build(targets));
      this.requestUpdate();
    }
    const parameter = this.#control?.parameters[0];
    if (!parameter || this.#read(parameter) === this.#value) return;
    this.#value = this.#read(parameter);
    this.requestUpdate();
  }

  #read({ action, read, spec }: Parameter): SettingValue {
    const { parts, story } = this.sources[0]!;
    // The current branch may have left the action out.
    if (action) return action.read(unsettled(parts.session.run.recipe).actions);
    return read(spec.change === 'view' ? parts.context.settings.values : story.recipe.settings);
  }

  #build(targets: readonly (ParameterTargets | null | undefined)[]): Control {
    const parameters = this.sources.map(({ story, element }, at) =>
      sliderParameter(story, targets[at] ?? undefined, this, element),
    );
    const parameter = parameters[0]!;
    const isNew = this.#initial === undefined;
    const offer = offerOf(parameter, (this.#initial ??= this.#read(parameter)), this);
    if (isNew) this.#tryValues(parameter, offer).catch(() => undefined);
    return { parameters, ...offer };
  }

  /** Reports a value that the slider's action refuses. */
  async #tryValues(parameter: Parameter, offer: Offer): Promise<void> {
    const { session, context } = this.sources[0]!.parts;
    this.#tried = offer;
    this.complain('values', null, 'refused');
    if (!parameter.action) return;
    const isWanted = (): boolean => this.#tried === offer && this.isConnected;
    await whenIdle(context);
    const { extremesOf, refusedValue } = await loadPart(() => import('../../story/checks/refused-values.ts'));
    const phrase = await refusedValue(authoredOf(session).story, parameter, extremesOf(offer.values), isWanted);
    if (isWanted()) this.complain('values', phrase, 'refused');
  }

  /** @internal Null until the diagram is ready. */
  get handle(): SliderHandle | null {
    const session = this.sources[0]?.parts.session;
    if (!this.#control || !session) return null;
    const parameter = this.#control.parameters[0]!;
    return {
      values: this.#control.values,
      value: this.#wanted?.value ?? this.#value,
      actionMs: parameter.action?.timeIn(session.run.recipe.actions),
      textOf: (value) => settingText(parameter, value, this.text),
      storyFor: (value) => withValue(session.story, parameter, value),
      choose: (value, isDragging) => this.#choose(value, isDragging),
    };
  }

  /** Moves the focus to the input. */
  override focus(options?: FocusOptions): void {
    this.shadowRoot?.querySelector<HTMLElement>('input:is(:checked, :not([type=radio])), select')?.focus(options);
  }

  /** The reading step that contains the slider, and the steps of that step's diagram. */
  get #place() {
    const steps = this.sources.map(({ parts }) => parts.readingSteps).find((each) => each.stepOf(this));
    return steps && { steps, step: steps.stepOf(this)! };
  }

  /** Values that the thumb passes during a replay are skipped, so that a drag keeps showing finished results. */
  #choose(value: SettingValue, isDragging = false): Promise<void> {
    const isWaiting = this.#wanted !== undefined;
    this.#wanted = { value, isDragging };
    this.requestUpdate();
    return isWaiting ? this.#applied : (this.#applied = this.#applyWanted());
  }

  async #applyWanted(): Promise<void> {
    const session = this.sources[0]?.parts.session;
    const steps = this.#place?.steps;
    if (steps && !steps.controls) await steps.loadControls().catch(() => undefined);
    if (session?.clock.underway)
      await Promise.race([session.playhead.seeking.arrived(), new Promise((resolve) => setTimeout(resolve, 250))]);
    // A pointer's move shares its task with a frame. The thumb should not wait for the new run.
    else if (this.#wanted!.isDragging) await nextTask();
    const wanted = this.#wanted!;
    this.#wanted = undefined;
    if (this.#control) this.#apply(this.#control.parameters, wanted);
    this.refresh();
    this.requestUpdate();
  }

  #apply(parameters: readonly Parameter[], { value, isDragging }: Choice): void {
    const varied = this.sources.map((source, at) => [source, parameters[at]!] as const);
    const place = this.#place;
    // Outside a step, a listener of `ds-change` can rely on a short seek having finished.
    const isSliced = isDragging && Boolean(place);
    const apply = (timeMs?: number): void => {
      for (const [source, parameter] of varied)
        if (!this.closest('ds-challenge')?.choose?.(parameter, value))
          replay(source, parameter, value, { timeMs, isSliced });
    };
    if (!place?.steps.controls) return apply();
    place.steps.controls.vary(place.step, this, {
      // At the end of a drag, the run already has the value.
      apply: value === this.#value ? () => undefined : apply,
      remember: () => {
        const undos = varied.map(([source, parameter]) => remember(source, parameter));
        return () => undos.forEach((undo) => undo());
      },
      shows: parameters[0]!.spec.change === 'view' ? 'view' : isDragging ? 'result' : 'story',
    });
  }

  #show(value: SettingValue): string {
    return settingText(this.#control!.parameters[0]!, value, this.text);
  }

  #renderInput({ range, values: choices }: Control, value: SettingValue): TemplateResult {
    const inputOf = (event: Event) => event.target as HTMLInputElement;
    if (typeof value === 'boolean')
      return html`<input
        part="input"
        type="checkbox"
        .checked=${live(value)}
        @change=${(event: Event) => this.#choose(inputOf(event).checked)}
      />`;
    if (!range)
      return html`<select part="input" @change=${(event: Event) => this.#choose(inputOf(event).value)}>
        ${[...new Set([...choices, value])].map(
          (choice) => html`<option value=${String(choice)} .selected=${live(choice === value)}>${choice}</option>`,
        )}
      </select>`;
    const { min, max, step, stops } = range;
    const position = positionOf(range, Number(value));
    const valueAt = (at: number): number => stops?.[at] ?? at;
    return html`<input
      part="input"
      type="range"
      min=${min}
      max=${max}
      step=${step}
      .value=${live(String(position))}
      aria-valuetext=${this.#show(value)}
      ${vars({ '--filled': `${(100 * (position - min)) / (max - min)}%` })}
      @input=${(event: Event) => this.#choose(valueAt(inputOf(event).valueAsNumber), true)}
      @change=${(event: Event) => this.#place && this.#choose(valueAt(inputOf(event).valueAsNumber))}
    />`;
  }

  #renderValue({ range, values }: Control, value: SettingValue): TemplateResult {
    const choices = range!.stops ?? [range!.min, ...values.slice(-2)];
    const [longest] = choices.map((choice) => this.#show(choice)).sort((a, b) => b.length - a.length);
    return html`<span aria-hidden="true"
      >${this.text('slider.colon')}
      <span class="value" part="value" data-longest=${longest!}>${this.#show(value)}</span></span
    >`;
  }

  /** The labels are known before the diagram loads, so loading causes no layout shift. */
  #renderRadios(look: string, value: SettingValue): TemplateResult {
    const choices = this.#control?.values;
    // The checked option fires no `change`, but it is a choice too in a challenge, and in a step that has answers.
    const isAnswer = (at: number) =>
      choices![at] === value &&
      (this.#place ? hasAnswers(this.#place.step) : this.closest('ds-challenge')?.isUntouched);
    return html`<div class="${look} radios" part="base" @keydown=${keepKey}>
      <span id="name" aria-hidden="true"><slot>${this.name}</slot></span>
      <div part="input" role="radiogroup" aria-labelledby="name">
        ${labelsIn(this.labels).map(
          (label, at) =>
            html`<label
              ><input
                type="radio"
                name=${this.#group}
                ?disabled=${!choices}
                .checked=${live(choices?.[at] === value)}
                @click=${() => isAnswer(at) && this.#choose(value)}
                @change=${() => this.#choose(choices![at]!)}
              /><span>${label}</span></label
            >`,
        )}
      </div>
    </div>`;
  }

  protected override render(): TemplateResult {
    const control = this.#control;
    const value = this.#wanted?.value ?? this.#value;
    const { messages } = this;
    const { preferences } = this;
    const look = `root ${preferences.scheme(this.theme)} ${preferences.rightToLeft ? 'rtl' : ''}`;
    // No whitespace between the tags, because it would show in the sentence.
    const base = this.labels.trim()
      ? this.#renderRadios(look, value)
      : html`<label class="${look} ${control ? 'live' : ''}" part="base" @keydown=${keepKey}
          ><span><slot>${this.name}</slot>${control?.range ? this.#renderValue(control, value) : nothing}</span
          >${control ? this.#renderInput(control, value) : nothing}</label
        >`;
    return html`${base}<span
        class="error"
        part="error"
        role="status"
        lang=${this.text.words}
        ?hidden=${messages.length === 0}
        >${messages.join(' ')}</span
      >`;
  }
}

/** Keys that operate the input must not also change slides. */
function keepKey(event: KeyboardEvent): void {
  if (/^(Arrow|Page|Home$|End$| $)/.test(event.key)) event.stopPropagation();
}

declare global {
  interface HTMLElementTagNameMap {
    'ds-slider': DsSlider;
  }
}

define('ds-slider', DsSlider);
