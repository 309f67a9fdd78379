/** For tests: configures and runs a flowchart. */
import { assert } from '../../../../test/assert.ts';
import { Timeline } from '../../kernel/timeline.ts';
import { partFor } from '../actions/targets.ts';
import { systemConfig } from '../configuration/index.ts';
import { diagnose } from '../diagnosis/diagnosis.ts';
import { system } from '../model.ts';
import { readSystem } from '../reading/children.ts';
import { readFlowchart } from '../reading/flowchart/system.ts';
import { successWithin } from '../../../../test/models/system.ts';

type Attributes = Readonly<Record<string, string>>;

export function configure(text: string, ...children: readonly Attributes[]) {
  const { description, problems: syntaxProblems } = readSystem({
    chart: readFlowchart(`flowchart TD\n${text}`, children),
    children: children.map((child) => ({
      localName: 'from' in child ? 'ds-link' : 'ds-node',
      attributes: Object.entries(child).map(([name, value]) => ({ name, value })),
    })),
  });
  const { config, source, problems } = systemConfig(description);
  return { config, source, syntaxProblems, warnings: [...syntaxProblems, ...problems].map(({ code }) => code) };
}

/** Runs a chart for 6 s, with a fault such as `crash api` at 1 s. */
export function simulate(text: string, fault = '', ...children: readonly Attributes[]) {
  const { config, warnings } = configure(text, ...children);
  assert.deepEqual(warnings, []);
  const [action = '', target = ''] = fault.split(' ');
  const commands = fault === '' ? [] : [{ action, target, timeUs: 1_000_000, by: 'scenario' as const }];
  const run = new Timeline({ model: system(), config, seed: 1, commands });
  const success = successWithin(run, 2000, 6000);
  const arrived = (name: string): number => run.state.nodes[partFor(run.state, name)]!.meter.arrived;
  return { run, success, arrived, findings: diagnose(run.state, run.nowUs).map(({ key }) => key) };
}
