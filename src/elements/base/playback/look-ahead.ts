/** After the first render, checks the author's timed markup for actions with no effect and names that match nothing. */
import { isSame } from '../../../scene/is-same.ts';
import { reportBadChildren, reportBadPictures } from '../../../story/checks/report-bad-input.ts';
import { authoredOf, settledOf } from './authored.ts';
import type { Authored } from './authored.ts';
import { whenIdle } from '../checks/when-idle.ts';
import type { DiagramContext } from '../context.ts';
import { loadPart } from '../page/load-part.ts';
import { checkNames } from './check-names.ts';
import type { Session } from './session.ts';
import { loadWording } from '../../../story/wording/load.ts';
import { looksOf } from '../../../story/markup/looks.ts';
import type { StepRequest } from '../../../story/markup/reading-plan.ts';
import { scenarioOf } from '../../../story/settings/resolved-settings.ts';
import { paceAt } from '../../../story/run/run.ts';
import { startRun } from '../../../story/story.ts';
import { isFigure } from '../../../story/figure/span.ts';
import { briefNotes } from '../../../story/markup/brief-notes.ts';
import { faultActions } from '../../../story/markup/script.ts';
import { askedTime } from '../../../story/settings/time.ts';

const paceOf = <Config extends object, State>(authored: Authored<Config, State>, ms: number): number =>
  paceAt(ms, authored.concept.pace, scenarioOf(authored), authored.recipe.actions);

