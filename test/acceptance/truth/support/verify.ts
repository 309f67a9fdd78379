/**
 * Runs a diagram with a random reader and checks each sentence with the oracle. A seed gives the same settings, actions
 * and check times in every JavaScript engine.
 */
import { common } from '../../../../src/story/settings/common-settings.ts';
import { commonWords } from '../../../../src/languages/en/base.ts';
import type { Concept, Fact, Moment } from '../../../../src/story/concept.ts';
import { coerceSetting } from '../../../../src/models/kernel/settings.ts';
import { changedUsOf } from '../../../../src/story/moment.ts';
import { choosePicture } from '../../../../src/story/picture/choose-picture.ts';
import { showsNode } from '../../../../src/story/picture/layers.ts';
import { mentionWords } from '../../../../src/story/settings/mentions.ts';
import { WrittenSettings } from '../../../../src/story/settings/settings.ts';
import type { SettingSpec } from '../../../../src/models/kernel/settings.ts';
import { resolveSettings } from '../../../../src/story/settings/resolve-settings.ts';
import { addStrings, translator } from '../../../../src/story/text/strings.ts';
import type { PhraseValues, Translate } from '../../../../src/story/text/strings.ts';
import { parseSeed } from '../../../../src/models/kernel/fnv.ts';
import type { Action, Command, ModelEvent, Plain } from '../../../../src/models/kernel/model.ts';
import type { NetworkState } from '../../../../src/models/kernel/network-state.ts';
import { Stream } from '../../../../src/models/kernel/random.ts';
import { Simulation } from '../../../../src/models/kernel/simulation.ts';
import { pick } from '../../../../src/models/kernel/testing.ts';
import { part } from './oracle.ts';
import type { Claim, Oracle, Script, Seen } from './oracle.ts';
import { drawAction, writeSettings } from './random-reader.ts';
import { untrueAnswer } from './answers.ts';
import { Deliveries } from './deliveries.ts';
import type { Message } from './deliveries.ts';
import { viewOf } from './following.ts';
import { untrueLabel } from './labels.ts';
import { readoutChecker } from './readouts.ts';
import type { Sensitivity } from './readouts.ts';
import { ungrouped } from './tally.ts';
import { scenarioFor } from '../../../../src/models/kernel/scenario.ts';
import { noteAt, noteText } from '../../../../src/story/text/choose-caption.ts';
import { offeredActions } from '../../../../src/story/action-spec.ts';
import { captionIndex } from '../../../../src/story/text/choose-caption.ts';
import { conditionsOf } from '../../../../src/story/figure/conditions.ts';
import type { Conditions } from '../../../../src/story/figure/conditions.ts';
import type { Span } from '../../../../src/story/figure/span.ts';
import type { Caption } from '../../../../src/story/markup/timed-children.ts';
import { pictureOf } from '../../../../src/story/picture/picture-of.ts';
import type { StagedRecipe } from '../../../../src/story/run/recipe.ts';
import { onlyNodes } from '../../../../src/story/text/names.ts';
import type { DisplayNames } from '../../../../src/story/text/names.ts';
import { faultClaims } from './fault-claims.ts';

/** A reader does not see the characters that isolate a right-to-left value. */
const withoutIsolates = (text: Translate<string>): Translate<string> =>
  Object.assign((key: string, values?: PhraseValues) => text(key, values).replace(/[\u2068\u2069]/g, ''), text);

const ungroupedFact = (fact: Fact): Fact => ({
  ...fact,
  value: ungrouped(fact.value),
  ...(fact.note && { note: ungrouped(fact.note) }),
});

export type AnyConcept = Concept<object, unknown> & { readonly conditions?: Conditions<unknown> };
export type AnyOracle = Oracle<unknown, unknown>;

/** A false statement. */
export interface Untruth {
  readonly seed: number;
  readonly timeMs: number;
  /** The sentence id, verdict name, readout entry or fact label. */
  readonly of: string;
  /** Everything needed to reproduce it: the statement, why it is false, the settings and the actions. */
  readonly message: string;
}

export interface VerifyOptions {
  readonly seed: number;
  /** The number of kernel events. Defaults to the oracle's `events`, or 600. */
  readonly events?: number;
  readonly sensitivity?: Sensitivity;
}

