import type { Action, ActedBy, ActionResult, Command, ModelEvent } from './model.ts';
import { Simulation } from './simulation.ts';
import type { RunParameters, Snapshot } from './simulation.ts';
import type { Apart, Branch, TimelineContract } from './timeline.contract.ts';

export interface TimelineParameters<Config, State> extends RunParameters<Config, State> {
  /** Commands from the scenario and child elements, sorted by time. Ties are applied in array order. */
  readonly commands?: readonly Command[];
  /** Called each time one of those commands is rejected. */
  readonly refused?: (command: Command, result: ActionResult) => void;
}

/** A stored copy of the simulation. A seek replays from the last one before its target. */
interface Keyframe<Config, State> {
  readonly snapshot: Snapshot<Config, State>;
  /** Commands already applied. */
  readonly applied: number;
}

/** One branch: its commands, keyframes and recorded events. */
interface Track<Config, State> extends Branch {
  commands: Command[];
  /** Sorted by time. */
  keyframes: Keyframe<Config, State>[];
  /** The latest events, in order, periodically trimmed to `keptEvents`. */
  events: ModelEvent[];
  endUs: number;
  /** A logical timestamp of the last use, for LRU eviction. */
  touched: number;
}

/** The minimum number of kernel events between keyframes. That many can be replayed within a frame. */
const keyframeEvery = 1000;
/** Large states are snapshotted once per `size / entriesPerEvent` events. Copying ten entries costs about one event. */
const entriesPerEvent = 3;
/** A state takes up to 0.2 MB, and the budget for a run is 4 MB. */
const keptKeyframes = 24;
/** Large states get fewer keyframes: about this many entries in all, but at least `fewestKeyframes`. */
const keptEntries = 200_000;
const fewestKeyframes = 5;
/** Keyframes are denser within this fraction of the run around the current time. */
const near = 1 / 64;
const keptEvents = 10_000;
const keptBranches = 16;

/** A fractional time would propagate to all later times and break equality comparisons. */
function wholeUs(timeUs: number): number {
  if (!Number.isFinite(timeUs)) throw new RangeError(`a time must be a number of microseconds, not ${timeUs}`);
  return Math.max(0, Math.floor(timeUs));
}

/**
 * A run that supports seeking in both directions, using keyframes and replay. `seek(t)` equals a run from 0 to t.
 *
 * A command at time t is applied after all queued events with time ≤ t. An action in the past creates a branch, which
 * keeps the earlier history and the scenario's later commands. The reader's later commands stay on the old branch, which
 * remains available.
 */
export class Timeline<Config, State> implements TimelineContract<Config, State> {
  readonly #parameters: TimelineParameters<Config, State>;
  readonly #simulation: Simulation<Config, State>;
  readonly #tracks = new Map<string, Track<Config, State>>();
  #track: Track<Config, State>;
  #applied = 0;
  #made = 1;
  #clock = 0;

  constructor(parameters: TimelineParameters<Config, State>) {
    this.#parameters = parameters;
    this.#simulation = new Simulation(parameters);
    const first: Keyframe<Config, State> = { snapshot: this.#simulation.snapshot(), applied: 0 };
    this.#track = {
      id: 'b0',
      parent: null,
      forkedAtUs: 0,
      label: '',
      commands: [...(parameters.commands ?? [])],
      keyframes: [first],
      events: this.#simulation.takeEvents(),
      endUs: 0,
      touched: 0,
    };
    this.#tracks.set('b0', this.#track);
    this.#runTo(0, Infinity);
  }

