import type { Rules } from './rules.ts';
import type { Held, Job, Node, Replica, Status, SystemState } from './state.ts';
import type { World } from './world.ts';

/**
 * The stages of a request. They are mutually recursive, because calls lead to responses and responses to more calls.
 * They reach each other through this interface to avoid circular imports.
 */
export interface Stages {
  sendOneWay(context: Context, job: Job): void;
  callOthers(context: Context, job: Job): void;
  attempt(context: Context, job: Job, link: number, number: number, rank: number): void;
  settle(context: Context, id: number, result: Status, found: boolean, rank: number): void;
  answerEarly(context: Context, job: Job, status: Status): Job;
  finish(context: Context, job: Job, status: Status, hit?: boolean): void;
}

/** The context passed between the model's modules. */
export interface Context {
  readonly state: SystemState;
  readonly world: World;
  readonly rules: Rules;
  readonly stages: Stages;
}

/** Updates a part's time-weighted totals. Call it before its workers or queue change. */
export function count({ meter, busy, able, waiting, inside }: Node, nowUs: number): void {
  const elapsed = nowUs - meter.sinceUs;
  if (elapsed === 0) return;
  meter.busy += busy * elapsed;
  // Draining replicas can make `busy` exceed `able`.
  meter.able += (able > busy ? able : busy) * elapsed;
  meter.waiting += waiting * elapsed;
  meter.inside += inside * elapsed;
  meter.sinceUs = nowUs;
}

/** Recomputes a part's worker capacity after its replicas change. */
export function countWorkers({ state, world }: Pick<Context, 'state' | 'world'>, at: number): void {
  const node = state.nodes[at]!;
  count(node, world.nowUs);
  node.able = state.config.nodes[at]!.workers * node.replicas.filter(isRunning).length;
}

export const isRunning = ({ up, isLeaving }: Replica): boolean => up && !isLeaving;

/** The id of a replica. A clients part has no replicas, and uses its own id. */
export const replicaId = ({ nodes, config }: SystemState, at: number, replica: number): string =>
  nodes[at]!.replicas[replica]?.id ?? config.nodes[at]!.id;

/** The replica that made a call, or undefined for clients. */
export const callerOf = ({ state }: Context, link: number, replica: number): Replica | undefined =>
  state.nodes[state.config.links[link]!.from]!.replicas[replica];

/** Holds a timer until a frozen caller resumes. Returns false if the caller is not frozen. */
export function holdFor(context: Context, link: number, replica: number, held: Held): boolean {
  const caller = callerOf(context, link, replica);
  if (caller === undefined || caller.frozenSinceUs === null) return false;
  caller.held = [...caller.held, held];
  return true;
}
