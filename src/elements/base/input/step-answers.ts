/** Shows the answers of a diagram's reading steps. Loaded only for steps that have some. */
import { unsafeCSS } from 'lit';
import { readAnswers, stepButtonOf } from '../../../story/answers/answers.ts';
import type { Answers } from '../../../story/answers/answers.ts';
import { reasonFor } from '../../../story/challenge/reasons.ts';
import { moveOf } from '../../../story/challenge/solution.ts';
import { reportBadChildren } from '../../../story/checks/report-bad-input.ts';
import { hasAnswers, positionAttribute } from '../../../story/markup/parse-step.ts';
import { momentOf } from '../../../story/moment.ts';
import { namingOf } from '../../../story/naming.ts';
import type { Story } from '../../../story/story.ts';
import type { Measures } from '../../../story/text/measures.ts';
import { whenIdle } from '../checks/when-idle.ts';
import type { DiagramContext } from '../context.ts';
import { loadPart } from '../page/load-part.ts';
import { addPageStyles } from '../page/styled-element.ts';
import type { Session } from '../playback/session.ts';
import { answerStyles } from './answer-styles.ts';

const styles = unsafeCSS(answerStyles);

export class StepAnswers<Config extends object, State> {
  readonly #context: DiagramContext;
  readonly #session: Session<Config, State>;
  readonly #byStep = new Map<Element, Answers>();
  #measures: Measures = {};

  constructor(context: DiagramContext, session: Session<Config, State>) {
    this.#context = context;
    this.#session = session;
    addPageStyles(context.host, styles);
  }

  /** Reads the steps' answers, and reports their mistakes. */
  async read(steps: readonly Element[]): Promise<void> {
    const { host, problems } = this.#context;
    const { plan, storyMs, concept } = this.#session;
    const story = this.#session.story as unknown as Story;
    this.#measures = (await concept.measures?.()) ?? {};
    const read = steps.flatMap((step, at) => {
      if (!hasAnswers(step)) return [];
      const planned = plan.steps[at]!;
      return readAnswers({
        step,
        diagram: host,
        story,
        planned,
        endMs: storyMs,
      });
    });
    const all = await Promise.all(read);
    this.#byStep.clear();
    for (const answers of all) this.#byStep.set(answers.step as Element, answers);
    const faults = all.flatMap(({ mistakes }) => mistakes.map(({ phrase }) => phrase));
    reportBadChildren(problems, faults, 'answers');
    // A slider reports its own errors.
    for (const answers of all) this.#labelForPrint(answers).catch(() => undefined);
  }

  /** Printing does not wait for runs, so they happen beforehand, unless `ds-elements poster` has written the positions. */
  async #labelForPrint(answers: Answers): Promise<void> {
    const isLabelled = (): boolean => answers.step.querySelector(`[${positionAttribute}]`) !== null;
    if (isLabelled() || answers.mistakes.length > 0) return;
    await whenIdle(this.#context);
    const { positionsOf, positionText } = await loadPart(() => import('../../../story/answers/positions.ts'));
    const { positions } = await positionsOf(answers);
    if (isLabelled()) return;
    for (const reason of answers.reasons) {
      const text = positionText(answers, positions, reason);
      if (!text) continue;
      const label = this.#context.host.ownerDocument.createElement('b');
      label.setAttribute(positionAttribute, '');
      label.textContent = `${text}: `;
      (reason.element as Element).prepend(label);
    }
  }

  /** The answer that is true of the run on screen, after these presses. */
  find(step: Element, pressed: readonly Element[]): HTMLElement | null {
    const answers = this.#byStep.get(step);
    if (!answers) return null;
    const { story, run } = this.#session;
    const { values } = this.#context.settings;
    const moment = momentOf(story, run);
    const measured = { readouts: story.concept.readouts(moment), measures: this.#measures, ...namingOf(story, moment) };
    // The story already has the reader's other values.
    const choices = answers.reasons
      .flatMap(({ after }) => after.choices)
      .flatMap(({ parameter }) =>
        parameter.spec.change === 'view' ? { parameter, value: parameter.read(values) } : [],
      );
    const moves = pressed.flatMap((button) => moveOf(stepButtonOf(button)) ?? []);
    const reason = reasonFor(answers.reasons, story as unknown as Story, { choices, moves }, measured);
    return (reason?.element as HTMLElement | undefined) ?? null;
  }
}
