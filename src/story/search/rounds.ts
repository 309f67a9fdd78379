/**
 * A run in rounds. Each round puts one node in charge of a quorum, and then often takes that quorum away while clients
 * keep working. This leaves the work of several rounds half done on different nodes, which random faults rarely do.
 *
 * A round connects its node to just enough others for a quorum, and fires its timers early. It then cuts off that node,
 * or the node that last sent a broadcast. Replies to the node can be held until its next round. In short rounds, a node
 * is cut off in the middle of an operation.
 */
import type { Action, RandomStream } from '../../models/kernel/model.ts';
import { messageType } from '../../models/kernel/network-state.ts';
import { pick } from '../../models/kernel/random-faults.ts';
import type { Plan } from './plan.ts';
import type { Trial } from './trial.ts';

/** What rounds need from the adversary that plays them. */
export interface Moves {
  /** Starts an operation, on one of these nodes if it names a node. Returns false if there is none. */
  operate(among: readonly string[]): boolean;
  /** The latest node that sent a message to several others at once. */
  broadcaster(): string | undefined;
}

interface Round {
  readonly focus: string;
  /** How long the focus has to take charge, and how long clients work after that, in hops. */
  leadHops: number;
  readonly workHops: number;
}

/** Yields how long to wait. */
type Script = Generator<number, void, void>;

/** Rounds need partitions, and two nodes that can take turns. */
export const canPlayRounds = ({ tolerance, peers }: Plan): boolean =>
  tolerance.faults.includes('cut') && tolerance.links === Infinity && peers.length > 1;

export class Rounds {
  readonly #plan: Plan;
  readonly #trial: Trial;
  readonly #random: RandomStream;
  readonly #moves: Moves;
  readonly #clients: readonly string[];
  readonly #peers: readonly string[];
  readonly #rounds: Round[] = [];
  /** A little longer than a message takes, so that a wait of one hop lets it arrive. */
  readonly #hopUs: number;
  readonly #firesTimers: boolean;
  readonly #delays: boolean;
  /** How likely each choice is to follow the pattern. A long pattern is complete only in runs that rarely stray. */
  readonly #discipline: number;
  /** Most rounds finish their work, and some leave an earlier focus alone with the clients. */
  readonly #isMild: boolean;
  /** Without early timers, how long a round waits for the system's own. */
  readonly #patienceUs: number;
  /** The nodes that could reach the focus at the end of the last round. */
  #last: readonly string[] = [];

  constructor(plan: Plan, trial: Trial, random: RandomStream, moves: Moves) {
    this.#plan = plan;
    this.#trial = trial;
    this.#random = random;
    this.#moves = moves;
    const { faults } = plan.tolerance;
    this.#clients = plan.clients;
    this.#peers = plan.peers;
    this.#hopUs = (Math.floor(plan.hopUs / plan.gridUs) + 1) * plan.gridUs;
    this.#firesTimers = faults.includes('timeout') && random.chance(0.9);
    this.#discipline = pick(random, [0.65, 0.8, 0.95, 1]);
    this.#isMild = random.chance(0.25);
    this.#patienceUs = random.chance(0.5) ? 0 : 1.5 * pick(random, [0, ...plan.timersUs]);
    this.#delays = faults.includes('delay') && !this.#isHasty && !this.#isMild && random.chance(0.5);
    const count = random.integer(4, 6) * (this.#isHasty ? 2 : 1);
    for (let at = 0; at < count; at++) this.#rounds.push(this.#drawRound());
    // A cut stops a message at its halfway point. For one that is held over a round, that must come before the round's
    // second cut, while both ends are still on the same side.
    for (let at = this.#rounds.length - 2; at > 0 && this.#delays; at--) {
      const round = this.#rounds[at]!;
      const next = this.#rounds[at + 1]!;
      if (at % 2 === 1) round.leadHops = Math.max(round.leadHops, round.workHops + next.leadHops + 2);
    }
  }

  /** Rounds are short, and each is one operation that is cut off in the middle. */
  get #isHasty(): boolean {
    return !this.#firesTimers && this.#patienceUs === 0;
  }

