/** Measures queue backlogs. Producers get a response immediately, so no client metric reveals a dead consumer. */
import { lengthOf } from '../requests/fifo.ts';
import { poolOf } from '../requests/failover.ts';
import { cutShare, isServing, replicasOf } from '../requests/reach.ts';
import type { SystemState } from '../state.ts';
import { linksOf } from './demand.ts';
import { sumOf } from './window.ts';

export const queuesOf = ({ config }: SystemState): readonly number[] =>
  config.nodes.flatMap(({ kind }, at) => (kind === 'queue' ? [at] : []));

/** Messages that have not been acknowledged by all their consumers, including those being processed. */
export const backlogOf = ({ nodes }: SystemState, at: number): number => nodes[at]!.inside;

/** The age of a queue's oldest message in ms, or 0 if it is empty. */
export function oldestOf(state: SystemState, at: number, nowUs: number): number {
  // Jobs are in order of arrival.
  if (backlogOf(state, at) > 0)
    for (const { node, internal, arrivedUs } of state.jobs.values())
      if (node === at && !internal) return (nowUs - arrivedUs) / 1000;
  return 0;
}

/** A short backlog is normal. */
const normalBacklog = 20;

/** Once some consumers are out, it is a backlog as soon as more messages wait than the others can take at once. */
function toleratedBacklog(state: SystemState, link: number): number {
  const { nodes, links } = state.config;
  const replicas = poolOf(state.config, link).flatMap((each) => replicasOf(state, links[each]!.to));
  const serving = replicas.filter(isServing);
  if (serving.length === replicas.length) return normalBacklog;
  return Math.min(
    normalBacklog,
    sumOf(serving, ({ node }) => nodes[node]!.workers),
  );
}

/** The link to the consumer that a queue is waiting for: one that is unavailable, or else one with a long backlog. */
export function laggingConsumer(state: SystemState, at: number): number | undefined {
  const { nodes, links } = state.config;
  if (nodes[at]!.kind !== 'queue' || backlogOf(state, at) === 0) return undefined;
  const consumers = linksOf(nodes[at]!);
  const canConsume = (link: number): boolean =>
    state.nodes[links[link]!.to]!.replicas.some(isServing) && cutShare(state, link) < 1;
  return (
    consumers.find((link) => !poolOf(state.config, link).some(canConsume)) ??
    consumers.find((link) => lengthOf(state.links[link]!.ready) > toleratedBacklog(state, link))
  );
}