export interface FigurePlay {
  readonly recipe: StagedRecipe;
  readonly span: Span;
  /** When the reader presses a button, as shares of the story. */
  readonly presses: readonly number[];
  /** Which of the buttons on offer. */
  readonly button: number;
}

/** The id of a string and the values of its placeholders, with ids in place of names. */
export type Statement = readonly [key: string, values: PhraseValues];

type Networked = { readonly network?: NetworkState<Message> };

const specsOf = ({ settings, scenarios }: AnyConcept): ReadonlyMap<string, SettingSpec> =>
  new Map<string, SettingSpec>([
    ...Object.entries(common),
    ...Object.entries(settings),
    ['scenario', { kind: 'enum', fallback: 'default', words: [...scenarios.keys()], change: 'restart' }],
  ]);

/** Adds a concept's English strings, and loads its conditions. */
export async function learnWords(concept: AnyConcept): Promise<AnyConcept> {
  addStrings('en', { ...commonWords, ...concept.strings });
  return { ...concept, conditions: conditionsOf(concept) };
}

class Verifier {
  readonly fitted: ReturnType<AnyConcept['scenarios']['get']>;
  readonly #concept: AnyConcept;
  readonly #oracle: AnyOracle;
  /** How the ids of the diagram's own strings start. */
  readonly #prefixes: readonly string[];
  readonly #seed: number;
  readonly #random: Stream;
  readonly #simulation: Simulation<object, unknown>;
  readonly #specs: ReadonlyMap<string, SettingSpec>;
  readonly #scenario: string;
  readonly #plan: (Action & { readonly timeMs: number })[];
  #captionsOf: readonly Caption[];
  readonly #written: string;
  readonly #done: string[] = [];
  readonly #commands: Command[] = [];
  /** The presses of a button and the steps of `fault`, which a diagram tells from its story's own actions. */
  readonly #readerActions: Command[] = [];
  readonly #ledger: unknown;
  readonly #untrueReadout: ReturnType<typeof readoutChecker>;
  /** The settings that each config was built from. */
  readonly #origin = new WeakMap<object, WrittenSettings['values']>();
  readonly #deliveries = new Deliveries();
  /** Newest first. */
  readonly #events: ModelEvent[] = [];
  readonly #arrived: Message[] = [];
  readonly #checkedFaults = new Set<string>();
  readonly #english = translator('en');
  readonly #visible = withoutIsolates(this.#english);

