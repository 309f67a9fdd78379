/** Writes a reading of a flowchart as `needs` and `sometimes`. */
import type { NodeConfig } from '../config.ts';
import { all, none, some } from './dependencies.ts';
import type { Dependency, Described, Extent } from './dependencies.ts';
import type { Case } from './failures.ts';
import { analysisOf } from './index.ts';
import { upstreamOf } from './traffic.ts';

export interface Reading {
  readonly useOf: (dependency: Dependency) => Extent;
  /** Whether the members of a pool replace each other. */
  readonly failsOver: (dependency: Dependency) => boolean;
}

/** What the simulation does. A replica that cannot replace its primary is listed on its own. */
export const simulated: Reading = {
  useOf: ({ use }) => use,
  failsOver: ({ options }) => options.every(({ share, fallbacks }) => share === 0 || fallbacks),
};

export function listsFor(system: Described, at: number, reading: Reading, nameOf: (part: NodeConfig) => string) {
  const { nodes, links } = system.config;
  const items = analysisOf(system).dependencies[at]!.map((dependency) => {
    const names = dependency.options.flatMap(({ link, share }) => (share > 0 ? nameOf(nodes[links[link]!.to]!) : []));
    const use = reading.useOf(dependency);
    return names.length === 1 || reading.failsOver(dependency)
      ? { use, text: names.join(' | ') }
      : { use: Math.min(use, some), text: names.join(', ') };
  });
  const list = (wanted: Extent): string => items.flatMap(({ use, text }) => (use === wanted ? text : [])).join(', ');
  return { needs: list(all), sometimes: list(some) };
}

/** The items of `overrides` that make a caller follow a reading. */
export const overridesFor = (system: Described, at: number, reading: Reading): readonly string[] =>
  Object.entries(listsFor(system, at, reading, ({ id }) => id)).map(
    ([name, list]) => `${system.config.nodes[at]!.id}.${name}=${list}`,
  );

/**
 * For a part whose verdict is unknown, the `overrides` under which no request needs it (`best`), or some do (`worst`).
 * Null if the chart's arrows cannot show that.
 */
export function extremeReading(system: Described, part: number, wanted: Case): readonly string[] | null {
  const { dependencies, unconfirmed, senders, verdictOn } = analysisOf(system);
  const { failures } = verdictOn(part);
  const isBest = wanted === 'best';
  const fails = senders.some((at) => failures.ofPart(at, wanted) !== none && !(isBest && unconfirmed.includes(at)));
  if (senders.length === 0 || fails === isBest) return null;
  return [...upstreamOf(system.config, [part])].flatMap((at) => {
    const isDropped = isBest && unconfirmed.includes(at);
    const isOpen = (each: Dependency): boolean =>
      (isDropped || each.doubt !== undefined) && failures.ofDependency(each, 'worst', 'worst') !== none;
    // A caller that needs the part in any case is left to its own callers.
    if (!dependencies[at]!.some(isOpen) || (!isDropped && failures.ofPart(at, 'best') !== none)) return [];
    return overridesFor(system, at, {
      useOf(each) {
        if (!isOpen(each)) return each.use;
        if (!isBest) return each.use || all;
        return failures.ofDependency(each, 'best', 'best') === none ? each.use : none;
      },
      failsOver: (each) => (isOpen(each) && each.doubt?.mayLackFailover ? isBest : isBest || simulated.failsOver(each)),
    });
  });
}
