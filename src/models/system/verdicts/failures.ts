/**
 * How many of each part's requests fail while some parts are down. A chart can have millions of readings, but more
 * failures at a callee never mean fewer at its caller, so the best and the worst case follow caller by caller.
 */
import type { SystemConfig } from '../config.ts';
import { all, isRequired, none, some } from './dependencies.ts';
import type { Dependency, Extent } from './dependencies.ts';

export type Case = 'best' | 'worst';

export const most = (extents: readonly Extent[]): Extent => Math.max(none, ...extents) as Extent;
const least = (extents: readonly Extent[]): Extent => Math.min(all, ...extents) as Extent;
/** The failures of requests that are split among several callees. */
const mixed = (extents: readonly Extent[]): Extent => (least(extents) === most(extents) ? most(extents) : some);

export class Failures {
  readonly #config: SystemConfig;
  readonly #dependencies: readonly (readonly Dependency[])[];
  readonly #down: readonly number[];
  readonly #known = { best: new Map<number, Extent>(), worst: new Map<number, Extent>() };

  constructor(config: SystemConfig, dependencies: readonly (readonly Dependency[])[], down: readonly number[]) {
    this.#config = config;
    this.#dependencies = dependencies;
    this.#down = down;
  }

  ofPart(at: number, reading: Case): Extent {
    const known = this.#known[reading];
    // Start-up dependencies may be circular, hence the first value.
    if (!known.has(at)) known.set(at, none).set(at, this.ofCaller(at, reading, reading));
    return known.get(at)!;
  }

  /** With one reading for the part's own arrows, and one for everything behind them. */
  ofCaller(at: number, own: Case, behind: Case): Extent {
    if (this.#down.includes(at)) return all;
    const { nodes, links } = this.#config;
    const { kind, needs = [], renewUs = Infinity } = nodes[at]!;
    const calls = this.ofCalls(at, own, behind);
    // A replica serves until it has to renew, and a cache as long as it has the entry.
    const renewals = renewUs < Infinity ? needs.map((link) => this.ofPart(links[link]!.to, behind)) : [];
    return most([least([calls, kind === 'cache' ? some : all]), least([most(renewals), some])]);
  }

  /** The same for only those requests that make calls: at a cache, the misses. */
  ofCalls(at: number, own: Case, behind: Case): Extent {
    const dependencies = this.#dependencies[at]!;
    const simulated = this.#simulated(dependencies, behind);
    return own === 'best'
      ? least([simulated, this.#best(dependencies, behind)])
      : most([simulated, ...dependencies.map((each) => (each.doubt ? this.ofDependency(each, own, behind) : none))]);
  }

  /** How many of the calls to it fail. */
  ofDependency({ options, doubt }: Dependency, own: Case, behind: Case): Extent {
    const { nodes, links } = this.#config;
    const ofLink = (link: number): Extent =>
      doubt || isRequired(links[link]!) ? this.ofPart(links[link]!.to, behind) : none;
    const isUp = (link: number): boolean => !this.#down.includes(links[link]!.to);
    const active = options.filter(({ share }) => share > 0);
    if (own === 'worst' && doubt?.mayLackFailover && !active.some(({ link }) => nodes[links[link]!.to]!.hasStandby))
      return most(active.map(({ link }) => ofLink(link)));
    const failing = mixed(
      active.flatMap(({ link, fallbacks = [] }) => {
        const spares = isUp(link) ? [] : fallbacks.filter(isUp);
        // A standby is the last resort.
        const peers = spares.filter((spare) => active.some((each) => each.link === spare));
        return [peers, spares, [link]].find(({ length }) => length > 0)!.map(ofLink);
      }),
    );
    // A real health check may also switch to the standby when something behind the primary is down.
    const maySwitch = own === 'best' && doubt && options.some(({ link }) => ofLink(link) !== all);
    return least([failing, maySwitch ? some : all]);
  }

  #simulated(dependencies: readonly Dependency[], behind: Case, isCounted = (_: Dependency) => true): Extent {
    const failing = (each: Dependency): Extent =>
      each.use !== none && isCounted(each) ? this.ofDependency(each, 'best', behind) : none;
    return most(
      dependencies.map((each) =>
        each.choice
          ? mixed(dependencies.filter(({ choice }) => choice === each.choice).map(failing))
          : least([each.use, failing(each)]),
      ),
    );
  }

  #best(dependencies: readonly Dependency[], behind: Case): Extent {
    const failing = (each: Dependency): Extent => this.ofDependency(each, 'best', behind);
    const routes = dependencies.filter(({ doubt, use }) => (doubt ? doubt.route : use !== none));
    return most([
      this.#simulated(dependencies, behind, ({ doubt }) => !doubt),
      ...dependencies.map((each) => (each.doubt?.isNeeded ? least([some, failing(each)]) : none)),
      routes.some(({ doubt }) => doubt?.route === 'main') ? least(routes.map(failing)) : none,
    ]);
  }
}
