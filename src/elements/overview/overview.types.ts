/** The types that this diagram's picture and text are checked against. */
import type { OverviewState } from '../../models/overview/state.ts';
import type { settings } from '../../models/overview/settings.ts';
import type { MomentOf } from '../../story/concept.ts';
import type * as english from '../../languages/en/overview.ts';
import type { IdsOf, KeyIn } from '../../languages/words.ts';

export type Id = IdsOf<typeof english>;

/** What completes an id: `Key<'column.'>` in `overview.column.${key}`. */
export type Key<Prefix extends string, Suffix extends string = ''> = KeyIn<Id, `overview.${Prefix}`, Suffix>;

export type OverviewMoment = MomentOf<OverviewState, Id, typeof settings>;
