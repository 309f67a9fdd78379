import { html, nothing } from 'lit';
import type { PropertyValues, TemplateResult } from 'lit';
import type { SettingValue } from '../../models/kernel/settings.ts';
import { endOf, rulesOf, untouched } from '../../story/challenge/attempt.ts';
import type { Attempt } from '../../story/challenge/attempt.ts';
import { advice, parseGoal, standings, whyLost } from '../../story/challenge/goal.ts';
import type { Standing } from '../../story/challenge/goal.ts';
import { grammarOfReasons, readReasons, reasonElements, reasonFor } from '../../story/challenge/reasons.ts';
import type { Reason } from '../../story/challenge/reasons.ts';
import { buttonOf, buttonSelector, controlsOf, moveOf, parseAttempt } from '../../story/challenge/solution.ts';
import { BadAttribute } from '../../story/checks/bad-attribute.ts';
import type { MeasuredMoment } from '../../story/checks/readout-conditions.ts';
import { momentOf } from '../../story/moment.ts';
import type { Parameter } from '../../story/parameter.ts';
import { sliderParameter } from '../../story/run/slider-parameter.ts';
import { own } from '../../story/settings/challenge.settings.ts';
import { setting } from '../../story/settings/settings.ts';
import type { SettingProperties } from '../../story/settings/settings.ts';
import { Attached } from '../attached/attached.ts';
import { fire } from '../base/events.ts';
import type { SolveDetail } from '../base/events.ts';
import { define } from '../base/page/define.ts';
import { problemList } from '../base/ui/problem-list.ts';
import { challengeStyles } from './challenge.styles.ts';
import { challengeButtons } from './buttons.ts';
import { Commentary, textOf } from './commentary.ts';
import { conditionList } from './conditions.ts';
import { authoredStory, Game } from './game.ts';
import { reportReasons } from './report-reasons.ts';
import { showEnd } from './show-end.ts';
import { askedTime } from '../../story/settings/time.ts';

type Verdict = 'your-turn' | 'running' | 'next-move' | 'missed' | 'dead-end' | 'out-of-moves' | 'solved' | 'shown';

/**
 * Sets the reader a goal on a diagram. Its children state the task and offer the only controls: `<ds-slider>` elements, and
 * buttons with a `command`. It shows the current value of each condition, and says when the goal is met.
 *
 * With `time`, every change replays the story, which is judged at that time. Without it, the diagram waits at the end of
 * its story, and each button plays one more turn. Either way, the result never depends on how fast the reader is.
 *
 * If your editor strips unknown tags, write `<div data-ds="challenge" data-ds-for="ring" data-ds-goal="…">`.
 *
 * @summary A goal for the reader to reach on a diagram.
 * @tag ds-challenge
 * @slot - The task and the controls.
 * @slot hint - Shown when the reader asks for a hint.
 * @slot solved - Shown when the goal is met.
 * @slot why - Reasons. After a lost attempt, the first whose `data-ds-when` and `data-ds-after` hold is shown. With `data-ds-final`, the verdict says that the attempt cannot be won.
 * @fires {CustomEvent<SolveDetail>} ds-solve - The reader meets the goal. "Show a solution" does not fire it.
 * @fires {CustomEvent<ErrorDetail>} ds-error - An attribute is invalid, or the solution that was shown loses.
 * @csspart base - The whole challenge.
 * @csspart conditions - The list of conditions.
 * @csspart status - The verdict.
 * @csspart button - "Try again", "Hint" or "Show a solution".
 * @csspart error - Error messages.
 * @cssstate solved - The reader has met the goal.
 */
export class DsChallenge extends Attached implements SettingProperties<typeof own> {
  static override styles = challengeStyles;

  /** Id of the diagram. The challenge takes control of it, so use a dedicated diagram. */
  @setting(own) for!: string;
  /** Comparisons of readouts, each with an optional label: `lostInAll=0: Orders lost; failovers=1`. */
  @setting(own) goal!: string;
  /** The winning commands, in order: `set mode=sync` for a slider, or a button's `command`. */
  @setting(own) solution!: string;
  /** When the story is judged. With 0, it is judged after each turn. */
  @setting(own) time!: number;
  /**
   * How long the story runs after each button press, if there is no `time`. With 0, four seconds of playback at speed
   * 1.
   */
  @setting(own) turn!: number;
  /** Maximum number of button presses in one attempt. */
  @setting(own) actions!: number;
  /** `auto` follows the page. */
  @setting(own) theme!: string;

