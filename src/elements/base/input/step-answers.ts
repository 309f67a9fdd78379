/** Shows the answers of a diagram's reading steps. Loaded only for steps that have some. */
import { unsafeCSS } from 'lit';
import { readAnswers, stepButtonOf } from '../../../story/answers/answers.ts';
import type { Answers } from '../../../story/answers/answers.ts';
import { play, positionsOf } from '../../../story/answers/positions.ts';
import { isOwnValue, valuesIn } from '../../../story/answers/values.ts';
import { untouched } from '../../../story/challenge/attempt.ts';
import type { Move } from '../../../story/challenge/attempt.ts';
import { reasonFor } from '../../../story/challenge/reasons.ts';
import { moveOf } from '../../../story/challenge/solution.ts';
import { measuredAt } from '../../../story/checks/measured-at.ts';
import type { MeasuredMoment } from '../../../story/checks/readout-conditions.ts';
import { reportBadChildren } from '../../../story/checks/report-bad-input.ts';
import { hasAnswers, positionAttribute } from '../../../story/markup/parse-step.ts';
import type { Story } from '../../../story/story.ts';
import type { Measures } from '../../../story/text/measures.ts';
import { authoredOf } from '../playback/authored.ts';
import { whenIdle } from '../checks/when-idle.ts';
import type { DiagramContext } from '../context.ts';
import { loadPart } from '../page/load-part.ts';
import { addPageStyles } from '../page/styled-element.ts';
import type { Session } from '../playback/session.ts';
import type { DsValue } from '../value/value.ts';
import { answerStyles } from './answer-styles.ts';

const styles = unsafeCSS(answerStyles);

/** A run at rest. */
interface Result {
  readonly story: Story;
  readonly measured: MeasuredMoment;
}

export class StepAnswers<Config extends object, State> {
  readonly #context: DiagramContext;
  readonly #session: Session<Config, State>;
  readonly #byStep = new Map<Element, Answers>();
  #steps: readonly Element[] = [];
  #measures: Measures = {};
  readonly #openings = new Map<Element, Result>();
  /** The recipe of the openings, as JSON. */
  #foreseen = '';
  /** The step whose opening answer does not apply for now. */
  #changed: Element | null = null;

  constructor(context: DiagramContext, session: Session<Config, State>) {
    this.#context = context;
    this.#session = session;
    addPageStyles(context.host, styles);
  }

