/** What `check` and the editor tell an author about the attributes of `<ds-service-mesh>`. */
import type { AdviceRules, IdleRule } from '../../story/checks/advice-rules.ts';

const idle: IdleRule[] = [
  {
    idle: ['retryBackoff', 'retryBudget'],
    under: { retries: [0] },
    because: 'a proxy never retries',
    cure: { retries: 2 },
  },
  {
    idle: ['maxRequests', 'maxPending', 'outlierInterval', 'maxEjection'],
    under: { breaker: ['classic'] },
    because: 'a classic breaker neither limits requests nor ejects hosts',
    cure: { breaker: 'envoy' },
  },
  {
    idle: ['outlierErrors', 'outlierInterval', 'ejectionTime'],
    under: { maxEjection: [0, 0.1, 0.2, 0.25, 0.3, 0.4], breaker: ['envoy'] },
    because: 'a version has at most two hosts, so that share lets no host be ejected',
    cure: { maxEjection: 0.5 },
  },
];

export const advice: AdviceRules = {
  idle,
  usualCallers: (count) => Array.from({ length: count }, (_, at) => Math.min(at, 2)),
};
