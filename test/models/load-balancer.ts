/** Test helpers that build timelines from settings or scenarios. */
import type { Plain } from '../../src/models/kernel/model.ts';
import { Timeline } from '../../src/models/kernel/timeline.ts';
import { loadBalancerConfig } from '../../src/models/load-balancer/config.ts';
import type { LoadBalancerSettings } from '../../src/models/load-balancer/config.ts';
import { loadBalancer } from '../../src/models/load-balancer/model.ts';
import { loadBalancerScenarios } from '../../src/elements/load-balancer/stories/scenarios.ts';
import type { Scenario } from '../../src/models/kernel/scenario.ts';
import type { LoadBalancerConfig, LoadBalancerState } from '../../src/models/load-balancer/state.ts';

export type Site = Timeline<LoadBalancerConfig, LoadBalancerState>;

/** Creates a site whose live settings can be changed the same way as on an element. */
export function siteOf(settings: LoadBalancerSettings = {}, seed = 1, actions: Scenario['actions'] = []): Site {
  const origin = new WeakMap<LoadBalancerConfig, LoadBalancerSettings>();
  const configure = (values: LoadBalancerSettings): LoadBalancerConfig => {
    const config = loadBalancerConfig(values);
    origin.set(config, values);
    return config;
  };
  return new Timeline({
    model: loadBalancer(),
    config: configure(settings),
    seed,
    commands: actions.map(({ timeMs, ...action }) => ({ ...action, timeUs: timeMs * 1000, by: 'scenario' as const })),
    reconfigure: (config, name, value: Plain | undefined) =>
      configure({ ...origin.get(config), [name]: value as string | number | boolean }),
  });
}

export function scenarioSite(name: string): Site {
  const scenario = loadBalancerScenarios.get(name);
  if (scenario === undefined) throw new RangeError(`no scenario ${name}`);
  return siteOf((scenario.settings ?? {}) as LoadBalancerSettings, scenario.seed ?? 1, scenario.actions);
}

/** Advances to the given time. */
export function play(site: Site, ms: number): LoadBalancerState {
  while (site.nowUs < ms * 1000) site.advance(ms * 1000);
  return site.state;
}
