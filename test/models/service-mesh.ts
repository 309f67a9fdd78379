/** Test helpers that build timelines from settings or scenarios. */
import type { Plain } from '../../src/models/kernel/model.ts';
import { Timeline } from '../../src/models/kernel/timeline.ts';
import { serviceMeshConfig } from '../../src/models/service-mesh/config.ts';
import type { ServiceMeshConfig, ServiceMeshSettings } from '../../src/models/service-mesh/config.ts';
import { serviceMesh } from '../../src/models/service-mesh/model.ts';
import { plottedScenarios } from '../../src/elements/service-mesh/stories/plots.ts';
import type { Scenario } from '../../src/models/kernel/scenario.ts';
import type { ServiceMeshState } from '../../src/models/service-mesh/state.ts';

export type Mesh = Timeline<ServiceMeshConfig, ServiceMeshState>;

/** Creates a mesh whose live settings can be changed the same way as on an element. */
export function meshOf(settings: ServiceMeshSettings = {}, seed = 1, actions: Scenario['actions'] = []): Mesh {
  const origin = new WeakMap<ServiceMeshConfig, ServiceMeshSettings>();
  const configure = (values: ServiceMeshSettings): ServiceMeshConfig => {
    const config = serviceMeshConfig(values);
    origin.set(config, values);
    return config;
  };
  return new Timeline({
    model: serviceMesh(),
    config: configure(settings),
    seed,
    commands: actions.map(({ timeMs, ...action }) => ({ ...action, timeUs: timeMs * 1000, by: 'scenario' as const })),
    reconfigure: (config, name, value: Plain | undefined) =>
      configure({ ...origin.get(config), [name]: value as string | number | boolean }),
  });
}

export function scenarioMesh(name: string): Mesh {
  const scenario = plottedScenarios.get(name);
  if (scenario === undefined) throw new RangeError(`no scenario ${name}`);
  return meshOf((scenario.settings ?? {}) as ServiceMeshSettings, scenario.seed ?? 1, scenario.actions);
}

/** Advances to the given time. */
export function play(mesh: Mesh, ms: number): ServiceMeshState {
  while (mesh.nowUs < ms * 1000) mesh.advance(ms * 1000);
  return mesh.state;
}
