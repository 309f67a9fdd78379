/** Checks the load balancer's readouts against the ledger and the requests that balancers and backends hold. */
import type { Backend, LoadBalancerState } from '../../../src/models/load-balancer/state.ts';
import { overdue, weight } from './load-balancer.ledger.ts';
import type { Ledger, Sight } from './load-balancer.ledger.ts';
import { isClose } from './oracle.ts';
import type { Oracle } from './oracle.ts';
import { isWithin, ratio, sum } from './tally.ts';

const backends = ({ state }: Sight): readonly Backend[] => [...state.backends.values()];
/** The ledger's key for what the first running balancer knows of a backend. */
const shown = ({ state }: Sight, id: string): string =>
  `${[...state.balancers.values()].find(({ up }) => up)?.id ?? 'm1'} ${id}`;
const inRotation = (seen: Sight): readonly Backend[] =>
  backends(seen).filter(({ id, draining }) => draining === null && !seen.ledger.out.has(shown(seen, id)));

function health(seen: Sight, id: string): string {
  const { healthyAfter: rise, unhealthyAfter: fall } = seen.state.config;
  const { good, failed } = seen.ledger.probes.get(shown(seen, id)) ?? { good: 0, failed: 0 };
  if (seen.ledger.out.has(shown(seen, id))) return good === 0 ? 'DOWN' : `DOWN ${good}/${rise}`;
  return failed === 0 ? 'UP' : `UP ${fall - failed}/${fall}`;
}

/** Bounds on a backend's effective weight. Slow start raises it in 256 steps. */
function effectiveWeight(seen: Sight, { id, number }: Backend): readonly [low: number, high: number] {
  const { state, ledger, nowUs } = seen;
  const own = backends(seen).every((each) => weight(state, each.number) === 0) ? 1 : weight(state, number);
  const full = ledger.algorithm === 'round-robin' ? Math.sign(own) : own;
  const progress = (nowUs - (ledger.upSinceUs.get(shown(seen, id)) ?? -Infinity)) / state.config.slowStartUs;
  if (!(progress < 1) || !/round-robin|least-connections|two-choices/.test(ledger.algorithm)) return [full, full];
  return [full * Math.max(1 / 256, progress - 1 / 256), full * Math.max(1 / 256, progress)];
}

function isExpected(value: unknown, seen: Sight, id: string): boolean {
  const weights = new Map(inRotation(seen).map((each) => [each.id, effectiveWeight(seen, each)]));
  const [low, high] = weights.get(id) ?? [0, 0];
  const [least, most] = [sum(weights.values(), (each) => each[0]), sum(weights.values(), (each) => each[1])];
  if (seen.state.config.routes.length > 0 || most === 0) return value === null;
  return isWithin(value, low / most, high / least);
}

const utilisation = ({ state: { config } }: Sight, { serving, number }: Backend): number =>
  serving.length / (config.capacity[number - 1] ?? config.capacity.at(-1)!);
/** The requests forwarded from the start of second `from` to the end of second `to`, counted from the current one. */
const forwarded = ({ ledger, nowUs }: Sight, from: number, to: number) =>
  ledger.forwarded.filter(({ second }) => isWithin(second - Math.floor(nowUs / 1e6), from, to));
const percentile = (percent: number, seen: Sight): number | null =>
  seen.ledger.requests.percentile(percent, seen.nowUs - 5e6, overdue(seen));

export const checks: Pick<Oracle<LoadBalancerState, Ledger>, 'ids' | 'readouts'> = {
  ids: { '<backend>': ({ state }) => [...state.backends.keys()] },
  readouts: {
    algorithm: (value, { ledger }) => value === ledger.algorithm,
    backends: (value, seen) => value === backends(seen).length,
    healthy: (value, seen) => value === inRotation(seen).length,
    'active.<backend>': (value, { state }, id) =>
      value ===
      sum(state.balancers.values(), ({ open }) => sum(open.values(), ({ backend }) => Number(backend === id))),
    'queued.<backend>': (value, { state, ledger }, id) =>
      value === state.backends.get(id)!.queue.filter((ticket) => ledger.requests.startedUs.has(ticket.id)).length,
    'share.<backend>'(value, seen, id) {
      const recent = forwarded(seen, -59, 0);
      return value === ratio(recent.filter(({ backend }) => backend === id).length, recent.length);
    },
    'expected.<backend>': isExpected,
    'utilisation.<backend>': (value, seen, id) => value === utilisation(seen, seen.state.backends.get(id)!),
    meanUtilisation(value, seen) {
      const running = backends(seen).filter(({ up }) => up);
      return isClose(
        value,
        ratio(
          sum(running, (each) => utilisation(seen, each)),
          running.length,
        ),
      );
    },
    'health.<backend>': (value, seen, id) => value === health(seen, id),
    overdue: (value, seen) => value === overdue(seen).length,
    latencyP50: (value, seen) => value === percentile(50, seen),
    latencyP99: (value, seen) => value === percentile(99, seen),
    requestsPerSecond: (value, seen) =>
      value === ratio(forwarded(seen, -10, -1).length, Math.min(10, Math.floor(seen.nowUs / 1e6))),
    responses: (value, { ledger }) => value === ledger.outcomes.of('responses'),
    errors: (value, { ledger }) => value === ledger.outcomes.of('errors'),
    dropped: (value, { ledger }) => value === ledger.outcomes.of('dropped'),
    noBackend: (value, { ledger }) => value === ledger.outcomes.of('noBackend'),
  },
};
