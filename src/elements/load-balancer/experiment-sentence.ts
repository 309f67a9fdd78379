/** Explains what a reader has done to the system, before or without any sign of it in the queues and probes. */
import { isSevered } from '../../models/kernel/network-state.ts';
import { balancerOf, longFactor } from '../../models/load-balancer/clients.ts';
import { expectedShares } from '../../models/load-balancer/readouts.ts';
import { capacityOf, itemFor, pinsConnections } from '../../models/load-balancer/state.ts';
import type { Backend, Balancer, Client, LoadBalancerState } from '../../models/load-balancer/state.ts';
import { traits } from '../../models/load-balancer/traits.ts';
import { isInRotation, waitingAt } from '../../models/load-balancer/views.ts';
import type { Sentence } from '../../story/concept.ts';
import { isEarlier, topicsOf } from '../../story/reader-actions.ts';
import { faultOf } from './backend-fault.ts';
import type { BalancingMoment } from './load-balancer.types.ts';
import { idsOf, namesOf } from '../../story/text/faults-in-force.ts';
import { leadWith, naming } from '../../story/text/status.ts';
import type { Effect } from '../../story/text/status.ts';
import { isHealthy } from '../../models/load-balancer/counter.ts';

/** How a backend is chosen. */
export function how({ state, text }: BalancingMoment): string {
  if (pinsConnections(state.config)) return text('load-balancer.how.connection');

  const { layer, routes, sticky } = state.config;
  const byContent = layer === 7 && (routes.length > 0 ? 'routes' : sticky && 'cookie');
  return text(`load-balancer.how.${byContent || state.algorithm}`);
}

const working = ({ backends }: LoadBalancerState): readonly Backend[] =>
  [...backends.values()].filter(({ up, frozenSinceUs, draining }) => up && frozenSinceUs === null && !draining);

/** The requests per second that a backend can serve. */
function throughputOf(state: LoadBalancerState, backend: Backend): number {
  const { serviceTimeUs, longLived } = state.config;
  const meanUs = itemFor(serviceTimeUs, backend.number, 0) * backend.slow * (1 + longLived * (longFactor - 1));
  return (1e6 * capacityOf(state, backend)) / meanUs;
}

/** A backend whose share is too much for it. Only an algorithm that ignores both load and clients has fixed shares. */
export function outpaced({ state, nowUs, name, text }: BalancingMoment): Sentence | null {
  const { config, algorithm } = state;
  if (!/turn|chance/.test(traits[algorithm].picksBy) || config.sticky || pinsConnections(config)) return null;

  const shares = expectedShares(state, nowUs);
  const backend = working(state).find(
    (each) => (shares?.get(each.id) ?? 0) * config.requestRate > throughputOf(state, each),
  );
  if (!backend) return null;

  const values = { name: name(backend.id), slots: capacityOf(state, backend) };
  return { strong: text('load-balancer.outpaced', values), rest: text('load-balancer.outpaced-rest', values) };
}

const rotationOf = (state: LoadBalancerState): readonly Backend[] =>
  [...state.backends.values()].filter((backend) => isInRotation(state, backend));

export const poolSentence = (moment: BalancingMoment): Sentence => ({
  strong: moment.text('load-balancer.pool', { count: rotationOf(moment.state).length }),
  rest: how(moment),
});

/** Counts the clients whose balancer is not running, or is cut off from them or from every backend. */
function strandedClients(moment: BalancingMoment): Sentence | null {
  const { state, text } = moment;
  const { balancers, backends, clients } = state;
  const isWorking = ({ id, up, frozen }: Balancer): boolean =>
    up && !frozen && ![...backends.keys()].every((backend) => isSevered(state, id, backend));
  const serves = (balancer: Balancer, client: Client) =>
    isWorking(balancer) && !isSevered(state, client.id, balancer.id);

  const stranded = [...clients.values()].filter((each) => !serves(balancers.get(balancerOf(moment, each))!, each));
  if (stranded.length === 0) return null;

  const hasOther = [...balancers.values()].some((balancer) => serves(balancer, stranded[0]!));
  const values = { count: stranded.length, clients: clients.size };
  return {
    strong: text(stranded.length === clients.size ? 'load-balancer.none-served' : 'load-balancer.stranded', values),
    rest: hasOther ? text('load-balancer.stranded-rest') : '',
  };
}

/** The backends that a running balancer still uses, although it is cut off from them. */
function unreached(moment: BalancingMoment, used: readonly Backend[]): Sentence | null {
  const { state, text } = moment;
  const isTriedBy = ({ id, up, views }: Balancer, backend: Backend): boolean =>
    up && isSevered(state, id, backend.id) && isHealthy(views.get(backend.id)?.health ?? 0, state.config);

  const lost = used.filter((backend) => [...state.balancers.values()].some((each) => isTriedBy(each, backend)));
  return lost[0] ? { strong: text('load-balancer.unreached', namesOf(moment, idsOf(lost))), rest: '' } : null;
}

