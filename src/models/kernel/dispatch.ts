/**
 * Routes queued events to a model's handlers. The model lists its timers and their data once, and the compiler checks both
 * `world.schedule()` and the handlers against that list:
 *
 *     interface Timers extends NetworkTimers { readonly retry: readonly [node: string, attempt: number] }
 *     interface Context { readonly state: State; readonly world: TypedWorld<Timers> }
 *
 *     const handle = dispatcher<Context, Timers>({
 *       ...networkHandlers(deliver),
 *       retry: (context, [node, attempt]) => …,
 *     });
 */
import type { Scheduled, World } from './model.ts';
import type { Addressed, Envelope, NetworkState } from './network-state.ts';
import { arrive, hold, lose, loseOnArrival } from './network.ts';

/** A `World` that schedules only these timers. `Timers` maps each kind to the type of its data. */
export interface TypedWorld<Timers> extends Omit<World, 'schedule'> {
  schedule<Kind extends keyof Timers>(delayUs: number, kind: Kind, data: Timers[Kind]): number;
}

/** The events that `send` schedules. Their data is a message id. */
export interface NetworkTimers {
  readonly 'network.deliver': string;
  readonly 'network.lose': string;
}

/** Any one timer, with its data. */
export type Timer<Timers> = {
  readonly [Kind in keyof Timers]: { readonly kind: Kind; readonly data: Timers[Kind] };
}[keyof Timers];

export type Handlers<Context, Timers> = {
  readonly [Kind in keyof Timers]: (context: Context, data: Timers[Kind]) => void;
};

/**
 * Returns a function that passes each event to the handler for its kind.
 *
 * @param isDue - Returns false to skip a timer, such as one that it has put aside until a frozen node resumes.
 */
export function dispatcher<Context, Timers>(
  handlers: Handlers<Context, Timers>,
  isDue?: (context: Context, timer: Timer<Timers>) => boolean,
): (context: Context, event: Scheduled) => void {
  // The queue forgets the types that `TypedWorld` checked, so they are asserted again here.
  const table = new Map(Object.entries(handlers)) as Map<string, (context: Context, data: unknown) => void>;
  return (context, { kind, data }) => {
    if (isDue === undefined || isDue(context, { kind, data } as Timer<Timers>)) table.get(kind)?.(context, data);
  };
}

interface NetworkContext<Message extends Addressed> {
  readonly state: { readonly network: NetworkState<Message> };
  readonly world: World;
}

/** Handles the network's events. A model sees only the messages that really arrive, or are really lost on the way. */
export function networkHandlers<Message extends Addressed, Context extends NetworkContext<Message>>(
  onArrival: (context: Context, envelope: Envelope<Message>) => void,
  onLoss?: (context: Context, envelope: Envelope<Message>) => void,
): Handlers<Context, NetworkTimers> {
  return {
    'network.deliver'(context, id) {
      const envelope = arrive(context.state.network, id, context.world);
      if (envelope !== null) onArrival(context, envelope);
    },
    'network.lose'(context, id) {
      const envelope = lose(context.state.network, id, context.world);
      if (envelope !== null) onLoss?.(context, envelope);
    },
  };
}

/** Holds a message in a frozen node's receive buffer. If that is full, drops the message and returns false. */
export function buffer<Message extends Addressed>(
  { state: { network }, world }: NetworkContext<Message>,
  envelope: Envelope<Message>,
  capacity = 256,
): boolean {
  const hasRoom = (network.waiting.get(envelope.message.to)?.length ?? 0) < capacity;
  if (hasRoom) hold(network, envelope);
  else loseOnArrival(network, envelope, world);
  return hasRoom;
}

/** Whether a node can process a message now. Otherwise the message is buffered if the node is frozen, or else dropped. */
export function admit<Message extends Addressed>(
  context: NetworkContext<Message>,
  envelope: Envelope<Message>,
  node: { readonly up: boolean; readonly frozen: boolean } | undefined,
  capacity?: number,
): boolean {
  if (!node?.up) loseOnArrival(context.state.network, envelope, context.world);
  else if (node.frozen) buffer(context, envelope, capacity);
  else return true;
  return false;
}

/** Returns a function that passes its arguments to the handler for the message's kind, and ignores other kinds. */
export function byKind<Leading extends readonly unknown[], Message extends { readonly kind: string }>(handlers: {
  readonly [Kind in Message['kind']]?: (...args: [...Leading, Message & { readonly kind: Kind }]) => void;
}): (...args: [...Leading, Message]) => void {
  const table = new Map(Object.entries(handlers)) as Map<string, (...args: [...Leading, Message]) => void>;
  return (...args) => table.get((args[args.length - 1] as Message).kind)?.(...args);
}
