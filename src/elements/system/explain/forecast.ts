/** A crash table that is calculated rather than simulated, which is quick enough to compare dozens of readings. */
import type { SystemConfig } from '../../../models/system/config.ts';
import { dependenceOn, sendersOf } from './dependence.ts';
import { reachableParts } from './trial.ts';

/** About what a cache with default settings achieves. */
const hitRate = 0.9;
/** A smaller change is lost in the rounding of the table. */
const leastChange = 0.08;

interface Row {
  readonly isIdle: boolean;
  /** The share of failing requests, by the id of the clients. */
  readonly shares: ReadonlyMap<string, number>;
  readonly hasBacklog: boolean;
  readonly hasSubstitute: boolean;
}

/** By the id of the crashed part. */
export type Forecast = ReadonlyMap<string, Row>;

export function forecastOf(config: SystemConfig): Forecast {
  const { nodes, links } = config;
  const reachable = reachableParts(config);
  const choicesOf = (at: number) => nodes[at]!.steps.flatMap(({ choices }) => choices);
  const consumers = [...reachable].filter((at) => nodes[at]!.kind === 'queue').flatMap(choicesOf);
  const replaceable = [...reachable]
    .flatMap(choicesOf)
    .flat()
    .flatMap(({ link, fallbacks }) => (fallbacks ? links[link]!.to : []));
  const rowOf = (at: number): Row => {
    const { ofPart, ofChoice } = dependenceOn(config, at, () => hitRate);
    return {
      isIdle: !reachable.has(at),
      shares: new Map(sendersOf(config).map((clients) => [nodes[clients]!.id, ofPart(clients)])),
      hasBacklog: consumers.some((options) => ofChoice(options) > 0),
      hasSubstitute: replaceable.includes(at),
    };
  };
  return new Map(nodes.flatMap(({ id, kind }, at) => (kind === 'clients' ? [] : [[id, rowOf(at)] as const])));
}

function distance(before: Row | undefined, after: Row | undefined): number {
  if (!before || !after || before.isIdle !== after.isIdle) return 1;
  const worst = ({ shares }: Row): number => Math.max(0, ...shares.values());
  return Math.max(
    Math.abs(worst(before) - worst(after)),
    ...[...before.shares].map(([id, share]) => Math.abs(share - (after.shares.get(id) ?? share))),
    before.hasBacklog === after.hasBacklog && before.hasSubstitute === after.hasSubstitute ? 0 : 0.5,
  );
}

/** How much each row differs, from 0 to 1, with the greatest first. A row that only one table has differs by 1. */
export function changesBetween(before: Forecast, after: Forecast): ReadonlyMap<string, number> {
  return new Map(
    [...new Set([...before.keys(), ...after.keys()])]
      .map((id) => [id, distance(before.get(id), after.get(id))] as const)
      .filter(([, change]) => change >= leastChange)
      .sort((a, b) => b[1] - a[1]),
  );
}
