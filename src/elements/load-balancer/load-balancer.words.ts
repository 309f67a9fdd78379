/** The load balancer's main text: facts, status sentence and readouts. */
import type { ModelEvent } from '../../models/kernel/model.ts';
import { isHealthy } from '../../models/load-balancer/counter.ts';
import { itemFor, pinsConnections } from '../../models/load-balancer/state.ts';
import type { Backend, Balancer, LoadBalancerState } from '../../models/load-balancer/state.ts';
import {
  isInRotation,
  loadBalancerReadouts,
  overdueWaits,
  viewOf,
  waitingAt,
} from '../../models/load-balancer/readouts.ts';
import { traits } from '../../models/load-balancer/traits.ts';
import type { Breach, Fact, Sentence } from '../../story/concept.ts';
import { loadBalancerScenarios } from './stories/scenarios.ts';
import { asDelay, storyFacts, withDamage } from '../../story/story-facts.ts';
import { movedClients } from './picks.ts';
import { statusOf } from './drawing/backends.ts';
import { hasAffinity } from './drawing/layout.ts';
import { experimentSentence, how, outpaced, overloadSentence, poolSentence } from './experiment-sentence.ts';
import { errorShare, presentReadouts } from './present-readouts.ts';
import { percentOf } from './backend-fields.ts';
import type { BalancingMoment, Key } from './load-balancer.types.ts';
import { namesOf } from '../../story/text/faults-in-force.ts';
import { naming } from '../../story/text/status.ts';
import type { Effect } from '../../story/text/status.ts';

/** Formats ms as seconds, such as `0.15 s`, or as a dash if unknown. */
export const seconds = (ms: number | null, { text }: Pick<BalancingMoment, 'text'>): string =>
  ms === null
    ? '–'
    : text('load-balancer.seconds', { seconds: ms < 10_000 ? Math.round(ms / 10) / 100 : Math.round(ms / 100) / 10 });

export function usualFacts(moment: BalancingMoment): readonly Fact[] {
  const { text } = moment;
  const { healthy, backends, latencyP50, latencyP99 } = presentReadouts(moment);
  return [
    {
      label: text('load-balancer.rotation'),
      // Only a running balancer has a rotation.
      value: balancersUp(moment.state).length === 0 ? '–' : text('load-balancer.of', { healthy, backends }),
      role: healthy < backends ? 'warn' : 'backend',
    },
    { label: text('load-balancer.p50'), value: seconds(latencyP50, moment) },
    asDelay(moment, { label: text('load-balancer.p99'), value: seconds(latencyP99, moment) }),
  ];
}

const counted =
  (key: Key<'count.'>, countOf: (moment: BalancingMoment) => number | null) =>
  (moment: BalancingMoment): Fact => {
    const count = countOf(moment);
    return {
      label: moment.text(`load-balancer.count.${key}`),
      value: count === null ? '–' : moment.text('{count}', { count }),
    };
  };

const requests = ({ state }: BalancingMoment): number => state.stats.issued;
export const failed = ({ state: { stats } }: BalancingMoment): number => stats.errors + stats.dropped + stats.noBackend;
const clientsMoved = (moment: BalancingMoment): number | null =>
  hasAffinity(moment) ? movedClients(moment).size : null;

export const readoutFacts = {
  healthy: (moment: BalancingMoment): Fact => usualFacts(moment)[0]!,
  requests: counted('sent', requests),
  clientsMoved: counted('moved', clientsMoved),
  failed: counted('failed', failed),
};

function errorFact(moment: BalancingMoment): Fact {
  const share = errorShare(moment);
  const fact = { label: moment.text('load-balancer.error-rate'), value: percentOf(share, moment) };
  return share ? { ...fact, role: 'fail' } : fact;
}

const latencyFact = (moment: BalancingMoment): Fact => ({
  label: moment.text('load-balancer.latency'),
  value: seconds(presentReadouts(moment).latencyP99, moment),
});

export const withBalancerDamage = (moment: BalancingMoment, told: readonly Fact[]): readonly Fact[] =>
  withDamage(moment, told, () => [errorFact(moment), asDelay(moment, latencyFact(moment))]);

