/** Runs actions on the modelled system for readers, scripts and markup. */
import type { Action, ActedBy, ActionArguments, ActionResult } from '../../../models/kernel/model.ts';
import { isSetting, takeOver } from '../../../models/kernel/model.ts';
import { coerceSetting } from '../../../models/kernel/settings.ts';
import type { SettingValue } from '../../../models/kernel/settings.ts';
import type { DiagramContext } from '../context.ts';
import { isCut } from '../cut-arguments.ts';
import { fire } from '../events.ts';
import { message, type MessageId } from '../../../story/text/message.ts';
import type { PhraseValues } from '../../../story/text/strings.ts';
import { unheededArgument } from '../../../story/run/table-arguments.ts';
import { schedulingSettings } from '../../../story/settings/scheduling.ts';
import { allowedOf } from '../../../story/settings/allowed-values.ts';
import { isMissingTarget, withMissingCount } from '../../../story/checks/missing-node.ts';
import type { EventReporter } from './event-reporter.ts';
import type { CameraLooks } from './camera-targets.ts';
import type { Playhead } from './playhead.ts';
import { inTurn, runViewCommand } from './view-commands.ts';
import type { SessionState } from './session.contract.ts';
import type { KeyIn, StringId } from '../../../languages/words.ts';
import { loadPart } from '../page/load-part.ts';
import { freePlayAfter } from '../../../story/run/free-play.ts';
import { isChoice } from '../../../story/run/yielding.ts';

/** Maximum length of a rejection reason, in characters. */
const longestReason = 300;
/** How far the run may skip ahead to reach a response, in seconds of playback. */
const longestWaitSeconds = 20;
/** How long a story takes to show the effect of an action, in seconds of playback. */
const effectSeconds = 8;

/** A model-independent view of another diagram's actions. */
export type AnyActions = Pick<Actions<object, unknown>, 'act' | 'tag' | 'readonly'>;

export class Actions<Config extends object, State> {
  readonly #context: DiagramContext;
  readonly #session: SessionState<Config, State>;
  readonly #playhead: Playhead;
  readonly #events: EventReporter<Config, State>;
  readonly #looks: CameraLooks<Config, State>;
  #maySkip = true;
  leader: AnyActions | null = null;

  constructor(
    context: DiagramContext,
    session: SessionState<Config, State>,
    playhead: Playhead,
    events: EventReporter<Config, State>,
    looks: CameraLooks<Config, State>,
  ) {
    this.#looks = looks;
    this.#context = context;
    this.#session = session;
    this.#playhead = playhead;
    this.#events = events;
  }

  get tag(): string {
    return this.#context.host.localName;
  }

  /** Whether reader actions are disabled. */
  get readonly(): boolean {
    return this.#context.settings.get('readonly') === true;
  }

  /**
   * Runs a list of actions and view commands from any source.
   *
   * @param maySkip - False if the caller decides how far the run goes on.
   */
  obey(commands: readonly Action[], by: ActedBy, onRefused?: () => void, maySkip = true): void {
    inTurn(this.#session, commands, (command) => {
      const { action, target, args } = command;
      const viewed = runViewCommand(this.#session, command, by === 'user' ? 'user' : 'author');
      this.#maySkip = maySkip;
      const { ok } = viewed ?? this.act(action, target, args, by);
      this.#maySkip = true;
      if (!ok) onRefused?.();
    });
  }

