/** The slim timeline of the current reading step, for a diagram that has no other. Loaded only for diagrams with steps. */
import { html, nothing } from 'lit';
import type { ReactiveController, TemplateResult } from 'lit';
import { createRef, ref } from 'lit/directives/ref.js';
import { clamp } from '../../../../scene/clamp.ts';
import { controlWords } from '../../../../languages/en/base.ts';
import type { Tempo } from '../../../../story/pacing/tempo.ts';
import { formatTime } from '../../../../story/text/format.ts';
import { addDefaults } from '../../../../story/text/strings.ts';
import type { DiagramContext } from '../../context.ts';
import type { Session } from '../../playback/session.ts';
import { vars } from '../../style/vars.ts';
import type { ViewModel } from '../../view-model.ts';
import { adopt } from '../controls/adopt-styles.ts';
import { cutsOf, shareAfterKey } from './positions.ts';
import { stepScrubberStyles } from './styles.ts';
import { TrackPointer } from './track-pointer.ts';

addDefaults('en', controlWords);

/** Makes `formatTime` count in tenths of a second, however short the step is. */
const tenthsSpanMs = 10_000;

/** The shortest time between two moves during playback, in ms. Moving in every frame would add a tenth to a 3D frame. */
const moveIntervalMs = 60;

export class StepScrubber<Config extends object, State> implements ReactiveController {
  readonly #context: DiagramContext;
  readonly #session: Session<Config, State>;
  readonly #view: ViewModel;
  readonly #slider = createRef<HTMLInputElement>();
  readonly #track = createRef<HTMLElement>();
  readonly #pointer = new TrackPointer({
    scrubAt: (x) => this.#scrubAt(x),
    focus: () => this.#slider.value?.focus({ preventScroll: true }),
  });
  /** Where the rendered segments start and end, as shares of the step. */
  #cuts: readonly number[] = [];
  #drawnAt = -Infinity;
  /** The second of playback that the slider last gave to assistive technology. */
  #toldSecond = -1;

  constructor(context: DiagramContext, session: Session<Config, State>, view: ViewModel) {
    this.#context = context;
    this.#session = session;
    this.#view = view;
    context.changes.listen((change) => (change === 'frame' || change === 'events') && this.#isDue && this.#draw());
    context.host.addController(this);
    context.updates.ask();
  }

  /** Null while the diagram has no step to scrub. */
  get #tempo(): Tempo | null {
    const { stepDriver, leader, restored, actions, settings } = this.#session;
    const { lesson } = this.#view;
    // A challenge plays each attempt as a read-only saved run, which the step does not describe.
    const isAttempt = restored && actions.readonly && settings.get('src') === '';
    const isWanted = lesson.shows('step-scrubber') && !lesson.shows('controls');
    return isWanted && !leader && !isAttempt ? stepDriver.tempo : null;
  }

  get #share(): number {
    return this.#tempo?.shareAt(this.#view.destination) ?? 0;
  }

  /** @param place - `beside` the play button, or along the lower `edge` of the diagram. */
  render(place: 'beside' | 'edge'): TemplateResult | typeof nothing {
    const tempo = this.#tempo;
    if (!tempo) return nothing;

    const { text, playing } = this.#view;
    const state = playing ? '' : this.#share < 1 ? 'held' : 'resting';
    const cuts = (this.#cuts = cutsOf(tempo));
    const pointer = this.#pointer;
    if (!this.#track.value) adopt(this.#context.host.shadowRoot!, stepScrubberStyles);
    return html`<div class="step-scrubber ${place} ${state}" part="step-scrubber">
      <div
        class="reach"
        @pointerdown=${pointer}
        @pointermove=${pointer}
        @pointerup=${pointer}
        @pointercancel=${pointer}
        @mousedown=${pointer}
        @click=${pointer}
      >
        <input
          type="range"
          step="any"
          aria-label=${text('ui.step-position')}
          ${ref(this.#slider)}
          @input=${this.#onInput}
          @keydown=${this.#onKey}
        />
        <span class="segments" aria-hidden="true" ${ref(this.#track)}
          >${cuts.slice(1).map((to, at) => html`<i ${vars({ '--from': cuts[at]!, '--to': to })}><u></u></i>`)}<b></b
        ></span>
      </div>
    </div>`;
  }

  /** The play button takes the focus from a scrubber that is about to go. */
  hostUpdate(): void {
    const root = this.#context.host.shadowRoot;
    if (root?.activeElement === this.#slider.value && !this.#tempo)
      root?.querySelector<HTMLElement>('.play')?.focus({ preventScroll: true });
  }

  hostUpdated(): void {
    this.#draw();
    this.#tell();
  }

  get #isDue(): boolean {
    return !this.#view.playing || this.#context.ticker.now() - this.#drawnAt >= moveIntervalMs;
  }

  /** Runs between renders too, so it reads no layout, and writes only transforms. */
  #draw(): void {
    const track = this.#track.value;
    if (!track) return;
    this.#drawnAt = this.#context.ticker.now();

    const share = this.#share;
    const cuts = this.#cuts;
    for (const [at, played] of track.querySelectorAll('u').entries()) {
      const part = (share - cuts[at]!) / (cuts[at + 1]! - cuts[at]!);
      played.style.transform = `scaleX(${clamp(part, 0, 1)})`;
    }
    track.querySelector('b')!.style.transform = `translateX(${100 * share}cqi)`;
  }

  /** During playback, a screen reader gets the position only once a second. */
  #tell(): void {
    const slider = this.#slider.value;
    const tempo = this.#tempo;
    if (!slider || !tempo) return;

    const { text, language, playing, destination } = this.#view;
    const share = this.#share;
    const second = Math.floor(share * tempo.seconds);
    if (playing && second === this.#toldSecond && slider.hasAttribute('aria-valuetext')) return;
    this.#toldSecond = second;

    const timeAt = (part: number): string => formatTime(1000 * part * tempo.seconds, language, tenthsSpanMs);
    const position = text('ui.time.of', { time: timeAt(share), end: timeAt(1) });
    const clause = this.#session.step?.clauses?.[tempo.clauseAt(destination)]?.text;
    slider.valueAsNumber = 100 * share;
    slider.setAttribute('aria-valuetext', clause ? `${position}, ${clause}` : position);
  }

  #scrubTo(share: number): void {
    const { playing, destination } = this.#view;
    if (playing || this.#tempo?.timeAt(share) !== destination) this.#session.stepDriver.scrubTo(share);
  }

  #scrubAt(x: number): void {
    const { left, right, width } = this.#track.value!.getBoundingClientRect();
    this.#scrubTo((this.#view.rightToLeft ? right - x : x - left) / width);
  }

  /** Assistive technology changes the value without a key or a pointer. */
  readonly #onInput = (): void => this.#scrubTo(this.#slider.value!.valueAsNumber / 100);

  readonly #onKey = (event: KeyboardEvent): void => {
    const tempo = this.#tempo;
    if (!tempo || event.altKey || event.ctrlKey || event.metaKey) return;

    const share = shareAfterKey(event.key, this.#share, cutsOf(tempo), this.#view.rightToLeft);
    if (share === undefined) return;
    event.preventDefault();
    this.#scrubTo(share);
  };
}
