/** Runs a system and checks everything that it shows against its raw log. */
import { drawMarks } from '../../../../src/story/picture/picture-of.ts';
import { concept } from '../../../../src/elements/system/system.concept.ts';
import type { Action } from '../../../../src/models/kernel/model.ts';
import { Stream } from '../../../../src/models/kernel/random.ts';
import { pick } from '../../../../src/models/kernel/testing.ts';
import { run } from '../../../models/system.ts';
import type { SystemState } from '../../../../src/models/system/state.ts';
import { PictureBuilder } from '../../../../src/scene/picture.ts';
import type { Fact, Moment, Readouts, SettingValues } from '../../../../src/story/concept.ts';
import type { PhraseValues, Translate } from '../../../../src/story/text/strings.ts';
import type { Claim } from './claims.ts';
import { claimsInTurn, sentenceClaims } from './claims.ts';
import { Evidence, isFrozen, isInRotation, isSince, second } from './evidence.ts';
import { RequestLog } from './log.ts';
import { eventClaims, verdictClaims } from './milestones.ts';
import { holds, readoutTruths } from './readouts.ts';
import { drawAction, drawSystem } from './schema.ts';
import { onlyNodes } from '../../../../src/story/text/names.ts';

export type Subject = Pick<typeof concept, 'readouts' | 'sentence' | 'facts'>;
type Said = readonly [key: string, values: PhraseValues];

/**
 * Translates each text to its id and values as JSON, so that it can be parsed back. A wording without its metric gets
 * the same values, and must meet the same condition.
 */
const text: Translate = Object.assign(
  (key: string, values: PhraseValues = {}) => JSON.stringify([key.replace(/^system\.(?:plain\.)?/, ''), values]),
  { tag: 'en', words: 'en', comma: ', ' },
);
const read = (texts: string): Said[] => JSON.parse(`[${texts.trim().replaceAll('] [', '],[')}]`) as Said[];

export class Audit {
  readonly simulation: ReturnType<typeof run>;
  /** The ids of all messages that have been checked. */
  readonly seen = new Set<string>();
  readonly #log: RequestLog;
  readonly #settings: SettingValues;
  readonly #subject: Subject;
  readonly #history: string[];

  constructor(settings: SettingValues, seed: number, subject: Subject = concept) {
    this.simulation = run(concept.configure(settings), seed);
    this.#log = new RequestLog(this.simulation.state);
    this.#settings = settings;
    this.#subject = subject;
    this.#history = [`seed ${seed}: ${String(settings['flow'])} ${String(settings['parts'])}`];
  }

  act(action: Action): void {
    if (!this.simulation.act(action).ok) return;
    this.#history.push(`${this.simulation.nowUs} µs ${JSON.stringify(action)}`);
    this.#note(true);
  }

  /** Advances to `timeUs`, checking each event. Stops early after `budget` steps. */
  runTo(timeUs: number, budget = Infinity): void {
    const { simulation } = this;
    for (let left = budget; simulation.nextDueUs <= timeUs; left -= 1) {
      if (left <= 0 && simulation.nextDueUs > simulation.nowUs) return;
      simulation.step();
      this.#note(false);
    }
    simulation.runTo(timeUs);
  }