  /**
   * Runs an action at the target of any pending seek. For scripts, a short seek finishes synchronously; otherwise the
   * action is deferred. Both a `ds-act` listener and the system can reject it.
   *
   * @param isForReader - It repeats what a reader did in a synchronized diagram.
   */
  act(
    action: string,
    target: string | undefined,
    args: ActionArguments | undefined,
    by: ActedBy,
    isForReader = false,
  ): ActionResult {
    const { host, language } = this.#context;
    this.#context.problems.clear('deferred action');
    const refused = (why: KeyIn<StringId, 'refused.'>): ActionResult => ({
      ok: false,
      id: `refused.${why}`,
      reason: language.text(`refused.${why}`),
    });
    if (this.#session.halted) return refused('stopped');
    // Any other action of a reader ends the story, and so needs no rehearsal.
    if (by !== 'user' || isChoice({ action })) this.#session.figure.finishRehearsal();
    if (by === 'user' && this.#session.clock.underway) {
      this.#session.clock.afterSeek(() => this.act(action, target, args, by));
      return { ok: true };
    }
    if (this.#session.clock.deferIfFar(() => this.#actLater(action, target, args, by)))
      return { ok: true, pending: true };
    if (by === 'user' && this.readonly) return refused('readonly');
    if (by === 'user' && this.#actOnLeader(action, target, args)) return { ok: true };
    const asked = { action, ...(target !== undefined && { target }), ...(args && { args }) };
    if (!fire(host, 'ds-act', { ...asked, by })) return refused('page');
    const { concept, descriptions } = this.#session;
    if (isSetting(concept.model, asked)) return this.#setByAction(args, by, isForReader);
    const spec = by === 'user' ? concept.actions.find((each) => each.action === action) : undefined;
    const defaults = spec?.defaults?.(this.#session.state, this.#session.moment);
    const command = defaults ? { ...asked, args: { ...defaults, ...args } } : asked;
    const result = this.#apply(descriptions.withIds(command), by, isForReader, target);
    if (result.ok) this.#checkArguments(asked);
    return result;
  }

  /** The action has run, so its result cannot say that an argument was not obeyed. */
  #checkArguments(action: Action): void {
    if (unheededArgument(this.#session.concept, action) === undefined) return this.#context.problems.clear('argument');
    loadPart(() => import('../../../story/checks/buttons.ts')).then(
      ({ whyUnheeded }) =>
        this.#context.problems.report('argument', {
          code: 'bad-action',
          topic: `argument of ${action.action}`,
          phrase: whyUnheeded(`"${action.action}"`, this.#session.concept, action)!,
        }),
      () => undefined,
    );
  }

  /** The caller of a deferred action already has its result, so a rejection is reported on the diagram. */
  #actLater(action: string, target: string | undefined, args: ActionArguments | undefined, by: ActedBy): void {
    const result = this.act(action, target, args, by);
    if (result.ok) return;
    const phrase = message('child.no-effect', { child: `act("${action}")`, why: result.reason });
    this.#context.problems.report('deferred action', {
      code: 'bad-action',
      topic: 'deferred action',
      phrase,
    });
  }

  /**
   * Forwards a reader's action to a leader of the same type, so that it applies to both. Returns whether the leader
   * accepted it.
   */
  #actOnLeader(action: string, target: string | undefined, args: ActionArguments | undefined): boolean {
    const { leader } = this;
    const { concept, descriptions } = this.#session;
    if (
      !leader ||
      leader.tag !== this.tag ||
      leader.readonly ||
      !concept.actions.some((spec) => spec.action === action)
    )
      return false;
    const { over } = this.#session.clock;
    const { ok } = leader.act(action, target && descriptions.idOf(target), args, 'script', true);
    if (ok) this.#session.clock.goOn(over);
    return ok;
  }

  #setByAction(args: ActionArguments | undefined, by: ActedBy, isForReader: boolean): ActionResult {
    const { host, settings } = this.#context;
    const { descriptions } = this.#session;
    const reject = (id: MessageId, values: PhraseValues): ActionResult => ({
      ok: false,
      id,
      reason: descriptions.say(message(id, values)),
    });
    const name = String(args?.['name'] ?? '');
    const spec = settings.specs.get(name);
    if (spec?.change !== 'live') return reject('command.fixed-setting', { name: name.slice(0, 40) });
    const value = coerceSetting(args?.['value'], spec)?.value;
    if (value === undefined) return reject('command.invalid-value', { name, allowed: allowedOf(spec) });
    const result = this.set(name, value, by, isForReader);
    if (result.ok && by === 'user') fire(host, 'ds-change', { name, value });
    return result.ok ? { ok: true, value: this.#session.inForce(name) } : result;
  }

  /** Changes a live setting from the current time on. */
  set(name: string, value: SettingValue, by: ActedBy, isForReader = false): ActionResult {
    return this.#apply({ action: 'set', args: { name, value: value === Infinity ? 'never' : value } }, by, isForReader);
  }

