/**
 * The part of the status sentence that follows the faults. While requests flow, the trace shown and the metrics change
 * several times a second, so it describes what lasts: the faults, the settings, and what has happened since a change.
 */
import { isSevered } from '../../models/kernel/network-state.ts';
import { limits, windowUs } from '../../models/observability/alerts.ts';
import { diagnose } from '../../models/observability/diagnosis.ts';
import { overdueRequests } from '../../models/observability/readouts.ts';
import { productOf } from '../../models/observability/series.ts';
import type { Service } from '../../models/observability/state.ts';
import { workUs } from '../../models/observability/topology.ts';
import { activeSeries, callsOf, culpritOf, isOverloaded } from '../../models/observability/views.ts';
import type { Sentence } from '../../story/concept.ts';
import { endsFault } from '../../story/own-write.ts';
import { hasOccurredSinceChange, latestChange, topicOf } from '../../story/reader-actions.ts';
import { idsOf, namesOf } from '../../story/text/faults-in-force.ts';
import { leadWith, naming } from '../../story/text/status.ts';
import type { Effect } from '../../story/text/status.ts';
import type { Key, ObservingMoment, SentenceKey } from './observability.types.ts';
import { showsTraces } from './observability.words.ts';
import { recordingSentence, traceSentence } from './trace-sentence.ts';

type Values = { readonly [name: string]: string | number };

const say = ({ text }: ObservingMoment, key: SentenceKey, values: Values = {}): Sentence => ({
  strong: text(`observability.${key}`, values),
  rest: text(`observability.${key}-rest`, values),
});

const only = ({ text }: ObservingMoment, key: Key<''>, values: Values = {}): Sentence => ({
  strong: text(`observability.${key}`, values),
  rest: '',
});

const percentOf = (share: number): number => +(100 * share).toFixed(3);

const outdated = (moment: ObservingMoment): Sentence | false =>
  moment.nowUs - (moment.state.stores.points.get('s1')?.atUs ?? 0) > windowUs &&
  say(moment, 'outdated', { name: moment.name('s1') });

/** A fault that keeps the signals from showing what happens. */
function blindSpot(moment: ObservingMoment): Effect | false {
  const { state, nowUs, name } = moment;
  const { collector, services } = state;
  const all = [...services.values()];
  const wayIn = all[0]!;
  if (!collector.up) return naming('crash', [collector.id], say(moment, 'collector-down'));
  if (!wayIn.up) return naming('crash', ['s1'], say(moment, 'way-in-down', { name: name('s1') }));
  if (wayIn.frozen) return overdueRequests(state, nowUs) > 0 ? say(moment, 'overdue') : only(moment, 'overdue-rest');

  const torn = all.find(({ strips }) => strips);
  if (torn) return naming('strip-context', [torn.id], say(moment, 'torn', { name: name(torn.id) }));
  if (collector.frozen || all.every(({ id }) => isSevered(state, id, collector.id)))
    return outdated(moment) || only(moment, 'now.held-up');
  // A growing queue crosses any one length several times, but one that has overflowed stays long.
  return collector.slow > 1 && isOverloaded(state) && state.stats.refusedBatches > 0 && say(moment, 'overloaded');
}

/** Whether a stored trace that began after the latest change leads to a service, for an error or for its time. */
function isBlamed(moment: ObservingMoment, { id }: Service, hasFailed: boolean): boolean {
  const { state, nowUs: atUs, changedUs = 0 } = moment;
  if (!showsTraces(moment)) return false;

  return [...state.stores.traces.values()].some((trace) => {
    const { failed, culprit, slowest } = diagnose(trace.spans);
    const suspect = failed ? culprit : slowest;
    if (failed !== hasFailed || suspect?.service !== id) return false;
    return trace.spans.every(({ startUs }) => startUs >= changedUs) && culpritOf(state, { trace, atUs }, () => suspect);
  });
}

/** The store keeps few traces, so the evidence of a rarer fault would come and go. */
const isCommon = ({ state }: ObservingMoment, share: number): boolean => share * (1 - state.config.errorRate) >= 0.4;

function slowdown(moment: ObservingMoment, slowed: readonly Service[]): Sentence {
  const { state, name } = moment;
  const delayUs = ({ number, slow }: Service): number => slow.factor * workUs(number, state.callers);
  const weightOf = (service: Service): number => service.slow.share * delayUs(service);
  const worst = slowed.reduce((most, each) => (weightOf(each) > weightOf(most) ? each : most));

  // A smaller delay is lost among those of the network, and a larger one makes many calls time out.
  if (delayUs(worst) <= 500_000) {
    const isClear = delayUs(worst) >= 4 * state.config.latencyUs && isCommon(moment, worst.slow.share);
    const isFound = isClear && isBlamed(moment, worst, false);
    return isFound ? only(moment, 'now.slowest', { name: name(worst.id) }) : only(moment, 'now.slow');
  }
  const hasTimedOut = hasOccurredSinceChange(moment, 'obs.log', ({ data }) => `${data['body']}`.endsWith('timed out'));
  return only(moment, hasTimedOut ? 'now.timed-out' : 'now.slow');
}

