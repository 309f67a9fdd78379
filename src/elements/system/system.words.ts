/** The system's main text: facts, readouts and verdicts. */
import { asDelay, storyFacts, withDamage } from '../../story/story-facts.ts';
import { intro } from './stories/intro.ts';
import { percent } from '../../models/system/diagnosis/causes.ts';
import { capacityOf } from '../../models/system/measures/capacity.ts';
import { undelivered, worstBacklog } from '../../models/system/diagnosis/messages.ts';
import { backlogOf, oldestOf, queuesOf } from '../../models/system/measures/backlog.ts';
import { fleetReadouts } from '../../models/system/fleet/readouts.ts';
import { clientReadouts, clientsOf, isMostlyRetrying, retryingCalls } from '../../models/system/measures/headline.ts';
import { linkReadouts, partReadouts, systemReadouts } from '../../models/system/measures/readouts.ts';
import type { PartReadouts } from '../../models/system/measures/readouts.ts';
import { tokensLeft } from '../../models/system/traffic/admission.ts';
import { trafficReadouts } from '../../models/system/traffic/findings.ts';
import { unjudged, violationsOf } from '../../models/system/diagnosis/violations.ts';
import { TimeWindow } from '../../models/system/measures/window.ts';
import type { Breach, Fact } from '../../story/concept.ts';
import type { SystemMoment } from './system.types.ts';
import { awaitedParts } from '../../models/system/measures/demand.ts';
import { sampleWindow } from '../../models/system/measures/overdue.ts';
import { isOverloaded } from '../../models/system/measures/rates.ts';
import { duplicateFetches } from '../../models/system/measures/duplicate-fetches.ts';
import { peakCalls } from '../../models/system/measures/monitor.ts';
import { shownNumber } from '../../story/text/number-text.ts';
import { isFounded } from './metrics.ts';
import { analysisAt, crashedParts, doubtfulPart } from './outage.ts';

type Text = Pick<SystemMoment, 'text'>;

/** Formats a duration, or a dash if unknown. */
export const durationOf = (ms: number | null, { text }: Text): string =>
  ms === null
    ? '–'
    : ms < 1000
      ? text('system.ms', { ms: ms < 10 ? Math.round(ms * 10) / 10 : Math.round(ms) })
      : text('system.seconds', { seconds: Math.round(ms / 100) / 10 });

export const percentOf = (share: number | null, { text }: Text): string =>
  share === null ? '–' : text('system.percent', { percent: percent(share) });

export const rateOf = (rate: number | null, { text }: Text): string =>
  rate === null ? '–' : text('system.per-second', { rate: shownNumber(rate) });

/** Every client request can succeed while messages are still lost. */
function messageFacts({ state, nowUs, text }: SystemMoment): readonly Fact[] {
  const recent = new TimeWindow(state, nowUs);
  const lost = undelivered(state, recent)?.values?.['count'];
  if (lost) return [{ label: text('system.fact.undelivered'), value: text('{value}', { value: lost }), role: 'fail' }];
  const worst = worstBacklog(recent);
  if (worst === undefined) return [];
  return [
    { label: text('system.fact.backlog'), value: text('{value}', { value: backlogOf(state, worst.at) }), role: 'warn' },
  ];
}

/** What becomes of requests, for a system whose metrics would be invented. */
function exampleFact(moment: SystemMoment): Fact {
  const { state, nowUs, text } = moment;
  const label = text('system.subtitle-assumed');
  if (doubtfulPart(moment) !== undefined) return { label, value: text('system.fact.unknown'), role: 'warn' };
  const { success, overdue } = systemReadouts(state, nowUs);
  const recent = new TimeWindow(state, nowUs);
  const window = sampleWindow(recent, clientsOf(state), overdue);
  if (clientsOf(state).some((at) => window.meter(at, 'failed') + window.meter(at, 'refused') > 0)) {
    const isTotal = success === 0 || analysisAt(moment).verdictOn(...crashedParts(state)).stopsEverything;
    return { label, value: text(isTotal ? 'system.fact.fail' : 'system.fact.some-fail'), role: 'fail' };
  }
  if (
    overdue > 0 ||
    isMostlyRetrying(recent) ||
    [...awaitedParts(state.config)].some((at) => isOverloaded(state, at, nowUs))
  )
    return { label, value: text('system.fact.wait'), role: 'warn' };
  return { label, value: success === 1 ? text('system.fact.succeed') : '–' };
}

const successFact = (moment: SystemMoment, success: number | null): Fact => ({
  label: moment.text('system.success'),
  value: percentOf(success, moment),
  ...(success !== null && success < 0.99 && { role: 'fail' }),
});

