/** One order each. The guide plays them too, at its own pace. */
import { scenarioMap } from '../kernel/scenario.ts';
import { figures } from './figures.ts';
import { intro } from './intro.ts';

const { figure: _figure, ...lostReply } = figures['idempotency-key'];

export const checkoutScenarios = scenarioMap([
  ['default', lostReply],
  ...Object.entries(figures),
  ['intro', { ...lostReply, fit: () => intro }],
  ['none', { actions: [], picture: 'exchange', stillMs: 0 }],
]);
