/** Test helpers that build timelines from settings or scenarios. */
import type { Plain } from '../../src/models/kernel/model.ts';
import { Timeline } from '../../src/models/kernel/timeline.ts';
import { observabilityConfig } from '../../src/models/observability/config.ts';
import type { ObservabilitySettings } from '../../src/models/observability/config.ts';
import { observability } from '../../src/models/observability/model.ts';
import { observabilityScenarios } from '../../src/elements/observability/stories/scenarios.ts';
import type { Scenario } from '../../src/models/kernel/scenario.ts';
import type { ObservabilityConfig, ObservabilityState } from '../../src/models/observability/state.ts';

export type Observed = Timeline<ObservabilityConfig, ObservabilityState>;

/** Creates a system whose live settings can be changed the same way as on an element. */
export function systemOf(settings: ObservabilitySettings = {}, seed = 1, actions: Scenario['actions'] = []): Observed {
  const origin = new WeakMap<ObservabilityConfig, ObservabilitySettings>();
  const configure = (values: ObservabilitySettings): ObservabilityConfig => {
    const config = observabilityConfig(values);
    origin.set(config, values);
    return config;
  };
  return new Timeline({
    model: observability(),
    config: configure(settings),
    seed,
    commands: actions.map(({ timeMs, ...action }) => ({ ...action, timeUs: timeMs * 1000, by: 'scenario' as const })),
    reconfigure: (config, name, value: Plain | undefined) =>
      configure({ ...origin.get(config), [name]: value as string | number | boolean }),
  });
}

export function scenarioSystem(name: string): Observed {
  const scenario = observabilityScenarios.get(name);
  if (scenario === undefined) throw new RangeError(`no scenario ${name}`);
  return systemOf((scenario.settings ?? {}) as ObservabilitySettings, scenario.seed ?? 1, scenario.actions);
}

/** Advances to the given time. */
export function play(system: Observed, ms: number): ObservabilityState {
  while (system.nowUs < ms * 1000) system.advance(ms * 1000);
  return system.state;
}
