/** After the first render, checks the author's timed markup for actions with no effect and names that match nothing. */
import { isSame } from '../../../scene/is-same.ts';
import { reportBadChildren, reportBadPictures } from '../../../story/checks/report-bad-input.ts';
import { whenIdle } from '../checks/when-idle.ts';
import type { DiagramContext } from '../context.ts';
import { loadPart } from '../page/load-part.ts';
import type { WrittenLook } from '../../../story/picture/camera-focus.ts';
import { checkNames } from './check-names.ts';
import type { Session } from './session.ts';
import { looksOf } from '../../../story/markup/looks.ts';
import type { StepRequest } from '../../../story/markup/reading-plan.ts';
import { briefNotes } from '../../../story/markup/brief-notes.ts';

export class LookAhead<Config extends object, State> {
  readonly #context: DiagramContext;
  readonly #session: Session<Config, State>;
  /** The lists of names that were checked last. */
  #lists = '';
  /** The settings and the steps' pictures that were checked last. */
  #pictured: readonly unknown[] = [];

  /** The steps whose times were checked last. */
  #steps: unknown;

  constructor(context: DiagramContext, session: Session<Config, State>) {
    this.#context = context;
    this.#session = session;
    context.changes.listen((change) => {
      // A reader's value is not the author's mistake.
      if (session.varied) return;
      if (change === 'restart') this.#look();
      if (change === 'frame' || change === 'events') return;
      void this.#reportNames(change === 'restart').catch(() => undefined);
      void this.#reportStepTimes(change === 'restart').catch(() => undefined);
      void this.#reportPictures(change === 'restart').catch(() => undefined);
    });
  }

