/** Test helpers that build a system from page-style attributes. */
import type { Action } from '../../src/models/kernel/model.ts';
import { Simulation } from '../../src/models/kernel/simulation.ts';
import { Timeline } from '../../src/models/kernel/timeline.ts';
import type { SystemConfig } from '../../src/models/system/config.ts';
import { systemConfig } from '../../src/models/system/configuration/index.ts';
import { problemMessage } from '../../src/models/system/configuration/advice.ts';
import type { Calls } from '../../src/models/system/configuration/description.ts';
import { system } from '../../src/models/system/model.ts';
import { described, systemScenarios } from '../../src/elements/system/stories/scenarios.ts';
import type { SystemState } from '../../src/models/system/state.ts';

export type Parts = {
  readonly [name: string]: { readonly calls?: string; readonly [attribute: string]: string | undefined };
};
export type Links = { readonly [link: string]: Readonly<Record<string, string>> };

/** Parses `b, c + d`. Choices are not supported. */
const callsOf = (text: string): Calls =>
  text === '' ? [] : text.split(',').map((together) => together.split('+').map((to) => [{ to: to.trim(), share: 1 }]));

/** Builds a configuration from attributes keyed by part name, and for links by `api > postgres`. */
export function configOf(parts: Parts, links: Links = {}): SystemConfig {
  const { config, problems } = systemConfig({
    nodes: Object.entries(parts).map(([name, { calls = '', ...attributes }]) => ({
      name,
      zones: (attributes['zone'] ?? '').split(' ').filter(Boolean),
      calls: callsOf(calls),
      attributes: Object.fromEntries(
        Object.entries(attributes).flatMap(([key, value]) =>
          value === undefined || key === 'zone' ? [] : [[key, value]],
        ),
      ),
    })),
    links: Object.entries(links).map(([link, attributes]) => {
      const [from = '', to = ''] = link.split('>').map((name) => name.trim());
      return { from, to, attributes };
    }),
  });
  if (problems.length > 0)
    throw new Error(problems.map((each) => `${each.place}: ${each.value}: ${problemMessage(each)}`).join('\n'));
  return config;
}

export const run = (config: SystemConfig, seed = 1): Simulation<SystemConfig, SystemState> =>
  new Simulation({ model: system(), config, seed });

export type Running = Timeline<SystemConfig, SystemState>;

/** Creates a run of a scenario with only the actions that `isWanted` accepts. */
export function scenarioRun(name: string, isWanted: (action: Action) => boolean = () => true, seed = 1): Running {
  const scenario = systemScenarios.get(name);
  if (scenario === undefined) throw new RangeError(`no scenario ${name}`);
  const { config, problems } = systemConfig(described(scenario));
  if (problems.length > 0) throw new Error(problems.map(problemMessage).join());
  return new Timeline({
    model: system(),
    config,
    seed,
    commands: scenario.actions
      .filter(isWanted)
      .map(({ timeMs, ...action }) => ({ ...action, timeUs: timeMs * 1000, by: 'scenario' as const })),
    refused: ({ action }, result) => {
      throw new Error(`${name}: ${action}: ${JSON.stringify(result)}`);
    },
  });
}

/** Advances the run to `ms`. */
export function play(running: Running, ms: number): SystemState {
  while (running.nowUs < ms * 1000) running.advance(ms * 1000);
  return running.state;
}

/** The success ratio of the requests that end in this interval. The run must not be past `fromMs`. */
export function successWithin(running: Running, fromMs: number, toMs: number): number {
  const sums = ({ outcomes, open }: SystemState): readonly [number, number] => [
    outcomes.answered,
    outcomes.asked - open,
  ];
  const [answered, ended] = sums(play(running, fromMs));
  const [later, last] = sums(play(running, toMs));
  return (later - answered) / (last - ended);
}
