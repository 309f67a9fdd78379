/**
 * Logs the messages and events of a run, by replaying it with a wrapped model. Nothing is written to the model's state
 * or queue, so the replay has the same hash as the run.
 */
import type { Model, ModelEvent, World } from '../../models/kernel/model.ts';
import type { Addressed, NetworkState } from '../../models/kernel/network-state.ts';
import { startRun } from '../story.ts';
import type { Story, StoryRun } from '../story.ts';

/** A point in a run. Each queued event and each action is a turn, which orders what happens in the same microsecond. */
export interface When {
  readonly timeUs: number;
  readonly turn: number;
}

export interface LoggedMessage<Message extends Addressed = Addressed> {
  readonly id: string;
  readonly message: Message;
  readonly sent: When;
  /** The message whose arrival made the sender send this one. */
  readonly cause: LoggedMessage<Message> | undefined;
  /** Both are absent while it is in flight, or waits at a frozen node. */
  arrived?: When;
  lost?: When;
}

export interface LoggedEvent<Message extends Addressed = Addressed> extends When, Omit<ModelEvent, 'seq' | 'peer'> {
  readonly cause: LoggedMessage<Message> | undefined;
  /** An action caused it directly. */
  readonly isActed: boolean;
}

/** In the order in which they were sent or emitted. A long run keeps only the latest. */
export interface Log<Message extends Addressed = Addressed> {
  readonly messages: readonly LoggedMessage<Message>[];
  readonly events: readonly LoggedEvent<Message>[];
}

interface Networked {
  readonly network: NetworkState<Addressed>;
}

const maxMessages = 40_000;

export class Replay implements Log {
  messages: LoggedMessage[] = [];
  events: LoggedEvent[] = [];
  readonly run: StoryRun;
  readonly #pending = new Map<string, LoggedMessage>();
  readonly #down = new Set<string | undefined>();
  #now: When = { timeUs: 0, turn: 0 };
  #nextId = 1;

  /** @param skippedTurn - The turn of an action to leave out. */
  constructor(story: Story, skippedTurn?: number) {
    const model = this.#wrap(story.concept.model as Model<object, Networked>, skippedTurn);
    this.run = startRun({ ...story, concept: { ...story.concept, model } });
  }

  /** Advances to a time, and yields after each batch of events. */
  *runTo(ms: number, isDone = (): boolean => false): Generator<void, void> {
    while (!this.run.runOn(ms, () => false) && !isDone()) {
      if (this.messages.length > maxMessages) this.#forgetOlderHalf();
      yield;
    }
  }

  #forgetOlderHalf(): void {
    const { turn } = this.messages[maxMessages / 2]!.sent;
    this.messages = this.messages.filter(({ sent }) => sent.turn >= turn);
    this.events = this.events.filter((event) => event.turn >= turn);
  }

  #wrap(model: Model<object, Networked>, skippedTurn: number | undefined): Model<object, Networked> {
    let watched: World;
    let cause: LoggedMessage | undefined;
    let isActed = false;
    const begin = (acts: boolean, due?: LoggedMessage): void => {
      this.#now = { timeUs: watched.nowUs, turn: this.#now.turn + 1 };
      isActed = acts;
      cause = due;
    };
    return {
      ...model,
      // A run that never seeks backwards needs no keyframes.
      size: () => Infinity,
      create: (config, world) => {
        const emit: World['emit'] = (type, fields, data) => {
          world.emit(type, fields, data);
          const { node } = fields;
          if (type === 'fault.crash') this.#down.add(node);
          if (type === 'fault.recover') this.#down.delete(node);
          this.events.push({ ...this.#now, type, ...(node && { node }), data: data ?? fields, cause, isActed });
        };
        watched = Object.assign(Object.create(world) as World, { emit });
        const state = model.create(config, watched);
        this.#read(state);
        return state;
      },
      handle: (state, event) => {
        begin(false, event.kind === 'network.deliver' ? this.#pending.get(String(event.data)) : undefined);
        model.handle(state, event, watched);
        this.#read(state, cause);
      },
      act: (state, action) => {
        begin(true);
        if (this.#now.turn === skippedTurn) return { ok: true };
        const result = model.act(state, action, watched);
        this.#read(state);
        return result;
      },
      configure: (state, config, changed) => {
        begin(true);
        model.configure(state, config, changed, watched);
        this.#read(state);
      },
    };
  }

  /** Logs what the turn has lost, delivered and sent. */
  #read({ network }: Networked, due?: LoggedMessage): void {
    const { lost, inFlight, waiting } = network;
    for (let at = lost.length - 1; this.#pending.has(lost[at]?.id ?? ''); at -= 1) this.#end(lost[at]!.id, 'lost');
    if (due && this.#pending.has(due.id) && !inFlight.has(due.id)) {
      const { to } = due.message;
      // Some models discard a message to a crashed node without telling the network.
      if (!waiting.get(to)?.some(({ id }) => id === due.id)) this.#end(due.id, this.#down.has(to) ? 'lost' : 'arrived');
    }
    for (; this.#nextId < network.nextId; this.#nextId += 1) {
      const envelope = inFlight.get(`m${this.#nextId}`);
      if (!envelope) continue;
      const logged = { id: envelope.id, message: envelope.message, sent: this.#now, cause: due };
      this.messages.push(logged);
      this.#pending.set(logged.id, logged);
    }
  }

  #end(id: string, fate: 'arrived' | 'lost'): void {
    this.#pending.get(id)![fate] = this.#now;
    this.#pending.delete(id);
  }
}
