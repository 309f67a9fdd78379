/** Finds the trail that leads to a moment: replays the run, applies the diagram's rule, and orders the steps. */
import type { Moment } from '../concept.ts';
import { strings } from '../../languages/en/trail.ts';
import { fetchWords } from '../text/languages.ts';
import { choosePicture } from '../picture/choose-picture.ts';
import { toMs } from '../run/time.ts';
import type { Story } from '../story.ts';
import { addDefaults } from '../text/strings.ts';
import { Replay } from './log.ts';
import type { Log, LoggedMessage } from './log.ts';
import { arcCount, arcsOf, counted, fewest, most, oneExchange } from './steps.ts';
import type { AnyTrailRule, Draft, Step, Trail } from './steps.ts';

addDefaults('en', strings);

/** Loads a diagram's rule and the trail's strings. Undefined for a diagram without a rule. */
export async function loadRule({ concept, text }: Story): Promise<AnyTrailRule | undefined> {
  const [rule] = await Promise.all([concept.trail?.(), fetchWords(text.tag, 'trail').catch(() => undefined)]);
  return rule as AnyTrailRule | undefined;
}

/** Keeps its replay, so that a later moment of the same run costs only the time between the two. */
export class Tracer {
  readonly #story: Story;
  readonly #rule: AnyTrailRule;
  #replay: Replay | undefined;

  /** @param story - Its recipe must include the reader's actions. */
  constructor(story: Story, rule: AnyTrailRule) {
    this.#story = story;
    this.#rule = rule;
  }

  /** Yields now and then, so that it can run in slices. */
  *trace(moment: Moment<unknown>): Generator<void, Trail | undefined> {
    const nowMs = toMs(moment.nowUs);
    if (!this.#replay || this.#replay.run.nowMs > nowMs) this.#replay = new Replay(this.#story);
    const replay = this.#replay;
    yield* replay.runTo(nowMs);
    const seen = choosePicture(this.#story.concept, { ...moment, state: replay.run.timeline.state }).moment;
    const draft = this.#rule(replay as Log as Log<never>, seen as never);
    if (!draft) return undefined;
    const unsent = draft.unsent && (yield* this.#unsentStep(draft.unsent, replay, moment));
    if (draft.unsent && !unsent) return undefined;
    const steps = [...draft.steps, unsent]
      .flatMap((step) => step ?? [])
      .sort((a, b) => a.timeUs - b.timeUs || a.turn - b.turn);
    if (steps.length < fewest || steps.length > most) return undefined;
    return { steps: arcCount(steps) > most ? oneExchange(steps) : steps, result: draft.result };
  }

  /** The messages that the run does not have, and that it has without the crash. */
  *#unsentStep(
    unsent: NonNullable<Draft['unsent']>,
    log: Log,
    { text }: Moment<unknown>,
  ): Generator<void, Step | undefined> {
    const { crash, to, beforeUs, words } = unsent;
    const isIt = ({ message, sent }: LoggedMessage): boolean =>
      sent.turn > crash.turn &&
      sent.timeUs < beforeUs &&
      message.from === crash.node &&
      to.includes(message.to) &&
      unsent.matches(message);
    if (!crash.isActed || log.messages.some(isIt)) return undefined;
    const other = new Replay(this.#story, crash.turn);
    yield* other.runTo(toMs(crash.timeUs));
    yield* other.runTo(toMs(beforeUs), () => arcsOf(other.messages.filter(isIt)).length === to.length);
    const found = other.messages.filter(isIt);
    const arcs = arcsOf(found);
    const message = counted(words, arcs.length);
    return found[0] && { ...found[0].sent, kind: 'unsent', text: text('trail.unsent', { message }), arcs };
  }
}

/** Runs a generator to its end at once. */
export function finish<Result>(work: Generator<void, Result>): Result {
  for (;;) {
    const { done, value } = work.next();
    if (done) return value;
  }
}