function usualFacts(moment: SystemMoment): readonly Fact[] {
  if (!isFounded(moment, 'outcome')) return [exampleFact(moment), ...messageFacts(moment)];
  const { state, nowUs, text } = moment;
  const { success, p99, attempts } = systemReadouts(state, nowUs);
  return [
    (success ?? 0) >= 0.99 && isMostlyRetrying(new TimeWindow(state, nowUs))
      ? { label: text('system.fact.retrying'), value: text('{value}', { value: retryingCalls(state) }), role: 'warn' }
      : successFact(moment, success),
    // Placed second, because a narrow still has room for only three facts.
    ...messageFacts(moment),
    asDelay(moment, { label: text('system.p99'), value: durationOf(p99, moment) }),
    {
      label: text('system.attempts'),
      value: attempts === null ? '–' : text('system.times', { count: Math.round(attempts * 10) / 10 }),
    },
  ];
}

export const readoutFacts = {
  success: (moment: SystemMoment): Fact => successFact(moment, systemReadouts(moment.state, moment.nowUs).success),
};

/** The scenarios that choose their readouts. */
const withFacts = new Map([['intro', intro]]);

export function facts(moment: SystemMoment): readonly Fact[] {
  const told = storyFacts(withFacts, moment, readoutFacts);
  return told ? withDamage(moment, told, () => usualFacts(moment).slice(1)) : usualFacts(moment);
}

/** All readouts. See `system.measures.ts`. */
export function readouts({ state, nowUs }: Pick<SystemMoment, 'state' | 'nowUs'>) {
  const recent = new TimeWindow(state, nowUs);
  const parts = state.nodes.map((_, at) => partReadouts(state, at, nowUs, recent));
  const byPart = (of: (read: PartReadouts, at: number) => number | null) =>
    Object.fromEntries(state.config.nodes.map(({ id }, at) => [id, of(parts[at]!, at)]));
  const fleets = state.config.nodes.flatMap(({ id, kind }, at) =>
    kind === 'clients' ? [] : { id, ...fleetReadouts(recent, at) },
  );
  const byFleet = <Name extends keyof (typeof fleets)[number]>(name: Name) =>
    Object.fromEntries(fleets.map((fleet) => [fleet.id, fleet[name]]));
  const byQueue = (of: (at: number) => number) =>
    Object.fromEntries(queuesOf(state).map((at) => [state.config.nodes[at]!.id, of(at)]));
  const byLink = (of: (at: number) => number | null) =>
    Object.fromEntries(state.config.links.map(({ id }, at) => [id, of(at)]));
  const { waiting, ...all } = systemReadouts(state, nowUs);
  return {
    ...all,
    // `success` is a number, so the per-client values need separate keys.
    ...Object.fromEntries(
      clientsOf(state).map((at) => [`success.${state.config.nodes[at]!.id}`, clientReadouts(recent, [at]).success]),
    ),
    ...capacityOf(recent),
    ...trafficReadouts(recent),
    waitingAll: waiting,
    utilisation: byPart((read) => read.utilisation),
    waiting: byPart((read) => read.waiting),
    duplicateFetches: byPart((_, at) => duplicateFetches(state, at)),
    backlog: byQueue((at) => backlogOf(state, at)),
    oldest: byQueue((at) => oldestOf(state, at, nowUs)),
    undelivered: byLink((at) => state.monitor.links[at]!.undelivered),
    partP50: byPart((read) => read.p50),
    partP99: byPart((read) => read.p99),
    hitShare: byPart((read) => read.hitShare),
    meanWait: byPart((read) => read.meanWait),
    expectedWait: byPart((read) => read.expectedWait),
    replicas: byFleet('replicas'),
    ready: byFleet('ready'),
    starting: byFleet('starting'),
    restarts: byFleet('restarts'),
    cpu: byFleet('cpu'),
    slowdown: byFleet('slowdown'),
    hotShard: byFleet('hotShard'),
    calls: byLink((at) => linkReadouts(state, at, nowUs).calls),
    peakCalls: byLink((at) => peakCalls(state.monitor.links[at]!, nowUs)),
    inFlight: byLink((at) => state.links[at]!.open),
    tokensLeft: byLink((at) => (state.config.links[at]!.limit ? Math.floor(tokensLeft(state, at, nowUs)) : null)),
  };
}

export function verdicts({ state, name, text }: SystemMoment): readonly Breach[] {
  return violationsOf(state).map(({ verdict, atUs, node, count, isStalled }) => ({
    verdict,
    message: text(`system.verdict.${isStalled ? 'stalled' : verdict}`, {
      name: name(node),
      seconds: Math.round(atUs / 100_000) / 10,
      count,
    }),
    witness: { node, time: atUs / 1000, count },
  }));
}

export const undecided = ({ state, nowUs, text }: SystemMoment, isEnd: boolean): readonly Breach[] =>
  (isEnd ? unjudged(state, nowUs) : []).map((verdict) => ({
    verdict,
    message: text('system.verdict.undecided', { verdict }),
  }));
