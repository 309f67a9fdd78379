/** Inspector details and actions for a part, link or request. Lazy-loaded when the reader first inspects something. */
import { replicaPairsOf } from '../../models/system/actions/cuts.ts';
import { rounded } from '../../models/system/diagnosis/causes.ts';
import { policyOf } from '../../models/system/fleet/policy.ts';
import { fleetReadouts } from '../../models/system/fleet/readouts.ts';
import { oldestOf } from '../../models/system/measures/backlog.ts';
import { dropped } from '../../models/system/limits.ts';
import { cutShare, isImpaired, replicasOf } from '../../models/system/requests/reach.ts';
import { linkReadouts, partReadouts } from '../../models/system/measures/readouts.ts';
import type { Trace } from '../../models/system/measures/traces.ts';
import { tokensLeft } from '../../models/system/traffic/admission.ts';
import { hasEffects } from '../../models/system/traffic/effects.ts';
import { outboxSize } from '../../models/system/traffic/findings.ts';
import { expectedWait } from '../../models/system/measures/waits.ts';
import { TimeWindow } from '../../models/system/measures/window.ts';
import type { Inspection } from '../../story/concept.ts';
import type { Field } from '../../story/text/format.ts';
import { linkMeaning, partMeaning } from './inferred-fields.ts';
import { durationOf, percentOf, rateOf } from './system.words.ts';
import { roleOfKind } from './drawing/bodies.ts';
import { followed, mostSpans, stateOf, showsColumn } from './panel-helpers.ts';
import type { SystemAction } from '../../models/system/actions/actions.ts';
import type { Id, Key, SystemMoment } from './system.types.ts';
import { roleWord } from '../../story/text/role-words.ts';
import { isFounded } from './metrics.ts';
import { guessedKind } from './said.ts';
import { keyName } from '../../story/text/node-names.ts';

type Details = Inspection<SystemAction | 'set'>;

const withFields = (own: Details, more: readonly Field[]): Details => ({ ...own, fields: [...own.fields, ...more] });

export function inspect(moment: SystemMoment, kind: 'node' | 'link' | 'message' | 'entry', id: string): Details | null {
  const at = kind === 'node' ? moment.state.config.nodes.findIndex((node) => node.id === id) : -1;
  if (at >= 0) return withFields(inspectPart(moment, at), partMeaning(moment, at));
  const trace = kind === 'message' ? followed(moment.state, id) : undefined;
  if (trace !== undefined) return inspectRequest(moment, trace);
  const link = kind === 'link' ? moment.state.config.links.findIndex((each) => each.id === id) : -1;
  return link >= 0 ? withFields(inspectLink(moment, link), linkMeaning(moment, link)) : null;
}

const fieldsOf = (
  moment: SystemMoment,
  at: number,
  values: { readonly [column in Key<'column.'>]?: string | number | undefined },
): readonly Field[] =>
  (Object.keys(values) as Key<'column.'>[])
    .filter((column) => values[column] !== undefined && showsColumn(moment, column, at))
    .map((column) => {
      const value = values[column]!;
      const label = moment.text(`system.column.${column}`);
      return { label, value: typeof value === 'number' ? moment.text('{value}', { value }) : value };
    });

/** Includes only the mechanisms that a part uses. */
function fleetValues(moment: SystemMoment, at: number): Parameters<typeof fieldsOf>[2] {
  const { state, nowUs, text } = moment;
  const { replicas, autoscaler } = state.nodes[at]!;
  const { restartUs, minReplicas, maxReplicas } = policyOf(state.config.nodes[at]!);
  const read = fleetReadouts(new TimeWindow(state, nowUs), at);
  const nextUs = Math.min(...replicas.map(({ life }) => (life?.phase === 'backoff' ? life.untilUs : Infinity)));
  return {
    cpu: replicas[0]?.usage && percentOf(read.cpu, moment),
    ready: replicas[0]?.life && `${read.ready} / ${read.replicas}`,
    restarts: restartUs < Infinity ? read.restarts : undefined,
    'next-restart': nextUs < Infinity ? durationOf((nextUs - nowUs) / 1000, moment) : undefined,
    autoscale: autoscaler && `${minReplicas}–${maxReplicas}`,
    slowdown: (read.slowdown ?? 1) > 1 ? text('system.times', { count: rounded(read.slowdown!) }) : undefined,
    'hot-shard': read.hotShard === null ? undefined : percentOf(read.hotShard, moment),
  };
}

function actionsOn({ state }: SystemMoment, at: number): Details['actions'] {
  const node = state.config.nodes[at]!;
  const replicas = replicasOf(state, at);
  if (replicas.length === 0) return ['scale', 'set'];
  const others = [
    ...(node.kind === 'cache' ? (['flush'] as const) : []),
    ...(node.replicas < 64 ? (['scale'] as const) : []),
    'set' as const,
  ];
  if (replicas.every(({ up }) => !up)) return ['recover', ...others];
  if (replicas.some(({ frozenSinceUs }) => frozenSinceUs !== null)) return ['thaw', 'crash', ...others];
  const cure = replicas.some(({ up }) => !up) ? 'recover' : replicas.some(isImpaired) && 'repair';
  return ['crash', ...(cure ? ([cure] as const) : []), 'slow', 'freeze', ...others];
}

