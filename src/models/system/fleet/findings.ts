/** Extends a diagnosis with findings about restarts, health checks, autoscaling, contention and shards. */
import { delayOn, percent, rounded } from '../diagnosis/causes.ts';
import { linksOf } from '../measures/demand.ts';
import { lengthOf } from '../requests/fifo.ts';
import { isOverloaded } from '../measures/rates.ts';
import { shardLoads } from '../measures/shard-load.ts';
import { isInRotation, isReady, isStarting, replicasOf } from '../requests/reach.ts';
import type { Replica } from '../state.ts';
import type { TimeWindow } from '../measures/window.ts';
import { highest } from '../measures/window.ts';
import { policyOf } from './policy.ts';
import { cpuOf, slowdownOf } from './readouts.ts';
import { isSharded, ownsData, shardShares } from './shards.ts';
import type { Finding, FleetKey } from '../diagnosis/finding.ts';

type Explanation = (window: TimeWindow, at: number) => Finding | undefined;

const about = (name: number, key: FleetKey, values: Finding['values'] = {}): Finding => ({
  key: `fleet.${key}`,
  parts: { name },
  values,
});

/** Why a replica gets no requests, unless a plain crash explains it. */
function absenceOf(replica: Replica): FleetKey | undefined {
  const { life } = replica;
  if (life === undefined || isReady(replica)) return undefined;
  if (life.unmet.size > 0) return 'needs';
  if (replica.up && !isStarting(replica)) return 'unhealthy';
  if (life.phase === 'backoff') return `restart-${life.cause ?? 'crash'}`;
  if (isStarting(replica)) return life.cause === null ? 'starting' : `restart-${life.cause}`;
  return life.cause === 'overflow' ? 'overflowed' : undefined;
}

/** The most common reason why replicas are out of rotation. For a dependency, this includes its fault. */
function absences(window: TimeWindow, at: number): readonly Finding[] {
  const { state, nowUs } = window;
  const all = replicasOf(state, at);
  const reasons = all.flatMap((replica) => absenceOf(replica) ?? []);
  const countOf = (reason: string): number => reasons.filter((each) => each === reason).length;
  const key = highest(new Set(reasons), countOf);
  if (key === undefined) return [];
  if (key !== 'needs') {
    const part = state.config.nodes[at]!;
    const isDeep = part.healthCheck === 'deep' && (key === 'unhealthy' || key === 'restart-probe');
    const faults = isDeep ? linksOf(part).flatMap((link) => delayOn(window, link) ?? []) : [];
    return [about(at, key, { count: countOf(key), replicas: all.length }), ...faults.slice(0, 1)];
  }
  const waitingOn = (link: number): number =>
    all.filter((replica) => !isReady(replica) && replica.life!.unmet.has(link)).length;
  const link = highest(state.config.nodes[at]!.needs!, waitingOn)!;
  const callee = state.config.links[link]!.to;
  const why =
    delayOn(window, link) ?? (isOverloaded(state, callee, nowUs) ? { key: 'over', parts: { name: callee } } : []);
  return [
    { ...about(at, key, { count: waitingOn(link), replicas: all.length }), parts: { name: at, callee } },
    why,
  ].flat();
}

const lastScaling = ({ state, nowUs }: TimeWindow, at: number, isInTrouble = true): Finding | undefined => {
  const { autoscaler } = state.nodes[at]!;
  if (autoscaler === undefined) return undefined;
  const { replicas, maxReplicas, scaleIntervalUs } = policyOf(state.config.nodes[at]!);
  if (isInTrouble && replicas === maxReplicas) return about(at, 'at-maximum', { replicas });
  const step = autoscaler.lastStep;
  // A scale-down remains a valid explanation until the size changes again.
  if (step?.to !== replicas || (nowUs - step.atUs > scaleIntervalUs && !(isInTrouble && step.to < step.from)))
    return undefined;
  return about(at, `scaled-${step.metric}`, { before: step.from, replicas, percent: Math.round(100 * step.load) });
};

export const contention: Explanation = (window, at) => {
  const factor = slowdownOf(window, at) ?? 1;
  return factor >= 1.5 ? about(at, 'contention', { factor: rounded(factor) }) : undefined;
};

/** Finds a shard that gets far more than its share of the requests and has no free worker. */
export const hotShard: Explanation = (window, at) => {
  const { state } = window;
  const part = state.config.nodes[at]!;
  if (!isSharded(part)) return undefined;
  const shares = shardLoads(window, at);
  const shards = ownsData(part) ? shares.length : replicasOf(state, at).filter(isInRotation).length;
  const hot = highest(shares.keys(), (shard) => shares[shard]! - 1.25 / shards);
  if (hot === undefined) return undefined;
  const { waiting, busy } = replicasOf(state, at)[hot]!;
  return busy >= part.workers && lengthOf(waiting) >= Math.min(part.workers, part.queue / 2)
    ? about(at, 'hot-shard', { shard: hot + 1, percent: percent(shares[hot]!) })
    : undefined;
};

const cpuBound: Explanation = (window, at) => {
  const cpu = window.state.config.nodes[at]!.cores ? (cpuOf(window, at) ?? 0) : 0;
  return cpu >= 0.95 ? about(at, 'cpu') : undefined;
};

const lostShards: Explanation = ({ state }, at) => {
  const part = state.config.nodes[at]!;
  if (!ownsData(part)) return undefined;
  const lost = shardShares(part).filter((_, shard) => !isReady(replicasOf(state, at)[shard]!));
  const share = lost.reduce((sum, each) => sum + each, 0);
  return share > 0 && lost.length < part.replicas ? about(at, 'lost-shards', { percent: percent(share) }) : undefined;
};

/** Generic details, which are dropped if a more specific one is found. */
const generic = /^(?:(?:down|failing)-rest|over-(?:down|many)|steady-)/;

export function withFleetCauses(window: TimeWindow, found: readonly Finding[]): readonly Finding[] {
  const { key } = found[0]!;
  if (key === 'limit') return found;
  const all = [...window.state.nodes.keys()];
  const named =
    key === 'steady' ? [] : found.flatMap(({ parts = {} }) => [parts['name'] ?? [], parts['callee'] ?? []].flat());
  // If no part is named, any part can be the cause.
  const suspects = named.length === 0 || key === 'failing' ? all : [...new Set(named)].reverse();
  const dependants = all.filter((at) =>
    window.state.config.nodes[at]!.needs?.some((link) => named.includes(window.state.config.links[link]!.to)),
  );
  const causes = [...new Set([...suspects, ...dependants])].flatMap((at) => {
    const isNamed = named.includes(at);
    const limit = isNamed ? (hotShard(window, at) ?? contention(window, at) ?? cpuBound(window, at)) : undefined;
    return [lostShards(window, at), ...absences(window, at), limit, lastScaling(window, at, isNamed)];
  });
  const added = causes
    .filter((cause) => cause !== undefined)
    .filter((cause) => !found.some((each) => each.key === cause.key && each.parts?.['name'] === cause.parts!['name']));
  return added.length === 0 ? found : [...found.filter((each) => !generic.test(each.key)), ...added.slice(0, 2)];
}
