/** Test helpers that create timelines from settings or scenarios. */
import type { Plain } from '../../src/models/kernel/model.ts';
import { Timeline } from '../../src/models/kernel/timeline.ts';
import type { TwoPhaseCommitConfig } from '../../src/models/two-phase-commit/config.ts';
import { twoPhaseCommitConfig } from '../../src/models/two-phase-commit/config.ts';
import { twoPhaseCommit } from '../../src/models/two-phase-commit/model.ts';
import type { Scenario } from '../../src/models/kernel/scenario.ts';
import { twoPhaseCommitScenarios } from '../../src/elements/two-phase-commit/stories/scenarios.ts';
import type { TwoPhaseCommitState } from '../../src/models/two-phase-commit/state.ts';

export type System = Timeline<TwoPhaseCommitConfig, TwoPhaseCommitState>;
type Settings = Parameters<typeof twoPhaseCommitConfig>[0];

export function systemOf(settings: Settings, actions: Scenario['actions'] = [], seed = 1): System {
  return new Timeline({
    model: twoPhaseCommit(),
    config: twoPhaseCommitConfig(settings),
    seed,
    commands: actions.map(({ timeMs, ...action }) => ({ ...action, timeUs: timeMs * 1000, by: 'scenario' as const })),
    reconfigure: (config, name, value: Plain | undefined) => ({ ...config, [name]: value }),
  });
}

export function scenarioSystem(name: string): System {
  const scenario = twoPhaseCommitScenarios.get(name);
  if (scenario === undefined) throw new RangeError(`no scenario ${name}`);
  return systemOf((scenario.settings ?? {}) as Settings, scenario.actions, scenario.seed);
}

/** Advances the run to `ms`. */
export function play(system: System, ms: number): TwoPhaseCommitState {
  while (system.nowUs < ms * 1000) system.advance(ms * 1000);
  return system.state;
}