function inspectPart(moment: SystemMoment, at: number): Details {
  const { state, nowUs, name, text } = moment;
  const node = state.config.nodes[at]!;
  const read = partReadouts(state, at, nowUs);
  const title = `${name(node.id)} · ${guessedKind(moment, node) ?? text(roleWord(roleOfKind(node)))}`;
  if (node.kind === 'clients')
    return {
      title,
      fields: fieldsOf(moment, at, {
        arrived: rateOf(read.arrivedPerSecond, moment),
        ...(node.users > 0 && { users: node.users }),
        p50: durationOf(read.p50, moment),
        p99: durationOf(read.p99, moment),
      }),
      actions: ['request', 'surge', 'set'],
    };
  return {
    title: `${title} · ${stateOf(moment, at)}`,
    fields: fieldsOf(moment, at, {
      arrived: rateOf(read.arrivedPerSecond, moment),
      busy: percentOf(read.utilisation, moment),
      ...fleetValues(moment, at),
      ...(hasEffects(node) && {
        duplicates: state.monitor.parts[at]!.duplicates,
        lost: state.monitor.parts[at]!.lostWrites,
      }),
      waiting: read.waiting,
      wait: durationOf(read.meanWait, moment),
      expected:
        expectedWait(new TimeWindow(state, nowUs).long, at) === Infinity
          ? text('system.grows')
          : durationOf(read.expectedWait, moment),
      p50: durationOf(read.p50, moment),
      p99: durationOf(read.p99, moment),
      hits: node.kind === 'cache' ? percentOf(read.hitShare, moment) : undefined,
      fill: node.kind === 'cache' ? percentOf(read.fill, moment) : undefined,
      inside: node.kind === 'queue' ? read.inside : undefined,
      oldest: node.kind === 'queue' ? durationOf(oldestOf(state, at, nowUs), moment) : undefined,
      zones: node.zones.length > 0 ? node.zones.map((zone) => keyName(moment.name, zone)).join(text.comma) : undefined,
    }),
    actions: actionsOn(moment, at),
  };
}

const resultWords: Readonly<Record<number, Id>> = { 200: 'system.answered', [dropped]: 'system.mark.limit' };

/** Breaks down a request's time by call. */
function inspectRequest(moment: SystemMoment, { id, askedUs, endedUs, status, spans }: Trace): Details {
  const { state, nowUs, name, text } = moment;
  const calls = [...spans.values()]
    .slice(0, mostSpans)
    .map(({ link, replica, sentUs, arrivedUs, startedUs, endedUs: end }): Field => {
      const node = state.config.nodes[state.config.links[link]!.to]!;
      const waited = arrivedUs !== null && startedUs !== null && startedUs >= 0 ? (startedUs - arrivedUs) / 1000 : 0;
      const all = durationOf(((end ?? nowUs) - sentUs) / 1000, moment);
      return {
        label: node.replicas > 1 ? `${name(node.id)} ${replica + 1}` : name(node.id),
        value: waited >= 1 ? text('system.waited', { all, waited: durationOf(waited, moment) }) : all,
      };
    });
  const result = status === null ? 'system.under-way' : resultWords[status];
  return {
    title: text('system.followed', { id }),
    fields: [
      { label: text('system.result'), value: result ? text(result) : String(status) },
      ...(isFounded(moment, 'outcome')
        ? [{ label: text('system.taken'), value: durationOf(((endedUs ?? nowUs) - askedUs) / 1000, moment) }, ...calls]
        : []),
    ],
    actions: [],
  };
}

function inspectLink(moment: SystemMoment, at: number): Details {
  const { state, nowUs, name, text } = moment;
  const { id, from, to, limit, outbox } = state.config.links[at]!;
  const read = linkReadouts(state, at, nowUs);
  const [caller, callee] = [from, to].map((part) => state.config.nodes[part]!.id);
  // A partition is healed as a whole, by the button in the bar.
  const ways = replicaPairsOf(state, id);
  const isCut = ways.some((way) => state.network.cutLinks.has(way));
  const toggle = isCut ? 'heal' : ways.length > 0 && cutShare(state, at) < 1 && 'cut';
  return {
    title: text('system.link', { from: name(caller!), to: name(callee!) }),
    fields: fieldsOf(moment, from, {
      calls: rateOf(read.calls, moment),
      retries: rateOf(read.retries, moment),
      failures: rateOf(read.refusals + read.failures, moment),
      open: read.open,
      tokens: limit ? Math.floor(tokensLeft(state, at, nowUs)) : undefined,
      outbox: outbox ? outboxSize(state, at) : undefined,
    }),
    actions: toggle ? [toggle, 'set'] : ['set'],
  };
}