  get nowUs(): number {
    return this.#simulation.nowUs;
  }
  get nextDueUs(): number {
    return Math.min(this.#simulation.nextDueUs, this.#track.commands[this.#applied]?.timeUs ?? Infinity);
  }
  get state(): State {
    return this.#simulation.state;
  }
  get config(): Config {
    return this.#simulation.config;
  }
  get seed(): number {
    return this.#parameters.seed;
  }
  get branch(): string {
    return this.#track.id;
  }
  get endUs(): number {
    return this.#track.endUs;
  }
  /** The number of kernel events handled up to the current time. */
  get handled(): number {
    return this.#simulation.handled;
  }

  get branches(): readonly Branch[] {
    return [...this.#tracks.values()].map(({ id, parent, forkedAtUs, endUs, label }) => ({
      id,
      parent,
      forkedAtUs,
      endUs,
      label,
    }));
  }

  get commands(): readonly Command[] {
    return this.#track.commands;
  }

  /** Throws `RangeError` if the time is not finite. Fractions of a microsecond are dropped. */
  advance(timeUs: number, budget = Infinity): readonly ModelEvent[] {
    return this.#runTo(wholeUs(timeUs), budget);
  }

  watch(watcher: (() => void) | undefined): void {
    this.#simulation.watcher = watcher;
  }

  /** Runs events and commands up to a time, recording new model events and keyframes. */
  #runTo(timeUs: number, budget: number): ModelEvent[] {
    const simulation = this.#simulation;
    const happened: ModelEvent[] = [];
    let left = budget;
    for (;;) {
      const command = this.#track.commands[this.#applied];
      const stop = command && command.timeUs < timeUs ? Math.max(command.timeUs, simulation.nowUs) : timeUs;
      const before = simulation.handled;
      const arrived = simulation.runTo(stop, Math.min(left, keyframeEvery));
      left -= simulation.handled - before;
      this.#note(happened);
      if (!arrived) {
        if (left <= 0) break;
        continue;
      }
      if (!command || command.timeUs > timeUs) break;
      this.#applied += 1;
      const result = simulation.act(command);
      if (!result.ok) this.#parameters.refused?.(command, result);
      this.#note(happened);
    }
    return happened;
  }

  /** Records the emitted events, and a keyframe if one is due. */
  #note(happened: ModelEvent[]): void {
    const simulation = this.#simulation;
    const track = this.#track;
    const events = simulation.takeEvents();
    const known = track.events.at(-1)?.seq ?? -1;
    for (const event of events) {
      happened.push(event);
      if (event.seq > known) track.events.push(event);
    }
    if (track.events.length > keptEvents * 1.05) track.events = track.events.slice(-keptEvents);
    if (simulation.nowUs > track.endUs) track.endUs = simulation.nowUs;
    this.#keepKeyframe();
  }

  /** Adds a keyframe unless there is a recent one, and evicts the least useful if there are too many. */
  #keepKeyframe(): void {
    const { handled, nowUs, state } = this.#simulation;
    const { keyframes } = this.#track;
    const at = this.#keyframeAt(this.#track, nowUs);
    const size = this.#parameters.model.size?.(state) ?? 0;
    const apart = Math.max(keyframeEvery, size / entriesPerEvent);
    if (handled - keyframes[at]!.snapshot.handled < apart) return;
    keyframes.splice(at + 1, 0, { snapshot: this.#simulation.snapshot(), applied: this.#applied });
    const most = Math.max(fewestKeyframes, Math.min(keptKeyframes, keptEntries / size));
    while (keyframes.length > most) this.#dropKeyframe();
  }

  #dropKeyframe(): void {
    const { handled } = this.#simulation;
    const { keyframes } = this.#track;
    const handledAt = (index: number): number => keyframes[index]!.snapshot.handled;
    const around = near * handledAt(keyframes.length - 1);
    let least = Infinity;
    let missed = 1;
    for (let index = 1; index < keyframes.length - 1; index += 1) {
      const gap = handledAt(index + 1) - handledAt(index - 1);
      // Favour nearby keyframes, because most seeks are short: stepping, or scrubbing the slider.
      const loss = gap * (1 + around / (Math.abs(handled - handledAt(index)) + keyframeEvery));
      if (loss < least) {
        least = loss;
        missed = index;
      }
    }
    keyframes.splice(missed, 1);
  }

  /** Throws `RangeError` for an unknown branch or a time that is not finite. Negative times are clamped to 0. */
  seek(time: number, branch?: string): void {
    this.enter(time, branch);
    this.#runTo(wholeUs(time), Infinity);
  }

  /** Throws in the same cases as `seek`. */
  enter(time: number, branch: string = this.#track.id): void {
    const timeUs = wholeUs(time);
    const track = this.#tracks.get(branch);
    if (!track) throw new RangeError(`no branch ${branch}`);
    const changed = track !== this.#track;
    this.#track = track;
    track.touched = this.#clock += 1;
    const start = track.keyframes[this.#keyframeAt(track, timeUs)]!;
    const nearer = start.snapshot.handled > this.#simulation.handled;
    if (!changed && timeUs >= this.#simulation.nowUs && !nearer) return;
    this.#simulation.restore(start.snapshot);
    this.#applied = start.applied;
  }

  /** The index of the last keyframe at or before a time. */
  #keyframeAt(track: Track<Config, State>, timeUs: number): number {
    const keyframes = track.keyframes;
    let low = 0;
    let high = keyframes.length - 1;
    while (low < high) {
      const middle = (low + high + 1) >> 1;
      if (keyframes[middle]!.snapshot.nowUs <= timeUs) low = middle;
      else high = middle - 1;
    }
    return low;
  }

  act(action: Action, by: ActedBy, apart: Apart = false): ActionResult & { readonly events: readonly ModelEvent[] } {
    // A budget may have stopped partway through this microsecond. Finish it first, as a replay would.
    const events = this.#runTo(this.nowUs, Infinity);
    const before = this.#simulation.snapshot();
    const result = this.#simulation.act(action);
    if (!result.ok) {
      // Roll back a rejected action, including its random draws.
      this.#simulation.restore(before);
      return { ...result, events };
    }
    const command: Command = { ...action, timeUs: this.nowUs, by };
    if (apart || this.#track.endUs > this.nowUs || this.#readerActsLater())
      this.#fork(command, before.nextEventSeq, apart);
    else this.#track.commands.splice(this.#applied, 0, command);
    this.#applied += 1;
    this.#note(events);
    return { ...result, events };
  }

  #readerActsLater(): boolean {
    return this.#track.commands.slice(this.#applied).some((command) => command.by !== 'scenario');
  }

  #fork(command: Command, nextEventSeq: number, apart: Apart): void {
    const from = this.#track;
    const nowUs = this.nowUs;
    const keeps = typeof apart === 'function' ? apart : () => !apart;
    const later = from.commands.slice(this.#applied).filter((each) => each.by === 'scenario' && keeps(each));
    const handled = this.#simulation.handled;
    this.#track = {
      id: `b${this.#made}`,
      parent: from.id,
      forkedAtUs: nowUs,
      label: [command.action, command.target].filter(Boolean).join(' '),
      commands: [...from.commands.slice(0, this.#applied), command, ...later],
      keyframes: from.keyframes.filter(
        ({ snapshot, applied }) => snapshot.handled <= handled && applied <= this.#applied && snapshot.nowUs <= nowUs,
      ),
      events: from.events.filter(({ seq }) => seq < nextEventSeq),
      endUs: nowUs,
      touched: (this.#clock += 1),
    };
    this.#made += 1;
    this.#tracks.set(this.#track.id, this.#track);
    this.#dropOldest();
  }

  /** Keeps at most 16 branches, evicting the least recently used leaf first. */
  #dropOldest(): void {
    while (this.#tracks.size > keptBranches) {
      const parents = new Set([...this.#tracks.values()].map(({ parent }) => parent));
      const leaves = [...this.#tracks.values()].filter(
        (track) => track !== this.#track && !parents.has(track.id) && track.id !== 'b0',
      );
      leaves.sort((a, b) => a.touched - b.touched);
      if (!leaves[0]) return;
      this.#tracks.delete(leaves[0].id);
    }
  }

  neighbour(n: number, withinUs: number): number | null {
    if (n === 0) return this.nowUs;
    return n > 0 ? this.#later(n, withinUs) : this.#earlier(-n, withinUs);
  }

  /** Counts distinct event times, so that stepping back n and forward n returns to the same time. */
  #earlier(n: number, withinUs: number): number | null {
    const events = this.#track.events;
    let count = 0;
    let last = Infinity;
    for (let at = events.length - 1; at >= 0; at -= 1) {
      const { timeUs } = events[at]!;
      if (timeUs > this.nowUs || timeUs === last) continue;
      if (timeUs < this.nowUs - withinUs) return null;
      last = timeUs;
      count += 1;
      if (count === n) return Math.max(0, timeUs - 1);
    }
    return null;
  }

  /** Runs the simulation ahead and then restores it, so there are no side effects. */
  #later(n: number, withinUs: number): number | null {
    const { endUs, events, keyframes } = this.#track;
    const start = this.#simulation.snapshot();
    const applied = this.#applied;
    const known = events.length;
    const limit = this.nowUs + withinUs;
    let found: number | null = null;
    let count = 0;
    let last = start.nowUs;
    this.#track.keyframes = [...keyframes];
    const { watcher } = this.#simulation;
    this.watch(undefined);
    try {
      while (found === null && this.nowUs < limit) {
        for (const event of this.#runTo(Math.min(limit, Math.max(this.nextDueUs, this.nowUs)), 64)) {
          if (event.timeUs <= last) continue;
          last = event.timeUs;
          count += 1;
          if (count === n) found = event.timeUs;
          if (found !== null) break;
        }
      }
    } finally {
      // Restore even if the model violates an invariant ahead, because the reader has not reached that point.
      Object.assign(this.#track, { endUs, keyframes });
      this.#track.events = events.slice(0, known);
      this.#simulation.restore(start);
      this.#applied = applied;
      this.watch(watcher);
    }
    return found;
  }

  events(fromUs: number, toUs: number): readonly ModelEvent[] {
    return this.#track.events.filter(({ timeUs }) => timeUs >= fromUs && timeUs < toUs);
  }

  last(type: string, matches?: (event: ModelEvent) => boolean): ModelEvent | null {
    const { events } = this.#track;
    for (let at = events.length - 1; at >= 0; at -= 1) {
      const event = events[at]!;
      if (event.type === type && event.timeUs <= this.nowUs && matches?.(event) !== false) return event;
    }
    return null;
  }

  hash(): string {
    return this.#simulation.hash();
  }
}
