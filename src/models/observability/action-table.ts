/** The actions, with their arguments. */
import { fault, repair } from '../kernel/action-table.ts';
import type { ActionTable } from '../kernel/model.ts';
import { burst, delayOf, networkTable } from '../kernel/network-table.ts';
import { refused } from './reasons.ts';

const share = { kind: 'share', refusal: refused('observability.error.invalid-share') } as const;

export const actionTable = {
  /**
   * Sends `count` requests.
   * @example request count=5
   */
  request: { count: burst },
  /**
   * Makes the target service fail a `share` of its requests.
   * @example fail payment share=25%
   */
  fail: { ...fault, share: { ...share, fallback: 0.5 } },
  /** Drops the trace context from calls to the target, which cannot be the first service. */
  'strip-context': fault,
  /**
   * Replays up to 2,000 recorded `spans`, and shows their calls. `callers` arranges the services: it has the number of an
   * earlier service that calls each one, or 0. Loading a trace file with `src` generates this action.
   */
  replay: { callers: { kind: 'list' }, spans: { kind: 'list' } },
  ...networkTable,
  /**
   * Restarts the target, or every crashed node if there is no target. Also cancels `fail`, `slow` and `strip-context`.
   */
  recover: repair,
  /**
   * Multiplies the target’s processing time by `factor`, for a `share` of a service’s requests. Its log lines give
   * `reason` as the cause.
   * @example slow db factor=10 share=20% reason='full table scan'
   */
  slow: {
    ...fault,
    factor: { ...networkTable.slow.factor, fallback: 10 },
    share: { ...share, fallback: 1 },
    reason: { kind: 'string', length: 64, fallback: '' },
  },
  delay: delayOf(200),
} as const satisfies ActionTable;