export class LookAhead<Config extends object, State> {
  readonly #context: DiagramContext;
  readonly #session: Session<Config, State>;
  /** The author's story when the run last restarted. A reader's restart leaves it as it is. */
  #started: unknown;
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
      if (change === 'frame' || change === 'events') return;
      // A diagram that opens with a permalink does not restart.
      const isNewStory = change === 'restart' ? this.#started !== this.#authored : session.restored && !this.#started;
      if (change === 'restart') checkNames(context, session);
      if (isNewStory) this.#look();
      void this.#reportNames(isNewStory).catch(() => undefined);
      void this.#reportStepTimes(isNewStory).catch(() => undefined);
      void this.#reportPictures(isNewStory).catch(() => undefined);
    });
  }

  get #authored(): Authored<Config, State> {
    return authoredOf(this.#session);
  }

  #look(): void {
    const { problems } = this.#context;
    const authored = (this.#started = this.#authored);
    const { settings, children, steps, plan } = authored;
    const from = scenarioOf(authored)?.actions.length ?? 0;
    const to = from + faultActions(authored).length + children.actions.length + plan.actions.length;
    const looks = looksOf(children, steps, plan);
    // The run itself reports load failures and model errors.
    if (looks.length === 0) problems.clear('look');
    else void this.#reportLooks().catch(() => undefined);
    void this.#reportBriefNotes().catch(() => undefined);
    // Detect a story that ends too soon, or before its opening time or one of its notes.
    const least = [paceOf(authored, 0), askedTime(settings) ?? 0, ...children.notes.map(({ fromMs }) => fromMs)];
    const isShort = authored.endMs < Math.max(...least);
    if ((from === to && !isShort) || this.#session.leader || authored.isSaved)
      for (const key of ['idle', 'reconnected']) problems.clear(key);
    else void this.#reportIdle(from, to, isShort).catch(() => undefined);
  }

  /** Returns a test of whether the page still has the same story after an await. */
  #watchStory(): () => boolean {
    const started = this.#started;
    const { isSaved } = this.#authored;
    return () => started === this.#started && isSaved === this.#authored.isSaved && this.#context.host.isConnected;
  }

  async #reportBriefNotes(): Promise<void> {
    const { host, problems } = this.#context;
    await whenIdle(this.#context);
    // A figure's captions set its pace, so none is too brief and settling would be wasted.
    const authored = isFigure(this.#authored) ? this.#authored : await settledOf(this.#authored);
    const speed = Number(authored.settings.get('speed'));
    const notes = isFigure(authored) ? [] : authored.children.notes;
    const brief = briefNotes(notes, authored.steps, (ms) => paceOf(authored, ms) * speed);
    const words = brief.length > 0 ? await loadPart(() => import('../../../story/checks/suggestions.ts')) : null;
    if (host.isConnected) reportBadChildren(problems, words ? brief.map(words.briefNoteMessage) : [], 'brief', true);
  }

  async #reportIdle(from: number, to: number, isShort: boolean): Promise<void> {
    const { problems } = this.#context;
    const authored = this.#authored;
    const goesOn = this.#watchStory();
    await whenIdle(this.#context);
    if (!goesOn()) return;
    const { concept, settings, children, recipe, story, endMs } = await settledOf(authored);
    const own = { ...story, endMs, own: [from, to] } as const;
    const idle =
      from < to ? await (await loadPart(() => import('../../../story/run/dry-run.ts'))).dryRun(own, goesOn) : [];
    const words =
      idle.length > 0 || isShort ? await loadPart(() => import('../../../story/checks/suggestions.ts')) : null;
    const verbs = concept.actions.map(({ action }) => action);
    if (!goesOn()) return;
    const nodesIn = (state: State) => [concept.nodes(state), story.nameOf.at(state)] as const;
    const short = words?.shortStoryMessages(settings, children.notes, endMs, paceOf(authored, 0)) ?? [];
    const found =
      words?.idleActionMessages(idle, recipe.actions, own, verbs, ...nodesIn(startRun(story).timeline.state)) ?? [];
    const notes = found.filter((_, at) => idle[at]!.reconnected);
    reportBadChildren(problems, [...short, ...found.filter((phrase) => !notes.includes(phrase))], 'idle');
    reportBadChildren(problems, notes, 'reconnected', true);
  }

  async #reportStepTimes(isNewStory: boolean): Promise<void> {
    const { steps, concept } = this.#session;
    if (steps === this.#steps && !isNewStory) return;
    this.#steps = steps;
    if (steps.length === 0) return this.#context.problems.clear('step times');
    await whenIdle(this.#context);
    const isCurrent = (): boolean => steps === this.#steps && !this.#authored.isSaved;
    if (!isCurrent()) return;
    const authored = this.#authored;
    const { endMs } = authored;
    const mayBeWrong = ({ message, clauses, timeMs, untilMs }: StepRequest): boolean =>
      (message ?? clauses) !== undefined || Math.max(timeMs ?? 0, concept.scripted ? (untilMs ?? 0) : 0) > endMs;
    const checks = steps.some(mayBeWrong) ? await loadPart(() => import('../../../story/checks/step-times.ts')) : null;
    const phrases = checks?.mistimedSteps(authored, endMs).map(({ phrase }) => phrase) ?? [];
    if (isCurrent()) reportBadChildren(this.#context.problems, phrases, 'step times');
  }

  async #reportNames(isNewStory: boolean): Promise<void> {
    const { problems } = this.#context;
    const { settings, steps } = this.#authored;
    // A scenario's own lists need no check.
    const own = (name: string): string => (settings.textOf(name) === null ? '' : String(settings.get(name)));
    const mayBeIdle = (steps.length > 0 ? ['loop', 'autoPace'] : ['loop', 'follow', 'bodies', 'cargo']).filter(own);
    const written = [
      /.*[=＝].*/.exec(own('names')),
      ...['hide', 'bodies', 'cargo'].map(own),
      ...steps.map(({ hide }) => hide),
      this.#session.usesTrail ? 'trail' : '',
      ...mayBeIdle,
    ];
    const lists = written.join('\n').trim();
    if (lists === this.#lists && !isNewStory) return;
    this.#lists = lists;
    problems.clear('idle attributes');
    if (lists === '') return problems.clear('hide');
    await whenIdle(this.#context);
    const { unknownNames } = await loadPart(() => import('../../../story/checks/unknown-names.ts'));
    await Promise.allSettled([loadWording(settings.values, loadPart)]);
    const goesOn = this.#watchStory();
    const latest = await settledOf(this.#authored);
    const found = await unknownNames(latest.story, latest.settings, latest.steps, goesOn);
    if (!goesOn() || lists !== this.#lists) return;

    const mistakes = found.map(({ phrase }) => phrase);
    reportBadChildren(problems, mistakes, 'hide');
    if (found.length > 0 || mayBeIdle.length === 0) return;
    const { idleAttributes } = await loadPart(() => import('../../../story/checks/idle-attributes.ts'));
    const idle = await idleAttributes(latest.story, latest, goesOn);
    if (goesOn() && lists === this.#lists) reportBadChildren(problems, idle, 'idle attributes', true);
  }

  async #reportPictures(isNewStory: boolean): Promise<void> {
    const { problems } = this.#context;
    const { settings, steps } = this.#authored;
    const named = steps.map(({ picture }) => picture);
    if (settings.textOf('picture') === null && !named.some(Boolean)) return problems.clear('picture');
    if (!isNewStory && isSame(this.#pictured, [settings.values, named])) return;
    const checked = (this.#pictured = [settings.values, named]);
    await whenIdle(this.#context);
    const { unfitPictures } = await loadPart(() => import('../../../story/checks/unfit-pictures.ts'));
    const goesOn = this.#watchStory();
    const authored = await settledOf(this.#authored);
    const found = await unfitPictures(authored.story, authored, goesOn);
    if (goesOn() && checked === this.#pictured) reportBadPictures(problems, found);
  }

  async #reportLooks(): Promise<void> {
    const goesOn = this.#watchStory();
    await whenIdle(this.#context);
    const { unknownLooks } = await loadPart(() => import('../../../story/checks/unknown-looks.ts'));
    if (!goesOn()) return;
    const { story, settings, endMs, children, steps, plan } = await settledOf(this.#authored);
    const looks = looksOf(children, steps, plan);
    const found = await unknownLooks(looks, story, { endMs, settings, tall: this.#session.tall }, goesOn);
    const phrases = found.map(({ phrase }) => phrase);
    if (goesOn()) reportBadChildren(this.#context.problems, phrases, 'look');
  }
}