  /** `alone` is a scenario to play unmodified, without a reader. */
  constructor(
    concept: AnyConcept,
    oracle: AnyOracle,
    seed: number,
    {
      alone,
      script,
      sensitivity,
      recipe,
    }: { recipe?: StagedRecipe; alone?: string; script?: Script; sensitivity?: Sensitivity | undefined },
  ) {
    this.#concept = concept;
    this.#oracle = oracle;
    this.#prefixes = [`${concept.slug}.`, `${concept.model.slug}.`];
    this.#seed = seed;
    this.#untrueReadout = readoutChecker(oracle, sensitivity);
    this.#random = Stream.named(seed, 'reader');
    this.#specs = specsOf(concept);
    const given = new WrittenSettings(this.#specs);
    this.#scenario = alone ?? pick(this.#random, ['default', ...concept.scenarios.keys()]);
    given.writeText('scenario', this.#scenario);
    if (alone !== undefined || this.#random.chance(0.7)) given.writeText('seed', String(seed));
    if (alone === undefined) writeSettings(given, concept, oracle, this.#random);
    for (const [name, text] of Object.entries(script?.settings ?? {})) given.writeText(name, text);
    const settings = resolveSettings(given, concept);
    const fitted = scenarioFor(concept, { settings: settings.values, scenario: this.#scenario });
    this.fitted = fitted;
    const values = recipe?.settings ?? settings.values;
    const { captions = [] } =
      scenarioFor(concept, { settings: values, scenario: this.#scenario, mode: 'figure' })?.figure ?? {};
    this.#captionsOf = captions.map((caption) => ({ untilMs: Infinity, ...caption, builtIn: true }));
    this.#plan = ((recipe ?? script)?.actions ?? fitted?.actions ?? [])
      .filter(({ action }) => action !== 'pace')
      .sort((a, b) => a.timeMs - b.timeMs);
    const own = Object.keys(concept.settings).map((name) => `${name}=${String(values[name])}`);
    this.#written = `scenario=${this.#scenario} seed=${String(settings.values['seed'])} ${own.join(' ')}`;
    this.#simulation = this.#simulate(this.#configure(values));
    this.#ledger = oracle.begin(this.#simulation.state, 0);
    this.#note(null);
  }

  #simulate(config: object): Simulation<object, unknown> {
    return new Simulation({
      model: this.#concept.model,
      config,
      seed: parseSeed(String(this.#origin.get(config)?.['seed'] ?? '1')),
      reconfigure: (before, name, value) => this.#reconfigure(before, name, value),
    });
  }

  #configure(values: WrittenSettings['values']): object {
    const config = this.#concept.configure(values);
    this.#origin.set(config, values);
    return config;
  }

  #reconfigure(config: object, name: string, value: Plain | undefined): object {
    const spec = this.#specs.get(name);
    const values = this.#origin.get(config);
    if (spec?.change !== 'live' || values === undefined) return config;
    const read = coerceSetting(value, spec)?.value;
    return read === undefined || Object.is(read, values[name]) ? config : this.#configure({ ...values, [name]: read });
  }

  #seen(): Seen<unknown, unknown> {
    const { state, nowUs } = this.#simulation;
    return {
      state,
      nowUs,
      ledger: this.#ledger,
      actedUs: this.#commands.at(-1)?.timeUs,
      changedUs: changedUsOf(this.#commands),
      tryOut: (actions, forMs) => this.#tryOut(actions, forMs),
      isShown: (id) => showsNode(choosePicture(this.#concept, this.#moment(this.#english)).moment, id),
    };
  }

  #tryOut(actions: readonly Action[], forMs: number): readonly ModelEvent[] {
    const simulation = this.#simulation;
    const before = simulation.snapshot();
    // Switch to a copy, because the caller still holds the current state.
    simulation.restore(before);
    for (const action of actions) simulation.act(action);
    simulation.runTo(simulation.nowUs + Math.round(forMs * 1000));
    const events = simulation.takeEvents();
    simulation.restore(before);
    return events;
  }

  /** Records the last step in the ledger. */
  #note(action: Action | null): readonly ModelEvent[] {
    const { state, nowUs } = this.#simulation;
    const events = this.#simulation.takeEvents();
    for (const event of events) this.#events.unshift(event);
    const { arrived, sent } = this.#deliveries.since((state as Networked).network);
    this.#arrived.push(...arrived);
    this.#oracle.note?.(this.#ledger, { state, nowUs, arrived, sent, events, action });
    return events;
  }

  #act(action: Action, isPress = false): readonly ModelEvent[] {
    const { nowUs } = this.#simulation;
    const result = this.#simulation.act(action);
    if (result.ok)
      this.#done.push(
        `${nowUs / 1000} ms ${action.action} ${action.target ?? ''} ${action.args ? JSON.stringify(action.args) : ''}`,
      );
    if (result.ok) this.#commands.push({ ...action, timeUs: nowUs, by: 'user' });
    if (result.ok && (isPress || 'isFault' in action)) this.#readerActions.push(this.#commands.at(-1)!);
    return this.#note(result.ok ? action : null);
  }

  /** Runs the next scenario action or queued event, whichever is due first. */
  #step(): readonly ModelEvent[] | null {
    const simulation = this.#simulation;
    const next = this.#plan[0];
    if (next !== undefined && next.timeMs * 1000 < simulation.nextDueUs) {
      this.#plan.shift();
      simulation.runTo(Math.max(simulation.nowUs, Math.round(next.timeMs * 1000)));
      const { timeMs: _, ...action } = next;
      return this.#act(action);
    }
    if (!simulation.step()) return null;
    return this.#note(null);
  }

  /** Throws `Found` on the first false statement. */
  verifyRun(events: number): void {
    const simulation = this.#simulation;
    let quiet = this.#random.integer(0, events);
    let close = 0;
    while (simulation.handled < events) {
      const happened = this.#step();
      if (happened === null) break;
      for (const event of happened) this.#checkEvent(event);
      // Finish all events in this microsecond before acting or checking.
      if (simulation.nextDueUs === simulation.nowUs) continue;
      if (simulation.handled >= quiet) {
        for (let count = pick(this.#random, [1, 1, 2, 3]); count > 0; count -= 1) {
          const ids = [...((simulation.state as Networked).network?.inFlight.keys() ?? [])];
          const action = drawAction(this.#concept, this.#oracle, simulation.state, ids, this.#random);
          for (const event of this.#act(action)) this.#checkEvent(event);
        }
        quiet = simulation.handled + Math.floor(this.#random.exponential(60));
        close = simulation.handled + 4;
        if (simulation.nextDueUs === simulation.nowUs) continue;
      }
      if (simulation.handled <= close || this.#random.chance(0.1)) this.#checkMoment();
      else this.#checkOwnSentence();
    }
  }

  /** Plays to `untilMs`, checking at most every `everyMs`. Throws `Found` on the first false statement. */
  watch(untilMs: number, everyMs: number): void {
    let next = 0;
    while (this.#simulation.nowUs < untilMs * 1000) {
      const happened = this.#step();
      if (happened === null) break;
      for (const event of happened) this.#checkEvent(event);
      const { nowUs, nextDueUs } = this.#simulation;
      if (nowUs < next || nextDueUs === nowUs) continue;
      next = nowUs + everyMs * 1000;
      this.#checkMoment();
    }
  }

  /** Plays to an exact time, which need not be that of an event, and checks everything that a reader sees there. */
  lookAt(ms: number): void {
    this.#playTo(ms);
    this.#checkMoment();
    this.#checkPicture();
  }

  /** Plays to an exact time, and checks the statements of a text that is on screen then, whenever it was written. */
  readAt(ms: number, statements: readonly Statement[]): void {
    this.#playTo(ms);
    const say = this.#listener(null);
    for (const [key, values] of statements) say(key as never, values);
  }

  #playTo(ms: number): void {
    const simulation = this.#simulation;
    const untilUs = Math.max(simulation.nowUs, Math.round(ms * 1000));
    while (Math.min(simulation.nextDueUs, (this.#plan[0]?.timeMs ?? Infinity) * 1000) <= untilUs)
      for (const event of this.#step() ?? []) this.#checkEvent(event);
    simulation.runTo(untilUs);
  }

  /** Checks that the model accepts every button on offer. Then presses one, which ends a figure's script. */
  press(button: number): void {
    const simulation = this.#simulation;
    const { actions } = this.#concept;
    const buttons = offeredActions(actions, this.#moment(this.#english)).flatMap(({ action, verb }) => {
      if (!verb || verb.choice?.inForce(simulation.state)) return [];
      const spec = actions.find((each) => each.action === action);
      const defaults = { ...spec?.defaults?.(simulation.state), ...spec?.controlArgs?.(simulation.state, verb.target) };
      const args = { ...defaults, ...verb.args };
      return { label: verb.label, action: { action, args, ...(verb.target && { target: verb.target }) } };
    });
    const before = simulation.snapshot();
    // A ledger may watch the objects in the state, so those must stay.
    const trial = this.#simulate(simulation.config);
    for (const { label, action } of buttons) {
      trial.restore(before);
      const result = trial.act(action);
      if (!result.ok) this.#fail(label, this.#english(label), `the button is refused: ${result.reason}`);
    }
    if (buttons.length === 0) return;
    this.#plan.length = 0;
    this.#captionsOf = [];
    for (const event of this.#act(buttons[button % buttons.length]!.action, true)) this.#checkEvent(event);
    for (const action of this.#concept.freePlay?.(this.#moment(this.#english)) ?? [])
      for (const event of this.#act(action)) this.#checkEvent(event);
  }

  /** Layouts also ask for words only to measure them, so this finds those that end up in the picture. */
  #wordsDrawn(moment: Moment<unknown>) {
    const asked: [key: string, values: PhraseValues, text: string][] = [];
    const say = (key: string, values: PhraseValues = {}): string => {
      asked.push([key, values, this.#english(key, values)]);
      return asked.at(-1)![2];
    };
    const text = Object.assign(say, { tag: 'en', words: 'en', comma: ', ' });
    const picture = pictureOf(this.#concept, { ...moment, text, name: this.#ids(text), tall: true });
    const drawn = JSON.stringify(picture).replaceAll('\\n', ' ');
    return asked.filter(
      ([key, , words]) =>
        this.#prefixes.some((prefix) => key.startsWith(prefix)) && drawn.includes(words.replaceAll('\n', ' ')),
    );
  }

  #checkPicture(): void {
    const moment = this.#moment(this.#english);
    const usual = this.#wordsDrawn(moment);
    // Some callouts appear only after a fault or a reader's action.
    const isPlayed = this.#oracle.hasReactions && this.#readerActions.length > 0;
    const played = isPlayed ? this.#wordsDrawn(this.#played(moment, this.#readerActions)) : [];
    const shown = [...usual, ...played.filter(([key]) => !usual.some(([each]) => each === key))];

    const unchecked = new Set(shown.flatMap(([key]) => (key in this.#oracle.claims ? [] : key)));
    if (unchecked.size > 0) this.#fail([...unchecked].join(' '), 'the picture', 'no oracle checks these words');
    for (const [key, values, words] of shown) this.#checkSentence(key, values, words, null);
  }

  /** Checks the current moment and returns it. */
  finish(): Moment<unknown> {
    this.#checkMoment();
    return this.#moment(this.#english);
  }

  /** Returns an English translator that checks each of the concept's sentences with the oracle. */
  #listener(event: ModelEvent | null): Translate {
    const say = (key: string, values: PhraseValues = {}): string => {
      const text = this.#english(key, values);
      if (this.#prefixes.some((prefix) => key.startsWith(prefix))) this.#checkSentence(key, values, text, event);
      if (key.startsWith('fault.now.')) this.#checkFault(key, values, text);
      return text;
    };
    return Object.assign(say, { tag: 'en', words: 'en', comma: ', ' });
  }

  #checkSentence(key: string, values: PhraseValues, text: string, event: ModelEvent | null): void {
    const claim = this.#oracle.claims[key];
    if (claim === part) return;
    const verdict = claim === undefined ? 'no oracle checks this sentence' : this.#ask(claim, values, event);
    if (verdict !== true) this.#fail(key, text, verdict);
  }

  /** Faults last, and finding one out takes an experiment, so each clause is checked once between two actions. */
  #checkFault(key: string, values: PhraseValues, text: string): void {
    const stamp = `${this.#commands.length} ${text}`;
    if (key === 'fault.now.others' || this.#checkedFaults.has(stamp)) return;
    this.#checkedFaults.add(stamp);

    const claim = faultClaims[key];
    if (!claim) return this.#checkSentence(key, values, text, null);
    if (!claim(values, this.#seen() as never, this.#events)) this.#fail(key, text, false);
  }

  #ask(claim: Claim<unknown, unknown>, values: PhraseValues, event: ModelEvent | null): boolean | string {
    return claim(values, this.#seen(), event);
  }

  #checkEvent(event: ModelEvent): void {
    const spec = this.#concept.events.get(event.type);
    if (!spec?.say) return;
    const text = this.#listener(event);
    spec.say(event, text, this.#ids(text));
  }

  /** Names nodes by their ids, and passes `text` those of a protocol's own texts that the oracle has a claim for. */
  #ids(text: Translate): DisplayNames {
    const say = (key: string, values?: PhraseValues) =>
      (key in this.#oracle.claims ? text : this.#english)(key as never, values);
    const claimed = Object.assign(say, { tag: 'en', words: 'en', comma: ', ' });
    const sayOwn = this.#concept.forProtocol?.sayOwn;
    return Object.assign(onlyNodes(), { label: (own: string) => sayOwn?.(own, claimed) ?? own });
  }

  #checkOwnSentence(): void {
    const own = this.#oracle.ownSentence?.(this.#simulation.state);
    if (!own) return;
    const asked: [key: string, values: PhraseValues][] = [];
    const say = (key: string, values: PhraseValues = {}): string => {
      asked.push([key, values]);
      return this.#english(key, values);
    };
    this.#concept.forProtocol?.sayOwn?.(own, Object.assign(say, { tag: 'en', words: 'en', comma: ', ' }));
    // The whole sentence is translated last, after the values in its placeholders.
    const [key, values] = asked.at(-1) ?? this.#fail('status', own, 'no template translates this sentence');
    this.#checkSentence(key, values, own, null);
  }

  #moment(text: Translate): Moment<unknown> {
    const { state, nowUs, config } = this.#simulation;
    return {
      state,
      nowUs,
      tall: false,
      usPerViewingMs: this.#concept.pace,
      name: onlyNodes(),
      text,
      selected: null,
      settings: this.#origin.get(config) ?? {},
      last: (type, matches) => this.#events.find((event) => event.type === type && matches?.(event) !== false) ?? null,
    };
  }

  #checkMoment(): void {
    const moment = this.#moment(this.#listener(null));
    this.#concept.sentence(moment);
    this.#checkOwnSentence();
    if (this.#oracle.hasReactions && this.#commands.length > 0) this.#concept.sentence(this.#played(moment));
    this.#concept.subtitle(moment);
    if (this.#oracle.quotesWritten) {
      const mention = mentionWords(this.#concept.settings).join();
      this.#concept.subtitle({ ...moment, settings: { ...moment.settings, mention } });
    }
    this.#checkCaption(moment);
    this.#checkFollowing();
    const seen = this.#seen();
    const told = new Set((this.#concept.verdicts?.(this.#moment(this.#english)) ?? []).map(({ verdict }) => verdict));
    for (const [verdict, isBreached] of Object.entries(this.#oracle.verdicts ?? {})) {
      const breached = isBreached(seen);
      if (breached !== told.has(verdict)) this.#fail(verdict, breached ? 'kept' : 'breached', !breached);
    }
    const readout =
      this.#oracle.readouts && this.#untrueReadout(this.#concept.readouts(this.#moment(this.#english)), seen);
    if (readout) this.#fail(readout.entry, readout.said, readout.why);
    this.#checkFacts(this.#moment(this.#english), this.#oracle.facts, seen);
    if (this.#oracle.factsAfterChange && seen.changedUs !== undefined)
      this.#checkFacts(this.#played(this.#moment(this.#english)), this.#oracle.factsAfterChange, seen);
  }

  /** The moment as if a reader had taken these actions. */
  #played(moment: Moment<unknown>, readerActions = this.#commands): Moment<unknown> {
    const changedUs = changedUsOf(readerActions);
    return { ...moment, readerActions, ...(changedUs !== undefined && { changedUs }) };
  }

  #checkFacts(moment: Moment<unknown>, checks: AnyOracle['facts'], seen: Seen<unknown, unknown>): void {
    for (const fact of this.#concept.facts(moment)) {
      const verdict = checks?.[fact.label]?.(ungroupedFact(fact), seen) ?? true;
      if (verdict !== true) this.#fail(fact.label, `${fact.value} ${fact.note ?? ''}`, verdict);
    }
  }

  #checkFollowing(): void {
    const view = viewOf(this.#concept, this.#moment(this.#visible), this.#events.length);
    const answer = untrueAnswer(this.#concept, view, this.#arrived, this.#events);
    if (answer) this.#fail(`answer to ${answer.node}`, answer.text, false);
    const label = untrueLabel(this.#concept, view);
    if (label) this.#fail('label in flight', label, false);
  }

  #checkCaption(moment: Moment<unknown>): void {
    const note = noteAt(this.fitted, this.#concept.captions, moment);
    if (note) noteText(note, moment);
    const at = captionIndex(this.#captionsOf, this.#concept.conditions!, this.#moment(this.#english));
    if (at >= 0) moment.text(this.#captionsOf[at]!.text as never);
  }

  #fail(of: string, said: string, why: boolean | string): never {
    const timeMs = this.#simulation.nowUs / 1000;
    throw new Found({
      seed: this.#seed,
      timeMs,
      of,
      message: [
        `${this.#concept.slug}, seed ${this.#seed}, ${timeMs} ms: “${said}” (${of}) is not true${typeof why === 'string' ? `: ${why}` : ''}`,
        `  ${this.#written}`,
        ...this.#done.slice(-12).map((line) => `  ${line}`),
      ].join('\n'),
    });
  }
}

class Found extends Error {
  readonly untruth: Untruth;
  constructor(untruth: Untruth) {
    super(untruth.message);
    this.untruth = untruth;
  }
}

/** Verifies one random run. Returns the first false statement, or null. */
export const verifyRun = (
  concept: AnyConcept,
  oracle: AnyOracle,
  { seed, events = oracle.events ?? 600, sensitivity }: VerifyOptions,
): Untruth | null => untruthOf(() => new Verifier(concept, oracle, seed, { sensitivity }).verifyRun(events));

/** Verifies an unmodified scenario to the end of its last caption. Returns the first false statement, or null. */
export function verifyScenario(concept: AnyConcept, oracle: AnyOracle, scenario: string, seed: number): Untruth | null {
  return untruthOf(() => {
    const verifier = new Verifier(concept, oracle, seed, { alone: scenario });
    const ends = verifier.fitted?.notes?.map((note) => note.untilMs) ?? [];
    verifier.watch(Math.max(concept.scenarios.get(scenario)?.figure?.endMs ?? 0, ...ends), 250);
  });
}

/** Verifies a figure up to the reader's first press, and what follows the presses. */
export function verifyFigure(concept: AnyConcept, oracle: AnyOracle, play: FigurePlay): Untruth | null {
  const { recipe, span, presses, button } = play;
  const timeAt = (share: number): number => span.openMs + share * (span.endMs - span.openMs);
  const starts = [...recipe.paces!.map(({ fromMs }) => fromMs).filter((ms) => ms < span.endMs), span.endMs];
  const during = starts.flatMap((ms, at) =>
    [0, 0.3, 0.6, 0.9].map((share) => ms + share * ((starts[at + 1] ?? ms) - ms)),
  );
  return untruthOf(() => {
    const verifier = new Verifier(concept, oracle, Number(recipe.seed), { alone: recipe.scenario, recipe });
    for (const ms of during.sort((a, b) => a - b)) if (ms < timeAt(presses[0]!)) verifier.lookAt(ms);
    for (const share of presses) {
      verifier.lookAt(timeAt(share));
      verifier.press(button);
    }
    for (const share of [0, 0.02, 0.05, 0.1, 0.2, 0.4]) verifier.lookAt(timeAt(presses.at(-1)! + share));
  });
}

/** Verifies what was on screen in each frame of a run. Returns the first false statement, or null. */
export const verifyFrames = (
  concept: AnyConcept,
  oracle: AnyOracle,
  recipe: StagedRecipe,
  frames: readonly { readonly ms: number; readonly statements: readonly Statement[] }[],
): Untruth | null =>
  untruthOf(() => {
    const verifier = new Verifier(concept, oracle, Number(recipe.seed), { alone: recipe.scenario, recipe });
    for (const { ms, statements } of frames) verifier.readAt(ms, statements);
  });

/**
 * Plays a script up to its first event at or after `untilMs`, and returns that moment. Throws on the first false
 * statement.
 */
export function playScript(
  concept: AnyConcept,
  oracle: AnyOracle,
  script: Script,
  seed = 1,
  sensitivity?: Sensitivity,
): Moment<unknown> {
  const verifier = new Verifier(concept, oracle, seed, { alone: 'none', script, sensitivity });
  verifier.watch(script.untilMs, script.everyMs ?? 0);
  return verifier.finish();
}

function untruthOf(run: () => void): Untruth | null {
  try {
    run();
    return null;
  } catch (error) {
    if (error instanceof Found) return error.untruth;
    throw error;
  }
}

/**
 * Returns the first false statement in `seeds` runs, starting at seed `from`. `of` filters by sentence, verdict,
 * readout or fact.
 */
export function firstUntruth(
  concept: AnyConcept,
  oracle: AnyOracle,
  {
    seeds,
    from = 1,
    events,
    of,
  }: { readonly seeds: number; readonly from?: number; readonly events?: number; readonly of?: string },
): Untruth | null {
  for (let seed = from; seed < from + seeds; seed += 1) {
    const found = verifyRun(concept, oracle, { seed, ...(events !== undefined && { events }) });
    if (found !== null && (of === undefined || found.of === of)) return found;
  }
  return null;
}
