/** The types that this diagram's picture and text are checked against. */
import type { ObservabilityState } from '../../models/observability/state.ts';
import type { settings } from '../../models/observability/settings.ts';
import type { MomentOf } from '../../story/concept.ts';
import type * as english from '../../languages/en/observability.ts';
import type { IdsOf, KeyIn } from '../../languages/words.ts';

export type Id = IdsOf<typeof english>;

/** What completes an id: `Key<'column.'>` in `observability.column.${key}`. */
export type Key<Prefix extends string, Suffix extends string = ''> = KeyIn<Id, `observability.${Prefix}`, Suffix>;

export type ObservingMoment = MomentOf<ObservabilityState, Id, typeof settings>;

/** A status sentence, whose reason has the same key with `-rest`. */
export type SentenceKey = Key<''> & Key<'', '-rest'>;
