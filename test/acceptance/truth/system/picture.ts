/**
 * Checks the words in a system's picture. They do not name their part or link, so each must be true of some part or
 * link. The audit also checks that a fault's tag is on the right one.
 */
import { part } from '../support/oracle.ts';
import type { Claim } from './claims.ts';
import { sentenceClaims } from './claims.ts';
import type { Evidence } from './evidence.ts';
import { isAbout, isFrozen, isSince, second } from './evidence.ts';
import { evidenceOf } from './ledger.ts';
import type { Says } from './ledger.ts';
import { hasDuplicates, isUnsuccessful, tokensOn } from './readouts.ts';

const retriesTo = (name: unknown, e: Evidence): number =>
  e.callsTo(name).filter(({ attempt, sent }) => attempt > 1 && isSince(sent, e.recentUs)).length;

const travelTogether =
  (areRetries: boolean): Claim =>
  ({ count }, e) => {
    const calls = e.calls.filter(({ arrived, attempt }) => !arrived && attempt > 1 === areRetries);
    return calls.some(({ sentUs }) => calls.filter((call) => call.sentUs === sentUs).length === count);
  };

const isBusy: Claim = ({ name, percent }, e) => isAbout(percent, 100 * (e.mean(name, 'busy', e.recentUs) ?? 0));

const claims: Readonly<Record<string, Claim>> = {
  ...Object.fromEntries(Object.entries(sentenceClaims).filter(([key]) => key.startsWith('mark.'))),
  waiting: ({ name, count }, e) => e.waiting(name) === count,
  slots: ({ name, count }, e) => e.replicas(name).length * e.part(name).workers === count,
  // Clients have no workers, so every part with such a caption is the callee of some link.
  'busy-workers': (values, e) => claims['spoken']!({ ...values, waiting: e.waiting(values['name']) }, e),
  'workers-share': isBusy,
  'busy-share': isBusy,
  'blocked-workers'({ name, count }, e) {
    const isSlow = (to: number): boolean =>
      e.state.nodes[to]!.replicas.every((each) => each.slow > 1 || isFrozen(each));
    const open = e.calls.filter(({ ended, to, policy }) => !ended && (policy.kind ?? 'call') === 'call' && isSlow(to));
    const stuck = e.jobs(name, ({ id, internal }) => !internal && open.some(({ by }) => by === id)).length;
    // Workers that were removed do not count.
    const { workers, replicas } = e.part(name);
    return e.ever(name, (old) => old.workers > workers || old.replicas > replicas)
      ? Number(count) <= stuck
      : count === stuck;
  },
  'duplicate-fetches': ({ name, count }, e) => hasDuplicates(name, count, e),
  'retry-budget': ({ from, name, percent }, e) =>
    e.state.config.links.some(({ id, budget }) => id === `${from}>${name}` && isAbout(percent, 100 * budget)),
  'stall-share': ({ from, percent }, e) => isUnsuccessful(from, Number(percent), true, e),
  'fail-share'({ from, name, percent }, e) {
    if (isUnsuccessful(from, Number(percent), false, e)) return true;
    const id = `${from}>${name}`;
    const ended = e.calls.filter(({ policy, ended }) => policy.id === id && isSince(ended, e.recentUs));
    const count = (is: (result: unknown) => boolean): number => ended.filter(({ result }) => is(result)).length;
    const good = count((result) => result === 200);
    const bad = count((result) => result === 'expired' || Number(result) > 200);
    const share = (100 * bad) / (good + bad || 1);
    // The log has no calls that failed before they were sent.
    const { held } = e.state.links[e.state.config.links.findIndex((link) => link.id === id)]!.traffic;
    return held > 0 ? Number(percent) >= share - 1 : isAbout(percent, share, 1);
  },
  served: ({ count }, e) => e.requests().filter(({ isAnswered }) => isAnswered).length === count,
  tokens: ({ from, name, count, size }, e) => {
    const [least, most] = tokensOn(`${from}>${name}`, e);
    return most === size && Number(count) >= least && Number(count) <= most;
  },
  inside: ({ name, count }, e) => e.part(name).kind === 'queue' && e.jobs(name).length === count,
  spoken: ({ name, busy, workers, waiting }, e) =>
    e.waiting(name) === waiting &&
    e.replicas(name).filter(({ up }) => up).length * e.part(name).workers === workers &&
    Number(busy) <= Number(workers) &&
    e.replicas(name).reduce((sum, { at }) => {
      const { kind, workers: most } = e.part(name);
      const held = e.jobs(
        name,
        ({ phase }) => phase === 'working' || (phase === 'calling' && !/cache|queue/.test(kind)),
      );
      return sum + Math.min(most, held.filter(({ replica }) => replica === at).length);
    }, 0) === busy,
  hits({ name, percent }, e) {
    const [hits, all] = e.lookups(name, e.recentUs);
    return e.part(name).kind === 'cache' && isAbout(percent, (100 * hits) / all);
  },
  retries: ({ name }, e) => retriesTo(name, e) > 0,
  retrying: ({ name, rate }, e) =>
    isAbout(rate, (retriesTo(name, e) * second) / (e.nowUs - e.recentUs), Number(rate) / 10),
  late: ({ name }, e) =>
    e
      .callsTo(name)
      .some(({ result, response }) => result === 'expired' && (!response || isSince(response, e.recentUs))),
  'kept-full': ({ name }, e) => e.waiting(name) > 0 && retriesTo(name, e) > 0,
  'gave-up': (_, e) => e.requests().some(({ ended, isAnswered }) => isSince(ended, e.recentUs) && !isAnswered),
  'turned-away': ({ name }, e) =>
    e.responses(name, e.longUs).some(({ response }) => [429, 503].includes(response.status)),
  'thrown-away': ({ name, count }, e) => e.responded(name, 0, 503, 'queue') === count,
  cleared({ name, count }, e) {
    const lengths = [...e.log.marks].flatMap(([atUs, { waiting }]) => (atUs >= e.longUs ? waiting[e.at(name)]! : []));
    return isAbout(count, Math.max(...lengths), Number(count)) && e.waiting(name) < Number(count) / 10;
  },
  together: travelTogether(false),
  'retry-together': travelTogether(true),
  'backing-off': ({ count }, e) =>
    e.requests().filter(({ ended, calls }) => !ended && calls.every((call) => call.ended)).length === count,
  'same-wait': (_, e) =>
    new Set(e.requests().flatMap(({ calls: [first, next] }) => (next ? next.sentUs - first!.ended!.atUs : []))).size ===
    1,
};

const ofSomeLink =
  (claim: Claim): Says =>
  (values, seen) => {
    const { nodes, links } = seen.state.config;
    const evidence = evidenceOf(seen);
    return links.some(({ from, to }) => claim({ ...values, from: nodes[from]!.id, name: nodes[to]!.id }, evidence));
  };

export const pictureClaims: Readonly<Record<string, Says | typeof part>> = {
  ...Object.fromEntries(Object.entries(claims).map(([key, claim]) => [`system.${key}`, ofSomeLink(claim)])),
  'system.answers': part,
  'system.attempts-axis': part,
  'system.file': part,
  'system.followed': part,
};
