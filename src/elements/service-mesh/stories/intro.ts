/** The settings and pictures of a tag that names no scenario. `plots.ts` adds what happens in them. */
import type { GivenSettings } from '../../../models/kernel/settings.ts';
import { serviceMeshConfig } from '../../../models/service-mesh/config.ts';
import type { ServiceMeshConfig } from '../../../models/service-mesh/config.ts';
import { leavesOf, splitNumber, wayTo } from '../../../models/service-mesh/topology.ts';
import { hasFewServices } from '../pictures/limits.ts';

/** The number of connections on the longest way of a request. */
export const hopsOf = (config: ServiceMeshConfig): number =>
  Math.max(...leavesOf(config).map((leaf) => wayTo(config, leaf).length - 1)) * (config.mode === 'ambient' ? 2 : 1);

/** Whether one connection can stand for the whole mesh. */
export const isPair = ({ mode, services, policy }: ServiceMeshConfig): boolean =>
  mode === 'sidecar' && services.length === 2 && policy.split.length === 1;

/** The hosts of a service without a canary go by letters, because their version tells a reader nothing. */
export function hostNames(config: ServiceMeshConfig): string {
  const number = splitNumber(config);
  const name = config.services[number - 1]!;
  return config.policy.split.length > 1 || /[,;=]/.test(name) ? '' : `h${number}=${name} A,h${number + 1}=${name} B`;
}

function pictureFor(usual: string, config: ServiceMeshConfig): string {
  if (usual === 'mtls') return isPair(config) ? usual : 'requests';
  if (!hasFewServices(config)) return 'data-plane';
  return usual === 'retries' && config.policy.split.length > 1 ? 'canary' : usual;
}

/** Among more services, the success rate would count other calls than the picture does. */
const successIn = ({ services }: ServiceMeshConfig): string =>
  services.length > 2 ? 'failedCallShare' : 'insideSuccessShare';

const breakerFacts = (config: ServiceMeshConfig): string[] => [
  successIn(config),
  config.policy.breaker === 'classic' ? 'openCircuits' : 'ejectedCount',
];

function faultFacts({ policy: { faultAbort, faultDelay, timeoutUs } }: ServiceMeshConfig): string[] {
  const isOnlySlow = !faultAbort && faultDelay && faultDelay.us < timeoutUs;
  return ['calls', isOnlySlow ? 'slowCallShare' : 'failedCallShare'];
}

/** What a story shows, besides what every introduction does. */
interface View {
  readonly picture: string;
  readonly show?: readonly string[];
  readonly mention?: readonly string[];
  readonly facts?: (config: ServiceMeshConfig) => string[];
}

function introOf(own: GivenSettings, { picture, show = [], mention = [], facts }: View) {
  const settings = {
    ...own,
    show: ['host-names', 'policies', ...show].join(),
    mention: ['changes', ...mention].join(),
  };

  function fit(given: GivenSettings) {
    const config = serviceMeshConfig(given);
    const names = hostNames(config);
    return {
      picture: pictureFor(picture, config),
      ...(facts && { facts: facts(config) }),
      // An author's `names="stock A=Paris"` refers to the names that the hosts would otherwise have.
      ...(Boolean(given['names']) && given['names'] !== names && { settings: { ...settings, names } }),
    };
  }

  // The first picture only needs to know that the still is not the opening.
  return { seed: 3, actions: [], stillMs: 1, ...fit(settings), settings, fit };
}

const two = { services: 'cart,stock', split: 'v1:100', requestRate: 16, latency: 60 };
/** As in Istio, no budget limits the retries. */
const retrying = { ...two, retryBudget: 'none' };

const outcomes = { picture: 'retries', show: ['outcomes'] };

export const intros = {
  intro: introOf({ ...two, names: 'h2=stock A,h3=stock B' }, { picture: 'retries', facts: breakerFacts }),
  'intro-full': introOf({ requestRate: 30 }, { picture: 'retries', facts: breakerFacts }),
  'intro-mtls': introOf(
    { ...two, requestRate: 0, bodies: 'o1=rack' },
    { picture: 'mtls', show: ['outsider'], mention: ['mtls'], facts: () => ['handshakes', 'outsidersRefused'] },
  ),
  // With these two seeds, a short run has shares close to the configured ones.
  'intro-split': {
    ...introOf(
      { requestRate: 16, latency: 60 },
      { picture: 'split', show: ['call-counts'], facts: () => ['calls', 'canaryShare'] },
    ),
    seed: 827,
  },
  'intro-faults': { ...introOf(two, { ...outcomes, facts: faultFacts }), seed: 116 },
  // With Envoy's usual limit of 10%, neither of two hosts would be ejected.
  'intro-breaker': introOf(retrying, { ...outcomes, mention: ['breaker', 'max-ejection'], facts: breakerFacts }),
  // An ejection would end the errors before retries could matter.
  'intro-retries': introOf(
    { ...retrying, outlierErrors: 100 },
    { ...outcomes, mention: ['retries', 'retry-budget'], facts: (config) => [successIn(config), 'attemptsPerRequest'] },
  ),
  'intro-ambient': introOf({ ...retrying, mode: 'ambient' }, { picture: 'data-plane', facts: breakerFacts }),
} as const;