export function facts(moment: BalancingMoment): readonly Fact[] {
  const told = storyFacts(loadBalancerScenarios, moment, readoutFacts);
  // The usual readouts already have the latency.
  return told ? withBalancerDamage(moment, told) : withDamage(moment, usualFacts(moment), () => [errorFact(moment)]);
}

const balancersUp = ({ balancers }: LoadBalancerState): readonly Balancer[] =>
  [...balancers.values()].filter(({ up }) => up);

/** Whether every running balancer considers the backend healthy. */
export const isTrusted = (state: LoadBalancerState, { id }: Backend): boolean =>
  balancersUp(state).length > 0 &&
  balancersUp(state).every(({ views }) => isHealthy(views.get(id)?.health ?? 0, state.config));

/** Whether every running balancer sends the backend new requests. */
export function getsRequests(state: LoadBalancerState, backend: Backend): boolean {
  const weighs = ({ number }: Backend): boolean => itemFor(state.config.weights, number, 1) > 0;
  return (
    backend.draining === null &&
    (weighs(backend) || ![...state.backends.values()].some(weighs)) &&
    isTrusted(state, backend)
  );
}

type Say = (
  key: Key<''> & Key<'', '-rest'>,
  backend: Backend,
  values?: { readonly [name: string]: string | number },
  rest?: Key<'', '-rest'>,
) => Sentence;

function unseenCrash(moment: BalancingMoment, crashed: Backend, used: readonly Backend[], say: Say): Sentence {
  const { config } = moment.state;
  const { retries = 0, retryBackend } = config;
  if (!used.includes(crashed)) return say('unseen', crashed, {}, 'unseen-idle');
  // Its clients reconnect, so it does not keep its share.
  if (pinsConnections(config)) return { ...say('unseen', crashed), rest: how(moment) };
  if (retries > 0 && retryBackend === 'same') return say('unseen', crashed, { retries }, 'unseen-same');
  return say('unseen', crashed, {}, retries > 0 && used.length > 1 ? 'unseen-retried' : undefined);
}

/** The sentence for a faulty backend that still receives requests. It lasts until the probes take that backend out. */
function faultyBackendSentence(moment: BalancingMoment, all: readonly Backend[], say: Say): Effect | null {
  const { state, nowUs, text } = moment;
  const used = all.filter((backend) => getsRequests(state, backend));
  const crashed =
    used.find(({ up }) => !up) ?? all.find((each) => !each.up && each.draining === null && isTrusted(state, each));
  if (crashed !== undefined) return naming('crash', [crashed.id], unseenCrash(moment, crashed, used, say));

  const frozen = used.find(({ frozenSinceUs }) => frozenSinceUs !== null);
  if (frozen !== undefined) return naming('freeze', [frozen.id], say('still', frozen));

  const count = state.config.unhealthyAfter;
  const erring = used.find(({ failingProbes }) => failingProbes !== 0);
  if (erring !== undefined)
    return naming('fail-probe', [erring.id], {
      strong: text('load-balancer.fails-probes', namesOf(moment, [erring.id])),
      rest: text('load-balancer.failing-rest', { name: moment.name(erring.id), count }),
    });

  // Under overload, one backend after another fails a probe and passes the next.
  const failing = used.find((backend) => statusOf(state, backend, nowUs).word === 'failing');
  return failing && !hasOverflowed(moment) && !outpaced(moment) ? say('failing', failing, { count }) : null;
}

/** The sentence for a backend that is out of rotation but not draining. */
function outOfRotationSentence({ state }: BalancingMoment, all: readonly Backend[], say: Say): Sentence | null {
  const gone = all.find((backend) => !isInRotation(state, backend) && backend.draining === null);
  if (gone === undefined) {
    const disputed = all.find((backend) => backend.draining === null && !isTrusted(state, backend));
    return disputed ? say('disputed', disputed) : null;
  }
  const need = state.config.healthyAfter;
  const rest = all.filter((backend) => getsRequests(state, backend)).length;
  return say(viewOf(state, gone)?.downBy === 'passive' ? 'out-passive' : 'out', gone, { rest, need });
}

const sayAt =
  ({ name, text }: BalancingMoment): Say =>
  (key, backend, more = {}, rest = key) => {
    const values = { name: name(backend.id), ...more };
    return { strong: text(`load-balancer.${key}`, values), rest: text(`load-balancer.${rest}-rest`, values) };
  };

