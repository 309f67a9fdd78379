/** The types that this diagram's picture and text are checked against. */
import type { SystemState } from '../../models/system/state.ts';
import type { settings } from './description.ts';
import type { MomentOf } from '../../story/concept.ts';
import type * as english from '../../languages/en/system.ts';
import type * as explain from '../../languages/en/explain.ts';
import type * as whatIf from '../../languages/en/what-if.ts';
import type { IdsIn } from '../../languages/language.ts';
import type { IdsOf, KeyIn } from '../../languages/words.ts';

export type Id = IdsOf<typeof english> | IdsIn<typeof explain> | IdsIn<typeof whatIf>;

/** What completes an id: `Key<'column.'>` in `system.column.${key}`. */
export type Key<Prefix extends string, Suffix extends string = ''> = KeyIn<Id, `system.${Prefix}`, Suffix>;

export type SystemMoment = MomentOf<SystemState, Id, typeof settings>;