/** Whether any of the faulty backends is still in use, if there are several. */
function severalFaults(moment: BalancingMoment, rotation: readonly Backend[]): Sentence | null {
  const { state, text } = moment;
  if ([...state.backends.values()].filter((backend) => faultOf(state, backend)).length < 2) return null;

  return rotation.some((backend) => faultOf(state, backend))
    ? { strong: text('load-balancer.unnoticed-faults'), rest: '' }
    : { strong: text('load-balancer.taken-out', { count: rotation.length }), rest: '' };
}

/** A full queue explains a backend's removal if it has rejected a request this shortly before. */
const overloadUs = 1_000_000;

/**
 * Says why a backend has left the rotation although nothing is wrong with it: probes wait in the same queue as requests.
 * It soon returns and is overloaded again, so this lasts until the next change.
 */
export function overloadSentence(moment: BalancingMoment): Sentence | null {
  const { state, text, last } = moment;
  // A lost probe fails whether or not there is a queue.
  if (state.config.loss > 0) return null;

  function wasOverloaded(backend: Backend): boolean {
    const down = last?.('lb.down', ({ peer }) => peer === backend.id);
    const full = last?.('lb.queue-full', ({ node }) => node === backend.id);
    const thaw = last?.('fault.thaw', ({ node }) => node === backend.id);
    const repair = last?.('fault.recover', ({ node }) => node === backend.id);
    // A fault that ended after its removal is the cause, and the queue is only its result.
    if (down?.data['by'] !== 'active' || [thaw, repair].some((end) => end && end.timeUs >= down.timeUs)) return false;
    if (isInRotation(state, backend) && isEarlier(moment, down)) return false;

    return waitingAt(backend) > 0 || Boolean(full && full.timeUs > down.timeUs - overloadUs);
  }

  return working(state).some((each) => !faultOf(state, each) && wasOverloaded(each))
    ? { strong: text('load-balancer.overloaded'), rest: text('load-balancer.overloaded-rest') }
    : null;
}

/** How the balancer treats a slowed backend, or the effect of another slowed node. */
function slowdown(moment: BalancingMoment): Effect | undefined {
  const { state, name, text, readerActions } = moment;
  const slow = working(state).filter((backend) => backend.slow > 1 && isInRotation(state, backend));
  const backend = slow.find(({ id }) => id === readerActions?.at(-1)?.target) ?? slow[0];
  const count = rotationOf(state).length;
  if (backend && count > 1) {
    const strong = text('load-balancer.lags', { name: name(backend.id), count });
    return naming('slow', [backend.id], { strong, rest: how(moment) });
  }

  const id = backend?.id ?? [...state.network.slow].find(([, factor]) => factor > 1)?.[0];
  return id === undefined ? id : { strong: text('load-balancer.delayed', { name: name(id) }), rest: '' };
}

/** A backend that has just been removed is no longer in the picture, so only the sentence can name it. */
function removal({ state, text, name, readerActions }: BalancingMoment): string | undefined {
  const { action, target = '' } = readerActions!.at(-1)!;
  const isGone = action === 'remove' && /^b\d+$/.test(target) && !state.backends.has(target);
  return isGone ? text('load-balancer.removed', { name: name(target) }) : undefined;
}

/**
 * The sentence in free play. A lasting fault does not hide the answer to a later change.
 *
 * @param trouble - Describes a fault, such as a backend that is out of rotation.
 */
export function experimentSentence(moment: BalancingMoment, trouble: () => Effect | null): Effect {
  const { state, text } = moment;
  const topic = topicsOf(moment).at(-1)!;
  const isAboutLoad = /^(?:slow|add|remove|clients|requestRate)$|algorithm/.test(topic);
  const rotation = rotationOf(state);
  const used = working(state).filter((backend) => rotation.includes(backend));
  const cut = () => unreached(moment, used);
  const fault =
    strandedClients(moment) ??
    (isAboutLoad
      ? (cut() ?? overloadSentence(moment))
      : (severalFaults(moment, rotation) ?? cut() ?? overloadSentence(moment) ?? trouble()));
  if (fault) return fault;

  if (topic === 'healthInterval')
    return {
      strong: text('load-balancer.probing', { seconds: state.config.healthIntervalUs / 1e6 }),
      rest: text('load-balancer.probing-rest'),
    };

  const rate = state.config.requestRate;
  if (rate === 0) return { strong: text('load-balancer.idle'), rest: '' };

  const most = Math.round(working(state).reduce((sum, backend) => sum + throughputOf(state, backend), 0));
  const traffic = (): Sentence => ({
    strong: text('load-balancer.traffic', { rate }),
    rest: text('load-balancer.traffic-rest', { most }),
  });
  if (rate >= most) return traffic();
  if (topic === 'requestRate' && Number.isFinite(most)) return outpaced(moment) ?? traffic();

  return leadWith(removal(moment), slowdown(moment) ?? outpaced(moment) ?? poolSentence(moment));
}