  /** Starts over with the story's system, but without its faults and captions. */
  startHealthy(): void {
    const session = this.#session;
    const from = session.nowMs;
    session.rewind();
    const { run, clock, figure } = session;
    run.restart({ ...run.recipe, actions: [] });
    for (const name of schedulingSettings.filter((each) => Number.isFinite(run.settings[each])))
      run.act({ action: 'set', args: { name, value: 'never' } }, 'script');
    // A partition can be a setting, which is in force from the start.
    if (isCut(session.state)) run.act({ action: 'heal' }, 'script');

    void this.#playhead.go(figure.span?.openMs ?? 0);
    this.#playhead.emitSeek(from);
    clock.afterSeek(() => {
      this.#apply(takeOver, 'user', false);
      clock.goOn(true);
    });
  }

  /** @param asked - The target as the caller named it. */
  #apply(action: Action, by: ActedBy, isForReader: boolean, asked?: string): ActionResult {
    const { language, announcer } = this.#context;
    const { over } = this.#session.clock;
    const { figure, isSynced } = this.#session;
    const command = { ...action, ...(isForReader && { isForReader }) };
    const result = this.#session.guard(() => this.#session.run.act(command, by, this.#session.telling));
    if (!result) return { ok: false, id: 'refused.stopped', reason: language.text('refused.stopped') };
    if (!result.ok) {
      // A node that does not exist has no display name, and the caller may not know its id.
      const isMissing =
        asked !== undefined && isMissingTarget(result.id) && result.values?.['target'] === action.target;
      const { descriptions, story } = this.#session;
      const why = descriptions.reasonOf(isMissing ? { ...result, values: { target: asked } } : result);
      // A reader cannot write an attribute.
      const cured = by !== 'user' && withMissingCount({ template: '{why}', values: { why } }, result, action, story);
      const said = cured ? descriptions.say(cured) : why;
      // The reason may quote arbitrary input, so truncate it.
      const reason = said.length > longestReason ? `${said.slice(0, longestReason)}…` : said;
      if (by === 'user') announcer.refuse(reason);
      return { ok: false, ...(result.id !== undefined && { id: result.id }), reason };
    }
    if (by === 'user') this.#session.clock.goOn(over);
    else if (over) this.#playhead.isExtended = true;
    if (by === 'user') this.#looks.follow(result.events);
    if (by === 'user' || isForReader) this.#session.outcome.await(action, result.events);
    this.#events.report(result.events, 'act', by === 'user');
    if (by === 'user' && !isSynced) this.#addRequests();
    if (by === 'user' && this.#maySkip && this.#context.preferences.reduced) {
      if (this.#session.telling.onAction.isApart) this.#skipToOutcome();
      else if (figure.span && !this.#session.concept.scripted) this.#skipAhead();
    }
    return { ok: true, ...(result.value !== undefined && { value: result.value }) };
  }

  #addRequests(): void {
    const session = this.#session;
    const { settings, figure, run } = session;
    if (run.freePlayUs === undefined) return;

    // A figure's rates belong to its story, whoever wrote them.
    const isWritten = (name: string): boolean => !figure.isFigure && settings.textOf(name) !== null;
    session.guard(() => {
      for (const action of freePlayAfter(session.concept, session.moment, isWritten))
        this.#events.report(run.act(action, 'script').events, 'act');
    });
  }

  /** With reduced motion, shows what an action leads to. It waits for the other actions of the same press. */
  #skipAhead(): void {
    const { nowMs, run, clock } = this.#session;
    queueMicrotask(() => {
      // A seek reports no events, so it would pass the answer unnoticed.
      this.#skipToOutcome();
      void clock.seek(Math.max(run.nowMs, nowMs + effectSeconds * run.paceAt(Infinity)), undefined, true);
    });
  }

  /** With reduced motion, playback would not reach the response to a request, so skip to it. */
  #skipToOutcome(): void {
    const session = this.#session;
    for (let tenths = 0; tenths < longestWaitSeconds * 10 && session.outcome.isPending; tenths += 1)
      this.#playhead.advance(session.nowMs + session.pace / 10);
  }
}