  protected readonly slug = 'challenge';
  protected readonly mostSources = 1;
  #game: Game | null = null;
  #standings: readonly Standing[] = [];
  #verdict: Verdict = 'your-turn';
  /** The attempt that the verdict applies to. The verdict persists while the reader rewinds the run. */
  #judged: Attempt | null = null;
  #reason: Reason | undefined;
  #isHinted = false;
  #rendered = '';
  /** The render of the playing diagram that the numbers last followed. */
  #followedMs: number | null = null;
  readonly #commentary = new Commentary(() => this.requestUpdate());
  /** A button that was pressed while the diagram was still loading. */
  #early: HTMLElement | null = null;

  constructor() {
    super();
    this.addEventListener('click', (event) => this.#press(event));
  }

  /** Whether the reader's current attempt has met the goal. */
  get solved(): boolean {
    return this.#verdict === 'solved';
  }

  /** @internal Whether the reader has yet to make a choice or a move. */
  get isUntouched(): boolean {
    return this.#game?.attempt === untouched;
  }

  /** Undoes the reader's choices and moves, as "Try again" does. */
  reset(): void {
    this.#game?.reset();
    this.refresh();
  }

  /** Plays the `solution`, as "Show a solution" does. */
  showSolution(): void {
    const game = this.#game;
    const solution = game && this.checked(() => this.#parse(game, 'solution', this.solution));
    if (solution) this.#play(solution, game.rules.openMs, true);
  }

  /**
   * @internal Handles a child slider's value. Returns false for a view-only setting, which the slider applies itself.
   */
  choose(parameter: Parameter, value: SettingValue): boolean {
    if (!this.#game || parameter.spec.change === 'view') return false;
    const { attempt, rules, source } = this.#game;
    this.#play({ ...attempt, choices: [...attempt.choices, { parameter, value }] }, rules.openMs);
    const [name, written] = parameter.write(source.story.recipe.settings, value);
    fire(source.element, 'ds-change', { name, value: written });
    return true;
  }

  override connectedCallback(): void {
    super.connectedCallback();
    this.internals.role = 'group';
  }

  override disconnectedCallback(): void {
    this.#stop();
    super.disconnectedCallback();
  }

  override writeSetting(name: string, value: unknown): void {
    if (name !== 'theme') this.#stop();
    super.writeSetting(name, value);
    this.requestRefresh();
  }

  override attributeChangedCallback(attribute: string, before: string | null, now: string | null): void {
    if (before !== now && !/^(?:theme|lang|dir)$/.test(attribute)) this.#stop();
    super.attributeChangedCallback(attribute, before, now);
  }

  #stop(): void {
    this.#game?.stop();
    this.#game = null;
  }

  #parse({ source }: Game, attribute: string, written: string): Attempt {
    const story = authoredStory(source);
    const targets = this.fetched(story.concept.forSystem?.targets) ?? undefined;
    return parseAttempt(attribute, written, controlsOf(this), this.actions, (slider) =>
      sliderParameter(story, targets, slider, source.element),
    );
  }

  #measure({ source }: Game): MeasuredMoment {
    const { naming, readouts, concept, story, run } = source.parts.session;
    const measures = concept.measures ?? {};
    return { ...naming, moment: momentOf(story, run), text: this.text, readouts, measures };
  }

