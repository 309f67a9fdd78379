/** The mesh's numbers as a reader sees them. The history of the whole run would hide what they have changed. */
import { quantileOf, withOverdue } from '../../models/kernel/quantile.ts';
import { canaryOf, overdueWaits, serviceMeshReadouts } from '../../models/service-mesh/readouts.ts';
import type { Outcomes, Period } from '../../models/service-mesh/state.ts';
import { isRepair } from '../../story/own-write.ts';
import { sampledShare } from '../../story/story-facts.ts';
import type { MeshMoment } from './service-mesh.types.ts';

const mostRequests = 100;

/** After a repair, the proxies avoid the host for a while, and those failures say nothing about the time after that. */
function settledUsOf({ last, changedUs = 0, readerActions }: MeshMoment): number {
  const latest = readerActions?.at(-1);
  const closed = latest && isRepair(latest) && last?.('mesh.circuit', ({ data }) => data['state'] === 'closed');
  return Math.max(changedUs, closed ? closed.timeUs : 0);
}

/** The latest requests from inside the mesh that have begun and ended since the change. */
export function latestRequests(moment: MeshMoment) {
  const { last } = moment;
  const changedUs = settledUsOf(moment);
  const ended: { readonly ok: boolean; readonly ms: number }[] = [];
  last?.('mesh.request', ({ timeUs, peer, data }) => {
    const ms = Number(data['latency']);
    if (timeUs - Math.round(ms * 1000) >= changedUs && !peer) ended.push({ ok: Number(data['status']) < 500, ms });
    return timeUs < changedUs || ended.length === mostRequests;
  });
  return ended;
}

/** The period that began with the change. One that changed nothing in the model has begun none. */
export const presentPeriod = ({ state: { periods }, changedUs = 0 }: MeshMoment): Period =>
  periods.filter(({ fromUs }) => fromUs <= changedUs).at(-1) ?? periods[0]!;

/** What the caller of the split service has got since the change. */
export const presentOutcomes = (moment: MeshMoment): Outcomes =>
  moment.changedUs === undefined ? moment.state.outcomes : presentPeriod(moment).outcomes;

function requestReadouts(moment: MeshMoment) {
  const { state, nowUs } = moment;
  const ended = latestRequests(moment);
  const served = ended.filter(({ ok }) => ok).map(({ ms }) => ms);
  const overdue = overdueWaits(state, nowUs, state.outside.open).map((us) => us / 1000);
  const latency = (quantile: number) =>
    served.length === 0 ? null : withOverdue((ms) => quantileOf(ms, quantile), served, overdue);

  return {
    insideSuccessShare: sampledShare(served.length, ended.length + overdue.length),
    latencyP50: latency(0.5),
    latencyP99: latency(0.99),
  };
}

function callReadouts(moment: MeshMoment) {
  const { ok, failed, slow, byVersion } = presentOutcomes(moment);
  const shareOf = (count = 0): number | null => sampledShare(count, ok + failed);
  const { attempts, attempted } = presentPeriod(moment);

  return {
    attemptsPerRequest: sampledShare(attempts, attempted),
    failedCallShare: shareOf(failed),
    slowCallShare: shareOf(slow),
    canaryShare: shareOf(byVersion.get(canaryOf(moment.state.plane.policy))),
  };
}

export function presentReadouts(moment: MeshMoment): ReturnType<typeof serviceMeshReadouts> {
  const usual = serviceMeshReadouts(moment.state, moment.nowUs);
  return moment.changedUs === undefined ? usual : { ...usual, ...requestReadouts(moment), ...callReadouts(moment) };
}
