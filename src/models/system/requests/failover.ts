/** Failover between interchangeable callees: a balancer's backends, or a queue's competing consumers. */
import type { Option, SystemConfig } from '../config.ts';
import { hasProbes } from '../fleet/policy.ts';
import { cutShare, isInRotation } from './reach.ts';
import type { Replica, SystemState } from '../state.ts';

/**
 * For a part without probes, a crash is detected immediately, as with replicas. A frozen backend is given this long, as
 * is a crashed primary before its standby is promoted.
 */
const healthCheckUs = 2_000_000;

function isHealthy(state: SystemState, link: number, nowUs: number): boolean {
  const { nodes, links } = state.config;
  const { from, to } = links[link]!;
  const seemsUp = ({ up, life, isLeaving, frozenSinceUs, crashedUs = -Infinity }: Replica): boolean =>
    up
      ? !isLeaving && !life?.isEjected && nowUs - (frozenSinceUs ?? nowUs) < healthCheckUs
      : nowUs - crashedUs < healthCheckUs;
  const followsProbes = hasProbes(nodes[to]!) && nodes[from]!.kind !== 'queue';
  return state.nodes[to]!.replicas.some(followsProbes ? isInRotation : seemsUp) && cutShare(state, link) < 1;
}

/** Splits each unhealthy callee's share among its healthy fallbacks. A link can appear several times in the result. */
export function reroute(state: SystemState, options: readonly Option[], nowUs: number): readonly Option[] {
  if (options.every(({ link, fallbacks }) => !fallbacks || isHealthy(state, link, nowUs))) return options;
  return options.flatMap((option) => {
    const healthy = options.filter(({ link }) => option.fallbacks?.includes(link) && isHealthy(state, link, nowUs));
    if (healthy.length === 0 || isHealthy(state, option.link, nowUs)) return option;
    // A standby, whose share is 0, is the last resort.
    const takers = healthy.some(({ share }) => share > 0) ? healthy.filter(({ share }) => share > 0) : healthy;
    return takers.map(({ link }) => ({ link, share: option.share / takers.length }));
  });
}

function choiceWith({ nodes, links }: SystemConfig, link: number): readonly Option[] {
  for (const { choices } of nodes[links[link]!.from]!.steps)
    for (const options of choices) if (options.some((option) => option.link === link)) return options;
  return [];
}

/** Whether fallbacks have taken over a link's traffic. */
export function isReplaced(state: SystemState, link: number, nowUs: number): boolean {
  const options = choiceWith(state.config, link);
  return options.length > 1 && !reroute(state, options, nowUs).some((option) => option.link === link);
}

/** A link and its fallbacks, in the same order for every member of the pool. */
export function poolOf(config: SystemConfig, link: number): readonly number[] {
  const fallbacks = choiceWith(config, link).find((option) => option.link === link)?.fallbacks ?? [];
  return [link, ...fallbacks].sort((a, b) => a - b);
}
