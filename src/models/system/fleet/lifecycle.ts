/**
 * The replica lifecycle: after a crash it backs off, boots, calls its dependencies, and then serves again.
 *
 * @see Kubernetes, "Pod Lifecycle": restart delays double up to a cap, and are reset after ten minutes without a crash.
 */
import type { Context } from '../context.ts';
import { countWorkers } from '../context.ts';
import { handOutTo } from '../requests/messages.ts';
import { replicasOf } from '../requests/reach.ts';
import type { Replica } from '../state.ts';
import type { Policy } from './policy.ts';
import { gatesTraffic, policyOf } from './policy.ts';
import { internalJob, isPending, isProbed, probeTimersOf, reportResult, setTimer, stagger } from './timers.ts';
import type { CrashCause, Lifecycle } from './types.ts';
import { makeUsage } from './usage.ts';

const resetAfterUs = 600_000_000;

export const policyFor = ({ state }: Context, { node }: Replica): Policy => policyOf(state.config.nodes[node]!);

export const makeLifecycle = (phase: Lifecycle['phase'], nowUs: number): Lifecycle => ({
  phase,
  sinceUs: nowUs,
  untilUs: nowUs,
  crashes: 0,
  cause: null,
  pending: {},
  isHealthy: phase === 'running',
  isUnprobed: false,
  streak: 0,
  failures: 0,
  unmet: new Map(),
  isEjected: phase !== 'running',
});

/** Changes the phase and cancels pending timers and jobs. Probes cannot see the phase, so they carry on. */
export function enter(context: Context, replica: Replica, phase: Lifecycle['phase'], forUs = 0): void {
  const { nowUs } = context.world;
  const { crashes, cause, isHealthy, isEjected, streak } = replica.life!;
  replica.up = phase === 'running';
  const life = { ...makeLifecycle(phase, nowUs), untilUs: nowUs + forUs, crashes, cause: replica.up ? null : cause };
  if (isProbed(replica) && !replica.isLeaving) {
    life.pending = probeTimersOf(replica);
    life.isEjected = isEjected;
    life.isHealthy = isHealthy && !isEjected;
    life.streak = life.isHealthy ? streak : 0;
  } else if (gatesTraffic(policyFor(context, replica))) {
    life.isHealthy = false;
    life.isEjected = true;
  }
  life.isUnprobed = replica.up && !life.isHealthy;
  replica.life = life;
  replica.usage &&= makeUsage(nowUs);
  countWorkers(context, replica.node);
  updateRotation(context, replica.node);
}

/** Decides which replicas get requests. */
export function updateRotation(context: Context, at: number): void {
  const { state, world } = context;
  const replicas = replicasOf(state, at);
  const isFit = ({ up, life }: Replica): boolean => life!.isHealthy && (!up || life!.unmet.size === 0);
  const failsOpen = state.config.nodes[at]!.failOpen && !replicas.some(isFit);
  for (const replica of replicas) {
    const { id, up, life } = replica;
    const isEjected = !isFit(replica) && !(failsOpen && up);
    if (isEjected === life!.isEjected) continue;
    life!.isEjected = isEjected;
    world.emit(isEjected ? 'system.unready' : 'system.ready', { node: id });
  }
  handOutTo(context, at);
}

export function afterCrash(context: Context, replica: Replica, cause: CrashCause): void {
  const life = replica.life!;
  const wasStable = life.phase === 'running' && context.world.nowUs - life.sinceUs >= resetAfterUs;
  life.crashes = wasStable ? 1 : life.crashes + 1;
  life.cause = cause;
  // The connection of a probe closes with the others.
  if (isPending(replica, 'probe-result')) reportResult(context, internalJob(context, replica, 'probe'), 502);
  scheduleRestart(context, replica);
}

export function scheduleRestart(context: Context, replica: Replica): void {
  const { restartUs, maxRestartUs } = policyFor(context, replica);
  if (restartUs === Infinity || replica.isLeaving) return enter(context, replica, 'stopped');
  const doublings = Math.max(0, Math.min(30, replica.life!.crashes - 1));
  const delayUs = Math.max(restartUs, Math.min(maxRestartUs, restartUs * (1 << doublings)));
  enter(context, replica, 'backoff', delayUs);
  setTimer(context, replica, 'restart', delayUs);
}

export function restart(context: Context, replica: Replica): void {
  const { state, world } = context;
  state.monitor.parts[replica.node]!.restarts += 1;
  world.emit('system.restart', { node: replica.id, ms: (world.nowUs - replica.life!.sinceUs) / 1000 });
  boot(context, replica);
}

export function boot(context: Context, replica: Replica): void {
  if (replica.isLeaving) return enter(context, replica, 'stopped');
  const { startupUs } = policyFor(context, replica);
  if (startupUs === 0) return connect(context, replica);
  enter(context, replica, 'booting', startupUs);
  setTimer(context, replica, 'booted', startupUs);
}

export function connect(context: Context, replica: Replica): void {
  const { needs } = policyFor(context, replica);
  if (needs.length === 0) return becomeReady(context, replica);
  enter(context, replica, 'connecting');
  replica.life!.unmet = new Map(needs.map((link) => [link, 0]));
  for (const link of needs) setTimer(context, replica, 'dependency', 0, link);
}

export function becomeReady(context: Context, replica: Replica): void {
  const policy = policyFor(context, replica);
  if (replica.life!.cause !== null) context.world.emit('fault.recover', { node: replica.id });
  enter(context, replica, 'running');
  stagger(context, replica, 'renew', policy.renewUs);
  const { isHealthy } = replica.life!;
  // Otherwise it gets no requests until it passes its probes, and `updateRotation` emits the event then.
  if (isHealthy) context.world.emit('system.ready', { node: replica.id });
  if (isProbed(replica)) return;
  if (isHealthy) stagger(context, replica, 'probe', policy.healthIntervalUs);
  else setTimer(context, replica, 'probe', 0);
}
