/** What `check` and the editor tell an author about the attributes of `<ds-load-balancer>`. */
import { pieces } from '../../models/kernel/grammar.ts';
import { algorithms } from '../../models/load-balancer/settings.ts';
import { traits } from '../../models/load-balancer/traits.ts';
import type { AdviceRules, IdleRule } from '../../story/checks/advice-rules.ts';
import type { SettingValues } from '../../story/concept.ts';

const idle: IdleRule[] = [
  {
    idle: ['weights'],
    under: { algorithm: algorithms.filter((name) => !traits[name].usesWeights) },
    unless: ({ weights }) => pieces(String(weights)).some((weight) => Math.round(Number(weight)) === 0),
    because: 'that algorithm ignores weights other than 0',
    cure: { algorithm: 'weighted-round-robin' },
  },
  {
    idle: ['slowStart'],
    // IP hash falls back to round robin, which has a slow start.
    under: { algorithm: algorithms.filter((name) => !traits[name].hasSlowStart && name !== 'ip-hash') },
    because: 'that algorithm gives a new backend its full share at once',
    cure: { algorithm: 'round-robin' },
  },
  {
    idle: ['keepAlive'],
    under: { layer: ['7'] },
    because: 'layer 7 chooses a backend for each request',
    cure: { layer: '4' },
  },
  {
    idle: ['retryBackend'],
    under: { retries: [0] },
    because: 'the balancer never retries',
    cure: { retries: 2 },
  },
];

const highestBackend = (routes: string): number =>
  Math.max(0, ...[...routes.matchAll(/[:+]b(\d+)/g)].map(([, number]) => Number(number)));

/** The name without the number or letter that tells it from its like, as in `web-1` or `us-east-1a`. */
const seriesOf = (name: string): string => name.replace(/(?:\d+[a-z]?|\b[a-z])$/i, '');

/** A balancer and its backends are not named as one series, and a list for both has more names than backends. */
function looksLikeBackends(names: readonly string[], { balancers, backends }: SettingValues): boolean {
  const firstBackend = names[Number(balancers)];
  if (firstBackend === undefined) return false;
  return seriesOf(names[0]!) === seriesOf(firstBackend) || names.length === backends;
}

export const advice: AdviceRules = {
  idle,
  waiting: [
    {
      name: 'drain',
      usedBy: ['drain', 'remove', 'backends'],
      until: 'a backend is drained or removed',
      command: 'drain b1',
    },
  ],
  nodeLists: { lists: ['weights', 'capacity', 'serviceTime'], count: 'backends', noun: 'backend' },
  needs: [
    {
      name: 'routes',
      count: 'backends',
      noun: 'backend',
      needed: highestBackend,
      result: 'a route names a backend that does not exist',
    },
  ],
  kinds: [
    {
      noun: 'balancer',
      prefix: 'm',
      sounds: /lb(?![a-z])|balanc|proxy|nginx|envoy|traefik|caddy|gateway|ingress|edge|router/i,
    },
    {
      noun: 'backend',
      prefix: 'b',
      sounds: /^(?:web|app|api|backend|server|node|pod|worker|instance|host)(?![a-z])/i,
    },
  ],
  fitsSecondKind: looksLikeBackends,
};