  /** Checks the current moment. Returns the status line and the readouts. */
  check() {
    const { state, nowUs } = this.simulation;
    const evidence = this.#evidence();
    const moment = {
      state,
      nowUs,
      text,
      name: onlyNodes(),
      tall: false,
      usPerViewingMs: 1000,
      selected: null,
      settings: this.#settings,
      commands: [{ action: 'set', timeUs: Math.max(0, this.#log.changedUs), by: 'scenario' as const }],
      // The sentence learns of a flush only from its event.
      last: (type: string) =>
        this.#log.events.filter((event) => type === 'system.flush' && event.type === type).at(-1) ?? null,
    };
    const readouts = this.#subject.readouts(moment);
    this.#checkReadouts(readouts, evidence);
    const { strong, rest } = this.#subject.sentence(moment);
    const said = read(`${strong} ${rest}`);
    const claim = claimsInTurn();
    for (const [key, values] of [...said, ...read(concept.subtitle(moment))])
      this.#verify(key, values, sentenceClaims[key] && ((given, e) => claim(key, given, e)), evidence);
    for (const { message } of [...concept.verdicts!(moment), ...concept.undecided!(moment, true)])
      for (const [key, values] of read(message))
        this.#verify(key, values, verdictClaims[key.replace('verdict.', '')], evidence);
    const [{ label, value }] = this.#subject.facts(moment) as [Fact];
    if (label.includes('fact.retrying'))
      this.#verify(
        'retrying-calls',
        { count: read(value)[0]![1]['value']! },
        sentenceClaims['retrying-calls'],
        evidence,
      );
    this.#checkSurvivors(said[0]![0] === 'steady' || /fact\.succeed|"percent":100\b/.test(value), evidence);
    for (const [key] of value.includes('fact.') ? read(value) : [])
      this.#verify(key, {}, sentenceClaims[key], evidence);
    this.#checkLabels(moment, evidence);
    this.#checkConsumers(moment, said, evidence);
    this.#checkFaults(said, evidence);
    return { said, readouts, evidence };
  }

  #evidence(): Evidence {
    return new Evidence(this.simulation.state, this.simulation.nowUs, this.#log);
  }

  #fail(what: string): never {
    throw new Error([`${what}, at ${this.simulation.nowUs} µs`, ...this.#history].join('\n  '));
  }

  #verify(key: string, values: PhraseValues, claim: Claim | undefined, evidence: Evidence): void {
    this.seen.add(key);
    if (!claim) this.#fail(`${key} has no condition`);
    if (!claim(values, evidence)) this.#fail(`${key} ${JSON.stringify(values)} is not true`);
  }

  #note(hasActed: boolean): void {
    const events = this.simulation.takeEvents();
    this.#log.update(this.simulation.nowUs, events, hasActed);
    for (const event of events.filter(({ type }) => type.startsWith('system.')))
      for (const [key, values] of read(concept.events.get(event.type)!.say!(event, text, onlyNodes(), this.#settings)))
        this.#verify(key, values, eventClaims[key.replace('say.', '')], this.#evidence());
  }

  #checkReadouts(all: Readouts, evidence: Evidence): void {
    if (evidence.nowUs === 0) return;
    const wrongSince = (fromUs: number): string[] =>
      Object.entries(readoutTruths).flatMap(([entry, truthOf]) => {
        const [name = '', placeholder] = entry.split('.');
        const values =
          placeholder === '<clients>'
            ? evidence.clients.map((at) => evidence.state.config.nodes[at]!.id).map((id) => [id, all[`${name}.${id}`]])
            : Object.entries(placeholder ? all[name]! : { '': all[name] });
        return (values as [string, number | null][]).flatMap(([id, value]) => {
          const truth = truthOf({ value, id, all, fromUs }, evidence);
          return holds(value, truth) ? [] : `${name} ${id} is ${value}, but the log says ${String(truth)}`;
        });
      });
    const wrong = wrongSince(evidence.recentUs);
    // With sparse traffic, all client readouts use the long window.
    const { asked, ended } = Object.fromEntries(
      (['asked', 'ended'] as const).map((end) => [
        end,
        evidence.requests().filter((each) => (each[end]?.markUs ?? -1) >= evidence.recentUs).length,
      ]),
    );
    const isSparse = Math.max(asked!, ended!) < 20 && all['overdue'] === 0;
    const [first] =
      wrong.length > 0 && isSparse
        ? [wrong, wrongSince(evidence.longUs)].sort((a, b) => a.length - b.length)[0]!
        : wrong;
    if (first) this.#fail(first);
  }

  #checkLabels(moment: Moment<SystemState>, evidence: Evidence): void {
    const builder = new PictureBuilder();
    drawMarks(concept, moment, builder);
    for (const label of builder.picture().labels.filter(({ id }) => /\/(?:fault|lost)$/.test(id))) {
      const [name = '', from] = label.id.split('/')[0]!.split('>').reverse();
      for (const [key, values] of read(label.text))
        this.#verify(key, { ...values, name, ...(from && { from }) }, sentenceClaims[key], evidence);
    }
  }

  /** The few requests that have ended must not speak for a majority that is still retrying. */
  #checkSurvivors(reassures: boolean, evidence: Evidence): void {
    const ended = evidence.requests().filter((request) => isSince(request.ended, evidence.longUs));
    if (reassures && evidence.retrying() > ended.length) this.#fail('most requests are retrying, but all looks well');
  }

  /** The status line must name every part with a fault, or count those that it has no room for. */
  #checkFaults(said: readonly Said[], evidence: Evidence): void {
    if (said[0]![0] === 'limit') return;
    const telling = /^(?:down|what-if-down|unready|frozen|cut|over-down|fleet\.(?:restart|overflowed|unnoticed|needs))/;
    const named = said.flatMap(([key, { name = said[0]![1]['name'] }]) => (telling.test(key) ? [name] : []));
    // Replicas that were added and are still starting are down without a fault.
    const isGrowing = (id: string): boolean =>
      evidence.replicas(id).some(({ life }) => /booting|connecting/.test(life?.phase ?? '') && life!.cause === null);
    const omitted = evidence.faultyParts().filter((id) => !named.includes(id) && !isGrowing(id));
    const counted = Number(said.find(([key]) => key === 'more-faults')?.[1]['count'] ?? 0);
    if (omitted.length > counted) this.#fail(`the status omits a fault of ${omitted.join()}`);
  }

  /** Omissions mislead too: a backlog for a dead consumer must appear in the status line and the facts. */
  #checkConsumers(moment: Moment<SystemState>, said: readonly Said[], evidence: Evidence): void {
    const { nodes, links } = evidence.state.config;
    const isStuck = nodes.some(
      ({ id, kind, steps }) =>
        kind === 'queue' &&
        evidence.jobs(id, ({ phase }) => phase === 'parked').length > 0 &&
        steps.some(({ choices }) =>
          choices.some((options) =>
            options.every(({ link }) =>
              evidence.replicas(nodes[links[link]!.to]!.id).every((each) => !isInRotation(each) || isFrozen(each)),
            ),
          ),
        ),
    );
    const isShown =
      said.some(([key]) => /^(absorbs|limit)$/.test(key)) &&
      this.#subject.facts(moment).some(({ label }) => /backlog|undelivered/.test(label));
    if (isStuck && !isShown) this.#fail('a dead consumer looks healthy');
  }
}

/** Audits a random system under random actions. Throws on the first false statement. */
export function auditRandom(seed: number, events = 3000, subject: Subject = concept): Audit {
  const random = Stream.named(seed, 'schema');
  const audit = new Audit(drawSystem(random), seed, subject);
  const { simulation } = audit;
  const rounds = 8;
  for (let round = 0; round < rounds; round += 1) {
    const pauseUs = pick(random, [0.2, 1, 2.5, 6]) * second + random.integer(1, second / 2);
    audit.runTo(simulation.nowUs + pauseUs, (2 * events) / rounds);
    audit.check();
    if (simulation.handled > events) break;
    for (let count = pick(random, [0, 1, 1, 2]); count > 0; count -= 1) audit.act(drawAction(simulation.state, random));
  }
  return audit;
}
