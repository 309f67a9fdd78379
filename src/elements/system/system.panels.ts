/** The system's cards and table, and a loader for the inspector. */
import { awaitedParts, demandOf } from '../../models/system/measures/demand.ts';
import { clientsOf } from '../../models/system/measures/headline.ts';
import { cutShare } from '../../models/system/requests/reach.ts';
import { partReadouts, systemReadouts } from '../../models/system/measures/readouts.ts';
import type { Trace } from '../../models/system/measures/traces.ts';
import { meanWait } from '../../models/system/measures/waits.ts';
import { share, sumOf, TimeWindow } from '../../models/system/measures/window.ts';
import type { Card, Table } from '../../story/concept.ts';
import { durationOf, facts, percentOf, rateOf } from './system.words.ts';
import { roleOfKind } from './drawing/bodies.ts';
import { followed, mostSpans, stateOf, showsColumn } from './panel-helpers.ts';
import type { SystemMoment } from './system.types.ts';
import { roleWord } from '../../story/text/role-words.ts';
import { isFounded } from './metrics.ts';
import { guessedKind } from './said.ts';

export { captions } from './stories/conditions.ts';

export const inspector = () => import('./system.inspector.ts');

interface Spent {
  readonly at: number;
  readonly kind: 'work' | 'wait' | 'cut';
  readonly ms: number;
}

/**
 * Mean wait and service time of a call to each part, weighted by the fraction of requests that need the part. Measured
 * at the parts, because a trace ends when its client times out and would miss the longest waits.
 */
function timeSpent({ state, nowUs }: SystemMoment): readonly Spent[] {
  const window = new TimeWindow(state, nowUs).long;
  const { parts, total } = demandOf(window);
  const cut = state.config.links.map(({ to }, link) => (cutShare(state, link) === 1 ? to : -1));
  return [...awaitedParts(state.config)]
    .flatMap((at): Spent[] => {
      const weight = Math.min(1, share(parts[at]!, total) ?? 1);
      const workUs = share(window.part(at, 'workUs'), window.meter(at, 'started')) ?? 0;
      const lost = cut.includes(at) ? [...state.calls.values()].filter(({ link }) => cut[link] === at) : [];
      const lostUs = sumOf(lost, ({ sentUs }) => nowUs - sentUs) / Math.max(1, lost.length);
      return [
        { at, kind: 'cut', ms: (weight * lostUs) / 1000 },
        { at, kind: 'wait', ms: weight * (meanWait(window, at) ?? 0) },
        { at, kind: 'work', ms: (weight * workUs) / 1000 },
      ];
    })
    .filter(({ ms }) => ms >= 0.05);
}

/** If every request fails without waiting, the time that the parts have taken is not what any request takes. */
function failsAtOnce({ state, nowUs }: SystemMoment): boolean {
  const { success, overdue } = systemReadouts(state, nowUs);
  const recent = new TimeWindow(state, nowUs);
  return success === 0 && overdue === 0 && clientsOf(state).every((at) => recent.part(at, 'timedOut') === 0);
}

const mostRows = 6;

function timeCard(moment: SystemMoment): readonly Card[] {
  const { state, name, text } = moment;
  const spent = timeSpent(moment);
  if (spent.length === 0 || failsAtOnce(moment)) return [];
  const least = [...spent].sort((a, b) => b.ms - a.ms)[mostRows - 1]?.ms ?? 0;
  const shown = spent.filter(({ ms }) => ms >= least).slice(0, mostRows);
  const whole = shown.reduce((sum, { ms }) => sum + ms, 0);
  let from = 0;
  return [
    {
      kind: 'bars',
      title: text('system.time'),
      note: text('system.time-note'),
      rows: shown.map(({ at, kind, ms }) => {
        const node = state.config.nodes[at]!;
        const begins = from;
        from += ms / whole;
        return {
          label: {
            wait: text('system.waiting-at', { name: name(node.id) }),
            cut: `${name(node.id)} · ${text('system.mark.cut')}`,
            work: name(node.id),
          }[kind],
          role: ({ wait: 'warn', cut: 'fail', work: roleOfKind(node) } as const)[kind],
          from: begins,
          share: ms / whole,
          value: durationOf(ms, moment),
        };
      }),
    },
  ];
}

/** A waterfall of one request's calls. */
function waterfallCard(moment: SystemMoment, { id, askedUs, endedUs, spans }: Trace): Card {
  const { state, nowUs, name, text } = moment;
  const whole = Math.max(1, (endedUs ?? nowUs) - askedUs);
  return {
    kind: 'bars',
    title: text('system.followed', { id }),
    note: durationOf(whole / 1000, moment),
    rows: [...spans.values()].slice(0, mostSpans).map(({ link, sentUs, leftUs, endedUs: settledUs, status }) => {
      const node = state.config.nodes[state.config.links[link]!.to]!;
      const length = Math.max(0, (settledUs ?? leftUs ?? nowUs) - sentUs);
      return {
        label: name(node.id),
        role: status !== null && status !== 200 ? ('fail' as const) : roleOfKind(node),
        from: Math.min(1, (sentUs - askedUs) / whole),
        share: Math.min(1 - Math.min(1, (sentUs - askedUs) / whole), length / whole),
        value: durationOf(length / 1000, moment),
      };
    }),
  };
}

export function cards(moment: SystemMoment & Pick<SystemMoment, 'selected'>): readonly Card[] {
  const { state, nowUs, text } = moment;
  const trace = followed(state, moment.selected);
  const read = systemReadouts(state, nowUs);
  const all = facts(moment);
  if (!isFounded(moment, 'outcome')) return all.map((fact) => ({ kind: 'facts', facts: [fact] }));
  return [
    { kind: 'facts', facts: all.slice(0, -1) },
    ...(trace ? [waterfallCard(moment, trace)] : timeCard(moment)),
    {
      kind: 'facts',
      facts: [
        { label: text('system.requests'), value: rateOf(read.requestsPerSecond, moment) },
        { label: text('system.p50'), value: durationOf(read.p50, moment) },
        all.at(-1)!,
      ],
    },
  ];
}

export function table(moment: SystemMoment): Table {
  const { state, nowUs, name, text } = moment;
  const columns = [
    'part',
    'kind',
    'state',
    'replicas',
    'workers',
    'busy',
    'waiting',
    'arrived',
    'p50',
    'p99',
    'hits',
  ] as const;
  const rows = state.config.nodes.map((node, at) => {
    const read = partReadouts(state, at, nowUs);
    const count = (value: number): string => text('{value}', { value });
    const isClients = node.kind === 'clients';
    return [
      name(node.id),
      guessedKind(moment, node) ?? text(roleWord(roleOfKind(node))),
      stateOf(moment, at),
      isClients ? '–' : count(node.replicas),
      isClients ? '–' : count(read.workers),
      isClients ? '–' : percentOf(read.utilisation, moment),
      count(read.waiting),
      rateOf(read.arrivedPerSecond, moment),
      durationOf(read.p50, moment),
      durationOf(read.p99, moment),
      percentOf(read.hitShare, moment),
    ].map((value, column) => (showsColumn(moment, columns[column]!, at) ? value : undefined));
  });
  // A column in which every value is withheld would be read out as a row of dashes.
  const isKept = (_: unknown, column: number): boolean =>
    rows.every((row) => row[column] !== undefined) || rows.some((row) => (row[column] ?? '–') !== '–');
  return {
    caption: text('system.table'),
    columns: columns.filter(isKept).map((column) => text(`system.column.${column}`)),
    rows: rows.map((row) => row.filter(isKept).map((value) => value ?? '–')),
  };
}