  /** Null while it loads, and undefined if the reasons only compare readouts. */
  #grammar({ parts: { session } }: Game['source']) {
    return this.fetched(grammarOfReasons(session.concept, reasonElements(this), session.concept.measures ?? {}));
  }

  #reasons(game: Game): readonly Reason[] {
    const grammar = this.#grammar(game.source);
    if (grammar === null) return [];
    const read = readReasons(reasonElements(this), this.#measure(game), grammar, this.#parse.bind(this, game));
    reportReasons(this.problems, game, read.problems);
    return read.reasons;
  }

  /** During playback, the numbers may change in every frame. They keep the pace of the diagram's own text. */
  protected override requestRefresh(): void {
    const game = this.#game;
    const parts = game && game.source === this.sources[0] ? game.source.parts : null;
    const awaitsVerdict = this.#verdict === 'running' && game?.isOver;
    const atMs = parts?.session.clock.running && !awaitsVerdict ? parts.context.updates.lastMs : null;
    if (atMs === null || atMs !== this.#followedMs) super.requestRefresh();
    this.#followedMs = atMs;
  }

  protected override refresh(): void {
    const [source] = this.isConnected ? this.sources : [];
    if (this.#game?.source !== source) this.#stop();
    const { concept } = source?.parts.session ?? {};
    const isLoaded = source && ![this.#grammar(source), this.fetched(concept?.forSystem?.targets)].includes(null);
    const current = isLoaded
      ? this.checked(() => {
          const { session } = source.parts;
          if (!this.#game) {
            const span = { openMs: askedTime(session.settings) ?? 0, endMs: session.storyMs };
            this.#game = new Game(source, rulesOf(this, span, authoredStory(source)));
            this.#checkChildren(this.#game);
          }
          return standings(parseGoal(this.goal), this.#measure(this.#game));
        })
      : null;
    this.#standings = current ?? [];
    this.#judge(current && this.#game);
    const shown = JSON.stringify([
      this.#standings,
      this.#verdict,
      this.#game?.isOver,
      this.#game?.attempt.moves.length,
    ]);
    if (shown !== this.#rendered) this.requestUpdate();
    this.#rendered = shown;
    if (!this.#game) return;
    const early = this.#early;
    this.#early = null;
    if (!this.#otherStep) early?.click();
  }

  #checkChildren(game: Game): void {
    if (this.ownerDocument.readyState === 'loading')
      return this.ownerDocument.addEventListener('DOMContentLoaded', () => this.#checkChildren(game), { once: true });
    const { sliders, buttons } = controlsOf(this);
    this.complain(
      'for',
      sliders.length + buttons.length > 0 ? null : advice('challenge.error.no-controls'),
      'children',
    );
    this.#reasons(game);
    try {
      if (this.solution.trim()) this.#parse(game, 'solution', this.solution);
      this.complain('solution', null);
    } catch (error) {
      if (!(error instanceof BadAttribute)) throw error;
      // A slider reports its own errors.
      this.complain('solution', error.attribute === 'solution' ? error.phrase : null);
    }
  }

  #judge(game: Game | null): void {
    const attempt = game?.attempt ?? untouched;
    if (attempt === this.#judged) return;
    const before = this.#verdict;
    this.#judged = null;
    this.#reason = undefined;
    if (!game || attempt === untouched) this.#verdict = 'your-turn';
    else if (!game.isOver) this.#verdict = 'running';
    else {
      const why = whyLost(this.#standings);
      this.#judged = attempt;
      if (why) this.#reason = reasonFor(this.#reasons(game), authoredStory(game.source), attempt, this.#measure(game));
      if (!why) this.#verdict = game.isShown ? 'shown' : 'solved';
      else if (attempt.moves.length >= this.actions) this.#verdict = 'out-of-moves';
      else if (this.#reason?.isFinal) this.#verdict = 'dead-end';
      else this.#verdict = game.rules.turnMs > 0 && attempt.moves.length > 0 ? 'next-move' : 'missed';
      void this.#reveal();
      if (game.isShown) this.complain('solution', why);
    }
    if (game) this.#comment(game, before);
    this.internals.state('solved', this.solved);
    if (!game || !this.solved) return;
    const detail: SolveDetail = { time: endOf(attempt, game.rules) };
    this.dispatchEvent(new CustomEvent('ds-solve', { detail, bubbles: true, composed: true }));
  }

  #comment({ isOver, rules }: Game, before: Verdict): void {
    const { text } = this;
    const verdict = this.#verdict;
    const news = isOver ? this.#commentary.news(this.#standings, text) : '';
    const lesson = this.#isWon
      ? this.querySelectorAll(':scope > [slot=solved]')
      : this.#reason
        ? [this.#reason.element as Element]
        : [];
    const heading = text(`challenge.${verdict}`);
    if (this.#judged)
      this.#commentary.say(heading, verdict === 'shown' ? this.#moves : '', textOf(lesson), this.#isWon ? '' : news);
    // A turn is short, and the diagram announces what happens in it.
    else if (verdict !== before) this.#commentary.say(verdict === 'running' && rules.turnMs > 0 ? '' : heading);
  }

  get #isWon(): boolean {
    return this.#verdict === 'solved' || this.#verdict === 'shown';
  }

  get #moves(): string {
    const moves = this.#game?.attempt.moves.map(({ label }) => label) ?? [];
    return moves.length > 0 ? this.text('challenge.moves', { moves: moves.join('; ') }) : '';
  }

  /** Turns a button click into a move, instead of an action at the diagram's current time. */
  #press(event: Event): void {
    const button = (event.target as Element).closest(buttonSelector);
    const move = button && moveOf(buttonOf(button));
    if (!move) return;
    event.preventDefault();
    const game = this.#game;
    if (!game) return void (this.#early = button as HTMLElement);
    const { rules } = game;
    // After a solution, or with no moves left, the button begins a new attempt.
    const isSpent = game.isShown || game.attempt.moves.length >= this.actions;
    const before = isSpent ? { ...game.attempt, moves: [] } : game.attempt;
    const fromMs = rules.turnMs > 0 ? endOf(before, rules) : rules.openMs;
    this.#play({ ...before, moves: [...before.moves, move] }, fromMs);
  }

  #play(attempt: Attempt, fromMs: number, isShown = false): void {
    // The stage shows only the current step's diagram, and a script may play from any step.
    this.#otherStep?.dispatchEvent(new Event('ds-reveal-step'));
    this.#game?.play(attempt, fromMs, isShown);
    this.refresh();
  }

  /** The reading step that contains the challenge, unless it is the current one. */
  get #otherStep(): Element | null {
    const step = this.closest('[data-ds-for]:not([data-ds])');
    return step?.hasAttribute('aria-current') ? null : step;
  }

  /** Shows new text and the buttons below it. */
  async #reveal(): Promise<void> {
    this.requestUpdate();
    await this.updateComplete;
    if (!this.#otherStep) showEnd(this, this.preferences.reduced);
  }

  protected override updated(changed: PropertyValues): void {
    super.updated(changed);
    for (const element of reasonElements(this))
      (element as Element).toggleAttribute('hidden', element !== this.#reason?.element);
  }

  #renderConditions(): TemplateResult {
    const rows = this.#standings.length > 0 ? this.#standings : parseGoal(this.goal);
    const isBetweenTurns = this.#verdict === 'next-move';
    return conditionList(rows, this.text, { isOver: this.#game?.isOver === true, isBetweenTurns });
  }

  #renderStatus(): TemplateResult {
    const isWon = this.#isWon;
    // The moves are part of a solution. Otherwise the picture shows their effect, and only screen readers need the list.
    return html`<div part="status" class=${isWon ? 'won' : ''}>
      <b>${this.text(`challenge.${this.#verdict}`)}</b>
      <span class=${isWon ? '' : 'spoken'}>${this.solved ? nothing : this.#moves}</span>
      <slot name="why" ?hidden=${!this.#reason}></slot>
      <slot name="solved" ?hidden=${!isWon}></slot>
      <slot name="hint" ?hidden=${isWon || !this.#isHinted}></slot>
    </div>`;
  }

  #toggleHint(): void {
    this.#isHinted = !this.#isHinted;
    this.#commentary.say(this.#isHinted ? textOf(this.querySelectorAll(':scope > [slot=hint]')) : '');
    void this.#reveal();
  }

  protected override render(): TemplateResult {
    const { text, preferences } = this;
    const buttons = challengeButtons(text, {
      hasHint: this.querySelector(':scope > [slot=hint]') !== null,
      isHinted: this.#isHinted,
      hasSolution: this.solution.trim() !== '',
      retry: () => this.reset(),
      toggleHint: () => this.#toggleHint(),
      showSolution: () => this.showSolution(),
    });
    return html`<div class="root ${preferences.scheme(this.theme)}" part="base">
      <slot @slotchange=${() => this.requestUpdate()}></slot>
      ${problemList(this.messages, text)} ${this.#renderConditions()} ${this.#renderStatus()} ${buttons}
      <div class="spoken" role="status">${this.#commentary.message}</div>
    </div>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ds-challenge': DsChallenge;
  }
  interface HTMLElementEventMap {
    'ds-solve': CustomEvent<SolveDetail>;
  }
}

define('ds-challenge', DsChallenge);
