/** Fills in page.md, the template of docs/accuracy.md, and draws its plots. */
import { readText } from './compare.ts';
import type { Comparison } from './compare.ts';
import { differences } from './differences.ts';
import { balancerFailures, mean, raft, seriesOf, successes, valueAt, waitingWrites } from './metrics.ts';
import type { Run } from './metrics.ts';
import { plotSvg } from './plot.ts';
import type { Plot, Point } from './plot.ts';

type Compared = Comparison['metrics'][number];
type Reading = (run: Run, readout: string, ms: number) => number;

/** Smoothed, because a second has only a few requests. */
const perSecond: Reading = (run, readout, ms) =>
  (1000 * (valueAt(run, readout, ms) - valueAt(run, readout, ms - 3000))) / Math.min(ms, 3000);

/** Both sides are read at the times of the real samples. */
function overTime({ runs }: Comparison, [real, model]: readonly [string, string], read: Reading = valueAt) {
  const pointsOf = (each: readonly Run[], readout: string): Point[] =>
    seriesOf(runs.real[0]!, real).map(([ms]) => {
      const values = each.map((run) => read(run, readout, ms));
      return [ms, mean(values), Math.min(...values), Math.max(...values)];
    });
  return { real: pointsOf(runs.real, real), model: pointsOf(runs.model, model) };
}

/** The percentage of the runs that have a new leader, for the first 2.5 s. */
const elected = (times: readonly number[]): Point[] =>
  Array.from({ length: 51 }, (_, at) => {
    const percent = 100 * mean(times.map((time) => Number(time <= 50 * at)));
    return [50 * at, percent, percent, percent];
  });

/** By case. `metrics` are listed below the plot. */
const plots: Readonly<Record<string, (comparison: Comparison) => Plot & { readonly metrics: readonly string[] }>> = {
  'cache-kill': (comparison) => ({
    quantity: 'Successes per second',
    fault: { label: 'Redis down', from: 10_000, to: 20_000 },
    ...overTime(comparison, successes, perSecond),
    metrics: ['after', 'failed'],
  }),
  storm: (comparison) => ({
    quantity: 'Successes per second',
    fault: { label: 'Slow', from: 10_000, to: 18_000 },
    ...overTime(comparison, successes, perSecond),
    metrics: ['end', 'offered'],
  }),
  'haproxy-freeze': (comparison) => ({
    quantity: 'Failed requests so far',
    fault: { label: 'Backend frozen', from: 10_000, to: 25_000 },
    ...overTime(comparison, balancerFailures),
    metrics: ['detectMidway', 'failed'],
  }),
  'rabbit-consumer-kill': (comparison) => ({
    quantity: 'Backlog',
    fault: { label: 'Consumer down', from: 10_000, to: 25_000 },
    ...overTime(comparison, ['backlog', 'ready+inFlight']),
    metrics: ['backlog', 'drain'],
  }),
  'pg-sync-standby-down': (comparison) => ({
    quantity: 'Writes waiting',
    fault: { label: 'Standby down', from: 5250, to: 15_250 },
    ...overTime(comparison, waitingWrites),
    metrics: ['commit', 'waiting'],
  }),
  'etcd-leader-kill': ({ runs }) => ({
    quantity: 'Runs with a new leader, %',
    timeLabel: 'Seconds since the crash',
    real: elected(runs.real.map(raft.metrics.election.real)),
    model: elected(runs.model.map(raft.metrics.election.model)),
    metrics: ['election', 'p90'],
  }),
};

function valueText(value: number, unit: Compared['unit']): string {
  const rounded = (number: number): number => (number >= 100 ? Math.round(number) : Number(number.toFixed(1)));
  if (unit === 'share') return `${rounded(100 * value)}%`;
  if (unit !== 'ms') return String(rounded(value));
  return value < 1000 ? `${Math.round(value)} ms` : `${(value / 1000).toFixed(1)} s`;
}

const table = (head: readonly string[], rows: readonly (readonly (string | number)[])[]): string =>
  [head, head.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n');

const metricTable = ({ metrics }: Comparison, keys: readonly string[]): string =>
  table(
    ['Metric', 'Real', 'Model', 'Tolerance'],
    keys.map((key) => {
      const { name, unit, real, model, tolerance } = metrics.find((metric) => metric.key === key)!;
      return [name, valueText(real, unit), valueText(model, unit), `±${valueText(tolerance, unit)}`];
    }),
  );

function agreement(comparisons: readonly Comparison[]): string {
  const metrics = comparisons.flatMap((comparison) => comparison.metrics);
  return `${metrics.filter(({ agrees }) => agrees).length} of ${metrics.length}`;
}

const summary = (comparisons: readonly Comparison[]): string =>
  table(
    ['Element', 'Compared with', 'Stories', 'Metrics that agree'],
    [...new Set(comparisons.map(({ tag }) => tag))].map((tag) => {
      const own = comparisons.filter((comparison) => comparison.tag === tag);
      const programs = new Set(own.flatMap(({ programs }) => Object.entries(programs).map((entry) => entry.join(' '))));
      const named = [...programs].filter((program) => !program.startsWith('Node '));
      return [`\`<${tag}>\``, named.join(', '), own.length, agreement(own)];
    }),
  );

/** The text of the page and of its images, by path. */
export function accuracyPage(comparisons: readonly Comparison[]): ReadonlyMap<string, string> {
  const files = new Map<string, string>();
  const named = (name: string): Comparison => comparisons.find((comparison) => comparison.name === name)!;
  const fields: Readonly<Record<string, (name: string) => string>> = {
    agreement: () => agreement(comparisons),
    summary: () => summary(comparisons),
    plot(name) {
      const plot = plots[name]!(named(name));
      files.set(`docs/images/${name}.svg`, plotSvg(plot));
      const alt = `${plot.quantity}, real and simulated. The table below has the main metrics.`;
      return `![${alt}](images/${name}.svg)\n\n${metricTable(named(name), plot.metrics)}`;
    },
    differences: () =>
      differences
        .map(
          ({ case: name, title, metrics, reason }) =>
            `### ${title}\n\n${reason}\n\n${metricTable(named(name), metrics)}`,
        )
        .join('\n\n'),
  };
  const page = readText('test/real/page.md').replace(/\{\{(\w+) ?([\w-]*)\}\}/g, (_, field: string, name: string) =>
    fields[field]!(name),
  );
  return files.set('docs/accuracy.md', page);
}
