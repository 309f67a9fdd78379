/**
 * Plays one run against a system. It makes decisions during the run, and uses only ordinary actions.
 *
 * - A run has up to four crashes, cuts or pauses at random points, half of them just after a node sends, and restarts
 *   are often instant. This follows the change points of probabilistic concurrency testing, as Lockstep describes it:
 *   https://hexdocs.pm/lockstep/Lockstep.Strategy.PCT.html
 * - Several timers fire within a few hops of each other, so that nodes compete.
 * - Messages are dropped or delayed one by one, by type or by link. This follows the lossy rounds in the abstract of
 *   Dragoi et al., OOPSLA 2020: https://burcuku.github.io/home/publication/oopsla20
 */
import type { Action, RandomStream } from '../../models/kernel/model.ts';
import { messageType } from '../../models/kernel/network-state.ts';
import type { Addressed, Envelope } from '../../models/kernel/network-state.ts';
import { drawCut, pick, repairOf } from '../../models/kernel/random-faults.ts';
import type { Novelty } from './novelty.ts';
import type { Plan } from './plan.ts';
import { drawProfile } from './profile.ts';
import type { Profile } from './profile.ts';
import { Rounds } from './rounds.ts';
import { settle } from './settle.ts';
import type { FaultKind } from './space.ts';
import { eventsPerYield, maxEventsPerRun, stoppedBy } from './trial.ts';
import type { Hit, Trial, Work } from './trial.ts';

const maxFatesPerRun = 60;
const maxJoins = 4;
const undisturbed: Partial<Profile> = { tailUs: 0, isEager: false, fates: [], restarts: 0 };

const pairOf = (link: string): string =>
  link
    .split(/>|-(?=\D)/)
    .sort()
    .join();
const isOnLink = ({ action }: Action): boolean => /^(?:cut|drop|delay|duplicate)$/.test(action);

export class Adversary {
  readonly #plan: Plan;
  readonly #trial: Trial;
  readonly #random: RandomStream;
  readonly #profile: Profile;
  readonly #hasRounds: boolean;
  /** Pending tasks, latest first. */
  readonly #agenda: { readonly timeUs: number; readonly run: () => void }[] = [];
  /** Faults that wait for the next message to be sent, and then strike its sender. */
  readonly #ambushes: FaultKind[] = [];
  readonly #fates = new Map<string, Action | null>();
  #fatesLeft = maxFatesPerRun;
  #operationsLeft: number;
  #nextMessage: number;
  #lastSent: Envelope<Addressed> | undefined;
  #broadcaster: string | undefined;
  /** Whether the run lasted until its liveness was judged. */
  isSettled = false;
  /** The relative weight of each verb in this run. */
  readonly #weights = new Map<string, number>();

  /** @param hasRounds - Plays rounds instead of random faults. */
  constructor(plan: Plan, trial: Trial, random: RandomStream, hasRounds: boolean) {
    this.#plan = plan;
    this.#trial = trial;
    this.#random = random;
    this.#hasRounds = hasRounds;
    this.#profile = { ...drawProfile(plan, random), ...(hasRounds && undisturbed) };
    const { network, simulation } = trial;
    this.#nextMessage = network.nextId;
    this.#operationsLeft = this.#profile.operations;
    // A resumed run may interfere with only the messages that were just sent, or with all that are in flight.
    const sinceUs = random.chance(0.5) ? simulation.nowUs : 0;
    for (const { id, sentUs } of network.inFlight.values())
      if (sentUs >= sinceUs) this.#nextMessage = Math.min(this.#nextMessage, Number(id.slice(1)));
  }

  /** Rounds to the plan's grid, so that results have readable times. */
  #round(us: number): number {
    return Math.ceil(us / this.#plan.gridUs) * this.#plan.gridUs;
  }