/** The services that their callers or the collector cannot reach. */
function outage(moment: ObservingMoment): Sentence | false {
  const { state } = moment;
  const all = [...state.services.values()];
  const isCut = (id: string): boolean => callsOf(state).some((call) => call[1] === id && isSevered(state, ...call));
  const blocked = all.filter(({ id, up, frozen }) => !up || frozen || isCut(id));
  if (blocked.length > 0) return say(moment, 'now.blocked', namesOf(moment, idsOf(blocked)));

  const unheard = all.filter(({ id }) => isSevered(state, id, state.collector.id));
  return unheard.length > 0 && only(moment, 'now.unheard', namesOf(moment, idsOf(unheard)));
}

/** How the signals show a node that fails some requests, or is slow. */
function ailment(moment: ObservingMoment): Sentence | false {
  const { state, name } = moment;
  const all = [...state.services.values()];
  // A service that fails a request makes no calls for it, so the first one has the most errors to show.
  const failing = all.find(({ failShare }) => failShare !== null);
  if (failing) {
    const isFound = isCommon(moment, failing.failShare!) && isBlamed(moment, failing, true);
    return isFound ? only(moment, 'now.leads', { name: name(failing.id) }) : only(moment, 'now.fails');
  }
  const slowed = all.filter(({ slow }) => slow.factor > 1 && slow.share > 0);
  if (slowed.length > 0) return slowdown(moment, slowed);
  return state.collector.slow > 1 && say(moment, 'now.queued');
}

function sampling({ state, text }: ObservingMoment): Sentence {
  const { sampling: share, tailSampling } = state.config;
  const head = text('observability.now.head', { percent: percentOf(share) });
  if (tailSampling === 'none') return { strong: head, rest: share < 1 ? text('observability.now.head-rest') : '' };

  const tail = text(`observability.now.tail-${tailSampling}`);
  return share < 1 ? { strong: head, rest: tail } : { strong: tail, rest: text('observability.now.tail-rest') };
}

/** How long the signals take to forget a fault. It takes longer if the fault has left slow requests in progress. */
const lagUs = 1.5 * windowUs;
const longestLagUs = 3 * windowUs;

/** What has gone wrong although nothing has a fault. */
function trouble(moment: ObservingMoment): Sentence | false {
  const { state, nowUs, last } = moment;
  const { labels, loss, latencyUs } = state.config;
  const alert = last?.('obs.alert', ({ data }) => data['name'] === 'HighLatency');
  const isFiring = alert?.data['firing'] === true;
  const repairedUs = latestChange(moment, endsFault)?.timeUs ?? -Infinity;
  // An alert that begins after the signals have recovered has another cause.
  const isLeftOver = isFiring && alert.timeUs < repairedUs + lagUs;
  if (state.finished.length > 0 && nowUs - repairedUs < (isLeftOver ? longestLagUs : lagUs))
    return say(moment, 'now.lags');
  if (activeSeries(state) > limits.series)
    return say(moment, 'many-series', { limit: limits.series, product: productOf(labels) });
  if (loss > 0) return say(moment, 'now.loss', { percent: percentOf(loss) });

  // Near its threshold, the alert comes and goes. On a very slow network, so do the metrics.
  const isFar = latencyUs > windowUs / 5;
  const sinceUs = (moment.changedUs ?? -Infinity) + (isFar ? 0 : longestLagUs);
  if (isFiring || (alert && alert.timeUs > sinceUs)) return say(moment, 'alert');
  return isFar ? only(moment, 'alert-rest') : outdated(moment);
}

const errors = (moment: ObservingMoment): Sentence =>
  say(moment, 'now.errors', { percent: percentOf(moment.state.config.errorRate) });

/** What the settings make of a system that works. */
function usual(moment: ObservingMoment): Sentence {
  const { config, finished } = moment.state;
  if (finished.length === 0) return say(moment, 'quiet');
  if (config.sampling < 1 || config.tailSampling !== 'none')
    return leadWith(config.errorRate > 0 ? errors(moment).strong : undefined, sampling(moment));
  if (config.errorRate > 0) return errors(moment);
  const rest = moment.text(`observability.steady-${config.logFormat === 'json' ? '' : 'text-'}rest`);
  return { strong: moment.text('observability.steady'), rest };
}

/** The result of the setting that was changed last. */
function latestResult(moment: ObservingMoment): string | undefined {
  const latest = moment.readerActions?.at(-1);
  const topic = latest && topicOf(latest);
  if (topic === 'sampling' || topic === 'tailSampling') return sampling(moment).strong;
  if (topic === 'errorRate') return errors(moment).strong;
  return topic === 'requestRate'
    ? moment.text('observability.now.rate', { count: moment.state.config.requestRate })
    : undefined;
}

export function effect(moment: ObservingMoment): Effect {
  const { state, stepPicture, settings } = moment;
  if (state.recording.length > 0) return (!state.collector.up && blindSpot(moment)) || recordingSentence(moment);

  // The board of verdicts opens no trace that a sentence could point to.
  const isBoard = (stepPicture ?? settings.picture) === 'verdicts';
  const status =
    blindSpot(moment) ||
    (!isBoard && traceSentence(moment)) ||
    outage(moment) ||
    (isBoard ? sampling(moment) : ailment(moment) || trouble(moment) || usual(moment));
  return leadWith(latestResult(moment), status);
}
