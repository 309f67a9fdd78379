/** Runs a case's story with several seeds, and compares its metrics with the recording of the real programs. */
import { runCommand } from '../../src/cli/main.ts';
import { FakeMachine } from '../../src/cli/testing.ts';
import { vectors } from '../vectors.ts';
import { cases } from './cases.ts';
import type { Case } from './cases.ts';
import { mean } from './metrics.ts';
import type { Run } from './metrics.ts';

interface Recording {
  /** Versions by program name. */
  readonly programs: Readonly<Record<string, string>>;
  readonly runs: readonly Run[];
}

interface Printed extends Pick<Run, 'milestones'> {
  readonly samples: readonly { readonly readouts: Readonly<Record<string, number | null>> }[];
}

// A variable specifier stops bundlers and dev servers from resolving it for the browser.
const fs = (await import('node:fs' as string)) as { readFileSync(path: URL, encoding: 'utf8'): string };

/** @param path - Relative to the root of the project. */
export const readText = (path: string): string => fs.readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');

export const stories = new Map(
  [...readText('test/real/stories.html').matchAll(/<(ds-[\w-]+)\s+id="([^"]+)".*?<\/\1>/gs)].map(
    ([markup, tag, id]) => [id!, { markup, tag: tag! }],
  ),
);

async function simulate(name: string, { readouts, everyMs, seeds = 12 }: Case): Promise<Run[]> {
  const machine = new FakeMachine({ 'story.html': stories.get(name)!.markup });
  const vary = `seed=${Array.from({ length: seeds }, (_, at) => at + 1).join()}`;
  const options = ['--format', 'json', '--every', `${everyMs}ms`, '--show', readouts, '--vary', vary];
  await runCommand(['run', 'story.html', ...options], machine);
  if (machine.complaints.length > 0) throw new Error(machine.complaints.join('\n'));
  return (JSON.parse(machine.said.join('')) as Printed[]).map(({ samples, milestones }) => ({
    everyMs,
    milestones,
    readouts: Object.fromEntries(
      readouts.split(',').map((name) => [name, samples.map((each) => each.readouts[name] ?? null)]),
    ),
  }));
}

const combined = (values: readonly number[], quantile: number | undefined): number =>
  quantile === undefined ? mean(values) : [...values].sort((a, b) => a - b)[Math.floor(quantile * values.length)]!;

/** The standard error of the difference between the means, with a pooled variance. */
function standardError(a: readonly number[], b: readonly number[]): number {
  const squares = (values: readonly number[]): number =>
    values.length * mean(values.map((x) => (x - mean(values)) ** 2));
  return Math.sqrt(((squares(a) + squares(b)) / (a.length + b.length - 2)) * (1 / a.length + 1 / b.length));
}

export async function compare(name: string) {
  const { programs, runs } = await vectors<Recording>(`real/${cases[name]!.recording ?? name}.json`);
  const simulated = await simulate(name, cases[name]!);
  const metrics = cases[name]!.metrics.map((metric) => {
    const values = [runs.map(metric.real), simulated.map(metric.model)] as const;
    const [real, model] = [combined(values[0], metric.quantile), combined(values[1], metric.quantile)];
    if (Number.isNaN(real + model)) throw new Error(`${name}: "${metric.name}" has no value`);
    const agrees = Math.abs(model - real) <= metric.tolerance;
    return { ...metric, real, model, agrees, standardError: standardError(...values) };
  });
  return { name, tag: stories.get(name)!.tag, programs, runs: { real: runs, model: simulated }, metrics };
}

export type Comparison = Awaited<ReturnType<typeof compare>>;
