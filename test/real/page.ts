/** Fills in page.md, the template of docs/accuracy.md, and draws its plots. */
import { readText } from './compare.ts';
import type { Comparison } from './compare.ts';
import { differences } from './differences.ts';
import { balancerFailures, mean, raft, seriesOf, successes, valueAt, waitingWrites } from './figures.ts';
import type { Run } from './figures.ts';
import { plotSvg } from './plot.ts';
import type { Plot, Point } from './plot.ts';

type Compared = Comparison['figures'][number];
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

/** By case. `figures` are listed below the plot. */
const plots: Readonly<Record<string, (comparison: Comparison) => Plot & { readonly figures: readonly string[] }>> = {
  'cache-kill': (comparison) => ({
    quantity: 'Successes per second',
    fault: { label: 'Redis down', from: 10_000, to: 20_000 },
    ...overTime(comparison, successes, perSecond),
    figures: ['after', 'failed'],
  }),
  storm: (comparison) => ({
    quantity: 'Successes per second',
    fault: { label: 'Slow', from: 10_000, to: 18_000 },
    ...overTime(comparison, successes, perSecond),
    figures: ['end', 'offered'],
  }),
  'haproxy-freeze': (comparison) => ({
    quantity: 'Failed requests so far',
    fault: { label: 'Backend frozen', from: 10_000, to: 25_000 },
    ...overTime(comparison, balancerFailures),
    figures: ['detectMidway', 'failed'],
  }),
  'rabbit-consumer-kill': (comparison) => ({
    quantity: 'Backlog',
    fault: { label: 'Consumer down', from: 10_000, to: 25_000 },
    ...overTime(comparison, ['backlog', 'ready+inFlight']),
    figures: ['backlog', 'drain'],
  }),
  'pg-sync-standby-down': (comparison) => ({
    quantity: 'Writes waiting',
    fault: { label: 'Standby down', from: 5250, to: 15_250 },
    ...overTime(comparison, waitingWrites),
    figures: ['commit', 'waiting'],
  }),
  'etcd-leader-kill': ({ runs }) => ({
    quantity: 'Runs with a new leader, %',
    timeLabel: 'Seconds since the crash',
    real: elected(runs.real.map(raft.figures.election.real)),
    model: elected(runs.model.map(raft.figures.election.model)),
    figures: ['election', 'p90'],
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

const figureTable = ({ figures }: Comparison, keys: readonly string[]): string =>
  table(
    ['Figure', 'Real', 'Model', 'Tolerance'],
    keys.map((key) => {
      const { name, unit, real, model, tolerance } = figures.find((figure) => figure.key === key)!;
      return [name, valueText(real, unit), valueText(model, unit), `±${valueText(tolerance, unit)}`];
    }),
  );

function agreement(comparisons: readonly Comparison[]): string {
  const figures = comparisons.flatMap((comparison) => comparison.figures);
  return `${figures.filter(({ agrees }) => agrees).length} of ${figures.length}`;
}

const summary = (comparisons: readonly Comparison[]): string =>
  table(
    ['Element', 'Compared with', 'Stories', 'Figures that agree'],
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
      const alt = `${plot.quantity}, real and simulated. The table below has the main figures.`;
      return `![${alt}](images/${name}.svg)\n\n${figureTable(named(name), plot.figures)}`;
    },
    differences: () =>
      differences
        .map(
          ({ case: name, title, figures, reason }) =>
            `### ${title}\n\n${reason}\n\n${figureTable(named(name), figures)}`,
        )
        .join('\n\n'),
  };
  const page = readText('test/real/page.md').replace(/\{\{(\w+) ?([\w-]*)\}\}/g, (_, field: string, name: string) =>
    fields[field]!(name),
  );
  return files.set('docs/accuracy.md', page);
}
