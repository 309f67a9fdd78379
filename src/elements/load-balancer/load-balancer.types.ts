/** The types that this diagram's picture and text are checked against. */
import type { LoadBalancerState } from '../../models/load-balancer/state.ts';
import type { settings } from '../../models/load-balancer/settings.ts';
import type { MomentOf } from '../../story/concept.ts';
import type * as english from '../../languages/en/load-balancer.ts';
import type { IdsOf, KeyIn } from '../../languages/words.ts';

export type Id = IdsOf<typeof english>;

/** What completes an id: `Key<'column.'>` in `load-balancer.column.${key}`. */
export type Key<Prefix extends string, Suffix extends string = ''> = KeyIn<Id, `load-balancer.${Prefix}`, Suffix>;

export type BalancingMoment = MomentOf<LoadBalancerState, Id, typeof settings>;