function troubled(moment: BalancingMoment): Effect | null {
  const { state, nowUs } = moment;
  const all = [...state.backends.values()];
  const say = sayAt(moment);
  const draining = all.find((backend) => backend.draining !== null);
  const isBusy = draining && draining.serving.length + waitingAt(draining) > 0;
  const drains = () =>
    draining && naming('drain', [draining.id], say('drains', draining, {}, isBusy ? 'drains' : 'drained'));
  return (
    faultyBackendSentence(moment, all, say) ??
    (isBusy ? drains() : null) ??
    outOfRotationSentence(moment, all, say) ??
    outpaced(moment) ??
    // A backend that has finished draining must not hide a later fault.
    drains() ??
    overdue(moment) ??
    starts(state, nowUs, all, say)
  );
}

/** Whether an event that comes and goes has happened in the last two seconds. */
const isRecent = ({ nowUs }: BalancingMoment, event: ModelEvent | null | undefined): boolean =>
  (event?.timeUs ?? -Infinity) >= nowUs - 2_000_000;

const hasOverflowed = (moment: BalancingMoment): boolean => isRecent(moment, moment.last?.('lb.queue-full'));

/**
 * The sentence for requests that hang although no backend looks faulty: the balancer is frozen, or messages are lost.
 */
function overdue(moment: BalancingMoment): Sentence | null {
  const { state, nowUs, last, text } = moment;
  const timeout = last?.('lb.drop', ({ data }) => data['reason'] === 'timeout');
  // A slowed backend makes a request overdue now and then, and has a sentence of its own.
  const isExplained = [...state.backends.values()].some(({ slow }) => slow > 1);
  return (!isExplained && overdueWaits(state, nowUs).length > 0) || isRecent(moment, timeout)
    ? { strong: text('load-balancer.overdue'), rest: '' }
    : null;
}

function starts(state: LoadBalancerState, nowUs: number, all: readonly Backend[], say: Say): Sentence | null {
  const starting = all.find((backend) => statusOf(state, backend, nowUs).word === 'starting');
  return starting === undefined ||
    !traits[state.algorithm].hasSlowStart ||
    pinsConnections(state.config) ||
    !getsRequests(state, starting)
    ? null
    : say('starts', starting);
}

/** Describes the current state and its cause. Queues come and go, so it leaves their lengths to the picture. */
export function effect(moment: BalancingMoment): Effect {
  const { state, text } = moment;
  const backends = [...state.backends.values()];
  if (balancersUp(state).length === 0)
    return naming('crash', [...state.balancers.keys()], {
      strong: text('load-balancer.no-balancer'),
      rest: text('load-balancer.no-balancer-rest'),
    });
  // Under overload, backends keep leaving and rejoining the rotation, and at times none is left.
  if (!backends.some((backend) => getsRequests(state, backend)) && backends.every((each) => !isInRotation(state, each)))
    return (
      overloadSentence(moment) ?? {
        strong: text(backends.length === 0 ? 'load-balancer.none' : 'load-balancer.nobody'),
        rest: text('load-balancer.nobody-rest'),
      }
    );

  const usual: Effect = moment.readerActions
    ? experimentSentence(moment, () => troubled(moment))
    : (overloadSentence(moment) ?? troubled(moment) ?? poolSentence(moment));
  // A tag has no readout to spare for the cost of a full queue.
  const hasRejected = !usual.names && usual.strong !== overloadSentence(moment)?.strong && hasOverflowed(moment);
  return hasRejected ? { ...usual, rest: text('load-balancer.rejected') } : usual;
}

export const readouts = (moment: BalancingMoment) => ({
  ...loadBalancerReadouts(moment.state, moment.nowUs),
  requests: requests(moment),
  failed: failed(moment),
  clientsMoved: clientsMoved(moment),
});

/** The violations that an author can name in `expect`. */
export function verdicts(moment: BalancingMoment): readonly Breach[] {
  const { state, text } = moment;
  const { errors, dropped, noBackend } = state.stats;
  const count = failed(moment);
  if (count === 0) return [];
  const message = text('load-balancer.verdict.failed', { count });
  return [{ verdict: 'available', message, witness: { errors, dropped, noBackend } }];
}
