/** The types that this diagram's picture and text are checked against. */
import type { CapState } from '../../models/cap-theorem/state.ts';
import type { settings } from '../../models/cap-theorem/settings.ts';
import type { MomentOf } from '../../story/concept.ts';
import type * as english from '../../languages/en/cap-theorem.ts';
import type { IdsOf, KeyIn } from '../../languages/words.ts';

export type Id = IdsOf<typeof english>;

/** What completes an id: `Key<'column.'>` in `cap-theorem.column.${key}`. */
export type Key<Prefix extends string, Suffix extends string = ''> = KeyIn<Id, `cap-theorem.${Prefix}`, Suffix>;

export type CapMoment = MomentOf<CapState, Id, typeof settings>;