  #look(): void {
    const { problems, settings } = this.#context;
    const { leader } = this.#session;
    checkNames(this.#context, this.#session);
    const from = this.#session.scenario?.actions.length ?? 0;
    const to = from + this.#session.children.actions.length + this.#session.plan.actions.length;
    const looks = looksOf(this.#session.children, this.#session.steps, this.#session.plan);
    // The run itself reports load failures and model errors.
    if (looks.length === 0) problems.clear('look');
    else void this.#reportLooks(looks).catch(() => undefined);
    void this.#reportBriefNotes().catch(() => undefined);
    // Detect a story that ends too soon, or before its opening time or one of its notes.
    const least = [
      this.#session.pace,
      Number(settings.get('time')),
      ...this.#session.children.notes.map(({ fromMs }) => fromMs),
    ];
    const isShort = this.#session.playhead.durationMs < Math.max(...least);
    if ((from === to && !isShort) || leader) for (const key of ['idle', 'reconnected']) problems.clear(key);
    else void this.#reportIdle(from, to, isShort).catch(() => undefined);
  }

  /** The current run, and a check that it is still current after an await. */
  get #ahead() {
    const { host, settings } = this.#context;
    const { run, playhead } = this.#session;
    return {
      input: { concept: this.#session.concept, specs: settings.specs, recipe: run.recipe, endMs: playhead.durationMs },
      goesOn: (): boolean => this.#session.run === run && host.isConnected,
    };
  }

  async #reportBriefNotes(): Promise<void> {
    const { host, problems, settings } = this.#context;
    const session = this.#session;
    await whenIdle(this.#context);
    const speed = Number(settings.get('speed'));
    const brief = briefNotes(
      session.figure.isFigure ? [] : session.children.notes,
      session.steps,
      (ms) => session.run.paceAt(ms) * speed,
    );
    const words = brief.length > 0 ? await loadPart(() => import('../../../story/checks/suggestions.ts')) : null;
    if (host.isConnected) reportBadChildren(problems, words ? brief.map(words.briefNoteMessage) : [], 'brief', true);
  }

  async #reportIdle(from: number, to: number, isShort: boolean): Promise<void> {
    const { problems, settings } = this.#context;
    const { concept, descriptions, recipe: authored, state, children, pace } = this.#session;
    const { input, goesOn } = this.#ahead;
    const own = { ...input, own: [from, to] } as const;
    const names = concept.nodes(state).flatMap((id) => [id, descriptions.nameOf(id, state)]);
    await whenIdle(this.#context);
    const idle =
      goesOn() && from < to
        ? await (await loadPart(() => import('../../../story/run/dry-run.ts'))).dryRun(own, goesOn)
        : [];
    const words =
      idle.length > 0 || isShort ? await loadPart(() => import('../../../story/checks/suggestions.ts')) : null;
    const verbs = concept.actions.map(({ action }) => action);
    if (!goesOn()) return;
    const short = words?.shortStoryMessages(settings, children.notes, own.endMs, pace) ?? [];
    const found = words?.idleActionMessages(idle, authored.actions, own, verbs, names) ?? [];
    const notes = found.filter((_, at) => idle[at]!.reconnected);
    reportBadChildren(problems, [...short, ...found.filter((phrase) => !notes.includes(phrase))], 'idle');
    reportBadChildren(problems, notes, 'reconnected', true);
  }

  async #reportStepTimes(isNewRun: boolean): Promise<void> {
    const session = this.#session;
    const { steps } = session;
    if (steps === this.#steps && !isNewRun) return;
    this.#steps = steps;
    if (steps.length === 0) return this.#context.problems.clear('step times');
    await whenIdle(this.#context);
    const isCurrent = (): boolean => steps === this.#steps && !session.varied && !session.touched && !session.restored;
    if (!isCurrent()) return;
    const endMs = session.storyMs;
    const mayBeWrong = ({ message, timeMs, untilMs }: StepRequest): boolean =>
      message !== undefined || Math.max(timeMs ?? 0, session.concept.scripted ? (untilMs ?? 0) : 0) > endMs;
    const checks = steps.some(mayBeWrong) ? await loadPart(() => import('../../../story/checks/step-times.ts')) : null;
    const phrases = checks?.mistimedSteps(session, endMs).map(({ phrase }) => phrase) ?? [];
    if (isCurrent()) reportBadChildren(this.#context.problems, phrases, 'step times');
  }

  async #reportNames(isNewRun: boolean): Promise<void> {
    const { problems, settings } = this.#context;
    // A scenario's own lists need no check.
    const own = (name: string): string => (settings.textOf(name) === null ? '' : String(settings.get(name)));
    const written = [
      /=.*/.exec(own('names')),
      ...['hide', 'bodies', 'cargo'].map(own),
      ...this.#session.steps.map(({ hide }) => hide),
      this.#session.usesTrail ? 'trail' : '',
    ];
    const lists = written.join('\n').trim();
    if (lists === this.#lists && !isNewRun) return;
    this.#lists = lists;
    if (lists === '') return problems.clear('hide');
    await whenIdle(this.#context);
    const { unknownNames } = await loadPart(() => import('../../../story/checks/unknown-names.ts'));
    const { goesOn } = this.#ahead;
    const found = await unknownNames(this.#session.story, settings, this.#session.steps, goesOn);
    const phrases = found.map(({ phrase }) => phrase);
    if (goesOn() && lists === this.#lists) reportBadChildren(problems, phrases, 'hide');
  }

  async #reportPictures(isNewRun: boolean): Promise<void> {
    const { problems, settings } = this.#context;
    const session = this.#session;
    const named = session.steps.map(({ picture }) => picture);
    if (settings.textOf('picture') === null && !named.some(Boolean)) return problems.clear('picture');
    if (!isNewRun && isSame(this.#pictured, [settings.values, named])) return;
    const checked = (this.#pictured = [settings.values, named]);
    await whenIdle(this.#context);
    const { unfitPictures } = await loadPart(() => import('../../../story/checks/unfit-pictures.ts'));
    const { input, goesOn } = this.#ahead;
    // A live attribute changes the run in place, so only the markup's own recipe has its new value.
    const story = { ...session.story, ...(!session.restored && { recipe: session.recipe }) };
    const found = await unfitPictures(story, { settings, steps: session.steps, plan: session.plan, ...input }, goesOn);
    if (goesOn() && checked === this.#pictured) reportBadPictures(problems, found);
  }

  async #reportLooks(looks: readonly WrittenLook[]): Promise<void> {
    const { problems } = this.#context;
    const { input, goesOn } = this.#ahead;
    await whenIdle(this.#context);
    const { unknownLooks } = await loadPart(() => import('../../../story/checks/unknown-looks.ts'));
    if (!goesOn()) return;
    const { story, settings, naming } = this.#session;
    const found = await unknownLooks(
      looks,
      story,
      { endMs: input.endMs, naming, settings, tall: this.#session.tall },
      goesOn,
    );
    if (goesOn())
      reportBadChildren(
        problems,
        found.map(({ phrase }) => phrase),
        'look',
      );
  }
}
