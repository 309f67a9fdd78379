/** The types that this diagram's picture and text are checked against. */
import type { PartitionState } from '../../models/network-partition/state.ts';
import type { settings } from '../../models/network-partition/settings.ts';
import type { MomentOf } from '../../story/concept.ts';
import type * as english from '../../languages/en/network-partition.ts';
import type { IdsOf, KeyIn } from '../../languages/words.ts';

export type Id = IdsOf<typeof english>;

/** What completes an id: `Key<'column.'>` in `network-partition.column.${key}`. */
export type Key<Prefix extends string, Suffix extends string = ''> = KeyIn<Id, `network-partition.${Prefix}`, Suffix>;

export type PartitionMoment = MomentOf<PartitionState, Id, typeof settings>;
