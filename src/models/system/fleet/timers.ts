/**
 * A replica's named timers and jobs. At most one is pending per name, so replacing or clearing it cancels the old one.
 */
import type { Context } from '../context.ts';
import type { Job, Replica, Status } from '../state.ts';
import type { ReplicaEvent, Topic } from '../world.ts';
import type { Lifecycle } from './types.ts';

const nameOf = (topic: Topic, link: number): string => `${topic} ${link}`;

export const isPending = ({ life }: Replica, topic: Topic, link = -1): boolean => nameOf(topic, link) in life!.pending;

/** The pending timer and result of its probes. There is always one while it is being probed. */
export const probeTimersOf = ({ life }: Replica): Lifecycle['pending'] =>
  Object.fromEntries(Object.entries(life!.pending).filter(([name]) => name.startsWith('probe')));

export const isProbed = (replica: Replica): boolean =>
  isPending(replica, 'probe') || isPending(replica, 'probe-result');

function register({ state }: Context, { life }: Replica, topic: Topic, link: number): number {
  life!.pending = { ...life!.pending, [nameOf(topic, link)]: state.nextId };
  return state.nextId++;
}

export function cancel({ life }: Replica, topic: Topic, link = -1): void {
  const { [nameOf(topic, link)]: _id, ...others } = life!.pending;
  life!.pending = others;
}

/** Returns whether an event is still pending, and if so, removes it from the pending set. */
export function claim(replica: Replica, [topic, , , id, link]: ReplicaEvent): boolean {
  if (replica.life?.pending[nameOf(topic, link)] !== id) return false;
  cancel(replica, topic, link);
  return true;
}

export function setTimer(context: Context, replica: Replica, topic: Topic, delayUs: number, link = -1): void {
  if (delayUs === Infinity) return cancel(replica, topic, link);
  const event: ReplicaEvent = [topic, replica.node, replica.at, register(context, replica, topic, link), link, 200];
  context.world.schedule(Math.round(delayUs), 'replica', event);
}

/** Starts a periodic timer at a random phase, so that replicas do not fire in lockstep. */
export function stagger(context: Context, replica: Replica, topic: Topic, periodUs: number): void {
  setTimer(context, replica, topic, periodUs * (1 - context.world.random(`${topic} ${replica.id}`).next()));
}

/** Creates a job that no client requested: a health probe, or a dependency call, whose link is stored in `step`. */
export function internalJob(
  context: Context,
  replica: Replica,
  internal: NonNullable<Job['internal']>,
  link = -1,
): Job {
  const { world } = context;
  return {
    id: register(context, replica, `${internal}-result`, link),
    node: replica.node,
    replica: replica.at,
    call: null,
    internal,
    phase: 'waiting',
    rank: world.random('internal keys').next(),
    writes: false,
    arrivedUs: world.nowUs,
    startedUs: -1,
    endsUs: -1,
    step: Math.max(0, link),
    pending: 0,
    status: 200,
    hit: false,
    missed: undefined,
    early: false,
    traced: 0,
  };
}

/**
 * Schedules the result as a separate event, because it may kill the replica whose queue is being processed. The first
 * result wins.
 */
export function reportResult({ world }: Context, job: Job, status: Status, delayUs = 0): void {
  const link = job.internal === 'probe' ? -1 : job.step;
  const event: ReplicaEvent = [`${job.internal!}-result`, job.node, job.replica, job.id, link, status];
  world.schedule(delayUs, 'replica', event);
}
