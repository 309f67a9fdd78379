/**
 * Remembers the moments at which runs did something rare, so that later runs can continue from them. A deep bug needs
 * several unlikely things to happen in order, and this way each has to be found only once.
 */
import { fnv1a32 } from '../../models/kernel/fnv.ts';
import type { ModelEvent, RandomStream } from '../../models/kernel/model.ts';
import { pick } from '../../models/kernel/random-faults.ts';
import type { SearchSpace } from './space.ts';
import type { Checkpoint, Trial } from './trial.ts';

/** A node's state as numbers, by the hash of each field's path. Collections count as their size. */
type Fields = Map<number, number>;

/** One kind of change to one field, such as a term that decreases. */
interface Behavior {
  /** How many runs showed it. */
  runs: number;
  lastRun: number;
  /** A checkpoint just after the change, for each context. A context is the degree to which nodes agree on a field. */
  readonly cells: Map<number, { readonly checkpoint: Checkpoint; uses: number }>;
}

const maxBehaviors = 400;
const maxContexts = 60;
const commonShare = 0.2;
/** Longer runs are slow to shrink, and rarely shrink to a story that can be read. */
const maxSteps = 40;
const maxEvents = 2000;
/** Stands for null, undefined and empty collections. Text is hashed to values below it, which have no order. */
const empty = -(2 ** 40);

const mix = (a: number, b: number): number => (Math.imul(a ^ (a >>> 15), 0x2c1b3c6d) + b) & 0x3fffffff;

export class Novelty {
  readonly #space: SearchSpace;
  readonly #behaviors = new Map<number, Behavior>();
  readonly #hashes = new Map<string, number>();
  readonly #nodes = new Map<string, { data: object; fields: Fields }>();
  /** Without node states, a behavior is one type of event after another. */
  #eventPairs: number[] = [];
  #lastEvent = 0;
  #goals = 0;
  #run = 0;

  constructor(space: SearchSpace) {
    this.#space = space;
  }

  #hash(text: string): number {
    let hash = this.#hashes.get(text);
    if (hash === undefined) this.#hashes.set(text, (hash = fnv1a32(text) & 0x3fffffff));
    return hash;
  }

  #flatten(value: unknown, path: number, depth: number, fields: Fields): void {
    if (typeof value === 'number' || typeof value === 'boolean') fields.set(path, Number(value));
    else if (typeof value === 'string') fields.set(path, empty - 1 - this.#hash(value));
    else if (typeof value !== 'object' || value === null) fields.set(path, empty);
    else if (value instanceof Map || value instanceof Set) fields.set(path, value.size || empty);
    else if (Array.isArray(value)) {
      fields.set(path, value.length || empty);
      if (depth < 3 && value.length > 0) this.#flatten(value.at(-1), mix(path, 1), depth + 1, fields);
    } else {
      const keys = Object.keys(value);
      if (depth > 0) fields.set(path, keys.length || empty);
      // Keys with digits are ids or numbers, so the object is a collection.
      if (depth > 0 && (depth > 2 || /\d/.test(keys[0] ?? ''))) return;
      for (const key of keys) this.#flatten(value[key as never], mix(path, this.#hash(key)), depth + 1, fields);
    }
  }

  /** Updates the nodes' fields, and returns each change as a hash of the field and the direction. */
  #changes(state: unknown): number[] {
    const changes: number[] = [];
    for (const { id, role = '', data } of this.#space.nodeStates?.(state) ?? []) {
      const known = this.#nodes.get(id);
      if (known?.data === data) continue;
      const fields: Fields = new Map();
      this.#flatten(data, this.#hash(role), 0, fields);
      this.#nodes.set(id, { data, fields });
      if (!known) continue;
      for (const [path, value] of fields) {
        const old = known.fields.get(path) ?? empty;
        if (old !== value)
          changes.push(mix(path, old === empty ? 1 : value === empty ? 2 : value < empty ? 3 : value > old ? 4 : 5));
      }
    }
    const goals = this.#space.goals?.reached(state) ?? [];
    for (const goal of goals.slice(this.#goals)) changes.push(this.#hash(goal));
    this.#goals = goals.length;
    return changes;
  }

  /** For each field, a hash of how many nodes have a value and how many different values there are. */
  #agreements(): number[] {
    const byPath = new Map<number, number[]>();
    for (const { fields } of this.#nodes.values())
      for (const [path, value] of fields) {
        if (value === empty) continue;
        const values = byPath.get(path);
        if (values) values.push(value);
        else byPath.set(path, [value]);
      }
    const agreements: number[] = [];
    for (const [path, values] of byPath) {
      let distinct = 0;
      for (let at = 0; at < values.length; at++) if (values.indexOf(values[at]!) === at) distinct++;
      agreements.push(mix(path, values.length * 4 + Math.min(distinct, 3)));
    }
    return agreements;
  }

  /** Call after the trial has been restored. */
  begin(trial: Trial): void {
    this.#run += 1;
    this.#nodes.clear();
    this.#eventPairs = [];
    this.#lastEvent = 0;
    this.#changes(trial.simulation.state);
    trial.onEvents = this.#space.nodeStates ? undefined : (events) => this.#noteEvents(events);
  }

  #noteEvents(events: readonly ModelEvent[]): void {
    for (const { type } of events) {
      const hash = this.#hash(type);
      this.#eventPairs.push(mix(this.#lastEvent, hash));
      this.#lastEvent = hash;
    }
  }

  /** Saves this moment if what just happened is new in its context, or took fewer actions than before. */
  observe(trial: Trial): void {
    const { steps, simulation } = trial;
    const isShort = steps.length <= maxSteps && simulation.handled <= maxEvents;
    const changes = isShort ? [...this.#eventPairs, ...this.#changes(simulation.state)] : [];
    this.#eventPairs.length = 0;
    let contexts: number[] | undefined;
    let checkpoint: Checkpoint | undefined;
    for (const change of changes) {
      let behavior = this.#behaviors.get(change);
      if (!behavior && this.#behaviors.size === maxBehaviors) continue;
      if (!behavior) this.#behaviors.set(change, (behavior = { runs: 0, lastRun: 0, cells: new Map() }));
      if (behavior.lastRun !== this.#run) behavior.runs += 1;
      behavior.lastRun = this.#run;
      // Common behaviors get no more checkpoints.
      if (behavior.runs > 10 + this.#run * commonShare) continue;
      for (const context of (contexts ??= [0, ...this.#agreements()])) {
        const cell = behavior.cells.get(context);
        if (cell ? steps.length >= cell.checkpoint.steps.length : behavior.cells.size === maxContexts) continue;
        behavior.cells.set(context, { checkpoint: (checkpoint ??= trial.save()), uses: cell?.uses ?? 0 });
      }
    }
  }

  /** Picks a checkpoint, favoring rare behaviors and their less used contexts. */
  choose(random: RandomStream): Checkpoint | undefined {
    let chosen = undefined as Behavior | undefined;
    let total = 0;
    for (const behavior of this.#behaviors.values()) {
      const weight = 1 / (behavior.runs + 1);
      total += weight;
      if (random.chance(weight / total)) chosen = behavior;
    }
    if (!chosen) return undefined;
    // Otherwise one dead end could use up all runs.
    chosen.runs += 0.1;
    const cells = [...chosen.cells.values()];
    const a = pick(random, cells);
    const b = pick(random, cells);
    const cell = a.uses <= b.uses ? a : b;
    cell.uses += 1;
    return cell.checkpoint;
  }
}