  /** Reads the steps' answers, and reports their mistakes. */
  async read(steps: readonly Element[]): Promise<void> {
    const { host, problems } = this.#context;
    const authored = authoredOf(this.#session);
    const { plan, endMs, concept } = authored;
    const story = authored.story as unknown as Story;
    this.#measures = concept.measures ?? {};
    const read = steps.flatMap((step, at) => {
      if (!hasAnswers(step)) return [];
      const planned = plan.steps[at]!;
      return readAnswers({
        step,
        diagram: host,
        story,
        planned,
        endMs,
      });
    });
    const all = await Promise.all(read);
    this.#steps = steps;
    this.#foreseen = '';
    this.#byStep.clear();
    for (const answers of all) this.#byStep.set(answers.step as Element, answers);
    const phrases = all.flatMap((answers) => answers.problems.map(({ phrase }) => phrase));
    reportBadChildren(problems, phrases, 'answers');
    // A slider reports its own errors.
    for (const answers of all) this.#labelForPrint(answers).catch(() => undefined);
  }

  /** Printing does not wait for runs, so they happen beforehand, unless `ds-elements poster` has written the positions. */
  async #labelForPrint(answers: Answers): Promise<void> {
    const isLabelled = (): boolean => answers.step.querySelector(`[${positionAttribute}]`) !== null;
    if (isLabelled() || answers.problems.length > 0) return;
    await whenIdle(this.#context);
    const { printedOf } = await loadPart(() => import('../../../story/answers/printed.ts'));
    const played = await positionsOf(answers, true);
    if (isLabelled() || played.positions.length === 0) return;
    for (const reason of answers.reasons) {
      const { label: text, values } = printedOf(answers, played, reason);
      for (const value of values) (value.element as Element).textContent = value.text;
      if (!text) continue;
      const label = this.#context.host.ownerDocument.createElement('b');
      label.setAttribute(positionAttribute, '');
      label.textContent = `${text}: `;
      (reason.element as Element).prepend(label);
    }
  }

  /**
   * Shows, in each step with a slider, the answer for its opening values. Like the step's text, it describes the step at
   * rest and is there before the step has played, or a reader who scrolls on or listens would miss it.
   *
   * @param changed - The current step, if the reader has changed its run.
   */
  showOpenings(changed: Element | null): void {
    this.#changed = changed;
    // The visible run already reports model errors.
    if (!changed) this.#foresee().catch(() => undefined);
    for (const answers of this.#byStep.values()) this.#showOpening(answers);
  }

  /** Plays the steps on hidden runs, and again once the page or a control outside the steps has changed the story. */
  async #foresee(): Promise<void> {
    const story = this.#session.story as unknown as Story;
    const recipe = JSON.stringify(story.recipe);
    if (recipe === this.#foreseen) return;
    this.#foreseen = recipe;
    this.#openings.clear();
    for (const [step, answers] of this.#byStep) {
      if (answers.controls.sliders.length === 0) continue;
      const result = await play({ ...answers, story, planned: this.#plannedOf(step) }, untouched);
      if (recipe !== this.#foreseen) return;
      if (result) this.#openings.set(step, { story, measured: result.measured });
      this.#showOpening(answers);
    }
  }

  #plannedOf(step: Element): Answers['planned'] {
    return this.#session.plan.steps[this.#steps.indexOf(step)]!;
  }

  #showOpening(answers: Answers): void {
    const step = answers.step as Element;
    const { stepDriver, nowMs, clock } = this.#session;
    const isCurrent = stepDriver.isInStep && step === this.#steps[stepDriver.index];
    const rests = isCurrent && !clock.underway && nowMs === this.#plannedOf(step).restMs;
    const foreseen = step !== this.#changed && this.#openings.get(step);
    // A script may have acted on the run on screen.
    const opening = foreseen && rests ? this.#onScreen : foreseen;
    const found = opening && this.#select(answers, opening, []);
    // A number from another diagram follows that diagram's playhead.
    const isForeseen = found && valuesIn(found).every((value) => isOwnValue(value, answers.diagram));
    const answer = found && (isForeseen || rests) ? found : null;
    const before = step.querySelector<HTMLElement>('[data-ds-shown=opening]');
    if (answer === before) return;
    before?.removeAttribute('data-ds-shown');
    before?.toggleAttribute('hidden', true);
    answer?.setAttribute('data-ds-shown', 'opening');
    answer?.removeAttribute('hidden');
  }

  /** The answer that is true of the run on screen, after these presses. */
  find(step: Element, pressed: readonly Element[]): HTMLElement | null {
    const answers = this.#byStep.get(step);
    if (!answers) return null;
    const moves = pressed.flatMap((button) => moveOf(stepButtonOf(button)) ?? []);
    return this.#select(answers, this.#onScreen, moves);
  }

  get #onScreen(): Result {
    const { story, run } = this.#session;
    return { story: story as unknown as Story, measured: measuredAt(story, run, this.#measures) };
  }

  /** Finds the answer for a result, and gives it that result's numbers. */
  #select(answers: Answers, { story, measured }: Result, moves: readonly Move[]): HTMLElement | null {
    const { values } = this.#context.settings;
    // The story already has the reader's other values.
    const choices = answers.reasons
      .flatMap(({ after }) => after.choices)
      .flatMap(({ parameter }) =>
        parameter.spec.change === 'view' ? { parameter, value: parameter.read(values) } : [],
      );
    const answer = reasonFor(answers.reasons, story, { choices, moves }, measured)?.element;
    if (!answer) return null;
    for (const value of valuesIn(answer))
      if (isOwnValue(value, answers.diagram)) (value as Partial<DsValue>).hold?.(measured.readouts);
    return answer as HTMLElement;
  }
}
