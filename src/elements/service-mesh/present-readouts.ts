/** The mesh's readouts as a reader sees them. The usual minute of history would hide what their action has changed. */
import { quantileOf, withOverdue } from '../../models/kernel/quantile.ts';
import { overdueWaits, serviceMeshReadouts } from '../../models/service-mesh/readouts.ts';
import { recentTotals } from '../../models/service-mesh/stats.ts';
import type { MeshMoment } from './service-mesh.types.ts';

const mostRequests = 100;

/** The latest requests from inside the mesh that have begun and ended since the reader's last action. */
export function latestRequests({ last, readerActions }: MeshMoment) {
  const sinceUs = readerActions!.at(-1)!.timeUs;
  const ended: { readonly ok: boolean; readonly ms: number }[] = [];
  last?.('mesh.request', ({ timeUs, peer, data }) => {
    const ms = Number(data['latency']);
    if (timeUs - Math.round(ms * 1000) >= sinceUs && !peer) ended.push({ ok: Number(data['status']) < 500, ms });
    return timeUs < sinceUs || ended.length === mostRequests;
  });
  return ended;
}

export function presentReadouts(moment: MeshMoment): ReturnType<typeof serviceMeshReadouts> {
  const { state, nowUs, readerActions } = moment;
  const usual = serviceMeshReadouts(state, nowUs);
  if (!readerActions) return usual;

  const ended = latestRequests(moment);
  const served = ended.filter(({ ok }) => ok).map(({ ms }) => ms);
  const overdue = overdueWaits(state, nowUs, state.outside.open).map((us) => us / 1000);
  const all = ended.length + overdue.length;
  const latency = (quantile: number) => withOverdue((ms) => quantileOf(ms, quantile), served, overdue);

  // Attempts are counted by the second. A second that has just begun has too few of them.
  const seconds = nowUs % 1_000_000 < 400_000 || state.config.requestRate < 10 ? 2 : 1;
  const sent = recentTotals(state.stats, nowUs, seconds);
  const unsent = recentTotals(state.unsent, nowUs, seconds);
  const calls = sent.calls + unsent.calls;

  return {
    ...usual,
    insideSuccessShare: all === 0 ? null : served.length / all,
    attemptsPerRequest: calls === 0 ? null : (sent.attempts + unsent.attempts) / calls,
    latencyP50: latency(0.5),
    latencyP99: latency(0.99),
  };
}
