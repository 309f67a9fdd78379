/**
 * Health probes. They share the request queue, so a replica that is merely busy can fail them too.
 *
 * A replica has one probe at a time, and the thresholds count consecutive results. Probes that kill are the kubelet's,
 * and the others are a load balancer's. Both go on after a crash, which callers learn of only through them.
 *
 * @see Kubernetes, pkg/kubelet/prober/worker.go: probes start at fixed intervals.
 * @see HAProxy, src/check.c, `process_chk_conn`: the interval starts when a check ends.
 */
import type { Context } from '../context.ts';
import { kill } from '../actions/faults.ts';
import { dropped } from '../limits.ts';
import { isFrozen } from '../requests/reach.ts';
import { admitProbe } from '../requests/serving.ts';
import type { Replica, Status } from '../state.ts';
import { policyFor, updateRotation } from './lifecycle.ts';
import { gatesTraffic } from './policy.ts';
import { cancel, internalJob, isPending, reportResult, setTimer } from './timers.ts';

export function sendProbe(context: Context, replica: Replica): void {
  // The previous probe is still pending. Its result will start the next one.
  if (isPending(replica, 'probe-result')) return;
  const policy = policyFor(context, replica);
  const job = internalJob(context, replica, 'probe');
  if (replica.up) reportResult(context, job, 504, policy.healthTimeoutUs);
  else reportResult(context, job, 502);
  if (!gatesTraffic(policy)) setTimer(context, replica, 'probe', policy.healthIntervalUs);
  if (replica.up && !isFrozen(replica)) admitProbe(context, job);
}

export function onProbeResult(context: Context, replica: Replica, status: Status): void {
  const policy = policyFor(context, replica);
  const { unhealthyAfter, healthyAfter, healthIntervalUs } = policy;
  const life = replica.life!;
  if (!isPending(replica, 'probe')) setTimer(context, replica, 'probe', gatesTraffic(policy) ? healthIntervalUs : 0);
  if (status === dropped) return;
  const hasPassed = status === 200;
  life.streak = hasPassed === life.isHealthy ? 0 : life.streak + 1;
  if (life.streak >= (hasPassed ? healthyAfter : unhealthyAfter)) {
    life.isHealthy = hasPassed;
    life.streak = 0;
  }
  if (!hasPassed || life.isHealthy) life.isUnprobed = false;
  life.failures = hasPassed ? 0 : life.failures + 1;
  if (life.failures < unhealthyAfter || !replica.up || gatesTraffic(policy))
    return updateRotation(context, replica.node);
  // The kubelet stops probing a process that it kills, and presumes that the next one is healthy.
  cancel(replica, 'probe');
  kill(context, replica, 'probe');
}