  #asUsual(): boolean {
    return this.#random.chance(this.#discipline);
  }

  /** Two rivals that take turns are the most likely to undo each other's work. */
  #drawRound(): Round {
    const random = this.#random;
    const before = this.#rounds.at(-2)?.focus;
    const last = this.#rounds.at(-1)?.focus;
    if (this.#isHasty) {
      const isKept = last !== undefined && random.chance(0.3);
      return { focus: isKept ? last : pick(random, this.#peers), leadHops: 4, workHops: 1 };
    }
    const others = this.#peers.filter((id) => id !== last);
    const focus = before !== undefined && this.#asUsual() ? before : pick(random, others);
    if (this.#isMild && focus === before && random.chance(0.5)) return { focus, leadHops: 0, workHops: 3 };
    const leadHops = this.#firesTimers
      ? pick(random, this.#rounds.length === 0 ? [2, 4] : [2, 4, 4, 6, 8, 8, 10, 10])
      : 2 + Math.min(40, Math.ceil(this.#patienceUs / this.#hopUs));
    return { focus, leadHops, workHops: random.integer(this.#asUsual() ? 4 : 1, 6) };
  }

  get lengthUs(): number {
    return this.#spanUs(0, this.#rounds.length);
  }

  #spanUs(from: number, to: number): number {
    return this.#hopUs * this.#rounds.slice(from, to).reduce((sum, each) => sum + each.leadHops + each.workHops, 0);
  }

  #shuffled(nodes: readonly string[]): string[] {
    const left = [...nodes];
    return nodes.map(() => left.splice(this.#random.integer(0, left.length - 1), 1)[0]!);
  }

  /** Separates these nodes from all others. */
  #connect(side: readonly string[]): void {
    const nodes = this.#trial.separable(this.#plan.concept.nodes(this.#trial.simulation.state));
    const sides = [true, false].map((isIn) => nodes.filter((id) => side.includes(id) === isIn).join());
    if (this.#trial.network.groups?.map((group) => group.join()).join('|') === sides.join('|')) return;
    this.#trial.act(sides.includes('') ? { action: 'heal' } : { action: 'cut', args: { groups: sides.join('|') } });
  }

  #fire(target: string): boolean {
    return this.#firesTimers && this.#trial.act({ action: 'timeout', target });
  }

  /** Holds the messages on their way to a node until `dueUs`. */
  #hold(node: string, dueUs: number): void {
    const { network, simulation } = this.#trial;
    const seen = new Map<string, number>();
    const actions: Action[] = [];
    for (const { message, lostUs, dueUs: ownUs } of network.inFlight.values()) {
      if (message.to !== node || lostUs !== null || !this.#peers.includes(message.from)) continue;
      const target = `${message.from}>${node}`;
      const type = messageType(message);
      const nth = (seen.get(target + type) ?? 0) + 1;
      seen.set(target + type, nth);
      const by = (Math.ceil((dueUs - ownUs) / this.#plan.gridUs) * this.#plan.gridUs) / 1000;
      const args = { ...(type !== undefined && { type }), ...(nth > 1 && { nth }), by };
      if (message.from !== node && ownUs <= simulation.nowUs + this.#hopUs)
        actions.push({ action: 'delay', target, args });
    }
    for (const action of actions) this.#trial.act(action);
  }

  /** Starts an operation, and isolates its node just after it has sent its first, second or third set of messages. */
  *#interrupt(node: string, hops: number): Script {
    const { simulation } = this.#trial;
    const startUs = simulation.nowUs;
    const sentUs = new Set<number>();
    const sets = pick(this.#random, [1, 2, 2, 3]);
    this.#moves.operate([node, ...this.#clients]);
    while (sentUs.size < sets && simulation.nowUs < startUs + hops * this.#hopUs) {
      yield this.#plan.gridUs;
      for (const { message, sentUs: us } of this.#trial.network.inFlight.values())
        if (message.from === node && us >= startUs && this.#peers.includes(message.to)) sentUs.add(us);
    }
    this.#connect([node, ...this.#clients]);
    this.#last = [node];
    yield this.#hopUs;
  }

  *#play({ focus: planned, leadHops, workHops }: Round, at: number): Script {
    const random = this.#random;
    const clients = this.#clients;
    const hopUs = this.#hopUs;
    const startUs = this.#trial.simulation.nowUs;
    const majority = (this.#peers.length >> 1) + 1;
    // The nodes that saw the last round's work come last, so that a bare quorum may know nothing of it.
    let order = this.#shuffled(this.#peers.filter((id) => id !== planned));
    if (this.#asUsual()) order.sort((a, b) => Number(this.#last.includes(a)) - Number(this.#last.includes(b)));
    let side = [planned, ...order].slice(0, this.#asUsual() ? majority : undefined);
    if (leadHops > 0) this.#connect(!this.#isHasty && this.#asUsual() ? side : [...side, ...clients]);
    if (this.#isHasty) return yield* this.#interrupt(planned, leadHops);
    for (let hop = 0; hop < leadHops; hop += 2) {
      if (!this.#fire(planned) && hop === 0 && random.chance(0.7)) this.#moves.operate([planned]);
      yield Math.min(2, leadHops - hop) * hopUs;
    }

    const latest = this.#moves.broadcaster();
    const focus =
      !this.#firesTimers && leadHops > 0 && latest !== undefined && this.#peers.includes(latest) ? latest : planned;
    if (leadHops === 0 || (this.#isMild ? random.chance(0.25) : this.#asUsual())) {
      order = this.#shuffled((random.chance(0.5) ? side : this.#peers).filter((id) => id !== focus));
      const rival = this.#rounds[at - 1]?.focus;
      if (rival !== undefined && rival !== focus && random.chance(0.4)) order = [...new Set([rival, ...order])];
      side = [focus, ...order.slice(0, this.#asUsual() ? majority - 2 : random.integer(0, majority - 1))];
    }
    const isWorking = this.#asUsual();
    this.#connect(isWorking ? [...side, ...clients] : side);
    this.#last = side;
    const next = this.#rounds.findIndex((round, index) => index > at && round.focus === focus);
    const isHolding = this.#delays && next >= 0 && at % 2 === 0 && this.#asUsual();
    const operations = pick(random, [1, 1, 2, 3]);
    for (let hop = 0; hop < workHops; hop++) {
      if (isWorking && hop < operations)
        if (!this.#moves.operate([...side, ...clients]) && clients.length > 0) this.#fire(pick(random, clients));
      if (isHolding && hop > 0) {
        const later = this.#rounds[next]!;
        this.#hold(focus, startUs + this.#spanUs(at, next) + (later.leadHops + random.integer(0, 2)) * hopUs);
      }
      yield hopUs;
    }
  }

  *script(): Script {
    for (const [at, round] of this.#rounds.entries()) yield* this.#play(round, at);
    if (this.#random.chance(0.5)) this.#trial.act({ action: 'heal' });
  }
}