  #after(delayUs: number, run: () => void): void {
    const { nowUs } = this.#trial.simulation;
    const timeUs = delayUs === 0 ? nowUs : this.#round(nowUs + delayUs);
    const at = this.#agenda.findIndex((other) => other.timeUs <= timeUs);
    this.#agenda.splice(at < 0 ? this.#agenda.length : at, 0, { timeUs, run });
  }

  /** A few hops, a part of the run, or long enough for a timer to expire. */
  #duration(): number {
    const random = this.#random;
    const { hopUs, timersUs } = this.#plan;
    const roll = random.next();
    if (roll < 0.25 && timersUs.length > 0) return this.#round(pick(random, timersUs) * (0.8 + 1.7 * random.next()));
    return this.#round((roll < 0.6 ? 4 * hopUs : this.#profile.activeUs) * (1 - random.next()));
  }

  /** @param among - The nodes that may be the target. */
  #operate(among?: readonly string[]): boolean {
    const { space, examples } = this.#plan;
    const { simulation, steps } = this.#trial;
    const random = this.#random;
    const vary = { pick: <Item>(items: readonly Item[]) => pick(random, items), fresh: steps.length + 1 };
    const groups = (space.operations?.(simulation.state, this.#profile.variesArguments ? vary : undefined) ?? [])
      .map((group) => group.filter(({ target }) => !among || target === undefined || among.includes(target)))
      .filter((group) => group.length > 0);
    if (groups.length === 0) return false;
    const weighted = groups.flatMap((group) => {
      const { action } = group[0]!;
      if (!this.#weights.has(action)) this.#weights.set(action, pick(random, [1, 1, 4]));
      return Array.from({ length: this.#weights.get(action)! }, () => group);
    });
    let operation = pick(random, pick(random, weighted));
    const { needs } = this.#plan.concept.actions.find(({ action }) => action === operation.action) ?? {};
    if (among && needs !== 'nothing') operation = { target: pick(random, among), ...operation };
    this.#operationsLeft -= 1;
    const similar = examples.filter(({ action }) => action === operation.action);
    const isCopied = similar.length > 0 && !operation.args && random.chance(0.6);
    return this.#trial.act(isCopied ? { ...operation, args: pick(random, similar).args! } : operation);
  }

  #mayTouch(link: string): boolean {
    const { links } = this.#plan.tolerance;
    if (links === Infinity) return true;
    const touched = new Set(this.#trial.steps.filter(isOnLink).map(({ target = '' }) => pairOf(target)));
    return touched.add(pairOf(link)).size <= links;
  }

  #fault(kind: FaultKind, victim: string | undefined): Action | null {
    const { concept, space, tolerance } = this.#plan;
    const { simulation, steps } = this.#trial;
    const random = this.#random;
    const nodes = concept.nodes(simulation.state);
    if (kind === 'join')
      return steps.filter(({ action }) => action === kind).length < maxJoins ? { action: kind } : null;
    if (kind === 'cut') {
      const cut = nodes.length > 1 ? drawCut(random, nodes, victim, tolerance.links < Infinity) : null;
      if (!cut?.args) return cut && this.#mayTouch(cut.target!) ? cut : null;
      const sides = String(cut.args['groups']).split('|');
      return { ...cut, args: { groups: sides.map((side) => this.#trial.separable(side.split(',')).join()).join('|') } };
    }
    const fallible = space.fallible?.(simulation.state) ?? nodes;
    if (fallible.length === 0) return null;
    const target = victim !== undefined && fallible.includes(victim) ? victim : pick(random, fallible);
    if (kind === 'slow') return { action: kind, target, args: { factor: pick(random, [3, 10]) } };
    if (kind === 'skew')
      return { action: kind, target, args: { by: (pick(random, [-1, 1]) * this.#duration()) / 1000 } };
    return { action: kind, target };
  }

  #strike(kind: FaultKind, victim?: string): void {
    const fault = this.#fault(kind, victim);
    if (fault && this.#trial.act(fault)) this.#planRepair(fault);
  }

  /** An immediate restart loses the node's memory, but none of its messages. */
  #restart(node: string): void {
    const crash = this.#fault('crash', node);
    if (crash?.target === node && this.#trial.act(crash)) this.#trial.act(repairOf(crash)!);
    this.#fatesLeft -= 2;
  }

  #planRepair(fault: Action): void {
    const repair = repairOf(fault);
    if (!repair || (repair.action === 'recover' && !this.#plan.tolerance.recover) || this.#random.chance(0.15)) return;
    if (repair.action === 'recover' && this.#random.chance(0.3)) this.#trial.act(repair);
    else this.#after(this.#duration(), () => this.#trial.act(repair));
  }

  #drawFate(chance: number): Action | null {
    if (!this.#random.chance(chance)) return null;
    const action = pick(this.#random, this.#profile.fates);
    if (action !== 'delay') return { action };
    const shortUs = this.#round(2 * this.#plan.hopUs * (1 - this.#random.next()));
    return { action, args: { by: (this.#profile.isShuffling ? shortUs : this.#duration()) / 1000 } };
  }

  #fateOf(link: string, type = ''): Action | null {
    const { grain, share } = this.#profile;
    if (grain === 'message') return this.#drawFate(share);
    const key = grain === 'type' ? type : grain === 'link' ? link : link + type;
    if (!this.#fates.has(key)) this.#fates.set(key, this.#drawFate(grain === 'type' ? 0.5 : share));
    const fate = this.#fates.get(key)!;
    // Dropping every message of a type would only stall the protocol.
    return fate && grain === 'type' ? this.#drawFate(0.5) : fate;
  }

  #interfere(envelope: Envelope<Addressed>): void {
    const { from, to } = envelope.message;
    const target = `${from}>${to}`;
    const type = messageType(envelope.message);
    const fate = this.#fateOf(target, type);
    if (!fate || !this.#mayTouch(target)) return;
    let nth = 1;
    for (const { id, message, lostUs } of this.#trial.network.inFlight.values()) {
      if (id === envelope.id) break;
      if (lostUs === null && message.from === from && message.to === to && messageType(message) === type) nth++;
    }
    const args = { ...(type !== undefined && { type }), ...(nth > 1 && fate.action !== 'duplicate' && { nth }) };
    this.#trial.act({ action: fate.action, target, args: { ...args, ...fate.args } });
    this.#fatesLeft -= 1;
  }

  /** Injects faults for the messages that were sent since the last call. */
  #react(): void {
    const { network } = this.#trial;
    while (this.#nextMessage < network.nextId && !this.#trial.outcome) {
      const envelope = network.inFlight.get(`m${this.#nextMessage++}`);
      if (!envelope || envelope.message.from === envelope.message.to) continue;
      const { message, sentUs } = this.#lastSent ?? {};
      if (sentUs === envelope.sentUs && message?.from === envelope.message.from && message.to !== envelope.message.to)
        this.#broadcaster = message.from;
      this.#lastSent = envelope;
      if (envelope.lostUs === null && this.#fatesLeft > 0 && this.#profile.fates.length > 0) this.#interfere(envelope);
      if (this.#fatesLeft > 0 && this.#random.chance(this.#profile.restarts)) this.#restart(envelope.message.from);
      if (this.#ambushes.length > 0 && this.#random.chance(0.4)) {
        const kind = this.#ambushes.pop()!;
        this.#after(0, () => this.#strike(kind, envelope.message.from));
      }
    }
  }

  /** Returns how long the rounds take. */
  #startRounds(): number {
    const moves = { operate: (among: readonly string[]) => this.#operate(among), broadcaster: () => this.#broadcaster };
    const rounds = new Rounds(this.#plan, this.#trial, this.#random, moves);
    const script = rounds.script();
    const resume = (): void => {
      const next = script.next();
      if (!next.done) this.#after(next.value, resume);
    };
    this.#after(0, resume);
    return rounds.lengthUs;
  }

  /** Returns the time within which operations and faults start. */
  #fillAgenda(): number {
    const { activeUs, operations, isEager, strikes, depth } = this.#profile;
    const { steps, network } = this.#trial;
    const random = this.#random;
    const isResumed = steps.length > 0;
    for (const fault of stoppedBy(steps)) this.#planRepair(fault);
    if (network.groups !== null || network.cutLinks.size > 0) this.#planRepair({ action: 'cut' });
    const count = isResumed ? random.integer(0, Math.min(3, operations)) : isEager ? 2 : operations;
    for (let at = 0; at < count; at++)
      this.#after(at === 0 && random.chance(0.5) ? 0 : activeUs * random.next(), () => this.#operate());
    for (let at = 0; at < depth && strikes.length > 0; at++) {
      const kind = pick(random, strikes);
      const strike = random.chance(0.5) ? () => this.#ambushes.push(kind) : () => this.#strike(kind);
      this.#after(random.chance(0.1) ? 0 : activeUs * random.next(), strike);
    }
    const burstUs = random.chance(0.5) ? 0 : activeUs * random.next();
    for (let at = 0; at < this.#profile.earlyTimers; at++)
      this.#after(burstUs + 4 * this.#plan.hopUs * random.next(), () => this.#strike('timeout'));
    return activeUs;
  }

  *run(novelty: Novelty): Work<Hit | null> {
    const trial = this.#trial;
    const { simulation } = trial;
    const agenda = this.#agenda;
    const activeUs = this.#hasRounds ? this.#startRounds() : this.#fillAgenda();
    const calmUs = simulation.nowUs + activeUs + 4 * this.#plan.hopUs;
    const endUs = calmUs + this.#profile.tailUs;
    let yieldAt = simulation.handled + eventsPerYield;
    while (!trial.outcome && simulation.nowUs < endUs && simulation.handled < maxEventsPerRun) {
      if (simulation.nowUs <= calmUs) this.#react();
      if (trial.outcome) break;
      const dueUs = agenda.at(-1)?.timeUs ?? Infinity;
      if (dueUs <= simulation.nowUs) agenda.pop()!.run();
      else trial.advance(Math.min(dueUs, endUs), simulation.handled % 8 === 0);
      if (!trial.outcome) novelty.observe(trial);
      const isBusy = this.#profile.isEager && this.#operationsLeft > 0 && simulation.nowUs <= calmUs;
      if (isBusy && this.#random.chance(0.5)) this.#operate();
      if (simulation.handled < yieldAt) continue;
      yieldAt = simulation.handled + eventsPerYield;
      yield;
    }
    if (this.#plan.settles && !trial.outcome) this.isSettled = yield* settle(this.#plan, trial, this.#random);
    return trial.finish();
  }
}
