/** Applies the fleet settings of a part to its replicas, and dispatches their timers. */
import type { NodeConfig } from '../config.ts';
import type { Context } from '../context.ts';
import { kill } from '../actions/faults.ts';
import type { Replica, Status } from '../state.ts';
import type { ReplicaEvent, Topic } from '../world.ts';
import { resetAutoscaler } from './autoscaler.ts';
import { runJobs } from './contention.ts';
import { callDependency, onDependencyResult, renew } from './dependencies.ts';
import { boot, connect, enter, makeLifecycle, restart, scheduleRestart, updateRotation } from './lifecycle.ts';
import type { Policy } from './policy.ts';
import { hasLifecycle, policyOf, tracksUsage } from './policy.ts';
import { onProbeResult, sendProbe } from './probes.ts';
import { cancel, claim, isProbed, stagger } from './timers.ts';
import { makeUsage } from './usage.ts';

const handlers: Readonly<Record<Topic, (context: Context, replica: Replica, status: Status, link: number) => void>> = {
  restart,
  booted: connect,
  overflow: (context, replica) => kill(context, replica, 'overflow'),
  probe: sendProbe,
  'probe-result': onProbeResult,
  renew,
  dependency: (context, replica, _status, link) => callDependency(context, replica, link),
  'dependency-result': onDependencyResult,
};

export function onReplicaEvent(context: Context, event: ReplicaEvent): void {
  const [topic, node, at, , link, status] = event;
  const replica = context.state.nodes[node]!.replicas[at]!;
  if (claim(replica, event)) handlers[topic](context, replica, status, link);
}

function trackUsage({ state, world }: Context, replica: Replica): void {
  const working = [...state.jobs.values()].filter(
    (job) => job.node === replica.node && job.replica === replica.at && job.phase === 'working',
  );
  replica.usage = makeUsage(
    world.nowUs,
    working.map(({ id }) => id),
  );
}

function retime(context: Context, replica: Replica, policy: Policy, old: Policy | undefined): void {
  const { phase } = replica.life!;
  const hasChanged = (name: keyof Policy): boolean => policy[name] !== old?.[name];
  const awaitsRestart = phase === 'stopped' || phase === 'backoff';
  if (awaitsRestart && (hasChanged('restartUs') || hasChanged('maxRestartUs'))) scheduleRestart(context, replica);
  if (!replica.up && !isProbed(replica)) return;
  if (replica.up && hasChanged('renewUs')) stagger(context, replica, 'renew', policy.renewUs);
  if (hasChanged('healthIntervalUs')) stagger(context, replica, 'probe', policy.healthIntervalUs);
  if (policy.healthIntervalUs < Infinity) return;
  cancel(replica, 'probe-result');
  Object.assign(replica.life!, { isHealthy: replica.up, isUnprobed: false, streak: 0, failures: 0 });
}

/** Call at the start of a run, and with the previous configuration after each change. */
export function supervise(context: Context, at: number, before?: NodeConfig, added: readonly Replica[] = []): void {
  const { state, world } = context;
  const { replicas } = state.nodes[at]!;
  const policy = policyOf(state.config.nodes[at]!);
  const old = before && policyOf(before);
  if (tracksUsage(policy) || replicas.some(({ usage }) => usage))
    for (const replica of replicas) (replica.usage ? runJobs : trackUsage)(context, replica);
  if (!hasLifecycle(policy) && !replicas.some(({ life }) => life)) return;
  const isAdded = (replica: Replica): boolean => added.includes(replica);
  for (const replica of replicas)
    replica.life ??= makeLifecycle(replica.up ? 'running' : isAdded(replica) ? 'lost' : 'stopped', world.nowUs);
  // A replica that is still draining rejoins without a start-up.
  const fresh = replicas.filter(
    (each) => isAdded(each) && !each.isLeaving && each.up && each.busy === 0 && each.frozenSinceUs === null,
  );
  // Mark them all down first, or a queue would deliver messages to those that have not started booting yet.
  for (const replica of fresh) {
    replica.up = false;
    replica.life = makeLifecycle('stopped', world.nowUs);
  }
  for (const replica of replicas) {
    if (fresh.includes(replica)) boot(context, replica);
    else if (!replica.isLeaving) retime(context, replica, policy, isAdded(replica) ? undefined : old);
    else if (!replica.up) enter(context, replica, 'stopped');
    else replica.life = makeLifecycle('running', world.nowUs);
  }
  updateRotation(context, at);
  if (policy.autoscale !== old?.autoscale || policy.scaleIntervalUs !== old.scaleIntervalUs)
    resetAutoscaler(context, at);
}
